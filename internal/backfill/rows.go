package backfill

import (
	"fmt"
	"strings"
	"unicode"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/sheet/columns"
)

// readPayouts reads the rows that the plan's where keeps.
func (l *loader) readPayouts() {
	p := &l.plan.payouts
	roles := []role{
		{name: "id", source: p.id, kind: columns.Reference},
		{name: "requested", source: p.requested, kind: columns.Time},
		{name: "amount", source: p.amount, kind: columns.Amount},
		{name: "currency", source: p.currency},
		{name: "reason", source: p.reason},
		{name: "order", source: p.order, kind: columns.Reference},
		{name: "customer", source: p.customer},
		{name: "merchant", source: l.plan.merchant},
		{name: "agent", source: l.plan.agent},
	}
	for _, w := range p.where {
		roles = append(roles, role{name: whereRole(w.column.Value), source: source{column: w.column}})
	}
	l.in.Currency = domain.Currency(p.currency.fixed.Value)
	t, done, ok := l.table(p.file, roles...)
	defer done()
	if !ok { // every row would be wrong
		return
	}
	t.each(func() {
		if l.keeps(t) {
			l.readRow(t)
		}
	})
}

// keeps applies where: a plan that has one passes over empty and zero amounts.
func (l *loader) keeps(t *table) bool {
	where := l.plan.payouts.where
	for _, w := range where {
		if !w.values[t.Text(whereRole(w.column.Value))] {
			return false
		}
	}
	if len(where) == 0 {
		return true
	}
	if t.Text("amount") == "" {
		return false
	}
	a, err := t.Amount("amount", "", 2)
	return err != nil || strings.Trim(a.Text, "0.") != ""
}

// readRow reads one row, or notes all that is wrong with it.
func (l *loader) readRow(t *table) {
	p := l.plan
	r := Row{
		Line: t.line, Customer: t.Text("customer"),
		Merchant: l.partyOf(t, p.merchant, "merchant"),
		Agent:    l.partyOf(t, p.agent, "agent"),
		Reason:   p.payouts.reason.fixed.Value,
	}
	if p.payouts.reason.column.Given() {
		r.Reason = l.intern(t.Text("reason"))
	}
	named, known := false, false
	r.ID, named = t.reference("id")
	r.Order, known = t.reference("order")
	ok := l.readAmount(t, &r)
	at, month, timed := t.pastTime("requested", p.zone)
	r.At, r.Month = at, l.intern(month)
	if !named || !known || !l.checkNames(t, &r) || !ok || !timed {
		return
	}
	l.in.Rows = append(l.in.Rows, r)
	if r.Merchant == "" {
		return
	}
	l.merchants[r.Merchant] = true
	if who := [2]string{r.Merchant, r.Agent}; r.Agent != "" && !l.agents[who] {
		l.agents[who] = true
		if l.agentsOf[r.Merchant]++; l.agentsOf[r.Merchant] == domain.MaxAgents+1 {
			l.mistakes.Add(t.at("agent"), "merchant %q has more than %d agents", r.Merchant, domain.MaxAgents)
		}
	}
}

// readAmount reads currency and amount. The first currency is the plan's.
func (l *loader) readAmount(t *table, r *Row) bool {
	if l.plan.payouts.currency.column.Given() {
		currency := domain.Currency(l.intern(t.Cell("currency").Currency()))
		if _, ok := currency.Scale(); !ok {
			l.mistakes.Add(t.at("currency"), "%q is not an ISO 4217 code, such as CNY", t.Text("currency"))
			return false
		}
		if l.in.Currency == "" {
			l.in.Currency = currency
		}
		if currency != l.in.Currency {
			l.mistakes.Add(t.at("currency"), "%s, but the rows before are in %s; a plan has one currency", currency, l.in.Currency)
			return false
		}
	}
	var ok bool
	if r.Money, ok = t.money("amount", l.in.Currency); !ok {
		return false
	}
	if r.Money.Minor == 0 {
		l.mistakes.Add(t.at("amount"), "%q: the amount must be positive", t.Text("amount"))
		return false
	}
	if !l.add(t.Text("merchant"), r.Money.Minor) {
		l.mistakes.Add(t.at("amount"), "the total up to this row exceeds the maximum amount")
		return false
	}
	return true
}

