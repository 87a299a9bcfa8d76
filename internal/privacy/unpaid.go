package privacy

import (
	"context"
	"errors"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/records"
)

// StillUnpaid refuses the erasure of a customer who could then never get the money of these payouts.
type StillUnpaid []string

func (numbers StillUnpaid) Error() string {
	return "the customer is still unpaid, and could not be paid after an erasure: " + strings.Join(numbers, ", ")
}

// unpaid lists the payouts whose customer is still unpaid, or is owed a rest. It follows the records, as To do does:
// the state also has old failures of earlier releases, which nobody is asked to close.
func (s *Service) unpaid(ctx context.Context, h *holdings) (numbers []string, _ error) {
	var disputed []string
	for _, r := range h.records {
		switch {
		case r.payout == nil:
		case r.payout.UnpaidSince(s.o.Clock.Now()) != 0:
			numbers = append(numbers, r.payout.Payout)
		case r.payout.Irregular == 1:
			disputed = append(disputed, r.payout.Payout)
		}
	}
	if disputed == nil {
		return numbers, nil
	}
	cases, err := records.OwingRest(ctx, s.o.Views, "", disputed)
	for _, c := range cases {
		numbers = append(numbers, c.Payout)
	}
	return numbers, err
}

// checkNotOwed refuses the erasure of a customer who could then not be paid, unless the caller accepts that.
func (s *Service) checkNotOwed(ctx context.Context, c Caller, h *holdings) error {
	unpaid, err := s.unpaid(ctx, h.at(c.Merchant))
	if err == nil && unpaid != nil && !c.EvenIfUnpaid {
		return StillUnpaid(unpaid)
	}
	return err
}

// isUnsettled reports whether a customer is owed money, or has a payout with an open break. Their
// orders count too, because an unpaid payout may have the pseudonym from before an erasure.
func (s *Service) isUnsettled(ctx context.Context, merchant string, h *holdings) (unsettled bool, err error) {
	unpaid, err := s.unpaid(ctx, h)
	if err != nil || unpaid != nil {
		return unpaid != nil, err
	}
	inBreak := map[string]bool{}
	err = s.o.Ledger.View(ctx, merchant, func(m *domain.Merchant) {
		for _, b := range m.Breaks {
			inBreak[b.Payout] = true
		}
	})
	for _, r := range h.records {
		switch {
		case err != nil || unsettled:
		case r.payout != nil:
			unsettled, err = s.mayBeOwed(ctx, *r.payout)
			unsettled = unsettled || inBreak[r.payout.Payout]
		case r.order != nil:
			err = s.o.EachPayout(ctx, records.Filter{Merchant: merchant, Order: r.order.ID}, func(p records.Record) error {
				owed, err := s.mayBeOwed(ctx, p)
				unsettled = unsettled || owed
				return err
			})
		}
	}
	return unsettled, err
}

// mayBeOwed reports whether a payout is unpaid or disputed, or was found to be too little.
func (s *Service) mayBeOwed(ctx context.Context, r records.Record) (bool, error) {
	if r.UnpaidSince(s.o.Clock.Now()) != 0 {
		return true, nil
	}
	disputed := false
	err := s.o.Ledger.ViewPayouts(ctx, r.Merchant, []string{r.Payout}, func(m *domain.Merchant) {
		p := m.Payouts[r.Payout]
		disputed = p != nil && p.Dispute != ""
	})
	if err != nil || disputed {
		return disputed, err
	}
	unsettled := records.DisputeFilter{Merchant: r.Merchant, Payout: r.Payout, State: records.DisputeUnsettled}
	cases, err := records.FindDisputes(ctx, s.o.Views, unsettled, projections.PageOptions{})
	// A follow-up that came back is an unpaid payout of its own.
	return slices.ContainsFunc(cases.Rows, func(d records.Dispute) bool { return d.FollowUp == "" }), err
}

// ErasedOnRequest reports whether a customer's payouts can never be paid again, because the merchant
// has erased them for another cause than the retention period.
func (s *Service) ErasedOnRequest(ctx context.Context, merchant, customer string) (bool, error) {
	if err := s.CheckNotErased(ctx, merchant, customer); !errors.Is(err, ErrErased) {
		return false, err
	}
	causes, err := s.causes.of(ctx, s.o.Store, merchant, customer)
	return causes.requested(), err
}

// owedOn reports whether an order may store its customer again after the retention period: one of
// its payouts is unpaid or disputed, or has been replaced for the customer who is stored again.
func (s *Service) owedOn(ctx context.Context, merchant, orderNo string) (bool, error) {
	owed, requested := false, false
	err := s.o.EachPayout(ctx, records.Filter{Merchant: merchant, Order: orderNo}, func(r records.Record) error {
		onRequest, err := s.ErasedOnRequest(ctx, r.Merchant, r.Customer)
		if err != nil {
			return err
		}
		requested = requested || onRequest
		mayBeOwed, err := s.mayBeOwed(ctx, r)
		owed = owed || mayBeOwed
		if err != nil || owed || r.Replaces == "" {
			return err
		}
		erasedAt, err := s.o.Vault.At(r.Merchant).ErasedAt(ctx, r.Customer)
		owed = erasedAt.IsZero()
		return err
	})
	return owed && !requested, err
}
