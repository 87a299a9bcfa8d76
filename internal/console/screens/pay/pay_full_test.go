package pay

import (
	"fmt"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
)

// Each call for the limits reads all payouts of the order, so their number must not grow with those.
func TestFullOrderAsksForLimitsAFixedNumberOfTimes(t *testing.T) {
	t.Parallel()
	var calls atomic.Int64
	s := consoletest.NewSiteWith(t, nil, func(o *shell.Options) {
		next := o.API
		o.API = http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if strings.HasSuffix(r.URL.Path, "/limits") {
				calls.Add(1)
			}
			next.ServeHTTP(w, r)
		})
	})
	if err := s.Shop(t.Context()); err != nil {
		t.Fatal(err)
	}
	count := func(order string, payouts int) int64 {
		s.Publish(func(p *domain.Policy) { p.OrderCountMax, p.DuplicateMinutes = payouts, 0 })
		for i := range payouts {
			s.Pay(order, fmt.Sprintf("1.%02d", i))
		}
		b, before := s.UpToDate(apitest.Agent), calls.Load()
		b.Get(shell.Root+"/pay?order="+order).Has(t, consoletest.English("pay.impossible"))
		return calls.Load() - before
	}
	if few, many := count("o1", 2), count("o2", 3); many != few { // a phone gets five codes an hour
		t.Errorf("%d calls with 2 payouts, %d with 3", few, many)
	}
}
