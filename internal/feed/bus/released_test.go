package bus

import (
	"testing"
	"time"

	"github.com/nats-io/nats.go/jetstream"

	"github.com/amends-ledger/amends/internal/eventlog/follow"
	"github.com/amends-ledger/amends/internal/eventlog/moves/movestest"
)

// A cursor in the format of release 5d570760 locates the feed in a stream whose messages expired.
func TestReleasedCursorLoads(t *testing.T) {
	const stored = `{"stream":"2026-12-26T16:53:17.712933713Z","seq":2,"position":2,` +
		`"event":{"position":2,"stream":"merchant-m1","revision":1,"id":"00000000-0000-4000-8000-000000000001"}}`
	o := Options{Store: movestest.NewLog(10), Keeper: &follow.Memory{}} // after a move, only the event's name finds it
	movestest.Fill(t, o.Store, 3)
	if err := o.Keeper.Save([]byte(stored)); err != nil {
		t.Fatal(err)
	}
	info := &jetstream.StreamInfo{Created: time.Date(2026, 12, 26, 16, 53, 17, 712933713, time.UTC), State: jetstream.StreamState{LastSeq: 2}}
	if at, err := New(o).place(t.Context(), nil, info, nil); at != 20 || err != nil {
		t.Errorf("the feed resumes after position %d, %v; want 20", at, err)
	}
}
