// Package overview puts an order's compensation summary into words, for the console, print and the command line.
// Call [Of], and then [View.HTML] or [View.Lines].
package overview

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/derive/compensation"
	"github.com/amends-ledger/amends/internal/text/explain"
	"github.com/amends-ledger/amends/internal/text/texts"
)

// Options say for whom a summary is worded.
type Options struct {
	Lang     explain.Lang
	Zone     *time.Location
	Payout   string // the one that is replayed
	Order    string // as that payout names it
	Customer string // masked
	Who      func(*types.CompensationAct) string
}

// View is a summary in words.
type View struct {
	*texts.Language
	Title, About    string
	Totals          []Total
	Warnings, Notes []string
	Cases           []Case // the replayed payout's first, and otherwise the newest
	Rows            []Row
	Links           string // what precedes a payout's number in its address; "" for no links

	briefNotes []string // without what the totals say
}

// Total is a sum of rows.
type Total struct {
	Name, Value string
	Due         bool
}

// Case is what was said in a dispute, ending with its ruling.
type Case struct {
	Payout     string
	Statements []Statement
	Folded     bool // a page may show it on demand
}

// Statement is a complaint or a ruling.
type Statement struct{ Name, What, Quote, By string }

// Row is a request, a payment elsewhere or an unpaid rest.
type Row struct {
	N                                                             int
	Payout, What, By, Amount, Result, Tone, Detail, Payee, RailID string
	Own, Counts                                                   bool

	briefDetail string // without what the history and the totals say
}

type writer struct {
	*texts.Language
	Options
	c *types.Compensation
}

// Of words a summary.
func Of(c *types.Compensation, o Options) *View {
	if compensation.IsFormerCustomers(c, o.Payout) {
		o.Customer = ""
	}
	w := writer{texts.In(string(o.Lang)), o, c}
	v := &View{Language: w.Language, Totals: w.totals(), Notes: w.notes(true)}
	isMarked := func(r types.CompensationRow) bool { return r.Simulated && r.Total == compensation.Received }
	v.briefNotes = w.notes(!slices.ContainsFunc(c.Rows, isMarked))
	v.Title = w.Say("overview.title", "order", o.Order)
	if !c.AsOf.IsZero() {
		parts := slices.DeleteFunc(slices.Clone(c.Orders), func(no string) bool { return no == o.Order })
		v.About = w.Say("overview.about", "customer", o.Customer, "parts", strings.Join(parts, ", "), "at", c.AsOf.In(o.Zone).Format("2006-01-02 15:04 -07:00"))
	}
	for i := range c.Rows {
		r := &c.Rows[i]
		v.Rows = append(v.Rows, w.row(i+1, r))
		var theirs []string
		for _, m := range r.BankAmounts {
			theirs = append(theirs, amount(&m))
		}
		for _, warning := range r.Warnings {
			text := w.Say("overview.warning."+warning, "money", strings.Join(theirs, ", "))
			if len(c.Rows) > 1 {
				text = w.Say("overview.of_row", "row", i+1, "text", text)
			}
			v.Warnings = append(v.Warnings, text)
		}
	}
	for _, own := range []bool{true, false} {
		for _, k := range slices.Backward(c.Cases) {
			if (k.PayoutNo == o.Payout) == own {
				told := w.dispute(&k)
				told.Folded = len(v.Cases) > 0 && !w.isAboutWrongPerson(&k)
				v.Cases = append(v.Cases, told)
			}
		}
	}
	return v
}

func isUnnamed(r *types.CompensationRow) bool {
	return r.Result == compensation.ResultRest && compensation.Minor(r.Money) == 0
}

func (w writer) notes(countSimulated bool) (all []string) {
	if w.c.Totals == nil {
		all = append(all, w.Say("overview.partial"))
	}
	simulated := slices.DeleteFunc(slices.Clone(w.c.Rows), func(r types.CompensationRow) bool { return !r.Simulated || r.OtherCustomer })
	if n := len(simulated); n > 0 && countSimulated {
		all = append(all, w.Say("overview.simulated", "n", n))
	}
	if n := w.c.OthersOmitted; n > 0 {
		all = append(all, w.Say("overview.others_omitted", "n", n))
	}
	if n := w.c.RefusedOmitted; n > 0 {
		all = append(all, w.Say("overview.refused_omitted", "n", n))
	}
	return all
}

// rowOf is 0 if no row has the number.
func (w writer) rowOf(no string) int {
	return 1 + slices.IndexFunc(w.c.Rows, func(r types.CompensationRow) bool { return no != "" && r.Number == no })
}

var tones = map[string]string{compensation.Received: "good", compensation.Owed: "bad", compensation.Pending: "wait", compensation.Closed: "wait"}

