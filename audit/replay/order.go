package replay

import (
	"cmp"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/workflow/compensation"
)

// FormOrder is the form of a story in evidence that covers its customer's whole order.
const FormOrder = 10

// Scope is the ledger's word on what belongs to a payout's order. No event proves it.
type Scope struct {
	Orders         []string          `json:"order_nos,omitempty"`
	Numbers        []string          `json:"numbers"`            // of the customer's requests and payments elsewhere
	Accounts       map[string]string `json:"accounts,omitempty"` // masked, by pseudonym
	OthersOmitted  int               `json:"others_omitted,omitempty"`
	RefusedOmitted int               `json:"refused_omitted,omitempty"`
}

// Summarize derives the compensation on the story's order from the events of its evidence. Without a Scope, it has the rows
// of the story's own payouts and no totals. It is no part of the story, so that a later release can correct it.
func (s *Story) Summarize(events []eventstore.Recorded, asOf time.Time) (*types.Compensation, error) {
	scope := cmp.Or(s.Scope, s.ownScope())
	c, err := compensation.Summarize(s.Payout, compensation.Select(events, scope.Numbers, scope.Orders), asOf)
	if err != nil {
		return nil, err
	}
	c.Orders, c.OthersOmitted, c.RefusedOmitted = scope.Orders, scope.OthersOmitted, scope.RefusedOmitted
	c.Rows = compensation.WithOwnAccounts(c, s.Payout)
	compensation.NamePayees(c, scope.Accounts)
	if s.Scope == nil {
		compensation.DropTotals(c)
	}
	return c, nil
}

func (s *Story) ownScope() *Scope {
	scope := &Scope{Numbers: []string{s.Payout}}
	for _, promise := range append([]Promise{*cmp.Or(s.Promise, &Promise{})}, s.FollowUps...) {
		for _, p := range promise.Payouts {
			scope.Numbers = append(scope.Numbers, p.No)
		}
	}
	if s.Payee != nil {
		scope.Accounts = map[string]string{s.Payee.Pseudonym: s.Payee.Masked}
	}
	return scope
}
