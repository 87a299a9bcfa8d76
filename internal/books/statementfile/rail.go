package statementfile

import (
	"context"
	"maps"
	"net/http"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
)

// checkRail rejects a rail that is neither configured nor has had a payout: every line of its
// statement would open a break.
func (b *Statement) checkRail(ctx context.Context, s *Session) error {
	if b.fetched() {
		return nil
	}
	configured, err := s.Rails(ctx, false)
	if hasStatus(err, http.StatusForbidden) {
		return nil // the ledger refuses the import too, and records that
	}
	if err != nil {
		return err
	}
	known := map[string]bool{}
	for _, r := range configured.Rails {
		known[r.Rail] = true
	}
	if known[b.Rail] {
		return nil
	}
	used, err := s.scope(s.Only).PayoutsPage(ctx, client.PayoutFilter{Rail: b.Rail}, client.Page{Limit: 1}, s.Fresh)
	if err == nil && len(used.Payouts) > 0 && used.Payouts[0].Rail == b.Rail {
		return nil
	}
	err = s.EachEvent(ctx, func(_ string, e domain.Event, _ *types.Event) error {
		if submitted, ok := e.(domain.PayoutSubmitted); ok {
			known[submitted.Rail] = true
		}
		return nil
	}, domain.PayoutSubmitted{})
	if err != nil || known[b.Rail] {
		return err
	}
	return usage("rail", "unknown rail %q: give the rail that made the payouts, one of: %s", b.Rail, strings.Join(slices.Sorted(maps.Keys(known)), ", "))
}
