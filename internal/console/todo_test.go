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
	s := newFormSite(t, openShop)
	s.refusal.Store(nil)
	owner, amy := s.session(apitest.Owner), s.session(apitest.Agent)
	approved := s.request("150.00", "AWAITING_APPROVAL")
	amy.get(todoAddress).lacks(t, `value="approve"`)
	list := owner.get(todoAddress)
	list.has(t, "¥150.00", english("pay.over_share", "limit", "¥90.00"))
	if done := owner.pressOn(list, "approve"); done.at != todoAddress || s.payout(approved).Status != "AWAITING_SMS" {
		t.Errorf("after approving at %s the payout is %s", done.at, s.payout(approved).Status)
	}
	amy.confirmed(amy.act(payoutAddress(approved), "cancel"))

	rejected := s.request("140.00", "AWAITING_APPROVAL")
	owner.confirmed(owner.pressOn(owner.get(todoAddress), "reject", "why", "20 is enough"))
	told := amy.get(todoAddress)
	told.has(t, "20 is enough", "from="+rejected)
	told.lacks(t, english("todo.empty"))
}

func TestApprovalAcceptsOnlyWhatItsRowShowed(t *testing.T) {
	t.Parallel()
	s := newFormSite(t, openShop)
	s.refusal.Store(nil)
	owner := s.session(apitest.Owner)
	no := s.request("150.00", "AWAITING_APPROVAL")
	stale := owner.get(todoAddress)
	s.publish(func(p *domain.Policy) { p.AmountMax.Minor = 12_000 })
	changed := english("todo.approval.changed", "money", "¥150.00", "order", "order-0")

	current := owner.pressOn(stale, "approve").hasStatus(t, http.StatusUnprocessableEntity)
	current.has(t, changed, "¥120.00")
	owner.pressOn(stale, "approve", "key", "another").has(t, changed)
	if got := s.payout(no).Status; got != "AWAITING_APPROVAL" {
		t.Fatalf("the payout is %s", got)
	}
	owner.pressOn(current, "approve")
	if got := s.payout(no).Status; got != "AWAITING_SMS" {
		t.Errorf("after approving the new figures the payout is %s", got)
	}
}

func TestApprovalInTheListWithASecondFactor(t *testing.T) {
	t.Parallel()
	s := newFormSite(t, openShop)
	s.refusal.Store(nil)
	no := s.request("150.00", "AWAITING_APPROVAL")
	enrolment, err := s.owner().EnrolSecondFactor(t.Context(), types.SecondFactorEnrol{})
	s.must(nil, err)
	secret, err := base32.StdEncoding.WithPadding(base32.NoPadding).DecodeString(enrolment.Secret)
	s.must(nil, err)
	s.must(s.owner().ConfirmSecondFactor(t.Context(), totp.Code(secret, clocktest.Now())))

	owner := s.session(apitest.Owner)
	asked := readDocument(t, owner.pressOn(owner.get(todoAddress), "approve"))
	f := asked.forms[slices.IndexFunc(asked.forms, func(f *htmlForm) bool { return f.to == Root+"/step-up" })]
	done := owner.submit(f, with(f.filled(), factorField, totp.Code(secret, clocktest.Now().Add(30*time.Second)))) // each code is valid once
	if got := s.payout(no).Status; done.at != todoAddress || got != "AWAITING_SMS" {
		t.Errorf("at %s the payout is %s", done.at, got)
	}
}

// addReviews pays four small amounts to typed accounts. The first two have the same holder, and the last comes back.
func (s *clearingSite) addReviews() (payouts []string) {
	for i, holder := range []string{"王芳", "王芳", "林梅", "陈静"} {
		order := fmt.Sprint("202612290000", i)
		facts := types.OrderFacts{State: "completed", Customer: fmt.Sprint("buyer-", i), Total: apitest.CNY("88.00"), Item: "景德镇手绘青花瓷茶具套装 一壶四杯 礼盒装"}
		s.must(nil, s.platform().PutOrder(s.t.Context(), order, facts))
		q := types.PayoutRequest{OrderNo: order, Money: apitest.CNY("8.00"), Reason: "shipping", Payee: fmt.Sprintf("alipay:1381234000%d, %s", i, holder)}
		payouts = append(payouts, s.send(q, "PAID"))
	}
	s.giveBack(payouts[3])
	return payouts
}

