package console

import (
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/apitest"
)

func TestCodePageSaysWhatTheCodeDoesNow(t *testing.T) {
	t.Parallel()
	const note = "red packet"
	record := func(amount, reason string) func(*clearingSite) {
		return func(s *clearingSite) {
			s.wang.pressOn(s.wang.get(Root+"/paid-elsewhere?order=o1"), "record", "amount", amount, "reason", reason, "note", note).has(t, note)
		}
	}
	pays, asks := english("payment.effect", "amount", "¥12.30"), english("payment.effect.approval", "amount", "¥12.30")
	for name, c := range map[string]struct {
		meanwhile  func(*clearingSite)
		has, lacks []string
		status     string
	}{
		"nothing":  {func(*clearingSite) {}, []string{pays}, []string{`id="order-history"`, asks}, "PAID"},
		"the same": {record("12.30", "shipping"), []string{note, asks, `id="after-code"`}, []string{pays}, "AWAITING_APPROVAL"},
		"a cancelled order": {func(s *clearingSite) {
			s.must(nil, s.platform().PutOrder(t.Context(), "o1", types.OrderFacts{State: domain.OrderCancelled, Customer: "buyer-o1", Total: apitest.CNY("300.00")}))
		}, []string{`id="blocked"`, `value="cancel"`}, []string{pays}, ""},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newClearingSite(t)
			s.recheckOrders()
			s.publish(func(p *domain.Policy) { p.DuplicateMinutes, p.CodeBeforeApproval = 30, true })
			asked := s.amy.askFor("o1", "12.30")
			c.meanwhile(s)
			var page shown
			for range domain.MaxSMSTries + 1 { // looking uses up no attempt
				page = s.amy.get(asked.at)
			}
			page.has(t, c.has...)
			page.lacks(t, c.lacks...)
			if c.status != "" {
				s.enterCode(s.amy, page)
				s.awaitStatus(payoutAt(page), c.status)
			}
		})
	}
}
