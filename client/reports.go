package client

import (
	"context"
	"iter"
	"net/http"
	"strconv"
	"time"

	"github.com/amends-ledger/amends/api/types"
)

// StatisticsFilter chooses what is added up; the zero value is all of it, by day.
type StatisticsFilter struct {
	By       string // day, month, reason, requested_by, merchant, item, customer or rule
	From, To string // local days such as 2026-03-02, both included
	Month    string // such as 2026-03, in place of From and To
	Day      string // the same
	Reasons  []string
	Agent    string
	Currency string
	Since    time.Time // from the date that each merchant's own zone has at this time
	Sales    bool      // by day or month: also add up the orders
	Limit    int       // by item, customer or rule: smaller groups share a row; 0 is the most
	Sort     string    // by item or customer: net (the default), payouts or refused; by item also orders or rate
	LastDays int       // so many days up to today, in place of From and To
	Compare  bool      // also return the period before
}

// Statistics is what became of payout requests, added up.
func (m Merchant) Statistics(ctx context.Context, f StatisticsFilter, opts ...Option) (types.Statistics, error) {
	c := m.call("get statistics", http.MethodGet, opts, fixed("/statistics"))
	for name, value := range map[string]string{"by": f.By, "from": f.From, "to": f.To, "month": f.Month, "day": f.Day, "agent": f.Agent, "currency": f.Currency, "sort": f.Sort} {
		c.set(name, value)
	}
	if f.Compare {
		c.set("compare", "true")
		c.maxAnswer = 2 * DefaultMaxAnswer // two periods of up to 10,000 groups
	}
	if f.LastDays > 0 {
		c.set("last_days", strconv.Itoa(f.LastDays))
	}
	if f.Sales {
		c.set("sales", "true")
	}
	if f.Limit > 0 {
		c.set("limit", strconv.Itoa(f.Limit))
	}
	if !f.Since.IsZero() {
		c.set("since", f.Since.UTC().Format(time.RFC3339))
	}
	setList(c.query, "reason", f.Reasons)
	return ask[types.Statistics](ctx, m.c, c)
}

// RefusalFilter chooses refusals; the zero value is all of them.
type RefusalFilter struct {
	From, To string // local days, both included
	Month    string // in place of From and To
	Day      string // the same
	Commands []string
	Rules    []string
	Actor    string // role/account
}

// Refusals is how often rules stood against commands, day by day.
func (m Merchant) Refusals(ctx context.Context, f RefusalFilter, opts ...Option) iter.Seq2[types.RefusalCount, error] {
	return pages(ctx, func(ctx context.Context, p Page) ([]types.RefusalCount, string, error) {
		out, err := m.RefusalsPage(ctx, f, p, opts...)
		return out.Refusals, out.Next, err
	})
}

// RefusalsPage is one page of Refusals; the first one has the totals.
func (m Merchant) RefusalsPage(ctx context.Context, f RefusalFilter, p Page, opts ...Option) (types.Refusals, error) {
	c := m.page("list refusals", p, opts, fixed("/refusals"))
	for name, value := range map[string]string{"from": f.From, "to": f.To, "month": f.Month, "day": f.Day, "actor": f.Actor} {
		c.set(name, value)
	}
	setList(c.query, "command", f.Commands)
	setList(c.query, "rule", f.Rules)
	return ask[types.Refusals](ctx, m.c, c)
}

// ResolvePayout tells, with evidence, what became of a payout whose rail has not told.
func (m Merchant) ResolvePayout(ctx context.Context, payoutNo string, outcome types.Outcome, opts ...Option) (Answer[types.Changed], error) {
	return give[types.Changed](ctx, m.c, m.payout("resolve payout", http.MethodPost, payoutNo, opts, fixed(":resolve")).json(outcome))
}

// Rails tells what pays, and how much waits for it; with book also what each rail's own book
// says was paid, which takes longer the more it is.
func (c *Client) Rails(ctx context.Context, book bool, opts ...Option) (types.Rails, error) {
	out := newCall("list rails", http.MethodGet, "/v1/rails", opts)
	if book {
		out.set("book", "true")
	}
	return ask[types.Rails](ctx, c, out)
}

// RailCallback reports a payout's outcome. It needs a processor's token whose subject is the rail's name.
// After an error, report it again unless [IsFinal].
func (c *Client) RailCallback(ctx context.Context, rail string, word types.RailCallback, opts ...Option) (Answer[types.Changed], error) {
	s, err := segment("the rail", rail)
	out := newCall("report outcome", http.MethodPost, "/v1/rails/"+s+"/callbacks", opts).json(word)
	if err != nil {
		out.err = err
	}
	return give[types.Changed](ctx, c, out)
}

// ImportStatement hands in a rail's statement of account, to be compared with our book.
func (m Merchant) ImportStatement(ctx context.Context, s types.StatementImport, opts ...Option) (Answer[types.StatementResult], error) {
	return give[types.StatementResult](ctx, m.c, m.call("import statement", http.MethodPost, opts, fixed("/statements")).json(s))
}

