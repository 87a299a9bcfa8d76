package finance

import (
	"net/http"
	"testing"

	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
)

// A single shop books each kind of entry, clicks twice, and enters the reference again on a new form.
func TestRepeatedReferenceSaysThatNothingWasBooked(t *testing.T) {
	t.Parallel()
	s := consoletest.NewClearingSite(t)
	const wallet = shell.Root + "/wallet?book=yes"
	for _, entry := range []struct{ address, action, reference string }{
		{wallet, "credit", "in"}, {wallet, "debit", "out"}, {wallet, "reverse", "in"}, {wallet, "owe", "bill"}, {shell.Root + "/finance", "adjust", "fee"},
	} {
		ask := func() consoletest.Shown {
			return s.Wang.PressOn(s.Wang.Get(entry.address), entry.action, "amount", "5", "reference", entry.reference, "category", "fee")
		}
		asked := ask()
		for range 2 {
			s.Wang.Confirmed(asked).HasStatus(t, http.StatusOK).Has(t, `class="saved"`)
		}
		again := s.Wang.Confirmed(ask()).HasStatus(t, http.StatusUnprocessableEntity)
		again.Has(t, consoletest.English("wallet.booked_before", "day", s.Today()))
	}

	stale := s.Wang.Get(wallet)
	s.Wang.Confirmed(s.Wang.PressOn(s.Wang.Get(wallet), "clear", "reference", "paid")).HasStatus(t, http.StatusOK)
	s.Wang.PressOn(stale, "clear", "reference", "other").Has(t, consoletest.English("wallet.clear.none"))
	s.Wang.Confirmed(s.Wang.PressOn(s.Wang.Get(wallet), "owe", "amount", "7", "reference", "bill-2"))
	s.Wang.Confirmed(s.Wang.PressOn(s.Wang.Get(wallet), "clear", "reference", "paid")).Has(t, consoletest.English("wallet.booked_before", "day", s.Today()))
	if m, err := s.Platform().Get(t.Context()); err != nil || m.Arrears.Amount != "7.00" {
		t.Errorf("arrears: %+v, %v", m.Arrears, err)
	}
}

func TestTopUpInAnotherCaseIsRefused(t *testing.T) {
	t.Parallel()
	s := consoletest.NewClearingSite(t)
	book := func(reference string) consoletest.Shown {
		return s.Wang.Confirmed(s.Wang.PressOn(s.Wang.Get(shell.Root+"/wallet?book=credit"), "credit", "amount", "5", "reference", reference))
	}
	book("CZ0106").HasStatus(t, http.StatusOK)
	book("cz0106").HasStatus(t, http.StatusUnprocessableEntity).Has(t, "write CZ0106", "/2")
	book("cz0106/2").HasStatus(t, http.StatusOK).Has(t, `class="saved"`)
}
