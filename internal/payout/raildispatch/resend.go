package raildispatch

import (
	"context"
	"errors"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/rails"
)

// notResent leaves the outcome unknown: an earlier order may yet arrive, so a person has to end the payout.
func notResent(because string) error {
	return &rails.Trouble{Code: codeNotResent, Do: "not sent again, because the payout " + because + ": check at the provider, then resolve it"}
}

// checkResend returns an error unless an order that had no answer may be sent again.
func (j job) checkResend(ctx context.Context) error {
	if j.standing.stopped {
		return notResent("was closed or replaced, or is stopped by a dispute, a suspension or a restore")
	}
	if err := j.d.awaitOrders(ctx); err != nil {
		return errors.Join(errNotRecorded, err)
	}
	rule, err := j.d.o.Ledger.RuleAgainstRetry(ctx, j.merchant, j.payout)
	if err != nil { // not as ErrNotBegun, which is retried without back-off
		return err
	}
	if rule == domain.RulePayoutStateForbidden { // another node has just ended it, which the next try reads
		return errNotRecorded
	}
	if rule != "" {
		return notResent("fails the rule " + string(rule))
	}
	return nil
}
