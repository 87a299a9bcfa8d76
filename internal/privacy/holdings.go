package privacy

import (
	"context"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/orders"
	"github.com/amends-ledger/amends/internal/privacy/vault"
	"github.com/amends-ledger/amends/internal/workflow"
	"github.com/amends-ledger/amends/projections/records"
	"github.com/amends-ledger/amends/projections/wallet"
)

// holdings are the records that name some pseudonyms of one kind, at every merchant. Who holds a
// value follows from them, so imports and payouts need not record it.
type holdings struct {
	kind       vault.Kind
	pseudonyms []string
	records    []holding
}

// holding is an order, a payout, or the phone of a staff account.
type holding struct {
	merchant  string // "" for an order that all merchants share
	pseudonym string
	order     *orders.Found
	payout    *records.Record
}

// holdingsOf needs at least one pseudonym.
func (s *Service) holdingsOf(ctx context.Context, pseudonyms []string) (*holdings, error) {
	h := &holdings{kind: KindOf(pseudonyms[0]), pseudonyms: pseudonyms}
	if err := s.o.WaitForTail(ctx, records.Name, wallet.Name); err != nil {
		return nil, err
	}
	switch h.kind {
	case vault.Phone:
		return h, s.addPhones(ctx, h)
	case vault.Payee:
		return h, s.addPayments(ctx, h)
	}
	return h, s.eachHolding(ctx, pseudonyms, func(r holding) error { h.records = append(h.records, r); return nil })
}

// eachHolding visits the orders and payouts of some customers; nil means all.
func (s *Service) eachHolding(ctx context.Context, customers []string, visit func(holding) error) error {
	err := s.o.EachPayout(ctx, records.Filter{Customers: customers}, func(r records.Record) error {
		if r.Merchant == "" { // refused for an unknown merchant
			return nil
		}
		return visit(holding{merchant: r.Merchant, pseudonym: r.Customer, payout: &r})
	})
	if err != nil {
		return err
	}
	order := func(o orders.Found) error {
		return visit(holding{merchant: o.Merchant, pseudonym: o.Customer, order: &o})
	}
	if customers != nil {
		return s.eachOrder(ctx, orders.Query{Customers: customers}, order)
	}
	shared := true // every merchant lists them
	return s.o.EachMerchant(ctx, func(merchant string) error {
		defer func() { shared = false }()
		return s.eachOrder(ctx, orders.Query{Merchant: merchant}, func(o orders.Found) error {
			if o.Merchant == "" && !shared {
				return nil
			}
			return order(o)
		})
	})
}

// addPayments finds payee accounts through their customers, by whom records are indexed. An account
// without a customer takes a scan of all records.
func (s *Service) addPayments(ctx context.Context, h *holdings) error {
	var customers []string
	for _, pseudonym := range h.pseudonyms {
		customer, err := s.o.Vault.CustomerOf(ctx, pseudonym)
		if err != nil && !IsGone(err) {
			return err
		}
		if customers = append(customers, customer); customer == "" {
			customers = nil
			break
		}
	}
	return s.eachHolding(ctx, customers, func(r holding) error {
		payees, err := s.payeesOf(ctx, r)
		for _, r.pseudonym = range payees {
			if slices.Contains(h.pseudonyms, r.pseudonym) {
				h.records = append(h.records, r)
			}
		}
		return err
	})
}

var payeeInEvent = regexp.MustCompile(payeePrefix + `[0-9A-Z]{16}`)

// payeesOf lists the accounts that a record names. Only a payout's events have an account that was
// replaced, or that a provider rejected.
func (s *Service) payeesOf(ctx context.Context, r holding) (payees []string, err error) {
	switch {
	case r.order != nil:
		return strings.Fields(r.order.Payee), nil
	case r.payout == nil:
		return nil, nil
	case r.payout.PayeeOrigin == string(domain.PayeeOfOrder):
		return strings.Fields(r.payout.Payee), nil
	}
	err = s.eachEventOf(ctx, r.payout, func(rec *eventstore.Recorded) error {
		payees = append(payees, payeeInEvent.FindAllString(string(rec.Data), -1)...)
		return nil
	})
	slices.Sort(payees)
	return slices.Compact(payees), err
}

func (s *Service) eachEventOf(ctx context.Context, r *records.Record, visit func(*eventstore.Recorded) error) error {
	story, err := records.Show(ctx, s.o.Views, r.Merchant, r.Payout)
	if err != nil {
		return err
	}
	return s.o.EachStep(ctx, &story, func(_ *records.Step, rec *eventstore.Recorded) error { return visit(rec) })
}

