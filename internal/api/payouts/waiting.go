package payouts

import (
	"context"
	"slices"
	"strconv"
	"sync"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/payout"
	"github.com/amends-ledger/amends/internal/payout/raildispatch"
	"github.com/amends-ledger/amends/internal/privacy/vault"
	"github.com/amends-ledger/amends/internal/text/explain"
	"github.com/amends-ledger/amends/internal/text/smscause"
	messages "github.com/amends-ledger/amends/internal/text/texts"
	"github.com/amends-ledger/amends/internal/workflow"
	"github.com/amends-ledger/amends/ledger"
)

// waiting tells what a payout waits for from somebody; nil if for nothing. It is by the
// merchant's stream, and so may be newer than the record around it.
func (s *Handlers) waiting(ctx context.Context, c *route.Call, no string) (out *types.Waiting, err error) {
	var phone, order string
	sharesPromise := false
	var issued domain.SMSChallengeIssued
	var lost explain.Facts   // why its text is not on the phone
	var spent domain.Failure // why its code counts no more
	about := explain.Context{Merchant: c.Merchant, Payout: no, Zone: s.messageZone(ctx, c.Merchant), HTTP: c.FromProgram()}
	mayWait := func(m *domain.Merchant) bool {
		p := m.Payouts[no]
		return p != nil && (p.Confirming || p.State != domain.Submitted && p.State != domain.Paid)
	}
	err = s.Ledger.ViewIf(ctx, c.Merchant, mayWait, func(m *domain.Merchant) {
		p := m.Payouts[no] // what waits never leaves memory
		if p == nil {
			return
		}
		order, sharesPromise = p.Order, p.Promise != nil
		ofRequest := aboutRequest(about, p)
		switch p.State {
		case domain.AwaitingApproval:
			out = &types.Waiting{For: "approval", Approver: approverOf(m, p), Until: route.OptionalTime(p.Deadline), OtherCustomers: otherCustomers(m, p, s.Clock.Now())}
			noteBlocked(out, m, p, c.Lang, about)
			out.ApprovalPays, out.CountsAsOwners = m.ApprovalPays(p), p.By.Role == domain.RoleAgent && m.CountsAsOwners(p)
			out.NeedsPlatform = p.NeedsPlatform()
			out.Over, out.Figures = excessOf(c.Lang, about, p), p.Figures()
		case domain.Authorized:
			if p.AwaitsClaim() {
				out = &types.Waiting{For: "claim", Until: route.OptionalTime(p.Deadline)}
			}
		case domain.Submitted, domain.Unknown:
			if p.Confirming {
				out = &types.Waiting{For: "customer", Link: p.Asked, Until: route.OptionalTime(p.ConfirmBy)}
			}
		case domain.AwaitingSMS, domain.Requested:
			out = &types.Waiting{For: "code", Approver: approverOf(m, p), Until: route.OptionalTime(p.Deadline)}
			noteBlocked(out, m, p, c.Lang, about)
			var cleared domain.Clearance
			if p.Clearance != nil {
				cleared = *p.Clearance
			}
			if cleared.Session != c.Session() {
				cleared.Offer = domain.CoverLimit{}
			}
			out.Clearance = clearanceOf(c.Lang, ofRequest, cleared, p.Excess)
			if p.State == domain.Requested {
				return // its code was refused: it has to be asked for
			}
			k := p.Challenge
			out.CodeUntil, out.Digits, phone = route.OptionalTime(k.ExpiresAt), k.Digits, k.Phone
			all, changed := m.Sharing(p)
			first := k // that of the first payout counts the tries
			if len(all) > 0 {
				first = all[0].Challenge
			}
			switch {
			case changed != "" || slices.ContainsFunc(all, m.CodePhoneChanged):
				spent = domain.Failure{Rule: domain.RuleSMSVoid, Name: changed}
			case first.Locked:
				tries := strconv.Itoa(first.Tries)
				spent = domain.Failure{Rule: domain.RuleSMSLocked, Unit: domain.UnitTries, Limit: tries, Used: tries}
			case s.Clock.Now().After(k.ExpiresAt):
				spent = domain.Failure{Rule: domain.RuleSMSExpired}
			}
			for _, other := range all {
				if len(all) > 1 {
					out.Payouts = append(out.Payouts, other.No)
				}
			}
			switch {
			case k.Lost != "":
				lost = explain.Facts{Type: domain.TypeName(domain.SMSNotDelivered{}), Send: k.Send, Why: k.Lost}
			case k.SendFailed && !k.Sent:
				lost = explain.Facts{Type: domain.TypeName(domain.SMSSendFailed{}), Send: k.Send}
				if k.RetryAt.IsZero() { // the provider's reason, not the policy's limit
					lost.Why = k.SendError
				}
			}
			if !k.Sent && len(all) > 0 {
				issued = domain.SMSChallengeIssued{Payout: all[0].No, Challenge: k.ID, Phone: k.Phone}
			}
		}
	})
	if err == nil && out != nil && out.For == "customer" && sharesPromise {
		err = s.Ledger.ViewPayouts(ctx, c.Merchant, []string{no}, func(m *domain.Merchant) {
			if p := m.Payouts[no]; p == nil || m.PaidByAnother(p) { // confirming would pay twice
				out = nil
			}
		})
	}
	if err != nil || out == nil {
		return nil, err
	}
	if issued.Challenge != "" && spent.Rule != domain.RuleSMSVoid {
		out.Unsent = s.unsent(ctx, c, c.Merchant, issued) // it says most: when the next one can go out
	}
	if spent.Rule != "" || out.Unsent != nil {
		out.CodeUntil = nil
	}
	switch {
	case out.Unsent != nil:
	case spent.Rule != "" && (lost.Type == "" || spent.Rule != domain.RuleSMSExpired):
		words := explain.Failure(c.Lang, spent, about)
		out.Unsent = &types.Unsent{Code: string(spent.Rule), Detail: words.What, Hint: words.Try}
	case lost.Type != "":
		resend := explain.Failure(c.Lang, domain.Failure{Rule: domain.RuleSMSExpired}, about).Try
		out.Unsent = &types.Unsent{
			Code:   map[string]string{domain.TypeName(domain.SMSNotDelivered{}): "SMS_NOT_DELIVERED", domain.TypeName(domain.SMSSendFailed{}): "SMS_NOT_SENT"}[lost.Type],
			Detail: explain.Step(c.Lang, lost, about.Zone), Hint: smscause.Advice(messages.In(string(c.Lang)), lost.Why, resend),
		}
	}
	if out.For == "code" || out.For == "approval" {
		out.RefundOpen = s.refundOpenNow(ctx, c.Merchant, order)
	}
	if out.For == "approval" { // it has no phone
		out.StatedOrder, err = s.statedOrder(ctx, c.Merchant, order, no)
		return out, err
	}
	out.Phone, err = s.Privacy.Masked(ctx, c.Merchant, vault.Phone, phone)
	return out, err
}

