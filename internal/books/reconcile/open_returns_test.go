package reconcile

import (
	"testing"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/projections/wallet"
)

func TestReturnIsOpenUntilItIsAssigned(t *testing.T) {
	t.Parallel()
	s := openShop(t, bankRow{30, "bank", -15_00}, bankRow{30, "bank", -15_00})
	s.neighbour(bankRow{3, "bank", -6_00})
	other := s.books // another node
	other.Bank = &BankCache{}
	reconciliations := 0
	check := func(merchant string, want bool, wantReconciliations int) {
		t.Helper()
		s.must(other.Reader.WaitForTail(s.ctx, wallet.Name)) // a return that it shows later costs another reconciliation
		got, err := other.HasOpenReturn(s.ctx, s.files, merchant, "CNY", func() (BankQuery, error) {
			reconciliations++
			return BankQuery{Currency: "CNY"}, nil
		})
		if err != nil || got != want || reconciliations != wantReconciliations {
			t.Errorf("open: %t, after %d reconciliations: %v", got, reconciliations, err)
		}
	}
	s.upload("bank", 600_00, s.paid...)
	check("m1", false, 0)
	file := s.upload("bank", 600_00, append(s.paid, bankRow{31, "退汇", 15_00})...)
	check("m1", true, 1)
	check("m2", false, 1)
	s.must(s.assign(s.paid[0].text))
	check("m1", false, 2)
	s.Clock.Advance(time.Hour)
	check("m1", false, 2)
	s.must(s.decide("undo", s.bank().Decisions[0].ID))
	check("m1", true, 3)
	s.must(s.decide("withdraw", file))
	check("m1", false, 4)
}

func TestAssignedReturnIsOpenAgainIfNothingIsBooked(t *testing.T) {
	t.Parallel()
	s := openShop(t, bankRow{3, "bank", -15_00})
	s.upload("bank", 500_00, s.paid[0], bankRow{4, "退汇", 13_00})
	s.must(s.assign(s.paid[0].text))
	check := func(want bool) {
		t.Helper()
		got, err := s.books.HasOpenReturn(s.ctx, s.files, "m1", "CNY", func() (BankQuery, error) { return endOfMarch, nil })
		if err != nil || got != want {
			t.Errorf("open: %t, %v", got, err)
		}
	}
	check(false)
	s.give(finance, s.Clock.Now(), domain.CloseBreak{Break: s.line(openBreak).Break.Break, Resolution: domain.ResolvedWrittenOff})
	s.Clock.Advance(time.Hour)
	check(true)
}

func TestHintAtAReturnIsOpenIfAPayoutFits(t *testing.T) {
	t.Parallel()
	for minor, fits := range map[int64]bool{11_00: true, 12_00: false} {
		s := openShop(t, bankRow{-20, "bank", -11_00})
		s.upload("bank", 489_00, bankRow{30, "转账退回 账户已销户", minor})
		s.hasTask(fits)
	}
}
