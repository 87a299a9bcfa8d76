package todo

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
)

// fillToDo leaves twelve rows for the owner to decide, and returns two of the four risky payouts. The others are
// on typed orders that the upload contradicts.
func fillToDo(s *consoletest.ClearingSite) (twice, stranger string) {
	s.RecheckOrders()
	s.AllowTypedOrders()
	names := []string{"林梅", "张伟", "孙丽", "王芳", "陈静", "刘洋", "赵敏", "周杰", "吴桐", "郑爽", "何平", "高远"}
	order := func(i int) string { return fmt.Sprint("41283746773550013", 10+i) }
	customer := func(i int) string { return fmt.Sprint("山间小鹿", i) }
	account := func(i int) string { return fmt.Sprintf("62000000000003%02d, %s", i, names[i]) }
	request := func(i int, amount string) types.PayoutRequest {
		s.UploadOrder(order(i), customer(i), "399.00")
		return types.PayoutRequest{OrderNo: order(i), Money: apitest.CNY(amount), Reason: "quality", Payee: "bank:" + account(i)}
	}
	for i := range 5 {
		s.Send(request(i, fmt.Sprint(55+i, ".00")), "AWAITING_APPROVAL")
	}
	paid := s.Send(request(5, "30.00"), "PAID")
	again := request(5, "28.00")
	again.AdditionalTo = &[]string{paid}
	twice = s.Send(again, "AWAITING_APPROVAL")
	pasted := request(6, "12.00")
	other := request(11, "5.00")
	pasted.Payee = other.Payee
	s.Must(s.Owner().Review(s.T.Context(), []string{paid, s.Send(other, "PAID")}))
	stranger = s.Send(pasted, "AWAITING_APPROVAL")
	for i := 7; i < 11; i++ {
		s.RequestOnTyped(order(i), customer(i), account(i))
	}
	s.UploadOrder(order(8), customer(8), "128.00")
	s.UploadOrder(order(9), customer(9), "98.00")
	s.Must(nil, s.Platform().PutOrder(s.T.Context(), order(10), types.OrderFacts{State: "cancelled", Customer: customer(10), Total: apitest.CNY("128.00")}))
	requestBatch(s, 3)
	return twice, stranger
}

func TestOnlyDoubtsStandOut(t *testing.T) {
	t.Parallel()
	s := consoletest.NewTypingShop(t)
	twice, stranger := fillToDo(s)
	_, list, _ := strings.Cut(s.Wang.Get(shell.TodoAddress).HTML, `class="task-rows"`)
	list, _, _ = strings.Cut(list, "</ul>")
	rows := strings.Split(list, "<li")[1:]
	if len(rows) != 12 {
		t.Fatalf("To do has %d rows", len(rows))
	}
	for i, row := range rows {
		risky, blocked := i < 4, strings.Contains(row, "Cannot be approved: ")
		if strings.Contains(row, `class="flag"`) != risky || strings.Contains(row, `class="main"`) == (risky || blocked) {
			t.Errorf("row %d: %s", i+1, row)
		}
	}
	for no, doubt := range map[string]string{twice: "todo.doubt.twice", stranger: "todo.doubt.person"} {
		if !slices.ContainsFunc(rows, func(row string) bool {
			return strings.Contains(row, no) && strings.Contains(row, consoletest.English(doubt))
		}) {
			t.Errorf("%s lacks %s", no, doubt)
		}
	}
}

func TestRefundIsADoubtBeforeTheApproval(t *testing.T) {
	t.Parallel()
	s := consoletest.NewTypingShop(t)
	routine := s.SendToCard("", "r1", "90.00", "6200000000000013", "AWAITING_APPROVAL")
	s.AddOrderWithoutAccount("r2", "emma")
	no := s.Send(types.PayoutRequest{OrderNo: "r2", Money: apitest.CNY("80.00"), Reason: "quality", Payee: "bank:6200000000000047, 钱进"}, "AWAITING_APPROVAL")
	s.Wang.Get(shell.TodoAddress).Lacks(t, `class="flag"`)

	s.Must(nil, s.Platform().PutOrder(t.Context(), "r2", types.OrderFacts{State: "completed", Customer: "emma", Total: apitest.CNY("300.00"), Refunded: new(apitest.CNY("200.00"))}))
	first, rest, _ := strings.Cut(s.Wang.Get(shell.TodoAddress).HTML, `<li data-payout="`+routine)
	if !strings.Contains(first, `class="doubt" data-payout="`+no) || !strings.Contains(first, consoletest.English("todo.doubt.refund")) || strings.Contains(rest, `class="flag"`) {
		t.Errorf("the refunded order's request does not lead alone: %s", first)
	}
	s.Wang.Get(shell.PayoutAddress(no)).Has(t, consoletest.English("todo.doubt.refund"))
	s.Wang.Get(shell.PayoutAddress(routine)).Lacks(t, consoletest.English("todo.doubt.refund"))
}

func TestDoubtsLeadEverySection(t *testing.T) {
	t.Parallel()
	v := &shell.Visit{Console: consoletest.NewSite(t).Consoles[0], Lang: "en", Zone: time.UTC}
	tasks := []types.Task{
		{Kind: "failed", PayoutNo: "routine", Yours: true, Unpaid: true},
		{Kind: "failed", PayoutNo: "doubtful", Yours: true, Unpaid: true, PaidLater: "P1"},
		{Kind: "empty_wallet", PayoutNo: "routine"},
		{Kind: "empty_wallet", PayoutNo: "doubtful", PaidLater: "P1"},
		{Kind: "review", PayoutNo: "routine", Yours: true, Since: new(v.Console.Now()), Detail: "paid_back"},
		{Kind: "review", PayoutNo: "doubtful", Yours: true, Since: new(v.Console.Now()), SameAmount: "P1"},
		{Kind: "break", PayoutNo: "routine"},
		{Kind: "break", PayoutNo: "doubtful", OtherPayout: "P1"},
	}
	view := &shopTasks{}
	view.sortIn(v, tasks, nil)
	for section, rows := range map[string][]parts.TaskRow{"unpaid": view.Unpaid, "refused": view.Refused, "reviews": view.Reviews.Unusual, "others": view.Others} {
		if len(rows) != 2 || rows[0].PayoutNo != "doubtful" {
			t.Errorf("%s: %+v", section, rows)
		}
	}
}
