package main

import (
	"slices"
	"strings"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/dev/domaindoc"
)

// common are fields that mean the same wherever they stand. A comment at the field
// itself comes first.
var common = map[string]string{
	"account":          "owner or agent ID",
	"agent":            "agent ID",
	"agreement":        "agreement version that was shown and accepted",
	"arrears":          "amount in arrears",
	"available":        "available balance",
	"break":            "break ID: the statement ID and a sequence number",
	"credited":         "total top-ups",
	"currency":         "ISO 4217 code",
	"debited":          "total debits other than payouts",
	"head":             "hash of the log up to position",
	"held":             "amount on hold for open payouts",
	"paid":             "total paid out",
	"position":         "log position of the last event that head covers",
	"resolution":       "explanation: `" + strings.Join(domain.Resolutions, "`, `") + "`, or a custom value",
	"returned":         "total returned",
	"settled_at":       "settlement time",
	"statement":        "statement ID",
	"cancelled":        "number of cancelled payouts",
	"expired":          "number of expired payouts",
	"failed":           "number of failed payouts",
	"rejected":         "number of rejected payouts",
	"requested":        "number of requested payouts",
	"attempt":          "attempt number, from 1",
	"challenge":        "challenge ID: the payout number and the code's sequence number",
	"code":             "the provider's reason code",
	"command":          "name of the command",
	"commitment":       "salted hash of the value",
	"completed_at":     "when the order was completed",
	"confirm":          "confirmation method: `sms`, `exempt`, `cover` (an earlier code), or `approval` (with SMS)",
	"customer":         "customer being compensated",
	"daily_amount":     "maximum total per day in the merchant's time zone",
	"daily_count":      "maximum number of payouts per day in the merchant's time zone",
	"digits":           "length of the code",
	"dispute":          "dispute ID: the payout number and a sequence number",
	"excess":           "exceeded limits, with their values",
	"expires_at":       "expiry time",
	"failures":         "all failed rules, in order; the first is the outcome",
	"finding":          "finding ID",
	"id":               "identifier",
	"internal_note":    "internal note, ≤ 200 characters",
	"label":            "display name for payouts at the time",
	"matched":          "whether the code is correct",
	"max":              "largest amount that skips SMS confirmation; zero disables the exemption",
	"merchant":         "merchant ID",
	"message_id":       "the provider's message ID",
	"money":            "amount and currency",
	"monthly_amount":   "maximum total per month in the merchant's time zone",
	"name":             "display name",
	"note":             "note passed to the rail",
	"order_no":         "order number",
	"outcome":          "`upheld` (the complaint is justified) or `dismissed`",
	"owner":            "owner account",
	"payout_no":        "payout number",
	"per_payout":       "maximum amount per payout",
	"permissions":      "any of `view`, `initiate`, `export`, `approve`; an agent needs the first three to request a payout",
	"phone":            "phone that receives verification codes",
	"placed_at":        "when the order was placed",
	"policy":           "the complete policy",
	"provider":         "SMS provider",
	"pseudonym":        "pseudonym that the vault maps to the value",
	"rail":             "payment rail",
	"rail_id":          "the rail's transaction ID",
	"rail_note":        "note passed to the rail, ≤ 32 characters",
	"reason":           "reason code, e.g. `shipping`",
	"reason_label":     "display name of the reason at the time",
	"reference":        "reference for the source or purpose of the money",
	"rule":             "rule code",
	"self_after_sales": "whether the merchant handles its own after-sales service",
	"send":             "sequence number of the payout's message, from 1",
	"tries":            "number of codes entered",
	"version":          "version number, from 1",
	"wallet_open":      "whether the enterprise wallet is open",
	"why":              "free-text reason",
}

