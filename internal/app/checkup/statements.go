package checkup

import (
	"fmt"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/app/datadir"
	"github.com/amends-ledger/amends/internal/app/node"
)

// missingStatements has a finding for each daily statement that the service still retries. One
// that is only a little late passes. m is nil if the ledger is not served.
func missingStatements(h datadir.Home, m *node.Node) (found []types.Checked) {
	missing, err := node.MissingStatements(h, m)
	if err != nil {
		return []types.Checked{bad("statements", err.Error(), "amends fsck")}
	}
	for _, b := range missing {
		what := fmt.Sprintf("the statement of %s for %s is missing: %s", b.Rail, b.Date(), b.Reason)
		if !b.Overdue {
			found = append(found, good("statements", what))
			continue
		}
		found = append(found, bad("statements", what,
			fmt.Sprintf("amends statement fetch --rail %s --day %s, or download it and run amends statement import; the next retry then clears this", b.Rail, b.Date())))
	}
	return found
}
