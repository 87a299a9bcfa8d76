package api

import (
	"slices"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/policy"
)

func registration(currency, payeeSource string) map[string]any {
	put := map[string]any{"profile": map[string]any{"zone": "UTC", "currency": currency}, "owner": types.Operator{ID: "boss", Phone: "+8613800138000"}}
	if payeeSource != "" {
		put["payee_source"] = payeeSource
	}
	return put
}

// openOwn registers a merchant without a policy, and opens its service.
func (w *world) openOwn(id, currency string) {
	w.t.Helper()
	w.must(asPlatform, "PUT", "/v1/merchants/"+id, registration(currency, ""))
	w.must("owner:"+id+":boss", "PUT", "/v1/merchants/"+id+"/service", types.ServiceOpen{Agreement: "1.1"})
}

func (w *world) about(id string) (m types.Merchant) {
	w.t.Helper()
	w.want(w.send(asPlatform, "GET", "/v1/merchants/"+id, nil), 200, &m)
	return m
}

// limitsOf returns the name and the content of the policy that a merchant's profile names.
func (w *world) limitsOf(id string) (string, domain.Policy) {
	w.t.Helper()
	var v types.PolicyVersion
	w.want(w.send(asPlatform, "GET", "/v1/policies/"+w.about(id).Profile.Policy, nil), 200, &v)
	p, err := policy.ReadJSON(v.Policy)
	if err != nil {
		w.t.Fatal(err)
	}
	return v.Name, p
}

func (w *world) wantMaximum(id, want string) {
	w.t.Helper()
	if name, p := w.limitsOf(id); name+" "+p.AmountMax.Amount() != want {
		w.t.Errorf("merchant %s has %s %s, want %s", id, name, p.AmountMax.Amount(), want)
	}
}

func maximumOf(amount string) string {
	return `{"currency":"CNY","reasons_allowed":["shipping"],"amount_max":"` + amount + `"}`
}

func TestMerchantWithoutAPolicyHasOneAtOnce(t *testing.T) {
	t.Parallel()
	w := newWorldWith(t, lazyRoutes)
	w.must(asPlatform, "PUT", m1, registration("CNY", ""))
	w.must(asPlatform, "PUT", "/v1/merchants/m2", registration("USD", ""))
	w.must("owner:m1:boss", "PUT", m1+"/sms-exemption", types.Exemption{Max: cny("10.00")})
	w.wantMaximum("m1", "builtin-CNY 200.00")
	w.wantMaximum("m2", "builtin-USD 200.00")
}

func TestPolicyInAnotherCurrencyStopsTheOpening(t *testing.T) {
	t.Parallel()
	const boss = "owner:m1:boss"
	w, opening := newWorldWith(t, lazyRoutes), types.ServiceOpen{Agreement: "1.1"}
	w.must(asPlatform, "PUT", "/v1/policies/standard", maximumOf("20.00"))
	w.must(asPlatform, "PUT", m1, types.MerchantPut{
		Profile: types.MerchantProfile{Zone: "UTC", Currency: "USD", Policy: "standard"}, Owner: &types.Operator{ID: "boss", Phone: "+8613800138000"},
	})
	w.fails(w.send(boss, "PUT", m1+"/service", opening), 400, "INVALID_REQUEST")
	w.must(asPlatform, "PATCH", m1, `{"policy":"builtin-USD"}`)
	w.must(boss, "PUT", m1+"/service", opening)
}

func TestFirstStandardMustReachAMerchant(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		method, path string
		body         any
		status       int
	}{
		"all have the built-in policy": {"GET", m1, nil, 400},
		"that has been changed":        {"PUT", "/v1/policies/builtin-CNY", maximumOf("30.00"), 200},
		"one has standard": {"PUT", "/v1/merchants/m2", types.MerchantPut{
			Profile: types.MerchantProfile{Zone: "UTC", Currency: "CNY", Policy: "standard"}, Owner: &types.Operator{ID: "boss", Phone: "+8613800138000"},
		}, 200},
		"it is published for the merchant": {"PUT", "/v1/policies/standard?merchant=m1", maximumOf("30.00"), 200},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := newWorldWith(t, lazyRoutes)
			w.openOwn("m1", "CNY")
			w.must(asPlatform, c.method, c.path, c.body)
			w.want(w.send(asPlatform, "PUT", "/v1/policies/standard", maximumOf("20.00")), c.status, nil)
		})
	}
}

func TestPolicyForTheOnlyMerchantKeepsItsName(t *testing.T) {
	t.Parallel()
	w := newWorldWith(t, lazyRoutes)
	w.openOwn("m1", "CNY")
	w.must(asPlatform, "PUT", "/v1/policies/standard?merchant=m1", maximumOf("150.00"))
	w.must(asPlatform, "PUT", "/v1/policies/standard", maximumOf("20.00"))
	w.wantMaximum("m1", "standard 20.00")
}

