package reconcile

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/books/bankwords"
	"github.com/amends-ledger/amends/internal/clock/localday"
	"github.com/amends-ledger/amends/internal/workflow"
	"github.com/amends-ledger/amends/ledger"
)

// A person who pairs a row with a payout supplies the number that the bank left out. The row is then
// imported like any statement line, so the ledger's own rules close its break or book its return, and
// withdrawing that statement takes it back.

// pairedStatement is the ID of the statement with a decision's lines.
func pairedStatement(decision string) string { return "paired-" + decision }

// IsPaired reports whether a statement holds the lines of a decision, not those of a file.
func IsPaired(statement string) bool { return strings.HasPrefix(statement, pairedStatement("")) }

// pairedLine is a row, or its share, under the number of a payout.
type pairedLine struct {
	merchant, payout string
	row              *openItem
	minor            int64
}

// isConfirmed reports whether the bank calls a credit a return, and no other payout fits it. A choice
// among several, or against the counterparty, may be wrong, so paying that customer again needs an approval.
func (l pairedLine) isConfirmed() bool {
	otherFits := slices.ContainsFunc(l.row.candidates, func(c types.CandidatePayout) bool { return c.PayoutNo != l.payout })
	return l.row.returned && !otherFits && !slices.Contains(l.row.doubts, otherParty)
}

// linesOf returns what a pairing tells the ledger: that payouts were debited, or that a debit which
// the books lack came back.
func linesOf(items []*openItem) (lines []pairedLine) {
	rows := map[int64][]*openItem{}
	var batch *openItem // the largest debit
	for _, row := range filter(items, (*openItem).isRow) {
		rows[-row.minor] = append(rows[-row.minor], row)
		if row.minor < 0 && row.minor <= cmp.Or(batch, row).minor {
			batch = row
		}
	}
	for _, it := range items {
		payment, undebited := it.undebited()
		switch {
		case undebited && it.minor > 0 && batch != nil:
			row := batch
			if same := rows[payment.minor]; len(same) > 0 {
				row, rows[payment.minor] = same[0], same[1:]
			}
			lines = append(lines, pairedLine{it.merchant, it.reference, row, -payment.minor})
		case it.isSecondPayment() && len(rows[it.minor]) > 0:
			lines = append(lines, pairedLine{it.merchant, it.reference, rows[it.minor][0], -it.minor})
		}
	}
	return lines
}

func (it *openItem) isSecondPayment() bool {
	p := it.parts
	return p != nil && len(p.entries) == 1 && len(p.rows) == 2 && it.minor < 0 && it.minor == -p.entries[0].minor
}

// statementsOf returns the requests that import the lines of r's decision.
func (b Books) statementsOf(ctx context.Context, r ledger.Request, lines []pairedLine) (requests []ledger.Request, err error) {
	id, byMerchant := pairedStatement(decisionID(r.Key)), map[string][]pairedLine{}
	for _, l := range lines {
		byMerchant[l.merchant] = append(byMerchant[l.merchant], l)
	}
	for _, merchant := range slices.Sorted(maps.Keys(byMerchant)) {
		for chunk := range slices.Chunk(byMerchant[merchant], domain.MaxStatementLines) {
			var payouts []string
			for _, l := range chunk {
				payouts = append(payouts, l.payout)
			}
			var byRail map[string]*domain.ImportStatement
			if err := b.Ledger.ViewPayouts(ctx, merchant, payouts, func(m *domain.Merchant) { byRail = statementsByRail(m, chunk) }); err != nil {
				return nil, err
			}
			for _, rail := range slices.Sorted(maps.Keys(byRail)) {
				c := *byRail[rail]
				c.Statement = id + "/" + strconv.Itoa(len(requests)+1)
				r.Merchant, r.Key, r.Command = merchant, workflow.KeyOrNew(""), c
				requests = append(requests, r)
			}
		}
	}
	return requests, nil
}

func statementsByRail(m *domain.Merchant, lines []pairedLine) map[string]*domain.ImportStatement {
	zone, err := time.LoadLocation(m.Profile.Zone)
	if err != nil {
		zone = time.UTC
	}
	all := map[string]*domain.ImportStatement{}
	slices.SortStableFunc(lines, func(a, b pairedLine) int { return cmp.Compare(a.row.day, b.row.day) })
	for _, l := range lines {
		p := m.Payouts[l.payout]
		if p == nil {
			continue
		}
		if l.minor < 0 && p.Statement != "" { // its debit is known, and another date would make it a second one
			continue
		}
		start, end, _ := localday.Bounds(l.row.day, zone) // checked with its file
		rail := cmp.Or(p.Rail, l.row.rail)
		if all[rail] == nil {
			all[rail] = &domain.ImportStatement{Rail: rail, From: start.UTC(), Currency: p.Money.Currency, Account: true}
		}
		line := domain.StatementLine{Reference: p.Reference(), Money: p.Money, Outcome: domain.LinePaid, BankDate: l.row.day}
		if l.minor > 0 {
			line.Money.Minor, line.Outcome, line.Confirmed = l.minor, domain.LineReturned, l.isConfirmed()
		}
		if line.Confirmed { // a code would confirm it too
			line.Code = bankwords.CauseCode(l.row.text)
		}
		all[rail].To, all[rail].Lines = end.UTC(), append(all[rail].Lines, line)
	}
	return all
}

