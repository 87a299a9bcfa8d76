package todo

import (
	"fmt"
	"html"
	"regexp"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
)

// requestBatch has the agent request payouts of 60.00, which all need approval, on the orders b1, b2 and so on.
func requestBatch(s *consoletest.ClearingSite, n int) (numbers []string) {
	s.T.Helper()
	var rows []types.BatchRequest
	for i := range n {
		order := fmt.Sprint("b", i+1)
		s.Must(nil, s.Platform().PutOrder(s.T.Context(), order, types.OrderFacts{State: "completed", Customer: "buyer-" + order, Payee: fmt.Sprintf("bank:62000000000001%02d, 林梅", i), Total: apitest.CNY("150.00")}))
		rows = append(rows, types.BatchRequest{PayoutRequest: types.PayoutRequest{OrderNo: order, Money: apitest.CNY("60.00"), Reason: "price_difference", Entry: "batch"}})
	}
	return sendBatch(s, rows)
}

// sendBatch requests payouts as the agent, and enters their code.
func sendBatch(s *consoletest.ClearingSite, rows []types.BatchRequest) (numbers []string) {
	s.T.Helper()
	amy := s.As(apitest.Agent).Merchant("m1")
	asked, err := amy.Batch(s.T.Context(), rows)
	s.Must(nil, err)
	stands, err := amy.BatchStands(s.T.Context(), asked.Key, len(rows))
	s.Must(nil, err)
	var awaitCode []string
	for _, p := range stands.Payouts {
		numbers = append(numbers, p.PayoutNo)
		if p.Status == "AWAITING_SMS" {
			awaitCode = append(awaitCode, p.PayoutNo)
		}
	}
	if awaitCode != nil { // an earlier code may cover them
		code, err := s.Code(s.T.Context(), awaitCode[0])
		s.Must(nil, err)
		s.Must(amy.ConfirmAll(s.T.Context(), awaitCode, code))
	}
	return numbers
}

func TestBatchIsOneRow(t *testing.T) {
	t.Parallel()
	s := consoletest.NewTypingShop(t)
	numbers := requestBatch(s, 11)
	page := s.Wang.Get(shell.TodoAddress)
	page.Has(t, consoletest.English("todo.batch", "n", 11), "¥660.00")
	page.Lacks(t, `value="approve"`)
	form := []string{"key", client.NewKey(), "merchant", "m1", "do", "approve_batch"}
	for i, box := range regexp.MustCompile(`name="ticked" value="([^"]+)"`).FindAllStringSubmatch(page.HTML, -1) {
		if !strings.HasPrefix(box[1], numbers[i]) {
			t.Fatalf("row %d is %s, want %s", i+1, box[1], numbers[i])
		}
		if i != 0 { // the first is left out
			form = append(form, "ticked", html.UnescapeString(box[1]))
		}
	}
	refunded := types.OrderFacts{State: "completed", Customer: "buyer-b2", Payee: "bank:6200000000000101, 林梅", Total: apitest.CNY("150.00"), Refunded: new(apitest.CNY("10.00"))}
	s.Must(nil, s.Platform().PutOrder(t.Context(), "b2", refunded))
	s.Wang.Post(shell.TodoAddress, form...).Has(t, consoletest.English("todo.batch.changed", "n", 1))
	for i, no := range numbers {
		want := "PAID"
		if i < 2 {
			want = "AWAITING_APPROVAL"
		}
		poll.Until(t, fmt.Sprint("row ", i+1, " is ", want), func() bool { return s.Payout(no).Status == want })
	}
	if singles := strings.Count(s.Wang.Get(shell.TodoAddress).HTML, `value="approve"`); singles != 2 {
		t.Errorf("%d payouts are left to approve", singles)
	}
}

