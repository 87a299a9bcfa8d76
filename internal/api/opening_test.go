package api

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/dev/test/testpolicy"
)

func TestDryRunOfOpening(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		published, walletOpen, suspended bool
		agreement                        string
		status                           int
	}{
		"eligible":                         {published: true, walletOpen: true, agreement: "1.1", status: 200},
		"closed wallet":                    {published: true, agreement: "1.1", status: 422},
		"suspended":                        {published: true, walletOpen: true, suspended: true, agreement: "1.1", status: 422},
		"outdated agreement":               {published: true, walletOpen: true, agreement: "1", status: 422},
		"eligible, by a built-in policy":   {walletOpen: true, agreement: "1.1", status: 200},
		"closed wallet, by a built-in one": {agreement: "1.1", status: 422},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := newWorldWith(t, lazyRoutes)
			if c.published {
				w.must(asPlatform, "PUT", "/v1/policies/standard", testpolicy.JSON(domain.Policy{WalletRequired: true, AgreementVersion: "1.1"}))
			}
			w.must(asPlatform, "PUT", m1, map[string]any{
				"profile": map[string]any{"zone": "UTC", "currency": "CNY", "policy": "standard", "wallet_open": c.walletOpen},
				"owner":   types.Operator{ID: "boss", Phone: "+8613800138000"},
			})
			if c.suspended {
				w.must(asPlatform, "POST", m1+"/suspension", types.Why{Why: "under review"})
			}
			type outcome struct {
				Failures []types.Failure
				Events   []struct{ Type string }
			}
			open := func(query string) (got outcome) {
				w.want(w.send(asPlatform, "PUT", m1+"/service"+query, types.ServiceOpen{Agreement: c.agreement}, route.ActorHeader, "owner"), c.status, &got)
				return got
			}
			before := w.tail()
			w.want(w.send(asOwner, "PUT", m1+"/service?dry_run=", types.ServiceOpen{Agreement: c.agreement}), 400, nil)
			tried := open("?dry_run=true")
			if after := w.tail(); after != before {
				t.Errorf("the dry run moved the log from %s to %s", before, after)
			}
			if diff := cmp.Diff(open(""), tried); diff != "" || len(tried.Failures)+len(tried.Events) == 0 {
				t.Errorf("%+v (-opening +dry run):\n%s", tried, diff)
			}
		})
	}
}
