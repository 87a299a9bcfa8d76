package records

import (
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
)

func TestCodePageSaysWhatTheCodeDoesNow(t *testing.T) {
	t.Parallel()
	const note = "red packet"
	record := func(amount, reason string) func(*consoletest.ClearingSite) {
		return func(s *consoletest.ClearingSite) {
			s.Wang.PressOn(s.Wang.Get(shell.Root+"/paid-elsewhere?order=o1"), "record", "amount", amount, "reason", reason, "note", note).Has(t, note)
		}
	}
	pays, asks := consoletest.English("payment.effect", "amount", "¥12.30"), consoletest.English("payment.effect.approval", "amount", "¥12.30")
	for name, c := range map[string]struct {
		meanwhile  func(*consoletest.ClearingSite)
		has, lacks []string
		status     string
	}{
		"nothing":  {func(*consoletest.ClearingSite) {}, []string{pays}, []string{`id="order-history"`, asks}, "PAID"},
		"the same": {record("12.30", "shipping"), []string{note, asks, `id="after-code"`}, []string{pays}, "AWAITING_APPROVAL"},
		"a cancelled order": {func(s *consoletest.ClearingSite) {
			s.Must(nil, s.Platform().PutOrder(t.Context(), "o1", types.OrderFacts{State: domain.OrderCancelled, Customer: "buyer-o1", Total: apitest.CNY("300.00")}))
		}, []string{`id="blocked"`, `value="cancel"`}, []string{pays}, ""},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := consoletest.NewClearingSite(t)
			s.RecheckOrders()
			s.Publish(func(p *domain.Policy) { p.DuplicateMinutes, p.CodeBeforeApproval = 30, true })
			asked := s.Amy.AskFor("o1", "12.30")
			c.meanwhile(s)
			var page consoletest.Shown
			for range domain.MaxSMSTries + 1 { // looking uses up no attempt
				page = s.Amy.Get(asked.At)
			}
			page.Has(t, c.has...)
			page.Lacks(t, c.lacks...)
			if c.status != "" {
				s.EnterCode(s.Amy, page)
				s.AwaitStatus(consoletest.PayoutAt(page), c.status)
			}
		})
	}
}
