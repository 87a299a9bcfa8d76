package console

import "testing"

func TestReviewBesideSomethingPaidElsewhereIsMarked(t *testing.T) {
	t.Parallel()
	plain, beside := taskRow{}, taskRow{Elsewhere: []elsewhereRow{{}}}
	if plain.Marked() || !beside.Marked() {
		t.Errorf("marked without a record: %t, with one: %t", plain.Marked(), beside.Marked())
	}
}
