package uploads

import (
	"strings"
	"testing"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
)

func TestUploadWithoutAccountsSuggestsTypingThem(t *testing.T) {
	t.Parallel()
	const without = "order_no,total,customer_account\nu1,80.00,bea\n"
	const with = "order_no,total,customer_account,payee\nu2,80.00,bea,alipay:bea@example.com\n"
	s := consoletest.NewSite(t)
	for _, c := range []struct {
		source, file string
		want         bool
	}{{domain.PayeeSourceOrder, without, true}, {domain.PayeeSourceOrder, with, false}, {domain.PayeeSourceTyped, without, false}} {
		s.Publish(func(p *domain.Policy) { p.PayeeSource = c.source })
		b := s.UpToDate(apitest.Platform)
		page := b.PressOn(b.Upload("/upload/orders", "orders.csv", []byte(c.file)), "import")
		page.Has(t, `id="uploaded"`)
		if got := strings.Contains(page.HTML, `id="no-accounts"`); got != c.want {
			t.Errorf("paying to %s accounts, after %q: suggestion %t", c.source, c.file, got)
		}
	}
}
