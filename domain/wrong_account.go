package domain

// An account that a case calls somebody else's counts as absent from its order, so that no further
// payout goes there unless a person names it. That holds while the case is open, and if it is upheld.

// findsStranger reports whether the outcome says that the account is not the customer's. k may be nil.
func (e *DisputeResolved) findsStranger(k *Case) bool {
	wrongPayee := k.doubtsAccount() && e.RepaidBy != SideCustomer
	return e.Outcome == DisputeUpheld && (wrongPayee || e.RepaidBy == "account_holder")
}

// doubtsAccount reports whether an open case says so. k may be nil.
func (k *Case) doubtsAccount() bool { return k != nil && k.Kind == DisputeWrongPayee }

// cancelToStrangers appends a cancellation for each waiting payout to an account that a command finds
// to be somebody else's. Their customers count as unpaid.
func (m *Merchant) cancelToStrangers(events []Event) []Event {
	for _, e := range events { // not those that are appended
		resolved, ok := e.(DisputeResolved)
		if !ok || !resolved.findsStranger(m.openCase(resolved.Payout)) {
			continue
		}
		p := m.findPayout(resolved.Payout)
		if p == nil || p.AccountID == "" || m.findOrder(p.Order) == nil {
			continue
		}
		for _, standing := range m.findOrder(p.Order).Payouts {
			if other := m.openPayout(standing.Payout); other != nil && other.isAhead() && other.AccountID == p.AccountID {
				events = append(events, PayoutCancelled{Payout: other.No, Money: other.Money, Why: "its account is somebody else's", Automatic: true})
			}
		}
	}
	return events
}
