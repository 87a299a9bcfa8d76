package purchase

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/account/person"
	"github.com/amends-ledger/amends/internal/orders"
	"github.com/amends-ledger/amends/internal/orders/article"
	"github.com/amends-ledger/amends/internal/privacy"
	"github.com/amends-ledger/amends/internal/privacy/vault"
	"github.com/amends-ledger/amends/internal/text/redact"
	"github.com/amends-ledger/amends/rails"
)

// impersonalFacts are the order facts of a body, except for its customer and payee.
func impersonalFacts(orderNo string, f *types.OrderFacts) (*domain.OrderFacts, error) {
	out := &domain.OrderFacts{ID: orderNo, State: f.State, Version: f.Version}
	var err error
	if out.Total, err = parseMoney("order.total", f.Total); err != nil {
		return nil, err
	}
	out.Refunded.Currency = out.Total.Currency
	if f.Refunded != nil {
		if out.Refunded, err = parseMoney("order.refunded", *f.Refunded); err != nil {
			return nil, err
		}
	}
	if f.PlacedAt != nil {
		out.PlacedAt = f.PlacedAt.UTC()
	}
	if f.CompletedAt != nil {
		out.CompletedAt = f.CompletedAt.UTC()
	}
	if f.ChangedAt != nil {
		out.ChangedAt = f.ChangedAt.UTC()
	}
	return out, nil
}

func parseMoney(field string, m types.Money) (domain.Money, error) {
	parsed, err := domain.ParseMoney(m.Amount, domain.Currency(m.Currency))
	if err != nil {
		return parsed, invalid(field, err.Error())
	}
	return parsed, nil
}

// checkPayable rejects an order for which every payout request would be malformed.
func checkPayable(o *domain.OrderFacts) error {
	if o.Refunded.Currency != o.Total.Currency {
		return invalid("order.refunded.currency", "the refund of order "+strconv.Quote(o.ID)+" is not in the currency of its total")
	}
	for _, f := range [...]struct{ name, value string }{{"state", o.State}, {"version", o.Version}} {
		if len(f.value) > domain.MaxReferenceBytes || strings.ContainsFunc(f.value, unicode.IsControl) {
			return invalid("order."+f.name, fmt.Sprintf("the %s of order %q has a control character or more than %d bytes", f.name, o.ID, domain.MaxReferenceBytes))
		}
	}
	return nil
}

// orderPatches reads the orders of a body. Pseudonyms are issued together: one by one, each
// new customer or payee would wait for a sync.
func (s *Registry) orderPatches(ctx context.Context, c Caller, all []types.OrderPut) ([]orders.Patch, *privacy.ErasedOrders, error) {
	erased := &privacy.ErasedOrders{Withheld: map[string]bool{}, Returned: map[string]bool{}}
	patches := make([]orders.Patch, len(all))
	all = slices.Clone(all) // the numbers may change
	var accounts []string
	var of []*orders.Patch // of each account
	for i := range all {
		var err error
		all[i].OrderNo, err = s.numberIn(ctx, "order.order_no", c.Merchant, all[i].OrderNo)
		if err == nil {
			err = readPatch(&all[i], &patches[i])
		}
		if err != nil {
			return nil, nil, err
		}
		if person.Identifies(all[i].Customer) {
			accounts, of = append(accounts, all[i].Customer), append(of, &patches[i])
			continue
		}
		if err := s.keepKnownCustomer(ctx, c, &all[i], &patches[i]); err != nil {
			return nil, nil, err
		}
		if err := s.Privacy.KeepErased(ctx, c.Merchant, &patches[i].Facts, erased); err != nil {
			return nil, nil, err
		}
	}
	customers, err := s.vaultOf(c).Issue(ctx, vault.Customer, s.Privacy.Country(ctx, c.Merchant, accounts...), accounts...)
	for i := 0; err == nil && i < len(customers); i++ {
		of[i].Facts.Customer, err = s.Privacy.StoredPseudonym(ctx, c.Merchant, &of[i].Facts, customers[i], erased)
	}
	for i := range patches {
		if erased.Withheld[patches[i].Facts.ID] {
			patches[i].Item, patches[i].OtherNumbers, patches[i].TrackingNumbers = "", nil, nil
		}
	}
	if err == nil {
		err = s.issuePayees(ctx, c, all, patches, erased)
	}
	for i := range patches {
		if erased.Withheld[patches[i].Facts.ID] { // it covers the erased customer or account
			patches[i].Digest = ""
		}
	}
	if len(erased.Withheld)+len(erased.Returned) > 0 && !c.DryRun {
		s.Log.InfoContext(ctx, "api: orders name erased people", "merchant", c.Merchant, "erased", len(erased.Withheld), "returned", len(erased.Returned))
	}
	return patches, erased, err
}

func (s *Registry) vaultOf(c Caller) vault.Scope {
	if c.DryRun {
		return s.Vault.At(c.Merchant).DryRun()
	}
	return s.Vault.At(c.Merchant)
}