// statedOrder returns types.Waiting.StatedOrder.
func (s *Handlers) statedOrder(ctx context.Context, merchant, orderNo, payoutNo string) (*types.StatedOrder, error) {
	facts, stricter := s.Preparer.OrderOfWaiting(ctx, merchant, orderNo, payoutNo)
	if !stricter {
		return nil, nil
	}
	cost, err := s.Preparer.Purchases.Cost(ctx, merchant, orderNo, facts)
	if err != nil {
		return nil, err
	}
	of := func(minor int64) types.Money { return route.Money(minor, string(cost.Currency)) }
	return &types.StatedOrder{Paid: of(cost.Paid), Refunded: of(cost.Refunded), Remaining: types.Sum(of(cost.Remaining()))}, nil
}

// aboutRequest adds a payout and its request to the context of messages.
func aboutRequest(about explain.Context, p *domain.Payout) explain.Context {
	about.Payout, about.Order = p.No, p.Order
	if p.By.Role == domain.RoleAgent {
		about.Agent = p.By.ID
	}
	return about
}

// excessOf describes the limits and risks that approving a payout accepts.
func excessOf(lang explain.Lang, about explain.Context, p *domain.Payout) (over []types.Failure) {
	for _, f := range p.Excess {
		over = append(over, route.Failure(lang, f, aboutRequest(about, p)))
	}
	return over
}

