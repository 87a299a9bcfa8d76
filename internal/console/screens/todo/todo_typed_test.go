package todo

import (
	"strings"
	"testing"

	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
)

func TestUploadChecksATypedOrder(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ customer, total, says, offers string }{
		{"lily", "128.00", consoletest.English("todo.typed.agrees"), consoletest.English("payment.less")},
		{"lily", "98.00", consoletest.English("todo.typed.total", "typed", "¥128.00", "uploaded", "¥98.00"), consoletest.English("payment.less")},
		{"emma", "128.00", "and the upload has e*", `value="reject"`},
	} {
		s := consoletest.NewTypingShop(t)
		s.RecheckOrders()
		s.AllowTypedOrders()
		no := s.RequestOnTyped("7001", "lily", consoletest.FirstCard+", 林梅")
		s.Wang.Get(shell.PayoutAddress(no)).Has(t, consoletest.English("advice.ORDER_TYPED"))
		s.UploadOrder("7001", c.customer, c.total)
		for _, at := range []string{shell.TodoAddress, shell.PayoutAddress(no)} {
			page := s.Wang.Get(at)
			page.Has(t, c.says, c.offers)
			page.Lacks(t, consoletest.English("advice.ORDER_TYPED"))
			agrees := c.customer == "lily" && c.total == "128.00"
			if strings.Contains(page.HTML, `class="main" name="do" value="approve"`) != agrees || strings.Contains(page.HTML, `class="flag"`) == agrees {
				t.Errorf("%s with %s and %s: only an order that agrees is routine", at, c.customer, c.total)
			}
		}
		if c.customer == "lily" {
			less := s.Wang.PressOn(s.Wang.Get(parts.PayAgainAddress("7001", no)+"&less=yes"), "ask", "amount", "5")
			if consoletest.ReadDocument(t, less).Confirmation() != nil {
				s.Wang.Confirmed(less)
			}
			s.AwaitStatus(no, "REJECTED")
		}
	}
}

func TestPayQuestionsAShortNumber(t *testing.T) {
	t.Parallel()
	s := consoletest.NewTypingShop(t)
	s.AllowTypedOrders()
	s.Amy.Get(shell.Root+"/pay?order=7788").Lacks(t, `id="short-number"`)
	s.AddLongNumbers()
	s.Amy.Get(shell.Root+"/pay?order=7788").Has(t, `id="short-number"`)
	s.Amy.Get(shell.Root+"/pay?order=512345678901237788").Has(t, consoletest.English("pay.type.help"))
}

func TestEqualMasksAreNotShownAsADifference(t *testing.T) {
	t.Parallel()
	s := consoletest.NewTypingShop(t)
	s.RecheckOrders()
	s.AllowTypedOrders()
	s.RequestOnTyped("7001", "lily", consoletest.FirstCard+", 林梅")
	s.UploadOrder("7001", "lucy", "128.00")
	page := s.Wang.Get(shell.TodoAddress)
	page.Has(t, consoletest.English("todo.doubt.person"), consoletest.English("todo.typed.hidden"))
	page.Lacks(t, "and the upload has")
}
