package doctor

import (
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/node"
)

// workers has a line for each real rail. Having no worker is normal.
func (in Language) workers(m *node.Node) (all []types.Checked) {
	for _, rail := range m.SharedRails() {
		names := rail.Workers()
		what := in.say("doctor.workers.none", "rail", rail.Name())
		if len(names) > 0 {
			what = in.say("doctor.workers", "rail", rail.Name(), "count", len(names), "names", strings.Join(names, ", "))
		}
		all = append(all, good("workers", what))
	}
	return all
}
