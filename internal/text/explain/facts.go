package explain

import (
	"cmp"
	"strconv"
	"strings"

	"github.com/amends-ledger/amends/domain"
)

// FactsOf reads the facts of an event. Phone stays empty: the event has a
// pseudonym, and the caller knows whether and how to show who it is.
func FactsOf(e domain.Event, actor domain.Actor) Facts {
	f := Facts{}
	switch e := e.(type) {
	case domain.PayoutRequested:
		f.Money, f.Order, f.Day, f.Confirm = e.Money, orderOf(e.PayoutTerms), e.Day, e.Confirm
		f.Reference = e.Replaces
	case domain.PayoutRefused:
		f.Money, f.Order = e.Money, orderOf(e.PayoutTerms)
	case domain.NothingChanged:
		f.Command = e.Command
	case domain.CommandRefused:
		f.Command, f.Attempt = e.Command, e.Attempt
	case domain.ApprovalRequested:
		f.Expires = e.ExpiresAt
	case domain.PayoutApproved:
		if f.Why = e.Why; e.Self {
			f.Outcome = "self"
		}
	case domain.PayoutReviewed, domain.CustomerInformed:
	case domain.LostOrderNamed:
		f.Reference = e.OrderNo
	case domain.PayoutRejected:
		f.Money, f.Why = e.Money, e.Why
		if e.Failures != nil {
			f.Outcome = "automatic"
		}
	case domain.PayoutReplaced:
		f.Reference = e.By
	case domain.UnpaidClosed:
		f.Why, f.Reference = e.Why, e.Instead
		if e.Kept {
			f.Outcome = "kept"
		}
		if e.Instead == e.Payout && e.Instead != "" {
			f.Reference, f.Outcome = "", "arrived"
		}
		if e.Arrived {
			f.Outcome = "recorded"
		}
	case domain.DeliveryChanged:
		f.Money, f.Outcome = e.Money, string(e.Delivery)
	case domain.PayoutReminded:
		f.Outcome, f.Expires = string(e.For), e.Until
	case domain.PayoutAuthorized:
		f.Confirm, f.Reference = e.By, e.Cover
	case domain.PayoutCancelled:
		f.Money, f.Why = e.Money, e.Why
	case domain.PayoutVoided:
		if e.State == "" {
			f.Outcome = "booking"
		} else if e.StillUnpaid {
			f.Outcome = "unpaid"
		}
		if e.Booking != nil {
			f.Money = e.Booking.Money
		}
	case domain.PayoutExpired:
		f.Money, f.State = e.Money, e.State
	case domain.PayoutSubmitted:
		f.Money, f.Rail, f.Reference = e.Money, e.Rail, e.Reference
	case domain.PayoutPaid:
		f.Money, f.Rail, f.RailID, f.Evidence, f.State = e.Money, e.Rail, e.RailID, e.Evidence, e.After
	case domain.PayoutFailed:
		f.Money, f.Rail, f.Code, f.Why, f.Evidence = e.Money, e.Rail, e.Code, e.Why, e.Evidence
	case domain.PayoutOutcomeUnknown:
		f.Rail, f.Why = e.Rail, e.Why
	case domain.TransferRefused:
		f.Money, f.Rail, f.Code, f.Why = e.Money, e.Rail, e.Code, e.Why
	case domain.TransferRetried:
		f.Rail, f.Attempt = e.Rail, e.Attempt
	case domain.PayeeAsked:
		f.Rail, f.Link = e.Rail, e.Link
	case domain.FileAttached:
		f.Kind, f.Dispute, f.Reference = e.Kind, e.Dispute, e.SHA256
	case domain.ReceiptUnavailable:
		f.Kind, f.Outcome, f.Code = e.Kind, e.Reason, e.Code
	case domain.PayoutReturned:
		f.Money, f.Rail, f.RailID, f.Code, f.Why, f.Evidence = e.Money, e.Rail, e.RailID, e.Code, e.Why, e.Evidence
		f.Day = e.BankDate
	case domain.ReturnAwaited:
		f.Money, f.Rail, f.Expires = e.Money, e.Rail, e.Due
	case domain.ReturnNoted:
		f.Money, f.Rail, f.RailID, f.Evidence = e.Money, e.Rail, e.RailID, e.Evidence
	case domain.ReturnReversed:
		f.Money, f.Statement, f.Evidence = e.Money, e.Statement, e.Evidence
	case domain.ClaimOpened:
		f.Expires = e.ExpiresAt
	case domain.PayoutClaimed:
		f.Rail, f.Reference = e.Rail, e.Reference
	case domain.ClaimAccepted:
		f.Rail = e.Rail
	case domain.TransferRejected:
		f.Rail, f.Reference, f.Code, f.Why = e.Rail, e.Reference, e.Code, e.Why
	case domain.ClaimLinkIssued:
		f.Attempt, f.Why = e.Link, e.Why
	case domain.ClaimLinkRevoked:
		f.Attempt, f.Why = e.Link, e.Why
	case domain.ClaimLinkOpened:
		f.Attempt = e.Link
	case domain.ClaimLinkShown:
		f.Attempt = e.Link
	case domain.DisputeOpened:
		f.Dispute, f.Why = e.Dispute, e.Why
	case domain.DisputeJoined:
		f.Dispute, f.Why = e.Dispute, e.Why
	case domain.DisputeReplied:
		f.Dispute = e.Dispute
	case domain.DisputeSettled:
		f.Dispute, f.Why, f.Reference = e.Dispute, e.Why, e.FollowUp
		if e.PaidElsewhere != nil {
			f.Outcome = "elsewhere"
		}
	case domain.DisputeReminded:
		f.Dispute, f.Expires = e.Dispute, e.AnswerBy
	case domain.DisputeResolved:
		f.Dispute, f.Outcome, f.Why, f.Reference = e.Dispute, e.Outcome, cmp.Or(e.Reason, e.Why), e.FollowUp
		if e.Recovered != nil {
			f.Recovered = *e.Recovered
		}
		if e.RestOwed && e.FollowUp != "" {
			f.Kind = restOwed
		}
	default:
		f = factsOfSMS(e)
	}
	f.Type, _ = domain.EventName(e)
	f.Actor = actor
	return f
}

