package projtest_test

import (
	"context"
	"fmt"
	"math/rand/v2"
	"syscall"
	"testing"
	"time"

	"github.com/google/uuid"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/dev/test/projbench"
	"github.com/amends-ledger/amends/internal/dev/test/projtest"
	"github.com/amends-ledger/amends/projections"
)

// backfillLog is a log as a backfill leaves it: 446 merchants with 900 agents in
// all, of every four requests three are paid with SMS (eight events) and one is
// refused, and 64 merchants are at work at a time.
func backfillLog(tb testing.TB, requests int) *projtest.Log {
	tb.Helper()
	log, rnd := projtest.NewLog(), rand.New(rand.NewPCG(1, 9))
	heads := map[string]int64{}
	at, n := time.Date(2010, 1, 1, 0, 0, 0, 0, time.UTC), 0
	add := func(merchant string, by domain.Actor, events ...domain.Event) {
		n++
		meta := domain.Meta{
			ID: uuid.NewSHA1(uuid.NameSpaceOID, fmt.Append(nil, n)), Key: "k", Fingerprint: "0123456789abcdef", Actor: by,
			EffectiveAt: at, RecordedAt: at.AddDate(10, 0, 0).Add(time.Duration(n)),
		}
		stream := domain.MerchantStream(merchant)
		head, ok := heads[stream]
		if !ok {
			head = -1
		}
		w := eventstore.Write{Stream: stream, Expect: eventstore.At(head)}
		for i, e := range events {
			s, err := domain.Encode(e, meta, i, len(events))
			if err != nil {
				tb.Fatal(err)
			}
			w.Events = append(w.Events, eventstore.Event{
				ID: meta.EventID(i), Type: s.Type, Version: s.Version, RecordedAt: meta.RecordedAt, Data: s.Data, Meta: s.Meta,
			})
		}
		c, err := log.Append(context.Background(), w)
		if err != nil {
			tb.Fatal(err)
		}
		heads[stream] = c.Revision
	}
	platform, owner := domain.Actor{Role: domain.RolePlatform}, domain.Actor{Role: domain.RoleOwner, ID: "owner"}
	processor, sender := domain.Actor{Role: domain.RoleProcessor}, domain.Actor{Role: domain.RoleSender}
	usd := func(minor int64) domain.Money { return domain.Money{Minor: minor, Currency: "USD"} }
	limit := usd(1000_00)
	for m := range 446 {
		id := fmt.Sprintf("M%03d", m)
		add(id, platform, domain.MerchantRegistered{Merchant: id, Profile: domain.Profile{Zone: "UTC", Currency: "USD"}, Owner: domain.Operator{ID: "owner"}})
		add(id, platform, domain.WalletCredited{Money: usd(10_000_000_00), Reference: "initial"})
		for a := range 2 {
			add(id, owner, domain.AgentAdded{Agent: domain.Operator{ID: fmt.Sprintf("site-%d", a)}})
			add(id, owner, domain.QuotaSet{Agent: fmt.Sprintf("site-%d", a), MonthlyAmount: &limit})
		}
	}
	var running [64][]func()
	for done := 0; done < requests || n > 0; {
		at = at.Add(time.Hour)
		slot := &running[rnd.IntN(len(running))]
		if len(*slot) > 0 {
			(*slot)[0]()
			*slot = (*slot)[1:]
			continue
		}
		if done++; done > requests {
			break
		}
		id := fmt.Sprintf("M%03d", rnd.IntN(446))
		by := domain.Actor{Role: domain.RoleAgent, ID: fmt.Sprintf("site-%d", rnd.IntN(2))}
		no := domain.PayoutNo(uuid.NewSHA1(uuid.NameSpaceURL, fmt.Append(nil, done)))
		m := usd(1 + rnd.Int64N(200_00))
		terms := domain.PayoutTerms{Money: m, Reason: "other", Entry: "backfill", External: fmt.Sprintf("%013d", rnd.Int64N(1e13))}
		if done%4 == 0 {
			add(id, by, domain.PayoutRefused{Payout: no, PayoutTerms: terms, Failures: []domain.Failure{
				{Rule: domain.RuleAmountAboveMax, Limit: "200.00", Asked: m.Amount(), Unit: "USD", Name: "amount_max"},
			}})
			continue
		}
		c := domain.ChallengeID(no, 1)
		*slot = []func(){
			func() {
				add(id, by, domain.PayoutRequested{Payout: no, PayoutTerms: terms, Day: at.Format(time.DateOnly), Month: at.Format("2006-01"), Confirm: "sms"},
					domain.SMSChallengeIssued{Payout: no, Challenge: c, Send: 1, Phone: "ph_0123456789", Digits: 6, ExpiresAt: at.Add(5 * time.Minute)})
			},
			func() {
				add(id, sender, domain.SMSSent{Payout: no, Challenge: c, Send: 1, Provider: "inbox", MessageID: "m"})
			},
			func() { add(id, by, domain.SMSAttempted{Payout: no, Challenge: c, Attempt: 1}) },
			func() {
				add(id, by, domain.SMSConfirmed{Payout: no, Challenge: c, Attempt: 1}, domain.PayoutAuthorized{Payout: no, By: "sms"})
			},
			func() {
				add(id, processor, domain.PayoutSubmitted{Payout: no, Rail: "sandbox", Reference: no, Money: m})
			},
			func() {
				add(id, processor, domain.PayoutPaid{Payout: no, Money: m, Rail: "sandbox", RailID: "sb-" + no})
			},
		}
	}
	return log
}

// BenchmarkBuild builds all views from a log of some 180,000 events.
func BenchmarkBuild(b *testing.B) {
	for name, open := range map[string]func(testing.TB) projtest.Opener{"sqlite": projtest.SQLite, "postgres": projtest.Postgres} {
		b.Run(name, func(b *testing.B) {
			open(b) // skip before the log is made
			log := backfillLog(b, 29_128)
			for b.Loop() {
				db := open(b)(b, projections.Options{})
				used := cpu()
				built, err := projbench.Build(b.Context(), log, db, views())
				if err != nil {
					b.Fatal(err)
				}
				b.ReportMetric((cpu() - used).Seconds(), "cpu-s")
				b.ReportMetric(float64(log.Len())/built.Seconds(), "events/s")
				db.Close()
			}
		})
	}
}

// cpu is what the process has used.
func cpu() time.Duration {
	var r syscall.Rusage
	if syscall.Getrusage(syscall.RUSAGE_SELF, &r) != nil {
		return 0
	}
	return time.Duration(r.Utime.Nano() + r.Stime.Nano())
}

// BenchmarkLag feeds 20,000 events a second, as 5,000 payouts without SMS make
// them, and tells how late the rows are.
func BenchmarkLag(b *testing.B) {
	log := backfillLog(b, 15_000)
	for b.Loop() {
		db := projtest.SQLite(b)(b, projections.Options{})
		lags, err := projbench.Lag(b.Context(), log, projtest.NewLog(), db, views(), 20_000)
		if err != nil {
			b.Fatal(err)
		}
		b.ReportMetric(lags.PerSecond, "events/s")
		b.ReportMetric(float64(lags.P50.Milliseconds()), "p50-ms")
		b.ReportMetric(float64(lags.P99.Milliseconds()), "p99-ms")
		b.ReportMetric(float64(lags.Max.Milliseconds()), "max-ms")
		db.Close()
	}
}
