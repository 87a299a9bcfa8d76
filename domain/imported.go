package domain

import "time"

// EntryBackfill is the entry point of imported history. A request for a real payout may name it too: see
// ImportedAfter.
const EntryBackfill = "backfill"

// ImportedAfter reports whether a payout is imported history after an event about it. before is the result
// for the previous event. Imported history was paid long ago, and only replayed in the sandbox.
func ImportedAfter(e Event, before bool) bool {
	switch e := e.(type) {
	case PayoutRequested:
		return e.isImport()
	case PayoutRefused:
		return e.isImport()
	case PayoutSubmitted: // releases up to 0.9.0 did not set PayoutTerms.Mode
		return before && e.Rail == sandboxRail
	}
	return before
}

func (t *PayoutTerms) isImport() bool { return t.Entry == EntryBackfill && t.Mode == "" }

// ImportedUnpaidAfter is UnpaidAfter for imported history, whose customer only an upheld complaint lists.
func ImportedUnpaidAfter(e Event, at, before time.Time) time.Time {
	if _, resolves := e.(DisputeResolved); !resolves && before.IsZero() {
		return before
	}
	return UnpaidAfter(e, at, before)
}

// isPlainHistory reports whether the payout is imported, and no case has found that it did not arrive.
func (p *Payout) isPlainHistory() bool { return p.Backfilled && !p.NotReceived }
