package records

import (
	"context"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/projections"
)

// Recent computes the record of a payout that was requested a moment ago from its events, as of
// position or later, without waiting for the view. The record lacks UTCOffset and the merchant's
// days. If ok is false, the payout may still exist: wait for the view.
func Recent(ctx context.Context, runner *projections.Runner, position eventstore.Position, merchant, payout string) (page projections.Page[Record], ok bool) {
	var later []projections.Event // newest first
	settlesCase := false
	runner.Recent(ctx, position, Name, func(e *projections.Event) bool {
		page.AsOf = max(page.AsOf, e.Position)
		if b, resolved := e.Body.(domain.DisputeResolved); resolved && b.FollowUp == payout {
			settlesCase = true
		}
		if e.Merchant != merchant || payoutOf(e.Body) != payout || !changes(e.Body) {
			return true
		}
		// A recovered payout may continue the record of a refused request.
		if b, requested := e.Body.(domain.PayoutRequested); requested && b.Confirm != domain.ConfirmRecovered {
			page.Rows = []Record{requestedRecord(e, &b)}
			return false
		}
		later = append(later, *e)
		return true
	})
	if len(page.Rows) == 0 {
		return page, false
	}
	if settlesCase {
		page.Rows[0].Irregular = 1
	}
	for _, e := range slices.Backward(later) {
		if page.Rows[0].change(&e) != nil {
			return page, false
		}
		page.Rows[0].from(&e)
	}
	return page, !slices.ContainsFunc(page.Rows[0].fields(), alteredByStorage)
}

// alteredByStorage reports whether the view would return another text: it replaces NUL.
func alteredByStorage(field any) bool {
	text, ok := field.(*string)
	return ok && strings.Contains(*text, "\x00")
}
