package payouts

import (
	"context"
	"errors"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/text/explain"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/wallet"
)

// administrator is domain.PayoutTerms.Administrator, where the merchant's policy reads it.
func (s *Handlers) administrator(ctx context.Context, c *route.Call) (string, error) {
	if c.Actor.Role == domain.RoleAgent || !c.InLogin() {
		return "", nil
	}
	allowed, err := s.allowsSelfApproval(ctx, c)
	if err != nil || !allowed {
		return "", err
	}
	return s.ownerAdministrator(ctx, c)
}

// allowsSelfApproval reports whether the merchant's latest policy does for any owner.
func (s *Handlers) allowsSelfApproval(ctx context.Context, c *route.Call) (bool, error) {
	var name string
	if err := s.Ledger.View(ctx, c.Merchant, func(m *domain.Merchant) { name = m.Profile.Policy }); err != nil {
		return false, err
	}
	p, _ := s.Ledger.Policy(name)
	return p.Policy.AllowsSelfApproval(domain.AdministratorSole), nil
}

// ownerAdministrator is administrator under any policy.
func (s *Handlers) ownerAdministrator(ctx context.Context, c *route.Call) (string, error) {
	if !c.InLogin() || c.Actor.Role != domain.RoleOwner && c.Actor.Role != domain.RolePlatform {
		return "", nil
	}
	return s.Administrator(ctx, c, false, s.countMerchants)
}

// countMerchants reads a view, because on some stores a search of the log is too slow for every payout.
// It does search while the view is behind, since a rebuild must not stop payouts.
func (s *Handlers) countMerchants(ctx context.Context, limit int) (int, error) {
	err := s.WaitForTail(ctx, wallet.Name) // a merchant that was registered a moment ago counts
	if _, behind := errors.AsType[*projections.Lag](err); behind {
		return s.CountMerchants(ctx, limit)
	}
	if err != nil {
		return 0, err
	}
	page, err := wallet.Shops(ctx, s.Views, wallet.ShopFilter{}, projections.PageOptions{Limit: limit})
	if page.Next != "" { // a page may be shorter than the limit
		return limit, err
	}
	return len(page.Rows), err
}

// administratorAtCode is domain.ConfirmSMS.Administrator. It is looked up only if a code of the merchant
// can replace an approval. The owner may enter that code outside the session that requested it.
func (s *Handlers) administratorAtCode(ctx context.Context, c *route.Call) (*string, error) {
	if c.Actor.Role != domain.RoleOwner {
		return nil, nil
	}
	allowed, err := s.allowsSelfApproval(ctx, c)
	if err != nil || !allowed {
		return nil, err
	}
	current, err := s.Administrator(ctx, c, !c.InLogin(), s.countMerchants)
	return &current, err
}

// approver is the caller, as the domain needs to know an approver.
type approver struct {
	meta          domain.Meta
	administrator string
	latest        *domain.PolicyPublished // nil if none is published
}

func (s *Handlers) approverOf(ctx context.Context, c *route.Call) (a approver, err error) {
	var name string
	if err := s.Ledger.View(ctx, c.Merchant, func(m *domain.Merchant) { name = m.Profile.Policy }); err != nil {
		return a, err
	}
	if latest, ok := s.Ledger.Policy(name); ok {
		a.latest = &latest
	}
	a.meta = domain.Meta{Actor: c.Actor, Person: c.Principal.Person}
	a.administrator, err = s.ownerAdministrator(ctx, c)
	return a, err
}

func (a *approver) rights(m *domain.Merchant, p *domain.Payout) domain.ApprovalRights {
	return m.ApprovalRights(p, a.meta, a.administrator, a.latest)
}

// addRights says what the caller can do about a payout that awaits approval.
func (s *Handlers) addRights(ctx context.Context, c *route.Call, no string, w *types.Waiting) error {
	a, err := s.approverOf(ctx, c)
	if err != nil {
		return err
	}
	return s.Ledger.View(ctx, c.Merchant, func(m *domain.Merchant) {
		if p := m.Payouts[no]; p != nil {
			rights := a.rights(m, p)
			w.SelfApproval = rights.Own
			w.MayApprove = rights.Approve && c.May("approve-payout")
			w.MayReject = rights.Reject && c.May("reject-payout")
		}
	})
}

// withCaller adds what a confirmation or an approval needs to know of its caller.
func (s *Handlers) withCaller(ctx context.Context, c *route.Call, command domain.Command) (_ domain.Command, err error) {
	switch command := command.(type) {
	case domain.ConfirmSMS:
		command.Session = c.Session()
		command.Administrator, err = s.administratorAtCode(ctx, c)
		return command, err
	case domain.ApprovePayout:
		command.Administrator, err = s.ownerAdministrator(ctx, c)
		return command, err
	}
	return command, nil
}

// clearanceOf describes what is left to do for a payout; nil if it goes the ordinary way.
func clearanceOf(lang explain.Lang, about explain.Context, c domain.Clearance, afterCode []domain.Failure) *types.Clearance {
	if c.Cover == "" && c.Offer.Minutes == 0 && !c.Review && afterCode == nil {
		return nil
	}
	out := &types.Clearance{CoveredBy: c.Cover, Review: c.Review}
	if c.Offer.Minutes > 0 {
		out.Covers = &types.SMSCover{Total: *route.WireMoney(c.Offer.Total), Minutes: c.Offer.Minutes}
	}
	for _, f := range afterCode {
		if out.AfterCode = "approval"; c.Administrator != "" {
			out.AfterCode = "self_approval"
		}
		out.Over = append(out.Over, route.Failure(lang, f, about))
	}
	return out
}

// clearanceIn is clearanceOf for the events of a request or of a new code.
func (s *Handlers) clearanceIn(ctx context.Context, call *route.Call, events []domain.Event) *types.Clearance {
	var c domain.Clearance
	var excess []domain.Failure
	about := explain.Context{Merchant: call.Merchant, HTTP: call.FromProgram()}
	for _, e := range events {
		switch e := e.(type) {
		case domain.PayoutRequested:
			c = domain.Clearance{Cover: e.Cover, Review: e.Review != "" || e.SameAmountAs != "" || e.SameExternalAs != "", Administrator: e.Administrator}
			if excess = domain.Each(e.Excess); excess != nil {
				about.Order, about.Zone = e.OrderNo, s.Zone(ctx, call.Merchant)
			}
		case domain.SMSChallengeIssued:
			if e.Cover != nil {
				c.Offer = *e.Cover
			}
		}
	}
	if call.Actor.Role == domain.RoleAgent {
		about.Agent = call.Actor.ID
	}
	return clearanceOf(call.Lang, about, c, excess)
}
