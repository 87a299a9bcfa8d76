package live

import (
	"context"
	"fmt"
	"sort"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/records"
	"github.com/amends-ledger/amends/rails/sandbox"
)

// boundary is where the log says that a merchant went live. The zero value is nowhere.
type boundary struct {
	position    eventstore.Position
	endsSandbox bool // as in domain.RailWentLive
}

// noteBoundary keeps the first one of a merchant.
func (p *providers) noteBoundary(merchant string, b boundary) {
	if p.boundaries == nil {
		p.boundaries = map[string]boundary{}
	}
	if _, known := p.boundaries[merchant]; !known {
		p.boundaries[merchant] = b
	}
	if p.first == 0 || b.position < p.first {
		p.first = b.position
	}
}

func (p *providers) boundaryOf(merchant string) boundary {
	own, all := p.boundaries[merchant], p.boundaries[Everybody]
	allWereFirst := all.position != 0 && all.position < own.position
	if own.position == 0 || allWereFirst {
		return all
	}
	return own
}

// firstLive is domain.SubmitPayout.FirstLive. It searches the merchant's stream once.
func (l *State) firstLive(ctx context.Context, merchant string) (int64, error) {
	if revision, known := l.firstRevisions.Load(merchant); known {
		return revision.(int64), nil
	}
	l.mu.RLock()
	b := l.known.boundaryOf(merchant)
	l.mu.RUnlock()
	stream := domain.MerchantStream(merchant)
	head := int64(-1)
	var err error
	if b.endsSandbox {
		head, err = l.store.Head(ctx, stream)
	}
	isLive := func(revision int) bool {
		for rec, failed := range l.store.ReadStream(ctx, stream, int64(revision), eventstore.ReadOptions{Limit: 1}) {
			if failed != nil {
				err = failed
			}
			return rec.Position > b.position
		}
		return true
	}
	// Tests are few and come first, so the search widens from the start instead of reading across a long history.
	end := 1
	for end <= int(head) && !isLive(end) {
		end *= 2
	}
	revision := sort.Search(min(end, int(head+1)), isLive)
	if err != nil {
		return 0, fmt.Errorf("find where merchant %s went live: %w", merchant, err)
	}
	l.firstRevisions.Store(merchant, int64(revision))
	return int64(revision), nil
}

// Recorded is for whom the log says that the ledger is live.
type Recorded struct{ providers }

// ReadRecorded needs no node.
func ReadRecorded(ctx context.Context, store eventstore.Store) (*Recorded, error) {
	var r Recorded
	_, err := r.readRecorded(ctx, store, 0)
	return &r, err
}

// CountTests counts the tests that VoidTests would find. final says that no more can turn up.
func (r *Recorded) CountTests(ctx context.Context, views *projections.DB, merchant string) (n int, final bool, err error) {
	b := r.boundaryOf(merchant)
	if b.position == 0 {
		return 0, false, nil
	}
	fields := func(p *records.Record) []any { return []any{&p.RequestedPosition, &p.Rail, &p.Status, &p.Voided} }
	const query = "SELECT requested_position, rail, status, voided FROM records_payouts WHERE merchant = ? AND entry <> ? ORDER BY requested_at, requested_position"
	err = views.Read(ctx, records.Name, func(view *projections.Reader) error {
		final = view.AsOf >= b.position
		for p, err := range projections.Select(view, fields, query, merchant, domain.EntryBackfill) {
			isReal := p.Rail != "" && p.Rail != sandbox.Name
			if err != nil || isReal || eventstore.Position(p.RequestedPosition) > b.position {
				return err
			}
			state := domain.PayoutState(p.Status)
			isTest := p.Rail == sandbox.Name || b.endsSandbox || state.GaveBack()
			if isTest && state != domain.Refused && p.Voided == 0 {
				n++
			}
		}
		return nil
	})
	return n, final, err
}
