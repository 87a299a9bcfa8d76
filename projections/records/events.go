package records

import (
	"reflect"

	"github.com/amends-ledger/amends/domain"
)

// payoutEvents are the events in a payout's history. Each names the payout in its field Payout.
var payoutEvents = []domain.Event{
	domain.PayoutRequested{},
	domain.PayoutRefused{},
	domain.CommandRefused{},
	domain.PayoutAuthorized{},
	domain.PayoutHeldBack{},
	domain.SMSChallengeIssued{},
	domain.SMSSent{},
	domain.SMSSendFailed{},
	domain.SMSDelivered{},
	domain.SMSNotDelivered{},
	domain.SMSAttempted{},
	domain.SMSConfirmed{},
	domain.SMSCoverOpened{},
	domain.PayoutReviewed{},
	domain.CustomerInformed{},
	domain.LostOrderNamed{},
	domain.SMSChallengeLocked{},
	domain.ApprovalRequested{},
	domain.PayoutApproved{},
	domain.PayoutRejected{},
	domain.PayoutExpired{},
	domain.PayoutSubmitted{},
	domain.PayoutPaid{},
	domain.PayoutFailed{},
	domain.PayoutOutcomeUnknown{},
	domain.PayoutCancelled{},
	domain.PayoutReturned{},
	domain.DisputeOpened{},
	domain.DisputeJoined{},
	domain.DisputeReplied{},
	domain.DisputeReminded{},
	domain.DisputeSettled{},
	domain.DisputeResolved{},
	domain.WalletDebited{},
	domain.PayeeAsked{},
	domain.ReturnAwaited{},
	domain.ReturnNoted{},
	domain.ReturnReversed{},
	domain.ClaimOpened{},
	domain.PayoutClaimed{},
	domain.ClaimAccepted{},
	domain.TransferRejected{},
	domain.ClaimLinkIssued{},
	domain.ClaimLinkRevoked{},
	domain.ClaimLinkShown{},
	domain.ClaimLinkOpened{},
	domain.FileAttached{},
	domain.ReceiptRequested{},
	domain.ReceiptUnavailable{},
	domain.PayoutReplaced{},
	domain.UnpaidClosed{},
	domain.PayoutVoided{},
	domain.DeliveryChanged{},
	domain.PayoutReminded{},
	domain.TransferRefused{},
	domain.TransferRetried{},
}

// payoutFields has the index of the field Payout by event type, because a search by name for each
// event would slow a rebuild down.
var payoutFields = func() map[reflect.Type][]int {
	fields := map[reflect.Type][]int{}
	for _, e := range payoutEvents {
		field, _ := reflect.TypeOf(e).FieldByName("Payout")
		fields[reflect.TypeOf(e)] = field.Index
	}
	return fields
}()

// payoutOf returns the number of the payout that an event is about, or "".
func payoutOf(body domain.Event) string {
	index, ok := payoutFields[reflect.TypeOf(body)]
	if !ok {
		return ""
	}
	return reflect.ValueOf(body).FieldByIndex(index).String()
}
