package domain

// The releases declare each of these events as the type that it is converted from, so programs may
// convert between them. apidiff does not notice when a field is added to only one of the two.
var _ = []Event{
	AgentAdded(AddAgent{}),
	AgentRemoved(RemoveAgent{}),
	ArrearsCleared(ClearArrears{}),
	ArrearsRecorded(RecordArrears{}),
	DisputeResolved(ResolveDispute{}),
	FindingClosed(CloseFinding{}),
	FindingRaised(RaiseFinding{}),
	MerchantInvited(InviteMerchant{}),
	PermissionsGranted(GrantPermissions{}),
	PersonalDataErased(ErasePersonalData{}),
	PersonalDataRevealed(RevealPersonalData{}),
	PhoneChanged(ChangePhone{}),
	PolicyAdopted(PolicyPublished{}),
	QuotaDisabled(DisableQuota{}),
	QuotaEnabled(EnableQuota{}),
	QuotaRemoved(RemoveQuota{}),
	QuotaSet(SetQuota{}),
	RefundObserved(ObserveRefund{}),
	SMSExemptionSet(SetSMSExemption{}),
	SMSSendFailed(RecordSMSFailed{}),
	SMSSent(RecordSMSSent{}),
	ServiceClosed(CloseService{}),
	ServiceResumed(ResumeService{}),
	ServiceSuspended(SuspendService{}),
	WalletCredited(CreditWallet{}),
	WalletDebited(DebitWallet{}),
}