// restOwed is the Kind of an outcome whose follow-up has paid only a part.
const restOwed = "rest_owed"

func orderOf(t domain.PayoutTerms) string {
	if t.OrderNo == "" && t.Order != nil {
		return t.Order.ID
	}
	return t.OrderNo
}

func factsOfSMS(e domain.Event) (f Facts) {
	switch e := e.(type) {
	case domain.SMSChallengeIssued:
		f.Send, f.Expires, f.First = e.Send, e.ExpiresAt, e.First
		if e.Total != nil {
			f.Together, f.Money = 1+len(domain.Each(e.Others)), *e.Total
		}
	case domain.SMSSent:
		f.Send, f.Provider = e.Send, e.Provider
	case domain.SMSSendFailed:
		f.Send, f.Provider, f.Why, f.Retry = e.Send, e.Provider, e.Why, e.RetryAt
	case domain.SMSDelivered:
		f.Send, f.Provider = e.Send, e.Provider
	case domain.SMSNotDelivered:
		f.Send, f.Provider, f.Why = e.Send, e.Provider, e.Why
	case domain.SMSAttempted:
		f.Attempt = e.Attempt
	case domain.SMSConfirmed:
		f.Attempt = e.Attempt
	case domain.SMSCoverOpened:
		f.Money, f.Reference, f.Expires = e.Total, e.Challenge, e.ExpiresAt
	case domain.SMSChallengeLocked:
		f.Tries = e.Tries
	default:
		return factsOfMerchant(e)
	}
	return f
}

