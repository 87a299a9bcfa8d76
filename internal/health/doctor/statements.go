package doctor

import (
	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/node"
)

// lateStatements names the daily statements that are only a little late. Overdue ones are a
// condition. m is nil if the ledger is not served.
func (in Language) lateStatements(h datadir.Home, m *node.Node) (found []types.Checked) {
	missing, _ := node.MissingStatements(h, m) // the condition's check reports it
	for _, b := range missing {
		if !b.Overdue {
			found = append(found, good("statements", in.say("doctor.statement", "rail", b.Rail, "day", b.Date(), "why", b.Reason)))
		}
	}
	return found
}
