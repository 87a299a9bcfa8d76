package reconcile

import (
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
)

func TestReversalOfAPayoutCancelsNoOtherRow(t *testing.T) {
	m := &matcher{}
	for _, it := range []item{{kind: unknownDebit, minor: -9_00}, {kind: payoutDifference, minor: 9_00, reversal: true}, {kind: outstandingEntry, minor: -7_00}, {kind: unbookedCredit, minor: 7_00, reversal: true}} {
		it.day = "2026-03-02"
		m.items = append(m.items, &openItem{item: it, last: it.day})
	}
	m.readRecent(newSides())
	m.clearReversals()
	if open := m.stillOpen((*openItem).open); len(open) != 4 {
		t.Errorf("%d items are open, want all 4", len(open))
	}
}

func TestPairingNeedsAllItsItems(t *testing.T) {
	for _, c := range []struct {
		name      string
		decisions []string
		open      string
		applied   int
	}{
		{"complete", []string{"pair row entry"}, "other", 1},
		{"its row was replaced", []string{"pair replaced entry"}, "row other entry", 0},
		{"its entry is already paired", []string{"pair row entry", "pair other entry"}, "other", 1},
		{"an explanation applies to what is left", []string{"explain replaced row"}, "other entry", 1},
	} {
		m := &matcher{BankQuery: BankQuery{Day: "2026-03-31", Currency: "CNY"}, byID: map[string][]*openItem{}}
		for _, it := range []item{{id: "row", minor: 9_00}, {id: "other", minor: 9_00}, {id: "entry", minor: -9_00}} {
			it.day = "2026-03-02"
			m.byID[it.id] = []*openItem{{item: it, last: it.day}}
			m.items = append(m.items, m.byID[it.id]...)
		}
		for _, d := range c.decisions {
			words := strings.Fields(d)
			m.apply(decision{BankDecisionMade: types.BankDecisionMade{Action: words[0]}, items: words[1:]}, nil)
		}
		open := strings.Join(idsOf(m.stillOpen((*openItem).open)), " ")
		if open != c.open || len(m.result.Decisions) != c.applied {
			t.Errorf("%s: %q open after %d decisions, want %q after %d", c.name, open, len(m.result.Decisions), c.open, c.applied)
		}
	}
}
