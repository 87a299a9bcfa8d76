package reconcile

import (
	"errors"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/dev/test/ledgertest"
	"github.com/amends-ledger/amends/projections/wallet"
)

// agreesWithoutShelf compares the cached reconciliation with one that applies every decision.
func (s *shop) agreesWithoutShelf(q BankQuery) {
	s.T.Helper()
	var err error
	q.decided, err = s.books.Decisions(s.ctx)
	s.must(errors.Join(err, s.books.Reader.WaitForTail(s.ctx, wallet.Name)))
	source := func(after eventstore.Position, each func(wallet.Entry) error) (eventstore.Position, error) {
		return wallet.EachEntry(s.ctx, s.books.Reader.Views, wallet.EntryFilter{Kinds: movingKinds, After: after}, each)
	}
	cached, err := s.books.Bank.reconcile(s.ctx, s.files, q, source)
	s.must(err)
	whole := newSides()
	_, err = whole.update(s.ctx, s.files, q, source)
	s.must(err)
	whole.settle(addDays(q.Day, -settleDays))
	result := func(m *matcher) types.BankReconciliation {
		reported(m)
		m.listDifferences()
		for i := range m.result.Accounted { // those of a sum
			m.result.Accounted[i].ID, m.result.Accounted[i].Text = "", ""
		}
		return m.result
	}
	if diff := cmp.Diff(result(q.match(whole)), result(cached)); diff != "" {
		s.T.Fatal(diff)
	}
}

func TestSettledMonthIsNotMatchedAgain(t *testing.T) {
	t.Parallel()
	s := openShop(t, bankRow{2, "bank", -15_00})
	s.give(ledgertest.Platform, march(4), domain.CreditWallet{Money: cny(70_00), Reference: "t2"})
	s.upload("bank", 500_00, bankRow{2, "补偿", -15_00}, bankRow{4, "充值", 70_00}, bankRow{9, "货款", 59_00}, bankRow{30, "退款", -59_00})
	s.must(s.accept(finance, s.suggestions()))
	m, err := s.books.match(s.ctx, s.files, endOfMarch)
	s.must(err)
	if left := filter(m.items, func(it *openItem) bool { return !it.isOpening() }); len(left)+len(m.rows) > 0 || !m.result.Reconciled {
		t.Errorf("%d items and %d rows are matched: %+v", len(left), len(m.rows), m.result)
	}
	q, cached := endOfMarch, s.books.Bank.sides["CNY"]
	q.Open = m.result.Accounted[0].ID
	bank, err := s.books.ReconcileBank(s.ctx, s.files, q)
	s.must(err)
	if len(bank.Opened.Items) != 2 || s.books.Bank.sides["CNY"] != cached {
		t.Errorf("the cache was rebuilt, or the explained rows are not %+v", bank.Opened)
	}
	s.agreesWithoutShelf(BankQuery{Day: inMarch(29), Currency: "CNY"})
	s.agreesWithoutShelf(endOfMarch)
	s.give(ledgertest.Platform, s.Clock.Now(), domain.ReverseTopUp{Money: cny(70_00), Reference: "t2"})
	s.agreesWithoutShelf(endOfMarch)
}

func TestRowKeepsItsIDWhenAnEqualOneIsShelved(t *testing.T) {
	t.Parallel()
	s := openShop(t)
	s.upload("bank", 500_00, bankRow{9, "货款", 59_00}, bankRow{9, "货款", 59_00})
	ids := s.open(59_00)
	s.must(s.decide("explain", ids[0]))
	if left := s.open(59_00); !slices.Equal(left, ids[1:]) {
		t.Errorf("of %v, %v are open", ids, left)
	}
}

func TestAssignmentTakesItsPayoutOffTheShelf(t *testing.T) {
	t.Parallel()
	s := openShop(t, bankRow{2, "bank", -15_00})
	s.upload("bank", 500_00, bankRow{2, "补偿", -15_00}, bankRow{4, "退汇", 13_00})
	s.must(s.accept(finance, s.suggestions()))
	s.must(s.assign(s.paid[0].text))
	s.give(finance, s.Clock.Now(), domain.CloseBreak{Break: s.line(openBreak).Break.Break, Resolution: domain.ResolvedWrittenOff})
	s.lists("possible_return 1 record")
}
