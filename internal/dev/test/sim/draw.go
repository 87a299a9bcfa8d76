package sim

import (
	"fmt"
	"slices"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/ledger"
)

var (
	byPlatform  = domain.Actor{Role: domain.RolePlatform}
	byProcessor = domain.Actor{Role: domain.RoleProcessor}
	byAuditor   = domain.Actor{Role: domain.RoleAuditor, ID: "auditor"}
	byOwner     = domain.Actor{Role: domain.RoleOwner, ID: "owner"}
)

func byAgent(id string) domain.Actor { return domain.Actor{Role: domain.RoleAgent, ID: id} }

// deed is a command and who gives it.
type deed struct {
	by domain.Actor
	c  domain.Command
}

// opening is what brings a merchant from nothing to its first payout.
func (w *world) opening(s *shop) []deed {
	r, owner := w.rng, domain.Operator{ID: byOwner.ID, Phone: pick(w.rng, w.cast.phones...)}
	out := []deed{
		{byPlatform, domain.RegisterMerchant{Profile: s.profile(), Owner: owner}},
		{byOwner, domain.OpenService{Agreement: "1"}},
		{byPlatform, domain.CreditWallet{Money: s.money(5_000 + r.Int64N(200_000)), Reference: "first"}},
		{byOwner, s.exemption(r.Int64N(2_500))},
	}
	for _, id := range s.agents {
		out = append(out,
			deed{byOwner, domain.AddAgent{Agent: domain.Operator{ID: id, Phone: pick(r, w.cast.phones...)}}},
			deed{byOwner, w.grant(id)},
			deed{byOwner, w.quota(s, id)})
	}
	if w.basic {
		return out
	}
	out = slices.Insert(out, 1, deed{byPlatform, domain.InviteMerchant{}})
	return append(out, slices.DeleteFunc(w.furtherSettings(s), func(d deed) bool { return !w.uses(domain.CommandName(d.c)) })...)
}

func (w *world) grant(agent string) domain.GrantPermissions {
	all := []string{domain.PermissionView, domain.PermissionInitiate, domain.PermissionExport}
	if chance(w.rng, 4) {
		all = all[:2]
	}
	return domain.GrantPermissions{Agent: agent, Permissions: all}
}

func (w *world) quota(s *shop, agent string) domain.SetQuota {
	r := w.rng
	return domain.SetQuota{
		Agent: agent, DailyCount: 2 + r.IntN(12), PerPayout: w.cast.maybe(r, s, 500, 3_000),
		DailyAmount: w.cast.maybe(r, s, 2_000, 15_000), MonthlyAmount: w.cast.maybe(r, s, 3_000, 20_000),
	}
}

// basicCommand draws a step of a payout, or a common change of its merchant.
func (w *world) basicCommand(s *shop) deed {
	r := w.rng
	switch n := r.IntN(100); {
	case n < 34:
		return w.request(s)
	case n < 72:
		if p := w.somePayout(s); p != nil {
			return w.onward(s, p)
		}
		return w.request(s)
	case n < 80:
		if p := w.somePayout(s); p != nil {
			return w.aside(s, p)
		}
		return w.request(s)
	case n < 87:
		return w.ofAgent(s)
	case n < 97:
		return w.ofShop(s)
	default:
		return w.ofPolicy(s)
	}
}

func (w *world) actor(s *shop) domain.Actor {
	if chance(w.rng, 35) {
		return byOwner
	}
	if chance(w.rng, 3) {
		return byAgent("agent of another house")
	}
	return byAgent(pick(w.rng, s.agents...))
}

