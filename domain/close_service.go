package domain

// CloseService closes the service and cancels payouts that have not been submitted. It is
// refused while a payout is at a rail or has an unknown outcome.
type CloseService struct {
	Why string `json:"why,omitempty"`
}

// ServiceClosed records that the service was closed. The service can be reopened.
type ServiceClosed CloseService

// maxCloseCancels bounds the payouts that one CloseService cancels: with their
// events it must fit into one write of the store, which takes 1,000.
const maxCloseCancels = 900

func (CloseService) spec() spec { return spec{name: "CloseService", kind: ordinary} }

func (c CloseService) decide(m *Merchant, meta Meta) ([]Event, error) {
	if err := checkText("why", c.Why, MaxWhyChars); err != nil {
		return nil, err
	}
	if failures := m.ownerOnly(meta); failures != nil {
		return refuse(c, "", failures...), nil
	}
	switch m.Service {
	case ServiceIsClosed:
		return nil, nil
	case ServiceIsNone:
		return refuse(c, "", m.serviceNotOpen()), nil
	}
	at := map[PayoutState]int{}
	for p := range m.openPayouts() {
		at[p.State]++
	}
	var failures []Failure
	for _, state := range [...]PayoutState{Submitted, Unknown} {
		if at[state] > 0 {
			failures = append(failures, Failure{
				Rule: RulePayoutStateForbidden, Name: string(state), Unit: UnitPayouts, Limit: "0", Used: itoa(at[state]),
			})
		}
	}
	if n := m.OpenPayouts - at[Submitted] - at[Unknown]; n > maxCloseCancels {
		failures = append(failures, Failure{
			Rule: RulePayoutStateForbidden, Name: "open", Unit: UnitPayouts, Limit: itoa(maxCloseCancels), Used: itoa(n),
		})
	}
	if failures != nil {
		return refuse(c, "", failures...), nil
	}
	var events []Event
	for _, p := range inOrderOfRequest(m.openPayouts()) {
		events = append(events, PayoutCancelled{Payout: p.No, Money: p.Money, Why: "service closed", Automatic: true})
	}
	return append(events, ServiceClosed(c)), nil
}

func (ServiceClosed) spec() eventSpec { return eventSpec{"ServiceClosed", 1, "", none} }

func (e ServiceClosed) apply(m *Merchant, _ Meta) {
	m.Service, m.Suspension.Resume = ServiceIsClosed, false
}
