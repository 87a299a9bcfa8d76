package access

import "github.com/amends-ledger/amends/domain"

// Groups of roles that many operations have.
var (
	platform = []domain.Role{domain.RolePlatform}
	owner    = []domain.Role{domain.RoleOwner}
	auditor  = []domain.Role{domain.RoleAuditor}
	both     = []domain.Role{domain.RoleOwner, domain.RolePlatform} // who decides about a merchant
	spenders = []domain.Role{domain.RoleOwner, domain.RoleAgent}    // who pays
	readers  = []domain.Role{domain.RoleOwner, domain.RoleAgent, domain.RolePlatform, domain.RoleAuditor, domain.RoleViewer, domain.RoleFinance}
	keepers  = []domain.Role{domain.RoleOwner, domain.RolePlatform, domain.RoleAuditor, domain.RoleViewer, domain.RoleFinance} // who sees all of a merchant
	watchers = []domain.Role{domain.RolePlatform, domain.RoleAuditor, domain.RoleViewer, domain.RoleFinance}                   // who sees all merchants
	anybody  = []domain.Role{domain.RoleOwner, domain.RoleAgent, domain.RolePlatform, domain.RoleAuditor, domain.RoleViewer, domain.RoleFinance, domain.RoleProcessor}
	closers  = []domain.Role{domain.RolePlatform, domain.RoleFinance} // who closes the books
	workers  = []domain.Role{domain.RoleProcessor}
	nobody   = []domain.Role{} // who has the ledger's folder needs no token
)

const (
	view     = domain.PermissionView
	export   = domain.PermissionExport
	noRight  = "" // an agent needs no permission, or is not among the roles
	yes, not = true, false
)

// plain is an entry of what gives the ledger no command.
func plain(operation string, s Scope, roles []domain.Role, permission string) Entry {
	return Entry{Operation: operation, Scope: s, Roles: roles, Permission: permission}
}

// command is an entry of an operation that the domain decides.
func command(operation string, s Scope, roles []domain.Role, c domain.Command, factor bool) Entry {
	return Entry{Operation: operation, Scope: s, Roles: roles, Command: domain.CommandName(c), SecondFactor: factor}
}

// reconciling restricts the finance role of an entry to tokens for all merchants. A statement line
// that says "returned" refills a wallet, and a closed break hides a difference, so a merchant's own
// staff must be able to do neither. The router lifts this while one administrator owns every merchant.
func reconciling(e Entry) Entry {
	e.PlatformWide = []domain.Role{domain.RoleFinance}
	return e
}

// platformWide keeps a platform token for one merchant from making its holder that merchant's owner.
func platformWide(e Entry) Entry {
	e.PlatformWide = platform
	return e
}

// supervising opens an entry to agents who have the approve permission.
func supervising(e Entry) Entry {
	e.Roles, e.Permission = []domain.Role{domain.RoleOwner, domain.RoleAgent, domain.RolePlatform}, domain.PermissionApprove
	return e
}

// disputants can act in a dispute. The domain limits which ones an owner can resolve.
var disputants = []domain.Role{domain.RoleOwner, domain.RolePlatform, domain.RoleAuditor}

// complainants can open a dispute. The domain limits an agent to passing on that a payout has not arrived.
var complainants = []domain.Role{domain.RoleOwner, domain.RoleAgent, domain.RolePlatform, domain.RoleAuditor}

// linkManagers can revoke and reissue claim links.
var linkManagers = []domain.Role{domain.RolePlatform, domain.RoleOwner, domain.RoleAgent}

// unpaidClosers can close unpaid payouts. The domain limits an agent to their own.
var unpaidClosers = []domain.Role{domain.RoleOwner, domain.RoleAgent, domain.RolePlatform}

// compensators can record what was paid elsewhere. The domain limits agents to those who may pay.
var compensators = []domain.Role{domain.RoleOwner, domain.RoleAgent, domain.RolePlatform}

// attachers can attach files, and receiptReaders can have the customer's name that a receipt shows.
var (
	attachers      = []domain.Role{domain.RoleOwner, domain.RoleAgent, domain.RolePlatform, domain.RoleAuditor}
	receiptReaders = []domain.Role{domain.RoleOwner, domain.RolePlatform, domain.RoleAuditor}
)

