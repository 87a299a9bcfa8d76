package domain

// Level counts the releases that added events, fields or rules which their predecessor would ignore.
// A release writes only to a ledger whose level is not above its own.
const Level = 11

// NewerReleaseRequired records that releases below a level may no longer write to the ledger. It is
// stored in the platform's stream, which every release reads before it decides: those that do not
// know this event stop at it.
type NewerReleaseRequired struct {
	Level int `json:"level"` // the lowest level of a release that may write
}

func (NewerReleaseRequired) spec() eventSpec { return eventSpec{"NewerReleaseRequired", 1, "", none} }

func (e NewerReleaseRequired) apply(m *Merchant, _ Meta) { m.Level = max(m.Level, e.Level) }
