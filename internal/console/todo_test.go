package console

import (
	"encoding/base32"
	"fmt"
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
	"github.com/amends-ledger/amends/internal/text/explain"
)

func TestDecideInTheList(t *testing.T) {
	t.Parallel()
	s := NewFormSite(t, OpenShop)
	s.Refusal.Store(nil)
	owner, amy := s.Session(apitest.Owner), s.Session(apitest.Agent)
	approved := s.Request("150.00", "AWAITING_APPROVAL")
	amy.Get(TodoAddress).Lacks(t, `value="approve"`)
	list := owner.Get(TodoAddress)
	list.Has(t, "¥150.00", English("pay.over_share", "limit", "¥90.00"))
	if done := owner.PressOn(list, "approve"); done.At != TodoAddress || s.Payout(approved).Status != "AWAITING_SMS" {
		t.Errorf("after approving at %s the payout is %s", done.At, s.Payout(approved).Status)
	}
	amy.Confirmed(amy.Act(PayoutAddress(approved), "cancel"))

	rejected := s.Request("140.00", "AWAITING_APPROVAL")
	owner.Confirmed(owner.PressOn(owner.Get(TodoAddress), "reject", "why", "20 is enough"))
	told := amy.Get(TodoAddress)
	told.Has(t, "20 is enough", "from="+rejected)
	told.Lacks(t, English("todo.empty"))
}

func TestApprovalAcceptsOnlyWhatItsRowShowed(t *testing.T) {
	t.Parallel()
	s := NewFormSite(t, OpenShop)
	s.Refusal.Store(nil)
	owner := s.Session(apitest.Owner)
	no := s.Request("150.00", "AWAITING_APPROVAL")
	stale := owner.Get(TodoAddress)
	s.Publish(func(p *domain.Policy) { p.AmountMax.Minor = 12_000 })
	changed := English("todo.approval.changed", "money", "¥150.00", "order", "order-0")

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
	s := NewFormSite(t, OpenShop)
	s.Refusal.Store(nil)
	no := s.Request("150.00", "AWAITING_APPROVAL")
	enrolment, err := s.Owner().EnrolSecondFactor(t.Context(), types.SecondFactorEnrol{})
	s.Must(nil, err)
	secret, err := base32.StdEncoding.WithPadding(base32.NoPadding).DecodeString(enrolment.Secret)
	s.Must(nil, err)
	s.Must(s.Owner().ConfirmSecondFactor(t.Context(), totp.Code(secret, clocktest.Now())))

	owner := s.Session(apitest.Owner)
	asked := ReadDocument(t, owner.PressOn(owner.Get(TodoAddress), "approve"))
	f := asked.Forms[slices.IndexFunc(asked.Forms, func(f *HtmlForm) bool { return f.To == Root+"/step-up" })]
	done := owner.Submit(f, With(f.Filled(), FactorField, totp.Code(secret, clocktest.Now().Add(30*time.Second)))) // each code is valid once
	if got := s.Payout(no).Status; done.At != TodoAddress || got != "AWAITING_SMS" {
		t.Errorf("at %s the payout is %s", done.At, got)
	}
}

// AddReviews pays four small amounts to typed accounts. The first two have the same holder, and the last comes back.
func (s *ClearingSite) AddReviews() (payouts []string) {
	for i, holder := range []string{"王芳", "王芳", "林梅", "陈静"} {
		order := fmt.Sprint("202612290000", i)
		facts := types.OrderFacts{State: "completed", Customer: fmt.Sprint("buyer-", i), Total: apitest.CNY("88.00"), Item: "景德镇手绘青花瓷茶具套装 一壶四杯 礼盒装"}
		s.Must(nil, s.Platform().PutOrder(s.T.Context(), order, facts))
		q := types.PayoutRequest{OrderNo: order, Money: apitest.CNY("8.00"), Reason: "shipping", Payee: fmt.Sprintf("alipay:1381234000%d, %s", i, holder)}
		payouts = append(payouts, s.Send(q, "PAID"))
	}
	s.GiveBack(payouts[3])
	return payouts
}