func TestPolicyForOneMerchantReachesNoOther(t *testing.T) {
	t.Parallel()
	w := newWorldWith(t, lazyRoutes)
	publish := func(name, merchant, amount string, more ...string) reply {
		return w.send(asPlatform, "PUT", "/v1/policies/"+name+"?merchant="+merchant, maximumOf(amount), more...)
	}
	w.must(asPlatform, "PUT", "/v1/policies/standard", maximumOf("100.00"))
	w.openOwn("m1", "CNY")
	w.openOwn("m2", "CNY")
	w.fails(publish("standard", "m1", "900.00"), 400, "INVALID_REQUEST")
	w.want(w.send(asPlatform, "PUT", "/v1/policies/own?merchant=m1&dry_run=true", maximumOf("900.00")), 200, nil)
	w.wantMaximum("m1", "standard 100.00")
	var changed types.Changed
	if w.want(publish("own", "m1", "900.00", "Idempotency-Key", "raise"), 200, &changed); len(changed.Loosened) != 1 {
		t.Errorf("the response lists %q as loosened", changed.Loosened)
	}
	w.wantMaximum("m1", "own 900.00")
	w.wantMaximum("m2", "standard 100.00")
	w.fails(publish("standard", "m2", "50.00"), 400, "INVALID_REQUEST") // later merchants get standard too
	w.fails(publish("own", "m2", "5.00"), 400, "INVALID_REQUEST")

	w.must(asPlatform, "PATCH", m1, `{"policy":"standard"}`)
	w.want(publish("own", "m1", "900.00", "Idempotency-Key", "raise"), 200, nil)
	w.wantMaximum("m1", "standard 100.00") // a retry assigns nothing

	w.fails(publish("own", "nobody", "5.00"), 404, "NOT_FOUND")
	w.fails(w.send(asPlatform, "PUT", "/v1/policies/own?merchant=m2", `{"currency":"CNY","reasons_allowed":["shipping"]}`), 400, "INVALID_REQUEST") // it would raise 100.00
	w.fails(w.send(asPlatform, "PUT", "/v1/policies/own?merchant=m2", `{"currency":"USD","amount_max":"5.00"}`), 400, "INVALID_REQUEST")
	w.wantMaximum("m2", "standard 100.00")
}

func TestAnswersOfAnOwnShop(t *testing.T) {
	t.Parallel()
	const boss = "owner:m1:boss"
	w, opening := newWorldWith(t, lazyRoutes), types.ServiceOpen{Agreement: "1.1", SMSCover: true}
	w.must(asPlatform, "PUT", m1, registration("CNY", "typed"))
	w.must(asPlatform, "PUT", m1, registration("CNY", "typed"))
	w.fails(w.send(asPlatform, "PATCH", m1, `{"payee_source":"order"}`), 400, "INVALID_REQUEST")
	if _, p := w.limitsOf("m1"); p.PayeeSource != "typed" || !p.TypedOrders {
		t.Errorf("the policy is %+v", p)
	}
	w.want(w.send(boss, "PUT", m1+"/service", opening, "Idempotency-Key", "open"), 200, nil)
	if cover := w.about("m1").SMSCover; cover == nil || *cover != (types.SMSCover{Total: cny("500.00"), Minutes: 240}) {
		t.Errorf("the cover is %v", cover)
	}
	if notes := w.suggestQuota(boss); notes != nil {
		t.Errorf("a quota beside a cover has the notes %q", notes)
	}

	w.must(boss, "PUT", m1+"/sms-cover", types.SMSCover{Total: cny("0.00")})
	w.want(w.send(boss, "PUT", m1+"/service", opening, "Idempotency-Key", "open"), 200, nil)
	w.fails(w.send(boss, "PUT", m1+"/service", opening, "Idempotency-Key", "again"), 400, "INVALID_REQUEST")
	if cover := w.about("m1").SMSCover; cover != nil {
		t.Errorf("opening again brought the cover back: %v", cover)
	}
}

func TestShopWithoutAnswersGetsNoCover(t *testing.T) {
	t.Parallel()
	const boss = "owner:m1:boss"
	w := newWorldWith(t, lazyRoutes)
	w.must(asPlatform, "PUT", m1, registration("CNY", ""))
	w.fails(w.send(boss, "PUT", m1+"/service", types.ServiceOpen{Agreement: "1.1", SMSCover: true}), 400, "INVALID_REQUEST")
	w.openOwn("m1", "CNY")
	if notes := w.suggestQuota(boss); len(notes) != 1 {
		t.Errorf("a quota that the codes cannot reach has the notes %q", notes)
	}
	if _, p := w.limitsOf("m1"); p.TypedOrders || p.SMSCoverMax != nil || !slices.Contains(p.ApprovalRules, domain.RuleQuotaExceeded) {
		t.Errorf("the policy is %+v", p)
	}
}

// suggestQuota adds an agent with the suggested quota, and returns the response's notes.
func (w *world) suggestQuota(owner string) []string {
	var changed types.Changed
	w.must(owner, "POST", m1+"/agents", types.Operator{ID: "amy", Phone: "+8613900139000"})
	w.want(w.send(owner, "PATCH", m1+"/quotas/amy", `{"suggested":true}`), 200, &changed)
	return changed.Notes
}