func (w *world) request(s *shop) deed {
	r := w.rng
	t := domain.PayoutTerms{
		Money: s.money(1 + r.Int64N(3_000)), Entry: pick(r, domain.Entries...),
		Reason: pick(r, domain.ReasonShipping, domain.ReasonQuality, domain.ReasonOther), RailNote: "sorry",
	}
	if chance(r, 25) {
		t.Money.Minor = 500 // duplicates
	}
	if chance(r, 85) {
		o := pick(r, s.orders...)
		if t.OrderNo = o.no; chance(r, 85) {
			t.Order = o.facts(s.currency)
		}
		t.Customer = &o.customer
	}
	if chance(r, 5) {
		other := pick(r, w.cast.customers...)
		t.Customer = &other
	}
	if p := w.somePayout(s); p != nil && chance(r, 40) {
		t.Earlier = p.no
	}
	if w.hasClaims() && chance(r, 75) {
		t.Claim, t.Money.Minor = domain.ClaimAccount, 1+t.Money.Minor/8 // small enough to need no code, mostly
	}
	return deed{w.actor(s), domain.RequestPayout{PayoutTerms: t}}
}

// somePayout draws a payout that the log has, more often a late one; nil for none.
func (w *world) somePayout(s *shop) *paper {
	b := w.observer.judge.shops[domain.MerchantStream(s.id)]
	if b == nil || len(b.papers) == 0 {
		return nil
	}
	n := len(b.papers)
	if chance(w.rng, 80) { // one that is open, if any is
		var open []*paper
		for _, p := range b.papers {
			if isOpen(p.state) {
				open = append(open, p)
			}
		}
		if len(open) > 0 {
			return pick(w.rng, open...)
		}
	}
	return b.papers[n-1-min(n-1, w.rng.IntN(12))]
}

// requester is who asked for a payout.
func requester(p *paper) domain.Actor {
	if p.agent == "" {
		return byOwner
	}
	return byAgent(p.agent)
}

// onward is what mostly comes next for a payout.
func (w *world) onward(s *shop, p *paper) deed {
	r := w.rng
	switch p.state {
	case domain.AwaitingApproval:
		by := pick(r, byPlatform, byOwner, requester(p))
		if chance(r, 15) {
			return deed{by, domain.RejectPayout{Payout: p.no}}
		}
		return deed{by, domain.ApprovePayout{Payout: p.no}}
	case domain.AwaitingSMS:
		if chance(r, 12) {
			return deed{requester(p), domain.ResendSMS{Payout: p.no}}
		}
		return w.confirm(p)
	case domain.Authorized:
		if p.awaitsClaim() {
			return w.contest(s, p)
		}
	case domain.Submitted, domain.Unknown:
		if chance(r, 40) {
			return deed{byPlatform, w.byHand(p, chance(r, 40))}
		}
	case domain.Paid:
		if p.dispute != nil {
			return w.inDispute(s, p)
		}
		if chance(r, 30) {
			if callback, ok := w.bank.bounce(p); ok {
				return deed{byProcessor, callback}
			}
		}
		return w.complain(p)
	case domain.Failed:
		if p.dispute != nil {
			return w.inDispute(s, p)
		}
		if chance(r, 30) {
			return w.complain(p)
		}
	}
	return w.request(s)
}

// confirm hands in a code: the right one if it has arrived, an older one, that of
// another payout, or a guess.
func (w *world) confirm(p *paper) deed {
	r := w.rng
	code := fmt.Sprintf("%010d", r.Int64N(1e10))[:min(10, max(p.digits, 4))]
	if right, ok := w.carrier.read(p.challenge); ok && chance(r, 85) {
		code = right
	} else if all := w.carrier.secrets(); len(all) > 0 && chance(r, 50) {
		slices.Sort(all)
		code = pick(r, all...)
	}
	return deed{pick(r, requester(p), requester(p), byOwner), domain.ConfirmSMS{Payout: p.no, Code: code}}
}

