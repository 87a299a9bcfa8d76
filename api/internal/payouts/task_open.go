package payouts

import (
	"context"
	"strings"

	"github.com/amends-ledger/amends/api/internal/query"
	"github.com/amends-ledger/amends/api/internal/route"
	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/projections/records"
)

// ofOpenPayouts adds one task for each open payout that waits for somebody or whose customer is unpaid.
func (t *tasks) ofOpenPayouts(m *domain.Merchant) {
	t.open = map[string]bool{}
	held := len(m.HeldBackBy()) > 0
	for _, p := range m.Payouts { // what is open never leaves memory
		if !p.IsOpen() {
			continue
		}
		supervised := p.State == domain.AwaitingApproval && m.Supervises(domain.Actor{Role: t.role, ID: t.id}, p)
		responsible := t.own(m.Confirmer(p)) || t.role == domain.RoleOwner
		if t.role == domain.RoleAgent && !responsible && !supervised {
			continue
		}
		one := types.Task{
			PayoutNo: p.No, OrderNo: p.Order, By: p.By.String(), Status: string(p.State), Unpaid: p.IsUnpaid(t.now),
			Since: route.OptionalTime(p.RequestedAt), Until: route.OptionalTime(p.Deadline),
		}
		overdue := one.Unpaid && !t.now.Before(p.ConfirmBy)
		switch {
		case p.State == domain.AwaitingApproval:
			one.Kind, one.Yours = "approval", t.may("approve-payout") && t.approver.rights(m, p).Approve
			one.Blocked = held && (p.Claim == nil || p.Claim.Rail == "") || requesterRemoved(m, p)
			claimed := p.Claim != nil && p.Claim.Rail != ""
			one.ApprovalPays = m.ApprovalPays(p) || claimed
			one.Over, one.Figures = domain.Several(excessOf(t.lang, t.about, p)), p.Figures()
			one.AdditionalTo = p.AdditionalTo
		case p.State == domain.AwaitingSMS, p.State == domain.Requested:
			one.Kind, one.Yours = "code", responsible
		case p.AwaitsClaim() && p.Claim.Revoked:
			one.Kind, one.Detail, one.Yours = "claim", "revoked", t.may("reissue-claim-link")
		case p.AwaitsClaim():
			one.Kind, one.Yours = "claim", responsible && t.seesClaimLink(p)
		case p.State == domain.Authorized && held:
			one.Kind = "held_back"
		case p.State == domain.Submitted && p.Confirming && !overdue:
			one.Kind, one.Until = "customer", route.OptionalTime(p.ConfirmBy)
			one.Yours = responsible && t.sendsConfirmation(p)
		case p.WaitsAfterRefusal():
			a := p.AttemptsSoFar()
			one.ProviderError = query.ProviderError(records.ProviderError{Cause: a.Cause, Code: a.Code, Why: a.Why, Until: a.Until}, p.State)
			one.Kind, one.Detail, one.Until = "refused", a.Code, one.ProviderError.RetryUntil
			one.Yours = t.role == domain.RoleOwner || t.role == domain.RolePlatform // an agent cannot reach the provider
		case p.State == domain.Unknown:
			one.Kind, one.Yours, one.Until = "unknown", t.may("resolve-payout"), nil
		case one.Unpaid:
			one.Kind, one.Until = "pending", nil
		default:
			continue
		}
		if one.Unpaid && responsible {
			one.Yours = true
		}
		one.Money = route.WireMoney(p.Money)
		t.all = append(t.all, one)
		t.open[p.No] = true
	}
}

// linksToStaff reads the merchant's latest policy, because showing a link adopts it.
func (s *Handlers) linksToStaff(ctx context.Context, c *route.Call) (bool, error) {
	var name string
	if err := s.View(ctx, c, func(m *domain.Merchant) { name = m.Profile.Policy }); err != nil {
		return false, err
	}
	latest, _ := s.Ledger.Policy(name) // outside the view, since it may read the log
	return latest.Policy.ClaimLinksToStaff, nil
}

// seesClaimLink reports whether a caller who is responsible for a payout can see its claim link.
// The approver of an automated agent cannot.
func (t *tasks) seesClaimLink(p *domain.Payout) bool {
	works := p.Claim != nil && p.Claim.Link > 0 && !p.Claim.Revoked
	return works && t.linksToStaff && (t.role == domain.RoleOwner || t.own(p.By))
}

// sendsConfirmation reports whether staff must send the link at which the customer confirms a
// transfer: the provider's own page, or the payout's claim page.
func (t *tasks) sendsConfirmation(p *domain.Payout) bool {
	return strings.HasPrefix(p.Asked, "https://") || t.seesClaimLink(p)
}
