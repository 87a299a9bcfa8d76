// Package dataset has the public data of the demo and the tests, and the plans that import it. The demo's
// part is embedded, so that "amends demo" runs anywhere. NOTICE.md says where the data comes from.
package dataset

import "embed"

// DemoPlan is the plan that the demo runs, a name in Demo.
const DemoPlan = "plans/retail-demo.yaml"

// Demo has that plan and those of earlier demos, the files that they name, and the items of the orders.
//
//go:embed plans/retail-demo.yaml online-retail/items.csv.gz online-retail/orders.csv.gz online-retail/compensations.csv.gz NOTICE.md
var Demo embed.FS
