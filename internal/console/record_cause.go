package console

import "github.com/amends-ledger/amends/api/types"

// EarlierCause says why a request was refused, as a fact of its time: the cause may be gone by now.
func EarlierCause(v *Visit, p *types.Payout) string {
	why, at := WhyEnded(v, p), v.At(p.RequestedAt)
	if why == "" || at == nil {
		return why
	}
	return v.Say("pay.refused_then", "time", at.Text, "why", why)
}
