package checkup

import (
	"context"
	"fmt"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/records"
)

// unclaimable warns about payouts that wait for a claim. Call it if claims are disabled.
func unclaimable(ctx context.Context, views *projections.DB) []types.Checked {
	waiting := 0
	for o := (projections.PageOptions{Limit: projections.MaxPage}); ; {
		page, err := records.Find(ctx, views, records.Filter{Statuses: []string{string(domain.Authorized)}}, o)
		if err != nil {
			return nil // other checks report views that cannot be read
		}
		for i := range page.Rows {
			if page.Rows[i].Claim == types.ClaimRequired {
				waiting++
			}
		}
		if o.Cursor = page.Next; o.Cursor == "" {
			break
		}
	}
	if waiting == 0 {
		return nil
	}
	return []types.Checked{{
		Check: "claims", OK: true, Warning: true,
		What: fmt.Sprintf("claims.url is not set, so no claim link works; payouts that wait for a claim: %d", waiting),
		Try:  "set claims.url to its previous value and restart, or cancel those payouts",
	}}
}
