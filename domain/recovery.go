package domain

import "time"

// StartRecovery puts a live ledger into recovery mode after its log or database went back in
// time. A restore issues it.
type StartRecovery struct {
	Since time.Time `json:"since"` // time of the last event that survived
	// Complete is set if the log is known to have every payment, and every confirmed decision not to pay.
	Complete bool `json:"complete,omitempty"`
}

// RecoveryStarted records that events may have been lost. Until RecoveryEnded, the ledger accepts
// no payout request and sends nothing. It is stored in the recovery stream.
type RecoveryStarted StartRecovery

// EndRecovery resumes a ledger that is in recovery mode.
type EndRecovery struct {
	Note string `json:"note,omitempty"` // what was left unresolved
	// VoidAccess stops the webhook endpoints from before the restore, and records that passwords were locked.
	VoidAccess bool `json:"void_access,omitempty"`
	// Complete is set if the recovery found that the restore left no gap. Otherwise every merchant gets GapRecorded.
	Complete bool `json:"complete,omitempty"`
}

// RecoveryEnded records that an operator resumed the ledger. It is stored in the recovery stream.
type RecoveryEnded EndRecovery

func (StartRecovery) spec() spec {
	return spec{name: "StartRecovery", kind: ordinary, stream: toRecovery}
}

func (EndRecovery) spec() spec { return spec{name: "EndRecovery", kind: ordinary, stream: toRecovery} }

func (c StartRecovery) decide(_ *Merchant, meta Meta) ([]Event, error) {
	return platformOnly(c, meta, RecoveryStarted{Since: c.Since.UTC(), Complete: c.Complete}), nil
}

func (c EndRecovery) decide(_ *Merchant, meta Meta) ([]Event, error) {
	if err := checkText("note", c.Note, MaxWhyChars); err != nil {
		return nil, err
	}
	return platformOnly(c, meta, RecoveryEnded(c)), nil
}

// platformOnly decides a command of the recovery stream. That stream has no folded state, so that
// no limit can keep a break from opening: idempotency keys make each of its events unique.
func platformOnly(c Command, meta Meta, e Event) []Event {
	if meta.Actor.Role != RolePlatform {
		return refuse(c, "", Failure{Rule: RuleRoleForbidden, Name: meta.Actor.String()})
	}
	return []Event{e}
}

func (RecoveryStarted) spec() eventSpec { return eventSpec{"RecoveryStarted", 1, "", none} }
func (RecoveryEnded) spec() eventSpec   { return eventSpec{"RecoveryEnded", 1, "", none} }

func (RecoveryStarted) apply(*Merchant, Meta) {}
func (RecoveryEnded) apply(*Merchant, Meta)   {}
