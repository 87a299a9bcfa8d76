package node

import (
	"context"
	"fmt"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/eventlog/epochs"
	"github.com/amends-ledger/amends/ledger"
	"github.com/amends-ledger/amends/rails"
)

// lostPaymentTimeout is short, because a requester waits.
const lostPaymentTimeout = 3 * time.Second

// findPayment is ledger.Options.FindPayment.
func (m *Node) findPayment(ctx context.Context, merchant, number string) (domain.AssignLostPayout, error) {
	return m.route(merchant).findPayment(ctx, number)
}

// findPayment passes over a closed rail that does not answer, because it may never do so again.
func (r route) findPayment(ctx context.Context, number string) (none domain.AssignLostPayout, unanswered error) {
	for _, l := range r.links {
		limited, cancel := context.WithTimeout(ctx, lostPaymentTimeout)
		found, err := l.rail.Query(limited, number)
		cancel()
		switch {
		case err != nil && l.Closed:
		case err != nil:
			unanswered = fmt.Errorf("query payout %s on rail %s: %w", number, l.Name, epochs.ErrPaymentPending)
		case found.State == rails.Pending:
			return none, fmt.Errorf("payout %s on rail %s: %w (%w)", number, l.Name, epochs.ErrPaymentPending, ledger.ErrRecovering)
		case found.State == rails.Paid && !found.Returned:
			return domain.AssignLostPayout{Number: number, Money: found.Money, Rail: l.Name, RailID: found.RailID}, nil
		}
	}
	return none, unanswered
}
