package shell

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/internal/console/display"
)

// Previous leads back through the pages that Next led to, as far as the address remembers them.
func TestPreviousPage(t *testing.T) {
	t.Parallel()
	pagerAt := func(address, next string) (*display.Pager, string) {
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