func TestUsualReviewsAreOneLineADay(t *testing.T) {
	t.Parallel()
	s := NewClearingSite(t)
	payouts := s.AddReviews()
	page := s.Wang.Get(TodoAddress)
	page.Has(t, "small payouts (2), ¥16.00 in all, nothing unusual", English("todo.same_holder", "n", 1))
	page.Has(t, `<b class="count">1</b>`) // the payout that came back
	forms := slices.DeleteFunc(ReadDocument(t, page).Forms, func(f *HtmlForm) bool { return !f.Filled().Has("reviewed") })
	if len(forms) != 3 {
		t.Fatalf("%d forms mark reviews, want one for each unusual payout and one for the day", len(forms))
	}
	s.Wang.Submit(forms[2], With(forms[2].Filled(), "do", "review"))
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
	s := NewFormSite(t, OpenShop)
	s.Refusal.Store(nil)
	owner, amy := s.Session(apitest.Owner), s.Session(apitest.Agent)
	no := s.Request("150.00", "AWAITING_APPROVAL")
	owner.PressOn(owner.Get(TodoAddress), "approve")
	amy.Get(TodoAddress).Lacks(t, English("todo.approved.paid"))
	code, err := s.Code(t.Context(), no)
	s.Must(nil, err)
	amy.Act(PayoutAddress(no), "confirm", "code", code)
	s.AwaitStatus(no, "PAID")
	amy = s.UpToDate(apitest.Agent)
	amy.Get(Root+"/pay").Has(t, `<b class="count">1</b>`)
	amy.Get(TodoAddress).Has(t, English("todo.approved.paid"), English("todo.next.tell"), PayoutAddress(no))
	amy.Get(Root+"/pay").Lacks(t, `class="count"`)
	owner.Get(TodoAddress).Lacks(t, English("todo.approved.paid"))
}

func TestAge(t *testing.T) {
	t.Parallel()
	now := time.Date(2026, 3, 2, 9, 0, 0, 0, time.UTC)
	v := &Visit{Console: &Console{Now: func() time.Time { return now }}, Lang: explain.English}
	for ago, want := range map[time.Duration]string{
		-time.Second: "just now", 59 * time.Minute: "59 min ago", 47 * time.Hour: "47 h ago", 424 * 24 * time.Hour: "424 days ago",
	} {
		if got := age(v, new(now.Add(-ago))); got != want {
			t.Errorf("%s: %q, want %q", ago, got, want)
		}
	}
}

func TestDisputedPayoutIsNotUsual(t *testing.T) {
	t.Parallel()
	s := NewClearingSite(t)
	payouts := s.AddReviews()
	s.Wang.Act(PayoutAddress(payouts[2]), "dispute", "kind", "wrong_payee", "why", "not her account")
	s.Wang.Get(TodoAddress).Has(t, "¥8.00 in all")
}

func TestApprovalShowsTheOrderAsItIsNow(t *testing.T) {
	t.Parallel()
	s := NewTypingShop(t)
	s.AddOrderWithoutAccount("r1", "lily")
	s.Send(types.PayoutRequest{OrderNo: "r1", Money: apitest.CNY("90.00"), Reason: "quality", Payee: "bank:6200000000000047, 钱进"}, "AWAITING_APPROVAL")
	s.Wang.Get(TodoAddress).Has(t, English("pay.paid")+" ¥300.00")
	refunded := types.OrderFacts{State: "completed", Customer: "lily", Total: apitest.CNY("300.00"), Refunded: new(apitest.CNY("40.00"))}
	s.Must(nil, s.Platform().PutOrder(t.Context(), "r1", refunded))
	s.Wang.Get(TodoAddress).Has(t, English("pay.refunded")+" ¥40.00")
}

