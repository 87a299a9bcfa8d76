package console

import (
	"fmt"
	"regexp"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/apitest"
)

// expectReview checks that a payout's row is singled out with a text, or is in the day's line if that is "".
func expectReview(s *clearingSite, no, text string) {
	s.t.Helper()
	row := regexp.MustCompile(`(?s)<li([^>]*) data-payout="` + no + `">(.*?)</li>`).FindStringSubmatch(s.wang.get(todoAddress).html)
	if row == nil || strings.Contains(row[2], `value="review"`) == (text == "") || !strings.Contains(row[2], text) {
		s.t.Errorf("want %q in the review %q", text, row)
	}
}

func typedRequest(order, amount, account, holder string) types.PayoutRequest {
	return types.PayoutRequest{OrderNo: order, Money: apitest.CNY(amount), Reason: "shipping", Payee: "alipay:" + account + "@example.com, " + holder}
}

func TestReviewOfAReplacement(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		attempts [][2]string // amount and holder, after 8.00 to 林梅
		want     string
	}{
		"another account": {[][2]string{{"8.00", "林梅"}}, ""},
		"another amount":  {[][2]string{{"9.00", "林梅"}}, english("todo.review.amount", "money", "¥8.00")},
		"another holder":  {[][2]string{{"8.00", "赵磊"}}, "林**"},
		"in two steps":    {[][2]string{{"8.00", "赵磊"}, {"8.00", "赵磊"}}, "林**"},
	} {
		t.Run(name, func(t *testing.T) {
			s := newClearingSite(t)
			s.addOrderWithoutAccount("t1", "lily")
			no := s.send(typedRequest("t1", "8.00", "first", "林梅"), "PAID")
			for i, attempt := range c.attempts {
				s.giveBack(no)
				q := typedRequest("t1", attempt[0], fmt.Sprint("next", i), attempt[1])
				q.Replaces = no
				no = s.send(q, "PAID")
			}
			expectReview(s, no, c.want)
		})
	}
}

func TestReviewOfOneAccountOnSeveralOrders(t *testing.T) {
	t.Parallel()
	for named, want := range map[string]string{"lily": "", "l**": english("todo.review.orders", "n", 1)} {
		s := newClearingSite(t)
		pay := func(order, amount string) string {
			s.addOrderWithoutAccount(order, named)
			q := typedRequest(order, amount, "lin", "林梅")
			q.Customer = "lily"
			return s.send(q, "PAID")
		}
		expectReview(s, pay("t1", "8.00"), "")
		expectReview(s, pay("t2", "9.00"), want)
	}
}

func TestReviewOfTheSameAmountTwice(t *testing.T) {
	t.Parallel()
	for amount, want := range map[string]string{"9.00": "", "8.00": english("todo.review.twice")} {
		s := newClearingSite(t)
		s.addOrderWithoutAccount("t1", "lily")
		first := s.send(typedRequest("t1", "8.00", "lin", "林梅"), "PAID")
		q := typedRequest("t1", amount, "lin", "林梅")
		q.AdditionalTo = &[]string{first}
		expectReview(s, s.send(q, "PAID"), want)
		expectReview(s, first, "")
	}
}

func TestRefundReminderIsDismissedUntilTheNextRefund(t *testing.T) {
	t.Parallel()
	s := newClearingSite(t)
	s.addOrderWithoutAccount("t1", "lily")
	no := s.send(typedRequest("t1", "8.00", "lin", "林梅"), "PAID")
	s.must(s.owner().Review(t.Context(), []string{no}))
	refund := func(amount string) shown {
		facts := types.OrderFacts{State: "completed", Customer: "lily", Total: apitest.CNY("300.00"), Refunded: new(apitest.CNY(amount))}
		s.must(nil, s.platform().PutOrder(t.Context(), "t1", facts))
		page := s.wang.get(todoAddress)
		page.has(t, english("todo.refund.why", "refunded", "¥"+amount, "compensated", "¥8.00"))
		return page
	}
	stale, current := refund("20.00"), refund("30.00")
	s.wang.pressOn(stale, "review").has(t, `name="refund_of"`)
	s.wang.pressOn(current, "review").lacks(t, `name="refund_of"`)
	refund("40.00")
	s.audited(domain.RefundReviewed{})
}

func TestRefundReminderFollowsTheApproval(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct{ paid, decision, compensated string }{
		"rejected":                 {"", "reject", ""},
		"rejected beside a payout": {"8.00", "reject", "¥8.00"},
		"approved":                 {"", "approve", "¥100.00"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newClearingSite(t)
			s.addOrderWithoutAccount("t1", "lily")
			if c.paid != "" {
				s.send(typedRequest("t1", c.paid, "lin", "林梅"), "PAID")
			}
			s.publish(func(p *domain.Policy) { *p = withAllowance() })
			request := typedRequest("t1", "100.00", "lin", "林梅")
			request.Reason = domain.ReasonPriceDifference
			no := s.site.ask(apitest.Agent, request).PayoutNo
			facts := types.OrderFacts{State: "completed", Customer: "lily", Total: apitest.CNY("300.00"), Refunded: new(apitest.CNY("20.00"))}
			s.must(nil, s.platform().PutOrder(t.Context(), "t1", facts))
			page := s.wang.get(todoAddress)
			page.has(t, `value="approve"`, english("pay.refunded")+" ¥20.00")
			page.lacks(t, `name="refund_of"`)

			if c.decision == "approve" {
				s.wang.pressOn(page, "approve")
			} else {
				s.must(s.owner().Reject(t.Context(), no, "refunded instead"))
			}
			page = s.upToDate(apitest.Owner).get(todoAddress)
			if c.compensated == "" {
				page.lacks(t, `name="refund_of"`)
			} else {
				page.has(t, english("todo.refund.why", "refunded", "¥20.00", "compensated", c.compensated))
			}
		})
	}
}
