package recovery

import (
	"context"
	"slices"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
)

// readAbsentRails finds the live rails that have no settings here, such as an embedding program's.
// The log does not say when a rail stopped paying, so a replaced one counts too.
func (r *run) readAbsentRails(ctx context.Context) error {
	return r.eachEvent(ctx, func(_ string, e domain.Event, _ *types.Event) {
		live := e.(domain.RailWentLive)
		r.noteRail(live.Rail, live.Merchant)
	}, domain.TypeName(domain.RailWentLive{}))
}

// noteRail notes a rail that has paid for a merchant, or for all if that is "".
func (r *run) noteRail(rail, merchant string) {
	if r.connection(rail) != nil || slices.Contains(r.absent[rail], merchant) {
		return
	}
	if r.absent == nil {
		r.absent = map[string][]string{}
	}
	r.absent[rail] = append(r.absent[rail], merchant)
}

// hasAbsentRail reports whether a rail that cannot be asked may have paid for a merchant.
func (r *run) hasAbsentRail(merchant string) bool {
	for _, merchants := range r.absent {
		if slices.Contains(merchants, merchant) || slices.Contains(merchants, "") {
			return true
		}
	}
	return false
}
