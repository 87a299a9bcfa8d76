package rails

import (
	"context"
	"errors"
)

// errClosed leaves the outcome unknown: an earlier order may yet arrive, so a person has to end the payout.
var errClosed = errors.New("not sent again, because the payout was closed or replaced, or fails a rule now, such as after a refund, a suspension or a restore: check at the provider, then resolve it")

// retryChecker is a Ledger that can evaluate a submitted payout again, as ledger.Ledger can.
type retryChecker interface {
	PassesRetry(ctx context.Context, merchant, payout string) (bool, error)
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
	passes, err := checker.PassesRetry(ctx, j.merchant, j.payout)
	if err != nil { // not as ErrNotBegun, which is retried without back-off
		return err
	}
	if !passes {
		return errClosed
	}
	return nil
}
