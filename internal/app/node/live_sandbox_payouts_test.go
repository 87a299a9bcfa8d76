package node_test

import (
	"testing"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/app/datadir"
	"github.com/amends-ledger/amends/internal/app/node"
)

// A rail that is added to a sandbox pays nothing that was requested there, whether a service or a
// subcommand is the first to use it. Merchants that stay in the sandbox keep their payouts.
func TestAddedRailPaysNoSandboxPayout(t *testing.T) {
	for _, serves := range []bool{true, false} {
		h := datadir.Home(t.TempDir())
		s := open(t, h, node.Options{NoRail: true})
		s.shops("m1", "stays")
		s.shopWithCodes(t, "coded")
		authorized, awaitsCode, stays := s.payout(t, "m1", "test"), s.payout(t, "coded", "test"), s.payout(t, "stays", "test")
		check(t, s.Node.Close())

		bank := connectBank(t, h, "merchants: [m1, coded]")
		s = open(t, h, node.Options{Serves: serves})
		s.Wait("m1", s.payout(t, "m1", "real"), "PayoutPaid")
		s.Wait("stays", stays, "PayoutPaid")
		for merchant, no := range map[string]string{"m1": authorized, "coded": awaitsCode} {
			if cancelled := first[domain.PayoutCancelled](t, s, merchant); cancelled.Payout != no {
				t.Errorf("%s: cancelled %s, want %s", merchant, cancelled.Payout, no)
			}
		}
		if check(t, s.Node.Close()); len(bank.paid) != 1 {
			t.Errorf("the bank paid %v", bank.paid)
		}
	}
}
