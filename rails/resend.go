package rails

import (
	"context"
	"errors"

	"github.com/amends-ledger/amends/domain"
)

// errClosed leaves the outcome unknown: an earlier order may yet arrive, so a person has to end the payout.
var errClosed = errors.New("not sent again, because the payout was closed or replaced, or is stopped by a dispute, a suspension or a restore: check at the provider, then resolve it")

// retryChecker is a Ledger that can evaluate a submitted payout again, as ledger.Ledger can.
type retryChecker interface {
	RuleAgainstRetry(ctx context.Context, merchant, payout string) (domain.Rule, error)
}

// checkResend returns an error unless an order that had no answer may be sent again.
func (j job) checkResend(ctx context.Context) error {
	if j.standing.stopped {
		return errClosed
	}
	checker, ok := j.d.o.Ledger.(retryChecker)
	if !ok {
		return nil
	}
	if err := j.d.awaitOrders(ctx); err != nil {
		return errors.Join(errNotRecorded, err)
	}
	rule, err := checker.RuleAgainstRetry(ctx, j.merchant, j.payout)
	if err != nil { // not as ErrNotBegun, which is retried without back-off
		return err
	}
	if rule != "" {
		return &Trouble{Code: string(rule), Cause: domain.CauseStopped, Do: "not sent again while the payout fails this rule: check at the provider, then resolve it"}
	}
	return nil
}
