package domain

import "time"

// reminderLead is how long before its deadline a case is brought to attention.
const reminderLead = 3 * day24

// RemindDispute records that the deadline of an open case is near. The clock issues it. It has no
// effect if it is too early, the case is resolved, or this deadline has had its reminder.
type RemindDispute struct {
	Dispute string `json:"dispute"`
	Payout  string `json:"payout_no"`
}

// DisputeReminded records the reminder. Notification channels and webhooks deliver it.
type DisputeReminded struct {
	Dispute  string    `json:"dispute"`
	Payout   string    `json:"payout_no"`
	AnswerBy time.Time `json:"answer_by"` // response deadline
}

// DisputeReminderAt is when the reminder is due for a deadline that was set at a time: three days
// before it, or halfway if there are fewer than six.
func DisputeReminderAt(deadline, setAt time.Time) time.Time {
	return deadline.Add(-min(reminderLead, deadline.Sub(setAt)/2))
}

func (k *Case) setDeadline(deadline, at time.Time) {
	k.AnswerBy, k.RemindAt = deadline, DisputeReminderAt(deadline, at)
}

func (c RemindDispute) spec() spec {
	return spec{name: "RemindDispute", kind: ordinary, payout: c.Payout}
}

func (c RemindDispute) needs() []ColdKey { return disputeKeys(c.Payout) }

func (c RemindDispute) decide(m *Merchant, meta Meta) ([]Event, error) {
	if failures := m.only(meta, RoleClock); failures != nil {
		return refuse(c, c.Payout, failures...), nil
	}
	k := m.openCase(c.Payout)
	if k == nil || k.ID != c.Dispute || k.RemindAt.IsZero() || meta.EffectiveAt.Before(k.RemindAt) {
		return nil, nil
	}
	return []Event{DisputeReminded{Dispute: k.ID, Payout: c.Payout, AnswerBy: k.AnswerBy}}, nil
}

func (e DisputeReminded) spec() eventSpec { return eventSpec{"DisputeReminded", 1, e.Payout, none} }

func (e DisputeReminded) apply(m *Merchant, _ Meta) { m.changeCase(e.Payout).RemindAt = time.Time{} }