// special are fields that mean something else in one type.
var special = map[string]string{
	"AddAgent.agent":                     "the new account",
	"AgentAdded.agent":                   "the new account",
	"AgreementAccepted.version":          "version of the agreement",
	"text_hash":                          "hexadecimal SHA-256 of the agreement text that was shown",
	"BreakClosed.note":                   "free-text note, or the statement that contains the line",
	"BreakClosed.said":                   "if one of two payments was returned, the content of the return's line",
	"BreakOpened.kind":                   "`" + strings.Join(domain.BreakKinds, "`, `") + "`",
	"BreakOpened.ours":                   "amount in the ledger",
	"BreakOpened.theirs":                 "amount in the statement line",
	"BreakOpened.reference":              "reference in the line, or the ledger's reference if the line is missing",
	"CloseBreak.note":                    "free-text reason",
	"Counts.paid":                        "number of paid payouts, including returned ones",
	"Counts.returned":                    "number of returned payouts",
	"ImportStatement.currency":           "currency of the totals; a line in another currency opens a break",
	"SealStatement.day":                  "date in the merchant's time zone",
	"StatementImported.from":             "start of the period, inclusive",
	"StatementImported.lines":            "number of lines",
	"StatementImported.to":               "end of the period, exclusive",
	"StatementLine.code":                 "the rail's code for a failure or return",
	"StatementLine.outcome":              "`paid`, `failed` or `returned`",
	"StatementSealed.counts":             "payout counts by outcome",
	"StatementSealed.day":                "sealed date; covers all earlier days too",
	"StatementSealed.revision":           "revision of the last event that the totals cover",
	"FindingRaised.finding":              "finding ID, chosen by the auditor",
	"PayoutSubmitted.reference":          "reference sent to the rail: the payout number, the same for every attempt; it ends in R2 or R3 for an account that the customer has corrected",
	"SMSChallengeIssued.phone":           "pseudonym of the recipient's phone",
	"PolicyAdopted.name":                 "name of the policy",
	"PolicyPublished.name":               "name of the policy",
	"PublishPolicy.name":                 "name of the policy",
	"GoLive.rails":                       "live rails, with one entry per merchant that each pays for",
	"GoLive.sms_provider":                "name of the SMS provider",
	"RegisterMerchant.name":              "merchant name",
	"MerchantRegistered.name":            "merchant name",
	"UpdateMerchantProfile.name":         "merchant name",
	"MerchantProfileChanged.name":        "merchant name",
	"ConfirmSMS.Orders":                  "current order details from the source, looked up by the ledger",
	"CompareSMS.Orders":                  "current order details from the source",
	"SMSChallengeIssued.others":          "other payouts that share the code; set on the first payout's event",
	"SMSChallengeIssued.binding":         "digest of the payouts that the code confirms, with their amounts and payees",
	"SMSChallengeIssued.first_payout_no": "first of the payouts that share the code; set on the other payouts' events",
	"ConfirmSMS.Code":                    "the code that was entered",
	"RecordAccess.action":                accessActions,
	"AccessChanged.action":               accessActions,
	"wireMeta.effective_at":              "business time, used for windows, quota days and expiry; never decreases within a merchant",
	"wireMeta.actor":                     "who issued the command: `role` or `role/account`",
	"wireMeta.via":                       "the platform account that sent the command on behalf of the actor, with `Amends-Actor`",
	"wireMeta.person":                    "stable ID of the human or credential behind the actor: `login:ID`, `idp:ID`, `token:ID`, `job:NAME` or `operator`",
	"wireMeta.credential":                "present if somebody else gave the actor this access: the kind (`reset`, `reinvited` or `token`), their person ID and their actor, separated by spaces",
	"wireMeta.key":                       "the command's idempotency key; only on its first event",
	"wireMeta.fingerprint":               "keyed hash of the command without its SMS code; only on its first event",
	"wireMeta.events":                    "number of events that the command produced; only on its first event",
	"ObserveRefund.money":                "amount refunded",
	"RefundObserved.money":               "amount refunded",
	"Subject.commitment":                 "salted hash of the value (HMAC-SHA-256, base64url)",
	"ClearArrears.reference":             "reference of the payment that cleared the arrears",
	"ArrearsCleared.reference":           "reference of the payment that cleared the arrears",
	"RecordArrears.reference":            "reference of the debt",
	"ArrearsRecorded.reference":          "reference of the debt",
	"OrderFacts.id":                      "order number",
	"Operator.id":                        "account ID",
	"RevealPersonalData.pseudonym":       "pseudonym of the value to reveal",
	"PersonalDataRevealed.pseudonym":     "pseudonym of the revealed value",
	"ErasePersonalData.pseudonym":        "pseudonym of the value to erase",
	"PersonalDataErased.pseudonym":       "pseudonym of the erased value",
}

// instead are fields whose comments speak to readers of the source.
var instead = map[string]string{
	"entry":      "entry point of the request: `" + strings.Join(domain.Entries, "`, `") + "`; for an automated agent always `" + domain.EntryAutomated + "`",
	"order":      "order details from the trusted source; omitted if the order is unknown",
	"earlier":    "number of an earlier payout that this one intentionally repeats",
	"buyer_note": "note shown to the customer, ≤ 60 characters",
	"external":   "the caller's own reference for the request, e.g. a claim number",
}

// meaning of a field; "" if nobody says.
func meaning(typ string, f domaindoc.Field) string {
	if text := instead[f.Name]; text != "" && typ != "Failure" {
		return text
	}
	for _, text := range []string{special[typ+"."+f.Name], f.Doc, common[f.Name]} {
		if text != "" {
			return prose(text)
		}
	}
	return ""
}

