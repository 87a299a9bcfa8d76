package sim

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/amends-ledger/amends/domain"
)

var someHash = strings.Repeat("a", 64)

// furtherSettings are what an owner turns on, at the opening or later.
func (w *world) furtherSettings(s *shop) []deed {
	r := w.rng
	return []deed{
		{byOwner, domain.SetSMSCover{CoverLimit: domain.CoverLimit{Total: s.money(500 + r.Int64N(3_000)), Minutes: 1 + r.IntN(15)}}},
		{byOwner, domain.AddAutomatedAgent{Agent: robot, DailyAmount: new(s.money(1_000 + r.Int64N(9_000)))}},
		{byOwner, domain.GrantPermissions{Agent: s.agents[0], Permissions: append(slices.Clone(toPay), domain.PermissionApprove)}},
	}
}

// furtherCommand draws a command beyond a payout's usual way.
func (w *world) furtherCommand(s *shop) deed {
	d := pick(w.rng, w.furtherCommands(s)...)
	switch c := d.c.(type) {
	case domain.SetCustomerMark:
		w.undo(s, deed{byOwner, domain.SetCustomerMark{Customer: c.Customer}})
	case domain.SuspendMerchant:
		w.undo(s, deed{byPlatform, domain.ReinstateMerchant{}})
	case domain.UpdateMerchantProfile:
		w.undo(s, deed{byPlatform, domain.UpdateMerchantProfile{Profile: s.profile()}})
	case domain.OpenDispute:
		w.upholdLater(s, c)
	}
	return d
}

// upholdLater takes some first cases to ends that single draws rarely reach.
func (w *world) upholdLater(s *shop, c domain.OpenDispute) {
	uphold := domain.ResolveDispute{Payout: c.Payout, Dispute: c.Payout + "-D1", Outcome: domain.DisputeUpheld, Reason: "checked"}
	switch c.Kind {
	case domain.DisputeOther:
		uphold.Recovered, uphold.RepaidBy = new(s.money(1)), "provider"
		w.undo(s, deed{byPlatform, uphold})
	case domain.DisputeUnderpaid:
		closeRest := domain.CloseUnpaid{Payouts: &[]string{uphold.Dispute}, Why: "paid in cash"}
		w.undo(s, deed{byPlatform, uphold}, deed{byOwner, closeRest})
	case domain.DisputeWrongPayee:
		arrival := domain.RecordArrival{Payout: c.Payout, Evidence: "the customer has found it"}
		w.undo(s, deed{byPlatform, uphold}, deed{byOwner, arrival}, deed{byPlatform, arrival})
	}
}

func (w *world) furtherCommands(s *shop) []deed {
	r, o, withoutWallet := w.rng, pick(w.rng, s.orders...), s.profile()
	withoutWallet.WalletOpen, withoutWallet.WalletClosed = false, chance(r, 50)
	all := append(w.furtherSettings(s), []deed{
		{byPlatform, domain.SuspendMerchant{Why: "an audit"}},
		{byPlatform, domain.UpdateMerchantProfile{Profile: withoutWallet}},
		{byPlatform, domain.SetOrderUploads{Allowed: chance(r, 70)}},
		{byPlatform, domain.RecordOrderChange{Upload: "u1", SHA256: someHash}},
		{byPlatform, domain.CheckRefunded{OrderNo: o.no, Total: s.money(o.total), Refunded: s.money(o.total)}},
		{byPlatform, domain.AdjustWallet{Category: pick(r, domain.AdjustmentCategories...), Money: s.money(1 + r.Int64N(3_000)), Reference: fmt.Sprint("A", r.IntN(9))}},
		{byPlatform, domain.DecideReconciliation{Action: domain.ReconcilePair, Items: []string{"a", "b"}}},
		{byOwner, domain.SetCustomerMark{Customer: o.customer, Marked: true, OrderNo: o.no}},
		{byOwner, domain.RecordExport{What: "payouts"}},
		{byOwner, pick(r,
			domain.RecordWebhook{Webhook: "wh_1", NewHost: "a.example"},
			domain.RecordWebhook{Webhook: "wh_1", OldHost: "a.example", NewHost: "b.example"},
			domain.RecordWebhook{Webhook: "wh_1", OldHost: "b.example"})},
		{byAuditor, domain.RevealPersonalData{Pseudonym: o.customer.Pseudonym, Why: "a complaint"}},
		{byAuditor, pick[domain.Command](r, domain.RaiseFinding{Finding: "F0", About: "wallet", Why: "odd"}, domain.CloseFinding{Finding: "F0", Why: "explained"})},
	}...)
	b := w.observer.judge.shops[domain.MerchantStream(s.id)]
	if b == nil || len(b.papers) == 0 {
		return all
	}
	p := pick(r, b.papers...)
	all = append(all, []deed{
		{byPlatform, domain.SealStatement{Day: b.day(w.Now().Add(-24 * time.Hour)), Head: someHash, Position: 1}},
		{byPlatform, domain.RequestReceipt{Payout: p.no}},
		{byProcessor, domain.RecordNoReceipt{ReceiptUnavailable: domain.ReceiptUnavailable{Payout: p.no, Kind: domain.AttachmentReceipt, Reason: domain.NoReceiptNotPaid}}},
		{byOwner, domain.AttachFile{FileAttached: domain.FileAttached{Payout: p.no, Kind: domain.AttachmentUpload, SHA256: someHash, Bytes: 1, MediaType: "image/png"}}},
	}...)
	if top := b.lastTopUp; top.Reference != "" && top.Reference != "first" {
		all = append(all, deed{byPlatform, domain.ReverseTopUp{Money: top.Money, Reference: top.Reference}})
	}
	if refund := b.lastRefund; refund.OrderNo != "" {
		all = append(all, deed{byPlatform, domain.CorrectRefund{OrderNo: refund.OrderNo, Money: s.money(r.Int64N(2 * refund.Money.Minor)), Reference: refund.Reference}})
	}
	for _, id := range slices.Sorted(maps.Keys(b.breaks)) {
		if b.byNo[b.breaks[id]] == nil { // the others are the evidence for checkMoney
			closing := deed{byPlatform, domain.CloseBreak{Break: id, Resolution: "our_error"}}
			all = append(all, slices.Repeat([]deed{closing}, len(all))...) // few seeds have such a break
			break
		}
	}
	for _, p := range b.papers {
		all = append(all, w.furtherSteps(s, p)...)
	}
	return all
}