func TestManyBreaksAreOneRow(t *testing.T) {
	t.Parallel()
	v := &Visit{Lang: explain.English}
	one, twice := TaskRow{Task: types.Task{Kind: "break"}}, TaskRow{Task: types.Task{Kind: "break", OtherPayout: "P2"}}
	for breaks, want := range map[int]int{breaksListed: breaksListed + 1, breaksListed + 1: 2} {
		if got := foldBreaks(v, append(slices.Repeat([]TaskRow{one}, breaks), twice)); len(got) != want {
			t.Errorf("%d breaks and a double payment have %d rows, want %d", breaks, len(got), want)
		}
	}
}

func TestPayoutAfterARejectionIsNotUsual(t *testing.T) {
	t.Parallel()
	s := NewTypingShop(t)
	s.AddOrderWithoutAccount("r1", "lily")
	rejected := s.Send(types.PayoutRequest{OrderNo: "r1", Money: apitest.CNY("90.00"), Reason: "quality", Payee: "bank:6200000000000047, 钱进"}, "AWAITING_APPROVAL")
	s.Wang.Confirmed(s.Wang.PressOn(s.Wang.Get(TodoAddress), "reject", "why", "10 at most"))
	asked := s.Amy.PressOn(s.Amy.Get(PayAgainAddress("r1", rejected)), "ask", "amount", "20", "account", "same "+rejected)
	s.AwaitStatus(PayoutAt(s.EnterCode(s.Amy, asked)), "PAID")
	page := s.Wang.Get(TodoAddress)
	page.Has(t, `name="reviewed"`)
	page.Lacks(t, `class="day"`)
}

func TestPayoutBeforeARejectionIsUsual(t *testing.T) {
	t.Parallel()
	s := NewTypingShop(t)
	paid := s.SendToCard("", "r1", "8.00", "6200000000000013", "PAID")
	s.Send(types.PayoutRequest{OrderNo: "r1", Money: apitest.CNY("70.00"), Reason: "shipping", PayeeOf: paid}, "AWAITING_APPROVAL")
	s.Wang.Confirmed(s.Wang.PressOn(s.Wang.Get(TodoAddress), "reject", "why", "enough"))
	s.Wang.Get(TodoAddress).Has(t, `class="day"`)
}

func TestSupervisorSeesARequestWithAPhoto(t *testing.T) {
	t.Parallel()
	s := NewClearingSite(t)
	s.Wang.Act(Root+"/team", "add", "id", "sue", "phone", "+8613700137000")
	s.Must(s.Owner().GrantPermissions(t.Context(), "sue", []string{"view", "approve"}))
	sue, _ := s.Join(s.ShownText(s.Wang.Post(Root+"/team/sue", "do", "invite"), "link"), "sue")
	no := PayoutAt(s.EnterCode(s.Amy, s.Ask(s.Amy, "150.00")))
	s.Amy.Attach(PayoutAddress(no), "crack.png", PngFile(1))
	var photo string
	for _, address := range []string{TodoAddress, PayoutAddress(no)} {
		picture := ReadDocument(t, sue.Get(address)).Find("alt", "crack.png")
		if picture == nil {
			t.Fatalf("%s has no picture", address)
		}
		photo = Attribute(picture, "src")
		sue.Get(photo).HasStatus(t, http.StatusOK)
	}
	sue.Attach(PayoutAddress(no), "other.png", PngFile(2)).HasStatus(t, http.StatusForbidden)

	s.AddOrderWithoutAccount("r1", "lily")
	owners := s.Site.Ask(apitest.Owner, types.PayoutRequest{OrderNo: "r1", Money: apitest.CNY("5.00"), Reason: "quality"}).PayoutNo
	s.Wang.Attach(PayoutAddress(owners), "crack.png", PngFile(1))
	sue.Get(strings.Replace(photo, no, owners, 1)).HasStatus(t, http.StatusForbidden)

	s.Must(s.Owner().GrantPermissions(t.Context(), "sue", []string{"view"}))
	sue.Get(photo).HasStatus(t, http.StatusForbidden)
}

