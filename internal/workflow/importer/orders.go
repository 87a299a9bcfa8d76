package importer

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"
	"unicode"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/format/person"
	"github.com/amends-ledger/amends/internal/format/sheet"
	"github.com/amends-ledger/amends/internal/format/sheet/columns"
	"github.com/amends-ledger/amends/internal/format/sheet/fault"
)

const (
	// maxOrderRows bounds an import: some years of a large merchant. Each order takes about ten
	// bytes of memory while its file is looked through.
	maxOrderRows = 20_000_000
	// ordersAtOnce are stored in one transaction: others wait for as long as it takes. Larger
	// batches write fewer pages, but raise the peak memory by about 60 KB for each order.
	ordersAtOnce = 2_000
)

// OrderForm describes a table of orders.
var OrderForm = Form{
	About: columns.Orders, Most: maxOrderRows, surveysLate: true,
	Fields: withOrderHeadings([]columns.Field{
		orElse(Field("order_no", columns.Reference, true), "order_number", "order_id"),
		Field("total", columns.Amount, true, "order_total"),
		orElse(Field("currency", columns.Text, false), "order_currency"),
		orElse(Field("customer", columns.Text, false, "customer_account"), "customer_email", "billing_email"),
		Field("payee", columns.Text, false),
		orElse(Field("state", columns.Text, false), "order_status", "status"),
		Field("refunded", columns.Amount, false, "order_refunded"),
		Field("refund_items", columns.Text, false),
		Field("refund_state", columns.Text, false),
		orElse(Field("placed_at", columns.Time, false), "order_date", "date"),
		orElse(Field("completed_at", columns.Time, false), "completed_date"),
		Field("cancelled_at", columns.Time, false),
		Field("version", columns.Text, false),
		Field("changed_at", columns.Time, false),
		{Name: "item", Kind: columns.Text},
		{Name: "article_count", Kind: columns.Text}, // see splitTitles
		{Name: "other_numbers", Kind: columns.Text},
		{Name: "tracking_numbers", Kind: columns.Text},
		{Name: "shipped_at", Kind: columns.Text}, // only its presence counts
	}),
}

// orElse gives a field the headings that shop systems use for it.
func orElse(f columns.Field, headings ...string) columns.Field {
	f.Fallbacks = headings
	return f
}

const noOrders = "the orders file has errors; nothing was imported"

// Orders reads orders from the rows of a table.
type Orders struct {
	in           *Table
	Zone         *time.Location
	Count        int             // of orders in the file
	Currency     domain.Currency // of rows that name none; "" where nobody knows
	policies     []domain.Policy // that payouts on the orders may be decided by
	afterRefunds bool            // refunds are already deducted from the totals
	joinedTitles bool            // see joinsTitles
	unregistered string          // the merchant, if it is not registered
	// apart are orders whose rows do not stand together, with the first line of each.
	apart map[string]int
	// refunds are the rows that are refunds, by order. The first pass over the file collects them.
	refunds map[string][]types.Refund
	passes  int // over the file, finished
	listed  int // refunds

	first []fileOrder // for the preview
	day   string      // part of each digest; "" sends none

	payeeKinds func() []string   // see BatchTerms.PayeeKinds
	payees     map[string]string // valid accounts, by their text in the file
}

// fileOrder is one order, of one row or more.
type fileOrder struct {
	domain.OrderFacts
	account string
	payee   string
	item    string // its articles
	unsold  bool   // none of its rows became a sale
	numbers otherNumbers
	refund  refundStatus
	shipped bool   // it has a shipping time
	stated  string // its state before stateByShipment
	line    int
	keep    []string // facts that its rows do not give, besides those without a column
	assumed bool     // it counts as refunded in full, for lack of an amount
	dead    bool     // nothing of it was paid for good: what is counted of other rows goes before
}

// Readable returns the errors that prevent reading a table of orders at all.
func Readable(in *Table) error { return in.Err(noOrders) }

func newOrders(in *Table) *Orders {
	return &Orders{in: in, Zone: time.UTC, afterRefunds: in.TotalAfterRefunds(), joinedTitles: joinsTitles(in)}
}

