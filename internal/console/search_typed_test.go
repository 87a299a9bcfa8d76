package console

import (
	"net/url"
	"strings"
	"testing"
)

func TestTypedOrderIsFoundByItsLastDigits(t *testing.T) {
	t.Parallel()
	s := newTypingShop(t)
	s.allowTypedOrders()
	const typed, other, stored = "4123456789012347788", "4123456789012357788", "4123456789012367788"
	no := s.requestOnTyped(typed, "lily", firstCard+", 林梅")
	for _, b := range []*browser{s.amy, s.wang} {
		b.get(Root+"/search?q=7788").has(t, payoutAddress(no))
		b.get(Root+"/search?q=788").lacks(t, payoutAddress(no))
		page := b.get(Root + "/pay?find=yes&order=7788")
		page.has(t, "/pay?order="+typed)
		page.lacks(t, `id="type-order"`, `id="missing"`)
	}
	s.amy.get(Root+"/pay?find=yes&order="+typed).has(t, `id="type-order"`)

	s.addOrderWithoutAccount(stored, "emma")
	s.amy.get(Root+"/pay?find=yes&order=7788").has(t, "/pay?order="+typed, "/pay?order="+stored)
	s.requestOnTyped(other, "mona", "6200000000000039, 孙丽")
	s.amy.get(Root+"/search?q=7788").has(t, "/search?q="+typed, "/search?q="+other, "/orders/"+stored)

	s.addOrderWithoutAccount(typed, "lily")
	s.amy.get(Root+"/pay?find=yes&order=47788").has(t, `name="amount"`, `name="order" value="`+typed)
}

func TestCustomerIsNotOfferedAsANewOrder(t *testing.T) {
	t.Parallel()
	s := newTypingShop(t)
	s.allowTypedOrders()
	for _, b := range []*browser{s.amy, s.wang} {
		for _, text := range []string{"13812340001", "138 1234 0001", "风吹茶香2019", "tb12345678", "nobody"} {
			page := b.get(Root + "/pay?find=yes&order=" + url.QueryEscape(text))
			page.has(t, english("pay.missing.customer"))
			if strings.Contains(page.html, english("pay.missing")) || strings.Contains(page.html, "/edit/order") {
				t.Errorf("%q is offered as a new order", text)
			}
		}
		b.get(Root+"/pay?find=yes&order=4123456789012347788").has(t, english("pay.missing"))
	}
}

func TestWholeNumberOverrulesTheGuess(t *testing.T) {
	t.Parallel()
	s := newTypingShop(t)
	s.allowTypedOrders()
	s.requestOnTyped("11234", "lily", firstCard+", 林梅")
	for _, text := range []string{"dd202701060001", "13801060001", "订单1001", "1234"} {
		for b, offer := range map[*browser]string{s.amy: `id="type-order"`, s.wang: "/edit/order?new="} {
			guess := b.get(Root + "/pay?find=yes&order=" + url.QueryEscape(text))
			if strings.Contains(guess.html, offer) {
				t.Errorf("%q is offered at once", text)
			}
			b.get(attribute(readDocument(t, guess).find("id", "whole"), "href")).has(t, offer)
		}
	}
	for _, text := range []string{"nobody", "lily88@example.com"} {
		page := s.amy.get(Root + "/pay?find=yes&whole=yes&order=" + url.QueryEscape(text))
		if strings.Contains(page.html, `id="whole"`) || strings.Contains(page.html, `id="type-order"`) {
			t.Errorf("%q can pass for an order number", text)
		}
	}
}

func TestRecordsFindWhatTheOtherBoxesFind(t *testing.T) {
	t.Parallel()
	s := newTypingShop(t)
	s.allowTypedOrders()
	const typed, stored = "4123456789012347788", "4123456789012367788"
	no := s.requestOnTyped(typed, "lily", firstCard+", 林梅")
	s.amy.get(Root+"/records?search=7788").has(t, payoutAddress(no))

	s.addOrderWithoutAccount(stored, "emma")
	for _, b := range []*browser{s.amy, s.wang} {
		b.get(Root+"/records?search=7788").has(t, "search="+typed, "search="+stored)
		b.get(Root+"/records?search=47788").has(t, payoutAddress(no))
	}
	guess := Root + "/records?search=emm"
	s.wang.expect(s.wang.get(guess), guess, "search="+stored)
}

func TestFilteredRecordsKeepAWholeNumber(t *testing.T) {
	t.Parallel()
	s := newTypingShop(t)
	s.allowTypedOrders()
	s.requestOnTyped("7788", "lily", firstCard+", 林梅")
	s.addOrderWithoutAccount("4123456789012367788", "emma")
	filtered := Root + "/records?search=7788&status=PAID"
	s.wang.expect(s.wang.get(filtered), filtered, english("records.none"))
}
