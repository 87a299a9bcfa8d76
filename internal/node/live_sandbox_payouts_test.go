package node_test

import (
	"errors"
	"testing"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/claims"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/node"
)

// A rail that is added to a sandbox pays nothing that was requested there, whether a service or a
// subcommand is the first to use it.
func TestAddedRailPaysNoSandboxPayout(t *testing.T) {
	for _, serves := range []bool{true, false} {
		h := datadir.Home(t.TempDir())
		s := open(t, h, node.Options{NoRail: true})
		s.shops("m1")
		s.shopWithCodes(t, "coded")
		authorized, awaitsCode := s.payout(t, "m1", "test"), s.payout(t, "coded", "test")
		check(t, s.Node.Close())

		bank := connectBank(t, h, "merchants: [m1, coded]")
		s = open(t, h, node.Options{Serves: serves})
		s.Wait("m1", s.payout(t, "m1", "real"), "PayoutPaid")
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

// submitClaim leaves a claimed payout on its way to the sandbox, and connects a real rail.
func submitClaim(t *testing.T, then ...domain.Command) (h datadir.Home, no, token string) {
	h = datadir.Home(t.TempDir())
	s := open(t, h, node.Options{Serves: true, ClaimURL: claimURL, NoRail: true})
	s.openShop()
	no, token = s.offer("bea")
	_, err := s.Claims.Claim(t.Context(), token, "sandbox", card("62229999"))
	check(t, err)
	s.Give("m1", "submit", domain.Actor{Role: domain.RoleProcessor}, time.Time{}, domain.SubmitPayout{Payout: no, Rail: "sandbox"})
	for _, c := range then {
		s.Give("", "then", domain.Actor{Role: domain.RolePlatform}, time.Time{}, c)
	}
	check(t, s.Node.Close())
	connectClaimBank(t, h, "http", "")
	return h, no, token
}

// A claim that is on its way to the sandbox fails, which must not reopen its link.
func TestAddedRailReopensNoSandboxLink(t *testing.T) {
	h, no, token := submitClaim(t)
	s := serveClaims(t, h)
	s.Wait("m1", no, "PayoutVoided")
	if _, err := s.Claims.Claim(t.Context(), token, "http", card("62228888")); err == nil {
		t.Error("the sandbox's link was claimed on a real rail")
	}
	s.settled(0)
}

// Releases up to 0.9.0 left such a claim with the sandbox.
func TestLinkRejectedBySandboxTakesNoRealAccount(t *testing.T) {
	h, no, token := submitClaim(t, domain.GoLive{Rails: []domain.RailWentLive{{Rail: "http"}}})
	s := open(t, h, node.Options{Serves: true, ClaimURL: claimURL, NoRail: true})
	s.Give("m1", "reject", domain.Actor{Role: domain.RoleProcessor}, time.Time{}, domain.RecordFailed{Payout: no, Transfer: 1, Code: "ACCOUNT_CLOSED", Correctable: true})
	check(t, s.Node.Close())
	s = serveClaims(t, h)
	if _, err := s.Claims.Claim(t.Context(), token, "http", card("62228888")); !errors.Is(err, claims.ErrSandbox) {
		t.Errorf("claim on a real rail: %v, want %v", err, claims.ErrSandbox)
	}
}
