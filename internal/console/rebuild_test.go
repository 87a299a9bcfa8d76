package console

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"net/http"
	"net/http/httptest"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/api"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/dev/test/projtest"
	"github.com/amends-ledger/amends/internal/workflow"
	"github.com/amends-ledger/amends/projections"
)

// heldLog delivers no event after a position until it is released.
type heldLog struct {
	eventstore.Store
	at       eventstore.Position
	released chan struct{}
}

func (l heldLog) Subscribe(ctx context.Context, after eventstore.Position, f eventstore.Filter, h eventstore.Handler) error {
	return l.Store.Subscribe(ctx, after, f, func(ctx context.Context, n eventstore.Notice) error {
		if n.Kind == eventstore.EventNotice && n.Event.Position > l.at {
			select {
			case <-l.released:
			case <-ctx.Done():
				return ctx.Err()
			}
		}
		return h(ctx, n)
	})
}

// rebuildingSite is another server on a site's ledger, whose views are rebuilt up to a position.
// finish lets the rebuild end.
func rebuildingSite(t *testing.T, s *consoletest.Site, at eventstore.Position, change func(*shell.Options)) (_ *consoletest.Site, finish func()) {
	o := s.Options
	log := heldLog{o.Store, at, make(chan struct{})}
	o.Metrics, o.Exports = nil, t.TempDir()
	o.Brief = false // getRoutes reads the OpenAPI document
	o.Views = projtest.SQLite(t)(t, projections.Options{})
	var stop func()
	o.Runner, stop = projtest.Start(t, log, o.Views, o.Runner.Views(), projections.RunnerOptions{Batch: 1})
	t.Cleanup(stop)
	if err := o.Runner.WaitFor(t.Context(), at-1); err != nil { // history is applied in pairs
		t.Fatal(err)
	}
	server := api.New(o)
	held, free := consoletest.NewConsole(t, server, change), consoletest.NewConsole(t, server, change)
	held.ViewWait = time.Millisecond // no wait can succeed
	var finished atomic.Bool
	web := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		c := held
		if finished.Load() {
			c = free
		}
		c.Before(server).ServeHTTP(w, r.WithContext(workflow.WithWaitLimit(r.Context(), c.ViewWait)))
	}))
	t.Cleanup(func() {
		web.Close()
		if err := server.Close(); err != nil {
			t.Error(err)
		}
	})
	return &consoletest.Site{World: s.World, Server: web, T: t}, sync.OnceFunc(func() {
		finished.Store(true)
		close(log.released)
	})
}

// reading is a response without what differs between any two.
type reading struct {
	status    int
	content   string
	preparing bool
}

var (
	mainPart = regexp.MustCompile(`(?s)<main.*</main>`)
	markup   = regexp.MustCompile(`(\s*<[^>]*>\s*)+`)
	instants = regexp.MustCompile(`\d{4}-\d\d-\d\d[T ]\d\d:\d\d[\d:.]*|"request_id":"[^"]*"|Request ID \S+`)
)

func readPage(b *consoletest.Browser, path string) reading {
	got := b.Get(path)
	text := markup.ReplaceAllString(mainPart.FindString(got.HTML), " ")
	says := strings.Contains(text, consoletest.English("problem.VIEW_BEHIND")) && strings.Contains(text, "% ready")
	return reading{got.Status, instants.ReplaceAllString(text, ""), says && got.Status == 503 && got.Header.Get("Refresh") != ""}
}

// firstAllowed reads as the first of some callers who may.
func firstAllowed[C any](read func(C, string) reading, target string, callers ...C) (got reading) {
	for _, caller := range callers {
		got = read(caller, target)
		if got.status != http.StatusForbidden {
			break
		}
	}
	return got
}

func readRoute(s *consoletest.Site, target string) reading {
	read := func(token client.Token, target string) reading { return readRouteAs(s, token, target) }
	return firstAllowed(read, target, apitest.Owner, apitest.Platform, apitest.Auditor, apitest.Agent, "processor::sandbox")
}