// overseers see who has access to a merchant, and inspectors who has any access.
var (
	overseers  = []domain.Role{domain.RoleOwner, domain.RolePlatform, domain.RoleAuditor, domain.RoleViewer}
	inspectors = []domain.Role{domain.RolePlatform, domain.RoleAuditor, domain.RoleViewer}
)

// managing is an entry that changes who can log in at a merchant. A platform token for one merchant
// cannot act for its owner, so it must not be able to invite itself as one.
func managing(operation string, roles []domain.Role, factor bool) Entry {
	return Entry{Operation: operation, Scope: Merchant, Roles: roles, PlatformWide: platform, SecondFactor: factor}
}

// putOrders is open to an owner only with the platform's permission: see Standing.
const putOrders = "put-orders"

// reinstateMerchant is closed to an API key for one merchant, which that merchant may hold.
const reinstateMerchant = "reinstate-merchant"

var entries = []Entry{
	// What machines ask before they know anything.
	{Operation: "healthz", Scope: Open},
	{Operation: "readyz", Scope: Open},
	{Operation: "get-sandbox", Scope: Open},
	{Operation: "metrics", Scope: Open},
	{Operation: "openapi", Scope: Open},
	{Operation: "docs", Scope: Open},
	{Operation: "verifier", Scope: Open},

	plain("get-caller", Shared, anybody, noRight),

	// Merchants and policies.
	plain("list-merchants", Whole, watchers, noRight),
	plain("get-setup", Shared, both, noRight),
	plain("get-merchant", Merchant, readers, view),
	plain("get-merchant-sandbox", Merchant, readers, view),
	command("put-merchant", Merchant, platform, domain.RegisterMerchant{}, not),
	command("change-merchant", Merchant, platform, domain.UpdateMerchantProfile{}, not),
	platformWide(command("change-owner", Merchant, platform, domain.ChangeOwner{}, not)),
	command("invite-merchant", Merchant, platform, domain.InviteMerchant{}, not),
	command("suspend-merchant", Merchant, platform, domain.SuspendMerchant{}, not),
	command(reinstateMerchant, Merchant, platform, domain.ReinstateMerchant{}, not),
	plain("get-policy", Shared, anybody, noRight),
	plain("list-policies", Whole, watchers, noRight),
	plain("list-policy-versions", Whole, watchers, noRight),
	command("publish-policy", Whole, platform, domain.PublishPolicy{}, not),
	plain("get-merchant-policy", Merchant, readers, view),

	// The service, and the exemption from its SMS.
	plain("get-service", Merchant, readers, view),
	command("open-service", Merchant, owner, domain.OpenService{}, not),
	command("close-service", Merchant, owner, domain.CloseService{}, not),
	command("suspend-service", Merchant, owner, domain.SuspendService{}, not),
	command("resume-service", Merchant, owner, domain.ResumeService{}, not),
	plain("get-agreement", Shared, anybody, noRight),
	plain("get-sms-exemption", Merchant, readers, view),
	command("set-sms-exemption", Merchant, owner, domain.SetSMSExemption{}, yes),
	command("set-sms-cover", Merchant, owner, domain.SetSMSCover{}, yes),

	// Accounts.
	plain("list-agents", Merchant, readers, view),
	command("add-agent", Merchant, owner, domain.AddAgent{}, yes),
	command("add-automated-agent", Merchant, owner, domain.AddAutomatedAgent{}, yes),
	command("grant-permissions", Merchant, owner, domain.GrantPermissions{}, yes),
	command("remove-agent", Merchant, owner, domain.RemoveAgent{}, not),
	command("change-phone", Merchant, spenders, domain.ChangePhone{}, yes),
	plain("list-quotas", Merchant, readers, view),
	plain("get-quota", Merchant, readers, view),
	plain("list-quota-uses", Merchant, readers, view),
	command("set-quota", Merchant, owner, domain.SetQuota{}, yes),
	command("change-quota", Merchant, owner, domain.SetQuota{}, yes),
	command("enable-quota", Merchant, owner, domain.EnableQuota{}, yes),
	command("disable-quota", Merchant, owner, domain.DisableQuota{}, not),
	command("remove-quota", Merchant, owner, domain.RemoveQuota{}, not),

	// Logins and tokens.
	{Operation: "log-in", Scope: Open},
	{Operation: "check-invitation", Scope: Open},
	{Operation: "accept-invitation", Scope: Open},
	plain("list-sessions", Shared, anybody, noRight),
	plain("end-session", Shared, anybody, noRight),
	plain("switch-role", Shared, anybody, noRight),
	plain("change-password", Shared, anybody, noRight),
	plain("list-members", Merchant, overseers, noRight),
	managing("invite-member", both, yes),
	managing("remove-member", both, not),
	managing("assume-ownership", platform, not),
	plain("list-all-members", Whole, inspectors, noRight),
	plain("invite-platform-member", Whole, platform, noRight),
	plain("remove-platform-member", Whole, platform, noRight),
	plain("reset-password", Whole, platform, noRight),
	plain("list-tokens", Whole, inspectors, noRight),
	plain("issue-token", Whole, platform, noRight),
	plain("revoke-token", Whole, platform, noRight),
	plain("list-access-changes", Merchant, overseers, noRight),
	plain("list-all-access-changes", Whole, inspectors, noRight),
	plain("record-access-change", Whole, nobody, noRight),

	// The owner's second factor.
	plain("get-second-factor", Merchant, owner, noRight),
	plain("enrol-second-factor", Merchant, owner, noRight),
	plain("confirm-second-factor", Merchant, owner, noRight),
	plain("step-up", Merchant, owner, noRight),
	plain("remove-second-factor", Merchant, platform, noRight),

	// Money.
	plain("get-wallet", Merchant, readers, view),
	plain("list-wallet-entries", Merchant, readers, view),
	plain("get-wallet-period", Merchant, readers, view),
	plain("list-holds", Merchant, readers, view),
	plain("list-arrears", Merchant, readers, view),
	command("credit-wallet", Merchant, platform, domain.CreditWallet{}, not),
	command("debit-wallet", Merchant, platform, domain.DebitWallet{}, not),
	command("reverse-top-up", Merchant, platform, domain.ReverseTopUp{}, not),
	command("record-arrears", Merchant, platform, domain.RecordArrears{}, not),
	command("clear-arrears", Merchant, platform, domain.ClearArrears{}, not),

	// Payouts.
	command("request-payout", Merchant, spenders, domain.RequestPayout{}, not),
	command("batch-payouts", Merchant, spenders, domain.RequestPayout{}, not),
	command("check-payout", Merchant, spenders, domain.RequestPayout{}, not),
	plain("list-customer-marks", Merchant, readers, view),
	command("set-customer-mark", Merchant, owner, domain.SetCustomerMark{}, not),
	plain("get-payout-limits", Merchant, spenders, view),
	command("confirm-payout", Merchant, spenders, domain.ConfirmSMS{}, not),
	plain("get-sandbox-code", Merchant, spenders, view),
	command("resend-payout", Merchant, spenders, domain.ResendSMS{}, not),
	command("confirm-payouts", Merchant, spenders, domain.ConfirmSMS{}, not),
	command("resend-payouts", Merchant, spenders, domain.ResendSMS{}, not),
	command("cancel-payout", Merchant, spenders, domain.CancelPayout{}, not),
	plain("create-panel-link", Merchant, spenders, view),
	plain("get-claim-link", Merchant, platform, noRight),
	command("show-claim-link", Merchant, spenders, domain.ShowClaimLink{}, not),
	command("revoke-claim-link", Merchant, linkManagers, domain.RevokeClaimLink{}, not),
	command("reissue-claim-link", Merchant, linkManagers, domain.ReissueClaimLink{}, not),
	supervising(command("approve-payout", Merchant, both, domain.ApprovePayout{}, yes)),
	supervising(command("reject-payout", Merchant, both, domain.RejectPayout{}, not)),
	command("inform-customer", Merchant, spenders, domain.InformCustomer{}, not),
	command("review-payouts", Merchant, owner, domain.ReviewPayouts{}, not),
	command("close-unpaid-payouts", Merchant, unpaidClosers, domain.CloseUnpaid{}, not),
	command("open-dispute", Merchant, complainants, domain.OpenDispute{}, not),
	command("reply-to-dispute", Merchant, disputants, domain.ReplyToDispute{}, not),
	command("resolve-dispute", Merchant, disputants, domain.ResolveDispute{}, not),
	command("record-recovery", Merchant, platform, domain.RecordRecovery{}, not),
	plain("list-disputes", Merchant, keepers, noRight),
	plain("get-dispute", Merchant, keepers, noRight),
	plain("get-dispute-document", Merchant, keepers, noRight),
	command("resolve-payout", Merchant, platform, domain.RecordPaid{}, not),
	command("rail-callback", Whole, workers, domain.RecordPaid{}, not),

	// What the rails' statements say.
	reconciling(command("import-statement", Merchant, closers, domain.ImportStatement{}, not)),
	plain("list-statements", Merchant, keepers, noRight),
	reconciling(plain("store-statement-chunk", Shared, closers, noRight)),
	reconciling(plain("store-statement-file", Shared, closers, noRight)),
	plain("list-statement-files", Whole, watchers, noRight), // a file has the payouts of all merchants
	plain("get-statement-chunk", Whole, watchers, noRight),
	plain("seal-statements", Merchant, closers, noRight),
	command("close-day", Merchant, closers, domain.SealStatement{}, not),
	plain("get-reconciliation", Merchant, keepers, noRight),
	plain("get-sandbox-statement", Merchant, keepers, noRight),
	plain("list-breaks", Merchant, keepers, noRight),
	reconciling(command("close-break", Merchant, closers, domain.CloseBreak{}, not)),
	reconciling(command("adjust-wallet", Merchant, closers, domain.AdjustWallet{}, not)),
	plain("get-bank-reconciliation", Whole, watchers, noRight), // an account has the money of all merchants
	command("decide-reconciliation", Whole, closers, domain.DecideReconciliation{}, not),
	plain("get-recovery", Whole, watchers, noRight),
	plain("resume-ledger", Whole, platform, noRight),
	plain("open-unassigned-break", Whole, closers, noRight),
	plain("close-unassigned-break", Whole, closers, noRight),
	plain("book-lost-payout", Merchant, platform, noRight),

	// Orders.
	plain("get-order", Merchant, readers, view),
	plain("list-orders", Merchant, readers, view),
	plain("search-orders", Merchant, readers, view),
	plain("put-order", Merchant, platform, noRight),
	{Operation: putOrders, Scope: Merchant, Roles: both, SecondFactor: yes},
	plain("put-order-schedule", Merchant, platform, noRight),
	plain("compare-orders", Merchant, platform, noRight),
	plain("get-order-uploads", Merchant, both, noRight),
	command("set-order-uploads", Merchant, platform, domain.SetOrderUploads{}, not),
	command("observe-refund", Merchant, platform, domain.ObserveRefund{}, not),
	command("correct-refund", Merchant, platform, domain.CorrectRefund{}, not),
	command("record-paid-elsewhere", Merchant, compensators, domain.RecordPaidElsewhere{}, not),
	command("withdraw-paid-elsewhere", Merchant, both, domain.WithdrawPaidElsewhere{}, not),
	plain("batch-paid-elsewhere", Merchant, both, noRight),

	// Records and what leaves the house.
	plain("list-payouts", Merchant, readers, view),
	plain("get-payout", Merchant, readers, view),
	plain("get-batch", Merchant, readers, view),
	plain("list-payout-events", Merchant, readers, view),
	command("attach-file", Merchant, attachers, domain.AttachFile{}, not),
	plain("list-attachments", Merchant, readers, view),
	plain("get-attachment", Merchant, readers, view), // each file has its own readers: see attachment.MayRead
	plain("fetch-receipt", Merchant, receiptReaders, noRight),
	plain("list-tasks", Merchant, readers, view),
	plain("get-outstanding", Merchant, keepers, noRight),
	plain("list-queue", Whole, watchers, noRight),
	plain("get-statistics", Merchant, readers, view),
	plain("list-refusals", Merchant, readers, view),
	plain("create-export", Merchant, readers, export),
	plain("list-exports", Merchant, readers, export),
	plain("get-export", Merchant, readers, export),
	plain("get-export-file", Merchant, readers, export),
	plain("list-events", Whole, watchers, noRight),
	plain("list-merchant-events", Merchant, keepers, noRight),
	plain("list-changes", Merchant, readers, view),

	// Who is told what happens.
	plain("add-webhook", Merchant, both, noRight),
	plain("list-webhooks", Merchant, keepers, noRight),
	plain("get-webhook", Merchant, keepers, noRight),
	plain("change-webhook", Merchant, both, noRight),
	plain("remove-webhook", Merchant, both, noRight),
	plain("renew-webhook", Merchant, both, noRight),
	plain("replay-webhook", Merchant, both, noRight),
	plain("test-webhook", Merchant, both, noRight),
	plain("list-webhook-deliveries", Merchant, keepers, noRight),

	// Proof.
	plain("list-checkpoints", Shared, anybody, noRight),
	plain("replay-payout", Merchant, readers, view),
	plain("get-past", Merchant, readers, view),
	plain("ask-what-if", Merchant, keepers, noRight),
	plain("draw-sample", Whole, watchers, noRight),
	plain("list-detections", Merchant, keepers, noRight),
	plain("list-codes", Whole, nobody, noRight),
	plain("get-checkup", Whole, nobody, noRight),
	plain("get-health", Whole, watchers, noRight),
	plain("void-tests", Merchant, platform, noRight),
	plain("make-copy", Whole, nobody, noRight),
	plain("create-backfill", Whole, nobody, noRight),
	plain("list-rails", Whole, watchers, noRight),
	plain("test-rails", Whole, platform, noRight),
	plain("get-sms-provider", Whole, watchers, noRight),
	plain("test-sms-provider", Whole, platform, noRight),
	plain("list-notification-channels", Whole, platform, noRight),
	plain("test-notification-channel", Whole, platform, noRight),
	plain("list-connections", Whole, platform, noRight),
	plain("save-connection", Whole, platform, noRight),
	plain("remove-connection", Whole, platform, noRight),
	plain("go-live", Whole, platform, noRight),
	plain("download-recovery-key", Whole, platform, noRight),
	plain("get-funds", Whole, watchers, noRight),
	plain("check-funds", Whole, platform, noRight),
	plain("cancel-at-rail", Whole, platform, noRight),
	plain("list-rail-faults", Whole, watchers, noRight),
	plain("order-rail-fault", Whole, platform, noRight),
	plain("clear-rail-faults", Whole, platform, noRight),
	plain("settle-at-rail", Whole, platform, noRight),
	plain("list-projections", Whole, watchers, noRight),
	plain("rebuild-projection", Whole, platform, noRight),
	plain("verify-projection", Whole, watchers, noRight),
	plain("get-job", Whole, watchers, noRight),
	plain("stop-job", Whole, platform, noRight),
	plain("list-findings", Merchant, keepers, noRight),
	command("raise-finding", Merchant, auditor, domain.RaiseFinding{}, not),
	command("close-finding", Merchant, auditor, domain.CloseFinding{}, not),
	command("reveal-personal-data", Merchant, []domain.Role{domain.RoleOwner, domain.RoleAuditor}, domain.RevealPersonalData{}, not),
	command("erase-personal-data", Merchant, auditor, domain.ErasePersonalData{}, not),
	plain("find-person", Merchant, auditor, noRight),
	plain("export-person", Merchant, auditor, noRight),
	plain("erase-person", Merchant, auditor, noRight),
	plain("get-evidence", Merchant, keepers, noRight),
	command("reveal-evidence", Merchant, auditor, domain.RevealPersonalData{}, not),
	plain("prove-consistency", Shared, anybody, noRight),
}