func TestUsualReviewsAreOneLineADay(t *testing.T) {
	t.Parallel()
	s := newClearingSite(t)
	payouts := s.addReviews()
	page := s.wang.get(todoAddress)
	page.has(t, "small payouts (2), ¥16.00 in all, nothing unusual", english("todo.same_holder", "n", 1))
	page.has(t, `<b class="count">1</b>`) // the payout that came back
	forms := slices.DeleteFunc(readDocument(t, page).forms, func(f *htmlForm) bool { return !f.filled().Has("reviewed") })
	if len(forms) != 3 {
		t.Fatalf("%d forms mark reviews, want one for each unusual payout and one for the day", len(forms))
	}
	s.wang.submit(forms[2], with(forms[2].filled(), "do", "review"))
	tasks, err := s.owner().Tasks(t.Context())
	s.must(nil, err)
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
	s := newFormSite(t, openShop)
	s.refusal.Store(nil)
	owner, amy := s.session(apitest.Owner), s.session(apitest.Agent)
	no := s.request("150.00", "AWAITING_APPROVAL")
	owner.pressOn(owner.get(todoAddress), "approve")
	amy.get(todoAddress).lacks(t, english("todo.approved.paid"))
	code, err := s.Code(t.Context(), no)
	s.must(nil, err)
	amy.act(payoutAddress(no), "confirm", "code", code)
	s.awaitStatus(no, "PAID")
	amy = s.upToDate(apitest.Agent)
	amy.get(Root+"/pay").has(t, `<b class="count">1</b>`)
	amy.get(todoAddress).has(t, english("todo.approved.paid"), english("todo.next.tell"), payoutAddress(no))
	amy.get(Root+"/pay").lacks(t, `class="count"`)
	owner.get(todoAddress).lacks(t, english("todo.approved.paid"))
}

func TestAge(t *testing.T) {
	t.Parallel()
	now := time.Date(2026, 3, 2, 9, 0, 0, 0, time.UTC)
	v := &visit{c: &Console{now: func() time.Time { return now }}, lang: explain.English}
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
	s := newClearingSite(t)
	payouts := s.addReviews()
	s.wang.act(payoutAddress(payouts[2]), "dispute", "kind", "wrong_payee", "why", "not her account")
	s.wang.get(todoAddress).has(t, "¥8.00 in all")
}

func TestApprovalShowsTheOrderAsItIsNow(t *testing.T) {
	t.Parallel()
	s := newTypingShop(t)
	s.addOrderWithoutAccount("r1", "lily")
	s.send(types.PayoutRequest{OrderNo: "r1", Money: apitest.CNY("90.00"), Reason: "quality", Payee: "bank:6200000000000047, 钱进"}, "AWAITING_APPROVAL")
	s.wang.get(todoAddress).has(t, english("pay.paid")+" ¥300.00")
	refunded := types.OrderFacts{State: "completed", Customer: "lily", Total: apitest.CNY("300.00"), Refunded: new(apitest.CNY("40.00"))}
	s.must(nil, s.platform().PutOrder(t.Context(), "r1", refunded))
	s.wang.get(todoAddress).has(t, english("pay.refunded")+" ¥40.00")
}

func TestManyBreaksAreOneRow(t *testing.T) {
	t.Parallel()
	v := &visit{lang: explain.English}
	one, twice := taskRow{Task: types.Task{Kind: "break"}}, taskRow{Task: types.Task{Kind: "break", OtherPayout: "P2"}}
	for breaks, want := range map[int]int{breaksListed: breaksListed + 1, breaksListed + 1: 2} {
		if got := foldBreaks(v, append(slices.Repeat([]taskRow{one}, breaks), twice)); len(got) != want {
			t.Errorf("%d breaks and a double payment have %d rows, want %d", breaks, len(got), want)
		}
	}
}

func TestPayoutAfterARejectionIsNotUsual(t *testing.T) {
	t.Parallel()
	s := newTypingShop(t)
	s.addOrderWithoutAccount("r1", "lily")
	rejected := s.send(types.PayoutRequest{OrderNo: "r1", Money: apitest.CNY("90.00"), Reason: "quality", Payee: "bank:6200000000000047, 钱进"}, "AWAITING_APPROVAL")
	s.wang.confirmed(s.wang.pressOn(s.wang.get(todoAddress), "reject", "why", "10 at most"))
	asked := s.amy.pressOn(s.amy.get(payAgainAddress("r1", rejected)), "ask", "amount", "20", "account", samePrefix+rejected)
	s.awaitStatus(payoutAt(s.enterCode(s.amy, asked)), "PAID")
	page := s.wang.get(todoAddress)
	page.has(t, `name="reviewed"`)
	page.lacks(t, `class="day"`)
}

func TestPayoutBeforeARejectionIsUsual(t *testing.T) {
	t.Parallel()
	s := newTypingShop(t)
	paid := s.sendToCard("", "r1", "8.00", "6200000000000013", "PAID")
	s.send(types.PayoutRequest{OrderNo: "r1", Money: apitest.CNY("70.00"), Reason: "shipping", PayeeOf: paid}, "AWAITING_APPROVAL")
	s.wang.confirmed(s.wang.pressOn(s.wang.get(todoAddress), "reject", "why", "enough"))
	s.wang.get(todoAddress).has(t, `class="day"`)
}

