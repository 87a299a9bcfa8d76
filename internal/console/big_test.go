package console

import (
	"errors"
	"fmt"
	"maps"
	"net/http"
	"net/url"
	"os"
	"slices"
	"strconv"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/clock/clocktest"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
	"github.com/amends-ledger/amends/internal/dev/test/testpolicy"
)

const (
	// fewPayouts is the size without AMENDS_TEST_PAYOUTS: more than one page of everything.
	fewPayouts = 1500
	// mostCalls is how often a page may ask the API. Each call is quick; many are not.
	mostCalls = 14
)

// However much a shop has, its pages are short and call the API a few times.
func TestBig(t *testing.T) {
	if testing.Short() {
		t.Skip("long: large input")
	}
	t.Parallel()
	pages, calls := bigShop(t)
	if all := pages["all that has changed"]().HTML; !strings.Contains(all, consoletest.Fragment("past.more")) || !strings.Contains(all, `<th scope="row" class="whole">`+consoletest.Heading("column.available")+"</th>") {
		t.Errorf("the changes begin with what is no use, or end without a word: %s", all)
	}
	for name, ask := range pages {
		ask() // the first visit may fill caches
		calls.Store(0)
		if got := ask(); got.Status != http.StatusOK || len(got.HTML) > consoletest.MaxPage || calls.Load() > mostCalls {
			t.Errorf("%s: %d with %d bytes and %d calls: %.2000s", name, got.Status, len(got.HTML), calls.Load(), got.HTML)
		}
	}
}

// BenchmarkBig is the latency of each page:
// AMENDS_TEST_PAYOUTS=1000000 go test -run '^$' -bench Big ./console
func BenchmarkBig(b *testing.B) {
	pages, _ := bigShop(b)
	for _, name := range slices.Sorted(maps.Keys(pages)) {
		b.Run(name, func(b *testing.B) {
			for b.Loop() {
				if got := pages[name](); got.Status != http.StatusOK {
					b.Fatalf("status %d", got.Status)
				}
			}
		})
	}
}

// bigShop returns the pages of a shop with many payouts, and a counter of calls to the API.
func bigShop(t testing.TB) (map[string]func() consoletest.Shown, *atomic.Int64) {
	payouts, full := fewPayouts, os.Getenv("AMENDS_TEST_PAYOUTS")
	if full != "" {
		var err error
		if payouts, err = strconv.Atoi(full); err != nil {
			t.Fatal(err)
		}
	}
	var calls atomic.Int64
	s := consoletest.NewSiteWith(t, nil, func(o *shell.Options) {
		api := o.API
		o.API = http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			calls.Add(1)
			api.ServeHTTP(w, r)
		})
	})
	before := clocktest.Now()
	last := fill(s, payouts)
	amy, boss, market := s.BrowserAs(apitest.Agent), s.BrowserAs(apitest.Owner), s.BrowserAs(apitest.Platform)
	market.Get("/console/more?merchant=m1")
	// rows is a table with as many as there may be, and asks for each.
	rows := func(of func(i int) string) string {
		var b strings.Builder
		for i := range client.MaxBatch {
			b.WriteString(of(i) + "\n")
		}
		return b.String()
	}
	judge := func(b *consoletest.Browser, text string) func() consoletest.Shown {
		return func() consoletest.Shown {
			return b.Post("/console/several", "do", "judge", "merchant", "m1", "table", text)
		}
	}
	get := func(b *consoletest.Browser, path string) func() consoletest.Shown {
		return func() consoletest.Shown { return b.Get(path) }
	}
	pages := map[string]func() consoletest.Shown{
		"a table that is right": judge(boss, rows(func(i int) string { return fmt.Sprintf("new-%d,1.00,shipping", i) })),
		"a table that is wrong": judge(boss, rows(func(i int) string { return fmt.Sprintf("new-%d,900000.00,shipping", i) })),
		"a batch":               get(boss, "/console/several/batch-0?rows=1000"),
		"an order":              get(boss, "/console/pay?order=o1"),
		"an order of a payout":  get(boss, "/console/pay?order=s7"),
		"all that has changed":  get(boss, "/console/past?at="+url.QueryEscape(before.Format(time.RFC3339Nano))),
		"a payout":              get(boss, "/console/records/"+last),
		"a record":              get(boss, "/console/records/"+last),
		"paid for one reason":   get(boss, "/console/records?status=PAID&reason=shipping"),
		"a search":              get(boss, "/console/records?search=s7"),
		"a customer":            get(boss, "/console/records?search=c2"),
		"nothing":               get(boss, "/console/records?search=nothing"),
		"this month":            get(boss, "/console/records?month="+clocktest.Now().Format("2006-01")),
		"money that went":       get(boss, "/console/wallet?kind=out"),
		"a reason that is rare": get(boss, "/console/records?reason=other"),
		"the last agents":       get(boss, "/console/team?cursor=agent-099"),
		"an agent":              get(boss, "/console/team/amy"),
	}
	for _, p := range consoletest.AllPages() {
		if !strings.Contains(p.Path, "{") {
			for role, b := range map[string]*consoletest.Browser{"owner": boss, "agent": amy, "platform": market} {
				if consoletest.SeenBy(role, &p) {
					pages[p.Path+" of "+role] = get(b, "/console"+p.Path)
				}
			}
		}
	}
	return pages, &calls
}

