package checkup

import (
	"fmt"

	"github.com/amends-ledger/amends/api/types"
)

// Webhooks warns of endpoints that receive no events until somebody starts them again.
func Webhooks(stopped int) []types.Checked {
	if stopped == 0 {
		return nil
	}
	return []types.Checked{{
		Check: "webhooks", OK: true, Warning: true,
		What: fmt.Sprintf("stopped endpoints, which receive no events: %d", stopped), Try: "amends webhooks ls",
	}}
}
