package pay

import (
	"net/http"
	"slices"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/console/htmlform"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
)

func TestPayAsksAboutAPaidPayoutThatIsAlike(t *testing.T) {
	t.Parallel()
	s := consoletest.NewSite(t)
	first, amy := s.Pay("o1", "5.00"), s.BrowserAs(apitest.Agent)
	check := func(amount, reason string) consoletest.Shown {
		return amy.Act(shell.Root+"/pay", "check", "order", "o1", "amount", amount, "reason", reason)
	}
	check("6", "quality").Lacks(t, `name="unpaid"`)
	for _, form := range []consoletest.Shown{check("5", "quality"), check("6", "shipping")} {
		all, ticked := consoletest.Answers(t, form, "unpaid")
		if !slices.Equal(all, []string{first, parts.AdditionalPrefix + first}) || ticked != nil {
			t.Fatalf("the answers are %q, ticked %q", all, ticked)
		}
		form.Has(t, "amy paid ¥5.00")
	}
	form := check("5", "shipping")
	if p := s.Payout(consoletest.PayoutAt(amy.PressOn(form, "ask", "unpaid", parts.AdditionalPrefix+first))); p.Replaces != "" {
		t.Errorf("the payout on top replaces %s", p.Replaces)
	}
	amy.PressOn(form, "ask", "unpaid", parts.AdditionalPrefix+first, "key", client.NewKey()).Has(t, consoletest.English("pay.unpaid.changed"))
}

func TestPayAsksAboutTheCustomersOtherOrder(t *testing.T) {
	t.Parallel()
	s := consoletest.NewTypingShop(t)
	for _, order := range []string{"a", "b"} {
		facts := types.OrderFacts{State: "completed", Customer: "lily", Payee: "bank:6200000000000021, Lin Mei", Total: apitest.CNY("800.00")}
		s.Must(nil, s.Platform().PutOrder(t.Context(), order, facts))
	}
	first := s.Send(types.PayoutRequest{OrderNo: "a", Money: apitest.CNY("5.00"), Reason: "shipping"}, "PAID")
	form := s.Amy.Act(shell.Root+"/pay", "check", "order", "b", "amount", "5", "reason", "shipping")
	form.Has(t, "amy paid ¥5.00", `name="additional_to" value="`+first)
	form.Lacks(t, `name="unpaid"`)
	s.Amy.PressOn(form, "ask", "additional_to", first).Has(t, `name="code"`)
}

func TestPayCorrectsAMistake(t *testing.T) {
	t.Parallel()
	s := consoletest.NewSite(t)
	amy := s.BrowserAs(apitest.Agent)
	typo := consoletest.PayoutAt(amy.Act(shell.Root+"/pay", "ask", "order", "o1", "amount", "18", "reason", "shipping"))
	form := amy.Get(shell.Root + "/pay?order=o1")
	correct := func(amount, key string) consoletest.Shown {
		return amy.PressOn(form, "ask", "amount", amount, "reason", "shipping", "unpaid", parts.MistakePrefix+typo, "key", key)
	}
	correct("99999", "one").HasStatus(t, http.StatusUnprocessableEntity)
	if got := s.Payout(typo).Status; got != "AWAITING_SMS" {
		t.Errorf("after a refused correction, the mistake is %s", got)
	}
	made, again := correct("8", "two"), correct("8", "two")
	if p := s.Payout(typo); p.Status != "CANCELLED" || p.ReplacedBy != consoletest.PayoutAt(made) || again.At != made.At {
		t.Errorf("the mistake is %s, replaced by %q; the form led to %s and %s", p.Status, p.ReplacedBy, made.At, again.At)
	}

	owners := consoletest.PayoutAt(s.BrowserAs(apitest.Owner).Act(shell.Root+"/pay", "ask", "order", "o2", "amount", "7", "reason", "shipping"))
	if all, _ := consoletest.Answers(t, amy.Get(shell.Root+"/pay?order=o2"), "unpaid"); !slices.Equal(all, []string{parts.AdditionalPrefix + owners}) {
		t.Errorf("the answers about somebody else's payout are %q", all)
	}
}

func TestPayResendsWhatDidNotArrive(t *testing.T) {
	t.Parallel()
	s := consoletest.NewSite(t)
	first, amy := s.Pay("o1", "5.00"), s.BrowserAs(apitest.Agent)
	fields := []string{"order", "o1", "amount", "5", "reason", "shipping"}
	amy.Act(shell.Root+"/pay", "ask", append(fields, "unpaid", first)...).HasStatus(t, http.StatusUnprocessableEntity) // it was not shown as paid
	form := amy.Act(shell.Root+"/pay", "check", fields...)
	made, again := amy.PressOn(form, "ask", "unpaid", first), amy.PressOn(form, "ask", "unpaid", first)
	if p := s.Payout(consoletest.PayoutAt(made)); p.Status != "AWAITING_APPROVAL" || p.Promise.PromiseNo != first || again.At != made.At {
		t.Errorf("the payout is %s, of promise %s; sent again, the form led to %s", p.Status, p.Promise.PromiseNo, again.At)
	}
	s.BrowserAs(apitest.Owner).Get(shell.TodoAddress).Has(t, first+"-D1")
}

