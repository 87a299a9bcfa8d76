package audit

import (
	"crypto/sha256"
	"fmt"
	"slices"
	"testing"
)

// TestDraw: the same head and seed draw the same payouts whatever order they come in, another
// root or seed draws others, and every payout has the same chance.
func TestDraw(t *testing.T) {
	if testing.Short() {
		t.Skip("SKIPPED: with -short nothing is drawn hundreds of times")
	}
	const payouts, n = 1000, 50
	var all []string
	for i := range payouts {
		all = append(all, fmt.Sprintf("P%04d", i))
	}
	draw := func(size int64, seed string) []string {
		d := Draw{Head: Checkpoint{Origin: "amends/x", Size: size, Root: sha256.Sum256([]byte{byte(size)})}, Month: "2026-12", Seed: seed, N: n}
		for _, no := range all {
			d.Add(no)
		}
		return d.Drawn()
	}
	first := draw(1, "s")
	slices.Reverse(all)
	if again := draw(1, "s"); !slices.Equal(first, again) || len(first) != n {
		t.Errorf("drawn again in another order: %v, %v", first, again)
	}
	for what, other := range map[string][]string{"root": draw(2, "s"), "seed": draw(1, "t")} {
		same := 0
		for _, no := range other {
			if slices.Contains(first, no) {
				same++
			}
		}
		if same > 15 { // 2.5 are expected
			t.Errorf("with another %s, %d of %d payouts are the same", what, same, n)
		}
	}
	times := map[string]int{}
	for i := range 400 {
		for _, no := range draw(3, fmt.Sprint(i)) {
			times[no]++
		}
	}
	for _, no := range all { // 20 are expected, with a standard deviation of 4.4
		if times[no] < 1 || times[no] > 48 {
			t.Errorf("%s was drawn %d times of 400", no, times[no])
		}
	}
	// A value to compare other programs with.
	d := Draw{Head: Checkpoint{Origin: "amends/x", Size: 7}, Month: "2026-12", Seed: "s"}
	want := sha256.Sum256([]byte("amends sample v1\namends/x\n7\nAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA=\n2026-12\ns\nP1\n"))
	if d.Rank("P1") != want {
		t.Errorf("rank %x, want %x", d.Rank("P1"), want)
	}
}
