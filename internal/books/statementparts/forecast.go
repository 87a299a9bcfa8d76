// Package statementparts predicts the import of a long statement from the dry runs of its parts, so
// that a statement can be refused before its first part is recorded.
package statementparts

import (
	"slices"

	"github.com/amends-ledger/amends/domain"
)

// Forecast follows one merchant through the parts that are not yet imported. Each dry run saw the
// merchant as it was before all of them.
type Forecast struct {
	OpenBreaks int
	begun      bool
}

// Add takes the events of the next part's dry run. It returns those that its import would record, and
// whether that stays within the limit of open breaks.
func (f *Forecast) Add(events []domain.Event) (_ []domain.Event, fits bool) {
	if f.begun { // every dry run reports the overdue returns, but only the first part records them
		events = slices.DeleteFunc(slices.Clone(events), isOverdueReturn)
	}
	f.begun = f.begun || len(events) > 0
	before, limited := f.OpenBreaks, 0
	for _, e := range events {
		switch e := e.(type) {
		case domain.BreakOpened:
			f.OpenBreaks++
			if e.Kind != domain.BreakPaidTwice && e.Kind != domain.BreakPaidAfterClosed {
				limited++
			}
		case domain.BreakClosed:
			f.OpenBreaks--
		}
	}
	return events, limited == 0 || before+limited <= domain.MaxOpenBreaks
}

func isOverdueReturn(e domain.Event) bool {
	opened, ok := e.(domain.BreakOpened)
	return ok && opened.Kind == domain.BreakNotReturned
}
