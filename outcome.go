package amends

import (
	"cmp"
	"context"
	"errors"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
)

// ReportOutcome records what Options.Rail has learned about a payment after Pay returned: that it was
// paid, failed, or came back. Reference is that of the rails.Payment. A report may be repeated. One
// whose amount or payee differs from the payment records no outcome, opens a break and is an error.
// Without a Cause, a usual code such as ACCOUNT_CLOSED implies one.
//
// Acknowledge the provider's message if the error is nil or satisfies [client.IsFinal]. After any other
// error, report it again later.
func (l *Ledger) ReportOutcome(ctx context.Context, outcome types.RailCallback) error {
	if l.rail == "" {
		return errors.New("report outcome: the ledger was opened without Options.Rail")
	}
	asRail, err := l.newClient(domain.RoleProcessor, l.rail)
	if err != nil {
		return err
	}
	outcome.Cause = cmp.Or(outcome.Cause, string(domain.UsualCause(outcome.Code)))
	_, err = asRail.RailCallback(ctx, l.rail, outcome, client.WithKey(client.NewKey()))
	return err
}