// readPatch reads an order, except for its customer and payee.
func readPatch(o *types.OrderPut, p *orders.Patch) error {
	facts, err := impersonalFacts(o.OrderNo, &o.OrderFacts)
	if err == nil && o.Merge == nil { // a merge is checked against the stored order
		err = checkPayable(facts)
	}
	if err == nil {
		err = readNumbers(o, p)
	}
	if err != nil {
		return err
	}
	item := cmp.Or(article.Join(domain.Each(o.Articles)), article.OnOneLine(o.Item))
	p.Item, p.Digest = redact.Personal(item, o.OrderNo), o.Digest
	p.CustomerNamespace, p.OmitsRefund = o.CustomerNamespace, o.Refunded == nil
	p.Facts = *facts
	if o.Merge == nil {
		return nil
	}
	p.Keep, p.TotalAfterRefunds, p.Refunds = o.Merge.Keep, o.Merge.TotalAfterRefunds, map[string]int64{}
	p.Correction, p.Unreadable = o.Merge.Correction, o.Merge.Unreadable
	if closed := o.Merge.ClosedItems; closed != nil {
		m, err := parseMoney("order.merge.closed_items", *closed)
		if err != nil {
			return err
		}
		if m.Currency != facts.Total.Currency || m.Minor < 0 || m.Minor > facts.Refunded.Minor {
			return invalid("order.merge.closed_items", "the closed items of order "+o.OrderNo+" must be a part of its refunded amount")
		}
		p.ClosedItems = m.Minor
	}
	for _, refund := range o.Merge.Refunds {
		m, err := parseMoney("order.merge.refunds.money", refund.Money)
		if err != nil {
			return err
		}
		if m.Currency != facts.Total.Currency {
			return invalid("order.merge.refunds.money", "a refund of order "+o.OrderNo+" is not in the order's currency")
		}
		p.Refunds[refund.Reference] = m.Minor
	}
	return nil
}

// keepKnownCustomer lets a merge with a mask or placeholder leave a known customer as it is. Earlier
// releases stored such names as customers: those are dropped.
func (s *Registry) keepKnownCustomer(ctx context.Context, c Caller, o *types.OrderPut, p *orders.Patch) error {
	if o.Merge == nil || o.Customer == "" {
		return nil
	}
	stored, err := s.Orders.Order(ctx, c.Merchant, o.OrderNo)
	name := ""
	if err == nil && stored != nil && stored.Customer != "" {
		name, err = s.Privacy.Value(ctx, c.Merchant, stored.Customer)
	}
	if name == "" || person.Identifies(name) {
		p.Keep = append(p.Keep, "customer")
	}
	return err
}

// issuePayees sets the pseudonyms of the accounts that orders name. An account belongs to the
// order's customer, and is erased with them.
func (s *Registry) issuePayees(ctx context.Context, c Caller, all []types.OrderPut, patches []orders.Patch, erased *privacy.ErasedOrders) error {
	var accounts []vault.Paid
	var of []*orders.Patch
	for i := range all {
		if all[i].Payee == "" || erased.Withheld[all[i].OrderNo] {
			continue
		}
		account, err := rails.ReadAccount(all[i].Payee, s.Privacy.AccountKinds()...)
		if err != nil {
			return invalid("order.payee", err.Error())
		}
		owner := patches[i].Facts.Customer
		if slices.Contains(patches[i].Keep, "customer") {
			stored, err := s.Orders.Order(ctx, c.Merchant, all[i].OrderNo)
			if err != nil {
				return err
			}
			if stored != nil {
				owner = stored.Customer
			}
		}
		accounts, of = append(accounts, vault.Paid{Customer: owner, Account: account.Text()}), append(of, &patches[i])
	}
	if len(accounts) == 0 {
		return nil
	}
	payees, err := s.vaultOf(c).IssuePayees(ctx, accounts...)
	for i := 0; err == nil && i < len(payees); i++ {
		of[i].Facts.Payee, err = s.Privacy.StoredPseudonym(ctx, c.Merchant, &of[i].Facts, payees[i], erased)
	}
	return err
}

// readNumbers checks the other numbers of an order, and adds them to its patch.
func readNumbers(o *types.OrderPut, p *orders.Patch) error {
	p.OtherNumbers, p.TrackingNumbers = o.OtherNumbers, o.TrackingNumbers
	for _, list := range [...]struct {
		name    string
		numbers *[]string
	}{{"other_numbers", o.OtherNumbers}, {"tracking_numbers", o.TrackingNumbers}} {
		for _, no := range domain.Each(list.numbers) {
			if len(no) > domain.MaxReferenceBytes || strings.ContainsFunc(no, unicode.IsControl) {
				return invalid("order."+list.name, fmt.Sprintf("a number of order %q has a control character or more than %d bytes", o.OrderNo, domain.MaxReferenceBytes))
			}
		}
	}
	return nil
}
