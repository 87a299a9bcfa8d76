package api

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/orders"
	"github.com/amends-ledger/amends/projections/records"
	"github.com/amends-ledger/amends/projections/wallet"
)

// EraseInactive erases, at each merchant, the customers whose orders and payouts there all last
// changed before a time, and returns how many. It skips customers with an open case, an open
// payout or an order without a date. It reads records a page at a time and erases one customer at
// a time, so it can be canceled at any point.
func (s *Server) EraseInactive(ctx context.Context, before time.Time) (erased int, err error) {
	ctx = withOwned(ctx)
	if err := s.waitForTail(ctx, records.Name, wallet.Name); err != nil {
		return 0, err
	}
	err = s.eachMerchant(ctx, func(merchant string) error {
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
		if err := s.eachPayout(ctx, records.Filter{Merchant: merchant, To: before}, func(r records.Record) error { return consider(r.Customer) }); err != nil {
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

func (s *Server) eraseIfInactive(ctx context.Context, merchant, customer string, before time.Time) (bool, error) {
	if gone, err := s.o.Vault.At(merchant).Forgotten(ctx, customer); err != nil || gone {
		return false, err
	}
	c := &call{merchant: merchant, actor: domain.Actor{Role: domain.RoleClock}}
	h, err := s.holdingsOfPseudonym(ctx, c, customer)
	if err != nil {
		return false, err
	}
	if last, dated := h.lastActivity(); len(h.records) == 0 || !dated || !last.Before(before) {
		return false, nil
	}
	if holds, err := s.erasureHolds(ctx, h); err != nil || len(holds) > 0 { // a refusal would be recorded on every pass
		return false, err
	}
	why := "retention period: no activity since " + before.UTC().Format(time.DateOnly)
	_, err = s.erase(ctx, c, "", domain.ErasePersonalData{Why: why}, h)
	if p, ok := errors.AsType[*problem](err); ok && p.Code == string(domain.RuleErasureHeld) { // a case was opened just now
		return false, nil
	}
	return err == nil, err
}
