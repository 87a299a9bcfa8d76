package orders

import (
	"cmp"
	"context"
	"fmt"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"github.com/danielgtaylor/huma/v2"

	"github.com/amends-ledger/amends/api/internal/route"
	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/format/article"
	"github.com/amends-ledger/amends/internal/format/person"
	"github.com/amends-ledger/amends/internal/format/redact"
	"github.com/amends-ledger/amends/internal/workflow/privacy"
	"github.com/amends-ledger/amends/orders"
	"github.com/amends-ledger/amends/rails"
	"github.com/amends-ledger/amends/vault"
)

// maxOrdersBytes leaves each of the most orders some 1,600 bytes.
const maxOrdersBytes = 8 << 20

// updater is api.Updater.
type updater interface {
	Store(ctx context.Context, merchant string, facts ...domain.OrderFacts) (added, replaced, older int, err error)
}

// merger is an Orders that can combine new facts with stored ones.
type merger interface {
	Merge(ctx context.Context, merchant string, patches ...orders.Patch) (orders.Merged, error)
}

func (s *Handlers) putOrders(ctx context.Context, c *route.Call, in *route.BodyInput[types.OrdersPut]) (*route.Body[types.OrdersStored], error) {
	_, stores := s.Orders.(updater)
	_, merges := s.Orders.(merger)
	if !stores {
		return nil, route.NewProblem(http.StatusNotImplemented, "NOT_CONFIGURED", "this server does not support bulk order updates; send one order per request", "")
	}
	if !merges && slices.ContainsFunc(in.Body.Orders, func(o types.OrderPut) bool { return o.Merge != nil }) {
		return nil, route.NewProblem(http.StatusNotImplemented, "NOT_CONFIGURED", "this server cannot merge orders; send complete orders without merge", "")
	}
	defer s.Privacy.HoldErasures()()
	patches, erased, err := s.orderPatches(ctx, c, in.Body.Orders)
	if err != nil {
		return nil, err
	}
	currency, err := s.currency(ctx, c)
	if err != nil {
		return nil, err
	}
	done, err := s.store(ctx, c, patches)
	if err != nil {
		return nil, err
	}
	s.warnOfRefunds(ctx, c, patches)
	out := types.OrdersStored{Added: done.Added, Replaced: done.Replaced, Older: done.Older, Unknown: len(done.Unknown), OverRefunded: len(done.OverRefunded)}
	out.Erased, out.Returned = len(erased.Withheld), len(erased.Returned)
	if out.Unknown > 0 {
		out.FirstUnknown = done.Unknown[0]
	}
	if out.OverRefunded > 0 {
		out.FirstOverRefunded = done.OverRefunded[0]
	}
	if out.TotalKept = len(done.TotalKept); out.TotalKept > 0 {
		out.FirstTotalKept = done.TotalKept[0]
	}
	out.Hidden = len(done.Hidden)
	if out.Hidden > 0 {
		out.FirstHidden = done.Hidden[0]
	}
	if out.Protected = len(done.Protected); out.Protected > 0 {
		out.FirstProtected = done.Protected[0]
	}
	// A shop's export may mix currencies, and its other orders are payable.
	for i := range patches {
		if p := &patches[i]; currency != "" && p.Facts.Total.Currency != currency && !slices.Contains(slices.Concat(p.Keep, p.Unreadable), "total") {
			out.OtherCurrency, out.FirstOtherCurrency = out.OtherCurrency+1, cmp.Or(out.FirstOtherCurrency, p.Facts.ID)
		}
	}
	return route.OK(out), nil
}

// checkPayable rejects an order for which every payout request would be malformed.
func checkPayable(o *domain.OrderFacts) error {
	if o.Refunded.Currency != o.Total.Currency {
		return route.BadRequest("body.order.refunded.currency", "the refund of order "+strconv.Quote(o.ID)+" is not in the currency of its total")
	}
	for _, f := range [...]struct{ name, value string }{{"order_no", o.ID}, {"state", o.State}, {"version", o.Version}} {
		if len(f.value) > domain.MaxReferenceBytes || strings.ContainsFunc(f.value, unicode.IsControl) {
			return route.BadRequest("body.order."+f.name, fmt.Sprintf("the %s of order %q has a control character or more than %d bytes", f.name, o.ID, domain.MaxReferenceBytes))
		}
	}
	return nil
}

