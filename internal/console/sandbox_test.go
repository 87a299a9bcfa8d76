package console

import (
	"html"
	"regexp"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/api"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
	"github.com/amends-ledger/amends/internal/text/explain"
)

var sandboxBanner = regexp.MustCompile(`(?s)<div class="sandbox".*?</div>`)

// Every page says what is only simulated and where the codes are, also before the login and in
// place of a page that is forbidden or missing. A live ledger's pages say nothing.
func TestSandboxNotice(t *testing.T) {
	if testing.Short() {
		t.Skip("long: opens every page in every language")
	}
	t.Parallel()
	type state struct{ ledger, merchant types.Sandbox }
	var now atomic.Pointer[state]
	now.Store(&state{})
	s := consoletest.NewSiteWith(t, func(o *api.Options) {
		o.Sandbox = func(merchant string) types.Sandbox {
			if merchant == "m1" {
				return now.Load().merchant
			}
			return now.Load().ledger
		}
	}, func(o *shell.Options) { o.Demo = nil })
	if err := s.Shop(t.Context()); err != nil {
		t.Fatal(err)
	}
	check := func(b *consoletest.Browser, path string, want ...string) {
		t.Helper()
		got := html.UnescapeString(sandboxBanner.FindString(b.Get(path).HTML))
		if n := strings.Count(got, "<p>"); n != len(want) {
			t.Errorf("%s in %s: the notice is %q, want %v", path, b.Lang, got, want)
		}
		onlySMS := len(want) == 1 && want[0] == "sandbox.sms.command"
		if title := "<strong>" + display.Say(explain.Lang(b.Lang), "sandbox.title.sms") + "</strong>"; strings.Contains(got, title) != onlySMS {
			t.Errorf("%s in %s: the notice %q has the wrong title for %v", path, b.Lang, got, want)
		}
		for _, name := range want {
			if !strings.Contains(got, display.Say(explain.Lang(b.Lang), name)) || name == "sandbox.sms.command" && !strings.Contains(got, "amends inbox") {
				t.Errorf("%s in %s: the notice %q lacks %s", path, b.Lang, got, name)
			}
		}
	}
	paths := []string{"/console/no-such-page"}
	for _, p := range consoletest.AllPages() {
		paths = append(paths, "/console"+consoletest.Sample.Replace(p.Path))
	}
	all, none := types.SandboxAll, types.SandboxNone
	owner, stranger := s.BrowserAs(apitest.Owner), s.Browser()
	for _, c := range []struct {
		state
		langs        []explain.Lang
		login, pages []string
	}{
		{
			state{types.Sandbox{Payouts: all, SMS: true}, types.Sandbox{Payouts: all, SMS: true}},
			explain.Langs(),
			[]string{"sandbox.payouts", "sandbox.sms.shown"},
			[]string{"sandbox.payouts", "sandbox.sms.shown"},
		},
		{
			state{types.Sandbox{Payouts: none, SMS: true}, types.Sandbox{Payouts: none, SMS: true}},
			explain.Langs()[:1],
			[]string{"sandbox.sms.command"},
			[]string{"sandbox.sms.command"},
		},
		{state{types.Sandbox{Payouts: none}, types.Sandbox{Payouts: none}}, explain.Langs()[:1], nil, nil},
	} {
		now.Store(&c.state)
		for _, lang := range c.langs {
			owner.Lang, stranger.Lang = string(lang), string(lang)
			check(stranger, "/console/login", c.login...)
			for _, path := range paths {
				check(owner, path, c.pages...)
			}
		}
	}
}

// The demo has a page with the codes, and the notice leads there.
func TestSandboxNoticeInDemo(t *testing.T) {
	t.Parallel()
	got := sandboxBanner.FindString(consoletest.NewSite(t).BrowserAs(apitest.Agent).Get("/console/more").HTML)
	if !strings.Contains(got, `href="/demo/inbox"`) {
		t.Errorf("the notice is %q", got)
	}
}

