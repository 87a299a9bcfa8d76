package pay

import (
	"net/http"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/console/htmlform"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
)

func TestErrorsAreBesideTheirField(t *testing.T) {
	t.Parallel()
	s := consoletest.NewSite(t)
	b := s.BrowserAs(apitest.Owner)
	pay := func(pairs ...string) consoletest.Shown {
		return b.Post("/console/pay", append(pairs, "key", "k", "do", "ask", "order", "o1", "amount", "1.00", "reason", "shipping")...)
	}
	quota := func(pairs ...string) consoletest.Shown {
		return b.Post("/console/team/amy", append(pairs, "key", "q", "do", "quota", htmlform.FormField, "quota")...)
	}
	for field, page := range map[string]consoletest.Shown{
		"amount":     pay("amount", "ten"),
		"reason":     pay("reason", ""),
		"payee":      pay("payee_kind", "bank", "payee", "DE89370400440532013009"),
		"payee_kind": pay("payee", "622202666"),
		"order":      b.Get("/console/pay?order=none"),
		"most":       b.Get("/console/records?least=1&most=x"),
		"per_payout": quota("per_payout", "100.01", "daily", "100"),
		"daily":      quota("daily", "100.01", "monthly", "100"),
		"monthly":    quota("daily", "100", "monthly", "1.234"),
	} {
		if consoletest.FieldErrorOf(t, page, field) == "" || page.Status < http.StatusBadRequest {
			t.Errorf("%s has no error of its own; status %d: %s", field, page.Status, consoletest.ErrorsOn(t, page))
		}
	}
	if page := quota("per_payout", "100", "daily", "100"); page.Status != http.StatusOK || !strings.Contains(page.HTML, `class="saved"`) {
		t.Errorf("equal limits are not saved: status %d: %s", page.Status, consoletest.ErrorsOn(t, page))
	}
	if strings.Contains(b.Get("/console/team/amy").HTML, `class="saved"`) {
		t.Error("the confirmation is shown twice")
	}
}
