package compare

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/bench"
)

// benchmark measures figures that share one ledger.
type benchmark struct {
	name    string
	measure func(*side, context.Context) ([]figure, error)
	once    bool // it is slow, so it runs in the last round only, unless -only names it
	alone   bool // it measures elapsed time, so the sides take turns
	// onRequest is set if it needs servers to be installed, so it runs only if -only names it.
	onRequest bool
}

var benchmarks = []benchmark{
	costOf("service_hot", load{}),
	costOf("service_many", load{many: true}),
	costOf("batch", load{batch: 100}),
	costOf("consumer_hot", load{consumer: true}),
	costOf("consumer_many", load{many: true, consumer: true}),
	costOf("backup", load{backup: true}),
	costOf("alipay", load{alipay: true}),
	costOf("alipay_backup", load{alipay: true, backup: true}),
	{name: "bank", measure: (*side).bank},
	{name: "idle", measure: (*side).idle, alone: true},
	{name: "throughput", measure: (*side).throughput, alone: true},
	{name: "read_back", measure: (*side).readBack, alone: true},
	{name: "cluster", measure: (*side).cluster, alone: true, onRequest: true},
	{name: "order_import", measure: (*side).orderImport},
	{name: "backfill", measure: (*side).backfill, once: true},
	{name: "disk", measure: (*side).disk, once: true},
	{name: "memory", measure: (*side).memory, once: true},
	{name: "large", measure: (*side).large, once: true},
	{name: "export", measure: (*side).export, once: true},
	{name: "rebuild", measure: (*side).rebuild, once: true},
	{name: "feed", measure: (*side).feed, once: true},
	{name: "demo", measure: (*side).demo, once: true},
}

func costOf(name string, l load) benchmark {
	return benchmark{name: name, measure: func(s *side, ctx context.Context) ([]figure, error) {
		run := s.underLoad
		if l.alipay {
			run = s.throughAlipay
		}
		r, err := run(ctx, l)
		return r.costs(name), err
	}}
}

func (s *side) throughput(ctx context.Context) ([]figure, error) {
	r, err := s.underLoad(ctx, load{})
	return []figure{
		{"throughput", r.PerSecond(), "payouts/s"},
		{"throughput_cpu", r.CPUPerAck().Seconds() * 1e6, "µs"},
		{"request_p99", milliseconds(r.Latencies.Quantile(0.99)), "ms"},
		{"view_lag", milliseconds(r.Lag), "ms"},
	}, err
}

// memory gives the service the settings that it would choose in a container of 512 MiB: see
// package tune. On a larger machine it uses more memory to collect garbage less often.
func (s *side) memory(ctx context.Context) ([]figure, error) {
	r, err := s.underLoad(ctx, load{many: true, consumer: true, payouts: s.payouts / 3, env: []string{"GOMEMLIMIT=307MiB", "GOGC=400"}})
	return []figure{{"serve_peak_memory", r.peak, "MiB"}}, err
}

const (
	idlePayouts = 15
	// idlePause is longer than any pause in which the service gathers work.
	idlePause = 70 * time.Millisecond
	idleLook  = time.Millisecond
	// idleTimeout ends a wait for something that never happens.
	idleTimeout = 5 * time.Minute
)

// idle measures what one person waits for: the start, a payout, and one request after another.
func (s *side) idle(ctx context.Context) (_ []figure, err error) {
	service := &bench.Service{Home: s.home(), Token: s.token}
	defer func() { err = errors.Join(err, service.Stop()) }()
	began := time.Now()
	c, err := s.start(ctx, service)
	if err != nil {
		return nil, err
	}
	started := time.Since(began)
	var waits []float64
	for i := range idlePayouts {
		time.Sleep(idlePause)
		began := time.Now()
		if err := payAndList(ctx, c.Merchant(bench.MerchantName(0)), fmt.Sprint("idle-", i)); err != nil {
			return nil, err
		}
		waits = append(waits, milliseconds(time.Since(began)))
	}
	lone, err := service.Run(ctx, bench.Load{For: s.load / 3, Merchants: 1, Callers: 1})
	return []figure{
		{"serve_start", milliseconds(started), "ms"},
		{"payout_to_listed", median(waits), "ms"},
		{"lone_caller", lone.PerSecond(), "payouts/s"},
	}, err
}

