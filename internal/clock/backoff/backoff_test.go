package backoff

import (
	"testing"
	"time"
)

func TestDelayDoublesUpToLimit(t *testing.T) {
	const first, limit = time.Hour, 12 * time.Hour
	var previous time.Duration
	for attempt := range 300 { // far past where a shift overflows
		want := limit
		if attempt < 4 {
			want = []time.Duration{1, 2, 4, 8}[attempt] * time.Hour
		}
		previous = Next(previous, first, limit)
		if got := Delay(attempt, first, limit); got != want || previous != want {
			t.Fatalf("attempt %d: Delay is %v and Next is %v, want %v", attempt, got, previous, want)
		}
	}
}

func TestJitterIsBoundedAndVaries(t *testing.T) {
	seen := map[time.Duration]bool{}
	for range 100 {
		d := Jitter(time.Second)
		if seen[d] = true; d < time.Second/2 || d > time.Second {
			t.Fatalf("jitter of a second is %v", d)
		}
	}
	if len(seen) == 1 {
		t.Error("the delay is always the same")
	}
}

func TestKeyedRepeatsAndVariesByKey(t *testing.T) {
	a, again, b := Keyed("a", 2, time.Second, time.Minute), Keyed("a", 2, time.Second, time.Minute), Keyed("b", 2, time.Second, time.Minute)
	if a != again || a == b || min(a, b) < 2*time.Second || max(a, b) > 4*time.Second {
		t.Errorf("key a: %v, then %v; key b: %v", a, again, b)
	}
}
