package node

import (
	"context"
	"fmt"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/ledger"
	"github.com/amends-ledger/amends/rails"
)

// lostPaymentTimeout is short, because a requester waits.
const lostPaymentTimeout = 3 * time.Second

// findPayment is ledger.Options.FindPayment.
func (m *Node) findPayment(ctx context.Context, merchant, number string) (domain.AssignLostPayout, error) {
	return m.route(merchant).findPayment(ctx, number)
}

// findPayment passes over a rail that does not answer. Otherwise its outage would hide every refusal's reason.
func (r route) findPayment(ctx context.Context, number string) (none domain.AssignLostPayout, _ error) {
	for _, l := range r.links {
		limited, cancel := context.WithTimeout(ctx, lostPaymentTimeout)
		found, err := l.rail.Query(limited, number)
		cancel()
		switch {
		case err != nil:
		case found.State == rails.Pending:
			return none, fmt.Errorf("payout %s is pending on rail %s: %w", number, l.Name, ledger.ErrRecovering)
		case found.State == rails.Paid && !found.Returned:
			return domain.AssignLostPayout{Number: number, Money: found.Money, Rail: l.Name, RailID: found.RailID}, nil
		}
	}
	return none, ctx.Err()
}
