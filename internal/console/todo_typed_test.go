package console

import (
	"fmt"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/api/apitest"
)

// UploadOrder stores a completed order.
func (s *ClearingSite) UploadOrder(no, customer, total string) {
	s.Must(nil, s.Platform().PutOrder(s.T.Context(), no, types.OrderFacts{State: "completed", Customer: customer, Item: "明前龙井", Total: apitest.CNY(total)}))
}

// RequestOnTyped requests 8.00 on an order of 128.00 that the agent types.
func (s *ClearingSite) RequestOnTyped(order, customer, account string) string {
	return s.Send(types.PayoutRequest{
		OrderNo: order, Money: apitest.CNY("8.00"), Reason: "shipping", Payee: "bank:" + account,
		Order: &types.OrderFacts{Customer: customer, Total: apitest.CNY("128.00")},
	}, "AWAITING_APPROVAL")
}

// AddLongNumbers stores as many similar orders as Pay lists.
func (s *ClearingSite) AddLongNumbers() {
	for i := range PayMatches {
		s.AddOrderWithoutAccount(fmt.Sprint(5123456789012342000+int64(i)), "somebody")
	}
}

func TestUploadChecksATypedOrder(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ customer, total, says, offers string }{
		{"lily", "128.00", English("todo.typed.agrees"), English("payment.less")},
		{"lily", "98.00", English("todo.typed.total", "typed", "¥128.00", "uploaded", "¥98.00"), English("payment.less")},
		{"emma", "128.00", "and the upload has e*", `value="reject"`},
	} {
		s := NewTypingShop(t)
		s.RecheckOrders()
		s.AllowTypedOrders()
		no := s.RequestOnTyped("7001", "lily", FirstCard+", 林梅")
		s.Wang.Get(PayoutAddress(no)).Has(t, English("advice.ORDER_TYPED"))
		s.UploadOrder("7001", c.customer, c.total)
		for _, at := range []string{TodoAddress, PayoutAddress(no)} {
			page := s.Wang.Get(at)
			page.Has(t, c.says, c.offers)
			page.Lacks(t, English("advice.ORDER_TYPED"))
			agrees := c.customer == "lily" && c.total == "128.00"
			if strings.Contains(page.HTML, `class="main" name="do" value="approve"`) != agrees || strings.Contains(page.HTML, `class="flag"`) == agrees {
				t.Errorf("%s with %s and %s: only an order that agrees is routine", at, c.customer, c.total)
			}
		}
		if c.customer == "lily" {
			less := s.Wang.PressOn(s.Wang.Get(PayAgainAddress("7001", no)+"&less=yes"), "ask", "amount", "5")
			if ReadDocument(t, less).Confirmation() != nil {
				s.Wang.Confirmed(less)
			}
			s.AwaitStatus(no, "REJECTED")
		}
	}
}

func TestPayQuestionsAShortNumber(t *testing.T) {
	t.Parallel()
	s := NewTypingShop(t)
	s.AllowTypedOrders()
	s.Amy.Get(Root+"/pay?order=7788").Lacks(t, `id="short-number"`)
	s.AddLongNumbers()
	s.Amy.Get(Root+"/pay?order=7788").Has(t, `id="short-number"`)
	s.Amy.Get(Root+"/pay?order=512345678901237788").Has(t, English("pay.type.help"))
}

func TestEqualMasksAreNotShownAsADifference(t *testing.T) {
	t.Parallel()
	s := NewTypingShop(t)
	s.RecheckOrders()
	s.AllowTypedOrders()
	s.RequestOnTyped("7001", "lily", FirstCard+", 林梅")
	s.UploadOrder("7001", "lucy", "128.00")
	page := s.Wang.Get(TodoAddress)
	page.Has(t, English("todo.doubt.person"), English("todo.typed.hidden"))
	page.Lacks(t, "and the upload has")
}