func requestPayout(ctx context.Context, m client.Merchant, order string) (client.Answer[types.PayoutReceipt], error) {
	placed := time.Now().Add(-time.Hour)
	return m.RequestPayout(ctx, types.PayoutRequest{
		Money: types.Money{Amount: "1.00", Currency: "CNY"}, Reason: "shipping", OrderNo: order,
		Order: &types.OrderFacts{State: "completed", Customer: "buyer-" + order, Total: types.Money{Amount: "99.00", Currency: "CNY"}, PlacedAt: &placed},
	}, client.As("agent/"+bench.AgentName(0)))
}

// payAndList requests a payout and returns when the list of payouts shows it as paid.
func payAndList(ctx context.Context, m client.Merchant, order string) error {
	ctx, cancel := context.WithTimeout(ctx, idleTimeout)
	defer cancel()
	_, err := requestPayout(ctx, m, order)
	for err == nil {
		var page types.Payouts
		page, err = m.PayoutsPage(ctx, client.PayoutFilter{OrderNo: order, Statuses: []string{"PAID"}}, client.Page{})
		if len(page.Payouts) > 0 {
			break
		}
		time.Sleep(idleLook)
	}
	return err
}

// orderImport imports plain rows, nine in ten of a new customer with a Chinese nickname.
func (s *side) orderImport(ctx context.Context) ([]figure, error) {
	name := filepath.Join(s.dir, "orders.csv")
	file, err := os.Create(name)
	if err != nil {
		return nil, err
	}
	w, placed := bufio.NewWriter(file), time.Now().UTC().Add(-time.Hour)
	fmt.Fprintln(w, "order_no,customer,total,currency,state,placed_at")
	for i := range s.orders {
		fmt.Fprintf(w, "2026%010d,爱喝茶的兔子%d,%d.%02d,CNY,paid,%s\n", i, i-i/10, 10+i*7%990, i%100,
			placed.Add(time.Duration(i-s.orders)*13*time.Second).Format(time.DateTime))
	}
	if err := errors.Join(w.Flush(), file.Close()); err != nil {
		return nil, err
	}
	done, err := s.timed(ctx, "orders", "import", name, "--merchant", bench.MerchantName(0))
	if err != nil {
		return nil, err
	}
	return []figure{{"order_import_cpu", 1e6 * done.cpuSeconds() / float64(s.orders), "µs"}, {"order_import_peak_memory", peakMiB(done.process), "MiB"}}, nil
}

// backfill runs each plan into an empty ledger. The last of these has the same events on both sides,
// so it also serves to time the commands that read a whole log.
func (s *side) backfill(ctx context.Context) (figures []figure, err error) {
	plans, err := filepath.Glob(filepath.Join(s.plans, "*.yaml"))
	if err != nil || len(plans) == 0 {
		return nil, fmt.Errorf("no backfill plans in %s: set -plans", s.plans)
	}
	for _, plan := range plans {
		if err := os.RemoveAll(s.home()); err != nil {
			return nil, err
		}
		done, err := s.timed(ctx, "backfill", plan)
		if err != nil {
			return nil, err
		}
		figures = append(figures, figure{"backfill_" + strings.TrimSuffix(filepath.Base(plan), ".yaml"), done.cpuSeconds(), "CPU s"})
	}
	fsck, err := s.timed(ctx, "fsck")
	if err != nil {
		return nil, err
	}
	rebuild, err := s.timed(ctx, "projections", "rebuild")
	return append(figures, figure{"fsck", fsck.cpuSeconds(), "CPU s"}, figure{"views_rebuild", rebuild.cpuSeconds(), "CPU s"}), err
}

func milliseconds(d time.Duration) float64 { return d.Seconds() * 1000 }