// checkNames notes values that the ledger would not take.
func (l *loader) checkNames(t *table, r *Row) bool {
	ok := true
	for _, name := range []struct {
		what   string
		role   string
		value  string
		limit  int
		needed bool
	}{
		{"the row's ID", "id", r.ID, domain.MaxReferenceBytes, true},
		{"the reason", "reason", r.Reason, domain.MaxReasonBytes, true},
		{"the order number", "order", r.Order, domain.MaxReferenceBytes, false},
		{"the customer", "customer", r.Customer, domain.MaxReferenceBytes, false},
		{"the merchant", "merchant", r.Merchant, domain.MaxIDBytes, false},
		{"the agent", "agent", r.Agent, domain.MaxIDBytes, false},
	} {
		if !t.Has(name.role) { // the value is the plan's, and was checked there
			continue
		}
		if fault := nameFault(name.value, name.limit, name.needed); fault != "" {
			l.mistakes.Add(t.at(name.role), "%s %s", name.what, fault)
			ok = false
		}
	}
	return ok
}

// nameFault is why the ledger would not take a name, "" if it would.
func nameFault(name string, limit int, needed bool) string {
	switch {
	case name == "" && needed:
		return "is empty"
	case len(name) > limit:
		return fmt.Sprintf("is longer than %d bytes", limit)
	case strings.ContainsFunc(name, unicode.IsControl):
		return "contains a non-printable character"
	}
	return ""
}

// partyOf is the merchant or agent of the current row.
func (l *loader) partyOf(t *table, s source, role string) string {
	if !s.column.Given() {
		return s.fixed.Value
	}
	if v := t.Text(role); v != "" {
		return l.intern(v)
	}
	return s.fallback.Value
}

// merchantOfOrder is the role of a column that an orders file need not have. No column has
// this name by chance.
const merchantOfOrder = "the order's merchant"

// numbered is where an order of some number stands, and whose it is.
type numbered struct {
	line     int
	merchant string
}

// readOrders reads the trusted order facts. Merchants may use the same numbers.
func (l *loader) readOrders() {
	o := l.plan.orders
	if o == nil {
		return
	}
	t, done, ok := l.table(o.file,
		role{name: "id", source: o.id, kind: columns.Reference}, role{name: "placed", source: o.placed, kind: columns.Time},
		role{name: "customer", source: o.customer}, role{name: "total", source: o.total, kind: columns.Amount},
		role{name: merchantOfOrder, source: source{column: l.plan.merchant.column}, may: true})
	defer done()
	if !ok {
		return
	}
	l.in.Orders = map[string]Order{}
	seen := map[string][]numbered{}
	t.each(func() {
		no, ok := t.reference("id")
		if !ok {
			return
		}
		m := t.Text(merchantOfOrder)
		for _, other := range seen[no] {
			if other.merchant == m || other.merchant == "" || m == "" {
				l.mistakes.Add(t.at("id"), "duplicate order %q, first on line %d", no, other.line)
				return
			}
		}
		if fault := nameFault(no, domain.MaxReferenceBytes, true); fault != "" {
			l.mistakes.Add(t.at("id"), "the order number %s", fault)
			return
		}
		order := l.readOrder(t)
		switch others := seen[no]; len(others) {
		case 0:
			l.in.Orders[no] = order
		case 1:
			l.in.Shared = append(l.in.Shared, SharedOrder{others[0].merchant, no, l.in.Orders[no]})
			fallthrough
		default:
			l.in.Shared = append(l.in.Shared, SharedOrder{m, no, order})
		}
		seen[no] = append(seen[no], numbered{t.line, m})
		if m != "" {
			if fault := nameFault(m, domain.MaxIDBytes, true); fault != "" {
				l.mistakes.Add(t.at(merchantOfOrder), "the merchant %s", fault)
				return
			}
			l.merchants[l.intern(m)] = true
		}
	})
}

func (l *loader) readOrder(t *table) Order {
	currency := l.in.Currency
	if currency == "" { // no row could be read; there is a mistake already
		currency = widest
	}
	o := Order{Customer: t.Text("customer"), Total: domain.Money{Currency: currency}}
	if t.Has("total") {
		if m, ok := t.money("total", currency); ok {
			o.Total = m
		}
	}
	if t.Has("placed") {
		o.PlacedAt, _, _ = t.when("placed", l.plan.zone)
	}
	if fault := nameFault(o.Customer, domain.MaxReferenceBytes, false); fault != "" {
		l.mistakes.Add(t.at("customer"), "the customer %s", fault)
	}
	return o
}
