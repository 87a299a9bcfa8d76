package reconcile

import (
	"testing"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/dev/test/ledgertest"
)

func (s *shop) paidBack(day int, minor int64) {
	s.give(ledgertest.Platform, march(day), domain.RecordRecovery{Payout: s.paid[0].text, Money: cny(minor)})
}

func TestPairingsOutlastFurtherInstalments(t *testing.T) {
	t.Parallel()
	s := openShop(t, bankRow{2, "bank", -30_00})
	rows := []bankRow{s.paid[0], {3, "林梅", 10_00}}
	s.paidBack(3, 10_00)
	s.upload("bank", 500_00, rows...)
	s.must(s.decide("pair", s.open(10_00, -10_00)...))

	s.paidBack(41, 10_00)
	s.shows("480.00 = 480.00; 0 open, reconciled")
	s.upload("bank", 500_00, append(rows, bankRow{9, "林梅", 10_00})...)
	s.must(s.decide("pair", append(s.open(10_00), endOfMarch.itemID(s.paid[0].text, -10_00, 1))...))

	s.paidBack(42, 5_00)
	s.shows("480.00, unbooked_credit 10.00 later = 490.00; 0 open, reconciled")
	if n := len(s.bank().Decisions); n != 2 {
		t.Errorf("%d decisions apply, want 2", n)
	}
}

func TestPairedPaymentOutlastsItsReturn(t *testing.T) {
	t.Parallel()
	s := openShop(t, bankRow{2, "bank", -30_00})
	s.upload("bank", 500_00, bankRow{2, "转账", -30_00})
	s.must(s.decide("pair", s.open(30_00, -30_00)...))
	s.give(ledgertest.Platform, march(41), domain.RecordReturned{Payout: s.paid[0].text, Evidence: "a letter"})
	s.shows("470.00 = 470.00; 0 open, reconciled")
	april, err := s.books.ReconcileBank(s.ctx, s.files, BankQuery{Day: "2026-04-10", Currency: "CNY"})
	s.must(err)
	if len(april.Items) != 1 || april.Items[0].Amount.Amount != "-30.00" || april.Items[0].Day != "2026-04-10" {
		t.Errorf("the return is not April's open item: %+v", april.Items)
	}
}

func TestPairingWithoutItsRowLeavesThePayoutWhole(t *testing.T) {
	t.Parallel()
	s := openShop(t, bankRow{2, "bank", -30_00})
	s.paidBack(3, 10_00)
	wrong := s.upload("bank", 500_00, s.paid[0], bankRow{3, "林梅", 10_00})
	s.must(s.decide("pair", s.open(10_00, -10_00)...))
	s.paidBack(41, 5_00)
	s.upload("bank", 500_00, s.paid[0])
	s.must(s.decide("withdraw", wrong))
	s.shows("480.00, payout_difference -10.00 = 470.00; 1 open")
	if got, want := s.open(-10_00)[0], endOfMarch.itemID(s.paid[0].text, -15_00, 0); got != want {
		t.Errorf("the item is %s, want %s", got, want)
	}
}

// Release 0.5.0 lost the first pairing, so somebody paired both rows with the new sum.
func TestPairingThatWasMadeAgainCounts(t *testing.T) {
	t.Parallel()
	s := openShop(t, bankRow{2, "bank", -30_00})
	s.paidBack(3, 10_00)
	s.upload("bank", 500_00, s.paid[0], bankRow{3, "林梅", 10_00}, bankRow{9, "林梅", 5_00})
	rows := s.open(10_00, 5_00)
	s.must(s.decide("pair", s.open(10_00, -10_00)...))
	s.paidBack(41, 5_00)
	again := domain.DecideReconciliation{Action: "pair", Items: append(rows, endOfMarch.itemID(s.paid[0].text, -15_00, 0))}
	s.Give("", s.key(), finance, s.Clock.Now(), again)
	s.paidBack(42, 1_00)
	s.shows("480.00, payout_difference -10.00 later, unbooked_credit 10.00 later, unbooked_credit 5.00 later = 485.00; 0 open, reconciled")
}
