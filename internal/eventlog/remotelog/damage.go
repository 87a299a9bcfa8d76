package remotelog

import "github.com/amends-ledger/amends/eventstore"

// StreamDamage is the ErrCorrupt of a stream that somebody else has changed on the server.
type StreamDamage struct {
	Stream string // its name there
	Cause  string // completes "the stream …"
}

func (d *StreamDamage) Error() string { return "stream " + d.Stream + " " + d.Cause }
func (*StreamDamage) Unwrap() error   { return eventstore.ErrCorrupt }
