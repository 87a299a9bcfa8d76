package domain

import (
	"slices"
	"sync"
	"time"
)

// request is one decision being made: what the rules read, and what they found.
// Rules do not allocate unless they fail.
type request struct {
	m       *Merchant
	policy  *Policy
	terms   *PayoutTerms // nil where no payout is asked for
	at      time.Time
	zone    *time.Location
	actor   Actor
	account *Account // of the actor; nil: none of this merchant's
	agent   bool     // the account is an agent's, so quotas apply

	orderNo   string
	purchase  *Order    // nil: no payout on it yet
	order     *Order    // purchase without the payouts that do not count
	uncounted []string  // see PayoutTerms.Uncounted
	customer  *Customer // nil: no payout to them lately
	day       string    // local, at
	month     string

	payout    *Payout    // nil until it is requested
	chain     *Chain     // that it belongs to or joins; nil for none
	candidate candidate  // zero for the request of a new promise, and in a replay
	recorded  *[]Failure // nil unless the request is replayed: see ReplayRequest
	payee     payeeFacts
	// earlier is the total of the order's other payouts that counts toward a threshold, and shared
	// that which counts toward a share of the order.
	earlier, shared int64

	step     step
	failures []Failure
	refused  bool // no approval can override one of the failures

	table   []Check // nil unless the caller wants the rules that hold too
	holding []Check // of the current rule
	omitted bool    // the current rule has no row in table

	// These back terms, which saves allocations.
	room         PayoutTerms
	orderRoom    OrderFacts
	customerRoom Subject
}

// requests are used again: one is half of what deciding a payout would allocate.
var requests = sync.Pool{New: func() any { return new(request) }}

// done gives r back. What it found may be kept.
func (r *request) done() {
	*r = request{}
	requests.Put(r)
}

// request prepares a decision. A merchant that is not known fails
// MERCHANT_MISSING and nothing else: there is nothing to check against.
func (m *Merchant) request(meta *Meta, terms *PayoutTerms) *request {
	return m.replayedRequest(meta, terms, nil)
}

// replayedRequest is request with the failures that were recorded, or with nil for a new decision.
func (m *Merchant) replayedRequest(meta *Meta, terms *PayoutTerms, recorded *[]Failure) *request {
	r := requests.Get().(*request)
	*r = request{
		m: m, policy: &m.Adopted.Policy,
		at: meta.EffectiveAt, zone: meta.Zone, actor: meta.Actor,
		account: m.account(meta.Actor), recorded: recorded,
	}
	r.agent = r.account != nil && r.account != &m.Owner
	if r.zone == nil {
		r.zone = time.UTC
	}
	r.day, r.month = localDay(r.at, r.zone, m.MerchantDay.Period)
	if terms == nil {
		return r
	}
	r.room = *terms
	r.terms = &r.room
	if r.orderNo = terms.orderNo(); r.orderNo != "" {
		r.purchase = m.purchase(r.orderNo, terms.Order)
	}
	if r.hasCustomer() {
		r.customer = m.customerOf(terms.Customer, r.day)
	}
	r.chain = m.chainOf(terms)
	if recorded == nil {
		r.candidate = m.candidateFor(terms)
		r.leaveOut(r.uncountedFor())
	} else {
		r.leaveOut(Each(terms.Uncounted))
	}
	r.earlier, r.shared = r.orderUsed(), r.order.compensated()
	r.countInDoubt()
	r.payee = payeeFacts{
		account: terms.account(), origin: terms.PayeeOrigin(), counted: terms.countedAccount(), byAgent: r.agent, fromStaff: terms.fromStaff(),
	}
	return r
}

// evaluate checks the rules of a step. Failures that an approver has seen are left out.
func (r *request) evaluate(at step) {
	if r.step = at; !r.m.Registered {
		r.fail(Failure{Rule: RuleMerchantMissing})
		r.refused = true
		return
	}
	for i := range payoutRules {
		row := &payoutRules[i]
		// A refusal need not say what would take an approval. A claim goes to a person instead.
		if row.steps&at == 0 || r.refused && row.override >= byApprover && at != atClaim {
			continue
		}
		before := len(r.failures)
		row.check(r)
		if len(r.failures) > before {
			unseen := slices.DeleteFunc(r.failures[before:], func(f Failure) bool { return r.seen(row, f) })
			r.failures = r.failures[:before+len(unseen)]
			r.refused = r.refused || len(unseen) > 0 && !r.overridable(row)
		}
		if r.table != nil {
			r.tabulate(row, len(r.failures) > before)
		}
	}
}

