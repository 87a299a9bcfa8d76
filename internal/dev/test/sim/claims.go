package sim

import (
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/rails/sandbox"
)

// In some seeds most payouts wait for their customer's account. People then claim them at once,
// twice, too late and against a cancellation, and correct accounts that the provider rejects.

var byCustomer = domain.Actor{Role: domain.RoleCustomer}

// hasClaims picks the seeds. It draws nothing, so the other seeds keep their stories.
func (w *world) hasClaims() bool { return w.seed%7 >= 3 && w.seed%7 <= 5 }

// claim is what the log says of a payout that needs its customer's account.
type claim struct {
	link     int
	deadline time.Time
	bound    bool              // to an account
	held     bool              // for approval
	transfer int               // number of the current one
	payees   map[string]string // of the transfers that were submitted, by reference
}

func (p *paper) awaitsClaim() bool {
	return p.claim != nil && p.state == domain.Authorized && !p.claim.bound
}

// transfer is the number of the payout's current transfer.
func (p *paper) transfer() int {
	if p.claim == nil {
		return 1
	}
	return p.claim.transfer
}

func (p *paper) reference() string { return domain.TransferReference(p.no, p.transfer()) }

// references are all that the payout could have at the provider.
func (p *paper) references() (all []string) {
	for n := 1; n <= domain.MaxTransfers; n++ {
		all = append(all, domain.TransferReference(p.no, n))
	}
	return all
}

// claimOf is a claim by one of a few people, so that accounts collect for several customers.
func (w *world) claimOf(p *paper) deed {
	who := fmt.Sprint(w.rng.IntN(4))
	return deed{byCustomer, domain.ClaimPayout{
		Payout: p.no, Link: max(p.claim.link, 1), Transfer: min(p.claim.transfer, domain.MaxTransfers), Rail: sandbox.Name,
		Account: &domain.PayeeAccount{Pseudonym: "account " + who, ID: "account id " + who},
	}}
}

// contest sends a claim together with what can race with it, and returns the last of those.
func (w *world) contest(s *shop, p *paper) deed {
	r, first := w.rng, w.claimOf(p)
	if chance(r, 10) { // at the deadline
		c := w.asked(s, first)
		w.later("late claim "+c.req.Key, max(0, p.claim.deadline.Sub(w.Now())+between(r, 0, 20*time.Millisecond)-10*time.Millisecond), func() { w.send(c) })
		return w.request(s)
	}
	w.send(w.asked(s, first))
	return pick(r,
		first, first, // a reloaded page
		w.claimOf(p), w.claimOf(p), w.claimOf(p),
		deed{byOwner, domain.CancelPayout{Payout: p.no}},
		deed{byOwner, domain.ReissueClaimLink{Payout: p.no}},
	)
}

// claimSome lets customers turn to the links that wait for them.
func (w *world) claimSome() {
	for _, s := range w.cast.shops {
		b := w.observer.judge.shops[domain.MerchantStream(s.id)]
		if b == nil {
			continue
		}
		for _, p := range b.papers {
			if p.awaitsClaim() && chance(w.rng, 40) {
				w.send(w.asked(s, w.contest(s, p)))
			}
		}
	}
}

// judgeClaim looks at an event of a claim before it is booked (I14).
func (b *books) judgeClaim(e domain.Event, meta domain.Meta) {
	switch e := e.(type) {
	case domain.PayoutClaimed:
		if p := b.payout(e.Payout, e); !p.awaitsClaim() || !meta.EffectiveAt.Before(p.claim.deadline) || p.claim.payees[e.Reference] != "" {
			b.violate("I14", "%s is claimed again, too late or under the used reference %s", p, e.Reference)
		}
	case domain.ClaimAccepted:
		if p := b.payout(e.Payout, e); p.claim == nil || !p.claim.bound || p.claim.held && !p.approved {
			b.violate("I14", "the claim of %s is accepted without an account or without approval", p)
		}
	case domain.TransferRejected:
		if p := b.payout(e.Payout, e); p.claim == nil || e.Reference != p.reference() {
			b.violate("I14", "transfer %s is rejected, and is not the current one of %s", e.Reference, p)
		}
	}
}

// applyClaim books an event of a claim.
func (b *books) applyClaim(e domain.Event) {
	count := b.j.w.count
	switch e := e.(type) {
	case domain.ClaimOpened:
		b.byNo[e.Payout].claim.deadline = e.ExpiresAt
	case domain.ClaimLinkIssued:
		b.byNo[e.Payout].claim.link = e.Link
	case domain.PayoutClaimed:
		p := b.byNo[e.Payout]
		_, p.claim.transfer = domain.ParseReference(e.Reference)
		p.payee, p.approved, p.claim.bound, p.claim.held = e.Account.Pseudonym, false, true, false
		count(func(s *Stats) { s.Claims++ })
	case domain.ApprovalRequested:
		if p := b.byNo[e.Payout]; p.claim != nil {
			p.claim.held = p.claim.bound
		}
	case domain.ClaimAccepted:
		b.byNo[e.Payout].state = domain.Authorized
	case domain.PayoutSubmitted:
		if p := b.byNo[e.Payout]; p.claim != nil {
			p.claim.payees[e.Reference] = e.Payee
		}
	case domain.TransferRejected:
		p := b.byNo[e.Payout]
		p.state, p.claim.bound = domain.Authorized, false
		p.claim.transfer++
		count(func(s *Stats) { s.RejectedAccounts++ })
	case domain.CommandRefused:
		if e.Command == domain.CommandName(domain.ClaimPayout{}) {
			count(func(s *Stats) { s.ClaimsRefused++ })
		}
	}
}

// checkEarlierTransfer judges an entry of the provider's book that is not its payout's current
// transfer (I14): it was submitted and has failed, so no two transfers are ever live.
func (w *world) checkEarlierTransfer(p *paper, e sandbox.Entry) {
	if p.claim == nil || p.claim.payees[e.Reference] != e.Payee || e.State != "failed" {
		var submitted []string
		if p.claim != nil {
			submitted = slices.Sorted(maps.Keys(p.claim.payees))
		}
		w.violate("I14", "the rail has %s (%s) to %s beside %s of %s; submitted were %v", e.Reference, e.State, e.Payee, p.reference(), p, submitted)
	}
}
