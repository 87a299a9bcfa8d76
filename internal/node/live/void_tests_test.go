package live

import (
	"context"
	"errors"
	"fmt"
	"testing"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/audit"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/dev/test/projtest"
	"github.com/amends-ledger/amends/ledger"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/exposure"
	"github.com/amends-ledger/amends/projections/quota"
	"github.com/amends-ledger/amends/projections/records"
	"github.com/amends-ledger/amends/projections/statistics"
	"github.com/amends-ledger/amends/projections/wallet"
)

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

// Whatever was done in the sandbox, only its imported payouts count afterwards, and every view agrees with
// its evaluator. The first attempt is cut short, as by a crash.
func TestVoidingLeavesNothingOfARandomSandbox(t *testing.T) {
	t.Parallel()
	for seed := range uint64(3) {
		ctx, log := t.Context(), projtest.NewLog()
		story := must(projtest.NewStory(seed, log, 2))
		if err := errors.Join(story.Play(1500), story.PlayDisputes()); err != nil {
			t.Fatal(err)
		}
		end := boundary{position: must(log.Tail(ctx)) + 1, endsSandbox: true}
		for _, permitted := range []int{40, -1} {
			l := must(ledger.Open(ctx, ledger.Options{Store: log, Codes: noCodes{}, Permit: crashAfter(permitted)}))
			for _, m := range story.Merchants() {
				if _, err := voidTests(ctx, log, l, byPlatform(m.ID), end, 0); (err != nil) != (permitted >= 0) {
					t.Fatalf("seed %d: voiding with a crash after %d commands: %v", seed, permitted, err)
				}
				if err := l.View(ctx, m.ID, func(m *domain.Merchant) { must(0, m.Check()) }); err != nil {
					t.Fatal(err)
				}
			}
			must(0, l.Close())
		}
		if found := must(audit.Check(ctx, log, audit.CheckOptions{})); !found.Good() {
			t.Errorf("seed %d: the audit found %v", seed, found.First)
		}
		wantVoidedOnce(t, log)
		db := must(projections.OpenMemory(projections.Options{}))
		views := []*projections.View{wallet.View(), quota.View(), records.View(), exposure.View(), statistics.View()}
		projtest.Run(t, log, db, views, projections.RunnerOptions{})
		projtest.Same(t, log, db, views)
		wantOnlyImported(t, db)
		must(0, db.Close())
	}
}

type noCodes struct{}

func (noCodes) Code(ledger.CodeInput) string { return "" }

// crashAfter refuses every write after the first n; none if n is negative.
func crashAfter(n int) func(context.Context, []domain.Event) error {
	return func(context.Context, []domain.Event) error {
		if n == 0 {
			return errors.New("crashed")
		}
		n--
		return nil
	}
}

func wantVoidedOnce(t *testing.T, log eventstore.Store) {
	t.Helper()
	voided, further := map[string]int{}, 0
	must(0, datadir.EachEvent(t.Context(), log, Everybody, func(_ string, e domain.Event, _ domain.Meta) error {
		if v := e.(domain.PayoutVoided); v.State == "" {
			further++
		} else if voided[v.Payout]++; voided[v.Payout] > 1 {
			return fmt.Errorf("payout %s is voided twice", v.Payout)
		}
		return nil
	}, domain.PayoutVoided{}))
	if len(voided) < 100 || further == 0 {
		t.Errorf("the story has only %d tests, with %d further bookings", len(voided), further)
	}
}

// wantOnlyImported compares the views' sums with the records of imported payouts.
func wantOnlyImported(t *testing.T, db *projections.DB) {
	t.Helper()
	type sums struct{ payouts, net int64 }
	var want sums
	must(records.Each(t.Context(), db, records.Filter{}, func(r records.Record) error {
		switch {
		case r.Status == string(domain.Refused):
		case r.Voided == 1 && r.UnpaidAt == 0 && r.Dispute == "" && r.PaidDay == "":
		case r.Imported == 1 && r.Status == string(domain.Paid):
			want = sums{want.payouts + 1, want.net + r.Amount - r.Recovered}
		case r.Imported == 1 && r.Status == string(domain.Returned):
			want.payouts++
		default:
			return fmt.Errorf("something is left of %+v", r)
		}
		return nil
	}))
	byDay := map[string]int64{}
	var got sums
	days, _, err := statistics.Sum(t.Context(), db, statistics.Filter{}, statistics.ByDay)
	for _, d := range must(days, err) {
		got = sums{got.payouts + d.Accepted.Count, got.net + d.BookedNet()}
		byDay[d.Day] += d.BookedNet()
	}
	if got != want {
		t.Errorf("the statistics have %+v, want %+v", got, want)
	}
	for _, voided := range []bool{false, true} {
		entries := map[string]int64{}
		must(wallet.EachEntry(t.Context(), db, wallet.EntryFilter{Voided: voided}, func(e wallet.Entry) error {
			entries[e.Day] += e.Net()
			return nil
		}))
		for day, net := range entries {
			if net != byDay[day] {
				t.Errorf("%s: the wallet's entries have %d, and the statistics %d; with voided ones: %t", day, net, byDay[day], voided)
			}
		}
	}
}