// fill makes a shop with so many payouts that are paid, and more agents and more that
// waits than one page has. It returns a payout.
func fill(s *consoletest.Site, payouts int) string {
	s.T.Helper()
	must := func(err error) {
		s.T.Helper()
		if err != nil {
			if p, ok := errors.AsType[*types.Problem](err); ok {
				s.T.Log(p.Detail, p.Errors)
			}
			s.T.Fatal(err)
		}
	}
	ctx, market, boss := s.T.Context(), s.As(apitest.Platform), s.As(apitest.Owner).Merchant("m1")
	// No limit stands in the way of a million.
	p := testpolicy.Plain("CNY")
	p.OrderRequired, p.OrderCountMax, p.OrderPercentMax, p.ApprovalPercent, p.ApprovalFloor, p.DuplicateMinutes = false, 0, nil, nil, nil, 0
	p.SMSExemptDailyCount, p.SMSExemptDailyAmount, p.SMSExemptPhoneHours = 0, nil, 0
	p.MerchantDailyAmount, p.CustomerDailyAmount, p.CustomerCountMax, p.CustomerCountDays = nil, nil, 0, 0
	policy := testpolicy.JSON(p)
	_, err := market.PublishPolicy(ctx, "busy", policy)
	must(err)
	_, err = market.Merchant("m1").Put(ctx, types.MerchantPut{
		Profile: types.MerchantProfile{Mode: "POP-SOP", SelfAfterSales: true, WalletOpen: true, Zone: "Asia/Shanghai", Currency: "CNY", Policy: "busy"},
		Owner:   &types.Operator{ID: "boss", Phone: "+8613800138000"},
	})
	must(err)
	_, err = boss.OpenService(ctx, "1")
	must(err)
	_, err = market.Merchant("m1").Credit(ctx, types.Movement{Money: apitest.CNY("90000000.00"), Reference: "bank-1"})
	must(err)
	_, err = boss.SetSMSExemption(ctx, apitest.CNY("20.00"))
	must(err)
	must(s.Orders(ctx, "o1"))
	daily := apitest.CNY("1000.00")
	for i := range 110 { // three pages of Team
		id := fmt.Sprintf("agent-%03d", i)
		if i == 0 {
			id = "amy"
		}
		_, err = boss.AddAgent(ctx, types.Operator{ID: id, Phone: fmt.Sprintf("+86139%08d", i)})
		must(err)
		_, err = boss.GrantPermissions(ctx, id, []string{domain.PermissionView, domain.PermissionInitiate, domain.PermissionExport})
		must(err)
		_, err = boss.SetQuota(ctx, id, types.QuotaPut{DailyAmount: &daily, DailyCount: 30})
		must(err)
	}
	batch := func(m client.Merchant, key string, n int, amount, order string) (last types.BatchRow, position int64) {
		rows := make([]types.BatchRequest, n)
		for i := range rows {
			rows[i].PayoutRequest = types.PayoutRequest{
				Money: apitest.CNY(amount), Reason: "shipping", OrderNo: order + strconv.Itoa(i), Customer: "c" + strconv.Itoa(i/3), InternalNote: "a parcel that came late",
			}
		}
		for {
			answers, err := m.Batch(ctx, rows, client.WithKey(key))
			must(err)
			i := slices.IndexFunc(answers.Value, func(a types.BatchRow) bool { return a.Problem != nil })
			if i < 0 {
				return answers.Value[n-1], answers.Position
			}
			if p := answers.Value[i].Problem; !p.Retryable {
				s.T.Fatalf("row %d of %s: %s", answers.Value[i].Row, key, p.Detail)
			}
			time.Sleep(100 * time.Millisecond) // it is busy, and says so
		}
	}
	batch(s.As(apitest.Agent).Merchant("m1"), "waits", 60, "250.00", "w") // more than the policy's highest amount
	var last types.BatchRow
	var position int64
	for from := 0; from < payouts; from += client.MaxBatch {
		last, position = batch(boss, "batch-"+strconv.Itoa(from), min(client.MaxBatch, payouts-from), "1.00", map[bool]string{true: "s", false: strconv.Itoa(from) + "-"}[from == 0])
	}
	for deadline := time.Now().Add(time.Hour); ; time.Sleep(10 * time.Millisecond) {
		about, err := boss.Get(ctx)
		must(err)
		if about.OpenPayouts <= 60 { // and the views have all of it
			if _, err = boss.PayoutsPage(ctx, client.PayoutFilter{}, client.Page{Limit: 1}, client.MinPosition(position)); err == nil {
				break
			}
		}
		if time.Now().After(deadline) {
			s.T.Fatalf("%d payouts are still open, %v", about.OpenPayouts, err)
		}
	}
	return last.PayoutNo
}
