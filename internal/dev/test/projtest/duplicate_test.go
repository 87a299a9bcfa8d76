package projtest_test

import (
	"context"
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/google/uuid"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/dev/test/projtest"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/records"
	"github.com/amends-ledger/amends/projections/statistics"
)

// Rows of requests are added without a look whether they are there. A log that has
// a request twice all the same, which the domain never writes, stops the views that
// know the first one, exactly there, and no other view.
func TestRequestTwice(t *testing.T) {
	for name, open := range map[string]func(testing.TB) projtest.Opener{"sqlite": projtest.SQLite, "postgres": projtest.Postgres} {
		for where, early := range map[string]bool{"known from the database": true, "known from the same run": false} {
			t.Run(name+"/"+where, func(t *testing.T) {
				db := open(t)(t, projections.Options{})
				log, s := story(t, 5, 2, 200)
				if early {
					projtest.Run(t, log, db, views(), projections.RunnerOptions{})
				}
				if err := s.Play(20); err != nil {
					t.Fatal(err)
				}
				good, _ := log.Tail(t.Context())
				again(t, log)
				r, stop := projtest.Start(t, log, db, views(), projections.RunnerOptions{Gather: -1})
				defer stop()
				ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
				defer cancel()
				tail, _ := log.Tail(ctx)
				for _, v := range []string{"wallet", "quota", "refusals"} { // what is paid holds nothing there
					if err := r.WaitFor(ctx, tail, v); err != nil {
						t.Errorf("view %s: %v", v, err)
					}
				}
				for _, v := range []*projections.View{records.View(), statistics.View()} {
					if err := r.WaitFor(ctx, tail, v.Name); !errors.Is(err, projections.ErrStopped) || !strings.Contains(err.Error(), " already") {
						t.Errorf("view %s: got %v", v.Name, err)
					}
					got, asOf, err := db.Rows(ctx, v)
					if err != nil || asOf > good {
						t.Fatalf("view %s is at %d, the second request is behind %d: %v", v.Name, asOf, good, err)
					}
					want, err := projections.Evaluate(ctx, log, v, good)
					if err != nil {
						t.Fatal(err)
					}
					for _, d := range projections.Compare(v, got, want) {
						t.Error(d)
					}
				}
			})
		}
	}
}

// again appends the first request that was paid, and not returned, a second time.
func again(t *testing.T, log *projtest.Log) {
	t.Helper()
	paid := map[string]bool{}
	var requests []eventstore.Recorded
	for e := range log.ReadAll(t.Context(), 0, eventstore.Filter{Types: []string{"PayoutRequested", "PayoutPaid", "PayoutReturned"}}, 0) {
		d, err := projections.Decode(e)
		if err != nil {
			t.Fatal(err)
		}
		switch b := d.Body.(type) {
		case domain.PayoutRequested:
			requests = append(requests, e)
		case domain.PayoutPaid:
			paid[b.Payout] = true
		case domain.PayoutReturned:
			paid[b.Payout] = false
		}
	}
	for _, e := range requests {
		if d, _ := projections.Decode(e); !paid[d.Body.(domain.PayoutRequested).Payout] {
			continue
		}
		head, _ := log.Head(t.Context(), e.Stream)
		e.Event.ID = uuid.New()
		if _, err := log.Append(t.Context(), eventstore.Write{Stream: e.Stream, Expect: eventstore.At(head), Events: []eventstore.Event{e.Event}}); err != nil {
			t.Fatal(err)
		}
		return
	}
	t.Fatal("no payout of the story was paid")
}
