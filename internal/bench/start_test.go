package bench

import (
	"context"
	"os"
	"strconv"
	"testing"
	"time"
)

// TestStart makes a ledger and starts it again. With AMENDS_FILL_EVENTS it is made of
// that size, in AMENDS_FILL_DIR if that is set (where it stays, to be started by the
// next run), and the figures are of interest.
func TestStart(t *testing.T) {
	ctx := context.Background()
	dir, events := os.Getenv("AMENDS_FILL_DIR"), 4_000
	if dir == "" {
		dir = t.TempDir()
	}
	if n, err := strconv.Atoi(os.Getenv("AMENDS_FILL_EVENTS")); err == nil {
		events = n
	}
	merchants := 2 + events/1_000
	if _, err := os.Stat(dir + "/log"); err != nil {
		rig, err := OpenRig(ctx, RigOptions{Dir: dir, Merchants: merchants})
		if err != nil {
			t.Fatal(err)
		}
		began := time.Now()
		hot := min(events/EventsOfPayout/2, exemptCount*9/10) // one merchant's
		for spread, payouts := range map[Spread]int{Hot: hot, Many: events/EventsOfPayout - hot} {
			if err := NewPayouts(rig, spread, merchants, fillers).Fill(ctx, payouts, nil); err != nil {
				t.Fatal(err)
			}
		}
		t.Logf("filled in %s, CPU %s", time.Since(began), CPUTime())
		began = time.Now()
		if err := rig.Close(); err != nil {
			t.Fatal(err)
		}
		t.Logf("closed in %s", time.Since(began))
	}
	rig, start, err := MeasureStart(ctx, dir)
	if err != nil {
		t.Fatal(err)
	}
	for _, p := range start.Phases {
		t.Logf("%-14s %10s, CPU %s", p.Name, p.Took.Round(time.Microsecond), p.CPU.Round(time.Microsecond))
	}
	t.Logf("%d events, ready in %s, first command in %s; keys %+v; snapshots %+v; recovery %+v", start.Events, start.Ready(), start.FirstCommand(), rig.keys.Stats(), rig.snapshots.Stats(), rig.Store.Recovery())
	if start.Events < int64(events) {
		t.Errorf("%d events, want %d or more", start.Events, events)
	}
	if err := NewPayouts(rig, Hot, 1, 1).Do(0, 0); err != nil {
		t.Errorf("a payout after the start: %v", err)
	}
	if n, err := strconv.Atoi(os.Getenv("AMENDS_FILL_MORE")); err == nil { // until somebody kills it, for the next run
		if err := NewPayouts(rig, Hot, 1, fillers).Fill(ctx, n, nil); err != nil {
			t.Error(err)
		}
	}
	if err := rig.Close(); err != nil {
		t.Error(err)
	}
}
