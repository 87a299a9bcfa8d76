// Package dataset carries the data of the demo in the program itself, so that
// "amends demo" runs anywhere. NOTICE.md says where they come from.
package dataset

import "embed"

// DemoPlan is the plan that the demo runs, a name in Demo.
const DemoPlan = "plans/retail-demo.yaml"

// Demo has that plan and those of earlier demos, the files that they name, and the items of the orders.
//
//go:embed plans/retail-demo.yaml online-retail/items.csv.gz online-retail/orders.csv.gz online-retail/compensations.csv.gz NOTICE.md
var Demo embed.FS