// noteBlocked adds what would refuse the confirmation of an unconfirmed payout, whatever the code.
func noteBlocked(w *types.Waiting, m *domain.Merchant, p *domain.Payout, lang explain.Lang, about explain.Context) {
	for _, f := range m.HeldBackBy() {
		w.BlockedBy = append(w.BlockedBy, route.Failure(lang, f, about))
	}
	w.RequesterRemoved = payout.RequesterRemoved(m, p)
}

// obstacles are why a payout that is confirmed is not handed to its rail now.
func (s *Handlers) obstacles(ctx context.Context, c *route.Call, no string) (*[]types.Failure, error) {
	var out []types.Failure
	about := explain.Context{Merchant: c.Merchant, Payout: no, Zone: s.messageZone(ctx, c.Merchant), HTTP: c.FromProgram()}
	holdsBack := func(m *domain.Merchant) bool {
		p := m.Payouts[no]
		replaces := p != nil && p.Promise != nil
		return replaces || len(m.HeldBackBy()) > 0
	}
	err := s.Ledger.ViewIf(ctx, c.Merchant, holdsBack, func(m *domain.Merchant) {
		p := m.Payouts[no]
		if p == nil || p.State != domain.Authorized || p.AwaitsClaim() {
			return
		}
		if other := raildispatch.Awaited(m, p); other != nil {
			out = append(out, route.Failure(c.Lang, domain.Failure{Rule: domain.RuleReplacementAtRisk, Name: "awaited", Earlier: other.No}, about))
		}
		for _, f := range m.HeldBackBy() {
			out = append(out, route.Failure(c.Lang, f, about))
		}
	})
	return domain.Several(out), err
}

// approvalRefusals are the rules, such as a changed account, for which nobody could approve a payout now.
func (s *Handlers) approvalRefusals(ctx context.Context, c *route.Call, p *types.Payout) (all []types.Failure) {
	receipt, err := s.Ledger.Check(ctx, ledger.Request{
		Merchant: c.Merchant, Key: workflow.DryKey, Actor: domain.Actor{Role: domain.RolePlatform}, Command: domain.ApprovePayout{Payout: p.PayoutNo},
	})
	if err != nil || receipt.Refusal() == nil || route.AsksApprovalAgain(receipt) { // the payout stays readable without its order
		return nil
	}
	about := explain.Context{
		Merchant: c.Merchant, Command: domain.CommandName(domain.ApprovePayout{}), Payout: p.PayoutNo, Order: p.OrderNo, Zone: s.messageZone(ctx, c.Merchant), HTTP: c.FromProgram(),
	}
	refusal := receipt.Refusal()
	for i, f := range refusal.Failures {
		if refusal.Remedy == nil || refusal.Remedy.LiftedBy[i] != domain.LiftedByApprover {
			all = append(all, route.Failure(c.Lang, f, about))
		}
	}
	return all
}

// resendAt is when the rules next allow a new code for a payout; nil if no wait applies. It comes
// from a dry run, so that it is the time which the decision uses.
func (s *Handlers) resendAt(ctx context.Context, merchant, payout, requester string) *time.Time {
	receipt, err := s.Ledger.Check(ctx, ledger.Request{Merchant: merchant, Key: workflow.DryKey, Actor: domain.ParseActor(requester), Command: domain.ResendSMS{Payout: payout}})
	if err != nil || receipt.Refusal() == nil { // a payout stays readable while commands are unavailable
		return nil
	}
	var at time.Time
	for _, f := range receipt.Refusal().Failures {
		if f.ResetsAt.After(at) {
			at = f.ResetsAt
		}
	}
	return route.OptionalTime(at)
}

// zones caches time zones by name, because loading one reads a file.
var zones sync.Map

// messageZone is the time zone for a merchant's messages. Unlike Zone it does not hold up the
// merchant's commands, and may be out of date for a moment.
func (s *Handlers) messageZone(ctx context.Context, merchant string) *time.Location {
	name, _ := s.Ledger.Zone(ctx, merchant) // the caller's own read reports a failure
	if zone, ok := zones.Load(name); ok {
		return zone.(*time.Location)
	}
	zone, err := time.LoadLocation(name)
	if err != nil {
		return time.UTC
	}
	zones.Store(name, zone)
	return zone
}
