package replay

import (
	"fmt"
	"strings"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
)

// Break is a difference between the ledger and a provider about the payout.
type Break struct {
	domain.BreakOpened
	Opened Act `json:"opened"`

	// The others are set once the break is closed.
	Resolution string `json:"resolution,omitempty"`
	Closed     *Act   `json:"closed,omitempty"`
}

// noteBreak records an event of one of the payout's breaks. These are not steps, because the steps
// in released evidence files must stay as they are.
func (t *Teller) noteBreak(rec *eventstore.Recorded) error {
	if !isBreak(rec) || !names(rec, t.payout) {
		return nil
	}
	e, meta, err := decode(rec)
	if err != nil {
		return err
	}
	t.story.Breaks = withBreak(t.story.Breaks, e, meta)
	return nil
}

// withBreak folds the opening or closing of a break.
func withBreak(all []Break, e domain.Event, meta domain.Meta) []Break {
	act := Act{By: meta.Actor.String(), Via: meta.Via, Person: meta.Person, Credential: meta.Credential, At: meta.EffectiveAt.UTC()}
	switch e := e.(type) {
	case domain.BreakOpened:
		all = append(all, Break{BreakOpened: e, Opened: act})
	case domain.BreakClosed:
		act.Why = e.Note
		for i := range all {
			if b := &all[i]; b.Break == e.Break && b.Closed == nil {
				b.Resolution, b.Closed = e.Resolution, &act
			}
		}
	}
	return all
}

func isBreak(rec *eventstore.Recorded) bool { return strings.HasPrefix(rec.Type, "Break") }

// names reports whether an event is about a payout.
func names(rec *eventstore.Recorded, payout string) bool {
	no, err := domain.PayoutOf(rec.Data)
	return err == nil && no == payout
}

func decode(rec *eventstore.Recorded) (e domain.Event, meta domain.Meta, err error) {
	if meta, _, err = domain.DecodeMeta(rec.Meta); err == nil {
		e, err = domain.Decode(rec.Type, rec.Version, rec.Data)
	}
	if err != nil {
		return nil, meta, fmt.Errorf("%w: revision %d: %w", ErrEvents, rec.Revision, err)
	}
	meta.ID, meta.RecordedAt = rec.ID, rec.RecordedAt
	return e, meta, nil
}
