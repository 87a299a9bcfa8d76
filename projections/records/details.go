package records

import (
	"time"

	"github.com/amends-ledger/amends/domain"
)

// Details is what a history row tells of its event beyond the record: a JSON
// object of what there is.
type Details struct {
	Day       string    `json:"day,omitempty"` // in which the quota counted it
	Confirm   string    `json:"confirm,omitempty"`
	Challenge string    `json:"challenge,omitempty"`
	Send      int       `json:"send,omitempty"`
	Phone     string    `json:"phone,omitempty"` // pseudonym
	ExpiresAt time.Time `json:"expires_at,omitzero"`
	Provider  string    `json:"provider,omitempty"`
	MessageID string    `json:"message_id,omitempty"`
	Attempt   int       `json:"attempt,omitempty"`
	Tries     int       `json:"tries,omitempty"`
	Rail      string    `json:"rail,omitempty"`
	Reference string    `json:"reference,omitempty"`
	RailID    string    `json:"rail_id,omitempty"`
	Code      string    `json:"code,omitempty"`
	Why       string    `json:"why,omitempty"`
	Link      string    `json:"link,omitempty"`     // that the payee confirms with
	Evidence  string    `json:"evidence,omitempty"` // of an outcome that its rail did not tell itself
	State     string    `json:"state,omitempty"`    // in which it expired, or was when it turned out to be paid
	// Payouts are how many a code is for, with their Total, and First the one among them
	// that says so; where it is not this payout's alone.
	Payouts   int              `json:"payouts,omitempty"`
	Total     *domain.Money    `json:"total,omitempty"`
	First     string           `json:"first_payout_no,omitempty"`
	Dispute   string           `json:"dispute,omitempty"`
	Outcome   string           `json:"outcome,omitempty"`   // of the dispute, or a domain.Delivery
	Recovered *domain.Money    `json:"recovered,omitempty"` // in a WalletDebited, the amount taken off the recovery
	BankDate  string           `json:"bank_date,omitempty"` // of a return
	Command   string           `json:"command,omitempty"`
	Failures  []domain.Failure `json:"failures,omitempty"`

	Other    string `json:"other_payout_no,omitempty"` // the payout that takes this one's place
	Reminder string `json:"for,omitempty"`             // a domain.ReminderKind

	Cause domain.Cause `json:"cause,omitempty"`
}

