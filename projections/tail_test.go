package projections

import (
	"context"
	"testing"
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
		{name: "lone payout", events: 4, reader: true, want: maxPause},
		{name: "lone payout on a shared database", events: 4, dialect: postgresDialect},
		{name: "heavy load", events: 5_000, want: maxPause},
		{name: "after a reader", events: 5_000, reader: true, want: DefaultGather},
		{name: "readers on other nodes", events: 5_000, dialect: postgresDialect, want: DefaultGather},
		{name: "light load on a shared database", events: 12, dialect: postgresDialect, want: 12 * time.Millisecond},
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
