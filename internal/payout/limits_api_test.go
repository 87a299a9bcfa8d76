package payout_test

import (
	"reflect"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/dev/test/testpolicy"
	"github.com/amends-ledger/amends/internal/payout"
	"github.com/amends-ledger/amends/rails"
)

// sandboxOnly pays any amount, and needs no account.
type sandboxOnly struct{ payout.Rails }

func (sandboxOnly) InSandbox() bool      { return true }
func (sandboxOnly) SandboxBarred() error { return nil }

// noRails belongs to a merchant who has left the sandbox, but has connected no rail.
type noRails struct{ payout.Rails }

func (noRails) InSandbox() bool   { return false }
func (noRails) PayAccounts() bool { return false }
func (noRails) PayClaims() bool   { return false }
func (noRails) Choose(string) (rail rails.Rail, name, why string) {
	return nil, "alipay", "not connected"
}

// checkDefaultRange expects the range that the default policy gives an order of 300.00.
func checkDefaultRange(t *testing.T, got *types.AmountRange, from *types.Money) {
	t.Helper()
	want := &types.AmountRange{WithoutApproval: apitest.CNY("90.00"), Maximum: apitest.CNY("300.00"), From: from}
	if !reflect.DeepEqual(got, want) {
		t.Errorf("the range is %+v, want %+v", got, want)
	}
}

func TestMissingRailDoesNotNarrowTheRange(t *testing.T) {
	t.Parallel()
	w := openShopWith(t, noRails{}, false)
	putOrder(t, w, "lily", account)
	limits, err := w.As(apitest.Agent).Merchant("m1").PayoutLimits(t.Context(), "r1", "")
	check(t, err)
	if !limits.NoRail {
		t.Error("the limits do not report the missing rail")
	}
	checkDefaultRange(t, limits.Range, nil)
}

func TestLimitsAssumeAReasonThatIsNotDenied(t *testing.T) {
	t.Parallel()
	w, ctx := openShopWith(t, sandboxOnly{}, false), t.Context()
	policy := testpolicy.Plain("CNY")
	policy.ReasonsAllowed, policy.ReasonsDenied = nil, []string{domain.ReasonOther} // every reason but one is allowed
	_, err := w.As(apitest.Platform).PublishPolicy(ctx, "standard", testpolicy.JSON(policy))
	check(t, err)

	limits, err := w.As(apitest.Agent).Merchant("m1").PayoutLimits(ctx, "o1", "")
	check(t, err)
	checkDefaultRange(t, limits.Range, nil)
}

func TestRangeBeginsAtTheDisputedAmountIfLessNeedsApproval(t *testing.T) {
	t.Parallel()
	w, ctx := openShopWith(t, sandboxOnly{}, false), t.Context()
	amy := w.As(apitest.Agent).Merchant("m1")
	amount := apitest.CNY("50.00") // beside it, more than 40.00 needs an approval
	requested, err := amy.RequestPayout(ctx, types.PayoutRequest{OrderNo: "o1", Reason: "quality", Money: amount})
	check(t, err)
	disputed := requested.Value.PayoutNo
	code, err := w.Code(ctx, disputed)
	check(t, err)
	_, err = amy.Confirm(ctx, disputed, code)
	check(t, err)
	_, err = amy.AwaitPayout(ctx, disputed)
	check(t, err)
	_, err = w.As(apitest.Platform).Merchant("m1").Contest(ctx, disputed, types.DisputeOpen{Kind: "not_received", Side: "customer", Why: "nothing arrived"})
	check(t, err)

	limits, err := amy.PayoutLimits(ctx, "o1", disputed)
	check(t, err)
	checkDefaultRange(t, limits.Range, &amount)
}
