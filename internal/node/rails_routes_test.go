package node_test

import (
	"context"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/claims"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/dev/test/ledgertest"
	"github.com/amends-ledger/amends/internal/workflow"
)

func TestRailFollowsTheAccount(t *testing.T) {
	h := datadir.Home(t.TempDir())
	cards, wallets := connectClaimBank(t, h, "cards", "merchants: [m1]\n"), connectClaimBank(t, h, "wallets", "merchants: [m1]\naccounts: alipay\n")
	connectClaimBank(t, h, "default", "accounts: wechat\n")
	connectClaimBank(t, h, "extra", "merchants: [m1]\nclaims_only: true\n")
	s := serveClaims(t, h)
	s.openShop()
	for account, bank := range map[string]*claimBank{"bank:62221234, Bea Li": cards, "alipay:2088000000000077": wallets} {
		no, token := s.offer(account)
		if s.until(token, claims.Paid); len(bank.paid()) != 1 || bank.paid()[no] == "" {
			t.Errorf("the rail of %s has paid %v", account, bank.paid())
		}
	}
	s.settled(2)
	if diff := cmp.Diff([]string{"alipay", "bank"}, s.PayeeKinds("m1")); diff != "" {
		t.Error(diff)
	}
	if last, err := s.Funds(h).Last(); err != nil || len(last) != 2 || last[1].Rail != "cards" || last[1].Pooled != "extra,wallets" {
		t.Errorf("the funds check covers %+v, %v", last, err)
	}
}

// With a claim page, the policy decides in the console. Programs deliver their own links.
func TestPolicyDecidesWhoSuppliesTheAccount(t *testing.T) {
	for source, asks := range map[string]bool{"": false, "claim": false, "typed": true, "order": true} {
		s := serveClaims(t, datadir.Home(t.TempDir()))
		s.World.Open("m1", "ph_m1", domain.Policy{PayeeSource: source})
		for ctx, want := range map[context.Context]bool{workflow.WithConsole(t.Context()): asks, t.Context(): false} {
			terms := domain.PayoutTerms{Money: ledgertest.CNY(1_00), Entry: "api"}
			err := s.PayoutRouter().Route(ctx, "m1", &terms)
			if got := err != nil; got != want || got == (terms.Claim == domain.ClaimAccount) {
				t.Errorf("%q, console %t: needs an account: %t, %v", source, workflow.InConsole(ctx), got, err)
			}
		}
	}
}