func readRouteAs(s *consoletest.Site, token client.Token, target string) reading {
	r, err := http.NewRequestWithContext(s.T.Context(), http.MethodGet, s.URL+target, nil)
	if err != nil {
		s.T.Fatal(err)
	}
	r.Header.Set("Authorization", "Bearer "+string(token))
	res, err := consoletest.Transport.RoundTrip(r)
	if err != nil {
		s.T.Fatal(err)
	}
	defer res.Body.Close()
	if strings.HasPrefix(res.Header.Get("Content-Type"), "text/event-stream") { // it never ends
		return reading{status: res.StatusCode}
	}
	body, err := io.ReadAll(res.Body)
	if err != nil {
		s.T.Fatal(err)
	}
	var p types.Problem
	_ = json.Unmarshal(body, &p) // most responses are none
	progress := p.Lag != nil && p.Lag.Position > 0 && p.Lag.Position < p.Lag.Wanted
	return reading{res.StatusCode, instants.ReplaceAllString(string(body), ""), res.StatusCode == 503 && p.Retryable && progress}
}

// getRoutes returns a target for each GET operation of the OpenAPI document, by its ID. A parameter
// without a value gets its example.
func getRoutes(s *consoletest.Site, values map[string]string) map[string]string {
	var doc struct {
		Paths map[string]map[string]struct {
			OperationID string
			Parameters  []struct {
				Name, In string
				Required bool
				Schema   struct{ Examples []any }
			}
		}
	}
	if err := json.Unmarshal([]byte(s.Browser().Get("/openapi.json").HTML), &doc); err != nil {
		s.T.Fatal(err)
	}
	targets := map[string]string{}
	for path, methods := range doc.Paths {
		op, ok := methods["get"]
		if !ok {
			continue
		}
		query := url.Values{}
		for _, p := range op.Parameters {
			value := cmp.Or(values[p.Name], fmt.Sprint(append(p.Schema.Examples, "none")[0]))
			switch {
			case p.In == "path":
				path = strings.ReplaceAll(path, "{"+p.Name+"}", url.PathEscape(value))
			case p.In == "query" && p.Required:
				query.Set(p.Name, value)
			}
		}
		targets[op.OperationID] = path + "?" + query.Encode()
	}
	return targets
}

