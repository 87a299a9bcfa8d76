package privacy

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/orders"
	"github.com/amends-ledger/amends/internal/workflow"
	"github.com/amends-ledger/amends/ledger"
	"github.com/amends-ledger/amends/projections/records"
	"github.com/amends-ledger/amends/projections/wallet"
)

// EraseInactive erases, at each merchant, the customers whose orders and payouts there all last
// changed before a time, and returns how many. It skips customers with an open case, an open or
// unpaid payout, an open break, or an order within the policy's order window; one without a date counts
// from when it was first seen. It reads records a page at a time and erases one customer at a time, so it can
// be canceled at any point.
func (s *Service) EraseInactive(ctx context.Context, before time.Time) (erased int, err error) {
	ctx = workflow.WithUnlimitedWait(ctx)
	if err := s.o.WaitForTail(ctx, records.Name, wallet.Name); err != nil {
		return 0, err
	}
	err = s.o.EachMerchant(ctx, func(merchant string) error {
		if days, err := s.orderWindowDays(ctx, merchant); err != nil {
			return err
		} else if days == 0 {
			s.o.Log.WarnContext(ctx, "retention: customers with orders are kept, because their orders stay payable; set order_window_days in the policy", "merchant", merchant)
		}
		seen := map[string]bool{}
		consider := func(customer string) error {
			if customer == "" || seen[customer] {
				return nil
			}
			if len(seen) == maxRetentionMemo {
				clear(seen)
			}
			seen[customer] = true
			done, err := s.eraseIfInactive(ctx, merchant, customer, before)
			if done {
				erased++
			}
			return err
		}
		if err := s.o.EachPayout(ctx, records.Filter{Merchant: merchant, To: before}, func(r records.Record) error { return consider(r.Customer) }); err != nil {
			return err
		}
		// Orders are listed newest first, and their keys start with the time of placing.
		older := orders.Query{Merchant: merchant, After: before.UTC().Format(time.RFC3339)}
		return s.eachOrder(ctx, older, func(o orders.Found) error { return consider(o.Customer) })
	})
	if err != nil {
		return erased, fmt.Errorf("erase inactive customers: %w", err)
	}
	return erased, nil
}

// maxRetentionMemo bounds the customers that a pass remembers having examined: some 5 MB.
const maxRetentionMemo = 100_000

func (s *Service) eraseIfInactive(ctx context.Context, merchant, customer string, before time.Time) (bool, error) {
	if gone, err := s.o.Vault.At(merchant).Forgotten(ctx, customer); err != nil || gone {
		return false, err
	}
	c := Caller{Request: ledger.Request{Merchant: merchant, Actor: domain.Actor{Role: domain.RoleClock}}}
	h, err := s.holdingsOfPseudonym(ctx, c, customer)
	if err != nil {
		return false, err
	}
	if err := s.noteSeen(ctx, h); err != nil {
		return false, err
	}
	if last, dated := h.lastActivity(); len(h.records) == 0 || !dated || !last.Before(before) {
		return false, nil
	}
	if unsettled, err := s.isUnsettled(ctx, merchant, h); err != nil || unsettled {
		return false, err
	}
	if days, err := s.orderWindowDays(ctx, merchant); err != nil || h.inOrderWindow(days, s.o.Clock.Now()) {
		return false, err
	}
	if holds, err := s.erasureHolds(ctx, h); err != nil || len(holds) > 0 { // a refusal would be recorded on every pass
		return false, err
	}
	why := "retention period: no activity since " + before.UTC().Format(time.DateOnly)
	_, err = s.erase(ctx, c, domain.ErasePersonalData{Why: why}, h)
	if no, ok := errors.AsType[*workflow.Refused](err); ok && no.Receipt.Refusal().Outcome() == domain.RuleErasureHeld { // a case was opened just now
		return false, nil
	}
	return err == nil, err
}

// noteSeen starts the ageing of the undated orders that an earlier release stored.
func (s *Service) noteSeen(ctx context.Context, h *holdings) error {
	var unseen []orders.Found
	for _, r := range h.records {
		if r.order != nil && ageFrom(r.order).IsZero() {
			unseen = append(unseen, *r.order)
		}
	}
	if len(unseen) == 0 {
		return nil
	}
	return s.o.Orders.NoteSeen(ctx, unseen, s.o.Clock.Now())
}

// ageFrom is when an order began to age; zero if that is unknown.
func ageFrom(o *orders.Found) time.Time {
	return cmp.Or(o.CompletedAt.UTC(), o.PlacedAt.UTC(), o.FirstSeen.UTC())
}

// inWindow reports whether a time is within an order window of so many days; 0 is unlimited.
func inWindow(from time.Time, days int, now time.Time) bool {
	return days == 0 || now.Sub(from) <= time.Duration(days)*24*time.Hour
}

// orderWindowDays is the order window that the merchant's next payout would be decided under; 0 is unlimited.
func (s *Service) orderWindowDays(ctx context.Context, merchant string) (days int, err error) {
	var name string
	err = s.o.Ledger.View(ctx, merchant, func(m *domain.Merchant) { name, days = m.Profile.Policy, m.Adopted.Policy.OrderWindowDays })
	if latest, ok := s.o.Ledger.Policy(name); ok {
		days = latest.Policy.OrderWindowDays
	}
	return days, err
}

// inOrderWindow reports whether an order is still young enough to be paid. An order that is not
// stored counts from the payout request that stated it.
func (h *holdings) inOrderWindow(days int, now time.Time) bool {
	open := func(from time.Time) bool { return inWindow(from, days, now) }
	stored := map[string]bool{}
	for _, r := range h.records {
		if r.order == nil {
			continue
		}
		if from := ageFrom(r.order); from.IsZero() || open(from) {
			return true
		}
		stored[r.order.ID] = true
	}
	return slices.ContainsFunc(h.records, func(r holding) bool {
		return r.payout != nil && r.payout.OrderNo != "" && !stored[r.payout.OrderNo] && open(r.payout.RequestedAt.Time())
	})
}
