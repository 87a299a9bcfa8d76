package statementfile

import (
	"context"
	"slices"
	"strconv"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/sheet/fault"
)

// Question is what a person must answer before a refused file can be imported.
type Question int

// The questions; zero is none.
const (
	WhichAccount Question = iota + 1 // answered by Statement.Accounts
	IsItRight                        // answered by Statement.AsIs
)

// Examine reads the file with what the ledger knows, and leaves in Rows those of the rail's payouts.
// It refuses a file that looks like the wrong one. It changes nothing.
func (b *Statement) Examine(ctx context.Context, s *Session) error {
	if err := b.Read(); err != nil {
		return err
	}
	for _, step := range []func(context.Context, *Session) error{b.resolve, b.findPayouts, b.chooseAccount, b.withoutSiblings} {
		if err := step(ctx, s); err != nil {
			return err
		}
	}
	if b.AsIs {
		return nil
	}
	if err := b.refuseOtherRails(); err != nil {
		return err
	}
	return b.refuseSwapped(ctx, s)
}

// withoutSiblings leaves out the payouts of other rails that pay from the same account. They are
// compared with the statements of their own rails.
func (b *Statement) withoutSiblings(ctx context.Context, s *Session) error {
	sibling := map[string]bool{"": false, b.Rail: false}
	own := b.Rows[:0]
	for _, r := range b.Rows {
		p := b.payouts[r.number()]
		if _, asked := sibling[p.rail]; !asked {
			others, err := s.sameAccount(ctx, p.merchant, p.rail)
			if err != nil {
				return err
			}
			sibling[p.rail] = slices.Contains(others, b.Rail)
		}
		if sibling[p.rail] {
			b.noteSkipped(r.Line, r.reference, asOther)
		} else {
			own = append(own, r)
		}
	}
	b.Rows = own
	return nil
}

// refuseOtherRails refuses payouts that another rail has made: each would open a break that offers to
// book it again. A fetched statement is the provider's own word, so there a few of them are real
// second payments, and only a majority shows that the rail's settings lead to the wrong account.
func (b *Statement) refuseOtherRails() error {
	var first StatementRow
	foreign, own := map[string]bool{}, map[string]bool{}
	undelivered := map[string]bool{} // by reference
	for _, r := range b.Rows {
		undelivered[r.reference] = undelivered[r.reference] || r.outcome != domain.LinePaid
	}
	for _, r := range b.Rows {
		p := b.payouts[r.number()]
		paidByHand := p.state == domain.Failed && r.outcome != domain.LineFailed // the books lack this payment
		switch {
		case p.rail == b.Rail:
			own[r.number()] = true
		case p.byClaim && undelivered[r.reference]:
		case p.rail != "" && !paidByHand:
			if len(foreign) == 0 {
				first = r
			}
			foreign[r.number()] = true
		}
	}
	if len(foreign) == 0 || b.fetched() && len(foreign) <= len(own) {
		return nil
	}
	return b.refuse(first, "reference", fault.New("statement.other_rail",
		"payout", first.number(), "other", b.payouts[first.number()].rail, "rail", b.Rail, "n", strconv.Itoa(len(foreign))))
}

func (b *Statement) refuse(r StatementRow, field string, why error) error {
	b.Question = IsItRight
	r.Fault(field, why)
	return b.File.Err(noStatement)
}
