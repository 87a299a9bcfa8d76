package console

import (
	"net/http"
	"testing"
)

// A single shop books each kind of entry, clicks twice, and enters the reference again on a new form.
func TestRepeatedReferenceSaysThatNothingWasBooked(t *testing.T) {
	t.Parallel()
	s := newClearingSite(t)
	const wallet = Root + "/wallet?book=yes"
	for _, entry := range []struct{ address, action, reference string }{
		{wallet, "credit", "in"}, {wallet, "debit", "out"}, {wallet, "reverse", "in"}, {wallet, "owe", "bill"}, {Root + "/finance", "adjust", "fee"},
	} {
		ask := func() shown {
			return s.wang.pressOn(s.wang.get(entry.address), entry.action, "amount", "5", "reference", entry.reference, "category", "fee")
		}
		asked := ask()
		for range 2 {
			s.wang.confirmed(asked).hasStatus(t, http.StatusOK).has(t, `class="saved"`)
		}
		again := s.wang.confirmed(ask()).hasStatus(t, http.StatusUnprocessableEntity)
		again.has(t, english("wallet.booked_before", "day", s.today()))
	}

	stale := s.wang.get(wallet)
	s.wang.confirmed(s.wang.pressOn(s.wang.get(wallet), "clear", "reference", "paid")).hasStatus(t, http.StatusOK)
	s.wang.pressOn(stale, "clear", "reference", "other").has(t, english("wallet.clear.none"))
	s.wang.confirmed(s.wang.pressOn(s.wang.get(wallet), "owe", "amount", "7", "reference", "bill-2"))
	s.wang.confirmed(s.wang.pressOn(s.wang.get(wallet), "clear", "reference", "paid")).has(t, english("wallet.booked_before", "day", s.today()))
	if m, err := s.platform().Get(t.Context()); err != nil || m.Arrears.Amount != "7.00" {
		t.Errorf("arrears: %+v, %v", m.Arrears, err)
	}
}

func TestTopUpInAnotherCaseIsRefused(t *testing.T) {
	t.Parallel()
	s := newClearingSite(t)
	book := func(reference string) shown {
		return s.wang.confirmed(s.wang.pressOn(s.wang.get(Root+"/wallet?book=credit"), "credit", "amount", "5", "reference", reference))
	}
	book("CZ0106").hasStatus(t, http.StatusOK)
	book("cz0106").hasStatus(t, http.StatusUnprocessableEntity).has(t, "write CZ0106", "/2")
	book("cz0106/2").hasStatus(t, http.StatusOK).has(t, `class="saved"`)
}
