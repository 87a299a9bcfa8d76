package console

import "testing"

func TestReviewBesideSomethingPaidElsewhereIsMarked(t *testing.T) {
	t.Parallel()
	plain, beside := TaskRow{}, TaskRow{Elsewhere: []ElsewhereRow{{}}}
	if plain.Marked() || !beside.Marked() {
		t.Errorf("marked without a record: %t, with one: %t", plain.Marked(), beside.Marked())
	}
}