func (w writer) row(n int, r *types.CompensationRow) Row {
	out := Row{
		N: n, Payout: r.Number, Amount: amount(&r.Money), Result: w.result(r), Tone: tones[r.Total], Detail: w.detail(r), RailID: r.RailID,
		By: join(w.day(&r.Created), w.by("overview.asked_by", &r.Created)), Own: r.Number == w.Payout, Counts: r.Total != "",
	}
	if r.Payee != "" {
		out.Payee = explain.Payee(w.Lang, explain.Account(w.Lang, r.Payee), domain.PayeeOfOrder)
	}
	if r.Simulated && r.Total == compensation.Received {
		out.Result = w.Say("named.simulated", "status", out.Result)
	}
	whose := ""
	if r.UnknownCustomer {
		whose = w.Say("overview.unknown_customer")
	} else if r.OtherCustomer {
		whose = w.Say("overview.other_customer")
	}
	out.Detail = join(out.Detail, whose)
	if r.StaffPayee {
		out.Payee = join(out.Payee, w.Say("overview.typed"))
	}
	switch {
	case r.Result == compensation.ResultElsewhere:
		paid := types.CompensationAct{At: *cmp.Or(r.PaidAt, &r.Created.At)}
		out.Payout, out.What, out.By = "", w.Say("overview.elsewhere"), join(w.day(&paid), w.by("overview.recorded_by", &r.Created))
	case r.Result == compensation.ResultRest:
		act := cmp.Or(r.Closed, &r.Created)
		out.Payout, out.What, out.By = "", w.Say("overview.rest"), join(w.day(act), w.by("overview.decided_by", act))
	case w.rowOf(r.Replaces) > 0:
		out.What = w.Say("overview.replaces", "row", w.rowOf(r.Replaces))
	case r.FollowsUp != "":
		out.What = w.Say("overview.follow_up")
	default:
		out.What = w.Say("overview.request", "reason", explain.ReasonLabel(w.Lang, r.Reason, r.ReasonLabel))
	}
	if isUnnamed(r) {
		out.Amount = "–"
	}
	plain := *r
	plain.Approved, plain.Lost = nil, nil
	out.briefDetail = join(w.detail(&plain), whose)
	return out
}

func (w writer) result(r *types.CompensationRow) string {
	isUnsent := r.Result == string(domain.ResultNotSent) || r.Result == string(domain.ResultWaiting)
	switch {
	case r.Result == compensation.ResultRest && r.Closed != nil:
		return w.Say("overview.result.closed")
	case r.Status != "" && isUnsent:
		return w.label(explain.State, r.Status)
	}
	if text, has := w.Text("overview.result." + r.Result); has {
		return text
	}
	if text, has := w.Text("replay.result." + r.Result); has {
		return text
	}
	return w.label(explain.State, r.Result) // a story without its promise has only that
}

// detail says who decided, and how the row counts where its result does not show that.
func (w writer) detail(r *types.CompensationRow) string {
	if r.Result == compensation.ResultRest {
		return quote(cmp.Or(r.Closed, &r.Created).Why)
	}
	parts := []string{quote(r.Created.Why), w.by("overview.approved_by", r.Approved)}
	if a := r.Stopped; a != nil {
		why := quote(a.Why)
		if key := texts.Cancellation(a.Why); key != "" {
			why = w.Say(key)
		}
		parts = append(parts, w.by("overview.decided_by", a), why)
	}
	if r.Result == compensation.ResultRefused && r.StoppedByRule != "" {
		parts = append(parts, explain.Title(w.Lang, domain.Rule(r.StoppedByRule)))
	} else if r.StoppedByRule != "" {
		parts = append(parts, w.Say("overview.stopped_by_rule", "rule", explain.Title(w.Lang, domain.Rule(r.StoppedByRule))))
	}
	if r.Total == compensation.Owed || r.Total == compensation.Closed {
		parts = append(parts, w.Say("overview.total."+r.Total)+" "+amount(r.Counted))
	}
	if a := r.Closed; a != nil {
		parts = append(parts, w.Say("overview.closed_by", "day", w.day(a), "who", w.Who(a)), quote(a.Why))
	}
	for _, back := range r.Repayments {
		parts = append(parts, w.Say("overview.repaid", "money", amount(&back.Money), "who", w.label("repayer", back.By)))
	}
	if r.Lost != nil && len(r.Repayments) > 0 {
		parts = append(parts, w.Say("overview.lost", "money", amount(r.Lost)))
	}
	if r.Imported {
		parts = append(parts, w.Say("overview.imported"))
	}
	return join(parts...)
}

func (w writer) by(key string, a *types.CompensationAct) string {
	if a == nil || a.By == "" {
		return ""
	}
	return w.Say(key, "who", w.Who(a))
}

func (w writer) day(a *types.CompensationAct) string {
	if a.At.IsZero() {
		return ""
	}
	return a.At.In(w.Zone).Format(time.DateOnly)
}

func quote(text string) string {
	if text == "" {
		return ""
	}
	return "“" + text + "”"
}

func (w writer) label(kind explain.Kind, code string) string {
	return explain.Label(w.Lang, kind, code)
}

func amount(m *types.Money) string {
	if m == nil {
		return ""
	}
	return m.Currency + " " + m.Amount
}

func join(parts ...string) string {
	return strings.Join(slices.DeleteFunc(parts, func(s string) bool { return s == "" }), " · ")
}
