package eventstore_test

import (
	"testing"

	"github.com/google/uuid"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/dev/test/projtest"
)

// stepped is a store whose positions say only about how many events there are.
type stepped struct {
	eventstore.Store
	step uint64
}

func (s stepped) Caps() eventstore.Caps { return eventstore.Caps{PositionStep: s.step} }

// Positions are no counts: where they skip, events are counted, and a distance is divided.
func TestCount(t *testing.T) {
	log := projtest.NewLog()
	var at []eventstore.Position
	for range 10 {
		c, err := log.Append(t.Context(), eventstore.Write{Stream: "s", Expect: eventstore.Expect{Kind: eventstore.Any}, Events: []eventstore.Event{{ID: uuid.New(), Type: "T", Version: 1}}})
		if err != nil {
			t.Fatal(err)
		}
		at = append(at, c.Position)
	}
	if at[9] == 10 {
		t.Fatal("the positions of this store do not skip")
	}
	store := stepped{log, 2 * uint64(at[0])} // a guess that is off
	for _, c := range []struct {
		after, to eventstore.Position
		want      int64
	}{{0, at[9], 10}, {at[2], at[9], 7}, {at[2], at[4], 2}, {at[9], at[9], 0}} {
		if n, err := eventstore.Count(t.Context(), store, c.after, c.to); err != nil || n != c.want {
			t.Errorf("behind %d up to %d there are %d events (%v), not %d", c.after, c.to, n, err, c.want)
		}
	}
	for _, c := range []struct {
		step      uint64
		after, to eventstore.Position
		want      uint64
	}{{0, 3, 10, 7}, {1, 3, 10, 7}, {0, 10, 3, 0}, {512, 0, 5120, 10}, {512, 0, 1, 1}, {512, 5120, 5120, 0}} {
		if n := (eventstore.Caps{PositionStep: c.step}).Between(c.after, c.to); n != c.want {
			t.Errorf("with steps of %d there are about %d events behind %d up to %d, not %d", c.step, n, c.after, c.to, c.want)
		}
	}
}
