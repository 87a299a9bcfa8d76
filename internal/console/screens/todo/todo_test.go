package todo

import (
	"encoding/base32"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/auth/totp"
	"github.com/amends-ledger/amends/internal/clock/clocktest"
	"github.com/amends-ledger/amends/internal/console/htmlform"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
	"github.com/amends-ledger/amends/internal/text/explain"
)

func TestDecideInTheList(t *testing.T) {
	t.Parallel()
	s := consoletest.NewFormSite(t, consoletest.OpenShop)
	s.Refusal.Store(nil)
	owner, amy := s.Session(apitest.Owner), s.Session(apitest.Agent)
	approved := s.Request("150.00", "AWAITING_APPROVAL")
	amy.Get(shell.TodoAddress).Lacks(t, `value="approve"`)
	list := owner.Get(shell.TodoAddress)
	list.Has(t, "¥150.00", consoletest.English("pay.over_share", "limit", "¥90.00"))
	if done := owner.PressOn(list, "approve"); done.At != shell.TodoAddress || s.Payout(approved).Status != "AWAITING_SMS" {
		t.Errorf("after approving at %s the payout is %s", done.At, s.Payout(approved).Status)
	}
	amy.Confirmed(amy.Act(shell.PayoutAddress(approved), "cancel"))

	rejected := s.Request("140.00", "AWAITING_APPROVAL")
	owner.Confirmed(owner.PressOn(owner.Get(shell.TodoAddress), "reject", "why", "20 is enough"))
	told := amy.Get(shell.TodoAddress)
	told.Has(t, "20 is enough", "from="+rejected)
	told.Lacks(t, consoletest.English("todo.empty"))
}

func TestApprovalAcceptsOnlyWhatItsRowShowed(t *testing.T) {
	t.Parallel()
	s := consoletest.NewFormSite(t, consoletest.OpenShop)
	s.Refusal.Store(nil)
	owner := s.Session(apitest.Owner)
	no := s.Request("150.00", "AWAITING_APPROVAL")
	stale := owner.Get(shell.TodoAddress)
	s.Publish(func(p *domain.Policy) { p.AmountMax.Minor = 12_000 })
	changed := consoletest.English("todo.approval.changed", "money", "¥150.00", "order", "order-0")

	current := owner.PressOn(stale, "approve").HasStatus(t, http.StatusUnprocessableEntity)
	current.Has(t, changed, "¥120.00")
	owner.PressOn(stale, "approve", "key", "another").Has(t, changed)
	if got := s.Payout(no).Status; got != "AWAITING_APPROVAL" {
		t.Fatalf("the payout is %s", got)
	}
	owner.PressOn(current, "approve")
	if got := s.Payout(no).Status; got != "AWAITING_SMS" {
		t.Errorf("after approving the new figures the payout is %s", got)
	}
}

func TestApprovalInTheListWithASecondFactor(t *testing.T) {
	t.Parallel()
	s := consoletest.NewFormSite(t, consoletest.OpenShop)
	s.Refusal.Store(nil)
	no := s.Request("150.00", "AWAITING_APPROVAL")
	enrolment, err := s.Owner().EnrolSecondFactor(t.Context(), types.SecondFactorEnrol{})
	s.Must(nil, err)
	secret, err := base32.StdEncoding.WithPadding(base32.NoPadding).DecodeString(enrolment.Secret)
	s.Must(nil, err)
	s.Must(s.Owner().ConfirmSecondFactor(t.Context(), totp.Code(secret, clocktest.Now())))

	owner := s.Session(apitest.Owner)
	asked := consoletest.ReadDocument(t, owner.PressOn(owner.Get(shell.TodoAddress), "approve"))
	f := asked.Forms[slices.IndexFunc(asked.Forms, func(f *consoletest.HtmlForm) bool { return f.To == shell.Root+"/step-up" })]
	done := owner.Submit(f, consoletest.With(f.Filled(), shell.FactorField, totp.Code(secret, clocktest.Now().Add(30*time.Second)))) // each code is valid once
	if got := s.Payout(no).Status; done.At != shell.TodoAddress || got != "AWAITING_SMS" {
		t.Errorf("at %s the payout is %s", done.At, got)
	}
}

