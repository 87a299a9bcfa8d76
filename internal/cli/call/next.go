package call

import (
	"context"
	"slices"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/problem"
)

// next adds what somebody who did this usually types next. p is the payout that it was about,
// if there is one; credited says that the wallet had money once.
func (s *Session) next(ctx context.Context, ans *answer, p *Progress, events []domain.Event, credited bool) error {
	add := func(parts ...string) { ans.Next = append(ans.Next, s.Call.Hint(parts...)) }
	if len(events) == 0 {
		return nil
	}
	switch e := events[len(events)-1].(type) {
	case domain.PolicyPublished:
		if e.Version == 1 && !s.Call.NamesOne() { // else the policy is that merchant's own
			s.Call.Merchant = ""
			add("merchant register ID --policy", problem.Quoted(e.Name), "--name NAME --phone NUMBER --mode MODE --self-after-sales --wallet-open")
		}
		return nil
	case domain.MerchantRegistered, domain.MerchantInvited, domain.MerchantProfileChanged:
		if s.Profile != nil && s.Profile.Service.State == "none" {
			s.Call.Merchant = s.ThisMerchant.ID()
			add("service open --agreement VERSION")
		}
		return nil
	case domain.ServiceOpened:
		if !credited {
			add("wallet credit AMOUNT --reference NUMBER")
		}
		if s.Profile != nil && s.Profile.Agents == 0 {
			add("agent add ID --phone NUMBER")
		}
		return nil
	case domain.AgentAdded:
		add("agent grant", problem.Quoted(e.Agent.ID))
		return nil
	case domain.PermissionsGranted:
		all, err := s.ThisMerchant.Agents(ctx)
		if slices.ContainsFunc(all.Agents, func(a types.Agent) bool { return a.ID == e.Agent && a.Quota == "none" && len(a.Permissions) > 0 }) {
			add("quota set", problem.Quoted(e.Agent), "--suggested")
		}
		return err
	case domain.QuotaSet, domain.QuotaEnabled:
		add("request --as agent/ID --order NUMBER --amount AMOUNT --reason shipping")
		return nil
	case domain.ArrearsRecorded:
		add("wallet arrears clear --reference NUMBER")
		return nil
	}
	if p == nil {
		return nil
	}
	switch {
	case p.revoked && (p.unclaimed || ans.answers(domain.RevokeClaimLink{})):
		add("payouts link", p.no, "--reissue")
	case p.state == domain.AwaitingSMS && p.unsent: // the trouble says what helps
	case p.state == domain.AwaitingSMS:
		if s.Own && p.shown {
			add("inbox")
		}
		add("confirm", p.no, "CODE")
	case p.state == domain.AwaitingApproval:
		if p.by.Role == domain.RoleOwner && s.Own {
			add("approve", p.no, "--as platform")
		} else {
			add("approve", p.no)
		}
	case p.unclaimed, ans.answers(domain.ReissueClaimLink{}):
		add("payouts link", p.no)
	case p.state == domain.Authorized && p.heldBack && s.owes():
		add("wallet arrears show")
	case p.state == domain.Authorized && p.heldBack && s.Profile != nil && s.Profile.Service.SuspendedByPlatform:
		add("merchant reinstate")
	case p.state == domain.Authorized && p.heldBack:
		add("service resume")
	default:
		add("payouts show", p.no)
	}
	if _, differs := events[len(events)-1].(domain.BreakOpened); differs { // the rail or its statement says otherwise
		add("breaks ls")
	}
	return nil
}
