package domain

// NothingChanged records that a command had nothing to do. It binds the caller's
// idempotency key, so that a retry has no effect even after the state has changed.
type NothingChanged struct {
	Command string `json:"command"`
}

func (NothingChanged) spec() eventSpec { return eventSpec{"NothingChanged", 1, "", none} }

func (NothingChanged) apply(*Merchant, Meta) {}