func TestUsualReviewsAreOneLineADay(t *testing.T) {
	t.Parallel()
	s := consoletest.NewClearingSite(t)
	payouts := s.AddReviews()
	page := s.Wang.Get(shell.TodoAddress)
	page.Has(t, "small payouts (2), ¥16.00 in all, nothing unusual", consoletest.English("todo.same_holder", "n", 1))
	page.Has(t, `<b class="count">1</b>`) // the payout that came back
	forms := slices.DeleteFunc(consoletest.ReadDocument(t, page).Forms, func(f *consoletest.HtmlForm) bool { return !f.Filled().Has("reviewed") })
	if len(forms) != 3 {
		t.Fatalf("%d forms mark reviews, want one for each unusual payout and one for the day", len(forms))
	}
	s.Wang.Submit(forms[2], consoletest.With(forms[2].Filled(), "do", "review"))
	tasks, err := s.Owner().Tasks(t.Context())
	s.Must(nil, err)
	for _, task := range tasks.Tasks {
		if task.Kind == "review" && !slices.Contains(payouts[:2], task.PayoutNo) {
			t.Errorf("%s still awaits its review", task.PayoutNo)
		}
	}
	if tasks.Reviews != 2 {
		t.Errorf("%d reviews are left, want the unusual ones", tasks.Reviews)
	}
}

func TestAgentLearnsOfAnApproval(t *testing.T) {
	t.Parallel()
	s := consoletest.NewFormSite(t, consoletest.OpenShop)
	s.Refusal.Store(nil)
	owner, amy := s.Session(apitest.Owner), s.Session(apitest.Agent)
	no := s.Request("150.00", "AWAITING_APPROVAL")
	owner.PressOn(owner.Get(shell.TodoAddress), "approve")
	amy.Get(shell.TodoAddress).Lacks(t, consoletest.English("todo.approved.paid"))
	code, err := s.Code(t.Context(), no)
	s.Must(nil, err)
	amy.Act(shell.PayoutAddress(no), "confirm", "code", code)
	s.AwaitStatus(no, "PAID")
	amy = s.UpToDate(apitest.Agent)
	amy.Get(shell.Root+"/pay").Has(t, `<b class="count">1</b>`)
	amy.Get(shell.TodoAddress).Has(t, consoletest.English("todo.approved.paid"), consoletest.English("todo.next.tell"), shell.PayoutAddress(no))
	amy.Get(shell.Root+"/pay").Lacks(t, `class="count"`)
	owner.Get(shell.TodoAddress).Lacks(t, consoletest.English("todo.approved.paid"))
}

func TestDisputedPayoutIsNotUsual(t *testing.T) {
	t.Parallel()
	s := consoletest.NewClearingSite(t)
	payouts := s.AddReviews()
	s.Wang.Act(shell.PayoutAddress(payouts[2]), "dispute", "kind", "wrong_payee", "why", "not her account")
	s.Wang.Get(shell.TodoAddress).Has(t, "¥8.00 in all")
}

func TestApprovalShowsTheOrderAsItIsNow(t *testing.T) {
	t.Parallel()
	s := consoletest.NewTypingShop(t)
	s.AddOrderWithoutAccount("r1", "lily")
	s.Send(types.PayoutRequest{OrderNo: "r1", Money: apitest.CNY("90.00"), Reason: "quality", Payee: "bank:6200000000000047, 钱进"}, "AWAITING_APPROVAL")
	s.Wang.Get(shell.TodoAddress).Has(t, consoletest.English("pay.paid")+" ¥300.00")
	refunded := types.OrderFacts{State: "completed", Customer: "lily", Total: apitest.CNY("300.00"), Refunded: new(apitest.CNY("40.00"))}
	s.Must(nil, s.Platform().PutOrder(t.Context(), "r1", refunded))
	s.Wang.Get(shell.TodoAddress).Has(t, consoletest.English("pay.refunded")+" ¥40.00")
}

