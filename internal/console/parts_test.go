package console

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/internal/api/apitest"
)

// FieldErrorOf is the message beside a field; "" if there is none, or if the page has the box of errors as well.
func FieldErrorOf(t *testing.T, page Shown, name string) string {
	t.Helper()
	d := ReadDocument(t, page)
	field := d.Find("aria-invalid", "true")
	if field == nil || Attribute(field, "name") != name || d.Find("class", "problem") != nil {
		return ""
	}
	return TextOf(d.Find("id", Attribute(field, "aria-describedby")))
}

func TestErrorsAreBesideTheirField(t *testing.T) {
	t.Parallel()
	s := NewSite(t)
	b := s.BrowserAs(apitest.Owner)
	pay := func(pairs ...string) Shown {
		return b.Post("/console/pay", append(pairs, "key", "k", "do", "ask", "order", "o1", "amount", "1.00", "reason", "shipping")...)
	}
	quota := func(pairs ...string) Shown {
		return b.Post("/console/team/amy", append(pairs, "key", "q", "do", "quota", FormField, "quota")...)
	}
	for field, page := range map[string]Shown{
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
		if FieldErrorOf(t, page, field) == "" || page.Status < http.StatusBadRequest {
			t.Errorf("%s has no error of its own; status %d: %s", field, page.Status, ErrorsOn(t, page))
		}
	}
	if page := quota("per_payout", "100", "daily", "100"); page.Status != http.StatusOK || !strings.Contains(page.HTML, `class="saved"`) {
		t.Errorf("equal limits are not saved: status %d: %s", page.Status, ErrorsOn(t, page))
	}
	if strings.Contains(b.Get("/console/team/amy").HTML, `class="saved"`) {
		t.Error("the confirmation is shown twice")
	}
}

// Previous leads back through the pages that Next led to, as far as the address remembers them.
func TestPreviousPage(t *testing.T) {
	t.Parallel()
	pagerAt := func(address, next string) (*Pager, string) {
		v := &Visit{Request: httptest.NewRequest(http.MethodGet, address, nil)}
		return v.NewPager(next), v.URL.Query().Get("cursor") + v.URL.Query().Get("status")
	}
	for _, pages := range []int{3, pagesBack + 5} {
		address := "/list?status=PAID"
		for n := 1; n <= pages; n++ {
			p, _ := pagerAt(address, fmt.Sprint(n))
			address = p.Next
		}
		for n := pages; ; n-- {
			p, got := pagerAt(address, "x")
			if want := strings.TrimPrefix(fmt.Sprint(n), "0") + "PAID"; got != want {
				t.Fatalf("%s is page %q, want %q", address, got, want)
			}
			if address = p.Previous; address == "" {
				if n != max(pages-pagesBack, 0) {
					t.Errorf("going back from page %d ends at page %d", pages, n)
				}
				break
			}
		}
	}
}
