package console

import (
	"testing"

	"github.com/amends-ledger/amends/api/apitest"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
)

func TestPayAsksAboutARestThatIsOwed(t *testing.T) {
	t.Parallel()
	for _, paysRest := range []bool{true, false} {
		s := newSite(t)
		no, amy, owner := s.pay("o1", "2.00"), s.as(apitest.Agent), s.as(apitest.Owner)
		send := func(action, reason string) shown {
			return amy.act(Root+"/pay", action, "order", "o1", "amount", "18", "reason", reason)
		}
		send("check", "other").lacks(t, `name="rest"`)
		opened := owner.act(payoutAddress(no), "dispute", "kind", "underpaid", "why", "too little", "claimed", "18")
		owner.act(opened.at, "uphold", "reason", "she is right")
		send("check", "shipping").has(t, english("pay.rest.counts"))
		form := send("ask", "other")
		form.has(t, english("pay.unpaid.missing"), english("todo.dispute.rest"))
		answer := "other"
		if paysRest {
			answer = no
		}
		made := payoutAt(amy.pressOn(form, "ask", "rest", answer))
		code, err := s.Code(t.Context(), made)
		if err != nil {
			t.Fatal(err)
		}
		amy.act(payoutAddress(made), "confirm", "code", code)
		poll.Until(t, "it is paid", func() bool { return s.payout(made).Status == "PAID" })
		if paysRest {
			owner.get(todoAddress).lacks(t, english("todo.dispute.rest"))
			amy.get(Root+"/pay?order=o1").lacks(t, `name="rest"`)
		} else {
			owner.get(todoAddress).has(t, english("todo.dispute.rest"))
		}
	}
}
