package console

import "github.com/amends-ledger/amends/api/types"

// earlierCause says why a request was refused, as a fact of its time: the cause may be gone by now.
func earlierCause(v *visit, p *types.Payout) string {
	why, at := whyEnded(v, p), v.at(p.RequestedAt)
	if why == "" || at == nil {
		return why
	}
	return v.say("pay.refused_then", "time", at.Text, "why", why)
}
