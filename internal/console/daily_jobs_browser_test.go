//go:build long

package console

import (
	"fmt"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
)

// coversNothing fails if the Pay button's bar lies over the form, or cuts its own text off.
func coversNothing(p *consoletest.SmallPhone) {
	p.T.Helper()
	free := consoletest.Ask[bool](p.Tab, `{
		scrollTo(0, 0);
		const bar = document.querySelector('.submit'), verdict = document.querySelector('#judged');
		bar.previousElementSibling.getBoundingClientRect().bottom <= bar.getBoundingClientRect().top && verdict.scrollHeight <= verdict.clientHeight;
	}`)
	if !free {
		p.T.Error("a part of the form is covered or cut off")
	}
}

func send(p *consoletest.SmallPhone, picture string) string {
	p.T.Helper()
	p.Has(`#judged .judged`)
	p.InView(`[name=amount]`)
	p.InView(p.LastField)
	p.Sound(picture)
	p.Follow(`button[value=ask]`)
	p.Reach(`button.main[name=confirmation]`)
	p.Sound(picture + "-confirm")
	p.Press(`button.main[name=confirmation]`)
	p.Has(`#payment .done`)
	return p.PayoutNo()
}

func TestDailyJobsFitASmallPhone(t *testing.T) {
	s := consoletest.NewTypingShop(t)
	for i, customer := range []string{"noah", "风吹茶香2019", "风吹茶香2019", "emma"} {
		s.AddOrderIn("taobao", fmt.Sprint("412345678901234140", i), customer)
	}
	c := consoletest.NewChrome(t, s.Site)
	amy := consoletest.NewSmallPhone(c, "amy")
	amy.StartPayout("1400", "5", "shipping")
	amy.Enter("payee", "6200000000000021 孙丽")
	amy.Has(`#judged .judged`)
	amy.Follow(`button[value=ask]`)
	amy.InView(`#typed dd`)
	amy.Sound("job-0-code")
	code, err := s.Code(t.Context(), amy.PayoutNo())
	if err != nil {
		t.Fatal(err)
	}
	amy.Enter("code", code) // it covers the others
	amy.Follow(`button[value=confirm]`)
	amy.Has(`#payment .done`)
	amy.Took("paying with a code", 5, 4)

	amy.StartPayout("1400", "5", "shipping")
	amy.InView(`#earlier-question p`)
	amy.InView(`[name=unpaid]`)
	amy.Tap(`[name=unpaid][value^=additional]`)
	buttonInView := consoletest.Ask[bool](amy.Tab, `document.querySelector('[value=ask]').getBoundingClientRect().bottom <= document.querySelector('#menu').getBoundingClientRect().top`)
	if !buttonInView {
		t.Error("the answer does not bring the button into view")
	}
	coversNothing(amy)
	amy.Sound("job-0-earlier")
	amy.Took("answering about an earlier payout", 3, 2)

	amy.StartPayout("1401", "10", "shipping")
	amy.Enter("payee", "卡号：6200 0000 0000 0013 林梅")
	send(amy, "job-1-typed")
	amy.Took("paying a typed card", 5, 3)
	amy.Sound("job-2-paid")

	amy.StartPayout("1402", "12", "quality")
	amy.Tap(`[name=account][value^=same]`)
	returning := send(amy, "job-3-returning")
	amy.Took("paying a returning customer", 5, 2)

	closed := types.Outcome{Outcome: "returned", Code: "account_closed", Evidence: "a letter from the bank"}
	s.Must(s.Platform().ResolvePayout(t.Context(), returning, closed))
	amy.Follow(`#menu a[href^="/console/todo"]`)
	amy.Sound("job-4-unpaid")
	amy.Follow(`#unpaid .again`)
	amy.Enter("payee", "6200000000000039 林梅")
	send(amy, "job-5-again")
	amy.Took("paying again", 4, 1)

	large := types.PayoutRequest{OrderNo: "4123456789012341403", Money: apitest.CNY("90.00"), Reason: "quality", InternalNote: "开裂，已看照片", Payee: "bank:6200000000000047, 钱进"}
	waiting := s.Send(large, "AWAITING_APPROVAL")
	owner := consoletest.NewSmallPhone(c, "wang")
	owner.Follow(`#menu a[href^="/console/todo"]`)
	owner.Sees("开裂，已看照片")
	owner.Sound("job-6-approve")
	ignoresTaps := consoletest.Ask[bool](owner.Tab, `{
		const old = document.querySelector('button[value=approve]'), fresh = old.cloneNode(true);
		old.replaceWith(fresh);
		getComputedStyle(fresh).pointerEvents === 'none';
	}`)
	if !ignoresTaps {
		t.Error("a button that has just appeared takes the second half of a double tap")
	}
	owner.Follow(`button[value=approve]`)
	owner.Took("approving", 2, 0)
	s.AwaitStatus(waiting, "PAID")
	owner.Open(shell.PayoutAddress(waiting))
	owner.Choose(`#more-actions > summary`)
	owner.Sound("job-7-actions")
	owner.Open(shell.Root + shell.SettingsPath)
	owner.Sound("job-8-more")
}

func TestPastedAccountAppearsInItsFields(t *testing.T) {
	s := consoletest.NewTypingShop(t)
	s.AddOrderWithoutAccount("t1", "lily")
	amy := consoletest.NewSmallPhone(consoletest.NewChrome(t, s.Site), "amy")
	amy.Open(shell.Root + "/pay?order=t1")
	amy.Fill("payee", "卡号：6200000000000013，林梅，谢谢\t")
	const fields = `[...document.querySelectorAll('.typed-account input')].map((field) => field.value).join()`
	poll.Until(t, "the account in its fields", func() bool { return consoletest.Ask[string](amy.Tab, fields) == "6200000000000013,林梅" })
}
