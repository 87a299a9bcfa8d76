package recovery

import (
	"cmp"
	"context"
	"slices"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/books/statementfile"
)

// payment is what a rail's records show under one payout number.
type payment struct {
	rail, number string
	merchant     string // if a statement or a break names it
	evidence     string
	lines        []domain.StatementLine
	fromFiles    int         // so many of the lines are from --statement; set once all files are read
	breaks       []openBreak // that its lines have opened
	ofAccount    bool        // a line is from the statement of a bank account, whose credits may be repayments
	explained    bool        // an operator closed its break
}

type openBreak struct{ merchant, id, outcome string }

// paymentIndex finds the payments of a run while they are collected.
type paymentIndex map[[2]string]*payment

func (r *run) index() paymentIndex {
	all := paymentIndex{}
	for _, p := range r.payments {
		all[[2]string{p.rail, p.number}] = p
	}
	return all
}

func (r *run) payment(in paymentIndex, rail, number, evidence string) *payment {
	p := in[[2]string{rail, number}]
	if p == nil {
		p = &payment{rail: rail, number: number, evidence: evidence}
		in[[2]string{rail, number}], r.payments = p, append(r.payments, p)
	}
	return p
}

// fileShows reports whether --statement has the outcome. A download may give that transfer another ID.
func (p *payment) fileShows(outcome string) bool {
	return slices.ContainsFunc(p.lines[:p.fromFiles], func(l domain.StatementLine) bool { return l.Outcome == outcome })
}

// add ignores a line that another file or a break has supplied.
func (p *payment) add(line domain.StatementLine) {
	if !slices.ContainsFunc(p.lines, func(l domain.StatementLine) bool {
		return l.Outcome == line.Outcome && l.RailID == line.RailID && l.Money == line.Money
	}) {
		p.lines = append(p.lines, line)
	}
}

// readBreaks adds the unknown payments that callbacks and earlier imports have reported.
func (r *run) readBreaks(ctx context.Context) error {
	type entry struct {
		domain.BreakOpened
		merchant string
		closed   bool
	}
	var all []*entry
	byID := map[[2]string]*entry{}
	err := r.eachEvent(ctx, func(merchant string, e domain.Event, of *types.Event) {
		switch e := e.(type) {
		case domain.BreakOpened:
			if e.Kind == domain.BreakMissingHere && e.Outcome != domain.LineFailed && statementfile.IsReference(e.Reference) {
				if e.SettledAt.IsZero() {
					e.SettledAt = timeOf(of.EffectiveAt)
				}
				all = append(all, &entry{BreakOpened: e, merchant: merchant})
				byID[[2]string{merchant, e.Break}] = all[len(all)-1]
			}
		case domain.BreakClosed:
			if b := byID[[2]string{merchant, e.Break}]; b != nil {
				b.closed = true
			}
		}
	}, domain.TypeName(domain.BreakOpened{}), domain.TypeName(domain.BreakClosed{}))
	index := r.index()
	for _, b := range all {
		// Outside the gap, an unknown payment may be fraud or another ledger's: only an operator can claim it.
		p, claimed := index[[2]string{b.Rail, b.Reference}], r.ownerOf(b.Reference).merchant != ""
		if p == nil && (b.closed || !claimed && (r.state.Since == nil || !r.inGap(b.SettledAt))) {
			continue
		}
		p = r.payment(index, b.Rail, b.Reference, "break "+b.Break)
		if b.closed {
			p.explained = p.explained || b.Outcome == domain.LinePaid
			continue
		}
		p.merchant, p.breaks = cmp.Or(p.merchant, b.merchant), append(p.breaks, openBreak{b.merchant, b.Break, b.Outcome})
		p.ofAccount = p.ofAccount || b.Entry != ""
		// A callback may have another transaction ID than the statement's line.
		if b.Theirs.Minor > 0 && !slices.ContainsFunc(p.lines, func(l domain.StatementLine) bool { return l.Outcome == b.Outcome }) {
			p.add(domain.StatementLine{Reference: b.Reference, Money: b.Theirs, Outcome: b.Outcome, RailID: b.RailID, SettledAt: b.SettledAt})
		}
	}
	return err
}
