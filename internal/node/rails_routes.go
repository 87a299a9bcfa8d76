package node

import (
	"cmp"
	"context"
	"slices"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/node/live"
	"github.com/amends-ledger/amends/rails"
	"github.com/amends-ledger/amends/rails/sandbox"
)

// route is the set of real rails that may spend a merchant's wallet. Requests, claims, submissions and
// the funds check all choose from it. It is the zero value for a merchant without a rail, whom only
// the sandbox could pay: see live.State.SandboxBarred.
type route struct {
	links []link // closed ones too
	// lost is the merchant's own rail according to the log, if no settings on this node name the merchant.
	lost string
	// doubt is set with lost, if that rail names an unknown merchant which may be this one.
	doubt *UnknownMerchants
}

// route finds a merchant's rails. own is the last rail that the log records as the merchant's own,
// if any. Such a merchant never gets the default rails, whose accounts hold the money of others.
func (c *connected) route(merchant, own string) route {
	if links := c.byMerchant[merchant]; links != nil {
		return route{links: links}
	}
	defaults := c.byMerchant[live.Everybody]
	if own == "" {
		return route{links: defaults}
	}
	// If its own rail has become a default one, it keeps that account and gets no other.
	if i := slices.IndexFunc(defaults, func(l link) bool { return l.Name == own && !l.Closed }); i >= 0 {
		return route{links: defaults[i : i+1]}
	}
	return route{lost: own}
}

func (m *Node) route(merchant string) route {
	if m.Live.Refused(merchant) != nil {
		return route{}
	}
	own := m.Live.OwnRail(merchant)
	r := m.Connected.route(merchant, own)
	byDefault := merchant != live.Everybody && own == "" && m.Connected.byMerchant[merchant] == nil
	if !byDefault {
		return r
	}
	if u := m.Stray(); u != nil {
		return route{lost: u.Rail, doubt: u}
	}
	return r
}

func (r route) inSandbox() bool { return r.links == nil && r.lost == "" }

// open reports whether a rail takes new payouts that already have their account.
func (r route) open() bool { return slices.ContainsFunc(r.links, link.direct) }

func (l link) direct() bool { return !l.Closed && !l.ClaimsOnly }

// wait is why a payout must not be submitted now.
type wait struct {
	rail string
	why  string
}

// choose returns the rail for an account of a kind, or why the payout must wait. claimed is the rail
// that the customer chose, if any. For a kind that the merchant has no rail for, it returns one that
// will refuse the account. It is not for a route in the sandbox.
func (r route) choose(kind, claimed string) (rails.Rail, *wait) {
	if r.doubt != nil {
		return nil, &wait{r.lost, r.doubt.String()}
	}
	if claimed != "" {
		i := slices.IndexFunc(r.links, func(l link) bool { return l.Name == claimed && !l.Closed })
		if i < 0 {
			return nil, &wait{claimed, "a customer chose this rail, but it no longer pays for the merchant: reopen or restore it, or cancel the payout and pay again"}
		}
		return r.links[i].rail, nil
	}
	if r.lost != "" {
		return nil, &wait{r.lost, "the merchant's own rail is missing or no longer lists it, and a default rail never pays in its place: restore rails/" +
			r.lost + ".yaml, or connect another rail for the merchant"}
	}
	rank := func(l link) int {
		switch pays := len(l.kinds) == 0 || slices.Contains(l.kinds, kind); {
		case pays && l.direct():
			return 3
		case pays && l.Closed: // its replacement may be connected next, so do not fail the payout
			return 2
		case l.direct():
			return 1
		}
		return 0
	}
	switch best := slices.MaxFunc(r.links, func(a, b link) int { return cmp.Compare(rank(a), rank(b)) }); {
	case best.direct():
		return best.rail, nil
	case !best.Closed:
		return nil, &wait{best.Name, "the rail pays only customers who claim by link, and no other one pays for the merchant: connect one"}
	default:
		return nil, &wait{best.Name, "the rail is closed, and no other one pays for the merchant: connect one, or take closed: true out of its file, and restart"}
	}
}

// PayeeKinds lists the kinds of account that a merchant's rails pay; none if they pay any.
func (m *Node) PayeeKinds(merchant string) (kinds []string) {
	r := m.route(merchant)
	if m.Connected.stopped != "" && m.Live.OwnRail(merchant) == "" && !r.open() {
		return m.Connected.ownKinds
	}
	for _, l := range r.links {
		if l.direct() || l.Closed && !r.open() {
			kinds = append(kinds, l.kinds...)
		}
	}
	if len(r.links) > 1 {
		slices.Sort(kinds)
	}
	return slices.Compact(kinds)
}

// offeredRails are the rails that a merchant's customers choose from.
func (m *Node) offeredRails(merchant string) (all []rails.Rail) {
	r := m.route(merchant)
	for _, l := range r.links {
		_, missing := l.rail.(unconnected)
		if _, waits := r.choose("", l.Name); waits == nil && !missing && claimable(l.rail) {
			all = append(all, l.rail)
		}
	}
	if r.inSandbox() && m.Demo != nil && m.Live.SandboxBarred(merchant) == nil {
		all = append(all, m.Demo)
	}
	return all
}

// chooseRail is rails.Options.Choose. The sandbox has a guard of its own. A node of a cluster learns
// of own rails that it has no settings for with each heartbeat.
func (m *Node) chooseRail(ctx context.Context, merchant, payout string) (string, error) {
	r := m.route(merchant)
	kind, claimed, err := m.destination(ctx, merchant, payout, len(r.links) > 1)
	if err != nil || r.inSandbox() || claimed == sandbox.Name {
		return cmp.Or(claimed, sandbox.Name), err
	}
	rail, waits := r.choose(kind, claimed)
	if waits != nil {
		return waits.rail, &rails.Trouble{Code: "CLOSED", Do: waits.why}
	}
	return rail.Name(), nil
}

// destination returns the rail that a payout's customer chose, and with needsKind the kind of its
// account. It avoids reading the state, which on a shared store is a round trip.
func (m *Node) destination(ctx context.Context, merchant, payout string, needsKind bool) (kind, claimed string, err error) {
	if m.Claims == nil && !needsKind { // the domain submits an earlier claim to no other rail than its own
		return "", "", nil
	}
	var payee string
	needed := func(state *domain.Merchant) bool {
		p := state.Payouts[payout]
		return needsKind || p == nil || p.Claim != nil
	}
	err = m.Ledger.ViewIf(ctx, merchant, needed, func(state *domain.Merchant) {
		if p := state.Payouts[payout]; p != nil {
			payee = cmp.Or(p.Payee, p.Customer.Pseudonym)
			if p.Claim != nil {
				claimed = p.Claim.Rail
			}
		}
	})
	if err != nil || !needsKind || payee == "" || m.Vault == nil {
		return "", claimed, err
	}
	account, _, err := m.payees().read(ctx, payee) // any rail fails a payout whose account was erased
	return account.Kind, claimed, err
}