// overridable reports whether an approval can let this payout pass the rule.
func (r *request) overridable(row *rule) bool {
	switch row.override {
	case byNobody:
		return false
	case ifPayeeMode:
		return r.policy.PayeeNotOnOrder == PayeeRequireApproval
	case ifListed: // not for a program, or its waiting requests could hold the whole wallet
		return !r.account.Automated() &&
			(slices.Contains(r.policy.ApprovalRules, row.name) || r.followUpMayExceed(row.name))
	}
	return true
}

// tabulate adds the limits of a rule that hold, after those that failed. Evidence files contain the
// table and are compared with it, so the rows and their order must not change.
func (r *request) tabulate(row *rule, failed bool) {
	if !failed && !r.omitted && r.holding == nil {
		r.report(false, Failure{Rule: row.name})
	}
	r.table, r.holding, r.omitted = append(r.table, r.holding...), nil, false
}

// appliesIf returns its argument. A rule that does not apply has no row in the table of checks.
func (r *request) appliesIf(applies bool) bool {
	r.omitted = !applies
	return applies
}

func (r *request) fail(f Failure) {
	if r.failures = append(r.failures, f); r.table != nil {
		r.table = append(r.table, Check{f, false})
	}
}

// needsFigures reports whether a limit is to be reported. Formatting its figures allocates.
func (r *request) needsFigures(failed bool) bool { return failed || r.table != nil }

func (r *request) report(failed bool, f Failure) {
	if failed {
		r.fail(f)
	} else {
		r.holding = append(r.holding, Check{f, true})
	}
}

func (r *request) unit() string { return string(r.m.Profile.Currency) }

func (r *request) amount(minor int64) string { return Money{minor, r.m.Profile.Currency}.Amount() }

// limitAmount checks that the payout fits into what is left of a limit.
func (r *request) limitAmount(rule Rule, name string, limit, used int64) {
	if over := used+r.terms.Money.Minor > limit; r.needsFigures(over) {
		r.report(over, Failure{Rule: rule, Name: name, Unit: r.unit(), Limit: r.amount(limit), Used: r.amount(used), Asked: r.terms.Money.Amount()})
	}
}

// limitThreshold is limitAmount for a limit that reports no usage for an order's first payout.
func (r *request) limitThreshold(rule Rule, name string, limit, earlier int64) {
	if over := earlier+r.terms.Money.Minor > limit; r.needsFigures(over) {
		used := ""
		if earlier > 0 {
			used = r.amount(earlier)
		}
		r.report(over, Failure{Rule: rule, Name: name, Unit: r.unit(), Limit: r.amount(limit), Used: used, Asked: r.terms.Money.Amount()})
	}
}

// limitPeriod is limitAmount for a day or a month. What was not used does not reset.
func (r *request) limitPeriod(rule Rule, name string, limit *Money, use Use) {
	if limit == nil {
		return
	}
	if over := use.Amount+r.terms.Money.Minor > limit.Minor; r.needsFigures(over) {
		var resets time.Time
		if use.Amount != 0 {
			resets = use.ends(r.zone)
		}
		r.report(over, Failure{
			Rule: rule, Name: name, Unit: r.unit(), Limit: r.amount(limit.Minor), Used: r.amount(use.Amount), Asked: r.terms.Money.Amount(), ResetsAt: resets,
		})
	}
}

// limitCount checks that a limit allows one more payout.
func (r *request) limitCount(rule Rule, name string, limit, used int, resets time.Time) {
	if over := used >= limit; r.needsFigures(over) {
		r.report(over, Failure{Rule: rule, Name: name, Unit: UnitPayouts, Limit: itoa(limit), Used: itoa(used), Asked: "1", ResetsAt: resets})
	}
}

// splitOff is what counts toward a limit per payout besides the payout itself. If approval lifts the
// limit, it is a threshold, and splitting an amount must not avoid that approval.
func (r *request) splitOff(rule Rule) int64 {
	if r.earlier > 0 && slices.Contains(r.policy.ApprovalRules, rule) {
		return r.earlier
	}
	return 0
}
