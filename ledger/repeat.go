package ledger

import (
	"context"
	"errors"
	"fmt"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
)

// repeat answers t from the log if its key was used before. The stored answer is
// the same for ever, refusals included.
func (l *Ledger) repeat(ctx context.Context, t *task) (done bool, err error) {
	if done, err = l.repeatID(ctx, t); done || err != nil || !l.hasTwins() {
		return done, err
	}
	t.meta.ID = twin(t.meta.ID)
	if done, err = l.repeatID(ctx, t); !done { // an answered task belongs to its caller
		t.meta.ID = twin(t.meta.ID)
	}
	return done, err
}

func (l *Ledger) repeatID(ctx context.Context, t *task) (done bool, err error) {
	rev, ok, err := l.o.Keys.Get(t.meta.ID)
	if err != nil {
		return false, fmt.Errorf("look up idempotency key: %w", err)
	}
	if !ok {
		if l.several == nil || t.merchant == "" {
			return false, nil
		}
		receipt, fingerprint, found, err := l.refusedBefore(ctx, t)
		if err != nil || !found {
			return false, err
		}
		return l.answerAgain(ctx, t, receipt, fingerprint)
	}
	// A merchant's key may have been answered before the merchant was known.
	for _, stream := range []string{t.stream, domain.UnroutedStream} {
		receipt, fingerprint, found, err := l.stored(ctx, t.merchant, t.meta, stream, rev)
		if err != nil {
			return false, err
		}
		if !found {
			continue
		}
		return l.answerAgain(ctx, t, receipt, fingerprint)
	}
	return false, fmt.Errorf("key index points to revision %d of %s, which has a different command: %w", rev, t.stream, eventstore.ErrCorrupt)
}

// answerAgain gives t a stored answer, if it asks for the same or for whatever its key has.
func (l *Ledger) answerAgain(ctx context.Context, t *task, receipt Receipt, fingerprint string) (done bool, err error) {
	if t.command != nil && fingerprint != t.meta.Fingerprint {
		same, err := l.sameAsThen(ctx, t, receipt.Events, fingerprint)
		if err != nil {
			return false, err
		}
		if !same {
			return false, fmt.Errorf("key %q: %w", t.meta.Key, ErrKeyReused)
		}
	}
	t.finish(Result{Receipt: receipt})
	return true, nil
}

// sameAsThen tells whether t asks for what led to events when fingerprints still covered
// what had been looked up for the caller, and blanks around texts. The events say what that
// was, so the old form can be made again of what the caller sends today.
func (l *Ledger) sameAsThen(ctx context.Context, t *task, events []domain.Event, fingerprint string) (bool, error) {
	st := l.stampers.Get().(*stamper)
	defer l.stampers.Put(st)
	is := func(c domain.Command) (bool, error) {
		made, err := st.fingerprint(&Request{Actor: t.meta.Actor, Command: c})
		return made == fingerprint, err
	}
	written := domain.AsWritten(t.command, events)
	if same, err := is(written); same || err != nil || t.said == nil {
		return same, err
	}
	if t.again != nil {
		old, ok := t.again.Remake(events)
		if !ok {
			return false, nil
		}
		made, err := st.fingerprint(&Request{Actor: t.meta.Actor, Command: old, Said: t.said})
		if made == fingerprint || err != nil {
			return err == nil, err
		}
		return is(domain.AsWritten(old, events))
	}
	old, ok := domain.AsAnswered(written, events)
	if !ok {
		return false, nil
	}
	if same, err := is(old); !same || err != nil || *t.said == "" { // who says nobody can't mean somebody else
		return same, err
	}
	then, _ := domain.PersonOf(old)
	now, _ := domain.PersonOf(t.command)
	if now.Is(then.Pseudonym) {
		return true, nil
	}
	if then.Pseudonym == "" || l.o.Forgotten == nil {
		return false, nil
	}
	return l.o.Forgotten(ctx, then.Pseudonym) // then nobody can tell any more that it was another
}

// stored reads the receipt of the command whose first event is at rev of stream.
func (l *Ledger) stored(ctx context.Context, merchant string, command domain.Meta, stream string, rev int64) (r Receipt, fingerprint string, found bool, err error) {
	left := 1
	for rec, err := range l.o.Store.ReadStream(ctx, stream, rev, eventstore.ReadOptions{Limit: maxEventsOfCommand}) {
		if err != nil {
			return r, "", false, fmt.Errorf("read stored response: %w", err)
		}
		n := len(r.Events)
		if rec.ID != command.EventID(n) {
			return r, "", false, nil
		}
		meta, of, err := domain.DecodeMeta(rec.Meta)
		if err != nil {
			return r, "", false, err
		}
		e, err := domain.Decode(rec.Type, rec.Version, rec.Data)
		if err != nil {
			return r, "", false, err
		}
		if n == 0 {
			left, fingerprint = of, meta.Fingerprint
			r = Receipt{
				Merchant: merchant, Stream: stream, ID: command.ID, First: rev, Repeated: true,
				EffectiveAt: meta.EffectiveAt, RecordedAt: rec.RecordedAt,
			}
		}
		r.Events, r.Last, r.Position = append(r.Events, e), rec.Revision, rec.Position
		if left--; left <= 0 {
			r.hideMarker()
			return r, fingerprint, true, nil
		}
	}
	return r, "", false, nil
}

// firstBooking answers a command whose reference was booked before, under another key,
// with what booked it. The command itself left nothing in the log: asked again, it is
// answered in the same way.
func (l *Ledger) firstBooking(ctx context.Context, t *task, res Result) Result {
	for rec, err := range l.o.Store.ReadStream(ctx, t.stream, t.earlier, eventstore.ReadOptions{Limit: 1}) {
		if err != nil {
			return Result{Err: fmt.Errorf("read the first booking: %w", err)}
		}
		receipt, _, found, err := l.stored(ctx, t.merchant, domain.Meta{ID: rec.ID}, t.stream, t.earlier)
		if err != nil || !found {
			return Result{Err: errors.Join(err, fmt.Errorf("%s has no booking at revision %d: %w", t.stream, t.earlier, eventstore.ErrCorrupt))}
		}
		return Result{Receipt: receipt}
	}
	return res
}

// maxEventsOfCommand bounds what one command may lead to; closing a service with
// open payouts is the largest.
const maxEventsOfCommand = eventstore.MaxEventsPerWrite
