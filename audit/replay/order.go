package replay

import (
	"cmp"
	"slices"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/derive/compensation"
)

// FormOrder is the form of a story in evidence that covers its customer's whole order.
const FormOrder = 10

// FormStated is the form of a story whose request pays what a case has upheld, or whose Scope has more than numbers and accounts.
const FormStated = 11

// Scope is the ledger's word on what belongs to a payout's order. No event proves it.
type Scope struct {
	Orders         []string          `json:"order_nos,omitempty"`
	Numbers        []string          `json:"numbers"`            // of the customer's requests and payments elsewhere
	Accounts       map[string]string `json:"accounts,omitempty"` // masked, by pseudonym
	OthersOmitted  int               `json:"others_omitted,omitempty"`
	RefusedOmitted int               `json:"refused_omitted,omitempty"`

	// Sandbox is set if the order has simulated payouts, and the whole ledger is a sandbox. Only then do they count
	// as received. Earlier releases omit it, also on a live ledger.
	Sandbox bool `json:"sandbox,omitempty"`
	// Records stand for the events of payments elsewhere that have a remark. An event cannot be shortened.
	Records []Record `json:"records,omitempty"`
}

// Record is a payment elsewhere, without its remark.
type Record struct {
	Revision int64        `json:"revision"`
	Number   string       `json:"number"`
	Order    string       `json:"order_no"`
	Customer string       `json:"customer,omitempty"` // a pseudonym
	Money    domain.Money `json:"money"`
	PaidAt   time.Time    `json:"paid_at,omitzero"`
	Recorded Act          `json:"recorded"`
}

// Withhold returns the events without those that have a remark, and adds these to Records.
func (s *Scope) Withhold(events []eventstore.Recorded) (rest []eventstore.Recorded, _ error) {
	for i := range events {
		event, meta, err := decode(&events[i])
		if err != nil {
			return nil, err
		}
		if e, _ := event.(domain.PaidElsewhereRecorded); e.Note != "" {
			act := Act{By: meta.Actor.String(), Person: meta.Person, At: meta.EffectiveAt.UTC()}
			s.Records = append(s.Records, Record{events[i].Revision, e.Number, e.OrderNo, e.Customer, e.Money, e.PaidAt, act})
		} else {
			rest = append(rest, events[i])
		}
	}
	return rest, nil
}

// withRecords puts Records among the events. A merchant's whole history has them already.
func (s *Scope) withRecords(events []eventstore.Recorded) ([]eventstore.Recorded, error) {
	events = slices.Clone(events)
	for _, r := range s.Records {
		at, found := slices.BinarySearchFunc(events, r.Revision, func(e eventstore.Recorded, revision int64) int { return cmp.Compare(e.Revision, revision) })
		if found {
			continue
		}
		meta := domain.Meta{Actor: domain.ParseActor(r.Recorded.By), Person: r.Recorded.Person, EffectiveAt: r.Recorded.At}
		stored, err := domain.Encode(domain.PaidElsewhereRecorded{Number: r.Number, OrderNo: r.Order, Customer: r.Customer, Money: r.Money, PaidAt: r.PaidAt}, meta, 0, 1)
		if err != nil {
			return nil, err
		}
		rec := eventstore.Recorded{Revision: r.Revision}
		rec.Type, rec.Version, rec.Data, rec.Meta = stored.Type, stored.Version, stored.Data, stored.Meta
		events = slices.Insert(events, at, rec)
	}
	return events, nil
}

// Attest adds the ledger's word to a story for evidence. scope may be nil.
func (s *Story) Attest(scope *Scope, formerOwners []string) {
	s.Scope, s.FormerOwners = scope, formerOwners
	if scope != nil {
		s.Form = max(s.Form, FormOrder)
	}
	statesMore := scope != nil && (scope.Sandbox || scope.Records != nil)
	if statesMore || formerOwners != nil {
		s.Form = max(s.Form, FormStated)
	}
	if scope != nil && s.LastQuotaChange() > 0 { // only files of earlier releases lack a scope, and their form selects their rules
		s.Form = max(s.Form, FormQuota)
	}
}

// Summarize derives the compensation on the story's order from the events of its evidence. Without a Scope, it has the rows
// of the story's own payouts and no totals. It is no part of the story, so that a later release can correct it.
func (s *Story) Summarize(events []eventstore.Recorded, asOf time.Time) (*types.Compensation, error) {
	scope := cmp.Or(s.Scope, s.ownScope())
	events, err := scope.withRecords(events)
	if err != nil {
		return nil, err
	}
	c, err := compensation.Summarize(s.Payout, compensation.Select(events, scope.Numbers, scope.Orders), asOf)
	if err != nil {
		return nil, err
	}
	c.Orders, c.OthersOmitted, c.RefusedOmitted = scope.Orders, scope.OthersOmitted, scope.RefusedOmitted
	c.Rows = compensation.WithOwnAccounts(c, s.Payout)
	compensation.NamePayees(c, scope.Accounts)
	compensation.HideRemarks(c)
	if !scope.Sandbox {
		compensation.DiscountSimulated(c)
	}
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