// who gives a command, and what it has to do with others. The pages follow this
// order; a test asks the domain whether each role may.
var who = []struct {
	group    string
	commands []asked
}{
	{"Merchants and policies", []asked{
		{domain.RegisterMerchant{}, "platform", ""},
		{domain.UpdateMerchantProfile{}, "platform", ""},
		{domain.ChangeOwner{}, "platform", ""},
		{domain.InviteMerchant{}, "platform", ""},
		{domain.SetOrderUploads{}, "platform", ""},
		{domain.SetCustomerMark{}, "owner", ""},
		{domain.RecordOrderChange{}, "owner platform", "The owner needs the platform's permission to store orders."},
		{domain.RecordWebhook{}, "owner platform", "The API issues it when a webhook is added, changed or removed."},
		{domain.RecordAccess{}, "owner agent platform auditor viewer finance processor sender clock customer", "The API and the CLI issue it when they change a login, a token or a second factor."},
		{domain.RecordExport{}, "owner agent platform auditor viewer finance", "The API issues it before it sends the data."},
		{domain.SuspendMerchant{}, "platform", ""},
		{domain.ReinstateMerchant{}, "platform", ""},
		{domain.PublishPolicy{}, "platform", "It applies to the platform stream."},
		{domain.GoLive{}, "platform", "It applies to the live stream."},
	}},
	{"Recovery", []asked{
		{domain.StartRecovery{}, "platform", "It applies to the recovery stream."},
		{domain.EndRecovery{}, "platform", "It applies to the recovery stream."},
		{domain.RenumberClaimLinks{}, "platform", "The ledger issues it for every merchant when it resumes."},
		{domain.RecordGap{}, "platform", ""},
		{domain.CheckGap{}, "platform", ""},
		{domain.CorrectTime{}, "platform", "The ledger issues it after `amends clock confirm`."},
		{domain.OpenUnassignedBreak{}, "processor platform", "It applies to the recovery stream."},
		{domain.CloseUnassignedBreak{}, "platform", "It applies to the recovery stream."},
		{domain.AssignLostPayout{}, "platform", "It applies to the recovery stream."},
		{domain.BookLostPayout{}, "owner agent platform", "The ledger issues it as the original requester, if known."},
	}},
	{"Service", []asked{
		{domain.OpenService{}, "owner", ""},
		{domain.SuspendService{}, "owner", ""},
		{domain.ResumeService{}, "owner", ""},
		{domain.CloseService{}, "owner", ""},
	}},
	{"Agents, phones and quotas", []asked{
		{domain.AddAgent{}, "owner", ""},
		{domain.AddAutomatedAgent{}, "owner", ""},
		{domain.GrantPermissions{}, "owner", ""},
		{domain.RemoveAgent{}, "owner", ""},
		{domain.ChangePhone{}, "owner agent", "An agent can change only its own phone number."},
		{domain.SetQuota{}, "owner", ""},
		{domain.EnableQuota{}, "owner", ""},
		{domain.DisableQuota{}, "owner", ""},
		{domain.RemoveQuota{}, "owner", ""},
		{domain.SetSMSExemption{}, "owner", ""},
		{domain.SetSMSCover{}, "owner", ""},
	}},
	{"Wallet", []asked{
		{domain.CreditWallet{}, "platform", ""},
		{domain.DebitWallet{}, "platform", ""},
		{domain.ReverseTopUp{}, "platform", ""},
		{domain.AdjustWallet{}, "platform finance", ""},
		{domain.ReverseAdjustment{}, "platform finance", ""},
		{domain.DecideReconciliation{}, "platform finance", ""},
		{domain.WithdrawStatement{}, "platform finance", ""},
		{domain.RecordArrears{}, "platform", ""},
		{domain.ClearArrears{}, "platform", ""},
	}},
	{"Payouts", []asked{
		{domain.RequestPayout{}, "owner agent", ""},
		{domain.ApprovePayout{}, "owner agent platform", "An agent with the approve permission can approve other agents' payouts. The requester cannot approve, except under owner_self_approval."},
		{domain.RejectPayout{}, "owner agent platform", "An agent with the approve permission can reject agents' payouts."},
		{domain.ReviewPayouts{}, "owner", ""},
		{domain.InformCustomer{}, "owner agent", ""},
		{domain.CancelPayout{}, "owner agent", "An agent can cancel only its own payouts."},
		{domain.CloseUnpaid{}, "owner agent platform", "An agent can close only its own payouts."},
		{domain.RemindPayout{}, "clock", ""},
		{domain.ExpirePayout{}, "clock platform", ""},
	}},
	{"Claims", []asked{
		{domain.ClaimPayout{}, "customer", "The claim page issues it for whoever has the link."},
		{domain.OpenClaimLink{}, "customer", "The claim page issues it."},
		{domain.ShowClaimLink{}, "owner agent platform", "An agent can see only the links of its own payouts. Owners and agents need the policy's permission."},
		{domain.RevokeClaimLink{}, "owner agent platform", "An agent can revoke only the links of its own payouts."},
		{domain.ReissueClaimLink{}, "owner agent platform", "An agent can reissue only the links of its own payouts."},
	}},
	{"Attachments", []asked{
		{domain.AttachFile{}, "owner agent platform auditor", "An agent can attach only to its own payouts. The claim page issues it for a customer with an open case. Only the processor attaches receipts and statement lines."},
		{domain.RequestReceipt{}, "owner platform auditor", ""},
		{domain.RecordNoReceipt{}, "processor", ""},
	}},
	{"SMS", []asked{
		{domain.ConfirmSMS{}, "owner agent", "An agent can confirm only its own payouts."},
		{domain.CompareSMS{}, everybody, "Only the ledger issues it, with the actor of ConfirmSMS."},
		{domain.ResendSMS{}, "owner agent", "An agent can request codes only for its own payouts."},
		{domain.CountPhoneSend{}, "sender platform", "It applies to the phone's stream."},
		{domain.UncountPhoneSend{}, "sender platform", "It applies to the phone's stream."},
		{domain.RecordSMSSent{}, "sender platform", ""},
		{domain.RecordSMSFailed{}, "sender platform", ""},
		{domain.RecordSMSReceipt{}, "sender platform", ""},
	}},
	{"Outcomes", []asked{
		{domain.SubmitPayout{}, "processor platform", ""},
		{domain.RecordPaid{}, "processor platform", "The platform must provide evidence."},
		{domain.RecordFailed{}, "processor platform", "The platform must provide evidence."},
		{domain.RecordUnknown{}, "processor platform", ""},
		{domain.RecordRefused{}, "processor", ""},
		{domain.RetryTransfer{}, "processor", ""},
		{domain.RecordPayeeAsked{}, "processor platform", ""},
		{domain.RecordMismatch{}, "processor platform", ""},
		{domain.RecordReturned{}, "processor platform", "The platform must provide evidence."},
		{domain.ReverseReturn{}, "platform", ""},
		{domain.RecordArrival{}, "platform", ""},
		{domain.VoidPayout{}, "platform", "The ledger issues it when a merchant goes live."},
		{domain.ObserveRefund{}, "platform", ""},
		{domain.CorrectRefund{}, "platform", ""},
		{domain.RecordPaidElsewhere{}, "owner agent platform", "An agent must be allowed to pay."},
		{domain.WithdrawPaidElsewhere{}, "owner platform", "An owner cannot withdraw the platform's record."},
		{domain.CheckRefunded{}, "owner platform", "The API issues it when stored orders have new refunds."},
	}},
	{"Statements", []asked{
		{domain.ImportStatement{}, "platform finance", "Each part of a long statement has its own ID."},
		{domain.CloseBreak{}, "platform finance", ""},
		{domain.SealStatement{}, "clock platform finance", ""},
	}},
	{"Disputes and audit", []asked{
		{domain.OpenDispute{}, "owner agent platform auditor", "The customer can also open one, once, through the payout's claim link. An agent can only open a `not_received` or `wrong_payee` dispute about a paid payout."},
		{domain.ReplyToDispute{}, "owner platform auditor", "A customer who has complained can also reply through the claim link."},
		{domain.RemindDispute{}, "clock", ""},
		{domain.RecordRecovery{}, "platform", ""},
		{domain.ResolveDispute{}, "owner platform auditor", "The owner can resolve only a dispute in which nobody else has complained. Only the platform can report recovered money."},
		{domain.RaiseFinding{}, "auditor", ""},
		{domain.CloseFinding{}, "auditor", ""},
		{domain.RevealPersonalData{}, "owner auditor", "The API limits an owner to the accounts of the merchant's customers."},
		{domain.ErasePersonalData{}, "auditor clock", ""},
	}},
}

// asked is a command with the roles that may give it.
type asked struct {
	command     domain.Command
	roles, note string
}

// find is the type with a name.
func find(all []domaindoc.Type, name string) (domaindoc.Type, bool) {
	i := slices.IndexFunc(all, func(t domaindoc.Type) bool { return t.Name == name })
	if i < 0 {
		return domaindoc.Type{}, false
	}
	return all[i], true
}

const accessActions = "what happened, such as `invitation_created`, `password_reset` or `token_revoked`; the JSON Schema lists all actions"
