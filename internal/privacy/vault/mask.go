package vault

import (
	"strings"

	"github.com/amends-ledger/amends/internal/account/mask"
)

// MadeUp begins the addresses of operators that a backfill makes up: nobody's phones, which
// need no mask.
const MadeUp = "demo-inbox/"

// Mask is what may be shown of a value: see mask.Of.
func Mask(kind Kind, value string) string {
	if kind == Phone && strings.HasPrefix(value, MadeUp) {
		return value
	}
	return mask.Of(mask.Kind(kind), value)
}
