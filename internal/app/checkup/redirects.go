package checkup

import (
	"context"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/app/problem"
	"github.com/amends-ledger/amends/internal/workflow/recommended"
)

// maxNamed limits the numbers in one line. A shop with more has to resend all its orders anyway.
const maxNamed = 1000

// redirectedOrders warns about the orders whose customer or account a payout request may have
// replaced under 0.10.0. It never fails: that release found the same ledger healthy.
func (in Language) redirectedOrders(ctx context.Context, store eventstore.Store) (all []types.Checked) {
	if deadline, ok := ctx.Deadline(); ok { // a long log must leave time for the other checks
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, time.Until(deadline)/2)
		defer cancel()
	}
	warn := func(what, try string) {
		all = append(all, types.Checked{Check: "orders", OK: true, Warning: true, What: what, Try: try})
	}
	found, err := findRedirects(ctx, store)
	if err != nil {
		warn(in.say("doctor.redirects.unread", "error", err.Error()), in.say("doctor.redirects.unread.fix"))
		return all
	}
	for _, id := range slices.Sorted(maps.Keys(found)) {
		merchant := problem.Quoted(id)
		probable, possible := found[id].numbers()
		if len(probable) > 0 {
			warn(in.say("doctor.redirects.probable", "merchant", merchant, "orders", in.named(probable)), "")
		}
		if len(possible) > 0 {
			warn(in.say("doctor.redirects.possible", "merchant", merchant, "orders", in.named(possible)), "")
		}
		if payouts := found[id].payouts; len(payouts) > 0 {
			warn(in.say("doctor.redirects.payouts", "merchant", merchant, "payouts", in.named(payouts)), "")
		}
	}
	if len(all) > 0 {
		all[len(all)-1].Try = in.say("doctor.redirects.fix", "name", recommended.RedirectedOrders)
	}
	return all
}

func (in Language) named(numbers []string) string {
	if len(numbers) <= maxNamed {
		return strings.Join(numbers, ", ")
	}
	return in.say("doctor.redirects.more", "list", in.named(numbers[:maxNamed]), "more", len(numbers)-maxNamed)
}