// aside is what may be done about a payout at any time, whether it fits or not.
func (w *world) aside(s *shop, p *paper) deed {
	if p.claim != nil && chance(w.rng, 50) {
		return pick(w.rng, w.claimOf(p), deed{byOwner, domain.RevokeClaimLink{Payout: p.no}}, deed{byPlatform, domain.ReissueClaimLink{Payout: p.no}})
	}
	return pick(w.rng,
		deed{requester(p), domain.CancelPayout{Payout: p.no}},
		deed{byOwner, domain.CancelPayout{Payout: p.no, Why: "a mistake"}},
		deed{domain.Actor{Role: domain.RoleClock}, domain.ExpirePayout{Payout: p.no}},
		deed{byProcessor, domain.SubmitPayout{Payout: p.no, Rail: "sandbox"}},
		deed{byPlatform, domain.RejectPayout{Payout: p.no}},
		deed{requester(p), domain.ResendSMS{Payout: p.no}},
		deed{requester(p), domain.ResendSMS{Payout: p.no, Payouts: domain.Several(w.alike(s, p))}},
		w.confirm(p),
	)
}

// alike are payouts that may share a code with p, p first.
func (w *world) alike(s *shop, p *paper) []string {
	all := []string{p.no}
	for _, q := range w.observer.judge.shops[domain.MerchantStream(s.id)].papers {
		if q != p && q.state == domain.AwaitingSMS && q.agent == p.agent && len(all) < 5 {
			all = append(all, q.no)
		}
	}
	return all
}

func (w *world) ofAgent(s *shop) deed {
	r, id := w.rng, pick(w.rng, s.agents...)
	add := domain.AddAgent{Agent: domain.Operator{ID: id, Phone: pick(r, w.cast.phones...)}}
	switch r.IntN(9) {
	case 0:
		w.undo(s, deed{byOwner, domain.EnableQuota{Agent: id}})
		return deed{byOwner, domain.DisableQuota{Agent: id}}
	case 1:
		w.undo(s, deed{byOwner, w.quota(s, id)})
		return deed{byOwner, domain.RemoveQuota{Agent: id}}
	case 2: // and comes back, with what it has used
		w.undo(s, deed{byOwner, add}, deed{byOwner, w.grant(id)}, deed{byOwner, w.quota(s, id)})
		return deed{byOwner, domain.RemoveAgent{Agent: id}}
	case 3:
		return deed{byOwner, add}
	case 4:
		return deed{byOwner, domain.ChangePhone{Account: id, Phone: pick(r, w.cast.phones...)}}
	case 5, 6:
		return deed{byOwner, w.grant(id)}
	}
	return deed{byOwner, w.quota(s, id)}
}

func (w *world) ofShop(s *shop) deed {
	r := w.rng
	amount := s.money(1 + r.Int64N(20_000))
	o := pick(r, s.orders...)
	switch r.IntN(13) {
	case 12:
		return w.statement(s)
	case 0, 1, 2:
		return deed{byPlatform, domain.CreditWallet{Money: amount, Reference: fmt.Sprint("top-up ", r.IntN(1000))}}
	case 3:
		return deed{byPlatform, domain.DebitWallet{Money: amount, Reference: "taken back"}}
	case 4: // and what undoes it comes some time later
		w.undo(s, deed{byPlatform, domain.ClearArrears{Reference: "bill"}})
		return deed{byPlatform, domain.RecordArrears{Money: amount, Reference: "bill"}}
	case 5:
		return deed{byPlatform, domain.ClearArrears{Reference: "bill"}}
	case 6:
		w.undo(s, deed{byOwner, domain.ResumeService{}})
		return deed{byOwner, domain.SuspendService{Why: "a break"}}
	case 7:
		w.undo(s, deed{byOwner, domain.OpenService{Agreement: "1"}})
		return deed{byOwner, pick[domain.Command](r, domain.ResumeService{}, domain.OpenService{Agreement: "1"}, domain.CloseService{Why: "enough"})}
	case 8:
		return deed{byOwner, s.exemption(r.Int64N(3_000))}
	case 9:
		return deed{byAuditor, pick[domain.Command](r,
			domain.RaiseFinding{Finding: fmt.Sprint("F", r.IntN(3)), About: "wallet", Why: "to be looked into"},
			domain.CloseFinding{Finding: fmt.Sprint("F", r.IntN(3)), Why: "explained"})}
	}
	back := 1 + r.Int64N(o.total)
	if s.refunds++; o.back+back <= o.total {
		o.back += back
	}
	return deed{byPlatform, domain.ObserveRefund{OrderNo: o.no, Money: s.money(back), Reference: fmt.Sprint("R", r.IntN(2+s.refunds))}}
}

