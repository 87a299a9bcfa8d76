package parts

import (
	"testing"

	"github.com/amends-ledger/amends/internal/console/shell"
)

func TestReviewBesideSomethingPaidElsewhereIsMarked(t *testing.T) {
	t.Parallel()
	plain, beside := TaskRow{}, TaskRow{Elsewhere: []shell.ElsewhereRow{{}}}
	if plain.Marked() || !beside.Marked() {
		t.Errorf("marked without a record: %t, with one: %t", plain.Marked(), beside.Marked())
	}
}
