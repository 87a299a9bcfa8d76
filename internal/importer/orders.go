package importer

import (
	"context"
	"strings"
	"sync"
	"time"
	"unicode"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/account/person"
	"github.com/amends-ledger/amends/internal/policy"
	"github.com/amends-ledger/amends/internal/sheet/columns"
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
	About: columns.Orders, Most: maxOrderRows, surveysLate: true, key: "order_no",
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
		{Name: "item", Descriptive: true},
		{Name: "article_count", Descriptive: true}, // see splitTitles
		{Name: "other_numbers"},
		{Name: "tracking_numbers", Descriptive: true},
		{Name: "shipped_at", Descriptive: true}, // only its presence counts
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

	findings findings // of the latest pass

	day string // part of each digest; "" sends none

	payeeKinds func() []string   // see Terms.PayeeKinds
	payees     map[string]string // valid accounts, by their text in the file

	namespaces map[string]*namespace // by heading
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
	keep    []string  // facts that its rows do not give, besides those without a column
	assumed bool      // it counts as refunded in full, for lack of an amount
	dead    bool      // all of its rows are cancelled or refunded
	back    givenBack // of those rows
	unread  []string  // fields that decide money and cannot be read
	guessed bool      // its number is from a torn row

	accountHeading string // of the column that account is from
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
		p, err := policy.ReadJSON(found.Policy)
		if err != nil {
			return nil, err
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
	names := r.Texts("customer")
	if len(names) > 1 && !person.Identifies(first) {
		for _, text := range names {
			if person.Identifies(text) && !strings.ContainsFunc(text, unicode.IsControl) {
				return text
			}
		}
	}
	return first
}

// notCancelled are what a yes-or-no column under the heading "Cancelled" says of a live order.
var notCancelled = foldWords("no", "false", "否")
