package projections

import (
	"context"
	"testing"
	"testing/synctest"
	"time"
)

func TestPauseFollowsLoad(t *testing.T) {
	for _, tc := range []struct {
		name         string
		dialect      dialect
		reader       bool
		events       int
		gather, want time.Duration
	}{
		{name: "lone payout", events: 4, reader: true, want: quietPause},
		{name: "lone payout on a shared database", events: 4, dialect: postgresDialect},
		{name: "light load", events: 12, want: quietPause},
		{name: "heavy load", events: 5_000, want: maxPause},
		{name: "after a reader", events: 5_000, reader: true, want: DefaultGather},
		{name: "after a reader on a shared database", events: 5_000, dialect: postgresDialect, reader: true, want: DefaultGather},
		{name: "heavy load on a shared database", events: 5_000, dialect: postgresDialect, want: maxPause},
		{name: "light load on a shared database", events: 12, dialect: postgresDialect, want: 24 * time.Millisecond},
		{name: "fixed", events: 1, gather: time.Hour, want: time.Hour},
	} {
		r, err := NewRunner(nil, &DB{dialect: tc.dialect}, []*View{{Name: "v"}}, RunnerOptions{Gather: tc.gather})
		if err != nil {
			t.Fatal(err)
		}
		ctx, cancel := context.WithCancel(t.Context())
		cancel()
		if tc.reader && r.WaitFor(ctx, 1) == nil {
			t.Fatal("the reader did not have to wait")
		}
		if got := r.pause(tc.events); got != tc.want {
			t.Errorf("%s: pause of %s, want %s", tc.name, got, tc.want)
		}
	}
}

// A reader on another node cannot end a pause, so a lone payout after a load must not inherit that load's.
func TestPauseOnASharedDatabaseCountsFromTheLastCommit(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r, err := NewRunner(nil, &DB{dialect: postgresDialect}, []*View{{Name: "v"}}, RunnerOptions{})
		if err != nil {
			t.Fatal(err)
		}
		for ago, want := range map[time.Duration]time.Duration{time.Second: 0, maxPause / 4: 3 * maxPause / 4} {
			events, began := make(chan Event, 1), time.Now()
			events <- Event{}
			if _, err := r.gather(t.Context(), events, nil, maxPause, began.Add(-ago), 0); err != nil || time.Since(began) != want {
				t.Errorf("%v after a commit: waited %v, want %v (%v)", ago, time.Since(began), want, err)
			}
		}
	})
}
