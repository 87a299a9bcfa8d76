package console

import (
	"net/http"
	"testing"
)

// A single shop books each kind of entry, clicks twice, and enters the reference again on a new form.
func TestRepeatedReferenceSaysThatNothingWasBooked(t *testing.T) {
	t.Parallel()
	s := NewClearingSite(t)
	const wallet = Root + "/wallet?book=yes"
	for _, entry := range []struct{ address, action, reference string }{
		{wallet, "credit", "in"}, {wallet, "debit", "out"}, {wallet, "reverse", "in"}, {wallet, "owe", "bill"}, {Root + "/finance", "adjust", "fee"},
	} {
		ask := func() Shown {
			return s.Wang.PressOn(s.Wang.Get(entry.address), entry.action, "amount", "5", "reference", entry.reference, "category", "fee")
		}
		asked := ask()
		for range 2 {
			s.Wang.Confirmed(asked).HasStatus(t, http.StatusOK).Has(t, `class="saved"`)
		}
		again := s.Wang.Confirmed(ask()).HasStatus(t, http.StatusUnprocessableEntity)
		again.Has(t, English("wallet.booked_before", "day", s.Today()))
	}

	stale := s.Wang.Get(wallet)
	s.Wang.Confirmed(s.Wang.PressOn(s.Wang.Get(wallet), "clear", "reference", "paid")).HasStatus(t, http.StatusOK)
	s.Wang.PressOn(stale, "clear", "reference", "other").Has(t, English("wallet.clear.none"))
	s.Wang.Confirmed(s.Wang.PressOn(s.Wang.Get(wallet), "owe", "amount", "7", "reference", "bill-2"))
	s.Wang.Confirmed(s.Wang.PressOn(s.Wang.Get(wallet), "clear", "reference", "paid")).Has(t, English("wallet.booked_before", "day", s.Today()))
	if m, err := s.Platform().Get(t.Context()); err != nil || m.Arrears.Amount != "7.00" {
		t.Errorf("arrears: %+v, %v", m.Arrears, err)
	}
}

func TestTopUpInAnotherCaseIsRefused(t *testing.T) {
	t.Parallel()
	s := NewClearingSite(t)
	book := func(reference string) Shown {
		return s.Wang.Confirmed(s.Wang.PressOn(s.Wang.Get(Root+"/wallet?book=credit"), "credit", "amount", "5", "reference", reference))
	}
	book("CZ0106").HasStatus(t, http.StatusOK)
	book("cz0106").HasStatus(t, http.StatusUnprocessableEntity).Has(t, "write CZ0106", "/2")
	book("cz0106/2").HasStatus(t, http.StatusOK).Has(t, `class="saved"`)
}
