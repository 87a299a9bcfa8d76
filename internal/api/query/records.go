package query

import (
	"cmp"
	"context"
	"errors"
	"strings"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/account/person"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/orders"
	"github.com/amends-ledger/amends/internal/payout"
	"github.com/amends-ledger/amends/internal/privacy"
	"github.com/amends-ledger/amends/internal/privacy/vault"
	"github.com/amends-ledger/amends/internal/text/redact"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/records"
	"github.com/amends-ledger/amends/projections/wallet"
)

// StoredOrders returns orders as the API shows them.
func (s *Reader) StoredOrders(ctx context.Context, c *route.Call, found []orders.Found) ([]types.StoredOrder, error) {
	customers := make([]vault.Ref, len(found))
	for i := range found {
		customers[i] = vault.Ref{Merchant: cmp.Or(found[i].Merchant, c.Merchant), Pseudonym: found[i].Customer}
	}
	people, err := s.Privacy.Read(ctx, customers)
	all := make([]types.StoredOrder, len(found))
	for i := 0; err == nil && i < len(found); i++ {
		all[i], err = s.storedOrder(ctx, customers[i].Merchant, &found[i], people)
	}
	return all, err
}

func (s *Reader) storedOrder(ctx context.Context, merchant string, o *orders.Found, people privacy.Batch) (types.StoredOrder, error) {
	currency := string(o.Total.Currency)
	out := types.StoredOrder{
		Merchant: o.Merchant, OrderNo: o.ID, State: o.State, PlacedAt: route.OptionalTime(o.PlacedAt),
		Total: route.Money(o.Total.Minor, currency), Refunded: route.Money(o.Refunded.Minor, currency), Compensated: route.Money(0, currency),
	}
	var err error
	if out.Item, out.Articles, err = s.Privacy.Item(ctx, merchant, o); err != nil {
		return out, err
	}
	if out.OtherNumbers, out.TrackingNumbers, err = s.Privacy.Numbers(ctx, merchant, o); err != nil {
		return out, err
	}
	out.Customer = people.Masked(merchant, vault.Customer, o.Customer)
	if merchant == "" {
		return out, nil
	}
	facts := &o.OrderFacts
	if out.OtherNumbers != nil { // a part keeps its own figures, beside its own total
		if facts, err = s.Finder.OfPayout(ctx, merchant, o.ID); err != nil {
			return out, err
		}
	}
	cost, err := s.Finder.Cost(ctx, merchant, o.ID, facts)
	if err != nil {
		return out, err
	}
	out.Compensated = route.Money(cost.Compensated, string(cost.Currency))
	if cost.Currency == o.Total.Currency {
		out.Refunded = route.Money(cost.Refunded, currency)
	}
	return out, nil
}

// RecordFilter chooses payout records.
type RecordFilter struct {
	From       time.Time // asked for at this time or later
	To         time.Time // asked for before this time
	Status     []string  `query:"status" maxItems:"13" doc:"Filter by any of these statuses"`
	Reason     []string  `query:"reason" maxItems:"50"`
	Failure    []string  `query:"failure_code" maxItems:"50" doc:"Filter by the first failed rule or the rail's failure code"`
	Numbers    []string  `query:"payout_nos" maxItems:"50" doc:"Filter by any of these payout numbers"`
	Agent      string    `query:"agent" maxLength:"128" doc:"Filter by the requesting agent"`
	Order      string    `query:"order_no" maxLength:"128"`
	External   string    `query:"external" maxLength:"128"`
	Search     string    `query:"search" maxLength:"128" doc:"Search by payout number, order number, customer account, provider reference or your external number. Owners, auditors and the platform can also search by the whole account of a payee"`
	Customer   string    `query:"customer_account" maxLength:"256" doc:"Filter by customer account, in any equivalent format"`
	Currency   string    `query:"currency" maxLength:"3" doc:"Filter by currency. Required with min_amount and max_amount"`
	MinAmount  string    `query:"min_amount" maxLength:"17" doc:"Decimal amount, inclusive"`
	MaxAmount  string    `query:"max_amount" maxLength:"17" doc:"Decimal amount, inclusive"`
	Entry      []string  `query:"entry" maxItems:"50" doc:"Filter by entry point, such as order_detail or batch"`
	Rail       string    `query:"rail" maxLength:"64" doc:"Filter by the rail that the payout was submitted to"`
	MinChanged int64     `query:"changed_after" minimum:"0" doc:"Return only payouts changed after this position"`
	AfterEvent string    `query:"after_event" maxLength:"36" doc:"ID of the event at changed_after. Required if the position is ambiguous after an event store migration"`

	Unpaid bool `query:"unpaid" doc:"Return only payouts whose customer is still unpaid or is owed a rest: see owed"`
}

