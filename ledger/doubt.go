package ledger

import (
	"context"
	"fmt"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/eventlog/keyindex"
)

// doubt is what an append may have written to a stream, now or some time later:
// its answer did not come. Nothing is decided for the stream before that is known.
// Otherwise a second use of a key would not be noticed, since the index does not
// have it, and a decision could pass a limit that what is still on its way uses up.
type doubt struct {
	writes []eventstore.Write // in order
	held   *held
}

// held is a token of the key index that stays open as long as a stream of its
// append is in doubt: the index must not call itself complete behind events that
// may be there. Should the process end before that, the next start reads the log
// from before them.
type held struct {
	token   keyindex.Token
	streams int
}

// suspect notes the writes of the round whose outcome is not known.
func (lp *loop) suspect(r *round) {
	h := &held{token: r.token}
	for i, t := range r.tasks {
		if !outcomeUnknown(r.results[i].Err) {
			continue
		}
		d := lp.doubts[t.stream]
		if d == nil {
			h.streams++
			d = &doubt{held: h}
			lp.doubts[t.stream] = d
		}
		d.writes = append(d.writes, r.writes[i])
	}
}

// ascertain finds out about a stream in doubt by writing the very same events
// again: they are there already, or are written now, or never will be because
// others were first. As long as that can't be known, the error says so.
func (lp *loop) ascertain(ctx context.Context, stream string) error {
	d := lp.doubts[stream]
	if d == nil {
		return nil
	}
	var entries []keyindex.Entry
	var highest eventstore.Position
	for i, r := range lp.l.o.Store.AppendBatch(ctx, d.writes) {
		switch events := d.writes[i].Events; {
		case r.Err == nil:
			entries = append(entries, keyindex.Entry{ID: lp.l.keyOf(stream, events[0].ID), Revision: r.Revision - int64(len(events)) + 1})
			highest = max(highest, lp.l.highest(r.Position))
		case lp.l.wasBeaten(r.Err):
		default:
			return fmt.Errorf("resolve the outcome of an earlier append to %s: %w: %v", stream, eventstore.ErrUnavailable, r.Err)
		}
	}
	if err := lp.l.o.Keys.End(lp.l.o.Keys.Begin(), entries, highest); err != nil {
		return err
	}
	delete(lp.doubts, stream)
	lp.forget(stream)
	if stream == domain.PlatformStream { // a policy that was not known to be published is in force
		platform, err := lp.l.fold(ctx, stream)
		if err != nil {
			return err
		}
		lp.l.adopt(platform.m)
	}
	if d.held.streams--; d.held.streams == 0 {
		return lp.l.o.Keys.End(d.held.token, nil, 0)
	}
	return nil
}
