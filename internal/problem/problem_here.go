package problem

import (
	"context"
	"errors"
	"net/http"

	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/ledger"
	"github.com/amends-ledger/amends/projections"
)

// aliases are errors for which the API has another name than people who have the ledger.
var aliases = map[string]error{
	"CURSOR_INVALID": projections.ErrCursor, "CLOSING": ledger.ErrClosed, "IN_FLIGHT": eventstore.ErrUnknownOutcome,
}

// Here makes a problem of an error of the API where the ledger is the caller's own: what it is
// without HTTP in between. Any other error stays as it is.
func Here(err error) error {
	var told *Problem
	var said *client.Problem
	switch {
	case err == nil || errors.As(err, &told):
		return err
	case errors.Is(err, context.DeadlineExceeded):
		return Of(context.DeadlineExceeded)
	case errors.Is(err, context.Canceled):
		return Of(context.Canceled)
	case !errors.As(err, &said) || len(said.Failures) > 0:
		return err
	}
	for _, k := range kinds {
		if alias := aliases[said.Code]; alias == nil && k.code == said.Code && k.code != "USAGE" && k.code != "NOT_FOUND" || alias != nil && errors.Is(k.is, alias) {
			return &Problem{Exit: k.exit, Code: k.code, Message: said.Detail, Why: k.why, Try: k.try}
		}
	}
	if said.Status == http.StatusBadRequest && len(said.Errors) == 1 {
		if said.Code == "INVALID" {
			return &Problem{Exit: ExitUsage, Code: said.Code, Message: said.Detail, Try: tries[said.Errors[0].Location]}
		}
		return Usage("%s", said.Errors[0].Message)
	}
	return ProblemSaid(said)
}