// Once the ledger is live, no page presents a payout that the sandbox paid as a real one.
func TestSimulatedPayoutIsMarked(t *testing.T) {
	t.Parallel()
	var live atomic.Bool
	s := &consoletest.FormSite{Site: consoletest.NewSiteWith(t, func(o *api.Options) {
		o.Sandbox = func(string) types.Sandbox {
			if live.Load() {
				return types.Sandbox{Payouts: types.SandboxNone}
			}
			return types.Sandbox{Payouts: types.SandboxAll}
		}
	}, func(*shell.Options) {})}
	s.OpenShop()
	no := s.Request("1.00", "PAID")
	p, err := s.Owner().Payout(t.Context(), no)
	s.Must(nil, err)
	zone, err := time.LoadLocation("Asia/Shanghai")
	s.Must(nil, err)
	report := "/report?month=" + p.RequestedAt.In(zone).Format("2006-01")
	mark := ">" + consoletest.English("sandbox.mark") + "</span>"
	for _, isLive := range []bool{false, true} {
		live.Store(isLive)
		for path, want := range map[string]string{"/pay": mark, "/records": mark, "/records/" + no: mark, report: consoletest.English("report.simulated")} {
			if got := strings.Contains(s.Session(apitest.Owner).Get(shell.Root+path).HTML, want); got != isLive {
				t.Errorf("live %t: %s has %q: %t", isLive, path, want, got)
			}
		}
		if got := strings.Contains(s.Session(apitest.Owner).Get(shell.Root+"/records/"+no).HTML, consoletest.English("payment.done")); got == isLive {
			t.Errorf("live %t: the page says that the customer has the money: %t", isLive, got)
		}
	}
	other, err := s.Owner().PayoutsPage(t.Context(), client.PayoutFilter{Rail: "alipay"}, client.Page{})
	if err != nil || len(other.Payouts) > 0 {
		t.Errorf("payouts of another rail: %v, %v", other.Payouts, err)
	}
}

// Staff who read that the customer received nothing would pay again.
func TestImportedPayoutIsNoTestPayout(t *testing.T) {
	t.Parallel()
	s := &consoletest.FormSite{Site: consoletest.NewSiteWith(t, func(o *api.Options) {
		o.Sandbox = func(string) types.Sandbox { return types.Sandbox{Payouts: types.SandboxNone} }
	}, func(*shell.Options) {})}
	s.OpenShop()
	ctx := t.Context()
	s.Must(nil, s.Orders(ctx, "past"))
	request := types.PayoutRequest{OrderNo: "past", Money: apitest.CNY("1.23"), Reason: "shipping", Entry: "backfill"}
	receipt, err := s.As(apitest.Agent).Merchant("m1").RequestPayout(ctx, request)
	s.Must(nil, err)
	no := receipt.Value.PayoutNo
	s.AwaitStatus(no, "PAID")
	p, err := s.Owner().Payout(ctx, no)
	s.Must(nil, err)
	zone, err := time.LoadLocation("Asia/Shanghai")
	s.Must(nil, err)

	report := "/report?month=" + p.RequestedAt.In(zone).Format("2006-01")
	mark := ">" + consoletest.English("record.imported.mark") + "</span>"
	denials := []string{
		">" + consoletest.English("sandbox.mark") + "</span>", consoletest.English("sandbox.payout"), consoletest.English("report.simulated"),
		consoletest.English("payment.message.test", "message", ""),
	}
	for path, want := range map[string]string{"/pay": mark, "/records": mark, "/records/" + no: consoletest.English("record.imported"), report: "1.23"} {
		page := s.Session(apitest.Owner).Get(shell.Root + path).HTML
		if !strings.Contains(page, want) {
			t.Errorf("%s lacks %q", path, want)
		}
		for _, denial := range denials {
			if strings.Contains(page, denial) {
				t.Errorf("%s says %q", path, denial)
			}
		}
	}
}
