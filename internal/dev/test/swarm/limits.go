package swarm

import (
	"cmp"
	"maps"
	"slices"
	"time"
)

// limit caps the sum or number of payouts that share something, such as an agent and a day.
type limit struct {
	key    string // of a quota or a policy
	rule   string // as approval_rules names it
	counts bool   // payouts instead of money
	reason string // the only one that it applies to, if any
	shared func(a, b *request) bool
	// byPromise: it counts each promise once, and no money that went to a stranger.
	byPromise bool
}

const (
	quotaRule     = "QUOTA_EXCEEDED"
	duplicateRule = "DUPLICATE_SUSPECTED"
)

// limits are those of docs/reference/policy.md. Each customer has one order.
var limits = []limit{
	{key: "per_payout", rule: quotaRule, shared: func(a, b *request) bool { return false }},
	{key: "daily_amount", rule: quotaRule, shared: sameAgentAndDay},
	{key: "daily_count", rule: quotaRule, counts: true, shared: sameAgentAndDay},
	{key: "monthly_amount", rule: quotaRule, shared: func(a, b *request) bool { return a.by.id == b.by.id && monthOf(a.at) == monthOf(b.at) }},
	{key: "merchant_daily_amount", rule: "MERCHANT_LIMIT_EXCEEDED", shared: sameDay},
	{key: "customer_daily_amount", rule: "CUSTOMER_LIMIT_EXCEEDED", byPromise: true, shared: func(a, b *request) bool { return a.order == b.order && sameDay(a, b) }},
	{key: "duplicate_minutes", rule: duplicateRule, counts: true, shared: duplicates},
	{key: "allowance_amount", reason: returnPostage, byPromise: true, shared: func(a, b *request) bool { return a.order == b.order && a.reason == b.reason }},
}

func duplicates(a, b *request) bool {
	replaces := a.original != nil && a.original == b.original
	inherits := a.linked && (a.original.isDeclared() || b.isDeclared() || b.original.isDeclared())
	return a.order == b.order && a.reason == b.reason && !replaces && !a.isDeclared() && !inherits
}

// isDeclared reports whether a request named payouts that it does not repeat.
func (r *request) isDeclared() bool { return r.additional || r.onTopOf != nil || r.followsUp != "" }

// standsForPromise reports whether a limit on a customer or an order surely counts another request beside r:
// it is of another promise, whose largest payout it is, and the newest of those.
func (w *world) standsForPromise(other, r *request) bool {
	outweighs := func(p *request) bool {
		takesOver := p.amount > other.amount || p.amount == other.amount && !p.at.Before(other.at)
		return p != other && p.reserved && !p.cameBack && takesOver
	}
	return other.original != r.original && !other.misdirected && !slices.ContainsFunc(w.attempts(other), outweighs)
}

func sameDay(a, b *request) bool         { return dayOf(a.at) == dayOf(b.at) }
func sameAgentAndDay(a, b *request) bool { return a.by.id == b.by.id && sameDay(a, b) }

// usage is a request's part in the limits. The feed gives the order of requests and endings.
type usage struct {
	at          time.Time // when the ledger accepted it
	reserved    bool
	cameBack    bool
	voided      bool // as a test
	misdirected bool // a case found that it went to a stranger
	exceeds     []excess
}

// excess is a limit that a request was over when the ledger accepted it.
type excess struct {
	key                        string
	total, allowed             int64
	approvable, selfApprovable bool
}

// count follows one event of a request. What a recovery or late proof books is left out, so the count
// is never above the ledger's.
func (w *world) count(r *request, e event) {
	switch e.Type {
	case typeRequested:
		r.at, r.cameBack = e.Time, false
		r.reserved = e.Entry != "recovery"
		if r.reserved && !w.rereading && len(r.payments) == 0 {
			r.exceeds = w.excessesOf(r)
		}
		if r.at.Before(r.intended.Add(-time.Minute)) || r.at.After(w.calendar.now().Add(time.Minute)) {
			w.broke(withinLimits, r, "a request has the wrong time", "made at %s, dated %s", r.intended, r.at)
		}
	case typeFailed, typeCancelled, typeRejected, typeExpired:
		r.reserved = false
	case typeVoided:
		r.reserved, r.voided = false, true
	case typeReturned:
		r.cameBack = true
	case typeReversed:
		r.cameBack = false
	}
}

func (w *world) excessesOf(r *request) (all []excess) {
	for _, l := range limits {
		if l.reason != "" && l.reason != r.reason {
			continue
		}
		allowed := w.allowance(l, r.by)
		total := w.total(l, r, func(other *request) bool {
			refilled := other.cameBack && l.rule != quotaRule
			counted := !l.byPromise || w.standsForPromise(other, r)
			return other.reserved && !refilled && counted && l.shared(r, other)
		})
		if allowed > 0 && total > allowed {
			reopens := l.rule == duplicateRule && w.repeatsClosed(r)
			approvable := reopens || slices.Contains(w.rulesOf(r.order.shop).Approvable, l.rule)
			all = append(all, excess{l.key, total, allowed, approvable, w.maySelfApprove(r)})
		}
	}
	return all
}

// repeatsClosed reports whether a request was taken for the replacement of a closed payout with its reason,
// as it is under a policy without name_unsettled.
func (w *world) repeatsClosed(r *request) bool {
	return r.linked && slices.ContainsFunc(w.requests, func(other *request) bool { return other.closed && duplicates(r, other) })
}

