package team

import (
	"net/http"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
)

// Each form changes its own keys and nothing else.
func TestPolicyForms(t *testing.T) {
	t.Parallel()
	s := &consoletest.FormSite{Site: consoletest.NewSite(t)}
	b, want := s.Session(apitest.Platform), s.LatestPolicy()
	post := func(fields string) consoletest.Shown {
		return b.Post(shell.PoliciesPath+"standard", append([]string{"key", shell.HashOf(fields), "do"}, strings.Fields(fields)...)...)
	}
	publish := func(fields string) {
		t.Helper()
		asked := post(fields)
		b.Confirmed(asked)
		b.Confirmed(asked).Has(t, `class="saved"`) // a double click
		if diff := cmp.Diff(want, s.LatestPolicy()); diff != "" {
			t.Fatalf("after %s (-want +got):\n%s", fields, diff)
		}
	}
	const reasons = "reasons reason shipping label.shipping Postage new_reason Late"
	late := "custom_" + shell.HashOf(shell.HashOf(reasons))[:6]
	want.ReasonsAllowed, want.ReasonLabels["shipping"], want.ReasonLabels[late] = []string{"shipping", late}, "Postage", "Late"
	post(reasons).Has(t, "Late", "Postage")
	if page := post(reasons).HTML; strings.Contains(page, late) || strings.Contains(page, "price_difference") {
		t.Errorf("the comparison shows codes: %s", page)
	}
	publish(reasons)
	s.Session(apitest.Agent).Get(shell.Root+"/pay?order=o1").Has(t, `value="`+late+`"`, "Late")
	for _, wrong := range []string{"reasons", "reasons reason shipping new_reason postage"} {
		if page := post(wrong); page.Status != http.StatusUnprocessableEntity {
			t.Errorf("%s: status %d", wrong, page.Status)
		}
	}

	want.PayeeSource, want.ClaimLinksToStaff = domain.PayeeSourceClaim, true
	publish("payee payee_source claim")

	want.EligibleModes, want.IneligibleModes = append(want.EligibleModes, domain.ModeFBP), want.IneligibleModes[1:]
	want.Rollout, want.SelfAfterSales = true, false
	publish("eligibility mode.FBP eligible rollout yes wallet_required yes")
}
