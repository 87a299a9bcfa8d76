package intake

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/explain"
	"github.com/amends-ledger/amends/internal/app/cli/call"
	"github.com/amends-ledger/amends/internal/app/cli/print"
	"github.com/amends-ledger/amends/internal/app/problem"
)

// withoutOthers leaves out the payouts of other rails that pay from the same account.
func (b *bill) withoutOthers(ctx context.Context, s *call.Session) error {
	if len(b.besides) == 0 {
		return nil
	}
	own := b.rows[:0]
	for _, r := range b.rows {
		p, err := s.FindPayout(ctx, r.reference)
		if err != nil {
			return err
		}
		if p == nil || !slices.Contains(b.besides, p.Rail) {
			own = append(own, r)
		}
	}
	b.rows = own
	return nil
}

// routed sends each row to its merchant: the one that is named, the row's own, the
// only one that there is, or the one whose payout it is.
func routed(ctx context.Context, s *call.Session, b *bill) (map[string][]billRow, error) {
	one, err := s.Named(ctx)
	var several *problem.Problem
	if errors.As(err, &several) && several.Code == "USAGE" {
		one, err = "", nil
	}
	if err != nil {
		return nil, err
	}
	all := map[string][]billRow{}
	if len(b.rows) == 0 && one != "" {
		all[one] = nil // what is missing in it is still looked for
	}
	if b.fetched() && one == "" {
		if err := b.paidThatDay(ctx, s, all); err != nil {
			return nil, err
		}
	}
	for _, r := range b.rows {
		merchant := r.Text("merchant")
		switch {
		case merchant != "" && s.Call.Merchant != "" && merchant != s.Call.Merchant:
			r.wrong("merchant", "%s does not match --merchant %s", merchant, s.Call.Merchant)
			continue
		case merchant == "" && one != "":
			merchant = one
		case merchant == "":
			p, err := s.FindPayout(ctx, r.reference)
			if err != nil {
				return nil, err
			}
			if p != nil {
				merchant = p.Merchant
			}
		}
		if merchant == "" && !b.fetched() && !isReference(r.reference) { // probably a typing error
			r.wrong("reference", "no merchant has this payout: pass --merchant or add a merchant column")
			continue
		}
		if merchant == "" {
			b.unassigned = append(b.unassigned, unassignedRow{row: r})
			continue
		}
		all[merchant] = append(all[merchant], r)
	}
	if err := b.readUnassigned(ctx, s); err != nil {
		return nil, err
	}
	if len(all)+len(b.unassigned) == 0 && !b.fetched() && b.file.mistakes.Count() == 0 {
		return nil, problem.Usage("%s, select its merchant with --merchant", b.nothing())
	}
	return all, b.file.err(noStatement)
}

// paidThatDay adds the merchants whose payouts the rail paid on the day that was fetched: the
// statement must list those too, also where it has no line of the merchant.
func (b *bill) paidThatDay(ctx context.Context, s *call.Session, to map[string][]billRow) error {
	return s.EachEvent(ctx, func(merchant string, e domain.Event, of *types.Event) error {
		at := call.TimeOf(of.EffectiveAt)
		if p, ok := e.(domain.PayoutPaid); ok && p.Rail == b.rail && !at.Before(b.begin) && at.Before(b.end) {
			to[merchant] = nil
		}
		return nil
	}, domain.PayoutPaid{})
}

// nothing says that no row is about a payout, as in the statement of another account.
func (b *bill) nothing() string {
	if b.file != nil && b.otherRows() > 0 {
		return "no row of the statement refers to a payout: if it is for the right account"
	}
	return "the statement has no lines: if the account had no activity"
}

// paidBetween are the merchant's payouts that a rail paid in a period, as its stream has
// them: a statement of the period must list each.
func paidBetween(ctx context.Context, s *call.Session, rail string, from, to time.Time) (payouts []string, err error) {
	for e, err := range s.ThisMerchant.Events(ctx, client.EventFilter{Types: []string{domain.TypeName(domain.PayoutPaid{})}}) {
		if err != nil {
			return nil, err
		}
		if at := call.TimeOf(e.EffectiveAt); at.Before(from) || !at.Before(to) {
			continue
		}
		for _, paid := range call.EventsOf([]types.Event{e}) {
			if p, ok := paid.(domain.PayoutPaid); ok && p.Rail == rail {
				payouts = append(payouts, p.Payout)
			}
		}
	}
	return payouts, nil
}

// lineResult is what one line came to, or a payout that has none.
type lineResult struct {
	Row       int               `json:"row"`  // 0: there is no line
	Line      int               `json:"line"` // of the file
	Merchant  string            `json:"merchant"`
	Statement string            `json:"statement"`
	Reference string            `json:"reference"`
	Amount    string            `json:"amount"`
	Currency  string            `json:"currency"`
	Outcome   string            `json:"outcome"`
	Result    string            `json:"result"` // AGREES, RESOLVED, BREAK or REFUSED
	Break     string            `json:"break"`
	Kind      string            `json:"kind"`   // of the break
	Status    string            `json:"status"` // of a payout whose outcome the line told
	Words     string            `json:"words"`
	Failures  []problem.Failure `json:"failures,omitempty"`
	Repeated  bool              `json:"repeated,omitempty"`
	DryRun    bool              `json:"dry_run,omitempty"`
}

// What a line can come to.
const (
	lineAgrees   = "AGREES"
	lineResolved = "RESOLVED"
	lineBreaks   = "BREAK"
	lineRefused  = "REFUSED"
)