// states are what status may be.
var states = []domain.PayoutState{
	domain.Requested, domain.AwaitingSMS, domain.AwaitingApproval, domain.Authorized, domain.Submitted, domain.Unknown,
	domain.Paid, domain.Failed, domain.Cancelled, domain.Expired, domain.Rejected, domain.Returned, domain.Refused,
}

func (f *RecordFilter) filter(merchant string) (records.Filter, error) {
	out := records.Filter{
		Merchant: merchant, From: f.From, To: f.To, Reasons: f.Reason, FailureCodes: f.Failure, Agent: f.Agent, Order: f.Order,
		External: f.External, Entries: f.Entry, Rail: f.Rail, Search: strings.TrimSpace(f.Search), Currency: f.Currency, Payouts: f.Numbers,
	}
	for _, s := range f.Status {
		s = strings.ToUpper(s)
		known := false
		for _, state := range states {
			known = known || string(state) == s
		}
		if !known {
			return out, route.BadRequest("query.status", "unknown status "+s)
		}
		out.Statuses = append(out.Statuses, s)
	}
	for _, bound := range []struct {
		name, text string
		to         *int64
	}{{"min_amount", f.MinAmount, &out.MinAmount}, {"max_amount", f.MaxAmount, &out.MaxAmount}} {
		if bound.text == "" {
			continue
		}
		if f.Currency == "" {
			return out, route.BadRequest("query.currency", "required when filtering by amount")
		}
		m, err := domain.ParseMoney(bound.text, domain.Currency(f.Currency))
		if err != nil {
			return out, route.BadRequest("query."+bound.name, err.Error())
		}
		*bound.to = m.Minor
	}
	return out, nil
}

// ResolveFilter is filter, with the customer whom it may name.
func (s *Reader) ResolveFilter(ctx context.Context, c *route.Call, f *RecordFilter) (records.Filter, error) {
	out, err := f.filter(c.Merchant)
	out.Unpaid, out.Now = f.Unpaid, s.Now()
	if err == nil {
		out.After, err = s.FilterPosition(ctx, ResumerOf(c, "list-payouts"), f.MinChanged, f.AfterEvent)
	}
	if err == nil && out.Search != "" {
		out.SearchCustomers, _, err = s.Vault.At(c.Merchant).Known(ctx, vault.Customer, s.Privacy.Country(ctx, c.Merchant, out.Search), out.Search)
		if errors.Is(err, vault.ErrInvalid) { // then it is a number of another kind
			err = nil
		}
	}
	if err == nil && out.Search != "" {
		out.SearchPayees, err = s.searchedPayees(ctx, c, out.Search)
	}
	if err != nil || strings.TrimSpace(f.Customer) == "" {
		return out, err
	}
	out.Customers, _, err = s.Vault.At(c.Merchant).Known(ctx, vault.Customer, s.Privacy.Country(ctx, c.Merchant, f.Customer), f.Customer)
	if errors.Is(err, vault.ErrInvalid) {
		return out, route.BadRequest("customer_account", "invalid customer account")
	}
	if len(out.Customers) == 0 {
		out.Customers = []string{"nobody"} // whom no record names
	}
	return out, err
}

