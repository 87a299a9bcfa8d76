package todo

import (
	"context"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/payout"
	"github.com/amends-ledger/amends/internal/payout/raildispatch"
	"github.com/amends-ledger/amends/internal/workflow"
	"github.com/amends-ledger/amends/projections/records"
)

// ofOpenPayouts adds one task for each open payout that waits for somebody or whose customer is unpaid.
func (t *tasks) ofOpenPayouts(m *domain.Merchant) {
	t.listed, t.resends = map[string]bool{}, map[string]string{}
	held := len(m.HeldBackBy()) > 0
	for _, p := range m.Payouts { // what is open never leaves memory
		if !p.IsOpen() {
			continue
		}
		supervised := p.State == domain.AwaitingApproval && m.Supervises(domain.Actor{Role: t.Actor.Role, ID: t.Actor.ID}, p)
		responsible := t.own(m.Confirmer(p)) || t.isOwner()
		if t.isAgent() && !responsible && !supervised {
			continue
		}
		one := types.Task{
			PayoutNo: p.No, OrderNo: p.Order, By: p.By.String(), Status: string(p.State), Unpaid: p.IsUnpaid(t.now),
			Since: workflow.OptionalTime(p.RequestedAt), Until: workflow.OptionalTime(p.Deadline),
		}
		overdue := one.Unpaid && !t.now.Before(p.ConfirmBy)
		awaited := raildispatch.Awaited(m, p)
		switch {
		case p.State == domain.AwaitingApproval:
			one.Kind, one.Yours = Approval, t.May("approve-payout") && t.Rights(m, p).Approve
			one.Blocked = held && (p.Claim == nil || p.Claim.Rail == "") || payout.RequesterRemoved(m, p)
			claimed := p.Claim != nil && p.Claim.Rail != ""
			one.ApprovalPays = m.ApprovalPays(p) || claimed
			one.Over, one.Figures = domain.Several(t.Excess(p)), p.Figures()
			one.AdditionalTo, one.Upheld = p.AdditionalTo, p.Basis != nil && p.Basis.Upheld != ""
			for _, other := range domain.Each(p.Promise) {
				t.resends[other] = p.No
			}
		case p.State == domain.AwaitingSMS, p.State == domain.Requested:
			one.Kind, one.Yours = Code, responsible
		case p.AwaitsClaim() && p.Claim.Revoked:
			one.Kind, one.Detail, one.Yours = Claim, "revoked", t.May("reissue-claim-link")
		case p.AwaitsClaim():
			one.Kind, one.Yours = Claim, t.seesClaimLink(p)
		case p.State == domain.Authorized && held:
			one.Kind = HeldBack
		case awaited != nil:
			one.Kind, one.Replaces = Replacement, awaited.No
		case p.State == domain.Submitted && p.Confirming && !overdue:
			one.Kind, one.Until = Customer, workflow.OptionalTime(p.ConfirmBy)
			one.Yours = responsible && t.sendsConfirmation(p)
			if p.Promise != nil {
				t.confirming = append(t.confirming, p.No)
			}
		case p.WaitsAfterRefusal():
			a := p.AttemptsSoFar()
			one.ProviderError = payout.ProviderError(records.ProviderError{Cause: a.Cause, Code: a.Code, Why: a.Why, Until: a.Until}, p.State)
			one.Kind, one.Detail, one.Until = Refused, a.Code, one.ProviderError.RetryUntil
			one.Yours = t.isOwner() || t.Actor.Role == domain.RolePlatform // an agent cannot reach the provider
		case p.State == domain.Unknown:
			one.Kind, one.Yours, one.Until = Unknown, t.May("resolve-payout"), nil
		case one.Unpaid:
			one.Kind, one.Until = Pending, nil
		default:
			continue
		}
		if one.Kind == Approval || one.Kind == Code {
			one.RequesterRemoved = payout.RequesterRemoved(m, p)
		}
		if one.Unpaid && responsible {
			one.Yours = true
		}
		one.Money = workflow.WireMoney(p.Money)
		t.all = append(t.all, one)
		t.listed[p.No] = true
	}
}

// dropNeedlessConfirmations keeps staff from asking a customer to confirm who has been paid by another
// payout of the promise. That one has ended, so ofOpenPayouts may not have it in memory.
func (s *Lister) dropNeedlessConfirmations(ctx context.Context, t *tasks) error {
	if t.confirming == nil {
		return nil
	}
	return s.Ledger.ViewPayouts(ctx, t.Merchant, t.confirming, func(m *domain.Merchant) {
		t.all = slices.DeleteFunc(t.all, func(task types.Task) bool {
			p := m.Payouts[task.PayoutNo]
			return task.Kind == Customer && p != nil && m.PaidByAnother(p)
		})
	})
}

// seesClaimLink reports whether a caller who is responsible for a payout can see its claim link.
// The approver of an automated agent cannot.
func (t *tasks) seesClaimLink(p *domain.Payout) bool {
	works := p.Claim != nil && p.Claim.Link > 0 && !p.Claim.Revoked
	return works && t.Policy != nil && t.Policy.Policy.ClaimLinksToStaff && (t.isOwner() || t.own(p.By))
}

// sendsConfirmation reports whether staff must send the link at which the customer confirms a
// transfer: the provider's own page, or the payout's claim page.
func (t *tasks) sendsConfirmation(p *domain.Payout) bool {
	return strings.HasPrefix(p.Asked, "https://") || t.seesClaimLink(p)
}
