package payout

import (
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
)

func TestIsNotKept(t *testing.T) {
	t.Parallel()
	yuan := func(amount string) *types.Money { return &types.Money{Amount: amount, Currency: "CNY"} }
	for want, payouts := range map[bool][]types.Payout{
		true:  {{Status: "PAID", Misdirected: true}, {Status: "PAID", MaybePaidBack: true}, {Status: "PAID", Recovered: yuan("5.00")}},
		false: {{Status: "PAID"}, {Status: "PAID", Recovered: yuan("4.99")}, {Status: "RETURNED", MaybePaidBack: true}},
	} {
		for i, p := range payouts {
			p.Money = *yuan("5.00")
			if IsNotKept(&p) != want {
				t.Errorf("payout %d: want %t", i, want)
			}
		}
	}
}

func TestAwaitsFollowUp(t *testing.T) {
	t.Parallel()
	for want, payouts := range map[bool][]types.Payout{
		true:  {{OpenDispute: "P1-1"}, {Owed: &types.Owed{Dispute: "P1-1"}}},
		false: {{}, {OpenDispute: "P1-2"}, {Owed: &types.Owed{}}, {Owed: &types.Owed{Dispute: "P1-2"}}},
	} {
		for i, p := range payouts {
			if AwaitsFollowUp(&p, "P1-1") != want {
				t.Errorf("payout %d: want %t", i, want)
			}
		}
	}
}

func TestStandsApart(t *testing.T) {
	t.Parallel()
	for want, requests := range map[bool][]domain.PayoutTerms{
		true: {{Reason: "quality"}},
		false: {
			{Reason: "shipping"},
			{Reason: "quality", Earlier: "P1"},
			{Reason: "quality", Replaces: "P1"},
			{Reason: "quality", AdditionalTo: &[]string{"P1"}},
		},
	} {
		for i, terms := range requests {
			if StandsApart(&terms, "shipping") != want {
				t.Errorf("request %d: want %t", i, want)
			}
		}
	}
}

func TestPlatformDecides(t *testing.T) {
	t.Parallel()
	agents := func(w *types.Waiting) types.Payout { return types.Payout{RequestedBy: "agent/amy", Waiting: w} }
	for want, payouts := range map[bool][]types.Payout{
		true:  {{RequestedBy: "owner"}, {RequestedBy: "owner/boss"}, agents(&types.Waiting{MayReject: true})},
		false: {agents(nil), agents(&types.Waiting{}), agents(&types.Waiting{MayReject: true, MayApprove: true})},
	} {
		for i, p := range payouts {
			if PlatformDecides(&p) != want {
				t.Errorf("payout %d: want %t", i, want)
			}
		}
	}
}
