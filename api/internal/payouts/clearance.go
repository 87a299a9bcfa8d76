package payouts

import (
	"context"
	"crypto/sha256"
	"encoding/hex"

	"github.com/amends-ledger/amends/api/internal/route"
	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/explain"
	"github.com/amends-ledger/amends/internal/workflow/users"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/wallet"
)

// sessionOf is domain.PayoutTerms.Session. An API token, which programs and people may share, has
// none, and neither has a platform that acts for somebody.
func sessionOf(c *route.Call) string {
	if c.Via != "" || !users.IsSession(c.Principal) {
		return ""
	}
	sum := sha256.Sum256([]byte("amends/1 session " + c.Principal.TokenID))
	return hex.EncodeToString(sum[:12])
}

// administrator is domain.PayoutTerms.Administrator, where the merchant's policy reads it.
func (s *Handlers) administrator(ctx context.Context, c *route.Call) (string, error) {
	if c.Actor.Role == domain.RoleAgent || sessionOf(c) == "" {
		return "", nil
	}
	var name string
	if err := s.Ledger.View(ctx, c.Merchant, func(m *domain.Merchant) { name = m.Profile.Policy }); err != nil {
		return "", err
	}
	if p, _ := s.Ledger.Policy(name); !p.Policy.AllowsSelfApproval(domain.AdministratorSole) {
		return "", nil
	}
	return s.ownerAdministrator(ctx, c)
}

// ownerAdministrator is administrator under any policy.
func (s *Handlers) ownerAdministrator(ctx context.Context, c *route.Call) (string, error) {
	if sessionOf(c) == "" {
		return "", nil
	}
	if both, err := s.Administers(ctx, c); err != nil || !both {
		return "", err
	}
	if err := s.WaitForTail(ctx, wallet.Name); err != nil { // a merchant that was registered a moment ago counts
		return "", err
	}
	page, err := wallet.Shops(ctx, s.Views, wallet.ShopFilter{}, projections.PageOptions{Limit: 2})
	if len(page.Rows) == 1 {
		return domain.AdministratorSole, err
	}
	return domain.AdministratorShared, err
}

// mayApproveOwn reports whether the caller may approve a payout that they requested as the owner.
func (s *Handlers) mayApproveOwn(ctx context.Context, c *route.Call, no string) (may bool, err error) {
	administrator, err := s.administrator(ctx, c)
	if err != nil || administrator == "" {
		return false, err
	}
	err = s.Ledger.View(ctx, c.Merchant, func(m *domain.Merchant) {
		may = m.Payouts[no] != nil && m.MayApproveOwn(m.Payouts[no], c.Actor, administrator)
	})
	return may, err
}

// withCaller adds what a confirmation or an approval needs to know of its caller.
func (s *Handlers) withCaller(ctx context.Context, c *route.Call, command domain.Command) (_ domain.Command, err error) {
	switch command := command.(type) {
	case domain.ConfirmSMS:
		command.Session = sessionOf(c)
		return command, nil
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
	about := explain.Context{Merchant: call.Merchant}
	for _, e := range events {
		switch e := e.(type) {
		case domain.PayoutRequested:
			c = domain.Clearance{Cover: e.Cover, Review: e.Review != "", Administrator: e.Administrator}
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
