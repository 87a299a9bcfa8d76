package statementfile

import (
	"context"
	"slices"
	"strconv"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/books/bankwords"
	"github.com/amends-ledger/amends/internal/sheet/fault"
)

// manyReturns is how many payouts must come back on the day of their payment, without a word from the
// bank, to raise doubts that neither the balances nor an earlier statement can settle.
const manyReturns = 3

// refuseSwapped refuses an account statement in which most payouts only come back. An honest file of
// returns differs: it calls them returns, or their payments precede it or are in another statement, or
// its balances fit only one way round.
func (b *Statement) refuseSwapped(ctx context.Context, s *Session) error {
	if b.totals == nil {
		return nil
	}
	credits, debits := b.bareCredits()
	if len(credits) <= debits {
		return nil
	}
	proven := b.provesDirections()
	var sameDay, unexplained []StatementRow
	for _, r := range credits {
		p := b.payouts[r.number()]
		m, err := s.profile(ctx, p.merchant)
		if err != nil {
			return err
		}
		zone, err := b.File.Zone(m.zone)
		if err != nil {
			return zoneError(err)
		}
		if span := b.span(m.zone); span != nil && p.sentAt.Before(DayOf(span[0], zone, 0)) {
			continue
		}
		if at, _, err := r.Time("settled_at", zone); err != nil || at.Before(DayOf(p.sentAt, zone, 1)) {
			sameDay = append(sameDay, r)
		}
		imported, err := m.statements(ctx)
		if err != nil {
			return err
		}
		covered := slices.ContainsFunc(imported, func(earlier types.Statement) bool {
			return earlier.Rail == b.Rail && within([]time.Time{p.sentAt}, earlier.From, earlier.To)
		})
		if !covered && !proven {
			unexplained = append(unexplained, r)
		}
	}
	suspects := unexplained
	if len(sameDay) >= manyReturns && len(sameDay) > len(suspects) {
		suspects = sameDay
	}
	if len(suspects) <= debits {
		return nil
	}
	first := suspects[0]
	return b.refuse(first, first.amount, fault.New("statement.swapped", "payout", first.number(), "n", strconv.Itoa(len(suspects))))
}

// bareCredits returns a row for each payout that the file only credits, although neither the row nor
// the ledger knows of a return. It also counts the payouts that the file debits.
func (b *Statement) bareCredits() (credits []StatementRow, debits int) {
	seen := map[string]bool{}
	for _, r := range b.Rows {
		if r.outcome == domain.LinePaid {
			seen[r.number()] = true
		}
	}
	debits = len(seen)
	for _, r := range b.Rows {
		p := b.payouts[r.number()]
		if r.outcome != domain.LineReturned || seen[r.number()] || p.rail != b.Rail || p.state == domain.Returned {
			continue
		}
		seen[r.number()] = true
		if r.Text("code") == "" && !r.isReversal() && !bankwords.CameBack.In(r.allText()) {
			credits = append(credits, r)
		}
	}
	return credits, debits
}

// provesDirections reports whether the format or the balances rule out a swap of debits and credits.
func (b *Statement) provesDirections() bool {
	fixedFormat := b.isStandard() || !b.IsBankStatement()
	if fixedFormat && b.File.Mapping == nil {
		return true
	}
	return slices.ContainsFunc(b.totals.accounts, func(a *account) bool { return !b.totals.fitsSwapped(a) })
}
