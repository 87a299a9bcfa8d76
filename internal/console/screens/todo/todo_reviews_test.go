package todo

import (
	"fmt"
	"regexp"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
)

// expectReview checks that a payout's row is singled out with a text, or is in the day's line if that is "".
func expectReview(s *consoletest.ClearingSite, no, text string) {
	s.T.Helper()
	row := regexp.MustCompile(`(?s)<li([^>]*) data-payout="` + no + `">(.*?)</li>`).FindStringSubmatch(s.Wang.Get(shell.TodoAddress).HTML)
	if row == nil || strings.Contains(row[2], `value="review"`) == (text == "") || !strings.Contains(row[2], text) {
		s.T.Errorf("want %q in the review %q", text, row)
	}
}

func TestReviewOfAReplacement(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		attempts [][2]string // amount and holder, after 8.00 to 林梅
		want     string
	}{
		"another account": {[][2]string{{"8.00", "林梅"}}, ""},
		"another amount":  {[][2]string{{"9.00", "林梅"}}, consoletest.English("todo.review.amount", "money", "¥8.00")},
		"another holder":  {[][2]string{{"8.00", "赵磊"}}, "林**"},
		"in two steps":    {[][2]string{{"8.00", "赵磊"}, {"8.00", "赵磊"}}, "林**"},
	} {
		t.Run(name, func(t *testing.T) {
			s := consoletest.NewClearingSite(t)
			s.AddOrderWithoutAccount("t1", "lily")
			no := s.Send(consoletest.TypedRequest("t1", "8.00", "first", "林梅"), "PAID")
			for i, attempt := range c.attempts {
				s.GiveBack(no)
				q := consoletest.TypedRequest("t1", attempt[0], fmt.Sprint("next", i), attempt[1])
				q.Replaces = no
				no = s.Send(q, "PAID")
			}
			expectReview(s, no, c.want)
		})
	}
}

func TestReviewOfOneAccountOnSeveralOrders(t *testing.T) {
	t.Parallel()
	for named, want := range map[string]string{"lily": "", "l**": consoletest.English("todo.review.orders", "n", 1)} {
		s := consoletest.NewClearingSite(t)
		pay := func(order, amount string) string {
			s.AddOrderWithoutAccount(order, named)
			q := consoletest.TypedRequest(order, amount, "lin", "林梅")
			q.Customer = "lily"
			return s.Send(q, "PAID")
		}
		expectReview(s, pay("t1", "8.00"), "")
		expectReview(s, pay("t2", "9.00"), want)
	}
}

func TestReviewOfTheSameAmountTwice(t *testing.T) {
	t.Parallel()
	for amount, want := range map[string]string{"9.00": "", "8.00": consoletest.English("todo.review.twice")} {
		s := consoletest.NewClearingSite(t)
		s.AddOrderWithoutAccount("t1", "lily")
		first := s.Send(consoletest.TypedRequest("t1", "8.00", "lin", "林梅"), "PAID")
		q := consoletest.TypedRequest("t1", amount, "lin", "林梅")
		q.AdditionalTo = &[]string{first}
		expectReview(s, s.Send(q, "PAID"), want)
		expectReview(s, first, "")
	}
}

func TestRefundReminderIsDismissedUntilTheNextRefund(t *testing.T) {
	t.Parallel()
	s := consoletest.NewClearingSite(t)
	s.AddOrderWithoutAccount("t1", "lily")
	no := s.Send(consoletest.TypedRequest("t1", "8.00", "lin", "林梅"), "PAID")
	s.Must(s.Owner().Review(t.Context(), []string{no}))
	refund := func(amount string) consoletest.Shown {
		facts := types.OrderFacts{State: "completed", Customer: "lily", Total: apitest.CNY("300.00"), Refunded: new(apitest.CNY(amount))}
		s.Must(nil, s.Platform().PutOrder(t.Context(), "t1", facts))
		page := s.Wang.Get(shell.TodoAddress)
		page.Has(t, consoletest.English("todo.refund.why", "refunded", "¥"+amount, "compensated", "¥8.00"))
		return page
	}
	stale, current := refund("20.00"), refund("30.00")
	s.Wang.PressOn(stale, "review").Has(t, `name="refund_of"`)
	s.Wang.PressOn(current, "review").Lacks(t, `name="refund_of"`)
	refund("40.00")
	s.Audited(domain.RefundReviewed{})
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
			s := consoletest.NewClearingSite(t)
			s.AddOrderWithoutAccount("t1", "lily")
			if c.paid != "" {
				s.Send(consoletest.TypedRequest("t1", c.paid, "lin", "林梅"), "PAID")
			}
			s.Publish(func(p *domain.Policy) { *p = consoletest.WithAllowance() })
			request := consoletest.TypedRequest("t1", "100.00", "lin", "林梅")
			request.Reason = domain.ReasonPriceDifference
			no := s.Site.Ask(apitest.Agent, request).PayoutNo
			facts := types.OrderFacts{State: "completed", Customer: "lily", Total: apitest.CNY("300.00"), Refunded: new(apitest.CNY("20.00"))}
			s.Must(nil, s.Platform().PutOrder(t.Context(), "t1", facts))
			page := s.Wang.Get(shell.TodoAddress)
			page.Has(t, `value="approve"`, consoletest.English("pay.refunded")+" ¥20.00")
			page.Lacks(t, `name="refund_of"`)

			if c.decision == "approve" {
				s.Wang.PressOn(page, "approve")
			} else {
				s.Must(s.Owner().Reject(t.Context(), no, "refunded instead"))
			}
			page = s.UpToDate(apitest.Owner).Get(shell.TodoAddress)
			if c.compensated == "" {
				page.Lacks(t, `name="refund_of"`)
			} else {
				page.Has(t, consoletest.English("todo.refund.why", "refunded", "¥20.00", "compensated", c.compensated))
			}
		})
	}
}
