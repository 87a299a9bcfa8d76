package sim

import (
	"slices"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/dev/domaindoc"
	"github.com/amends-ledger/amends/internal/policy"
)

// notSimulated lists the policy keys, commands and events that no seed has to reach, by reason.
var notSimulated = map[string]string{
	"the simulated rail is the sandbox; the swarm goes live": "GoLive RailWentLive SMSWentLive SandboxReplaced VoidPayout PayoutVoided",
	"the judged log never loses events; rollback.go and the swarm restore ledgers": "EpochStarted StartRecovery RecoveryStarted EndRecovery RecoveryEnded " +
		"BookLostPayout AssignLostPayout LostPayoutAssigned LostOrderAwaited LostOrderNamed OpenUnassignedBreak CloseUnassignedBreak " +
		"RenumberClaimLinks ClaimLinksRenumbered RecordGap GapRecorded CheckGap GapChecked",
	"only the API gives them, and the simulation calls the ledger":    "RecordAccess AccessChanged NothingChanged",
	"erasure is a workflow on the vault, which no fault here touches": "ErasePersonalData PersonalDataErased",
	"only one release runs here; the swarm upgrades":                  "NewerReleaseRequired",
	"the clock watch needs a data directory":                          "CorrectTime TimeCorrected",
	"the judge's books have no reversals; the swarm and TestMistakesCanBeTakenBack make them": "WithdrawStatement StatementWithdrawn " +
		"ReverseReturn ReturnReversed ReverseAdjustment",
	"the judge counts only payouts; the swarm records and withdraws money paid elsewhere": "RecordPaidElsewhere PaidElsewhereRecorded " +
		"WithdrawPaidElsewhere PaidElsewhereWithdrawn PaidElsewhereSourceChanged",
	"it changes no state, and only a view reads it":                          "RefundReviewed InformCustomer CustomerInformed",
	"the simulated shops keep their owner; TestMarketplaceGuide changes one": "ChangeOwner OwnerChanged",
	"it only combines OpenDispute and ResolveDispute, which are simulated":   "RecordRecovery",
}

// givenByComponents are the commands that the product gives itself, with the event that proves each.
var givenByComponents = map[string]string{
	"CompareSMS": "SMSConfirmed", "CountPhoneSend": "PhoneSendCounted", "UncountPhoneSend": "PhoneSendUncounted",
	"RecordSMSSent": "SMSSent", "RecordSMSFailed": "SMSSendFailed", "SubmitPayout": "PayoutSubmitted", "RecordUnknown": "PayoutOutcomeUnknown",
	"RecordPayeeAsked": "PayeeAsked", "RemindDispute": "DisputeReminded", "ExpirePayout": "PayoutExpired", "RemindPayout": "PayoutReminded",
	"RecordRefused": "TransferRefused", "RetryTransfer": "TransferRetried",
}

// toReach returns the names in the product's own tables, less those in notSimulated.
func toReach(t *testing.T) []string {
	described, err := domaindoc.Load("../../../../domain")
	if err != nil {
		t.Fatal(err)
	}
	names := domain.EventNames()
	for _, c := range described.Commands {
		names = append(names, c.Name)
	}
	for _, key := range policy.Keys() {
		names = append(names, key.Name)
	}
	for _, listed := range notSimulated {
		for name := range strings.FieldsSeq(listed) {
			if !slices.Contains(names, name) {
				t.Errorf("notSimulated lists %s, which the product does not have", name)
			}
			names = slices.DeleteFunc(names, func(n string) bool { return n == name })
		}
	}
	return names
}

func withoutReached(names []string, r Result) []string {
	return slices.DeleteFunc(names, func(name string) bool { return r.Reached[name] || r.Reached[givenByComponents[name]] })
}
