package node

import (
	"time"

	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/exposure"
	"github.com/amends-ledger/amends/projections/quota"
	"github.com/amends-ledger/amends/projections/records"
	"github.com/amends-ledger/amends/projections/refusals"
	"github.com/amends-ledger/amends/projections/statistics"
	"github.com/amends-ledger/amends/projections/wallet"
)

// Views are the read models, all of them.
func Views() []*projections.View {
	return []*projections.View{
		wallet.View(), quota.View(), records.View(), exposure.View(), refusals.View(), statistics.View(),
	}
}

// pouring are the options of the views while events pour in and nobody reads: rows
// that change several times in a second are written once. Who waits for the views
// does not wait that long.
var pouring = projections.RunnerOptions{Gather: time.Second, Batch: 2 * projections.DefaultBatch}
