package records

import (
	"net/url"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/internal/console/htmlform"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
)

func TestTypedOrderIsFoundByItsLastDigits(t *testing.T) {
	t.Parallel()
	s := consoletest.NewTypingShop(t)
	s.AllowTypedOrders()
	const typed, other, stored = "4123456789012347788", "4123456789012357788", "4123456789012367788"
	no := s.RequestOnTyped(typed, "lily", consoletest.FirstCard+", 林梅")
	for _, b := range []*consoletest.Browser{s.Amy, s.Wang} {
		b.Get(shell.Root+"/search?q=7788").Has(t, shell.PayoutAddress(no))
		b.Get(shell.Root+"/search?q=788").Lacks(t, shell.PayoutAddress(no))
		page := b.Get(shell.Root + "/pay?find=yes&order=7788")
		page.Has(t, "/pay?order="+typed)
		page.Lacks(t, `id="type-order"`, `id="missing"`)
	}
	s.Amy.Get(shell.Root+"/pay?find=yes&order="+typed).Has(t, `id="type-order"`)

	s.AddOrderWithoutAccount(stored, "emma")
	s.Amy.Get(shell.Root+"/pay?find=yes&order=7788").Has(t, "/pay?order="+typed, "/pay?order="+stored)
	s.RequestOnTyped(other, "mona", "6200000000000039, 孙丽")
	s.Amy.Get(shell.Root+"/search?q=7788").Has(t, "/search?q="+typed, "/search?q="+other, "/orders/"+stored)

	s.AddOrderWithoutAccount(typed, "lily")
	s.Amy.Get(shell.Root+"/pay?find=yes&order=47788").Has(t, `name="amount"`, `name="order" value="`+typed)
}

func TestCustomerIsNotOfferedAsANewOrder(t *testing.T) {
	t.Parallel()
	s := consoletest.NewTypingShop(t)
	s.AllowTypedOrders()
	for _, b := range []*consoletest.Browser{s.Amy, s.Wang} {
		for _, text := range []string{"13812340001", "138 1234 0001", "风吹茶香2019", "tb12345678", "nobody"} {
			page := b.Get(shell.Root + "/pay?find=yes&order=" + url.QueryEscape(text))
			page.Has(t, consoletest.English("pay.missing.customer"))
			if strings.Contains(page.HTML, consoletest.English("pay.missing")) || strings.Contains(page.HTML, "/edit/order") {
				t.Errorf("%q is offered as a new order", text)
			}
		}
		b.Get(shell.Root+"/pay?find=yes&order=4123456789012347788").Has(t, consoletest.English("pay.missing"))
	}
}

func TestWholeNumberOverrulesTheGuess(t *testing.T) {
	t.Parallel()
	s := consoletest.NewTypingShop(t)
	s.AllowTypedOrders()
	s.RequestOnTyped("11234", "lily", consoletest.FirstCard+", 林梅")
	for _, text := range []string{"dd202701060001", "13801060001", "订单1001", "1234"} {
		for b, offer := range map[*consoletest.Browser]string{s.Amy: `id="type-order"`, s.Wang: "/edit/order?new="} {
			guess := b.Get(shell.Root + "/pay?find=yes&order=" + url.QueryEscape(text))
			if strings.Contains(guess.HTML, offer) {
				t.Errorf("%q is offered at once", text)
			}
			b.Get(htmlform.Attribute(consoletest.ReadDocument(t, guess).Find("id", "whole"), "href")).Has(t, offer)
		}
	}
	for _, text := range []string{"nobody", "lily88@example.com"} {
		page := s.Amy.Get(shell.Root + "/pay?find=yes&whole=yes&order=" + url.QueryEscape(text))
		if strings.Contains(page.HTML, `id="whole"`) || strings.Contains(page.HTML, `id="type-order"`) {
			t.Errorf("%q can pass for an order number", text)
		}
	}
}

func TestRecordsFindWhatTheOtherBoxesFind(t *testing.T) {
	t.Parallel()
	s := consoletest.NewTypingShop(t)
	s.AllowTypedOrders()
	const typed, stored = "4123456789012347788", "4123456789012367788"
	no := s.RequestOnTyped(typed, "lily", consoletest.FirstCard+", 林梅")
	s.Amy.Get(shell.Root+"/records?search=7788").Has(t, shell.PayoutAddress(no))

	s.AddOrderWithoutAccount(stored, "emma")
	for _, b := range []*consoletest.Browser{s.Amy, s.Wang} {
		b.Get(shell.Root+"/records?search=7788").Has(t, "search="+typed, "search="+stored)
		b.Get(shell.Root+"/records?search=47788").Has(t, shell.PayoutAddress(no))
	}
	for _, stays := range []string{shell.Root + "/records?search=emm", shell.Root + "/records?search=emma"} {
		s.Wang.Expect(s.Wang.Get(stays), stays, "search="+stored)
	}
}

func TestFilteredRecordsKeepAWholeNumber(t *testing.T) {
	t.Parallel()
	s := consoletest.NewTypingShop(t)
	s.AllowTypedOrders()
	s.RequestOnTyped("7788", "lily", consoletest.FirstCard+", 林梅")
	s.AddOrderWithoutAccount("4123456789012367788", "emma")
	filtered := shell.Root + "/records?search=7788&status=PAID"
	s.Wang.Expect(s.Wang.Get(filtered), filtered, consoletest.English("records.none"))
}