// Every GET route and every page, while a rebuild is held halfway: it answers as it
// does after the rebuild, or says that it is not ready.
func TestReadsDuringARebuild(t *testing.T) {
	if testing.Short() {
		t.Skip("long: reads every route and page")
	}
	t.Parallel()
	s, ctx := consoletest.NewSite(t), t.Context()
	must := func(_ any, err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	early := s.Pay("o1", "12.30")
	half, err := s.Options.Store.Tail(ctx)
	must(nil, err)
	late := s.Pay("o2", "4.50")
	must(s.As(apitest.Owner).Merchant("m1").OpenDispute(ctx, early, "Nothing came"))
	must(s.As(apitest.Platform).Merchant("m2").Put(ctx, types.MerchantPut{
		Profile: types.MerchantProfile{Mode: "POP-SOP", SelfAfterSales: true, WalletOpen: true, Zone: "Asia/Shanghai", Currency: "CNY", Policy: "standard"},
		Owner:   &types.Operator{ID: "chief", Phone: "+8613800138222"},
	}))
	held, finish := rebuildingSite(t, s, half, nil)

	// Payouts go on: this one is requested, confirmed and paid by the server that rebuilds.
	amy, err := client.New(held.URL, client.Options{Tokens: apitest.Agent, Transport: consoletest.Transport})
	must(nil, err)
	asked, err := amy.Merchant("m1").RequestPayout(ctx, types.PayoutRequest{Money: apitest.CNY("1.00"), Reason: "shipping", OrderNo: "o3"})
	must(nil, err)
	code, err := s.Code(ctx, asked.Value.PayoutNo)
	must(nil, err)
	must(amy.Merchant("m1").Confirm(ctx, asked.Value.PayoutNo, code))
	poll.Until(t, "the payout is paid", func() bool {
		p, err := s.As(apitest.Agent).Merchant("m1").Payout(ctx, asked.Value.PayoutNo)
		return err == nil && p.Status == "PAID"
	})

	reads := map[string]func() reading{}
	agent, owner, platform, auditor := held.BrowserAs(apitest.Agent), held.BrowserAs(apitest.Owner), held.BrowserAs(apitest.Platform), held.BrowserAs(apitest.Auditor)
	for order, payout := range map[string]string{"o1": early, "o2": late} {
		values := map[string]string{"merchant": "m1", "agent": "amy", "payout": payout, "dispute": early + "-D1", "order": order, "policy": "standard"}
		for id, target := range getRoutes(held, values) {
			if id != "list-projections" && target != "/metrics?" { // these report on the rebuild and on this walk
				reads[target] = func() reading { return readRoute(held, target) }
			}
		}
		for _, p := range consoletest.AllPages() {
			if p.Name == "health" { // likewise
				continue
			}
			path := strings.NewReplacer(consoletest.SamplePayout, payout, "o1", order).Replace(shell.Root + consoletest.Sample.Replace(p.Path))
			reads[path+" for all merchants"] = func() reading { return readPage(platform, path) }
			reads[path] = func() reading {
				return firstAllowed(readPage, path+"?merchant=m1", owner, platform, auditor)
			}
		}
		for _, path := range []string{"/pay?order=" + order, "/search?q=" + order, "/records/" + payout, "/todo"} {
			reads[path+" as an agent"] = func() reading { return readPage(agent, shell.Root+path) }
		}
	}
	if got := readPage(platform, shell.Root+shell.HealthPage.Path); got.status != http.StatusOK {
		t.Errorf("Health during the rebuild: %d %s", got.status, got.content)
	}
	names := slices.Sorted(maps.Keys(reads))
	during := map[string]reading{}
	for _, name := range names {
		during[name] = reads[name]()
	}
	finish()
	same, refused := 0, 0
	for _, name := range names { // first, because some of the others record an export in the log
		if during[name].preparing {
			continue
		}
		if after := reads[name](); after != during[name] || after.status == http.StatusInternalServerError {
			t.Errorf("%s\nduring the rebuild: %d %.1500s\nafter it: %d %.1500s", name, during[name].status, during[name].content, after.status, after.content)
		}
		same++
	}
	for _, name := range names {
		if !during[name].preparing {
			continue
		}
		if after := reads[name](); after.preparing {
			t.Errorf("%s is not ready after the rebuild", name)
		}
		refused++
	}
	t.Logf("%d reads were complete, and %d were refused", same, refused)
	wallet := "/v1/merchants/m1/wallet?"
	if !during[wallet].preparing || !strings.Contains(reads[wallet]().content, `"paid":{"amount":"17.80"`) {
		t.Errorf("the wallet: %v during the rebuild, and %v after it", during[wallet], reads[wallet]())
	}
}

// Whether an administrator may approve their own payout depends on the number of merchants.
func TestSoleOwnerApprovesDuringARebuild(t *testing.T) {
	t.Parallel()
	s, ctx := &consoletest.FormSite{Site: consoletest.NewSite(t)}, t.Context()
	s.AddAdministrator()
	admin := s.As(s.Sessions[0])
	s.Must(admin.Merchant("m1").AssumeOwnership(ctx))
	session, err := admin.SwitchRole(ctx, types.RoleSwitch{Role: "owner", Merchant: "m1"})
	s.Must(nil, err)
	policy := s.LatestPolicy()
	policy.OwnerSelfApproval = domain.SelfApprovalSole
	s.Publish(func(p *domain.Policy) { *p = policy })
	own := s.Ask(apitest.Owner, types.PayoutRequest{Money: apitest.CNY("150.00"), Reason: "quality", OrderNo: "o1"})

	held, _ := rebuildingSite(t, s.Site, 3, nil)
	owner, err := client.New(held.URL, client.Options{Tokens: client.Token(session.Token), Transport: consoletest.Transport})
	s.Must(nil, err)
	s.Must(owner.Merchant("m1").Approve(ctx, own.PayoutNo, ""))
	s.AwaitStatus(own.PayoutNo, "AWAITING_SMS")
}
