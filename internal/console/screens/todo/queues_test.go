package todo

import (
	"context"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/google/go-cmp/cmp"
	"golang.org/x/net/html"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/api"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
	"github.com/amends-ledger/amends/internal/dev/test/testpolicy"
)

// The platform sees what waits at m1 while it has selected another merchant, and each link opens.
func TestQueues(t *testing.T) {
	if testing.Short() {
		t.Skip("long: exhaustive")
	}
	t.Parallel()
	s, ctx := consoletest.NewFormSite(t, consoletest.LedgerState{SetUp: (*consoletest.FormSite).MakeBusy}), t.Context()
	s.Must(s.As(apitest.Platform).Merchant("m2").Put(ctx, types.MerchantPut{
		Profile: types.MerchantProfile{Zone: "UTC", Currency: "CNY", Policy: "standard"}, Owner: &types.Operator{ID: "chief", Phone: "+8613800138222"},
	}))
	paid, disputed, awaiting := s.Payouts[0], s.Payouts[1], s.Payouts[2]
	b := s.Session(apitest.Platform)
	page := b.Get("/console/platform/queues?merchant=m2")
	for id, want := range map[string]string{"approval": awaiting, "dispute": disputed, "break": "s1-B1", "unknown": consoletest.Message("queues.empty")} {
		if got := consoletest.TextAt(t, page, "queue-"+id); !strings.Contains(got, want) || strings.Contains(got, paid) {
			t.Errorf("queue %s is %q, want %s", id, got, want)
		}
	}
	for _, path := range []string{"/console/records/" + disputed, "/console/records/" + strings.ToLower(awaiting), "/console/records/" + paid + "?merchant=m2"} {
		if got := b.Get(path); got.Status != http.StatusOK {
			t.Errorf("%s while m2 is selected: %d", path, got.Status)
		}
	}
	if got := s.Session(apitest.Foreign).Get("/console/records/" + paid); got.Status != http.StatusNotFound {
		t.Errorf("another merchant's owner gets %d", got.Status)
	}

	s.Must(s.Platform().CloseBreak(ctx, "s1-B1", types.BreakClose{Resolution: "written_off"}))
	if got := consoletest.TextAt(t, s.Session(apitest.Platform).Get("/console/platform/queues?kind=break"), "queue-break"); strings.Contains(got, "s1-B1") || !strings.Contains(got, "s1-B2") {
		t.Errorf("after closing the first break, the queue is %q", got)
	}
}

// Only the requester sees a simulated code, and nobody once any provider is real.
func TestSandboxCode(t *testing.T) {
	t.Parallel()
	sandbox := types.Sandbox{Payouts: types.SandboxAll, SMS: true}
	var known atomic.Pointer[types.Sandbox]
	var liveElsewhere atomic.Bool
	known.Store(&sandbox)
	s := &consoletest.FormSite{Site: consoletest.NewSiteWith(t, func(o *api.Options) {
		o.Sandbox = func(string) types.Sandbox { return *known.Load() }
		o.Simulated = func(context.Context) (bool, error) { return !liveElsewhere.Load(), nil }
	}, nil)}
	s.OpenShop()
	s.Must(s.Owner().AddAgent(t.Context(), types.Operator{ID: "ned", Phone: "+8613700137000"}))
	s.Must(s.Owner().GrantPermissions(t.Context(), "ned", []string{"view", "initiate", "export"}))
	no := s.Request("30.00", "AWAITING_SMS")
	code, err := s.Code(t.Context(), no)
	s.Must(nil, err)
	if got := consoletest.TextAt(t, s.Session(apitest.Agent).Get("/console/records/"+no), "sandbox-code"); got != code {
		t.Errorf("the page shows %q, and %q was sent", got, code)
	}
	hidden := func(when string, as client.Token) {
		if got, err := s.As(as).Merchant("m1").SandboxCode(t.Context(), no); err == nil {
			t.Errorf("%s: %s gets %+v", when, as, got)
		}
	}
	for _, as := range []client.Token{apitest.Owner, "agent:m1:ned", apitest.Platform, apitest.Auditor, apitest.Foreign} {
		hidden("sandbox", as)
	}
	liveElsewhere.Store(true)
	hidden("another node is live", apitest.Agent)
	liveElsewhere.Store(false)
	for when, state := range map[string]types.Sandbox{
		"real SMS": {Payouts: types.SandboxAll}, "real rails": {Payouts: types.SandboxNone, SMS: true},
	} {
		known.Store(&state)
		hidden(when, apitest.Agent)
	}
}

// The form changes the limits that it shows, and no other key of the policy.
func TestLimitsForm(t *testing.T) {
	t.Parallel()
	s := &consoletest.FormSite{Site: consoletest.NewSite(t)}
	b := s.BrowserAs(apitest.Platform)
	submit := func(pairs ...string) consoletest.Shown {
		for _, f := range consoletest.ReadDocument(t, b.Get(shell.PoliciesPath+"standard")).Forms {
			if values := f.Values(func(*html.Node) bool { return true }); values.Has("amount_max") {
				return b.Submit(f, consoletest.Pressing(consoletest.With(values, pairs...), f.Buttons[0])).Shown
			}
		}
		t.Fatal("the page has no form for the limits")
		return consoletest.Shown{}
	}
	for field, value := range map[string]string{"amount_max": "0.01", "order_count_max": "1.5", "order_window_days": "99999", "approval_percent": "", "approval_floor": "1.234"} {
		if got := submit(field, value); got.Status != http.StatusUnprocessableEntity {
			t.Errorf("%s=%q: %d", field, value, got.Status)
		}
	}
	b.Confirmed(submit("amount_max", "1,000.5", "order_count_max", ""))
	published, err := s.As(apitest.Platform).Policy(t.Context(), "standard")
	s.Must(nil, err)
	got, err := shell.PolicyIn(&published)
	s.Must(nil, err)
	want := testpolicy.Plain("CNY")
	want.AmountMax.Minor, want.OrderCountMax = 1000_50, 0
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("the published policy differs (-want +got):\n%s", diff)
	}
}