func (w *world) furtherSteps(s *shop, p *paper) (all []deed) {
	if p.review {
		all = slices.Repeat([]deed{{byOwner, domain.ReviewPayouts{Payouts: &[]string{p.no}}}}, 5) // few payouts get one
	}
	if p.state == domain.Paid && p.dispute == nil { // with a deadline whose reminder is due in half a day
		all = append(all, deed{byPlatform, domain.OpenDispute{Payout: p.no, Kind: domain.DisputeKinds[0], AnswerBy: w.Now().Add(24*time.Hour + 5*time.Minute)}})
		all = append(all, deed{byPlatform, domain.OpenDispute{Payout: p.no, Kind: domain.DisputeWrongPayee}})
		all = append(all, deed{byPlatform, domain.OpenDispute{Payout: p.no, Kind: domain.DisputeOther}})
		all = append(all, deed{byPlatform, domain.OpenDispute{Payout: p.no, Kind: domain.DisputeUnderpaid}})
	}
	b := w.observer.judge.shops[domain.MerchantStream(s.id)]
	unconfirmed := p.state == domain.Failed && b.state.Payouts[p.no].Delivery == domain.DeliveryUnconfirmed
	if unconfirmed && w.bank.entries()[p.reference()].State == "failed" {
		report := deed{byProcessor, domain.RecordFailed{Payout: p.no, Transfer: p.transfer(), Code: "ACCOUNT_CLOSED"}}
		all = append(all, slices.Repeat([]deed{report}, 5)...) // few payouts get that far
	}
	if p.dispute != nil {
		all = append(all, w.inDispute(s, p), w.complain(p), deed{byOwner, domain.ReplyToDispute{Dispute: p.dispute.id, Payout: p.no, Text: "it was sent"}})
	}
	if p.state == domain.AwaitingSMS {
		receipt := domain.RecordSMSReceipt{Payout: p.no, Challenge: p.challenge, Send: 1, Provider: "carrier", Delivered: chance(w.rng, 50), Why: "switched off"}
		all = append(all, deed{domain.Actor{Role: domain.RoleSender}, receipt})
	}
	if p.claim != nil && p.claim.link > 0 && isOpen(p.state) {
		all = append(all, deed{requester(p), domain.ShowClaimLink{Payout: p.no}}, deed{byCustomer, domain.OpenClaimLink{Payout: p.no, Link: p.claim.link}})
	}
	return all
}

// exemption includes typed accounts for half of all amounts.
func (s *shop) exemption(minor int64) domain.SetSMSExemption {
	return domain.SetSMSExemption{Max: s.money(minor), TypedAccounts: minor%2 == 0}
}
