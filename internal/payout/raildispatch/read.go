package raildispatch

import (
	"slices"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/eventlog/follow"
)

var (
	typeAuthorized = domain.TypeName(domain.PayoutAuthorized{})
	typeHeldBack   = domain.TypeName(domain.PayoutHeldBack{})
	typeSubmitted  = domain.TypeName(domain.PayoutSubmitted{})
	typeAsked      = domain.TypeName(domain.PayeeAsked{})
	typeUnknown    = domain.TypeName(domain.PayoutOutcomeUnknown{})
	typeRetried    = domain.TypeName(domain.TransferRetried{})
	typePaid       = domain.TypeName(domain.PayoutPaid{})
	typeOpened     = domain.TypeName(domain.ClaimOpened{})
	typeAccepted   = domain.TypeName(domain.ClaimAccepted{})
	typeProfile    = domain.TypeName(domain.MerchantProfileChanged{})
	typePolicy     = domain.TypeName(domain.PolicyAdopted{})
	typeCleared    = domain.TypeName(domain.ArrearsCleared{})
	typeResumed    = domain.TypeName(domain.ServiceResumed{})

	ending = domain.EffectEnd.Types()
	// followed are the types that Read knows.
	followed = slices.Concat(ending, []string{
		typeAuthorized, typeHeldBack, typeSubmitted, typeAsked, typeUnknown, typeCleared, typeResumed,
		typeOpened, typeAccepted, typeProfile, typePolicy,
	})
)

// Read implements follow.Handler: the open work of a payout is its last event
// that calls for something. PayoutOutcomeUnknown changes nothing: the submission
// stays open, and is what the rail is asked about.
func (d *Dispatcher) Read(e *eventstore.Recorded) (follow.Change, error) {
	var op follow.Op
	switch e.Type {
	case typeAuthorized, typeAccepted, typeSubmitted:
		op = follow.Open
	case typeAsked, typeUnknown:
		payout, err := domain.PayoutOf(e.Data)
		d.confirming.set(payout, e.Type == typeAsked)
		if e.Type == typeAsked { // it stays so after a failed query, or an outage would turn all of them into work
			d.follower.MarkPolled(payout)
		}
		return follow.Change{}, err
	case typeHeldBack:
		op = follow.Park
	case typeOpened: // a claim is the next work
		op = follow.Close
	case typeCleared, typeResumed, typeProfile, typePolicy:
		return follow.Change{Op: follow.Release}, nil
	default:
		if !slices.Contains(ending, e.Type) {
			return follow.Change{}, nil
		}
		op = follow.Close
	}
	payout, err := domain.PayoutOf(e.Data)
	if op == follow.Close {
		d.tickets.delete(payout)
		d.pauses.delete(payout)
		d.confirming.set(payout, false)
	}
	return follow.Change{Op: op, Key: payout}, err
}
