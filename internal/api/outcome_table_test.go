package api

import (
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/domain"
)

// TestOutcomeTable runs every cell of the manual's tables: each payout state that a column stands
// for, with each channel that can bring a row's evidence.
func TestOutcomeTable(t *testing.T) {
	if testing.Short() {
		t.Skip("long: exhaustive")
	}
	t.Parallel()
	cells := readOutcomeTable(t)
	covered := map[domain.PayoutState]bool{}
	for _, column := range slices.Sorted(maps.Keys(situations)) {
		if len(cells[column]) == 0 {
			t.Errorf("the manual has no column %q", column)
		}
		for _, start := range situations[column] {
			covered[start.state] = true
			t.Run(column+"/"+string(start.state), func(t *testing.T) {
				b := newFixture(t)
				for _, row := range slices.Sorted(maps.Keys(cells[column])) {
					b.checkCell(start, row, cells[column][row])
				}
			})
		}
	}
	for column := range cells {
		if situations[column] == nil {
			t.Errorf("no test for column %q", column)
		}
	}
	if states := strings.Fields("REQUESTED AWAITING_SMS AWAITING_APPROVAL AUTHORIZED SUBMITTED UNKNOWN PAID FAILED CANCELLED EXPIRED REJECTED RETURNED"); len(covered) != len(states) {
		t.Errorf("the table covers %v, want %v", covered, states)
	}
}

// readOutcomeTable returns the cells by column and row.
func readOutcomeTable(t *testing.T) map[string]map[string]string {
	page, err := os.ReadFile("../../docs/reference/outcomes.md")
	if err != nil {
		t.Fatal(err)
	}
	cells := map[string]map[string]string{}
	var header []string
	for line := range strings.Lines(strings.ReplaceAll(string(page), "`", "")) {
		row := strings.Split(strings.Trim(line, "| \r\n"), " | ")
		switch {
		case row[0] == "Evidence":
			header = row
			for _, column := range header[1:] {
				cells[column] = map[string]string{}
			}
		case !strings.HasPrefix(line, "|"):
			header = nil
		case header != nil && len(row) > 1:
			for i, column := range header[1:] {
				cells[column][row[0]] = row[i+1]
			}
		}
	}
	return cells
}

func (b *fixture) checkCell(start situation, row, cell string) {
	cell, conditional := strings.CutSuffix(cell, " if UNKNOWN")
	if conditional && start.state != domain.Unknown {
		cell = "refused"
	}
	ran := false
	for _, c := range channelsOf[row] {
		if c.needsOrder && !start.submitted() {
			continue
		}
		ran = true
		p := b.payoutIn(start)
		before := b.look(p)
		refused := c.deliver(b, p)
		after := b.look(p)
		if got, want := after.since(before, refused), strings.TrimPrefix(cell, string(start.state)); !sameResult(got, want) {
			b.t.Errorf("%s, by %s: got %q, the manual says %q", row, c.name, got, cell)
		}
		if got, want := after.wallet.minus(before.wallet), walletOf(after.state, p.money).minus(walletOf(before.state, p.money)); got != want {
			b.t.Errorf("%s, by %s: the wallet changed by %+v from %s to %s, want %+v", row, c.name, got, before.state, after.state, want)
		}
		c.deliver(b, p) // under another idempotency key
		if again := b.look(p).since(after, false); again != "" && !strings.HasPrefix(row, "Manual") {
			b.t.Errorf("%s, by %s: the same evidence again gives %q", row, c.name, again)
		}
	}
	if ran == (cell == "n/a") {
		b.t.Errorf("%s: the manual says %q; a channel delivered it: %t", row, cell, ran)
	}
}

// sameResult compares two cells, whatever the order of their breaks.
func sameResult(got, want string) bool {
	parts := func(cell string) []string {
		return slices.Sorted(strings.FieldsSeq(strings.NewReplacer("+ ", "+", "closes ", "-", "–", "").Replace(cell)))
	}
	return slices.Equal(parts(got), parts(want))
}

// observation is what the ledger holds about a payout.
type observation struct {
	state  domain.PayoutState
	breaks map[string]string // kinds by ID
	wallet funds
}

type funds struct{ available, held int64 }

func (a funds) minus(b funds) funds {
	return funds{a.available - b.available, a.held - b.held}
}

// walletOf is what a payout in a state takes from the wallet.
func walletOf(state domain.PayoutState, m domain.Money) funds {
	switch {
	case state == domain.Paid:
		return funds{available: -m.Minor}
	case state == domain.Returned || state.GaveBack():
		return funds{}
	}
	return funds{-m.Minor, m.Minor}
}

// since describes a change as the manual's cells do.
func (o observation) since(before observation, refused bool) (cell string) {
	if refused {
		cell = "refused"
	}
	if o.state != before.state {
		cell += " " + string(o.state)
	}
	for id, kind := range o.breaks {
		if before.breaks[id] == "" {
			cell += fmt.Sprint(" + ", kind)
		}
	}
	for id, kind := range before.breaks {
		if o.breaks[id] == "" {
			cell += fmt.Sprint(" closes ", kind)
		}
	}
	return strings.TrimSpace(cell)
}
