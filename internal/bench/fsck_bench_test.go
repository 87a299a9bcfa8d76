package bench_test

import (
	"context"
	"fmt"
	"os"
	"strconv"
	"testing"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/eventstore/segment"
	"github.com/amends-ledger/amends/internal/audit"
	"github.com/amends-ledger/amends/internal/bench"
	"github.com/amends-ledger/amends/ledger"
)

// lifecycles brings n exempt payouts, of four events each, through a ledger in dir.
func lifecycles(tb testing.TB, dir string, n, merchants int) {
	tb.Helper()
	ctx := context.Background()
	r, err := bench.OpenRig(ctx, bench.RigOptions{Dir: dir, Merchants: merchants})
	if err != nil {
		tb.Fatal(err)
	}
	defer r.Close()
	p := bench.NewPayouts(r, merchants, 1)
	const batch = 500
	processor := domain.Actor{Role: domain.RoleProcessor}
	for done := 0; done < n; done += batch {
		requests := make([]ledger.Request, batch)
		for i := range requests {
			requests[i] = p.Next(0)
		}
		merchants := make([]string, batch)
		payouts := make([]string, batch)
		for i, res := range r.DoBatch(ctx, requests) {
			if res.Err != nil || res.Receipt.Refusal() != nil {
				tb.Fatal(res.Err, res.Receipt.Refusal())
			}
			merchants[i], payouts[i] = res.Receipt.Merchant, res.Receipt.Payout()
		}
		for _, command := range []func(no string) domain.Command{
			func(no string) domain.Command { return domain.SubmitPayout{Payout: no, Rail: "sandbox"} },
			func(no string) domain.Command { return domain.RecordPaid{Payout: no, RailID: "SBX-0000000001"} },
		} {
			for i, no := range payouts {
				c := command(no)
				requests[i] = ledger.Request{Merchant: merchants[i], Key: fmt.Sprintf("%T:%s", c, no), Actor: processor, Command: c}
			}
			for _, res := range r.DoBatch(ctx, requests) {
				if res.Err != nil || res.Receipt.Refusal() != nil {
					tb.Fatal(res.Err, res.Receipt.Refusal())
				}
			}
		}
	}
}

// BenchmarkFsck measures what reading a log costs: hashing it, checking it, both at
// once, and all bytes beside that, per event and of all processors. AMENDS_PAYOUTS
// sets the size, AMENDS_KEEP a folder that is filled once.
func BenchmarkFsck(b *testing.B) {
	n, merchants := 10_000, 100
	if s := os.Getenv("AMENDS_PAYOUTS"); s != "" {
		n, _ = strconv.Atoi(s)
	}
	dir := os.Getenv("AMENDS_KEEP")
	if dir == "" {
		dir = b.TempDir()
	}
	if _, err := os.Stat(dir + "/log"); err != nil {
		lifecycles(b, dir, n, merchants)
	}
	store, err := segment.Open(b.Context(), segment.Options{Dir: dir + "/log", Uncompressed: true})
	if err != nil {
		b.Fatal(err)
	}
	defer store.Close()
	hash := func(t *audit.Tree) audit.Consumer {
		return func(events []eventstore.Recorded) error {
			for i := range events {
				if err := t.Add(&events[i]); err != nil {
					return err
				}
			}
			return nil
		}
	}
	for _, c := range []struct {
		name      string
		consumers func(*audit.Checker) []audit.Consumer
		bytes     bool
	}{
		{"read", func(*audit.Checker) []audit.Consumer { return nil }, false},
		{"hash", func(*audit.Checker) []audit.Consumer { return []audit.Consumer{hash(audit.NewTree(store))} }, false},
		{"check", func(c *audit.Checker) []audit.Consumer { return []audit.Consumer{c.Consume} }, false},
		{"both", func(c *audit.Checker) []audit.Consumer {
			return []audit.Consumer{c.Consume, hash(audit.NewTree(store))}
		}, false},
		{"all", func(c *audit.Checker) []audit.Consumer {
			s := audit.NewSubjects("cu_", "ph_")
			return []audit.Consumer{c.Consume, hash(audit.NewTree(store)), s.Consume}
		}, true},
	} {
		b.Run(c.name, func(b *testing.B) {
			b.ReportAllocs()
			var events int64
			cpu := bench.CPUTime()
			for b.Loop() {
				checker := audit.NewChecker(audit.CheckOptions{Expect: uint64(n) * 4})
				verified := make(chan error, 1)
				go func() {
					if c.bytes {
						for _, err := range store.Verify(b.Context()) {
							if err != nil {
								verified <- err
								return
							}
						}
					}
					verified <- nil
				}()
				read, err := audit.Scan(b.Context(), store, c.consumers(checker)...)
				if err == nil {
					err = <-verified
				}
				if err != nil {
					b.Fatal(err)
				}
				found, err := checker.Finish(b.Context(), store)
				if err != nil || !found.Good() {
					b.Fatal(found, err)
				}
				events += read
			}
			b.ReportMetric(float64((bench.CPUTime()-cpu).Nanoseconds())/float64(events), "cpu-ns/event")
			b.ReportMetric(float64(events)/b.Elapsed().Seconds(), "events/s")
		})
	}
}