// DetailsOf is what an event tells beyond its record.
func DetailsOf(body domain.Event) Details {
	switch b := body.(type) {
	case domain.PayoutRequested:
		return Details{Day: b.Day, Confirm: b.Confirm}
	case domain.PayoutRefused:
		return Details{Failures: b.Failures}
	case domain.CommandRefused:
		return Details{Command: b.Command, Failures: b.Failures, Challenge: b.Challenge, Attempt: b.Attempt}
	case domain.SMSChallengeIssued:
		d := Details{Challenge: b.Challenge, Send: b.Send, Phone: b.Phone, ExpiresAt: b.ExpiresAt, Total: b.Total, First: b.First}
		if b.Total != nil {
			d.Payouts = 1 + len(domain.Each(b.Others))
		}
		return d
	case domain.SMSSent:
		return Details{Challenge: b.Challenge, Send: b.Send, Provider: b.Provider, MessageID: b.MessageID}
	case domain.SMSSendFailed:
		return Details{Challenge: b.Challenge, Send: b.Send, Provider: b.Provider, Why: b.Why}
	case domain.SMSDelivered:
		return Details{Challenge: b.Challenge, Send: b.Send, Provider: b.Provider}
	case domain.SMSNotDelivered:
		return Details{Challenge: b.Challenge, Send: b.Send, Provider: b.Provider, Why: b.Why}
	case domain.SMSAttempted:
		return Details{Challenge: b.Challenge, Attempt: b.Attempt}
	case domain.SMSConfirmed:
		return Details{Challenge: b.Challenge, Attempt: b.Attempt}
	case domain.SMSChallengeLocked:
		return Details{Challenge: b.Challenge, Tries: b.Tries}
	case domain.PayoutAuthorized:
		return Details{Confirm: b.By, Challenge: b.Cover}
	case domain.SMSCoverOpened:
		return Details{Challenge: b.Challenge, ExpiresAt: b.ExpiresAt}
	case domain.PayoutHeldBack:
		return Details{Failures: b.Failures}
	case domain.PayoutSubmitted:
		return Details{Rail: b.Rail, Reference: b.Reference}
	case domain.PayoutPaid:
		return Details{Rail: b.Rail, RailID: b.RailID, Evidence: b.Evidence, State: string(b.After)}
	case domain.PayoutFailed:
		return Details{Rail: b.Rail, Code: b.Code, Why: b.Why, Evidence: b.Evidence, Cause: b.Cause}
	case domain.TransferRefused:
		return Details{Rail: b.Rail, Attempt: b.Attempt, Code: b.Code, Why: b.Why, Cause: b.Cause, ExpiresAt: b.Until}
	case domain.TransferRetried:
		return Details{Rail: b.Rail, Attempt: b.Attempt}
	case domain.PayoutOutcomeUnknown:
		return Details{Rail: b.Rail, Why: b.Why}
	case domain.PayeeAsked:
		return Details{Rail: b.Rail, Link: b.Link}
	case domain.PayoutCancelled:
		return Details{Why: b.Why}
	case domain.ApprovalRequested:
		return Details{Failures: b.Excess, ExpiresAt: b.ExpiresAt}
	case domain.PayoutApproved:
		return Details{Failures: b.Excess, Why: b.Why}
	case domain.PayoutRejected:
		return Details{Why: b.Why, Failures: domain.Each(b.Failures)}
	case domain.PayoutVoided:
		return Details{State: string(b.State)}
	case domain.PayoutExpired:
		return Details{State: string(b.State)}
	case domain.PayoutReturned:
		return Details{Rail: b.Rail, RailID: b.RailID, Code: b.Code, Why: b.Why, Evidence: b.Evidence, BankDate: b.BankDate, Cause: b.Cause}
	case domain.ReturnAwaited:
		return Details{Rail: b.Rail, ExpiresAt: b.Due}
	case domain.ReturnNoted:
		return Details{Rail: b.Rail, RailID: b.RailID, Evidence: b.Evidence}
	case domain.ReturnReversed:
		return Details{Rail: b.Rail, Reference: b.Statement, Evidence: b.Evidence}
	case domain.WalletDebited:
		return Details{Dispute: b.Reference, Recovered: &b.Money}
	case domain.DisputeOpened:
		return Details{Dispute: b.Dispute, Why: b.Why}
	case domain.LostOrderNamed:
		return Details{Reference: b.OrderNo}
	case domain.PayoutReplaced:
		return Details{Other: b.By, State: string(b.State)}
	case domain.UnpaidClosed:
		return Details{Other: b.Instead, Why: b.Why}
	case domain.DeliveryChanged:
		return Details{Outcome: string(b.Delivery), Evidence: b.Evidence}
	case domain.PayoutReminded:
		return Details{Reminder: string(b.For), ExpiresAt: b.Until}
	case domain.DisputeJoined:
		return Details{Dispute: b.Dispute}
	case domain.DisputeReplied: // the text is only in the case, which fewer roles may read
		return Details{Dispute: b.Dispute}
	case domain.DisputeSettled:
		return Details{Dispute: b.Dispute, Why: b.Why, Reference: b.FollowUp}
	case domain.DisputeReminded:
		return Details{Dispute: b.Dispute, ExpiresAt: b.AnswerBy}
	case domain.DisputeResolved:
		return Details{Dispute: b.Dispute, Outcome: b.Outcome, Recovered: b.Recovered, Why: b.Why, Reference: b.FollowUp}
	}
	return detailsOfClaim(body)
}