func TestTellingTheCustomerEndsTheRow(t *testing.T) {
	t.Parallel()
	s := consoletest.NewTypingShop(t)
	numbers := requestBatch(s, 2)
	s.Must(s.Owner().Approve(t.Context(), numbers[0], ""))
	poll.Until(t, "it is paid", func() bool { return s.Payout(numbers[0]).Status == "PAID" })
	phone := s.UpToDate(apitest.Agent)
	phone.Get(shell.TodoAddress).Has(t, consoletest.English("todo.next.tell"))
	s.Wang.Get(shell.PayoutAddress(numbers[0])).Lacks(t, `id="informed"`)
	s.Amy.PressOn(s.Amy.Get(shell.PayoutAddress(numbers[0])), "informed").Lacks(t, consoletest.English("todo.next.tell"))
	s.UpToDate(apitest.Agent).Get(shell.TodoAddress).Lacks(t, consoletest.English("todo.next.tell"))
	s.Amy.Get(shell.PayoutAddress(numbers[0])).Lacks(t, `id="informed"`)
}

func TestBatchIsRejectedAsTicked(t *testing.T) {
	t.Parallel()
	s := consoletest.NewTypingShop(t)
	numbers := requestBatch(s, 3)
	question := s.Wang.Act(shell.TodoAddress, "reject_batch", "ticked", numbers[0], "ticked", numbers[1], "why", "the wrong week")
	question.Has(t, "¥120.00")
	for range 2 { // a double click
		s.Wang.Confirmed(question).Has(t, consoletest.English("saved.todo.reject_batch"))
	}
	for i, want := range []string{"REJECTED", "REJECTED", "AWAITING_APPROVAL"} {
		if got := s.Payout(numbers[i]).Status; got != want {
			t.Errorf("row %d is %s, want %s", i+1, got, want)
		}
	}
	s.UpToDate(apitest.Agent).Get(shell.TodoAddress).Has(t, "the wrong week", `data-copy="b1"`)
	s.Must(s.Owner().Approve(t.Context(), numbers[2], ""))
	s.Wang.Act(shell.TodoAddress, "reject_batch", "ticked", numbers[2]).Has(t, `class="problem"`)
}

func TestRejectingABatchReportsAColleaguesApproval(t *testing.T) {
	t.Parallel()
	s := consoletest.NewTypingShop(t)
	numbers := requestBatch(s, 2)
	s.Must(s.Owner().Approve(t.Context(), numbers[0], ""))
	page := s.Wang.Confirmed(s.Wang.Act(shell.TodoAddress, "reject_batch", "ticked", numbers[0], "ticked", numbers[1]))
	page.Has(t, `class="problem"`, numbers[0])
	if got := s.Payout(numbers[1]).Status; got != "REJECTED" {
		t.Errorf("the waiting payout is %s", got)
	}
}

func TestBatchHidesNoSharedHolder(t *testing.T) {
	t.Parallel()
	s := consoletest.NewTypingShop(t)
	var rows []types.BatchRequest
	for i, holder := range []string{"张伟", "张伟", "王芳", "孙丽"} {
		order := fmt.Sprint("b", i)
		s.AddOrderWithoutAccount(order, "buyer-"+order)
		rows = append(rows, types.BatchRequest{PayoutRequest: types.PayoutRequest{
			OrderNo: order, Money: apitest.CNY("60.00"), Reason: "quality", Entry: "batch", Payee: fmt.Sprintf("bank:62000000000001%02d, %s", i, holder),
		}})
	}
	sendBatch(s, rows)
	page := s.Wang.Get(shell.TodoAddress)
	page.Has(t, consoletest.English("todo.batch", "n", 2))
	for _, words := range []string{consoletest.English("todo.same_holder", "n", 1), consoletest.English("todo.doubt.person")} {
		if n := strings.Count(page.HTML, words); n != 2 {
			t.Errorf("%d rows say %q", n, words)
		}
	}
}

func TestApprovingABatchReportsAColleaguesRejection(t *testing.T) {
	t.Parallel()
	s := consoletest.NewTypingShop(t)
	numbers := requestBatch(s, 2)
	page := s.Wang.Get(shell.TodoAddress)
	s.Must(s.Owner().Reject(t.Context(), numbers[0], "too much"))
	s.Wang.PressOn(page, "approve_batch").Has(t, consoletest.English("todo.batch.changed", "n", 1))
}
