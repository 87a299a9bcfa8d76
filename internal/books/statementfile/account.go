package statementfile

import (
	"context"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/books/bankwords"
	"github.com/amends-ledger/amends/internal/importer"
	"github.com/amends-ledger/amends/internal/sheet"
	"github.com/amends-ledger/amends/internal/sheet/bank"
	"github.com/amends-ledger/amends/internal/sheet/fault"
)

// IsAccount reports whether the file lists an account's transactions, and not payouts with their
// outcomes. That depends on the mapped fields, not on where the mapping comes from.
func IsAccount(in *importer.Table) bool {
	l := in.Layout
	if l == nil || len(l.Columns["outcome"]) > 0 {
		return false
	}
	return !in.Has("outcome") || slices.ContainsFunc([]string{"out", "in", "direction", "status"}, func(field string) bool {
		return len(l.Columns[field]) > 0 || l.Fixed[field] != ""
	})
}

// providerLayout matches the names of layouts whose rows have the provider's transaction IDs.
var providerLayout = regexp.MustCompile(`^(?:alipay|wechat|stripe|paypal)-`)

// IsBankStatement reports whether the file is an account statement with serial numbers of its own.
func (b *Statement) IsBankStatement() bool {
	return IsAccount(b.File) && !providerLayout.MatchString(b.File.Layout.Name)
}

// IsTradeBill reports whether the file lists only sales and their refunds.
func (b *Statement) IsTradeBill() bool {
	return b.File.Layout != nil && b.File.Layout.Fixed["kind"] == "trade"
}

// readAccount finds the rows about payouts among an account's transactions, and adds up all rows.
func (b *Statement) readAccount() error {
	if !b.File.Has("amount") && !b.File.Has("out") && !b.File.Has("in") {
		b.File.AddMistake(sheet.Mistake{Line: b.File.Header[0].Line, Col: 1, Err: fault.New("statement.amount")})
		return nil
	}
	b.File.Lenient, b.File.Continued = true, "reference"
	signs, err := signsOf(b.File)
	if err != nil {
		return err
	}
	b.totals = &totals{byKey: map[accountKey]*account{}, leftOut: map[string]bool{}, off: ignoresBalances(b.File)}
	var lines []StatementRow
	rows, err := b.hold(true, func(r Row) bool { // an account has days without transactions
		if b.totals.isFooter(r) {
			b.totals.summaries++
			return false
		}
		if b.totals.leavesOut(r, b.chosen) {
			b.skip(r, asOther, "")
			return false
		}
		line := b.readTransaction(r, signs)
		line.account = b.totals.number
		if line.reference != "" {
			lines = append(lines, line)
		}
		return line.reference != ""
	})
	for i, r := range rows {
		lines[i].Row = r
	}
	if err != nil || b.File.Mistakes.Count() > 0 { // a difference would only repeat the error
		return err
	}
	b.totals.prove(b.File)
	b.totals.unnamed = b.isStandard() && len(b.totals.numbers())+len(b.totals.leftOut) < 2
	b.Rows = b.withoutCharges(b.withoutUnsettled(lines))
	return nil
}

// withoutUnsettled drops the rows that moved no money, and those that were taken back by a row which the file lacks.
func (b *Statement) withoutUnsettled(rows []StatementRow) []StatementRow {
	debited, credited := map[string]bool{}, map[string]bool{}
	for _, r := range rows {
		switch {
		case !r.step.moved:
		case r.outcome == domain.LinePaid:
			debited[r.reference] = true
		default:
			credited[r.reference] = true
		}
	}
	return slices.DeleteFunc(rows, func(r StatementRow) bool {
		rested := !r.step.moved && r.outcome != domain.LineFailed
		bothSides := debited[r.reference] && credited[r.reference]
		alone := r.undone && !bothSides
		if rested || alone {
			b.noteSkipped(r.Line, r.reference, asUnsettled)
		}
		return rested || alone
	})
}

