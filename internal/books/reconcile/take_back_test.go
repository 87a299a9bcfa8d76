package reconcile

import (
	"errors"
	"testing"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/workflow"
	"github.com/amends-ledger/amends/projections/wallet"
)

func TestWithdrawnFileGivesWay(t *testing.T) {
	t.Parallel()
	s := openShop(t, bankRow{5, "bank", -5_00})
	s.shows("0.00 = 0.00; 0 open")
	s.upload("bank", 500_00, s.paid[0])
	wrong := s.upload("bank", 8000_00, s.paid[0].back(5), bankRow{20, "P00000000000000000000", -400_00})
	s.has(500_00, domain.BreakMissingHere)
	if _, missing := errors.AsType[*workflow.NotFound](s.decide("withdraw", "unknown")); !missing {
		t.Error("an unknown file was withdrawn")
	}
	for range 2 {
		s.must(s.decide("withdraw", wrong))
		s.has(495_00)
	}
	s.shows("495.00 = 495.00; 0 open, reconciled")
}

func TestWithdrawnFileCanBeImportedAgain(t *testing.T) {
	t.Parallel()
	s := openShop(t, bankRow{5, "bank", -5_00})
	var first string
	for range 3 {
		file := s.upload("bank", 500_00, s.paid[0], s.paid[0].back(6))
		if first == "" {
			first = file
		} else {
			s.must(s.decide("withdraw", first)) // it has the same statement, which stands again
		}
		s.has(500_00)
		s.must(s.decide("withdraw", file))
		s.has(495_00)
		s.shows("0.00 = 0.00; 0 open")
	}
	s.must(s.books.Reader.WaitForTail(s.ctx, wallet.Name))
	if listed, err := wallet.Statements(s.ctx, s.books.Reader.Views, "m1", 10); len(listed) > 0 || err != nil {
		t.Errorf("listed: %v, %v", listed, err)
	}
}

func TestReturnStaysWhileAnotherFileShowsIt(t *testing.T) {
	t.Parallel()
	s := openShop(t, bankRow{5, "bank", -5_00})
	first := s.upload("bank", 505_00, s.paid[0].back(6))
	second := s.upload("bank", 495_00, s.paid[0].back(6), bankRow{7, "利息", 1})
	s.must(s.decide("withdraw", first))
	s.has(500_00)
	s.must(s.decide("withdraw", second))
	s.has(495_00)
}

func TestPaymentOfAWithdrawnFileIsListed(t *testing.T) {
	t.Parallel()
	s := openShop(t)
	sent := bankRow{5, s.submit(bankRow{5, "bank", -5_00}), -5_00}
	s.must(s.decide("withdraw", s.upload("bank", 500_00, sent, sent.back(6))))
	s.has(495_00)
	bank, err := s.books.ReconcileBank(s.ctx, s.files, BankQuery{Day: "2026-04-30", Currency: "CNY"})
	if err != nil || len(bank.Items) != 1 || bank.Items[0].Amount.Amount != "5.00" || bank.OpenItems != 1 {
		t.Errorf("%+v, %v", bank, err)
	}
}

// Earlier releases recorded only the decision. Withdrawing the file again reverses its return.
func TestFileThatAnEarlierReleaseWithdrew(t *testing.T) {
	t.Parallel()
	s := openShop(t, bankRow{5, "bank", -5_00})
	file := s.upload("bank", 500_00, s.paid[0].back(5))
	s.Give("", s.key(), finance, s.Clock.Now(), domain.DecideReconciliation{Action: "withdraw", Items: []string{file}, Why: "wrong"})
	s.upload("bank", 500_00, bankRow{2, "利息", 1})
	bank, err := s.books.ReconcileBank(s.ctx, s.files, BankQuery{Day: "2026-04-30", Currency: "CNY"})
	if err != nil || bank.OpenItems != 3 {
		t.Errorf("the return hides its payment: %+v, %v", bank, err)
	}
	s.must(s.decide("withdraw", file))
	s.has(495_00, domain.BreakMissingThere)
}