func TestAgentPassesOnThatItDidNotArrive(t *testing.T) {
	t.Parallel()
	s := consoletest.NewSite(t)
	no, amy := s.Pay("o1", "5.00"), s.BrowserAs(apitest.Agent)
	page := amy.Get(shell.PayoutAddress(no))
	page.Lacks(t, `id="open-case"`)
	page.Has(t, `class="done"`)
	amy.PressOn(page, "not_received", "why", "nothing on her card").Lacks(t, `id="not-received"`, `class="done"`)
	s.BrowserAs(apitest.Owner).Get(parts.CaseAddress(no+"-D1")).Has(t, "nothing on her card")
}

func TestOwnerPaysLess(t *testing.T) {
	t.Parallel()
	s := consoletest.NewTypingShop(t)
	no := s.SendToCard("", "r1", "80.00", "6200000000000013", "AWAITING_APPROVAL")
	s.Amy.Get(shell.PayoutAddress(no)).Lacks(t, `id="pay-less"`)
	s.Wang.Get(shell.TodoAddress).Has(t, "less=yes")
	form := s.Wang.Get(htmlform.Attribute(consoletest.ReadDocument(t, s.Wang.Get(shell.PayoutAddress(no))).Find("id", "pay-less"), "href"))
	s.Wang.PressOn(form, "ask", "amount", "80").Has(t, consoletest.English("pay.less.wrong"))
	lower := s.Payout(consoletest.PayoutAt(s.Wang.PressOn(form, "ask", "amount", "60")))
	if was := s.Payout(no); was.Status != "REJECTED" || lower.Replaces != no || lower.PayeeID != was.PayeeID {
		t.Errorf("the request is %s, and the lower payout is %+v", was.Status, lower)
	}
	s.Amy.Get(shell.TodoAddress).Has(t, consoletest.English("todo.lowered", "money", "¥60.00"))
	unpaid := consoletest.English("todo.lowered.unpaid", "money", "¥60.00")
	s.Amy.Get(shell.TodoAddress).Lacks(t, unpaid)
	s.Wang.Confirmed(s.Wang.Act(shell.PayoutAddress(lower.PayoutNo), "cancel"))
	s.Amy.Get(shell.TodoAddress).Has(t, unpaid)
}

func TestAgentTellsTheCustomerOfALoweredPayout(t *testing.T) {
	t.Parallel()
	s := consoletest.NewTypingShop(t)
	no := s.SendToCard("", "r1", "80.00", "6200000000000013", "AWAITING_APPROVAL")
	asked := s.Wang.PressOn(s.Wang.Get(parts.PayAgainAddress("r1", no)+"&less=yes"), "ask", "amount", "20")
	s.Amy.Get(shell.TodoAddress).Lacks(t, consoletest.English("todo.next.tell"))
	lower := consoletest.PayoutAt(s.EnterCode(s.Wang, asked))
	s.AwaitStatus(lower, "PAID")
	s.Amy.Get(shell.TodoAddress).Has(t, consoletest.English("todo.lowered.paid", "money", "¥20.00"), consoletest.English("todo.next.tell"), shell.PayoutAddress(lower))
	s.Amy.Get(shell.PayoutAddress(lower)).Has(t, `id="message"`)
}

func TestPayCorrectsAMistakeBesideAPaidPayout(t *testing.T) {
	t.Parallel()
	s := consoletest.NewSite(t)
	paid, amy := s.Pay("o1", "5.00"), s.BrowserAs(apitest.Agent)
	typo := consoletest.PayoutAt(amy.Act(shell.Root+"/pay", "ask", "order", "o1", "amount", "15", "reason", "quality"))
	form := amy.Act(shell.Root+"/pay", "ask", "order", "o1", "amount", "5", "reason", "quality", "unpaid", parts.MistakePrefix+typo)
	form.Has(t, `name="additional_to" value="`+paid)
	made := amy.PressOn(form, "ask", "additional_to", paid)
	if p := s.Payout(typo); p.Status != "CANCELLED" || p.ReplacedBy != consoletest.PayoutAt(made) {
		t.Errorf("the mistake is %s, replaced by %q; the form led to %s", p.Status, p.ReplacedBy, made.At)
	}
}
