package domain

import "time"

// ReminderKind is what a payout has been waiting for.
type ReminderKind string

// Kinds of reminders. The first three come before a deadline.
const (
	RemindApproval     ReminderKind = "approval"
	RemindClaim        ReminderKind = "claim"        // the customer has not used the claim link
	RemindConfirmation ReminderKind = "confirmation" // the customer has not confirmed the transfer
	RemindProvider     ReminderKind = "provider"     // it has been at its provider for a day
)

// confirmWindow is how long a provider waits for the customer's confirmation.
const confirmWindow = day24

// RemindPayout records that a payout has waited for long. The clock issues it. It has no effect if
// it is too early or too late, or if this wait has had its reminder.
type RemindPayout struct {
	Payout string `json:"payout_no"`
}

// PayoutReminded records the reminder. Notification channels and webhooks deliver it.
type PayoutReminded struct {
	Payout string       `json:"payout_no"`
	Money  Money        `json:"money"`
	For    ReminderKind `json:"for"`            // approval, claim, confirmation or provider
	Until  time.Time    `json:"until,omitzero"` // the deadline; absent for provider
}

// Reminder is the next reminder of a payout.
type Reminder struct {
	Kind      ReminderKind
	At, Until time.Time
}

// NextReminder returns the payout's next reminder as of now. ok is false if it will get none.
func (m *Merchant) NextReminder(p *Payout, now time.Time) (r Reminder, ok bool) {
	policy := &m.Adopted.Policy
	switch {
	case p.Backfilled:
	case p.State == AwaitingApproval:
		r = reminderBefore(RemindApproval, p.Deadline, policy.expireApproval())
	case p.AwaitsClaim():
		r = reminderBefore(RemindClaim, p.Deadline, policy.expireClaim())
	case p.Confirming && p.Reminded == "" && now.Before(p.ConfirmBy):
		r = reminderBefore(RemindConfirmation, p.ConfirmBy, confirmWindow)
	case p.atRail():
		r = Reminder{Kind: RemindProvider, At: p.UnpaidAt}
	}
	tooLate := !r.Until.IsZero() && !now.Before(r.Until)
	return r, !r.At.IsZero() && r.Kind != p.Reminded && !tooLate
}

// reminderBefore is due a day before the deadline, or halfway through a wait of under two days.
func reminderBefore(kind ReminderKind, deadline time.Time, wait time.Duration) Reminder {
	return Reminder{Kind: kind, At: deadline.Add(-min(day24, wait/2)), Until: deadline}
}

func (c RemindPayout) spec() spec {
	return spec{name: "RemindPayout", kind: ordinary, payout: c.Payout}
}

func (c RemindPayout) decide(m *Merchant, meta Meta) ([]Event, error) {
	if failures := m.only(meta, RoleClock); failures != nil {
		return refuse(c, c.Payout, failures...), nil
	}
	p, failures := m.payout(c.Payout)
	if failures != nil {
		return refuse(c, c.Payout, failures...), nil
	}
	r, ok := m.NextReminder(p, meta.EffectiveAt)
	if !ok || meta.EffectiveAt.Before(r.At) {
		return nil, nil
	}
	return []Event{PayoutReminded{Payout: p.No, Money: p.Money, For: r.Kind, Until: r.Until}}, nil
}

func (e PayoutReminded) spec() eventSpec { return eventSpec{"PayoutReminded", 1, e.Payout, none} }

func (e PayoutReminded) apply(m *Merchant, _ Meta) { m.findPayout(e.Payout).Reminded = e.For }
