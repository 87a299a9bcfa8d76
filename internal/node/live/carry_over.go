package live

import (
	"bytes"
	"context"
	"fmt"
	"slices"

	"github.com/google/uuid"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/cluster/logcopy"
	"github.com/amends-ledger/amends/internal/orders/orderno"
)

// carriesOver reports whether a sandbox's event is also true of the live ledger. Every event type is listed.
func carriesOver(e domain.Event) (bool, error) {
	switch e := e.(type) {
	case domain.PolicyPublished, domain.PolicyAdopted, domain.NewerReleaseRequired,
		domain.MerchantRegistered, domain.MerchantProfileChanged, domain.MerchantInvited, domain.MerchantSuspended, domain.MerchantReinstated,
		domain.AgreementAccepted, domain.ServiceOpened, domain.ServiceSuspended, domain.ServiceResumed, domain.ServiceClosed,
		domain.AgentAdded, domain.AgentAutomated, domain.PermissionsGranted, domain.AgentRemoved, domain.PhoneChanged, domain.OwnerChanged, domain.AccessChanged,
		domain.QuotaSet, domain.QuotaEnabled, domain.QuotaDisabled, domain.QuotaRemoved, domain.SMSExemptionSet, domain.SMSCoverSet,
		domain.WebhookAdded, domain.WebhookChanged, domain.WebhookRemoved, domain.OrderUploadsSet, domain.SMSWentLive, domain.PersonalDataErased,
		domain.CustomerMarked, domain.CustomerUnmarked:
		return true, nil
	case domain.OrdersChanged:
		listed := e.AccountsAdded.Orders
		return len(listed) != e.Added || e.Replaced > 0 || slices.ContainsFunc(listed, func(no string) bool { return !orderno.IsSample(no) }), nil
	case domain.RefundObserved: // a real order's refund limits its payouts
		return !orderno.IsSample(e.OrderNo), nil
	case domain.PaidElsewhereRecorded: // it was paid, whether the ledger is a sandbox or not
		return !orderno.IsSample(e.OrderNo), nil
	case domain.PaidElsewhereSourceChanged:
		return !orderno.IsSample(e.OrderNo), nil
	case domain.PaidElsewhereWithdrawn:
		return !orderno.IsSample(e.OrderNo), nil
	case domain.RefundCorrected:
		return !orderno.IsSample(e.OrderNo), nil
	case domain.EpochStarted, domain.RailWentLive, domain.RecoveryStarted, domain.RecoveryEnded, domain.LostPayoutAssigned, domain.LostOrderAwaited,
		domain.LostOrderNamed, domain.SandboxReplaced:
		return false, nil // the history of the sandbox's log
	case domain.SMSChallengeIssued, domain.SMSSent, domain.SMSSendFailed, domain.SMSAttempted, domain.SMSCoverOpened, domain.SMSConfirmed,
		domain.SMSChallengeLocked, domain.PhoneSendCounted, domain.PhoneSendUncounted, domain.ClaimOpened, domain.PayoutClaimed, domain.ClaimAccepted,
		domain.ClaimLinkIssued, domain.ClaimLinksRenumbered, domain.GapRecorded, domain.GapChecked, domain.ClaimLinkRevoked, domain.ClaimLinkOpened, domain.ClaimLinkShown, domain.SMSDelivered,
		domain.SMSNotDelivered:
		return false, nil // codes and links
	case domain.WalletCredited, domain.TopUpReversed, domain.WalletAdjusted, domain.ArrearsRecorded, domain.ArrearsCleared,
		domain.StatementImported, domain.BreakOpened, domain.BreakClosed, domain.StatementSealed, domain.TimeCorrected, domain.ReturnAwaited,
		domain.ReturnNoted, domain.StatementWithdrawn:
		return false, nil // simulated money and its reconciliation
	case domain.ReconciliationDecided, domain.PersonalDataExported, domain.PayoutRefused, domain.NothingChanged, domain.CommandRefused, domain.PayoutRequested, domain.PayoutAuthorized,
		domain.PayoutHeldBack, domain.PayoutSubmitted, domain.PayoutOutcomeUnknown,
		domain.ApprovalRequested, domain.PayoutReviewed, domain.CustomerInformed, domain.PayoutApproved, domain.DuplicateSuspected, domain.RefundReviewed,
		domain.DisputeJoined, domain.DisputeOpened, domain.DisputeReminded, domain.DisputeReplied, domain.DisputeSettled, domain.FindingRaised,
		domain.FindingClosed, domain.PersonalDataRevealed, domain.PayeeAsked, domain.TransferRejected, domain.FileAttached, domain.ReceiptRequested,
		domain.ReceiptUnavailable, domain.PayoutReplaced, domain.UnpaidClosed, domain.PayoutReminded, domain.TransferRefused, domain.TransferRetried,
		domain.DeliveryChanged:
		return false, nil // simulated payouts, and what was done about them
	}
	if domain.EffectOf(e).Is(domain.EffectAny) {
		return false, nil // the end of a simulated payout, or its money
	}
	return false, fmt.Errorf("event %s does not state whether it carries over on going live", domain.TypeName(e))
}

// copySetUp copies the events that carry over into an empty log, with their authors and times.
func copySetUp(ctx context.Context, from, to eventstore.Store) error {
	var command, batch []eventstore.Recorded
	revisions := map[string]int64{}
	endCommand := func(last bool) error {
		kept, err := setUpOf(command)
		if err != nil {
			return err
		}
		for _, e := range kept {
			e.Revision = revisions[e.Stream]
			revisions[e.Stream]++
			batch = append(batch, e)
		}
		if command = nil; len(batch) == 0 || len(batch) < logcopy.BatchEvents && !last {
			return nil
		}
		err, batch = logcopy.Import(ctx, to, batch), nil
		return err
	}
	for e, err := range from.ReadAll(ctx, 0, eventstore.Filter{}, 0) {
		if err == nil && domain.FirstOfCommand(e.Meta) {
			err = endCommand(false)
		}
		if err != nil {
			return err
		}
		e.Data, e.Meta = bytes.Clone(e.Data), bytes.Clone(e.Meta) // the store reuses them
		command = append(command, e)
	}
	return endCommand(true)
}

// setUpOf returns those of a command's events that carry over. If that is only some, such as the
// policy that a payout adopted, they become a command of their own, which frees the original's key.
func setUpOf(command []eventstore.Recorded) (kept []eventstore.Recorded, err error) {
	for _, rec := range command {
		e, err := domain.Decode(rec.Type, rec.Version, rec.Data)
		if err != nil {
			return nil, err
		}
		if carries, err := carriesOver(e); err != nil {
			return nil, err
		} else if carries {
			kept = append(kept, rec)
		}
	}
	if len(kept) == 0 || len(kept) == len(command) {
		return kept, nil
	}
	meta, _, err := domain.DecodeMeta(command[0].Meta)
	if err != nil {
		return nil, err
	}
	meta.Key, meta.Fingerprint = fmt.Sprint("sandbox:", command[0].Position), ""
	meta.ID = uuid.NewSHA1(uuid.NameSpaceOID, []byte(meta.Key))
	for n := range kept {
		kept[n].ID = meta.EventID(n)
		if kept[n].Meta, err = domain.AppendMeta(nil, &meta, n, len(kept)); err != nil {
			return nil, err
		}
	}
	return kept, nil
}
