package console

import (
	"fmt"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/api/apitest"
)

func (s *clearingSite) uploadOrder(no, customer, total string) {
	s.must(nil, s.platform().PutOrder(s.t.Context(), no, types.OrderFacts{State: "completed", Customer: customer, Item: "明前龙井", Total: apitest.CNY(total)}))
}

// requestOnTyped requests 8.00 on an order of 128.00 that the agent types.
func (s *clearingSite) requestOnTyped(order, customer, account string) string {
	return s.send(types.PayoutRequest{
		OrderNo: order, Money: apitest.CNY("8.00"), Reason: "shipping", Payee: "bank:" + account,
		Order: &types.OrderFacts{Customer: customer, Total: apitest.CNY("128.00")},
	}, "AWAITING_APPROVAL")
}

func (s *clearingSite) addLongNumbers() {
	for i := range payMatches {
		s.addOrderWithoutAccount(fmt.Sprint(5123456789012342000+int64(i)), "somebody")
	}
}

func TestUploadChecksATypedOrder(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ customer, total, says, offers string }{
		{"lily", "128.00", english("todo.typed.agrees"), english("payment.less")},
		{"lily", "98.00", english("todo.typed.total", "typed", "¥128.00", "uploaded", "¥98.00"), english("payment.less")},
		{"emma", "128.00", "and the upload has e*", `value="reject"`},
	} {
		s := newTypingShop(t)
		s.recheckOrders()
		s.allowTypedOrders()
		no := s.requestOnTyped("7001", "lily", firstCard+", 林梅")
		s.wang.get(payoutAddress(no)).has(t, english("advice.ORDER_TYPED"))
		s.uploadOrder("7001", c.customer, c.total)
		for _, at := range []string{todoAddress, payoutAddress(no)} {
			page := s.wang.get(at)
			page.has(t, c.says, c.offers)
			page.lacks(t, english("advice.ORDER_TYPED"))
			agrees := c.customer == "lily" && c.total == "128.00"
			if strings.Contains(page.html, `class="main" name="do" value="approve"`) != agrees || strings.Contains(page.html, `class="flag"`) == agrees {
				t.Errorf("%s with %s and %s: only an order that agrees is routine", at, c.customer, c.total)
			}
		}
		if c.customer == "lily" {
			less := s.wang.pressOn(s.wang.get(payAgainAddress("7001", no)+"&less=yes"), "ask", "amount", "5")
			if readDocument(t, less).confirmation() != nil {
				s.wang.confirmed(less)
			}
			s.awaitStatus(no, "REJECTED")
		}
	}
}

func TestPayQuestionsAShortNumber(t *testing.T) {
	t.Parallel()
	s := newTypingShop(t)
	s.allowTypedOrders()
	s.amy.get(Root+"/pay?order=7788").lacks(t, `id="short-number"`)
	s.addLongNumbers()
	s.amy.get(Root+"/pay?order=7788").has(t, `id="short-number"`)
	s.amy.get(Root+"/pay?order=512345678901237788").has(t, english("pay.type.help"))
}

func TestEqualMasksAreNotShownAsADifference(t *testing.T) {
	t.Parallel()
	s := newTypingShop(t)
	s.recheckOrders()
	s.allowTypedOrders()
	s.requestOnTyped("7001", "lily", firstCard+", 林梅")
	s.uploadOrder("7001", "lucy", "128.00")
	page := s.wang.get(todoAddress)
	page.has(t, english(doubtPerson), english("todo.typed.hidden"))
	page.lacks(t, "and the upload has")
}