// CheckStatement compares like ImportStatement, and records nothing.
func (m Merchant) CheckStatement(ctx context.Context, s types.StatementImport, opts ...Option) (types.StatementResult, error) {
	c := m.call("check statement", http.MethodPost, opts, fixed("/statements")).json(s)
	c.set("dry_run", "true")
	if c.key == "" {
		c.key = NewKey() // of which nothing is kept
	}
	return ask[types.StatementResult](ctx, m.c, c)
}

// Statements are those that were imported, the latest first.
func (m Merchant) Statements(ctx context.Context, opts ...Option) (types.Statements, error) {
	return ask[types.Statements](ctx, m.c, m.call("list statements", http.MethodGet, opts, fixed("/statements")))
}

// Seal seals the last day that is over on the merchant's calendar, unless it is sealed or
// nothing happened; of AllMerchants, of each.
func (m Merchant) Seal(ctx context.Context, opts ...Option) (types.Seals, error) {
	return ask[types.Seals](ctx, m.c, m.call("seal statements", http.MethodPost, opts, fixed("/seals")))
}

// CloseDay seals a day, and with it all earlier days.
func (m Merchant) CloseDay(ctx context.Context, day types.DayClose, opts ...Option) (Answer[types.Changed], error) {
	return give[types.Changed](ctx, m.c, m.call("close day", http.MethodPost, opts, fixed("/days:close")).json(day))
}

// Reconciliation lists the open breaks with both sides, and the closed days and months.
func (m Merchant) Reconciliation(ctx context.Context, opts ...Option) (types.Reconciliation, error) {
	return ask[types.Reconciliation](ctx, m.c, m.call("get reconciliation", http.MethodGet, opts, fixed("/reconciliation")))
}

// SandboxStatement lists the merchant's recent payments in the sandbox rail's own records.
func (m Merchant) SandboxStatement(ctx context.Context, opts ...Option) (types.SandboxStatement, error) {
	return ask[types.SandboxStatement](ctx, m.c, m.call("get sandbox statement", http.MethodGet, opts, fixed("/sandbox/statement")))
}

// Breaks are the differences between statements and our book that nobody has explained.
func (m Merchant) Breaks(ctx context.Context, opts ...Option) (types.Breaks, error) {
	return ask[types.Breaks](ctx, m.c, m.call("list breaks", http.MethodGet, opts, fixed("/breaks")))
}

// CloseBreak explains a break.
func (m Merchant) CloseBreak(ctx context.Context, of string, why types.BreakClose, opts ...Option) (Answer[types.Changed], error) {
	return give[types.Changed](ctx, m.c, m.call("close break", http.MethodPost, opts, fixed("/breaks"), named("the break", of), fixed(":close")).json(why))
}

// Findings are what auditors found and nobody has closed.
func (m Merchant) Findings(ctx context.Context, opts ...Option) (types.Findings, error) {
	return ask[types.Findings](ctx, m.c, m.call("list findings", http.MethodGet, opts, fixed("/findings")))
}

// RaiseFinding writes down something to be looked into. It is an auditor's.
func (m Merchant) RaiseFinding(ctx context.Context, f types.FindingRaise, opts ...Option) (Answer[types.Changed], error) {
	return give[types.Changed](ctx, m.c, m.call("raise finding", http.MethodPost, opts, fixed("/findings")).json(f))
}

// CloseFinding says what came of a finding.
func (m Merchant) CloseFinding(ctx context.Context, finding, why string, opts ...Option) (Answer[types.Changed], error) {
	return give[types.Changed](ctx, m.c, m.call("close finding", http.MethodPost, opts, fixed("/findings"), named("the finding", finding), fixed(":close")).json(types.Reason{Why: why}))
}

// Reveal shows a personal value to an auditor. Who saw it and why is recorded before.
func (m Merchant) Reveal(ctx context.Context, pseudonym, why string, opts ...Option) (Answer[types.Revealed], error) {
	return give[types.Revealed](ctx, m.c, m.person("reveal personal data", pseudonym, ":reveal", why, opts))
}

// Erase takes a personal value out of the vault, for ever.
func (m Merchant) Erase(ctx context.Context, pseudonym, why string, opts ...Option) (Answer[types.Changed], error) {
	return give[types.Changed](ctx, m.c, m.person("erase personal data", pseudonym, ":erase", why, opts))
}

func (m Merchant) person(operation, pseudonym, verb, why string, opts []Option) *call {
	return m.call(operation, http.MethodPost, opts, fixed("/personal-data"), named("the pseudonym", pseudonym), fixed(verb)).json(types.Reason{Why: why})
}

// Checkpoints is the newest signed statement of what the log held.
func (c *Client) Checkpoints(ctx context.Context, opts ...Option) (types.Checkpoints, error) {
	return ask[types.Checkpoints](ctx, c, newCall("list checkpoints", http.MethodGet, "/v1/audit/checkpoints", opts))
}
