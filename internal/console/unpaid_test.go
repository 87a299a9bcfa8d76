package console

import "github.com/amends-ledger/amends/internal/dev/test/consoletest"

// leaveUnpaid adds a returned payout.
func leaveUnpaid(s *consoletest.FormSite) {
	s.OpenShop()
	s.GiveBack(s.Request("1.00", "PAID"))
}
