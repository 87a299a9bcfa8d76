package domain

// CommandRefused records the refusal of any command other than RequestPayout. A request with because gets
// it too, if the step about the replaced payout is undone with it.
type CommandRefused struct {
	Command  string    `json:"command"`
	Merchant string    `json:"merchant,omitempty"`  // merchant ID given in the command, if no such merchant exists
	Payout   string    `json:"payout_no,omitempty"` // payout number, if the command has one
	Failures []Failure `json:"failures"`
	// Challenge and Attempt identify the refused confirmation attempt, if any.
	Challenge string `json:"challenge,omitempty"`
	Attempt   int    `json:"attempt,omitempty"`
	// Remedy is set if a waiting payout fails several rules.
	Remedy *Remedy `json:"remedy,omitempty"`
}

func (e CommandRefused) spec() eventSpec { return eventSpec{"CommandRefused", 1, e.Payout, none} }

// A refusal changes nothing, but a try of a code that it answers is done with.
func (e CommandRefused) apply(m *Merchant, _ Meta) {
	if e.Attempt == 0 {
		return
	}
	if p := m.findPayout(e.Payout); p != nil && p.Challenge.ID == e.Challenge {
		p.challenge().Open &^= 1 << e.Attempt
	}
}

// nameUnknown writes into refusals which merchant was asked for, where there is
// none: they are kept in a stream that is not that merchant's.
func nameUnknown(m *Merchant, events []Event) []Event {
	if m.Registered {
		return events
	}
	for i, e := range events {
		switch e := e.(type) {
		case PayoutRefused:
			e.Merchant = m.ID
			events[i] = e
		case CommandRefused:
			e.Merchant = m.ID
			events[i] = e
		}
	}
	return events
}

// checkNames: a refusal repeats what was named, and is stored. What is longer than
// anything can be called might not fit into the store: then the command is malformed.
func checkNames(events []Event) error {
	for _, e := range events {
		r, ok := e.(CommandRefused)
		if !ok {
			continue
		}
		if err := checkOptionalID("payout_no", r.Payout, MaxReferenceBytes); err != nil {
			return err
		}
		for i := range r.Failures {
			if err := checkOptionalID("name", r.Failures[i].Name, maxNameBytes); err != nil {
				return err
			}
		}
	}
	return nil
}

// maxNameBytes bounds what a failure names: a reference, or an actor with its role.
const maxNameBytes = 2 * MaxReferenceBytes

// refuse is the answer to a command that some rule forbids.
func refuse(c Command, payout string, failures ...Failure) []Event {
	return []Event{CommandRefused{Command: CommandName(c), Payout: payout, Failures: failures}}
}
