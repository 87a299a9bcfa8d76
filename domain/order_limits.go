package domain

import (
	"fmt"
	"strings"
)

// limitedFor returns the stored details as they apply to a payout, and whether it has limits of its own. Their
// Supersedes has a line for each such payout: its number, the total and the refund in minor units, and the quoted
// state. The result keeps the payout's line, so that a replay reads it in the same way.
func (o *OrderFacts) limitedFor(payout string) (_ *OrderFacts, limited bool) {
	if o.Supersedes == "" {
		return o, false
	}
	own := *o
	own.Supersedes = ""
	for line := range strings.SplitSeq(o.Supersedes, "\n") {
		var no, state string
		var total, refunded int64
		if _, err := fmt.Sscanf(line, "%s %d %d %q", &no, &total, &refunded, &state); err != nil || no != payout {
			continue
		}
		own.Total.Minor, own.Refunded, own.State, own.Supersedes = total, Money{refunded, o.Total.Currency}, state, line
		if own.decisive() != o.decisive() { // these are not what staff supplied
			own.Supplied = OrderSupply{}
		}
		return &own, true
	}
	return &own, false
}

// onlyReported reports whether stored details are no order, but only a refund or a stop from requests. They name
// nobody, and the first line of their Supersedes says so.
func (o *OrderFacts) onlyReported() bool { return strings.HasPrefix(o.Supersedes, "reported\n") }
