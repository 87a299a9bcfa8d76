package privacy

import (
	"context"
	"slices"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/derive/eventtypes"
	"github.com/amends-ledger/amends/internal/eventlog/logindex"
	"github.com/amends-ledger/amends/internal/privacy/vault"
	"github.com/amends-ledger/amends/internal/workflow"
	"github.com/amends-ledger/amends/projections/records"
)

// ErasedRecords are the payouts that an incremental export must repeat. An erasure changes the vault
// and the orders, so the view does not know that their rows have changed.
type ErasedRecords struct {
	Records []int64 // see records.Record.RequestedPosition

	merchant string
	through  eventstore.Position // the erasures up to here are included, and carried out
}

// ErasedSince finds the records that erasures after a position have changed, at a merchant or at all ("").
// For a full export, after is 0 and there are none. Call it before reading the rows, and ResumePosition afterwards.
func (s *Service) ErasedSince(ctx context.Context, merchant string, after eventstore.Position) (ErasedRecords, error) {
	tail, err := s.tailBetweenErasures(ctx)
	found := ErasedRecords{merchant: merchant, through: tail}
	if err != nil || after == 0 {
		return found, err
	}
	all, err := s.erasuresBetween(ctx, merchant, after, tail)
	if err != nil {
		return found, err
	}
	byMerchant := map[string][]string{}
	for _, e := range all {
		done, err := s.o.Vault.At(e.merchant).Forgotten(ctx, e.pseudonyms[0])
		if err != nil {
			return found, err
		}
		if !done { // it was interrupted
			found.through = after
		}
		byMerchant[e.merchant] = append(byMerchant[e.merchant], e.pseudonyms...)
	}
	add := func(r records.Record) error {
		found.Records = append(found.Records, r.RequestedPosition)
		return nil
	}
	for merchant, pseudonyms := range byMerchant {
		if err := s.eachPayoutShowing(ctx, merchant, pseudonyms, add); err != nil {
			return found, err
		}
	}
	slices.Sort(found.Records)
	found.Records = slices.Compact(found.Records)
	return found, nil
}

// tailBetweenErasures returns the end of the log at a moment when no node is erasing.
func (s *Service) tailBetweenErasures(ctx context.Context) (eventstore.Position, error) {
	s.unfinished.Lock()
	defer s.unfinished.Unlock()
	release, err := s.lockAcrossNodes(ctx)
	if err != nil {
		return 0, err
	}
	defer release()
	return s.o.Store.Tail(ctx)
}

// lockAcrossNodes extends s.unfinished, which must be taken first, to a cluster.
func (s *Service) lockAcrossNodes(ctx context.Context) (release func(), err error) {
	if s.o.ErasureLock == nil {
		return func() {}, nil
	}
	return s.o.ErasureLock(ctx)
}

// ResumePosition is where the next increment begins, for rows that were read at a position. It lies before
// any erasure that those rows may have missed.
func (s *Service) ResumePosition(ctx context.Context, found ErasedRecords, read eventstore.Position) (eventstore.Position, error) {
	missed, err := s.erasuresBetween(ctx, found.merchant, found.through, read)
	if len(missed) > 0 {
		return found.through, err
	}
	return read, err
}

func (s *Service) erasuresBetween(ctx context.Context, merchant string, after, through eventstore.Position) (all []erasure, _ error) {
	if after >= through {
		return nil, nil
	}
	stream := ""
	if merchant != "" {
		stream = domain.MerchantStream(merchant)
	}
	for rec, err := range logindex.Read(ctx, s.o.Store, stream, after, eventtypes.Of(domain.PersonalDataErased{})) {
		if err != nil || rec.Position > through {
			return all, err
		}
		event, err := domain.Decode(rec.Type, rec.Version, rec.Data)
		if err != nil {
			return nil, err
		}
		at, _ := domain.MerchantOfStream(rec.Stream)
		e, _ := erasureOf(at, event, rec.RecordedAt)
		all = append(all, e)
	}
	return all, nil
}

// eachPayoutShowing may visit a payout twice.
func (s *Service) eachPayoutShowing(ctx context.Context, merchant string, pseudonyms []string, visit func(records.Record) error) error {
	byKind := map[vault.Kind][]string{}
	for _, p := range pseudonyms {
		byKind[KindOf(p)] = append(byKind[KindOf(p)], p)
	}
	for payees := range slices.Chunk(byKind[vault.Payee], workflow.PageSize) {
		if _, err := records.EachBrief(ctx, s.o.Views, records.Filter{Merchant: merchant, Search: payees[0], SearchPayees: payees}, visit); err != nil {
			return err
		}
	}
	orders := map[string]bool{} // their items are gone also for a payout that names somebody else
	for customers := range slices.Chunk(byKind[vault.Customer], workflow.PageSize) {
		err := s.eachHolding(ctx, customers, func(r holding) error {
			switch {
			case r.merchant != merchant && r.merchant != "":
			case r.order != nil:
				orders[r.order.ID] = true
			case r.payout.OrderNo != "":
				orders[r.payout.OrderNo] = true
			default:
				return visit(*r.payout)
			}
			return nil
		})
		if err != nil {
			return err
		}
	}
	for order := range orders {
		if _, err := records.EachBrief(ctx, s.o.Views, records.Filter{Merchant: merchant, Order: order}, visit); err != nil {
			return err
		}
	}
	return nil
}