// ReadOrders validates all orders of a table. It reads them in the time zone and currency of the
// merchants, if those share one.
func ReadOrders(ctx context.Context, api *client.Client, in *Table, merchants []string) (*Orders, error) {
	if err := Readable(in); err != nil {
		return nil, err
	}
	r := newOrders(in)
	if len(merchants) > 0 {
		r.payeeKinds = sync.OnceValue(func() (kinds []string) {
			for _, name := range merchants {
				kinds = append(kinds, PayeeKinds(ctx, api.Merchant(name))...)
			}
			return kinds
		})
	}
	zones, currencies, policies := map[string]bool{}, map[domain.Currency]bool{}, map[string]bool{}
	for _, name := range merchants {
		m, err := api.Merchant(name).Get(ctx)
		if client.IsNotFound(err) { // orders may be known before their merchant
			r.unregistered = name
			continue
		}
		if err != nil {
			return nil, err
		}
		zones[m.Profile.Zone], currencies[domain.Currency(m.Profile.Currency)], policies[m.Profile.Policy] = true, true, true
	}
	for name := range policies {
		found, err := api.Policy(ctx, name)
		if client.IsNotFound(err) {
			continue
		}
		if err != nil {
			return nil, err
		}
		var p domain.Policy
		if err := json.Unmarshal(found.Policy, &p); err != nil {
			return nil, fmt.Errorf("read policy %s: %w", name, err)
		}
		r.policies = append(r.policies, p)
	}
	if len(currencies) == 1 {
		for r.Currency = range currencies {
		}
	}
	if len(zones) == 1 {
		for name := range zones {
			if zone, err := time.LoadLocation(name); err == nil {
				r.Zone = zone
			}
		}
	}
	var err error
	if r.Zone, err = in.Zone(r.Zone); err != nil {
		return nil, zoneError(err)
	}
	return r, r.check()
}

// each gives the orders, of rows that stand together one. Faults are noted.
func (r *Orders) each(read pass, order func(fileOrder) error) error {
	var last fileOrder
	give := func() error {
		if last.line == 0 {
			return nil
		}
		last.stated = last.State
		last.State = r.stateByShipment(&last)
		return order(last)
	}
	err := r.in.each(read, func(row *sheet.Row) error {
		next, ok := r.read(Row{row, r.in}, &last)
		if !ok {
			return nil
		}
		err := give()
		last = next
		return err
	})
	r.passes++
	if err != nil || r.in.stopped() {
		return err
	}
	return give()
}

// read reads one row; ok is false if it says nothing of an order of its own: what it says of
// the one before is added to that.
func (r *Orders) read(row Row, before *fileOrder) (o fileOrder, ok bool) {
	o.ID, o.line = row.ID("order_no"), row.Line
	part := o.ID == before.ID && before.line > 0
	switch {
	case o.ID == "" && row.Text("order_no") == "":
		row.fault("order_no", fault.New("cell.empty", "field", "order_no"))
		return o, false
	case o.ID == "":
		return o, false
	case part && row.Text("total") == "": // Shopify says the order's own only once
		r.addArticles(before, row)
		before.refund.add(row.refundStatus())
		before.numbers.add(row.otherNumbers())
		before.shipped = before.shipped || row.hasShippingTime()
		if before.account == "" {
			before.account = row.customer()
		}
		return o, false
	}
	currency := row.Currency(r.Currency, "total")
	if currency == "" {
		row.Errorf("total", "%s", r.in.Say("currency.which"))
		return o, false
	}
	if r.refundRow(row, o.ID, currency) {
		return o, false
	}
	o.Total, _ = row.Money("total", currency)
	o.Refunded, o.assumed = row.refunded(o.Total, r.policies)
	o.refund = row.refundStatus()
	if !row.namesCurrency() {
		o.keep = append(o.keep, "currency")
	}
	o.account, o.payee, o.Version = row.customer(), r.payee(row), row.OneLine("version")
	r.addArticles(&o, row)
	o.numbers = row.otherNumbers()
	o.shipped = row.hasShippingTime()
	o.State = row.OneLine("state") // a policy may map the source's own words
	if at := row.Text("cancelled_at"); at != "" && !slices.Contains(notCancelled, domain.FoldWord(at)) {
		o.State = domain.OrderCancelled
	}
	state := domain.OrderState(o.State)
	o.dead = state == domain.OrderCancelled || state == domain.OrderRefunded
	o.unsold = o.dead && r.in.Together() == columns.Add && !r.isSale(&o)
	o.PlacedAt, o.CompletedAt = row.moment("placed_at", r.Zone), row.moment("completed_at", r.Zone)
	o.ChangedAt = row.moment("changed_at", r.Zone)
	if !part {
		return o, true
	}
	if !before.join(o, r.in.Together()) {
		row.Errorf("order_no", "%s", r.in.Say("order.twice", "order", o.ID, "line", before.line))
	}
	return o, false
}

