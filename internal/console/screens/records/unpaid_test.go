package records

import (
	"net/http"
	"slices"
	"testing"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/clock/clocktest"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/rails/sandbox"
)

func TestUnpaidCustomerIsShownEverywhere(t *testing.T) {
	t.Parallel()
	s := consoletest.NewSite(t)
	s.Pay("o2", "3.00")
	no := s.Returned("o1", "12.00", "shipping")
	amy, owner := s.BrowserAs(apitest.Agent), s.BrowserAs(apitest.Owner)
	for _, b := range []*consoletest.Browser{amy, owner} {
		todo := b.Get(shell.TodoAddress)
		todo.Has(t, `name="unpaid" value="`+no, "from="+no, `<b class="count">1</b>`)
		todo.Lacks(t, consoletest.English("todo.empty"))
		b.Get(shell.Root+"/home").Has(t, `/console/todo#unpaid`)
	}
	if got := consoletest.Listed(owner.Get(shell.Root + "/records?unpaid=yes")); !slices.Equal(got, []string{no}) {
		t.Errorf("the filter lists %v, want %s", got, no)
	}
	s.BrowserAs(apitest.Platform).Get(shell.Root+"/platform/queues?kind=unpaid").Has(t, no)
	s.BrowserAs(apitest.Auditor).Get(shell.TodoAddress+"?merchant=m1").Lacks(t, `name="unpaid"`, "from="+no)

	record := amy.Get(shell.PayoutAddress(no))
	record.Has(t, `id="unpaid"`)
	record.Lacks(t, "<span>"+consoletest.English("payment.paid")+"</span>")

	amy.PressOn(amy.PayAgain(no), "ask")
	owner.Get(shell.Root+"/records").Has(t, ">"+consoletest.English("records.replaced")+"<", ">"+consoletest.English("records.replacement")+"<")
	amy.Get(shell.TodoAddress).Lacks(t, `name="unpaid"`)
}

func TestCloseUnpaid(t *testing.T) {
	t.Parallel()
	s := consoletest.NewSite(t)
	one, two, three := s.Returned("o1", "1.00", "shipping"), s.Returned("o2", "2.00", "shipping"), s.Returned("o3", "4.00", "shipping")
	amy := s.BrowserAs(apitest.Agent)
	amy.Act(shell.TodoAddress, "close_unpaid", "unpaid", one).HasStatus(t, http.StatusUnprocessableEntity)
	amy.Act(shell.TodoAddress, "close_unpaid", "close_why", "refunded").HasStatus(t, http.StatusUnprocessableEntity)
	question := amy.Act(shell.TodoAddress, "close_unpaid", "unpaid", one, "unpaid", two, "close_why", "refunded")
	question.Has(t, "¥3.00")
	if left, _ := consoletest.Answers(t, amy.Confirmed(question), "unpaid"); !slices.Equal(left, []string{three}) {
		t.Errorf("still unpaid: %v, want %s", left, three)
	}
	record := amy.Confirmed(amy.PressOn(amy.Get(shell.PayoutAddress(three)), "close_unpaid", "close_why", "sent a voucher"))
	record.Has(t, consoletest.English("unpaid.closed", "who", "amy", "why", "sent a voucher"), consoletest.English("unpaid.at_risk.closed"), `id="again"`)
	record.Lacks(t, `id="unpaid"`)
	amy.Get(shell.TodoAddress).Has(t, consoletest.English("todo.empty"))
	stale := amy.Act(shell.TodoAddress, "close_unpaid", "unpaid", three, "close_why", "refunded")
	amy.Confirmed(stale).Has(t, consoletest.English("unpaid.close.nothing"))
}

func TestPayoutInDoubt(t *testing.T) {
	t.Parallel()
	s := consoletest.NewFormSite(t, consoletest.OpenShop)
	s.Refusal.Store(nil)
	s.Bank.Script("", sandbox.Fault{Kind: sandbox.Hold})
	no := s.Request("3.00", "SUBMITTED")
	s.Resolve(no, "failed")
	amy := s.Session(apitest.Agent)
	record := amy.Get(shell.PayoutAddress(no))
	record.Has(t, consoletest.English("payment.now.in_doubt"), consoletest.English("unpaid.at_risk"))
	record.Lacks(t, consoletest.English("payment.now.FAILED"))
	amy.Get(shell.TodoAddress).Has(t, consoletest.English("todo.at_risk"))

	replacement := consoletest.PayoutAt(amy.PressOn(amy.PayAgain(no), "ask"))
	owner := s.Session(apitest.Owner)
	owner.PressOn(owner.Get(shell.TodoAddress), "approve")
	code, err := s.Code(t.Context(), replacement)
	s.Must(nil, err)
	amy.Act(shell.PayoutAddress(replacement), "confirm", "code", code)
	poll.Until(t, "the replacement is at its provider", func() bool { return s.Payout(replacement).Rail != "" })
	now := clocktest.Now()
	s.Must(s.Platform().ImportStatement(t.Context(), types.StatementImport{
		Statement: "s1", Rail: sandbox.Name, From: now.Add(-time.Hour), To: now, Expected: &[]string{},
		Lines: []types.StatementLine{{Reference: no, Money: apitest.CNY("3.00"), Outcome: "paid"}},
	}))
	both := `>` + no + `</a> · <a href="` + shell.PayoutAddress(replacement)
	for _, address := range []string{shell.TodoAddress, shell.Root + "/finance", shell.PayoutAddress(no), shell.PayoutAddress(replacement)} {
		owner.Get(address).Has(t, both)
	}
}

func TestRefusedTransferCanBeStopped(t *testing.T) {
	t.Parallel()
	v := &shell.Visit{Caller: types.Caller{Role: "owner", Operations: []string{"close-unpaid-payouts"}}}
	for _, retrying := range []bool{true, false} {
		p := types.Payout{Status: "SUBMITTED", ProviderError: &types.ProviderError{Retrying: retrying}}
		if got := newUnpaidView(v, &p).MayClose; got != retrying {
			t.Errorf("retrying is %t, and the button is offered: %t", retrying, got)
		}
	}
	if !newUnpaidView(v, &types.Payout{Status: "UNKNOWN"}).MayClose {
		t.Error("a transfer without an answer cannot be stopped")
	}
}
