package recovery

import "fmt"

// InputError reports an invalid request or an unreadable file. Its message names the flags of amends recover.
type InputError struct{ Message string }

func (e *InputError) Error() string { return e.Message }

func inputError(format string, args ...any) error { return &InputError{fmt.Sprintf(format, args...)} }

// UnknownRailError reports a statement of a rail that is not configured.
type UnknownRailError struct{ Rail string }

func (e *UnknownRailError) Error() string { return "live rail " + e.Rail + " not found" }

// OtherLedgerError reports a source of events that belongs to another ledger.
type OtherLedgerError struct{ Source string }

func (e *OtherLedgerError) Error() string {
	return "--events " + e.Source + " has the events of another ledger; nothing was recovered"
}

// IncompleteError reports that the ledger was not resumed, with the first of Report.Unresolved.
type IncompleteError struct{ Unresolved string }

func (e *IncompleteError) Error() string { return "the ledger stays in recovery mode: " + e.Unresolved }
