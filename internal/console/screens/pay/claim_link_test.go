package pay

import (
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/console/shell"
)

func TestPayNamesTheLimitOfAClaim(t *testing.T) {
	t.Parallel()
	v := &shell.Visit{Deciding: &domain.Policy{
		PayeeSource: domain.PayeeSourceClaim, ClaimLinksToStaff: true, PayeeNotOnOrder: domain.PayeeRequireApproval,
		PayeeReviewMax: &domain.Money{Minor: 200_00, Currency: "CNY"},
	}}
	v.Caller.Role = string(domain.RoleAgent)
	for most, want := range map[string]bool{"200.00": false, "200.01": true} {
		r := &room{Most: new(apitest.CNY(most))}
		r.ClaimReview = claimReview(v, &types.Order{}, r)
		if help := r.Help("en"); strings.Contains(help, "a claim above ¥200.00") != want {
			t.Errorf("up to %s: %s", most, help)
		}
	}
}