func TestSupervisorSeesARequestWithAPhoto(t *testing.T) {
	t.Parallel()
	s := newClearingSite(t)
	s.wang.act(Root+"/team", "add", "id", "sue", "phone", "+8613700137000")
	s.must(s.owner().GrantPermissions(t.Context(), "sue", []string{"view", "approve"}))
	sue, _ := s.join(s.shownText(s.wang.post(Root+"/team/sue", "do", "invite"), "link"), "sue")
	no := payoutAt(s.enterCode(s.amy, s.ask(s.amy, "150.00")))
	s.amy.attach(payoutAddress(no), "crack.png", pngFile(1))
	var photo string
	for _, address := range []string{todoAddress, payoutAddress(no)} {
		picture := readDocument(t, sue.get(address)).find("alt", "crack.png")
		if picture == nil {
			t.Fatalf("%s has no picture", address)
		}
		photo = attribute(picture, "src")
		sue.get(photo).hasStatus(t, http.StatusOK)
	}
	sue.attach(payoutAddress(no), "other.png", pngFile(2)).hasStatus(t, http.StatusForbidden)

	s.addOrderWithoutAccount("r1", "lily")
	owners := s.site.ask(apitest.Owner, types.PayoutRequest{OrderNo: "r1", Money: apitest.CNY("5.00"), Reason: "quality"}).PayoutNo
	s.wang.attach(payoutAddress(owners), "crack.png", pngFile(1))
	sue.get(strings.Replace(photo, no, owners, 1)).hasStatus(t, http.StatusForbidden)

	s.must(s.owner().GrantPermissions(t.Context(), "sue", []string{"view"}))
	sue.get(photo).hasStatus(t, http.StatusForbidden)
}

func TestApprovalStopsIfItsOrderHasChanged(t *testing.T) {
	t.Parallel()
	s := newClearingSite(t)
	s.addOrderWithoutAccount("r1", "lily")
	no := s.send(types.PayoutRequest{OrderNo: "r1", Money: apitest.CNY("120.00"), Reason: "quality"}, "AWAITING_APPROVAL")
	list := s.wang.get(todoAddress)
	list.lacks(t, fragment("todo.other_payouts"))

	other := s.send(types.PayoutRequest{OrderNo: "r1", Money: apitest.CNY("8.00"), Reason: "other", AdditionalTo: &[]string{no}}, "AWAITING_APPROVAL")
	s.must(s.owner().Approve(t.Context(), other, ""))
	list = s.wang.pressOn(list, "approve").hasStatus(t, http.StatusUnprocessableEntity)
	list.has(t, english("todo.other_payouts", "money", "¥8.00"))

	refunded := types.OrderFacts{State: "completed", Customer: "lily", Total: apitest.CNY("300.00"), Refunded: new(apitest.CNY("40.00"))}
	s.must(nil, s.platform().PutOrder(t.Context(), "r1", refunded))
	list = s.wang.pressOn(list, "approve").hasStatus(t, http.StatusUnprocessableEntity)
	s.wang.pressOn(list, "approve").hasStatus(t, http.StatusOK)
	s.awaitStatus(no, "PAID")
}

func TestCaseIsOverdueAfterItsDeadline(t *testing.T) {
	t.Parallel()
	v := &visit{c: newSite(t).consoles[0], lang: "en", zone: time.UTC}
	for left, want := range map[time.Duration]bool{time.Hour: false, -time.Hour: true} {
		row := newTaskRow(v, types.Task{Kind: "dispute", Until: new(v.c.now().Add(left))})
		if row.Overdue != want {
			t.Errorf("with %s left, overdue is %t", left, row.Overdue)
		}
	}
}

func TestRuledPayoutNeedsNoReview(t *testing.T) {
	t.Parallel()
	s := newTypingShop(t)
	no := s.sendToCard("", "r1", "15.00", "6200000000000013", "PAID")
	opened := s.wang.act(payoutAddress(no), "dispute", "kind", "wrong_payee", "why", "not her card")
	s.wang.pressOn(opened, "uphold", "reason", "a stranger's card")
	s.amy.pressOn(s.amy.payAgain(no), "ask", "payee", "6200000000000021 林梅")
	s.wang.get(todoAddress).lacks(t, "from="+no, `name="reviewed"`)
}

func TestApprovalGivesTheReasonOfAClosing(t *testing.T) {
	t.Parallel()
	s := newClearingSite(t)
	no := s.returned("o1", "12.00", "shipping")
	s.must(s.owner().CloseUnpaid(t.Context(), []string{no}, "sent a voucher"))
	s.send(types.PayoutRequest{OrderNo: "o1", Money: apitest.CNY("12.00"), Reason: "shipping", Replaces: no}, "AWAITING_APPROVAL")
	s.wang.get(todoAddress).has(t, "sent a voucher")
}

func TestApprovalNamesAClosingThatItComesOnTopOf(t *testing.T) {
	t.Parallel()
	s := newTypingShop(t)
	no := s.sendToCard("", "r1", "10.00", "6200000000000013", "PAID")
	s.wang.confirmed(s.wang.act(payoutAddress(no), "returned", "evidence", "a letter from the bank"))
	s.must(s.owner().CloseUnpaid(t.Context(), []string{no}, "sent a voucher"))
	q := types.PayoutRequest{OrderNo: "r1", Money: apitest.CNY("80.00"), Reason: "other", Payee: "bank:6200000000000021, 林梅", AdditionalTo: &[]string{no}}
	s.send(q, "AWAITING_APPROVAL")
	s.wang.get(todoAddress).has(t, english("todo.approval.closed", "money", "¥10.00", "why", "sent a voucher"))
}