// orderPatches reads the orders of a body. Pseudonyms are issued together: one by one, each
// new customer or payee would wait for a sync.
func (s *Handlers) orderPatches(ctx context.Context, c *route.Call, all []types.OrderPut) ([]orders.Patch, *privacy.ErasedOrders, error) {
	erased := &privacy.ErasedOrders{Withheld: map[string]bool{}, Returned: map[string]bool{}}
	patches := make([]orders.Patch, len(all))
	var accounts []string
	var of []*orders.Patch // of each account
	for i := range all {
		err := readPatch(&all[i], &patches[i])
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
	customers, err := s.Vault.At(c.Merchant).Issue(ctx, vault.Customer, s.Privacy.Country(ctx, c.Merchant, accounts...), accounts...)
	for i := 0; err == nil && i < len(customers); i++ {
		of[i].Facts.Customer, err = s.Privacy.StoredPseudonym(ctx, c.Merchant, &of[i].Facts, customers[i], erased)
	}
	for i := range patches {
		if erased.Withheld[patches[i].Facts.ID] {
			patches[i].Item, patches[i].OtherNumbers, patches[i].TrackingNumbers = "", nil, nil
		}
	}
	if err == nil {
		err = s.permitNumbers(ctx, patches)
	}
	if err == nil {
		err = s.issuePayees(ctx, c, all, patches, erased)
	}
	for i := range patches {
		if erased.Withheld[patches[i].Facts.ID] { // it covers the erased customer or account
			patches[i].Digest = ""
		}
	}
	if len(erased.Withheld)+len(erased.Returned) > 0 {
		s.Log.InfoContext(ctx, "api: orders name erased people", "merchant", c.Merchant, "erased", len(erased.Withheld), "returned", len(erased.Returned))
	}
	return patches, erased, err
}

// readPatch reads an order, except for its customer and payee.
func readPatch(o *types.OrderPut, p *orders.Patch) error {
	facts, err := route.ImpersonalFacts(o.OrderNo, &o.OrderFacts)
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
	p.CustomerNamespace = o.CustomerNamespace
	if p.Facts = *facts; o.Merge == nil {
		return nil
	}
	p.Keep, p.TotalAfterRefunds, p.Refunds = o.Merge.Keep, o.Merge.TotalAfterRefunds, map[string]int64{}
	p.Correction, p.Unreadable = o.Merge.Correction, o.Merge.Unreadable
	for _, refund := range o.Merge.Refunds {
		m, err := route.ParseMoney("order.merge.refunds.money", refund.Money)
		if err != nil {
			return err
		}
		if m.Currency != facts.Total.Currency {
			return route.BadRequest("body.order.merge.refunds.money", "a refund of order "+o.OrderNo+" is not in the order's currency")
		}
		p.Refunds[refund.Reference] = m.Minor
	}
	return nil
}

// keepKnownCustomer lets a merge with a mask or placeholder leave a known customer as it is. Earlier
// releases stored such names as customers: those are dropped.
func (s *Handlers) keepKnownCustomer(ctx context.Context, c *route.Call, o *types.OrderPut, p *orders.Patch) error {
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
func (s *Handlers) issuePayees(ctx context.Context, c *route.Call, all []types.OrderPut, patches []orders.Patch, erased *privacy.ErasedOrders) error {
	var accounts []vault.Paid
	var of []*orders.Patch
	for i := range all {
		if all[i].Payee == "" || erased.Withheld[all[i].OrderNo] {
			continue
		}
		account, err := rails.ReadAccount(all[i].Payee, s.Privacy.AccountKinds()...)
		if err != nil {
			return route.BadRequest("body.order.payee", err.Error())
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
	payees, err := s.Vault.At(c.Merchant).IssuePayees(ctx, accounts...)
	for i := 0; err == nil && i < len(payees); i++ {
		of[i].Facts.Payee, err = s.Privacy.StoredPseudonym(ctx, c.Merchant, &of[i].Facts, payees[i], erased)
	}
	return err
}

// orderUploadRoutes are the platform's permission for an owner to store orders.
func (s *Handlers) orderUploadRoutes() {
	const path = "/v1/merchants/{merchant}/order-uploads"
	route.Add(s.router, huma.Operation{
		OperationID: "get-order-uploads", Method: http.MethodGet, Path: path, Summary: "Check whether the owner may store orders", Tags: []string{"orders"},
	}, func(ctx context.Context, c *route.Call, _ *route.OfMerchant) (*route.Body[types.OrderUploads], error) {
		var out types.OrderUploads
		err := s.View(ctx, c, func(m *domain.Merchant) { out.Allowed = m.OrderUploads })
		return route.OK(out), err
	})
	route.Add(s.router, huma.Operation{
		OperationID: "set-order-uploads", Method: http.MethodPut, Path: path, Summary: "Allow or forbid the owner to store orders", Tags: []string{"orders"}, Errors: route.CommandErrors,
		Description: "Forbidden by default. Orders set payout limits and name payees, so an owner's uploads are recorded, cannot widen what the platform stated, and their accounts count as typed by staff. Stored orders remain when the permission is withdrawn.",
	}, func(ctx context.Context, c *route.Call, in *route.ChangeInput[types.OrderUploads]) (*route.Written[types.Changed], error) {
		return s.Change(ctx, c, in.Key, domain.SetOrderUploads{Allowed: in.Body.Allowed})
	})
}
