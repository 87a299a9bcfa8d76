package statementfile

import (
	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/importer"
	"github.com/amends-ledger/amends/internal/text/explain"
	"github.com/amends-ledger/amends/internal/text/railtext"
)

// LineResult is the result of one line, or of a payout that has none.
type LineResult struct {
	Row, Line           int // of the table and of the file; 0 if there is no line
	Merchant, Statement string
	Reference           string
	Money               domain.Money
	Outcome             string
	Result              string // LineAgrees, LineResolved, LineBreaks or LineRefused
	Break, Kind         string // of the break that it opened
	Status              string // of a payout whose outcome the line resolved
	Words               string
	Failures            []types.Failure // of a refusal
	Repeated, DryRun    bool
}

// Summary counts results. Lines that were imported before count only as Repeated.
type Summary struct{ Agreeing, Resolved, Breaks, Refused, Repeated int }

// Summarize counts results. A payout whose outcome was resolved may have a break as well.
func Summarize(all []LineResult) (s Summary) {
	resolved := map[string]bool{}
	for _, r := range all {
		switch {
		case r.Repeated:
			s.Repeated++
			continue
		case r.Result == LineAgrees:
			s.Agreeing++
		case r.Result == LineBreaks:
			s.Breaks++
		case r.Result == LineRefused:
			s.Refused++
		}
		if r.Status != "" {
			resolved[r.Reference] = true
		}
	}
	s.Resolved = len(resolved)
	return s
}

// decoded skips events that only a later release knows.
func decoded(all ...types.Event) (events []domain.Event) {
	for _, e := range all {
		if event, err := domain.Decode(e.Type, e.Version, e.Data); err == nil {
			events = append(events, event)
		}
	}
	return events
}

// What a line can come to.
const (
	LineAgrees   = "AGREES"
	LineResolved = "RESOLVED"
	LineBreaks   = "BREAK"
	LineRefused  = "REFUSED"
)

// agreeing are a part's lines as if nothing was said against them.
func (p *Part) agreeing() []LineResult {
	all := make([]LineResult, len(p.Lines))
	for i, l := range p.Lines {
		all[i] = LineResult{
			Row: p.rows[i].Number, Line: p.rows[i].Line, Merchant: p.Merchant.ID(), Statement: p.Statement, Reference: l.Reference,
			Money: l.Money, Outcome: l.Outcome, Result: LineAgrees,
		}
	}
	return all
}

// refused are the lines of a part that the ledger refused.
func (p *Part) refused(why []types.Failure) []LineResult {
	all := p.agreeing()
	for i := range all {
		all[i].Result, all[i].Words, all[i].Failures = LineRefused, why[0].What, why
	}
	return all
}

// results reads a part's answer, line by line.
func (p *Part) results(file *importer.Table, actor domain.Actor, events []domain.Event, repeated, dry bool) []LineResult {
	all := p.agreeing()
	for i := range all {
		all[i].Words, all[i].Repeated, all[i].DryRun = file.Say("line.agrees"), repeated, dry
	}
	for _, e := range events {
		facts := explain.FactsOf(e, actor)
		facts.Code = railtext.Code(string(file.Lang), facts.Code)
		words := explain.Step(file.Lang, facts, p.zone)
		switch e := e.(type) {
		case domain.BreakOpened:
			if e.Line == 0 {
				all = append(all, LineResult{
					Merchant: p.Merchant.ID(), Statement: p.Statement, Reference: e.Reference, Money: e.Ours,
					Repeated: repeated, DryRun: dry,
				})
				e.Line = len(all)
			}
			r := &all[e.Line-1]
			r.Result, r.Break, r.Kind, r.Words = LineBreaks, e.Break, e.Kind, words
		case domain.PayoutPaid, domain.PayoutFailed, domain.PayoutReturned:
			payout, state := outcomeOf(e)
			resolved(all, payout, state, words)
		case domain.ReturnNoted:
			for i := range all {
				if r := &all[i]; r.Reference == e.Payout && r.Outcome == domain.LineReturned && r.Result == LineAgrees {
					r.Words = words
				}
			}
		}
	}
	return all
}

// resolved notes the outcome of a payout at the lines that tell it.
func resolved(all []LineResult, payout string, state domain.PayoutState, words string) {
	for i := range all {
		if r := &all[i]; r.Reference == payout && r.Result != LineBreaks && outcomeState[r.Outcome] == state {
			r.Result, r.Status, r.Words = LineResolved, string(state), words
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
