package exhaustive

import (
	"maps"
	"math/rand/v2"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/internal/dev/test/torture"
)

// notActions gives the reason why each of these commands is no action.
var notActions = map[string]string{
	"is decided outside a merchant's stream": `AssignLostPayout CloseUnassignedBreak CountPhoneSend DecideReconciliation EndRecovery GoLive
		OpenUnassignedBreak PublishPolicy RecordExport StartRecovery UncountPhoneSend`,
	"changes no payout": `AddAgent AddAutomatedAgent AttachFile ChangePhone CheckRefunded CloseFinding ErasePersonalData InviteMerchant
		RaiseFinding RecordAccess RecordNoReceipt RecordOrderChange RecordWebhook RegisterMerchant RemindDispute RemindPayout ReplyToDispute
		InformCustomer RequestReceipt RevealPersonalData ReviewPayouts SealStatement SetOrderUploads SetSMSCover SetSMSExemption`,
	"only delivers a code or a link, or notes that the provider waits for the customer": `OpenClaimLink RecordPayeeAsked RecordSMSFailed
		RecordSMSReceipt RecordSMSSent ReissueClaimLink RenumberClaimLinks ResendSMS RevokeClaimLink ShowClaimLink`,
	"stops or releases waiting payouts, as suspend, resume and remove-agent do": `ChangeOwner ClearArrears DisableQuota EnableQuota GrantPermissions
		RecordArrears ReinstateMerchant RemoveQuota SetQuota SuspendMerchant UpdateMerchantProfile`,
	"changes what the order is worth, as refund does":                                 `CorrectRefund ObserveRefund`,
	"is money that the bank of these stories never sees, and only adds a question":    `RecordPaidElsewhere WithdrawPaidElsewhere`,
	"only adds an approval, and the approver of these stories accepts everything":     `SetCustomerMark`,
	"is an accountant's decision, with which an open break has served its purpose":    `AdjustWallet CloseBreak CreditWallet DebitWallet ReverseAdjustment ReverseTopUp`,
	"needs a bank that pays another amount than it was told, and only opens a break":  `RecordMismatch`,
	"is refused for a payout that a real rail has had":                                `VoidPayout`,
	"needs a clock that goes back, and moves deadlines without changing what is paid": `CorrectTime`,
}

// TestEveryCommandIsAnAction makes the author of a new command decide whether the search needs it.
func TestEveryCommandIsAnAction(t *testing.T) {
	t.Parallel()
	source, err := os.ReadFile("../../../../domain/names.go")
	if err != nil {
		t.Fatal(err)
	}
	unexplained := map[string]bool{}
	for _, match := range regexp.MustCompile(`command\[(\w+)\]`).FindAllSubmatch(source, -1) {
		unexplained[string(match[1])] = true
	}
	accepted := commandsOfRandomStories()
	for _, commands := range notActions {
		for name := range strings.FieldsSeq(commands) {
			if !unexplained[name] || accepted[name] {
				t.Errorf("%s is no command, or is an action: remove it from notActions", name)
			}
			delete(unexplained, name)
		}
	}
	for _, name := range slices.Sorted(maps.Keys(unexplained)) {
		if !accepted[name] {
			t.Errorf("no action gives %s: add one, or a reason to notActions", name)
		}
	}
}

// commandsOfRandomStories returns the commands that had an effect in a seeded sample of all searches.
func commandsOfRandomStories() map[string]bool {
	stories, attempts := torture.Of(20, 100), 300
	accepted, rng := map[string]bool{}, rand.New(rand.NewPCG(1, 1))
	for _, c := range configurations {
		steps, root := c.steps(), newWorld(c)
		root.effective = accepted
		for range stories {
			w := root
			for range attempts {
				if next := w.after(steps[rng.IntN(len(steps))]); next != nil {
					w = next
				}
			}
		}
	}
	return accepted
}
