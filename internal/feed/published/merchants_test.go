package published

import (
	"testing"

	"github.com/amends-ledger/amends/eventstore"
)

// Without views, only the events that a reader has passed can tell.
func TestRereadEventsShowThatAPayoutWasNeverReplaced(t *testing.T) {
	t.Parallel()
	const requested, paid, since = 3, 6, 10
	for name, c := range map[string]struct {
		read       []int64
		replacedAt int64
		want       bool
	}{
		"all":                    {read: []int64{2, 3, 4, 5, 6}, want: true},
		"a page twice":           {read: []int64{3, 4, 5, 4, 5, 6}, want: true},
		"beside a newer reader":  {read: []int64{3, 4, 11, 5, 12, 6}, want: true},
		"beside an older reader": {read: []int64{3, 5, 6, 2, 3}},
		"filtered":               {read: []int64{3, 4, 6}},
		"begun late":             {read: []int64{5, 6}},
		"replaced":               {read: []int64{3, 4, 5, 6}, replacedAt: 5},
	} {
		d := New(nil, nil)
		m := d.merchant("shop")
		m.since = since
		for _, revision := range c.read {
			rec := eventstore.Recorded{Revision: revision}
			if revision == c.replacedAt {
				rec.Type, rec.Version, rec.Data = replacedType, 1, []byte(`{"payout_no":"A","state":"SUBMITTED"}`)
			}
			if err := m.noteReread(&rec); err != nil {
				t.Fatal(err)
			}
		}
		got := d.wasNeverReplaced(t.Context(), m, "A", request{revision: requested}, &eventstore.Recorded{Revision: paid})
		if got != c.want {
			t.Errorf("%s: got %t, want %t", name, got, c.want)
		}
	}
}