// maxPayeesKept limits the memory for accounts that were checked, to some ten megabytes.
const maxPayeesKept = 50_000

// payee checks each account once. That is the most costly cell, and it recurs in every pass and
// in each order of its customer.
func (r *Orders) payee(row Row) string {
	text := row.Text("payee")
	account, checked := r.payees[text]
	if checked || text == "" {
		return account
	}
	account = row.Payee(r.payeeKinds)
	if r.payees == nil {
		r.payees = map[string]string{}
	}
	if account != "" && len(r.payees) < maxPayeesKept {
		r.payees[strings.Clone(text)] = account
	}
	return account
}

// customer is the first of the row's customer columns that identifies someone, or else a masked name.
func (r Row) customer() string {
	const none = "null" // Taobao's empty Alipay account
	first := r.OneLine("customer")
	if first == none {
		return ""
	}
	if person.Masked(first) {
		for _, text := range r.Texts("customer") {
			if !person.Masked(text) && text != none && !strings.ContainsFunc(text, unicode.IsControl) {
				return text
			}
		}
	}
	return first
}

// notCancelled are what a yes-or-no column under the heading "Cancelled" says of a live order.
var notCancelled = foldWords("no", "false", "否")

// join adds another row of the same order. It is false where nobody can tell whether the rows
// are parts of it, or say the same.
func (o *fileOrder) join(part fileOrder, together string) bool {
	o.account, o.payee = cmp.Or(o.account, part.account), cmp.Or(o.payee, part.payee)
	if o.State == "" && (together == columns.Same || !part.dead) { // one cancelled item does not cancel the order
		o.State = part.State
	}
	o.PlacedAt, o.CompletedAt = cmp.Or(o.PlacedAt, part.PlacedAt), cmp.Or(o.CompletedAt, part.CompletedAt)
	o.joinArticles(&part)
	o.refund.add(part.refund)
	o.numbers.add(part.numbers)
	o.shipped = o.shipped || part.shipped
	if o.State == domain.OrderRefundedUnshipped && o.stated != "" && o.hasParcel() { // its rows stand apart
		o.State = o.stated
	}
	switch together {
	case columns.Same:
		if part.Refunded.Minor > o.Refunded.Minor {
			o.Refunded, o.assumed = part.Refunded, part.assumed
		}
		return o.Total == part.Total
	case columns.Add:
	default:
		return false
	}
	if part.CompletedAt.After(o.CompletedAt) {
		o.CompletedAt = part.CompletedAt
	}
	if part.ChangedAt.After(o.ChangedAt) {
		o.ChangedAt = part.ChangedAt
	}
	switch {
	case o.dead && !part.dead: // articles that were given back don't count where others were kept
		o.Total, o.Refunded, o.State, o.dead = part.Total, part.Refunded, part.State, false
		o.assumed = part.assumed
	case part.dead && !o.dead:
	default:
		o.Total.Minor += part.Total.Minor
		o.assumed = o.assumed || part.assumed
		o.Refunded = domain.Money{Minor: o.Refunded.Minor + part.Refunded.Minor, Currency: cmp.Or(o.Refunded.Currency, part.Refunded.Currency)}
	}
	return o.Total.Minor <= domain.MaxMinor
}
