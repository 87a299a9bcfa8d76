package query

import (
	"cmp"
	"context"
	"slices"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/auth/access"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/records"
)

// Payees returns the whole accounts that a merchant's payouts went to, by number. An erased one is empty.
func (s *Reader) Payees(ctx context.Context, merchant string, payouts []string) (map[string]string, error) {
	const perQuery = 200 // within every database's limit of parameters
	if err := s.WaitForTail(ctx, records.Name); err != nil {
		return nil, err
	}
	accounts := map[string]string{}
	for some := range slices.Chunk(payouts, perQuery) {
		page, err := records.Find(ctx, s.Views, records.Filter{Merchant: merchant, Payouts: some}, projections.PageOptions{Limit: perQuery})
		if err != nil {
			return nil, err
		}
		people, err := s.Privacy.ReadPayouts(ctx, page.Rows)
		if err != nil {
			return nil, err
		}
		for i := range page.Rows {
			r := &page.Rows[i]
			paid := cmp.Or(r.Payee, r.Customer)
			if paid != "" {
				accounts[r.Payout] = people.Value(r.Merchant, paid)
			}
		}
	}
	return accounts, nil
}

// searchedPayees returns the pseudonyms of the account that a search names. A hit confirms the whole
// account, so only those who may reveal it get one.
func (s *Reader) searchedPayees(ctx context.Context, c *route.Call, search string) ([]string, error) {
	if c.Actor.Role != domain.RolePlatform && !slices.Contains(access.Of("reveal-personal-data").Roles, c.Actor.Role) {
		return nil, nil
	}
	return s.Privacy.PayeesWith(ctx, c.Merchant, search)
}