func TestManyBreaksAreOneRow(t *testing.T) {
	t.Parallel()
	v := &shell.Visit{Lang: explain.English}
	one, twice := parts.TaskRow{Task: types.Task{Kind: "break"}}, parts.TaskRow{Task: types.Task{Kind: "break", OtherPayout: "P2"}}
	for breaks, want := range map[int]int{breaksListed: breaksListed + 1, breaksListed + 1: 2} {
		if got := foldBreaks(v, append(slices.Repeat([]parts.TaskRow{one}, breaks), twice)); len(got) != want {
			t.Errorf("%d breaks and a double payment have %d rows, want %d", breaks, len(got), want)
		}
	}
}

func TestPayoutAfterARejectionIsNotUsual(t *testing.T) {
	t.Parallel()
	s := consoletest.NewTypingShop(t)
	s.AddOrderWithoutAccount("r1", "lily")
	rejected := s.Send(types.PayoutRequest{OrderNo: "r1", Money: apitest.CNY("90.00"), Reason: "quality", Payee: "bank:6200000000000047, 钱进"}, "AWAITING_APPROVAL")
	s.Wang.Confirmed(s.Wang.PressOn(s.Wang.Get(shell.TodoAddress), "reject", "why", "10 at most"))
	asked := s.Amy.PressOn(s.Amy.Get(parts.PayAgainAddress("r1", rejected)), "ask", "amount", "20", "account", "same "+rejected)
	s.AwaitStatus(consoletest.PayoutAt(s.EnterCode(s.Amy, asked)), "PAID")
	page := s.Wang.Get(shell.TodoAddress)
	page.Has(t, `name="reviewed"`)
	page.Lacks(t, `class="day"`)
}

func TestPayoutBeforeARejectionIsUsual(t *testing.T) {
	t.Parallel()
	s := consoletest.NewTypingShop(t)
	paid := s.SendToCard("", "r1", "8.00", "6200000000000013", "PAID")
	s.Send(types.PayoutRequest{OrderNo: "r1", Money: apitest.CNY("70.00"), Reason: "shipping", PayeeOf: paid}, "AWAITING_APPROVAL")
	s.Wang.Confirmed(s.Wang.PressOn(s.Wang.Get(shell.TodoAddress), "reject", "why", "enough"))
	s.Wang.Get(shell.TodoAddress).Has(t, `class="day"`)
}

func TestSupervisorSeesARequestWithAPhoto(t *testing.T) {
	t.Parallel()
	s := consoletest.NewClearingSite(t)
	s.Wang.Act(shell.Root+"/team", "add", "id", "sue", "phone", "+8613700137000")
	s.Must(s.Owner().GrantPermissions(t.Context(), "sue", []string{"view", "approve"}))
	sue, _ := s.Join(s.ShownText(s.Wang.Post(shell.Root+"/team/sue", "do", "invite"), "link"), "sue")
	no := consoletest.PayoutAt(s.EnterCode(s.Amy, s.Ask(s.Amy, "150.00")))
	s.Amy.Attach(shell.PayoutAddress(no), "crack.png", consoletest.PngFile(1))
	var photo string
	for _, address := range []string{shell.TodoAddress, shell.PayoutAddress(no)} {
		picture := consoletest.ReadDocument(t, sue.Get(address)).Find("alt", "crack.png")
		if picture == nil {
			t.Fatalf("%s has no picture", address)
		}
		photo = htmlform.Attribute(picture, "src")
		sue.Get(photo).HasStatus(t, http.StatusOK)
	}
	sue.Attach(shell.PayoutAddress(no), "other.png", consoletest.PngFile(2)).HasStatus(t, http.StatusForbidden)

	s.AddOrderWithoutAccount("r1", "lily")
	owners := s.Site.Ask(apitest.Owner, types.PayoutRequest{OrderNo: "r1", Money: apitest.CNY("5.00"), Reason: "quality"}).PayoutNo
	s.Wang.Attach(shell.PayoutAddress(owners), "crack.png", consoletest.PngFile(1))
	sue.Get(strings.Replace(photo, no, owners, 1)).HasStatus(t, http.StatusForbidden)

	s.Must(s.Owner().GrantPermissions(t.Context(), "sue", []string{"view"}))
	sue.Get(photo).HasStatus(t, http.StatusForbidden)
}