func TestApprovalStopsIfItsOrderHasChanged(t *testing.T) {
	t.Parallel()
	s := NewClearingSite(t)
	s.AddOrderWithoutAccount("r1", "lily")
	no := s.Send(types.PayoutRequest{OrderNo: "r1", Money: apitest.CNY("120.00"), Reason: "quality"}, "AWAITING_APPROVAL")
	list := s.Wang.Get(TodoAddress)
	list.Lacks(t, Fragment("todo.other_payouts"))

	other := s.Send(types.PayoutRequest{OrderNo: "r1", Money: apitest.CNY("8.00"), Reason: "other", AdditionalTo: &[]string{no}}, "AWAITING_APPROVAL")
	s.Must(s.Owner().Approve(t.Context(), other, ""))
	list = s.Wang.PressOn(list, "approve").HasStatus(t, http.StatusUnprocessableEntity)
	list.Has(t, English("todo.other_payouts", "money", "¥8.00"))

	refunded := types.OrderFacts{State: "completed", Customer: "lily", Total: apitest.CNY("300.00"), Refunded: new(apitest.CNY("40.00"))}
	s.Must(nil, s.Platform().PutOrder(t.Context(), "r1", refunded))
	list = s.Wang.PressOn(list, "approve").HasStatus(t, http.StatusUnprocessableEntity)
	s.Wang.PressOn(list, "approve").HasStatus(t, http.StatusOK)
	s.AwaitStatus(no, "PAID")
}

func TestCaseIsOverdueAfterItsDeadline(t *testing.T) {
	t.Parallel()
	v := &Visit{Console: NewSite(t).Consoles[0], Lang: "en", Zone: time.UTC}
	for left, want := range map[time.Duration]bool{time.Hour: false, -time.Hour: true} {
		row := NewTaskRow(v, types.Task{Kind: "dispute", Until: new(v.Console.Now().Add(left))})
		if row.Overdue != want {
			t.Errorf("with %s left, overdue is %t", left, row.Overdue)
		}
	}
}

func TestRuledPayoutNeedsNoReview(t *testing.T) {
	t.Parallel()
	s := NewTypingShop(t)
	no := s.SendToCard("", "r1", "15.00", "6200000000000013", "PAID")
	opened := s.Wang.Act(PayoutAddress(no), "dispute", "kind", "wrong_payee", "why", "not her card")
	s.Wang.PressOn(opened, "uphold", "reason", "a stranger's card")
	s.Amy.PressOn(s.Amy.PayAgain(no), "ask", "payee", "6200000000000021 林梅")
	s.Wang.Get(TodoAddress).Lacks(t, "from="+no, `name="reviewed"`)
}

func TestApprovalGivesTheReasonOfAClosing(t *testing.T) {
	t.Parallel()
	s := NewClearingSite(t)
	no := s.Returned("o1", "12.00", "shipping")
	s.Must(s.Owner().CloseUnpaid(t.Context(), []string{no}, "sent a voucher"))
	s.Send(types.PayoutRequest{OrderNo: "o1", Money: apitest.CNY("12.00"), Reason: "shipping", Replaces: no}, "AWAITING_APPROVAL")
	s.Wang.Get(TodoAddress).Has(t, "sent a voucher")
}

func TestApprovalNamesAClosingThatItComesOnTopOf(t *testing.T) {
	t.Parallel()
	s := NewTypingShop(t)
	no := s.SendToCard("", "r1", "10.00", "6200000000000013", "PAID")
	s.Wang.Confirmed(s.Wang.Act(PayoutAddress(no), "returned", "evidence", "a letter from the bank"))
	s.Must(s.Owner().CloseUnpaid(t.Context(), []string{no}, "sent a voucher"))
	q := types.PayoutRequest{OrderNo: "r1", Money: apitest.CNY("80.00"), Reason: "other", Payee: "bank:6200000000000021, 林梅", AdditionalTo: &[]string{no}}
	s.Send(q, "AWAITING_APPROVAL")
	s.Wang.Get(TodoAddress).Has(t, English("todo.approval.closed", "money", "¥10.00", "why", "sent a voucher"))
}
