//go:build linux

package report

import (
	"database/sql"
	"flag"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/google/uuid"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/dev/test/projbench"
	"github.com/amends-ledger/amends/internal/orders"
	"github.com/amends-ledger/amends/internal/orders/article"
	"github.com/amends-ledger/amends/projections/statistics"
)

var yearOrders = flag.Int("orders", 1_000_000, "orders in the year of BenchmarkYearOfOrders")

// history has so many orders on each of the last days of 2025, each with its own customer. A
// quarter have two or three of 5,000 articles, whose popularity follows Zipf's law. One order in
// every has a payout. Every tenth is paid on the next day, and a further tenth of requests is refused.
func (r *rig) history(b *testing.B, days, daily, every int) *rig {
	start := time.Date(2026, 1, 1-days, 0, 0, 0, 0, time.UTC)
	log, random := newShopLog(b, start), rand.New(rand.NewPCG(1, 2))
	popular := rand.NewZipf(random, 1.1, 5, 4999)
	add := func(at time.Time, id uuid.UUID, e domain.Event) {
		log.add(at, fmt.Sprint("agent", random.IntN(10)), id, e)
	}
	var stored []orders.Patch
	for n := range days * daily {
		at, item := start.Add(24*time.Hour/time.Duration(daily)*time.Duration(n)), ""
		for range max(1, random.IntN(8)-4) {
			item = article.Add(item, fmt.Sprint("Porcelain teapot, model ", popular.Uint64()))
		}
		o := order(fmt.Sprintf("%s%010d", at.Format("20060102"), random.IntN(1e10)), item, 200_00, at)
		o.Facts.Customer = fmt.Sprintf("cu_%016X", random.Uint64())
		stored = append(stored, o)
		if len(stored) == 10_000 {
			r.put(b, "m", stored...)
			stored = nil
		}
		if n%every != 0 {
			continue
		}
		i := n / every
		terms := domain.PayoutTerms{
			Money: domain.Money{Minor: 1 + random.Int64N(50_00), Currency: "CNY"}, Reason: []string{"shipping", "quality", "other"}[i%3], Entry: "console",
			OrderNo: o.Facts.ID, Customer: &domain.Subject{Pseudonym: o.Facts.Customer},
		}
		id := uuid.NewSHA1(uuid.Nil, fmt.Append(nil, i))
		no := domain.PayoutNo(id)
		add(at, id, domain.PayoutRequested{Payout: no, PayoutTerms: terms})
		if other := uuid.NewSHA1(id, nil); i%10 == 0 {
			add(at, other, domain.PayoutRefused{Payout: domain.PayoutNo(other), PayoutTerms: terms, Failures: []domain.Failure{{Rule: domain.RuleAmountAboveMax}}})
			at = at.AddDate(0, 0, 1)
		}
		add(at, id, domain.PayoutPaid{Payout: no, Money: terms.Money, Rail: "bank", RailID: no})
	}
	r.put(b, "m", stored...)
	_, err := projbench.Build(b.Context(), log.Log, r.Views, views()[:2])
	check(b, err)
	return r
}

// settle does what autovacuum would have done in a year, and returns the process ID of the server.
func (r *rig) settle(b *testing.B) (server string) {
	db, err := sql.Open("pgx", r.address)
	check(b, err)
	defer db.Close()
	for _, statement := range []string{"VACUUM ANALYZE", "CHECKPOINT"} {
		_, err := db.Exec(statement)
		check(b, err)
	}
	check(b, db.QueryRow(`SELECT split_part(pg_read_file('postmaster.pid'), E'\n', 1)`).Scan(&server))
	return server
}

// cpuTime is that of this process, and of a PostgreSQL server on this machine with all its processes.
func cpuTime(b *testing.B, server string) time.Duration {
	var u syscall.Rusage
	check(b, syscall.Getrusage(syscall.RUSAGE_SELF, &u))
	total := time.Duration(u.Utime.Nano() + u.Stime.Nano())
	files, err := filepath.Glob("/proc/[0-9]*/stat")
	check(b, err)
	for _, file := range files {
		text, _ := os.ReadFile(file) // the process may have ended
		pid, _, _ := strings.Cut(string(text), " ")
		fields := strings.Fields(string(text[strings.LastIndexByte(string(text), ')')+1:]))
		if len(fields) < 15 || pid != server && fields[1] != server {
			continue
		}
		for _, field := range fields[11:15] { // user and system time, its own and that of ended children
			ticks, err := strconv.Atoi(field)
			check(b, err)
			total += time.Duration(ticks) * 10 * time.Millisecond
		}
	}
	return total
}

// measure reads what the console does for a period: the trend with its sales, and one grouping.
func (r *rig) measure(b *testing.B, name, from, trend string) {
	server := ""
	if r.address != "" {
		server = r.settle(b)
	}
	f := statistics.Filter{Merchant: "m", Currency: "CNY", From: from, To: "2025-12-31"}
	for _, by := range groupings {
		b.Run(name+"/"+by, func(b *testing.B) {
			b.ReportAllocs()
			start := cpuTime(b, server)
			for b.Loop() {
				for _, by := range slices.Compact([]string{trend, by}) {
					groups := r.groups(b, f, by, 9000)
					if by == statistics.ByDay || by == statistics.ByMonth {
						_, err := r.AddSales(b.Context(), f, by, groups)
						check(b, err)
					}
				}
			}
			b.ReportMetric(float64(cpuTime(b, server)-start)/1e6/float64(b.N), "cpu-ms/op")
		})
	}
}

// BenchmarkReport measures a year of 200,000 payouts, and its last month with all of the other
// days and with a tenth of them.
func BenchmarkReport(b *testing.B) {
	const daily = 548
	long := newRig(b, false).history(b, 365, daily, 1)
	long.measure(b, "year", "2025-01-01", statistics.ByMonth)
	long.measure(b, "month-after-334-days", "2025-12-01", statistics.ByDay)
	newRig(b, false).history(b, 31+33, daily, 1).measure(b, "month-after-33-days", "2025-12-01", statistics.ByDay)
}

// BenchmarkYearOfOrders measures a year of a million orders and 100,000 payouts.
func BenchmarkYearOfOrders(b *testing.B) {
	for _, engine := range []string{"SQLite", "PostgreSQL"} {
		b.Run(engine, func(b *testing.B) {
			r := newRig(b, engine == "PostgreSQL").history(b, 365, (*yearOrders+364)/365, 10)
			r.measure(b, "year", "2025-01-01", statistics.ByMonth)
		})
	}
}
