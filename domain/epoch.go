package domain

// EpochCause says why an epoch started.
type EpochCause string

// Causes of a new epoch.
const (
	EpochRestored         EpochCause = "restore"          // the log was restored from a backup
	EpochLogRolledBack    EpochCause = "log_rollback"     // the event store lost its newest events
	EpochDatabaseRestored EpochCause = "database_restore" // the shared database lost changes; the log lost none
)

// EpochStarted records that the ledger continues from an earlier state. Events that a consumer
// received between last_common_position and this event are not part of the ledger. It is
// stored in the epochs stream by amends restore and amends history accept.
type EpochStarted struct {
	Epoch string     `json:"epoch"` // random ID of the new epoch
	Cause EpochCause `json:"cause"` // what went back in time
	// Common is the position of the last event that survived, as of when the epoch started.
	Common      int64  `json:"last_common_position"`
	CommonEvent string `json:"last_common_event"` // ID of that event
}

func (EpochStarted) spec() eventSpec { return eventSpec{"EpochStarted", 1, "", none} }

func (EpochStarted) apply(*Merchant, Meta) {}
