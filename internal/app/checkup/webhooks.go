package checkup

import (
	"fmt"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/webhooks"
)

// Webhooks warns of endpoints that receive no events until somebody starts them again.
func Webhooks(endpoints map[webhooks.State]int) []types.Checked {
	if endpoints[webhooks.Stopped] == 0 {
		return nil
	}
	return []types.Checked{{
		Check: "webhooks", OK: true, Warning: true,
		What: fmt.Sprintf("stopped endpoints, which receive no events: %d", endpoints[webhooks.Stopped]), Try: "amends webhooks ls",
	}}
}
