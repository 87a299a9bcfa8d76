package funds

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/rails"
)

// enteredTogether is how far apart the balances of a pool may be entered. Later payouts and top-ups
// would make an older one wrong.
const enteredTogether = 10 * time.Minute

// Pool joins the accounts that back the same wallet. A top-up does not say which of them received
// it, so only their total can be checked.
func Pool(accounts []Account) (pools []Account) {
	for _, a := range accounts {
		var joined []Account
		pools = slices.DeleteFunc(pools, func(p Account) bool {
			shares := p.Default && a.Default || slices.ContainsFunc(a.Merchants, func(m string) bool { return slices.Contains(p.Merchants, m) })
			if shares {
				joined = append(joined, p.members()...)
			}
			return shares
		})
		pool := Account{parts: append(joined, a)}
		for _, part := range pool.parts {
			pool.Rails, pool.Merchants, pool.Default = append(pool.Rails, part.Rails...), append(pool.Merchants, part.Merchants...), pool.Default || part.Default
		}
		slices.Sort(pool.Merchants)
		pool.Merchants = slices.Compact(pool.Merchants)
		pools = append(pools, pool)
	}
	return pools
}

func (a Account) members() []Account {
	if a.parts == nil {
		return []Account{a}
	}
	return a.parts
}

// pooled is types.FundsAccount.Pooled.
func (a Account) pooled() string {
	var names []string
	for _, part := range a.members()[1:] {
		names = append(names, part.Name())
	}
	return strings.Join(names, ",")
}

// enter stores the balance of a rail's account, and returns it with those that were just entered
// for the rest of its pool, by account.
func (c *Checker) enter(pool Account, rail string, balance *domain.Money) (map[string]domain.Money, error) {
	if balance == nil {
		return nil, nil
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	stored, err := c.load()
	if err != nil {
		return nil, err
	}
	entered, now := map[string]domain.Money{}, c.Clock.Now()
	for _, a := range pool.members() {
		key := "entered " + a.Name() + " " + string(balance.Currency) // no rail's name has a space
		if a.rail(rail) != nil {
			entered[a.Name()], stored[key] = *balance, []types.FundsAccount{{Balance: sum(balance.Minor, balance.Currency), CheckedAt: &now}}
		} else if last := stored[key]; len(last) > 0 && now.Sub(*last[0].CheckedAt).Abs() <= enteredTogether {
			entered[a.Name()] = domain.Money{Minor: minor(last[0].Balance), Currency: balance.Currency}
		}
	}
	return entered, c.save(stored)
}

// balances adds up a pool. There are none unless every account's is known.
func (a Account) balances(ctx context.Context, entered map[string]domain.Money) (all []domain.Money, _ error) {
	totals := map[domain.Currency]int64{}
	for _, part := range a.members() {
		own, err := part.ownBalances(ctx, entered)
		if err != nil {
			return nil, fmt.Errorf("%s: %w", part.Name(), err)
		}
		for _, m := range own {
			totals[m.Currency] += m.Minor
		}
	}
	for _, m := range entered { // it says nothing of that account's other currencies
		maps.DeleteFunc(totals, func(c domain.Currency, _ int64) bool { return c != m.Currency })
	}
	for currency, total := range totals {
		all = append(all, domain.Money{Minor: total, Currency: currency})
	}
	return all, nil
}

func (a Account) ownBalances(ctx context.Context, entered map[string]domain.Money) (all []domain.Money, err error) {
	if m, ok := entered[a.Name()]; ok {
		return []domain.Money{m}, nil
	}
	err = errors.New("the rail is not connected, or its provider does not report balances")
	for _, rail := range a.Rails {
		if balancer, ok := rails.As[rails.Balancer](rail); ok {
			if all, err = balancer.Balances(ctx); err == nil {
				break
			}
		}
	}
	return all, err
}
