//go:build unix

package report

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"syscall"
	"testing"
	"time"

	"github.com/google/uuid"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/orders"
	"github.com/amends-ledger/amends/projections/projbench"
	"github.com/amends-ledger/amends/projections/projtest"
	"github.com/amends-ledger/amends/projections/statistics"
)

// history has so many payouts on each of the last days of 2025, each with its own order and
// customer. Every tenth is paid on the next day, and a further tenth of requests is refused.
func history(b *testing.B, days, daily int) *rig {
	r, log, random := newRig(b, false), projtest.NewLog(), rand.New(rand.NewPCG(1, 2))
	start := time.Date(2026, 1, 1-days, 0, 0, 0, 0, time.UTC)
	add := func(at time.Time, id uuid.UUID, events ...domain.Event) {
		meta := domain.Meta{Actor: domain.Actor{Role: domain.RoleAgent, ID: fmt.Sprint("agent", random.IntN(10))}, EffectiveAt: at, RecordedAt: at}
		for _, e := range events {
			stored, err := domain.Encode(e, meta, 0, 1)
			check(b, err)
			_, err = log.Append(b.Context(), eventstore.Write{
				Stream: domain.MerchantStream("m"), Expect: eventstore.At(int64(log.Len() - 1)),
				Events: []eventstore.Event{{ID: id, Type: stored.Type, Version: stored.Version, RecordedAt: at, Data: stored.Data, Meta: stored.Meta}},
			})
			check(b, err)
		}
	}
	add(start, uuid.Max, domain.MerchantRegistered{Profile: domain.Profile{Zone: "Europe/London", Currency: "CNY"}})
	var stored []orders.Patch
	for i := range days * daily {
		at := start.Add(24 * time.Hour / time.Duration(daily) * time.Duration(i))
		o := order(fmt.Sprintf("%s%08d", at.Format("20060102"), random.IntN(1e8)), fmt.Sprint("Porcelain teapot, model ", random.IntN(5000)), 200_00, at)
		o.Facts.Customer = fmt.Sprintf("cu_%016X", random.Uint64())
		stored = append(stored, o)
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
	for some := range slices.Chunk(stored, orders.MaxOrders) {
		r.put(b, "m", some...)
	}
	_, err := projbench.Build(b.Context(), log, r.Views, views()[:2])
	check(b, err)
	return r
}

// measure reads what the console does for a period: the trend with its sales, and one grouping.
func (r *rig) measure(b *testing.B, name, from, trend string) {
	cpu := func() int64 {
		var u syscall.Rusage
		check(b, syscall.Getrusage(syscall.RUSAGE_SELF, &u))
		return u.Utime.Nano() + u.Stime.Nano()
	}
	f := statistics.Filter{Merchant: "m", Currency: "CNY", From: from, To: "2025-12-31"}
	for _, by := range groupings {
		b.Run(name+"/"+by, func(b *testing.B) {
			b.ReportAllocs()
			start := cpu()
			for b.Loop() {
				for _, by := range slices.Compact([]string{trend, by}) {
					groups := r.groups(b, f, by, 9000)
					if by == statistics.ByDay || by == statistics.ByMonth {
						_, err := r.AddSales(b.Context(), f, by, groups)
						check(b, err)
					}
				}
			}
			b.ReportMetric(float64(cpu()-start)/1e6/float64(b.N), "cpu-ms/op")
		})
	}
}

// BenchmarkReport measures a year of 200,000 payouts, and its last month with all of the other
// days and with a tenth of them.
func BenchmarkReport(b *testing.B) {
	const daily = 548
	long := history(b, 365, daily)
	long.measure(b, "year", "2025-01-01", statistics.ByMonth)
	long.measure(b, "month-after-334-days", "2025-12-01", statistics.ByDay)
	history(b, 31+33, daily).measure(b, "month-after-33-days", "2025-12-01", statistics.ByDay)
}
