package console

import (
	"net/http"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/apitest"
)

func (s *formSite) latestPolicy() domain.Policy {
	s.t.Helper()
	published, err := s.As(apitest.Platform).Policy(s.t.Context(), "standard")
	s.must(nil, err)
	p, err := policyIn(&published)
	s.must(nil, err)
	return p
}

// Each form changes its own keys and nothing else.
func TestPolicyForms(t *testing.T) {
	t.Parallel()
	s := &formSite{site: newSite(t)}
	b, want := s.session(apitest.Platform), s.latestPolicy()
	post := func(fields string) shown {
		return b.post(policiesPath+"standard", append([]string{"key", hashOf(fields), "do"}, strings.Fields(fields)...)...)
	}
	publish := func(fields string) {
		t.Helper()
		asked := post(fields)
		b.confirmed(asked)
		b.confirmed(asked).has(t, `class="saved"`) // a double click
		if diff := cmp.Diff(want, s.latestPolicy()); diff != "" {
			t.Fatalf("after %s (-want +got):\n%s", fields, diff)
		}
	}
	const reasons = "reasons reason shipping label.shipping Postage new_reason Late"
	late := "custom_" + hashOf(hashOf(reasons))[:6]
	want.ReasonsAllowed, want.ReasonLabels["shipping"], want.ReasonLabels[late] = []string{"shipping", late}, "Postage", "Late"
	post(reasons).has(t, "Late", "Postage")
	if page := post(reasons).html; strings.Contains(page, late) || strings.Contains(page, "price_difference") {
		t.Errorf("the comparison shows codes: %s", page)
	}
	publish(reasons)
	s.session(apitest.Agent).get(Root+"/pay?order=o1").has(t, `value="`+late+`"`, "Late")
	for _, wrong := range []string{"reasons", "reasons reason shipping new_reason postage"} {
		if page := post(wrong); page.status != http.StatusUnprocessableEntity {
			t.Errorf("%s: status %d", wrong, page.status)
		}
	}

	want.PayeeSource, want.ClaimLinksToStaff = domain.PayeeSourceClaim, true
	publish("payee payee_source claim")

	want.EligibleModes, want.IneligibleModes = append(want.EligibleModes, domain.ModeFBP), want.IneligibleModes[1:]
	want.Rollout, want.SelfAfterSales = true, false
	publish("eligibility mode.FBP eligible rollout yes wallet_required yes")
}