// total adds up a request and those of its shop that count with it.
func (w *world) total(l limit, r *request, counts func(*request) bool) (sum int64) {
	for _, other := range w.requests {
		switch {
		case other.order.shop != r.order.shop, other != r && !counts(other):
		case l.counts:
			sum++
		default:
			sum += int64(other.amount)
		}
	}
	return sum
}

// settings are the quota or the policy that has a limit's key.
func (l limit) settings(p *person) object {
	if l.rule == quotaRule {
		return p.quota
	}
	return p.shop.policy.keys
}

// allowance is what was last set for a person, or 0 for no limit.
func (w *world) allowance(l limit, p *person) int64 {
	switch value := l.settings(p)[l.key]; {
	case value == nil:
		return 0
	case l.rule == duplicateRule:
		return 1
	case l.counts:
		return decode[int64](w, w.encode(value))
	default:
		return int64(decode[money](w, w.encode(value)).Amount)
	}
}

func (w *world) setLimit(l limit, p *person, allowed int64) {
	switch {
	case l.rule == duplicateRule:
		l.settings(p)[l.key] = 10 // the same order and reason are a duplicate at any time
	case l.counts:
		l.settings(p)[l.key] = allowed
	default:
		l.settings(p)[l.key] = cents(allowed).money()
	}
	if l.rule == quotaRule {
		w.sendQuota(p)
	} else {
		w.publish(p.shop.policy)
	}
}

// sendQuota lifts the limits that the model's quota lacks.
func (w *world) sendQuota(p *person) {
	body := maps.Clone(p.quota)
	body["without"] = slices.DeleteFunc([]string{"per_payout", "daily_amount", "monthly_amount"}, func(key string) bool { return p.quota[key] != nil })
	if body["daily_count"] == nil {
		body["daily_count"] = 0
	}
	w.mustAsOwner(p.shop, "PATCH", "/quotas/"+p.id, body)
}

func (w *world) changeQuota() {
	p := w.someAgent()
	l := pick(w.dice, slices.DeleteFunc(slices.Clone(limits), func(l limit) bool { return l.rule != quotaRule })...)
	allowed := pick[int64](w.dice, 25_00, 100_00, 500_00)
	if l.counts {
		allowed = pick[int64](w.dice, 1, 3, 10)
	}
	w.setLimit(l, p, allowed)
	w.note("%s", w.encode(p.quota))
}

// unreachable is a limit that no seed reaches, in cents or payouts.
const unreachable = 50_000_00

func (w *world) liftDailyLimits(s *shop) {
	maps.Copy(s.policy.keys, object{"merchant_daily_amount": nil, "customer_daily_amount": nil})
	w.publish(s.policy)
}

// tryEveryLimit ends every seed, so that finding a broken limit does not depend on the drawn actions.
func (w *world) tryEveryLimit(s *shop) {
	i := slices.IndexFunc(w.staff, func(p *person) bool { return p.shop == s && p.role == "agent" && p.isHumanPayer() })
	if i < 0 {
		i = len(w.staff)
		w.hire(&person{id: "last", shop: s})
	}
	agent := w.staff[i]
	agent.quota = generousQuota()
	w.sendQuota(agent)
	for _, l := range limits {
		if l.reason == "" || s.policy.keys[l.key] != nil { // the policy of an earlier release has no allowance
			w.tryLimit(l, agent)
		}
	}
}

// tryLimit makes one request that just fits, whatever earlier days have used, and one that is just
// too much. Nobody approves the second, so checkLimits reports it if it is paid.
func (w *world) tryLimit(l limit, agent *person) {
	fitting := w.intend(agent, w.newOrder(agent.shop), 5_00)
	fitting.at, fitting.reason = w.calendar.now(), cmp.Or(l.reason, "shipping")
	w.setLimit(l, agent, w.total(l, fitting, func(other *request) bool {
		bookedLate := !other.reserved && len(other.payments) > 0
		return bookedLate || other.reserved && l.shared(fitting, other)
	}))
	w.requestAndConfirm(fitting)
	if fitting.No == "" || waits(fitting) {
		w.broke(withinLimits, fitting, "a payout within "+l.key+" is stopped", "%s is %q under %s", fitting, fitting.Status, w.encode(l.settings(agent)[l.key]))
		return
	}
	over := w.intend(agent, fitting.order, 5_00)
	over.at, over.reason = fitting.at, fitting.reason
	if l.rule == duplicateRule {
		w.settle() // a promise that is not yet paid would stop it under name_unsettled too
	} else {
		over.onTopOf = []string{fitting.No}
	}
	w.setLimit(l, agent, w.total(l, over, func(other *request) bool { return other.reserved && !other.cameBack && l.shared(over, other) })-1)
	w.requestAndConfirm(over)
	w.setLimit(l, agent, unreachable)
}

// checkLimits reports what a bank has paid over a limit that nobody lifted.
func (w *world) checkLimits() {
	for _, r := range w.requests {
		for _, e := range r.exceeds {
			lifted := e.approvable && (len(r.approvers) > 0 || e.selfApprovable)
			if len(r.payments) > 0 && !lifted {
				w.broke(withinLimits, r, "paid in spite of "+e.key, "the %s by %s on %s makes %d of %d", r, r.by, dayOf(r.at), e.total, e.allowed)
			}
		}
	}
}
