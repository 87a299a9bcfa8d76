package overview

import (
	"strings"
	"testing"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/derive/compensation"
)

var ten = types.Money{Amount: "10.00", Currency: "CNY"}

func wordsOf(c types.Compensation) *View {
	return Of(&c, Options{Lang: "en", Zone: time.UTC, Payout: "P1", Who: func(a *types.CompensationAct) string { return a.By }})
}

func ruled(payout, kind string) types.CompensationCase {
	said := types.CompensationComplaint{Kind: kind, CompensationAct: types.CompensationAct{Why: "about " + payout}}
	return types.CompensationCase{PayoutNo: payout, Complaints: []types.CompensationComplaint{said}, Outcome: domain.DisputeUpheld, Ruling: &types.CompensationAct{}}
}

func TestSimulatedAmountIsCalledSo(t *testing.T) {
	t.Parallel()
	real := types.CompensationRow{Result: "received", Total: compensation.Received}
	simulated := real
	simulated.Simulated = true
	for want, rows := range map[string][]types.CompensationRow{
		"Received through Amends":                    {real},
		"Received through Amends (simulated)":        {simulated},
		"Received through Amends (partly simulated)": {real, simulated},
	} {
		v := wordsOf(types.Compensation{Rows: rows, Totals: &types.CompensationTotals{Received: ten}})
		if v.Totals[0].Name != want || strings.Contains(v.Rows[0].Result, "simulated") != rows[0].Simulated {
			t.Errorf("want %q, got %+v and %q", want, v.Totals, v.Rows[0].Result)
		}
	}
}

func TestBriefSaysOnceThatAPayoutIsSimulated(t *testing.T) {
	t.Parallel()
	for total, noted := range map[string]bool{compensation.Received: false, compensation.Pending: true} {
		v := wordsOf(types.Compensation{Rows: []types.CompensationRow{{Total: total, Simulated: true}}, Totals: &types.CompensationTotals{}})
		if got := strings.Join(v.Brief(func(string) bool { return true }), "\n"); strings.Contains(got, "moved no money") != noted {
			t.Errorf("%s: %s", total, got)
		}
	}
}

func TestLossIsSomebodyElsesOnlyIfThatWasFound(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ kind, repaidBy, want string }{
		{domain.DisputeWrongPayee, "staff", "overview.total.lost"},
		{domain.DisputeNotReceived, "account_holder", "overview.total.lost"},
		{domain.DisputeNotReceived, "staff", "overview.total.never_arrived"},
	} {
		row := types.CompensationRow{Number: "P1", Lost: &ten, Repayments: []types.CompensationRepayment{{By: c.repaidBy}}}
		v := wordsOf(types.Compensation{Rows: []types.CompensationRow{row}, Cases: []types.CompensationCase{ruled("P1", c.kind)}, Totals: &types.CompensationTotals{Lost: ten}})
		if got := v.Totals[len(v.Totals)-1]; got.Name != v.Say(c.want) || got.Value != "CNY 10.00" {
			t.Errorf("%+v: got %+v", c, got)
		}
	}
	if v := wordsOf(types.Compensation{Totals: &types.CompensationTotals{}}); len(v.Totals) != 2 {
		t.Errorf("without a loss, the totals are %+v", v.Totals)
	}
}

func TestCaseAboutTheWrongPersonIsNeverFolded(t *testing.T) {
	t.Parallel()
	page, err := wordsOf(types.Compensation{
		Rows: []types.CompensationRow{{Number: "P4", Repayments: []types.CompensationRepayment{{By: "account_holder"}}}},
		Cases: []types.CompensationCase{
			ruled("P1", domain.DisputeUnderpaid), ruled("P2", domain.DisputeWrongPayee), ruled("P3", domain.DisputeOther), ruled("P4", domain.DisputeNotReceived),
		},
	}).HTML("cases")
	if err != nil {
		t.Fatal(err)
	}
	shown, folded, _ := strings.Cut(string(page), "<details>")
	for payout, want := range map[string]bool{"P1": true, "P2": true, "P3": false, "P4": true} {
		if strings.Contains(shown, "about "+payout) != want || strings.Contains(folded, "about "+payout) == want {
			t.Errorf("the case of %s should be shown: %t\n%s", payout, want, page)
		}
	}
}

func TestUndecidedCaseSaysWhatWasPaidSince(t *testing.T) {
	t.Parallel()
	for key, k := range map[string]types.CompensationCase{
		"overview.undecided": {}, "overview.undecided.part": {PaidSince: &ten}, "overview.undecided.paid": {PaidSince: &ten, PaidInFull: true},
	} {
		v := wordsOf(types.Compensation{Cases: []types.CompensationCase{k}})
		if got := v.Cases[0].Statements[0].What; got != v.Say(key, "money", "CNY 10.00") {
			t.Errorf("%s: got %q", key, got)
		}
	}
}