func (b Books) doAll(ctx context.Context, requests []ledger.Request) error {
	for _, r := range requests {
		if _, err := workflow.Do(ctx, b.Ledger, r); err != nil {
			return err
		}
	}
	return nil
}

// pair records groups of items that each add up to zero, and then settles their payouts' breaks.
func (b Books) pair(ctx context.Context, m *matcher, r ledger.Request, why string, groups ...[]*openItem) error {
	var lines []pairedLine
	payouts := map[string]bool{}
	for _, items := range groups {
		mark := ""
		for _, it := range filter(items, (*openItem).ofPayout) {
			mark, payouts[it.reference] = payoutMark, it.bankHasMore()
		}
		d := domain.DecideReconciliation{Action: domain.ReconcilePair, Items: idsOf(items), Rows: m.rowIDs(items), Why: why}
		if err := b.record(ctx, r, mark, d); err != nil {
			return err
		}
		lines = append(lines, linesOf(items)...)
	}
	imports, err := b.statementsOf(ctx, r, lines)
	if err != nil {
		return err
	}
	corrected := slices.DeleteFunc(slices.Clone(m.breaks), func(b merchantBreak) bool {
		no, _ := domain.ParseReference(b.Reference)
		onlyMoney := b.Kind == domain.BreakAmountDiffers || b.Kind == domain.BreakMissingHere
		return !payouts[no] || !onlyMoney || b.Step != stepSettle
	})
	return b.doAll(ctx, append(imports, closings(r, corrected)...))
}

// closings are the requests that close breaks whose payouts are paired.
func closings(r ledger.Request, breaks []merchantBreak) (requests []ledger.Request) {
	for _, open := range breaks {
		r.Merchant, r.Key = open.merchant, workflow.KeyOrNew("")
		r.Command = domain.CloseBreak{Break: open.Break, Resolution: domain.ResolvedMatchedLater, Note: "paired in the bank reconciliation"}
		requests = append(requests, r)
	}
	return requests
}

// pairedImports returns the statements of decisions that are not withdrawn, by decision.
func (b Books) pairedImports(ctx context.Context) (map[string][]*storedImport, error) {
	imports, err := b.findImports(ctx, func(k statementKey) bool { return IsPaired(k.id) })
	all := map[string][]*storedImport{}
	for _, in := range imports {
		if id, _, _ := strings.Cut(strings.TrimPrefix(in.Statement, pairedStatement("")), "/"); !in.withdrawn {
			all[id] = append(all[id], in)
		}
	}
	return all, err
}

// withdrawLines takes back what decisions have told the ledger.
func (b Books) withdrawLines(ctx context.Context, r ledger.Request, ids []string) error {
	imports, err := b.pairedImports(ctx)
	if err != nil {
		return err
	}
	for _, id := range ids {
		for _, in := range imports[id] {
			if err := b.withdraw(ctx, r, in, "the pairing was undone"); err != nil {
				return err
			}
		}
	}
	return nil
}

// undoOrphans undoes the pairings of payouts with a row that no file has, once some files are withdrawn.
// A row that a newer file merely replaces still counts, as it would with a number.
func (b Books) undoOrphans(ctx context.Context, files Originals, q BankQuery, r ledger.Request, withdrawn []string) error {
	imports, err := b.pairedImports(ctx)
	if err != nil {
		return err
	}
	for _, id := range withdrawn {
		q.decided.withdrawn[id] = true
	}
	stored := map[domain.Currency]map[string]int{}
	for _, d := range q.decided.inForce {
		if imports[d.ID] == nil {
			continue
		}
		q.Currency = imports[d.ID][0].Paid.Currency
		if stored[q.Currency] == nil {
			if stored[q.Currency], err = q.storedRows(ctx, files); err != nil {
				return err
			}
		}
		left := stored[q.Currency]
		for _, id := range d.rows {
			left[id]--
		}
		if !slices.ContainsFunc(d.rows, func(id string) bool { return id != "" && left[id] < 0 }) {
			continue
		}
		delete(imports, d.ID)
		if err := b.undoPairing(ctx, r, d.ID, "its file was withdrawn"); err != nil {
			return err
		}
	}
	return nil
}

func (b Books) undoPairing(ctx context.Context, r ledger.Request, id, why string) error {
	if err := b.withdrawLines(ctx, r, []string{id}); err != nil {
		return err
	}
	r.Merchant, r.Key = "", workflow.KeyOrNew("")
	r.Command = domain.DecideReconciliation{Action: domain.ReconcileUndo, Items: []string{id}, Why: why}
	_, err := workflow.Do(ctx, b.Ledger, r)
	return err
}

// storedRows counts the rows of all files that are not withdrawn, by row ID.
func (q BankQuery) storedRows(ctx context.Context, files Originals) (map[string]int, error) {
	counts, s := map[string]int{}, newSides()
	s.eachRow = func(key accountKey, it item) { counts[q.rowID(&openItem{item: it, account: key})]++ }
	_, _, err := s.addFiles(ctx, files, q)
	return counts, err
}
