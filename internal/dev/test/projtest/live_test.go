package projtest_test

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/google/uuid"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/dev/test/projtest"
	"github.com/amends-ledger/amends/projections"
)

// liveBatch is how many payouts come between two looks of the views under full load.
const liveBatch = 250

// BenchmarkLive tells what a payout costs the views while they follow the log: without SMS,
// paid at once, on an order of its own, every tenth of a customer who is new.
func BenchmarkLive(b *testing.B) {
	const merchants, payouts = 8, 100 * liveBatch
	for b.Loop() {
		log := projtest.NewLog()
		heads := map[string]int64{}
		at, n := time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC), 0
		next := func() uuid.UUID { return uuid.NewSHA1(uuid.NameSpaceOID, fmt.Append(nil, n)) }
		add := func(merchant string, by domain.Actor, events ...domain.Event) {
			meta := domain.Meta{
				ID: next(), Key: "k", Fingerprint: "0123456789abcdef", Actor: by, EffectiveAt: at, RecordedAt: at,
			}
			n++
			stream := domain.MerchantStream(merchant)
			w := eventstore.Write{Stream: stream, Expect: eventstore.At(heads[stream] - 1)}
			for i, e := range events {
				s, err := domain.Encode(e, meta, i, len(events))
				if err != nil {
					b.Fatal(err)
				}
				w.Events = append(w.Events, eventstore.Event{ID: meta.EventID(i), Type: s.Type, Version: s.Version, RecordedAt: at, Data: s.Data, Meta: s.Meta})
			}
			if _, err := log.Append(b.Context(), w); err != nil {
				b.Fatal(err)
			}
			heads[stream] += int64(len(events))
		}
		processor := domain.Actor{Role: domain.RoleProcessor}
		for m := range merchants {
			id := fmt.Sprint("shop-", m)
			add(id, domain.Actor{Role: domain.RolePlatform}, domain.MerchantRegistered{Merchant: id, Profile: domain.Profile{Zone: "Asia/Shanghai", Currency: "CNY"}, Owner: domain.Operator{ID: "owner"}},
				domain.WalletCredited{Money: domain.Money{Minor: 1 << 40, Currency: "CNY"}, Reference: "initial"})
			add(id, domain.Actor{Role: domain.RoleOwner, ID: "owner"}, domain.AgentAdded{Agent: domain.Operator{ID: "agent-0"}})
		}
		path := filepath.Join(b.TempDir(), "views.db")
		db, err := projections.OpenSQLite(path, projections.Options{})
		if err != nil {
			b.Fatal(err)
		}
		r, _ := projtest.Start(b, log, db, views(), projections.RunnerOptions{})
		catchUp := func() {
			tail, err := log.Tail(b.Context())
			if err == nil {
				err = r.WaitFor(b.Context(), tail)
			}
			if err != nil {
				b.Fatal(err)
			}
		}
		catchUp()
		used := time.Duration(0)
		for i := range payouts {
			at = at.Add(time.Millisecond)
			id := fmt.Sprint("shop-", i%merchants)
			no := domain.PayoutNo(next())
			m := domain.Money{Minor: 100, Currency: "CNY"}
			customer := fmt.Sprintf("cu_%x", uuid.NewSHA1(uuid.NameSpaceURL, fmt.Append(nil, i/10-i%10*32)))
			order := fmt.Sprintf("h1-%06x", i)
			add(id, domain.Actor{Role: domain.RoleAgent, ID: "agent-0"}, domain.PayoutRequested{
				Payout: no, Day: at.Format(time.DateOnly), Month: at.Format("2006-01"), Confirm: domain.ConfirmExempt,
				PayoutTerms: domain.PayoutTerms{
					Money: m, Reason: "shipping", Entry: "after_sales_detail", OrderNo: order, Customer: &domain.Subject{Pseudonym: customer},
					Order: &domain.OrderFacts{ID: order, Customer: customer, State: "completed", Total: domain.Money{Minor: 9900, Currency: "CNY"}},
				},
			}, domain.PayoutAuthorized{Payout: no, By: domain.ConfirmExempt})
			add(id, processor, domain.PayoutSubmitted{Payout: no, Rail: "sandbox", Reference: no, Money: m})
			add(id, processor, domain.PayoutPaid{Payout: no, Money: m, Rail: "sandbox", RailID: fmt.Sprintf("SBX-%010d", i)})
			if (i+1)%liveBatch == 0 {
				before := cpu()
				catchUp()
				used += cpu() - before
			}
		}
		size := int64(0)
		for _, name := range []string{path, path + "-wal"} {
			if info, err := os.Stat(name); err == nil {
				size += info.Size()
			}
		}
		b.ReportMetric(float64(used.Microseconds())/payouts, "cpu-µs/payout")
		b.ReportMetric(float64(size)/payouts, "B/payout")
		db.Close()
	}
}
