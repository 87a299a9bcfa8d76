package policy

import (
	"strconv"

	"github.com/amends-ledger/amends/internal/text/texts"
)

// counted is a count with its unit: "1 payout", "90 days".
func counted(w *texts.Language, n int, unit string) string {
	if unit == "" {
		return strconv.Itoa(n)
	}
	return w.Say("unit."+unit, "n", n)
}
