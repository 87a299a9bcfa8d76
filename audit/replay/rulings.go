package replay

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/derive/promise"
)

// Ruling is one decision about a payout.
type Ruling struct {
	Step    string `json:"step"`    // request, code, approval, claim or submission
	Outcome string `json:"outcome"` // passed, needs_approval, approved, refused, rejected or held_back
	Act
	// Rules are those that failed, or that the approver let the payout pass. Their figures are those of the
	// first decision that has them.
	Rules []domain.Failure `json:"rules,omitempty"`
	// Facts is where the order's details came from: platform, upload or order_source. It is empty if
	// the step recorded none; a step that passes records them if they were fetched or have changed.
	Facts string `json:"facts,omitempty"`
	Host  string `json:"host,omitempty"` // of the order source
	// Changes are those of the order and the policy since the previous decision.
	Changes []Change `json:"changes,omitempty"`
}

// rulings collects the decisions of a story.
type rulings struct {
	all       []Ruling
	policy    string // of the request
	requested *domain.OrderFacts
	known     map[string]string // by Change.What
}

func (r *rulings) note(e domain.Event, s *Step) {
	switch e := e.(type) {
	case domain.PayoutRequested:
		r.add(s, "request", "passed", nil).read(e.Order)
		if r.requested = e.Order; e.Excess != nil {
			r.last().Outcome, r.last().Rules = "needs_approval", *e.Excess
		}
	case domain.PayoutRefused:
		r.add(s, "request", "refused", e.Failures).read(e.Order)
	case domain.SMSConfirmed:
		r.add(s, "code", "passed", nil).read(e.Order)
	case domain.PayoutAuthorized:
		r.noteSharedCode(s)
	case domain.ApprovalRequested:
		if r.noteSharedCode(s); s.Before.State == domain.AwaitingApproval || r.all == nil {
			r.add(s, "approval", "", nil).read(e.Order)
		}
		r.last().Outcome, r.last().Rules = "needs_approval", e.Excess
	case domain.PayoutApproved:
		r.noteSharedCode(s)
		r.add(s, "approval", "approved", e.Excess).read(e.Order)
		r.last().Why = e.Why
	case domain.PayoutClaimed:
		r.add(s, "claim", "passed", nil).read(e.Order)
	case domain.PayoutHeldBack:
		r.add(s, "submission", "held_back", e.Failures)
	case domain.PayoutSubmitted:
		if r.add(s, "submission", "passed", nil); e.Order != nil {
			r.read(e.Order)
		}
	case domain.PayoutRejected:
		if e.Failures == nil {
			r.add(s, "approval", "rejected", nil).last().Why = e.Why
		} else {
			r.add(s, "submission", "rejected", *e.Failures).read(e.Order)
		}
	case domain.CommandRefused:
		if step := stepOfCommand[e.Command]; step != "" {
			r.add(s, step, "refused", e.Failures)
		}
	}
}

var stepOfCommand = map[string]string{
	domain.CommandName(domain.ConfirmSMS{}):    "code",
	domain.CommandName(domain.ApprovePayout{}): "approval",
	domain.CommandName(domain.ClaimPayout{}):   "claim",
}

// obstacles returns the rules that stopped the latest attempt to go on.
func (r *rulings) obstacles() []domain.Failure {
	for _, d := range slices.Backward(r.all) {
		if d.Outcome != "refused" && d.Outcome != "held_back" {
			break
		}
		if rules := promise.Obstacles(d.Rules); len(rules) > 0 {
			return rules
		}
	}
	return nil
}

func (r *rulings) last() *Ruling { return &r.all[len(r.all)-1] }

// noteSharedCode adds the code that an event follows if evidence withholds it: see Shared.
func (r *rulings) noteSharedCode(s *Step) {
	if s.Before.State == domain.AwaitingSMS && r.all != nil && (r.last().Act != s.act("") || r.last().Step == "request" || r.last().Outcome == "refused") {
		r.add(s, "code", "passed", nil)
	}
}

func (r *rulings) add(s *Step, step, outcome string, rules []domain.Failure) *rulings {
	r.all = append(r.all, Ruling{Step: step, Outcome: outcome, Act: s.act(""), Rules: rules})
	r.compare("policy", cmp.Or(s.Policy, r.policy))
	if o := s.Before.Order; o != nil {
		r.compare("recorded_refunds", o.Refunded)
	}
	return r
}

// read notes the order's details that the latest decision recorded.
func (r *rulings) read(o *domain.OrderFacts) {
	switch d := r.last(); {
	case o == nil && r.requested == nil:
		return
	case o == nil:
		o = r.requested
	case !o.FetchedAt.IsZero():
		d.Facts, d.Host = "order_source", o.Source
	case o.Supplied.By != "":
		d.Facts = "upload"
	default:
		d.Facts = "platform"
	}
	r.compare("state", o.State)
	r.compare("customer", o.Customer)
	r.compare("payee", o.Payee)
	r.compare("total", o.Total.Amount())
	r.compare("refunded", domain.Money{Minor: o.Refunded.Minor, Currency: o.Total.Currency}.Amount())
}

func (r *rulings) compare(what, now string) {
	if before, ok := r.known[what]; ok && before != now {
		r.last().Changes = append(r.last().Changes, Change{what, before, now})
	}
	r.known[what] = now
}

func newRulings(p *Policy) *rulings {
	return &rulings{policy: fmt.Sprint(p.Name, " ", p.Version), known: map[string]string{}}
}