func TestApprovalStopsIfItsOrderHasChanged(t *testing.T) {
	t.Parallel()
	s := consoletest.NewClearingSite(t)
	s.AddOrderWithoutAccount("r1", "lily")
	no := s.Send(types.PayoutRequest{OrderNo: "r1", Money: apitest.CNY("120.00"), Reason: "quality"}, "AWAITING_APPROVAL")
	list := s.Wang.Get(shell.TodoAddress)
	list.Lacks(t, consoletest.Fragment("todo.other_payouts"))

	other := s.Send(types.PayoutRequest{OrderNo: "r1", Money: apitest.CNY("8.00"), Reason: "other", AdditionalTo: &[]string{no}}, "AWAITING_APPROVAL")
	s.Must(s.Owner().Approve(t.Context(), other, ""))
	list = s.Wang.PressOn(list, "approve").HasStatus(t, http.StatusUnprocessableEntity)
	list.Has(t, consoletest.English("todo.other_payouts", "money", "¥8.00"))

	refunded := types.OrderFacts{State: "completed", Customer: "lily", Total: apitest.CNY("300.00"), Refunded: new(apitest.CNY("40.00"))}
	s.Must(nil, s.Platform().PutOrder(t.Context(), "r1", refunded))
	list = s.Wang.PressOn(list, "approve").HasStatus(t, http.StatusUnprocessableEntity)
	s.Wang.PressOn(list, "approve").HasStatus(t, http.StatusOK)
	s.AwaitStatus(no, "PAID")
}

func TestCaseIsOverdueAfterItsDeadline(t *testing.T) {
	t.Parallel()
	v := &shell.Visit{Console: consoletest.NewSite(t).Consoles[0], Lang: "en", Zone: time.UTC}
	for left, want := range map[time.Duration]bool{time.Hour: false, -time.Hour: true} {
		row := parts.NewTaskRow(v, types.Task{Kind: "dispute", Until: new(v.Console.Now().Add(left))})
		if row.Overdue != want {
			t.Errorf("with %s left, overdue is %t", left, row.Overdue)
		}
	}
}

func TestRuledPayoutNeedsNoReview(t *testing.T) {
	t.Parallel()
	s := consoletest.NewTypingShop(t)
	no := s.SendToCard("", "r1", "15.00", "6200000000000013", "PAID")
	opened := s.Wang.Act(shell.PayoutAddress(no), "dispute", "kind", "wrong_payee", "why", "not her card")
	s.Wang.PressOn(opened, "uphold", "reason", "a stranger's card")
	s.Amy.PressOn(s.Amy.PayAgain(no), "ask", "payee", "6200000000000021 林梅")
	s.Wang.Get(shell.TodoAddress).Lacks(t, "from="+no, `name="reviewed"`)
}

func TestApprovalGivesTheReasonOfAClosing(t *testing.T) {
	t.Parallel()
	s := consoletest.NewClearingSite(t)
	no := s.Returned("o1", "12.00", "shipping")
	s.Must(s.Owner().CloseUnpaid(t.Context(), []string{no}, "sent a voucher"))
	s.Send(types.PayoutRequest{OrderNo: "o1", Money: apitest.CNY("12.00"), Reason: "shipping", Replaces: no}, "AWAITING_APPROVAL")
	s.Wang.Get(shell.TodoAddress).Has(t, "sent a voucher")
}

func TestApprovalNamesAClosingThatItComesOnTopOf(t *testing.T) {
	t.Parallel()
	s := consoletest.NewTypingShop(t)
	no := s.SendToCard("", "r1", "10.00", "6200000000000013", "PAID")
	s.Wang.Confirmed(s.Wang.Act(shell.PayoutAddress(no), "returned", "evidence", "a letter from the bank"))
	s.Must(s.Owner().CloseUnpaid(t.Context(), []string{no}, "sent a voucher"))
	q := types.PayoutRequest{OrderNo: "r1", Money: apitest.CNY("80.00"), Reason: "other", Payee: "bank:6200000000000021, 林梅", AdditionalTo: &[]string{no}}
	s.Send(q, "AWAITING_APPROVAL")
	s.Wang.Get(shell.TodoAddress).Has(t, consoletest.English("todo.approval.closed", "money", "¥10.00", "why", "sent a voucher"))
}
