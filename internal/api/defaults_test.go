package api

import (
	"encoding/json"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/policy"
)

func TestRegistrationNamesAPolicy(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		published, named string
		gets             string // "" is a refusal
	}{
		"nothing published":           {"", "", "builtin-CNY"},
		"the platform's standard":     {"standard", "", "standard"},
		"a changed built-in one":      {"builtin-CNY", "", "builtin-CNY"},
		"the template's name":         {"", "standard", "standard"},
		"a typo":                      {"", "standrad", ""},
		"omitted beside a policy":     {"strict", "", ""},
		"the template's name too":     {"strict", "standard", ""},
		"the platform's":              {"strict", "strict", "strict"},
		"the built-in one, named":     {"strict", "builtin-CNY", "builtin-CNY"},
		"another currency's":          {"strict", "builtin-USD", ""},
		"only a built-in one":         {"builtin-USD", "", "builtin-CNY"},
		"a numbered built-in one":     {"builtin-CNY-2", "", ""},
		"only the policy of a replay": {"backfill-0123456789ab", "", "builtin-CNY"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := newWorldWith(t, lazyRoutes)
			if c.published != "" {
				w.must(asPlatform, "PUT", "/v1/policies/"+c.published, `{"currency":"CNY"}`)
			}
			profile := map[string]any{"zone": "UTC", "currency": "CNY"}
			if c.named != "" {
				profile["policy"] = c.named
			}
			put := map[string]any{"profile": profile, "owner": types.Operator{ID: "boss", Phone: "+8613800138000"}}
			if c.gets == "" {
				w.fails(w.send(asPlatform, "PUT", m1, put), 400, "INVALID_REQUEST")
				return
			}
			w.must(asPlatform, "PUT", m1, put)
			w.must(asPlatform, "PUT", "/v1/policies/later", `{"currency":"CNY"}`)
			w.must(asPlatform, "PUT", m1, put) // the same registration can be repeated
			var about types.Merchant
			if w.want(w.send(asPlatform, "GET", m1, nil), 200, &about); about.Profile.Policy != c.gets {
				t.Errorf("the merchant has the policy %s, want %s", about.Profile.Policy, c.gets)
			}
		})
	}
}

func TestProfileChangeNamesAPublishedPolicy(t *testing.T) {
	t.Parallel()
	w := newWorldWith(t, lazyRoutes)
	w.must(asPlatform, "PUT", m1, map[string]any{
		"profile": map[string]any{"zone": "UTC", "currency": "CNY", "policy": "builtin-CNY"}, "owner": types.Operator{ID: "boss", Phone: "+8613800138000"},
	})
	change := func(name string, status int) {
		t.Helper()
		w.want(w.send(asPlatform, "PATCH", m1, types.MerchantPatch{Policy: &name}), status, nil)
	}
	change("standard", 400)
	change("", 400)
	w.must(asPlatform, "PUT", "/v1/policies/strict", `{"currency":"CNY"}`)
	change("strcit", 400)
	change("strict", 200)
	change("builtin-CNY", 200)
}

func TestPublishingFillsInDefaults(t *testing.T) {
	t.Parallel()
	w := newWorldWith(t, lazyRoutes)
	const path = "/v1/policies/standard"
	read := func() (v types.PolicyVersion, p domain.Policy) {
		t.Helper()
		w.want(w.send(asPlatform, "GET", path, nil), 200, &v)
		p, err := policy.ReadJSON(v.Policy)
		if err != nil {
			t.Fatal(err)
		}
		return v, p
	}
	w.fails(w.send(asPlatform, "PUT", path, `{"order_count_max":1}`), 400, "INVALID_REQUEST") // no currency
	const first = `{"amount_max":{"amount":"25.00","currency":"CNY"},"order_window_days":"none"}`
	w.want(w.send(asPlatform, "PUT", path, first, "Idempotency-Key", "first"), 200, nil)
	stored, p := read()
	if p.OrderPercentMax == nil || !p.NameUnsettled || p.OrderWindowDays != 0 {
		t.Errorf("the policy is %s", stored.Policy)
	}
	w.must(asPlatform, "PUT", path, json.RawMessage(stored.Policy))
	if again, _ := read(); again.Version != 1 {
		t.Errorf("a round trip changed the policy to %s", again.Policy)
	}

	w.want(w.send(asPlatform, "PUT", path, "name: standard\ncurrency: CNY\namount_max: \"25.00\"\norder_count_max: 1\n", "Content-Type", "application/yaml"), 200, nil)
	for _, query := range []string{"", "?dry_run=true"} {
		w.fails(w.send(asPlatform, "PUT", path+query, first), 400, "INVALID_REQUEST")
	}
	w.want(w.send(asPlatform, "PUT", path, first, "Idempotency-Key", "first"), 200, nil) // a late retry
	if latest, p := read(); latest.Version != 2 || p.OrderCountMax != 1 {
		t.Errorf("version %d is %s", latest.Version, latest.Policy)
	}
}