// payout is a row of the view as the API shows it.
func (s *Reader) payout(ctx context.Context, r *records.Record, people privacy.Batch) (types.Payout, error) {
	article, err := s.Reports.Article(ctx, r)
	if err != nil {
		return types.Payout{}, err
	}
	live, err := s.Modes.PayoutLive(ctx, r.Merchant, r.Rail, eventstore.Position(r.RequestedPosition))
	if err != nil {
		return types.Payout{}, err
	}
	customer := people.Masked(r.Merchant, vault.Customer, r.Customer)
	payee, payeeID := people.MaskedPayee(r.Merchant, r.Payee)
	deciding := ""
	if r.Status == string(domain.Refused) { // a refused retry may turn out to be a payout that a restore lost
		deciding = r.DecidingRule
	}
	return types.Payout{
		PayoutNo: r.Payout, Merchant: r.Merchant, Status: r.Status, FailureCode: r.FailureCode, Money: route.Money(r.Amount, r.Currency),
		Reason: r.Reason, Label: r.Label, ReasonLabel: r.ReasonLabel, OrderNo: r.OrderNo, Customer: customer, CustomerLabel: person.Label(r.Customer),
		Payee: payee, PayeeID: payeeID, PayeeOrigin: r.PayeeOrigin, Claim: r.Claim, Simulated: s.IsSimulated(r.Rail), Livemode: live,
		Imported: r.Imported == 1, Voided: r.Voided == 1,
		RequestedAt: OptionalTime(r.RequestedAt), ConfirmedAt: OptionalTime(r.ConfirmedAt), PaidAt: OptionalTime(r.PaidAt),
		RequestedBy: r.RequestedBy, Entry: r.Entry, ConfirmMethod: r.ConfirmMethod, Rail: r.Rail, RailRef: r.RailRef, External: r.External,
		OrderTotal: OptionalMoney(r.OrderTotal, r.Currency), OrderRefunded: OptionalMoney(r.OrderRefunded, r.Currency),
		Replaces: r.Replaces, ReplacedBy: r.ReplacedBy, UnpaidSince: OptionalTime(r.UnpaidSince(s.Now())),
		Revision: r.Revision, EventID: r.EventID, Position: r.Position, ProviderError: payout.ProviderErrorOf(r), Recovered: Owed(r.Recovered, r.Currency),
		DecidingRule: deciding, Article: article,
		BuyerNote: redact.Evident(r.BuyerNote, r.OrderNo), RailNote: redact.Evident(r.RailNote, r.OrderNo), InternalNote: redact.Evident(r.InternalNote, r.OrderNo),
	}, nil
}

// BalanceOf is a wallet as the API shows it.
func BalanceOf(b *wallet.Balance) types.Balance {
	of := func(minor int64) types.Money { return route.Money(minor, b.Currency) }
	sum := func(minor int64) types.Sum { return types.Sum(of(minor)) }
	return types.Balance{
		Merchant: b.Merchant, Available: of(b.Available), Held: of(b.Held), Credited: of(b.Credited), Debited: of(b.Debited),
		Paid: of(b.Paid), Returned: of(b.Returned), Entries: b.Entries, ChangedAt: OptionalTime(b.EffectiveAt), Position: b.Position,
		Owed: Owed(b.Owed, b.Currency), Arrears: sum(b.Arrears), TotalOwed: sum(b.Owed + b.Arrears),
		ToppedUp: sum(b.ToppedUp), Reversed: sum(b.Reversed), Recovered: sum(b.Recovered), Net: sum(b.Paid - b.Returned - b.Recovered),
	}
}

// Owed is what a wallet owes, if it does.
func Owed(minor int64, currency string) *types.Money {
	if minor == 0 {
		return nil
	}
	m := route.Money(minor, currency)
	return &m
}

// Record finds one payout, as fresh as the reader asks for. A new one comes from its events, unless
// needsView reports that the caller will read more about it from the view.
func (s *Reader) Record(ctx context.Context, f Fresh, merchant, payout string, needsView func(*records.Record) bool) (none projections.Page[records.Record], err error) {
	// A program that passes min_position may go on to read the SQL tables.
	if !f.given && !s.Runner.StandsBy() {
		tail, err := s.Store.Tail(ctx)
		if err != nil {
			return none, err
		}
		if page, ok := records.Recent(ctx, s.Runner, tail, merchant, payout); ok && !needsView(&page.Rows[0]) {
			return page, nil
		}
	}
	if err := s.Wait(ctx, f, records.Name); err != nil {
		return none, err
	}
	return records.Find(ctx, s.Views, records.Filter{Merchant: merchant, Payout: payout}, projections.PageOptions{Limit: 1})
}

// Story is a payout's record with its steps, or a 404.
func (s *Reader) Story(ctx context.Context, merchant, payout string) (records.Story, error) {
	story, err := records.Show(ctx, s.Views, merchant, strings.ToUpper(payout))
	if errors.Is(err, records.ErrNotFound) {
		err = route.NotFound("payout " + payout + " not found")
	}
	return story, err
}
