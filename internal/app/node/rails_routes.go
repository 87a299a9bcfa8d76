package node

import (
	"cmp"
	"context"
	"maps"
	"slices"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/rails"
)

// addRoutes gives an open rail the new payouts of its merchants, for the kinds of account that it pays.
func (c *connected) addRoutes(l link) {
	merchants := l.Merchants
	if len(merchants) == 0 {
		merchants, c.new = []string{""}, l.rail
	}
	for _, merchant := range merchants {
		if merchant != "" {
			c.own[merchant] = l.rail
		}
		if c.byKind[merchant] == nil {
			c.byKind[merchant] = map[string]rails.Rail{}
		} else {
			c.several = true
		}
		for _, kind := range l.AccountKinds() {
			c.byKind[merchant][kind] = l.rail
		}
	}
}

// routes are a merchant's rails by kind of account. One with a rail of its own never uses a default one.
func (c *connected) routes(merchant string) map[string]rails.Rail {
	if c.own[merchant] == nil {
		merchant = ""
	}
	return c.byKind[merchant]
}

// paying is the rail of a merchant's next payout to a kind of account; nil is the sandbox. If no
// rail pays that kind, it is one that will refuse it.
func (c *connected) paying(merchant, kind string) rails.Rail {
	if rail := c.routes(merchant)[kind]; rail != nil {
		return rail
	}
	if rail := c.own[merchant]; rail != nil {
		return rail
	}
	return c.new
}

// PayeeKinds lists the kinds of account that a merchant's rails pay; none if they pay any.
func (c *connected) PayeeKinds(merchant string) []string {
	if routes := c.routes(merchant); c.several && routes != nil {
		return slices.Sorted(maps.Keys(routes))
	}
	if rail := c.paying(merchant, ""); rail != nil {
		if checker, ok := rails.As[rails.Checker](rail); ok {
			return checker.Accounts()
		}
	}
	return nil
}

// chooseRail names the rail that a payout's customer chose, or else the one for its account.
func (m claimHooks) chooseRail(ctx context.Context, merchant, payout string) (name string, err error) {
	var payee string
	err = m.Ledger.View(ctx, merchant, func(state *domain.Merchant) {
		if p := state.Payouts[payout]; p != nil {
			if payee = cmp.Or(p.Payee, p.Customer.Pseudonym); p.Claim != nil {
				name = p.Claim.Rail
			}
		}
	})
	if err != nil || name != "" || payee == "" || !m.Connected.several {
		return name, err
	}
	account, _, err := payees{m.Vault}.read(ctx, payee) // any rail fails a payout whose account was erased
	if rail := m.Connected.routes(merchant)[account.Kind]; rail != nil {
		name = rail.Name()
	}
	return name, err
}