// readTransaction accounts for one row. The result has no reference unless it is a payout's line.
func (b *Statement) readTransaction(r Row, signs signs) StatementRow {
	switch r.Text("status") {
	case bank.ClosingBalance:
		b.totals.addClosingBalance(r)
		return StatementRow{}
	case bank.Difference:
		if heading := b.File.Heading("balance_change"); heading != "" && !b.totals.off {
			b.File.AddMistake(balanceMistake("statement.balance", r.Line, heading, r.Text("balance_change"), r.Text("amount")))
		}
		return StatementRow{}
	}
	m, no, reason := signs.movement(r), "", asOther
	switch {
	case m.outcome == "" && m.err == nil:
		reason = asUnsettled
	case m.fee:
		reason = asFee
	case !b.IsTradeBill() || m.outcome != domain.LineReturned:
		no = b.payoutOf(r, m.outcome == domain.LineReturned)
	}
	s := b.totals.add(r, m, no != "")
	if s.name(no); reason == asUnsettled && !m.fee { // it proves no outcome, but the balance may show that it moved the payout's money
		s.name(b.payoutOf(r, !m.amount.Negative))
	}
	if no != "" || reason != asOther || b.IsTradeBill() { // else payoutOf has searched the row
		named := b.skip(r, reason, no)
		if m.fee {
			s.nameAsFee(named)
		}
	}
	if no != "" && (m.field != "status" || !s.shown) { // else the balance decides
		r.Fault(m.field, m.err)
	}
	amount, _ := r.side()
	return StatementRow{reference: no, outcome: m.outcome, amount: amount, step: s, undone: m.undone}
}

// withoutCharges sets aside the rows that name a payout, mention a fee and cannot be its payment.
// Text does not make them fees: the bank reconciliation lists them for a person.
func (b *Statement) withoutCharges(rows []StatementRow) (rest []StatementRow) {
	type transfer struct{ payout, outcome string }
	mentions, plain := make([]bool, len(rows)), map[transfer]bool{}
	for i, r := range rows {
		if mentions[i] = bankwords.FeeMention.In(r.allText()); !mentions[i] {
			plain[transfer{r.reference, r.outcome}] = true
		}
	}
	for i, r := range rows {
		if mentions[i] {
			b.unsure[r.reference] = true
		}
		if _, known := b.known[r.reference]; mentions[i] && (!known && plain[transfer{r.reference, r.outcome}] || b.cannotBePayment(r)) {
			r.step.nameAsFee(r.reference)
			b.noteSkipped(r.Line, r.reference, asCharge)
			continue
		}
		rest = append(rest, r)
	}
	return rest
}

// cannotBePayment compares a row that mentions a fee with the amount of its payout. A credit of
// most of that amount is a return less charges, which must open a break.
func (b *Statement) cannotBePayment(r StatementRow) bool {
	payout, known := b.known[r.reference]
	scale, _ := payout.Currency.Scale()
	a, err := r.Amount(r.amount, "", scale)
	if !known || err != nil {
		return false
	}
	m, err := domain.ParseMoney(a.Text, payout.Currency)
	if r.outcome == domain.LineReturned {
		return err == nil && 2*m.Minor < payout.Minor
	}
	return err == nil && m != payout
}

// resolve reads the file again if the ledger has payouts whose rows could not be judged without it.
func (b *Statement) resolve(ctx context.Context, s *Session) error {
	if len(b.unsure) == 0 {
		return nil
	}
	b.known = map[string]domain.Money{}
	found, err := s.lookUp(ctx, slices.Sorted(maps.Keys(b.unsure)))
	for no, p := range found {
		if s.Only == "" || p.merchant == s.Only {
			b.known[no] = p.money
		}
	}
	if err != nil || len(b.known) == 0 {
		return err
	}
	return b.read()
}

// transactionID is the provider's ID of a row, without the placeholders that banks write for
// none: with one of those, two payments would count as one.
func (r StatementRow) transactionID() string {
	id := r.Text("rail_id")
	if strings.Trim(id, "0/") == "" || strings.EqualFold(id, "NONREF") || strings.EqualFold(id, "NOTPROVIDED") {
		return ""
	}
	return id
}