func factsOfMerchant(e domain.Event) (f Facts) {
	switch e := e.(type) {
	case domain.MerchantRegistered:
		f.Name, f.Reference = e.Name, e.Policy
	case domain.MerchantProfileChanged:
		f.Name = e.Name
	case domain.MerchantInvited:
		f.Why = e.Why
	case domain.MerchantSuspended:
		f.Why = e.Why
	case domain.MerchantReinstated:
		f.Why = e.Why
	case domain.CustomerMarked:
		f.Reference = e.OrderNo
	case domain.CustomerUnmarked:
		f.Reference = e.OrderNo
	case domain.OrderUploadsSet:
		if !e.Allowed {
			f.Outcome = "off"
		}
	case domain.OrdersChanged:
		f.Reference, f.Name = e.Upload, strings.Join(e.AccountsReplaced.Orders, ", ")
		if e.AccountsReplaced.Count > len(e.AccountsReplaced.Orders) {
			f.Name += ", …"
		}
	case domain.WebhookAdded:
		f.Name = e.Host
	case domain.WebhookChanged:
		f.Name = e.Host
	case domain.WebhookRemoved:
		f.Name = e.Host
	case domain.AccessChanged:
		f.Name = string(e.Action)
	case domain.ReconciliationDecided:
		f.Why = e.Why
	case domain.PersonalDataExported:
		f.Name, f.Why = e.What, e.Why
	case domain.PolicyPublished:
		f.Name, f.Version = e.Name, strconv.Itoa(e.Version)
	case domain.PolicyAdopted:
		f.Name, f.Version = e.Name, strconv.Itoa(e.Version)
	case domain.AgreementAccepted:
		f.Version = e.Version
	case domain.ServiceSuspended:
		f.Why = e.Why
	case domain.ServiceClosed:
		f.Why = e.Why
	case domain.AgentAdded:
		f.Account = e.Agent.ID
	case domain.AgentAutomated:
		f.Account, f.Name = e.Agent, e.Approver
	case domain.AgentRemoved:
		f.Account = e.Agent
	case domain.PermissionsGranted:
		f.Account, f.Permissions = e.Agent, e.Permissions
	case domain.OwnerChanged:
		f.Account, f.Name = e.Owner, e.Former
	case domain.PhoneChanged:
		f.Account = e.Account
	case domain.QuotaSet:
		f.Account = e.Agent
		f.Quota = domain.Quota{
			Enabled: true, PerPayout: e.PerPayout, DailyAmount: e.DailyAmount, DailyCount: e.DailyCount, MonthlyAmount: e.MonthlyAmount,
		}
	case domain.QuotaEnabled:
		f.Account = e.Agent
	case domain.QuotaDisabled:
		f.Account = e.Agent
	case domain.QuotaRemoved:
		f.Account = e.Agent
	case domain.SMSCoverSet:
		f.Money, f.Minutes = e.Total, e.Minutes
	case domain.SMSExemptionSet:
		f.Money = e.Max
		if e.TypedAccounts {
			f.Outcome = "typed"
		}
	default:
		return factsOfBooks(e)
	}
	return f
}

func factsOfBooks(e domain.Event) (f Facts) {
	switch e := e.(type) {
	case domain.WalletCredited:
		f.Money, f.Reference = e.Money, e.Reference
	case domain.WalletDebited:
		f.Money, f.Reference = e.Money, e.Reference
	case domain.WalletAdjusted:
		f.Money, f.Reference, f.Kind = e.Money, e.Reference, e.Category
		if e.Reverses != "" {
			f.Kind = e.Reverses + "_reversal"
		}
	case domain.TopUpReversed:
		f.Money, f.Reference, f.Why = e.Money, e.Reference, e.Why
	case domain.ArrearsRecorded:
		f.Money, f.Reference = e.Money, e.Reference
	case domain.ArrearsCleared:
		f.Reference = e.Reference
	case domain.RefundObserved:
		f.Money, f.Order, f.Reference = e.Money, e.OrderNo, e.Reference
	case domain.RefundCorrected:
		f.Money, f.Refunded, f.Order, f.Reference = e.Money, e.Previous, e.OrderNo, e.Reference
	case domain.PaidElsewhereRecorded:
		f.Money, f.Order, f.Reference, f.Why = e.Money, e.OrderNo, e.Number, e.Note
	case domain.PaidElsewhereSourceChanged:
		f.Money, f.Order, f.Reference = e.Money, e.OrderNo, e.Number
	case domain.PaidElsewhereWithdrawn:
		f.Money, f.Order, f.Reference = e.Money, e.OrderNo, e.Number
	case domain.RefundReviewed:
		f.Money, f.Order = e.Refunded, e.OrderNo
	case domain.DuplicateSuspected:
		f.Order, f.Reference = e.OrderNo, e.Reference
		f.Refunded, f.Compensated, f.Over = e.Refunded, e.Compensated, e.Over
	case domain.FindingRaised:
		f.Finding, f.About, f.Why = e.Finding, e.About, e.Why
	case domain.FindingClosed:
		f.Finding, f.Why = e.Finding, e.Why
	case domain.PersonalDataRevealed:
		f.Why = e.Why
	case domain.PersonalDataErased:
		f.Why = e.Why
	case domain.StatementImported:
		f.Statement, f.Rail, f.Lines, f.Resolved, f.Breaks = e.Statement, e.Rail, e.Lines, e.Resolved, e.Breaks
	case domain.StatementWithdrawn:
		f.Statement, f.Why = e.Statement, e.Why
	case domain.BreakOpened:
		f.Break, f.Kind, f.Statement, f.Rail, f.Reference = e.Break, e.Kind, e.Statement, e.Rail, e.Reference
		f.Money, f.State, f.Theirs, f.Outcome, f.About = e.Ours, e.State, e.Theirs, e.Outcome, cmp.Or(e.Fields, e.Other)
	case domain.BreakClosed:
		f.Break, f.Resolution, f.Why = e.Break, e.Resolution, e.Note
	case domain.StatementSealed:
		f.Day, f.Revision, f.Available, f.Money = e.Day, e.Revision, e.Available, e.Held
	}
	return f
}
