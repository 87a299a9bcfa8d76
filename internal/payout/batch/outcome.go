package batch

import (
	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/ledger"
)

// Outcome is what became of the rows without an Err, in their order.
type Outcome struct {
	Requests []ledger.Request
	Results  []ledger.Result
	Codes    []ledger.Result // of requesting the codes that rows share

	dry    bool
	orders orderHistories
}

// Describe adds the status of an accepted row. For a dry run, it adds what to check before paying.
func (o *Outcome) Describe(row *types.BatchRow, events []domain.Event) {
	row.Status = statusOf(events)
	row.NeedsApproval = o.dry && needsApproval(events)
	row.Unpaid = o.orders.unpaid.unnamedBy(events)
	row.OtherPayouts = o.orders.totalBefore(events)
}

// statusOf is where a payout stands right after the events of its request.
func statusOf(events []domain.Event) string {
	status := domain.Requested
	for _, e := range events {
		switch e := e.(type) {
		case domain.PayoutRequested:
			if e.AwaitsCode() { // its code is asked for with those of others
				status = domain.AwaitingSMS
			}
		case domain.SMSChallengeIssued:
			status = domain.AwaitingSMS
		case domain.ApprovalRequested:
			status = domain.AwaitingApproval
		case domain.PayoutAuthorized:
			status = domain.Authorized
		case domain.PayoutPaid: // the retry of a lost payout
			status = domain.Paid
		}
	}
	return string(status)
}

// needsApproval reports whether a request waits for an approval, at once or after its code.
func needsApproval(events []domain.Event) bool {
	for _, e := range events {
		switch e := e.(type) {
		case domain.ApprovalRequested:
			return true
		case domain.PayoutRequested:
			if len(domain.Each(e.Excess)) > 0 && e.Administrator == "" { // an administrator's code replaces the approval
				return true
			}
		}
	}
	return false
}

// AwaitsCode tells whether a row's payout waited for a code right after its request.
func AwaitsCode(r ledger.Result) bool {
	return r.Err == nil && statusOf(r.Receipt.Events) == string(domain.AwaitingSMS)
}