// addPhones reads events, all of them eventtypes.Rare, since no view has the phones that were replaced.
func (s *Service) addPhones(ctx context.Context, h *holdings) error {
	filter := eventstore.Filter{Types: []string{
		domain.TypeName(domain.MerchantRegistered{}), domain.TypeName(domain.AgentAdded{}), domain.TypeName(domain.PhoneChanged{}),
	}}
	for rec, err := range s.o.Store.ReadAll(ctx, 0, filter, 0) {
		if err != nil {
			return err
		}
		merchant, _ := domain.MerchantOfStream(rec.Stream)
		for _, pseudonym := range h.pseudonyms {
			if strings.Contains(string(rec.Data), pseudonym) {
				h.records = append(h.records, holding{merchant: merchant, pseudonym: pseudonym})
			}
		}
	}
	return nil
}

// eachOrder visits nothing if the orders are not stored here.
func (s *Service) eachOrder(ctx context.Context, q orders.Query, visit func(orders.Found) error) error {
	for q.Limit = workflow.PageSize; s.o.Orders != nil; {
		found, err := s.o.Orders.Search(ctx, q)
		for i := 0; err == nil && i < len(found); i++ {
			err = visit(found[i])
		}
		if err != nil || len(found) < q.Limit {
			return err
		}
		q.After = found[len(found)-1].Key
	}
	return nil
}

// at is the part that a merchant can see; with "", all.
func (h *holdings) at(merchant string) *holdings {
	part := &holdings{kind: h.kind}
	for _, r := range h.records {
		if merchant == "" || r.merchant == merchant || r.merchant == "" {
			part.records = append(part.records, r)
		}
	}
	for _, pseudonym := range h.pseudonyms {
		if slices.ContainsFunc(part.records, func(r holding) bool { return r.pseudonym == pseudonym }) {
			part.pseudonyms = append(part.pseudonyms, pseudonym)
		}
	}
	return part
}

// only is the part about some of the pseudonyms.
func (h *holdings) only(pseudonyms []string) *holdings {
	other := func(pseudonym string) bool { return !slices.Contains(pseudonyms, pseudonym) }
	return &holdings{
		kind: h.kind, pseudonyms: slices.DeleteFunc(slices.Clone(h.pseudonyms), other),
		records: slices.DeleteFunc(slices.Clone(h.records), func(r holding) bool { return other(r.pseudonym) }),
	}
}

// unerased leaves out the records of merchants that have erased the person. A shared order stays
// until all merchants have.
func (s *Service) unerased(ctx context.Context, h *holdings) (*holdings, error) {
	left, held := &holdings{kind: h.kind, pseudonyms: h.pseudonyms}, map[[2]string]bool{}
	for _, r := range h.records {
		key := [2]string{r.merchant, r.pseudonym}
		if _, known := held[key]; !known {
			holders, err := s.holders(ctx, r.merchant, r.pseudonym)
			if err != nil {
				return nil, err
			}
			held[key] = len(holders) > 0
		}
		if held[key] {
			left.records = append(left.records, r)
		}
	}
	return left, nil
}

// holders lists who can still reveal a pseudonym: the merchant, or with "" any merchant.
func (s *Service) holders(ctx context.Context, merchant, pseudonym string) (all []string, err error) {
	check := func(merchant string) error {
		gone, err := s.o.Vault.At(merchant).Forgotten(ctx, pseudonym)
		if err == nil && !gone {
			all = append(all, merchant)
		}
		return err
	}
	if merchant != "" {
		err = check(merchant)
	} else {
		err = s.o.EachMerchant(ctx, check)
	}
	return all, err
}

func (h *holdings) payouts() (numbers []string) {
	for _, r := range h.records {
		if r.payout != nil {
			numbers = append(numbers, r.payout.Payout)
		}
	}
	return numbers
}

// lastActivity is the latest change of an order or payout. dated is false if an order has no date.
func (h *holdings) lastActivity() (last time.Time, dated bool) {
	dated = true
	for _, r := range h.records {
		at := r.changedAt()
		if dated = dated && !at.IsZero(); at.After(last) {
			last = at
		}
	}
	return last, dated
}

func (r holding) changedAt() time.Time {
	switch {
	case r.payout != nil:
		return max(r.payout.RequestedAt, r.payout.ChangedAt).Time()
	case r.order != nil:
		return slices.MaxFunc([]time.Time{r.order.PlacedAt, r.order.CompletedAt, r.order.ChangedAt, r.order.FirstSeen}, time.Time.Compare)
	}
	return time.Time{}
}