var lineColumns = []print.Column{
	{Key: "row", Title: "row", Right: true},
	{Key: "line", Title: "line", Right: true, Wide: true},
	{Key: "merchant", Title: "merchant"},
	{Key: "statement", Title: "statement", Wide: true},
	{Key: "reference", Title: "reference"},
	{Key: "amount", Title: "amount", Right: true},
	{Key: "currency", Title: ""},
	{Key: "outcome", Title: "their status"},
	{Key: "result", Title: "result"},
	{Key: "break", Title: "break"},
	{Key: "kind", Title: "kind", Wide: true},
	{Key: "status", Title: "status", Wide: true},
	{Key: "words", Title: "description"},
}

func (r lineResult) cells() []string {
	return []string{
		print.Count(r.Row), print.Count(r.Line), r.Merchant, r.Statement, r.Reference, r.Amount, r.Currency, r.Outcome, r.Result, r.Break, r.Kind, r.Status, r.Words,
	}
}

// agreeing are a part's lines as if nothing was said against them.
func (p *part) agreeing() []lineResult {
	all := make([]lineResult, len(p.Lines))
	for i, l := range p.Lines {
		all[i] = lineResult{
			Row: p.rows[i].Number, Line: p.rows[i].Line, Merchant: p.merchant.ID(), Statement: p.Statement, Reference: l.Reference,
			Amount: l.Money.Amount(), Currency: string(l.Money.Currency), Outcome: l.Outcome, Result: lineAgrees,
		}
	}
	return all
}

// refused are the lines of a part that the ledger refused.
func (p *part) refused(why *problem.Problem) []lineResult {
	all := p.agreeing()
	for i := range all {
		all[i].Result, all[i].Words, all[i].Failures = lineRefused, why.Failures[0].What, why.Failures
	}
	return all
}

// results reads a part's answer, line by line.
func (p *part) results(s *call.Session, actor domain.Actor, out client.Answer[types.StatementResult], dry bool) []lineResult {
	all := p.agreeing()
	for i := range all {
		all[i].Words, all[i].Repeated, all[i].DryRun = s.Call.Words.Say("line.agrees"), out.Replayed, dry
	}
	for _, e := range call.EventsOf(out.Value.Events) {
		words := explain.Step(s.Call.Lang(), explain.FactsOf(e, actor), s.Zone)
		switch e := e.(type) {
		case domain.BreakOpened:
			if e.Line == 0 {
				all = append(all, lineResult{
					Merchant: p.merchant.ID(), Statement: p.Statement, Reference: e.Reference, Amount: e.Ours.Amount(),
					Currency: string(e.Ours.Currency), Repeated: out.Replayed, DryRun: dry,
				})
				e.Line = len(all)
			}
			r := &all[e.Line-1]
			r.Result, r.Break, r.Kind, r.Words = lineBreaks, e.Break, e.Kind, words
		case domain.PayoutPaid, domain.PayoutFailed, domain.PayoutReturned:
			payout, state := outcomeOf(e)
			resolved(all, payout, state, words)
		case domain.ReturnNoted:
			for i := range all {
				if r := &all[i]; r.Reference == e.Payout && r.Outcome == domain.LineReturned && r.Result == lineAgrees {
					r.Words = words
				}
			}
		}
	}
	return all
}

// resolved notes the outcome of a payout at the lines that tell it.
func resolved(all []lineResult, payout string, state domain.PayoutState, words string) {
	for i := range all {
		if r := &all[i]; r.Reference == payout && r.Result != lineBreaks && outcomeState[r.Outcome] == state {
			r.Result, r.Status, r.Words = lineResolved, string(state), words
		}
	}
}

var outcomeState = map[string]domain.PayoutState{
	domain.LinePaid: domain.Paid, domain.LineFailed: domain.Failed, domain.LineReturned: domain.Returned,
}

// outcomeOf is the payout whose outcome an event tells, and what became of it.
func outcomeOf(e domain.Event) (payout string, state domain.PayoutState) {
	switch e := e.(type) {
	case domain.PayoutPaid:
		return e.Payout, domain.Paid
	case domain.PayoutFailed:
		return e.Payout, domain.Failed
	case domain.PayoutReturned:
		return e.Payout, domain.Returned
	}
	return "", ""
}

// tellLines lists the lines, and says by its error whether a part was refused.
func tellLines(c *call.Call, all []lineResult) error {
	if err := (print.Listing[lineResult]{Name: "lines", Columns: lineColumns, Cells: lineResult.cells, Rows: print.Each(all), Empty: c.Words.Say("line.none")}).Show(&c.Printer); err != nil {
		return err
	}
	of, learned := map[string]int{}, map[string]bool{} // a payout whose outcome was learned may have a break as well
	repeated := 0
	for _, r := range all {
		if r.Repeated {
			repeated++
			continue
		}
		of[r.Result]++
		if r.Status != "" {
			learned[r.Reference] = true
		}
	}
	if n := of[lineRefused]; n > 0 {
		p := &problem.Problem{Exit: problem.ExitRefused, Code: "STATEMENT_REFUSED", Message: c.Words.Say("line.refused", "n", fmt.Sprint(n), "of", fmt.Sprint(len(all)))}
		for _, r := range all {
			if len(r.Failures) > 0 {
				p.Failures = r.Failures
				break
			}
		}
		return p
	}
	if repeated > 0 {
		c.Note("%s", c.Words.Say("line.repeated", "n", fmt.Sprint(repeated)))
	}
	if repeated == 0 || repeated < len(all) {
		c.Note("%s", c.Words.Say("line.sum", "agree", fmt.Sprint(of[lineAgrees]), "resolved", fmt.Sprint(len(learned)), "breaks", fmt.Sprint(of[lineBreaks])))
	}
	if of[lineBreaks] > 0 {
		c.Note("%s %s", c.Words.Say("next"), c.Hint("breaks ls"))
	}
	return nil
}
