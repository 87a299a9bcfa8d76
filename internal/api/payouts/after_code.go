package payouts

import (
	"cmp"
	"context"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/derive/promise"
	"github.com/amends-ledger/amends/internal/text/explain"
	"github.com/amends-ledger/amends/internal/workflow"
	"github.com/amends-ledger/amends/ledger"
)

// afterCodeTimeout keeps a slow order source from holding up the page on which a code expires.
const afterCodeTimeout = 3 * time.Second

// addAfterCode says what the right code would do now, which may differ from what it would have done at the
// request. If the dry run fails, the request's own answer stays.
func (s *Handlers) addAfterCode(ctx context.Context, c *route.Call, p *types.Payout) {
	w := p.Waiting
	isUsable := w.CodeUntil != nil && w.BlockedBy == nil && !w.RequesterRemoved
	if !isUsable || w.Payouts != nil { // a shared code promises nothing about one payout
		return
	}
	ctx, cancel := context.WithTimeout(ctx, afterCodeTimeout)
	defer cancel()
	requester := domain.ParseActor(p.RequestedBy)
	r := ledger.Request{Merchant: c.Merchant, Key: workflow.DryKey, Actor: domain.ParseActor(cmp.Or(w.Approver, p.RequestedBy))}
	if c.Actor.Role == domain.RoleOwner {
		r.Actor = c.Actor
	}
	var err error
	if r.Command, err = s.withCaller(ctx, c, domain.ConfirmSMS{Payout: p.PayoutNo}); err != nil {
		return
	}
	events, err := s.Ledger.TryRightCode(ctx, r)
	if err != nil || events == nil {
		return
	}
	about := explain.Context{Merchant: c.Merchant, Payout: p.PayoutNo, Order: p.OrderNo, Zone: s.messageZone(ctx, c.Merchant), HTTP: c.FromProgram()}
	if requester.Role == domain.RoleAgent {
		about.Agent = requester.ID
	}
	describe := func(all []domain.Failure) (described []types.Failure) {
		for _, f := range all {
			described = append(described, route.Failure(c.Lang, f, about))
		}
		return described
	}
	now := *cmp.Or(w.Clearance, &types.Clearance{})
	now.AfterCode, now.Over = "", nil
	for _, e := range events {
		switch e := e.(type) {
		case domain.ApprovalRequested:
			now.AfterCode, now.Over = "approval", describe(e.Excess)
		case domain.PayoutApproved:
			now.AfterCode, now.Over = "self_approval", describe(e.Excess)
		case domain.CommandRefused:
			about.Command = e.Command
			w.BlockedBy = describe(promise.Obstacles(e.Failures)) // a spent code must not hide the button for a new one
			return
		}
	}
	if w.Clearance != nil || now.AfterCode != "" {
		w.Clearance = &now
	}
}