// statement is what the bank says of its book, now and then with a line that does
// not fit. It resolves payouts whose outcome is not known.
func (w *world) statement(s *shop) deed {
	r := w.rng
	c := w.statementOf(s, func() bool { return chance(r, 20) })
	if len(c.Lines) > 0 && chance(r, 20) {
		c.Lines[r.IntN(len(c.Lines))].Money.Minor++
	}
	if chance(r, 20) {
		c.Lines = append(c.Lines, domain.StatementLine{Reference: "P00000000000000000000", Money: s.money(1), Outcome: domain.LinePaid})
	}
	return deed{byPlatform, c}
}

// undo gives commands some time later, one after the other.
func (w *world) undo(s *shop, deeds ...deed) {
	after := between(w.rng, time.Second, 20*time.Minute)
	for _, d := range deeds {
		c := w.asked(s, d)
		w.later("undo "+c.req.Key, after, func() { w.send(c) })
		after += time.Second
	}
}

// ofPolicy publishes a policy, or talks to a merchant that is not there.
func (w *world) ofPolicy(s *shop) deed {
	if chance(w.rng, 30) {
		return deed{byPlatform, domain.PublishPolicy{Name: s.policy, Policy: w.policyFor(s)}}
	}
	d := w.request(s)
	return d
}

// asked makes a call of a deed, under a new key.
func (w *world) asked(s *shop, d deed) *call {
	c := &call{tries: 1 + w.rng.IntN(8), req: ledger.Request{
		Merchant: s.id, Key: fmt.Sprintf("key %d", w.gate.nth("keys")), Actor: d.by, Command: d.c,
	}}
	if !isForMerchant(d.c) {
		c.req.Merchant = ""
	}
	if _, ok := d.c.(domain.RequestPayout); ok && chance(w.rng, 2) {
		c.req.Merchant = strangerID
	}
	if chance(w.rng, 60) {
		c.tries = stubborn
	}
	return c
}

func isForMerchant(c domain.Command) bool {
	return domain.StreamOf(c, "m", "") == domain.MerchantStream("m")
}

// stubborn is as often as a caller asks who will have an answer.
const stubborn = 10_000

// act gives commands: one, or several at once. Some are delivered again later, and
// some keys are used for something else.
func (w *world) act() {
	r := w.rng
	if chance(r, 15) {
		w.read()
	}
	w.claimSome()
	for range pick(r, 1, 1, 1, 2, 3, 8) {
		s := pick(r, w.cast.shops...)
		c := w.asked(s, w.next(s))
		w.send(c)
		if chance(r, 12) { // the network delivers it again
			again := *c
			again.tries = 1
			after := pick(r, between(r, 0, 10*time.Millisecond), between(r, 0, time.Minute), between(r, 24*time.Hour, 40*24*time.Hour))
			w.count(func(s *Stats) { s.Duplicates++ })
			w.later("delivery of "+c.req.Key, after, func() { w.send(&again) })
		}
		if chance(r, 3) { // the key is used for something else
			other := *c
			d := w.next(s)
			if isForMerchant(d.c) && c.req.Merchant != "" {
				other.req.Actor, other.req.Command = d.by, d.c
				w.later("another use of "+c.req.Key, between(r, 0, time.Minute), func() { w.send(&other) })
			}
		}
	}
}
