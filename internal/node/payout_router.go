package node

import (
	"context"

	"github.com/amends-ledger/amends/internal/payout"
	"github.com/amends-ledger/amends/rails"
	"github.com/amends-ledger/amends/rails/sandbox"
)

// PayoutRouter describes the node's rails and claim links to the workflow that prepares requests.
func (m *Node) PayoutRouter() *payout.Router {
	return &payout.Router{
		Ledger: m.Ledger, ReadAccount: m.payees().read, SandboxName: sandbox.Name, Claims: m.Claims != nil, ClaimPage: m.hasClaimPage,
		GoLive: func(ctx context.Context) error {
			if m.idle { // a dry run records nothing
				return nil
			}
			return m.Live.Record(ctx, m.Ledger)
		},
		RailsOf: func(merchant string) payout.Rails { return &merchantRails{m, merchant, m.route(merchant)} },
	}
}

// merchantRails implements payout.Rails.
type merchantRails struct {
	node     *Node
	merchant string
	route    route
}

func (r *merchantRails) InSandbox() bool      { return r.route.inSandbox() }
func (r *merchantRails) SandboxBarred() error { return r.node.Live.SandboxBarred(r.merchant) }
func (r *merchantRails) PayAccounts() bool    { return r.route.open() }
func (r *merchantRails) PayClaims() bool      { return len(r.node.offeredRails(r.merchant)) > 0 }

func (r *merchantRails) Choose(kind string) (rail rails.Rail, name, why string) {
	rail, waits := r.route.choose(kind, "")
	if waits != nil {
		return nil, waits.rail, waits.why
	}
	return rail, "", ""
}

func (r *merchantRails) AwaitsSettings(kind string) bool {
	rail, _ := r.route.choose(kind, "")
	_, missing := rail.(unconnected)
	return missing
}
