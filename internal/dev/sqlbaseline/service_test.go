package sqlbaseline

import (
	"errors"
	"io"
	"net/http"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/amends-ledger/amends/internal/bench"
	"github.com/amends-ledger/amends/internal/dev/test/postgres"
)

// An opponent that forgets something is no measure: of each payout there must be all that
// the product keeps, and every sum must agree with the records.
func TestSQLServiceKeepsAll(t *testing.T) {
	if testing.Short() {
		t.Skip("long: runs a benchmark")
	}
	s := opponent(t, 3)
	r, err := s.run(t.Context(), 100*time.Millisecond, 3)
	if err != nil {
		t.Fatal(err)
	}
	for query, want := range map[string]int64{
		`SELECT count(*) FROM payouts WHERE status = 'PAID' AND rail_id <> '' AND submitted_at < paid_at`: r.Acks,
		`SELECT count(*) FROM steps`: 4 * r.Acks,
		`SELECT count(*) FROM (SELECT payout, array_agg(type ORDER BY id) AS types FROM steps GROUP BY payout) s WHERE types = '{requested,authorized,submitted,paid}'`: r.Acks,
		`SELECT count(*) FROM orders JOIN payouts USING (merchant, order_no) WHERE compensated = amount AND paid = 9900`:                                                r.Acks,
		`SELECT sum(paid_count)::bigint FROM days WHERE paid_count = accepted_count AND paid_amount = accepted_amount`:                                                  r.Acks,
		`SELECT count(*) FROM wallets w WHERE held = 0 AND available = credited - paid AND paid = (SELECT sum(amount) FROM payouts p WHERE p.merchant = w.merchant)
			AND (available, held) = (SELECT available, held FROM movements m WHERE m.merchant = w.merchant ORDER BY id DESC LIMIT 1)`: 3,
		`SELECT count(*) FROM wallets w WHERE entries = 2 * (SELECT count(*) FROM payouts p WHERE p.merchant = w.merchant)`:                     3,
		`SELECT count(*) FROM quota_uses q WHERE (count, amount) = (SELECT count(*), sum(amount) FROM payouts p WHERE p.merchant = q.merchant)`: 6,
	} {
		var got int64
		if err := s.pool.QueryRow(t.Context(), query).Scan(&got); err != nil || got != want {
			t.Errorf("%d of %d payouts, %v: %s", got, want, err, query)
		}
	}
	refuses(t, s)
}

// refuses looks whether quota, wallet and token are checked.
func refuses(t *testing.T, s *sqlService) {
	t.Helper()
	for _, c := range []struct{ change, says string }{
		{`UPDATE quotas SET daily_amount = 1`, "quota of the day"},
		{`UPDATE quotas SET daily_amount = monthly_amount, monthly_amount = 1`, "quota of the month"},
		{`UPDATE quotas SET monthly_amount = daily_amount; UPDATE wallets SET available = 1`, "insufficient"},
	} {
		if _, err := s.pool.Exec(t.Context(), c.change); err != nil {
			t.Fatal(err)
		}
		before := payoutsOf(t, s.pool)
		if status, answer := askOnce(t, s, s.token); status != 422 || !strings.Contains(answer, c.says) {
			t.Errorf("after %s: %d %s", c.change, status, answer)
		}
		if after := payoutsOf(t, s.pool); after != before {
			t.Errorf("%d payouts are left of one that was refused", after-before)
		}
	}
	if status, answer := askOnce(t, s, s.token[:len(s.token)-9]+"AAAAAAAAA"); status != 401 {
		t.Errorf("a token that nobody signed: %d %s", status, answer)
	}
}

func payoutsOf(t *testing.T, pool *pgxpool.Pool) (n int64) {
	t.Helper()
	if err := pool.QueryRow(t.Context(), `SELECT count(*) FROM payouts`).Scan(&n); err != nil {
		t.Fatal(err)
	}
	return n
}

// opponent is the hand-written service with so many wallets.
func opponent(t testing.TB, wallets int) *sqlService {
	t.Helper()
	s, err := openSQLService(t.Context(), durableServer(t), t.TempDir(), wallets)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { s.close() })
	return s
}

func askOnce(t *testing.T, s *sqlService, token string) (status int, answer string) {
	t.Helper()
	const request = `{"money":{"amount":"1.00","currency":"CNY"},"reason":"shipping","entry":"after_sales_detail","order_no":"once",
		"order":{"customer_account":"buyer","total":{"amount":"99.00","currency":"CNY"}}}`
	r, err := http.NewRequestWithContext(t.Context(), http.MethodPost, s.server.URL+"/v1/merchants/"+bench.MerchantName(0)+"/payouts", strings.NewReader(request))
	if err != nil {
		t.Fatal(err)
	}
	r.Header = http.Header{"Authorization": {"Bearer " + token}, "Amends-Actor": {"agent/" + bench.AgentName(0)}, "Idempotency-Key": {"once"}}
	response, err := s.server.Client().Do(r)
	if err != nil {
		t.Fatal(err)
	}
	defer response.Body.Close()
	body, err := io.ReadAll(response.Body)
	if err != nil {
		t.Fatal(err)
	}
	return response.StatusCode, string(body)
}

// durableServer starts PostgreSQL with its own settings, because that of other tests does not sync.
func durableServer(t testing.TB) (url string) {
	t.Helper()
	if url := os.Getenv(postgres.Variable); url != "" {
		return url
	}
	s, err := postgres.Start(t.Context(), "")
	if errors.Is(err, postgres.ErrNone) {
		t.Skip("SKIPPED:", err)
	}
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(s.Close)
	return s.URL
}

const roundTime = 3 * time.Second

func BenchmarkService(b *testing.B) {
	s := opponent(b, 1)
	measure(b, func() (bench.Result, error) { return s.run(b.Context(), roundTime, 1) })
}

func BenchmarkShop(b *testing.B) {
	s, err := openSQLShop(b.Context(), durableServer(b))
	if err != nil {
		b.Fatal(err)
	}
	defer s.close()
	measure(b, func() (bench.Result, error) {
		return bench.Request(s.server.Listener.Addr().String(), "none", 1, roundTime)
	})
}

func measure(b *testing.B, round func() (bench.Result, error)) {
	for b.Loop() {
		r, err := round()
		if err != nil {
			b.Fatal(err)
		}
		b.ReportMetric(r.PerSecond(), "payouts/s")
		b.ReportMetric(r.Latencies.Quantile(0.5).Seconds()*1000, "median-ms")
	}
}
