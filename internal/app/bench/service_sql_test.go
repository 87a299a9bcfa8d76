package bench

import (
	"strings"
	"testing"
	"time"

	"github.com/jackc/pgx/v5/pgxpool"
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

func askOnce(t *testing.T, s *sqlService, token string) (status int, answer string) {
	t.Helper()
	load, err := newLoad(s.server.addr, 1, [][]byte{payoutHead("", token, MerchantName(0), AgentName(0))})
	if err != nil {
		t.Fatal(err)
	}
	defer load.close()
	status, b, err := load.ask(0)
	if err != nil {
		t.Fatal(err)
	}
	return status, string(b)
}

// opponent is the hand-written service with so many wallets.
func opponent(t testing.TB, wallets int) *sqlService {
	t.Helper()
	url, stop, why := startPostgres(t.Context(), t.TempDir())
	if why != "" {
		t.Skip(why)
	}
	t.Cleanup(stop)
	s, err := openSQLService(t.Context(), url, t.TempDir(), wallets)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { s.close() })
	return s
}

// BenchmarkSQLService is what the opponent gets done: for whoever wants to make it faster.
func BenchmarkSQLService(b *testing.B) {
	s := opponent(b, 1)
	for b.Loop() {
		r, err := s.run(b.Context(), benchmarkTime, 1)
		if err != nil {
			b.Fatal(err)
		}
		b.ReportMetric(r.PerSecond(), "payouts/s")
		b.ReportMetric(milliseconds(r.Latencies.Quantile(0.5)), "median-ms")
	}
}
