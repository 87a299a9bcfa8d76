package domain

import (
	"slices"
	"time"
)

// A record of money paid elsewhere pays one rest at most, and cannot be withdrawn behind the customer's back.

// closeAsPaidElsewhere is closeShortfall for a rest that the order's unused records since its complaint have paid.
func (m *Merchant) closeAsPaidElsewhere(id, why string, now time.Time) ([]Event, error) {
	no := PayoutOfDispute(id)
	s := m.owedFor(no)
	if s == nil || s.Dispute != id {
		return nil, nil
	}
	missing, _ := m.RestOwed(no)
	if rest, left := m.RestLeft(no, now); !left || rest.Minor != missing.Minor {
		return nil, &Invalid{"paid_elsewhere", "would leave a follow-up of " + id + " to be paid too: finish or close that payout first"}
	}
	var numbers []string
	recorded := Money{Currency: m.Profile.Currency}
	for record := range m.findOrder(s.Order).PaidElsewhere() {
		if record.Elsewhere.Began <= s.Since || record.Elsewhere.Settles != "" {
			continue
		}
		numbers = append(numbers, record.Payout)
		recorded.Minor += record.Amount
		if recorded.Minor >= missing.Minor {
			return []Event{DisputeSettled{Dispute: id, Payout: no, Why: why, PaidElsewhere: &numbers, OrderNo: s.Order}}, nil
		}
	}
	return nil, &Invalid{"paid_elsewhere", "needs records that cover the rest of " + id + ", but only " + recorded.Amount() +
		" was recorded since the complaint and has paid no other rest: record what was paid elsewhere first"}
}

// useRecords notes which case the records of a closing have settled.
func (m *Merchant) useRecords(e DisputeSettled) {
	if e.PaidElsewhere == nil {
		return
	}
	o := m.order(e.OrderNo)
	o.Payouts = slices.Clone(o.Payouts)
	for i, entry := range o.Payouts {
		if entry.Elsewhere != nil && slices.Contains(*e.PaidElsewhere, entry.Payout) {
			used := *entry.Elsewhere
			used.Settles = e.Dispute
			o.Payouts[i].Elsewhere = &used
		}
	}
}

// checkWithdrawable refuses to withdraw a record that has paid a rest, until a case looks after that customer again.
func (m *Merchant) checkWithdrawable(record *Elsewhere) error {
	no := PayoutOfDispute(record.Settles)
	if record.Settles == "" || m.openCase(no) != nil || m.owedFor(no) != nil {
		return nil
	}
	return &Invalid{"number", "has paid the rest of " + record.Settles + ", which nobody would then list: first open a new case about payout " + no}
}
