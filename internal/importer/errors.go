package importer

import (
	"errors"
	"slices"

	"github.com/amends-ledger/amends/client"
)

// UsageError reports that an import cannot run with its options.
type UsageError struct {
	Code    string // zone, time, period, period_order, empty, no_merchant or rail
	Message string // for the CLI, whose flags it names
}

func (e *UsageError) Error() string { return e.Message }

func zoneError(err error) error { return &UsageError{Code: "zone", Message: err.Error()} }

func hasStatus(err error, statuses ...int) bool {
	p, ok := errors.AsType[*client.Problem](err)
	return ok && slices.Contains(statuses, p.Status)
}
