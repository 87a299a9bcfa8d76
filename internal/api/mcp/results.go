package mcp

import (
	"cmp"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/orders/purchase"
	"github.com/amends-ledger/amends/internal/text/explain"
)

// result is all that a model reads. It has no field for an account, a code, a link or a note, and
// its sentences never quote a caller, a customer or a shop.
type result struct {
	Order    *order    `json:"order,omitempty"`
	Verdict  string    `json:"verdict,omitempty" jsonschema:"WOULD_PAY or WOULD_WAIT_FOR_PERSON"`
	Payout   *payout   `json:"payout,omitempty"`
	Livemode *bool     `json:"livemode,omitempty" jsonschema:"With a payout. If false, it is only simulated, and the customer gets no money"`
	Refusals []refusal `json:"refusals,omitempty"`
	Earlier  []earlier `json:"earlier_payouts,omitempty" jsonschema:"Payouts on the order that this request may repeat"`
	Next     string    `json:"next" jsonschema:"What to do now"`
}

type order struct {
	OrderNo     string     `json:"order_no"`
	State       string     `json:"state,omitempty"`
	PlacedAt    *time.Time `json:"placed_at,omitempty"`
	Currency    string     `json:"currency"`
	Total       string     `json:"total"`
	Refunded    string     `json:"refunded"`
	Compensated string     `json:"compensated" jsonschema:"Total of the payouts that are paid or under way, and of what was paid elsewhere"`
	Elsewhere   string     `json:"paid_elsewhere,omitempty" jsonschema:"The part of compensated that the shop paid in another way. A person must decide on any further payout for the same reason"`
	Payouts     []payout   `json:"payouts,omitempty"`
	Reasons     []string   `json:"reasons,omitempty" jsonschema:"Valid reasons for a payout. If absent, use a short word such as shipping"`
}

type payout struct {
	PayoutNo string `json:"payout_no"`
	Status   string `json:"status" jsonschema:"WAITING_FOR_PERSON, WAITING_FOR_CUSTOMER, SENDING, PAID, REJECTED, CANCELLED, EXPIRED, FAILED or RETURNED"`
	Standing string `json:"standing" jsonschema:"Whether the customer has this compensation, by this payout or by one in its place: paid, paid_twice, under_way, unpaid or closed. A PAID payout may not have reached them"`
	Amount   string `json:"amount"`
	Currency string `json:"currency"`
	Reason   string `json:"reason"`
}

type earlier struct {
	PayoutNo string   `json:"payout_no"`
	Amount   string   `json:"amount"`
	Reason   string   `json:"reason"`
	Answers  []string `json:"answers,omitempty" jsonschema:"not_received: you may name it in replaces, if staff told you to pay it again. If absent, only a person can go on"`
}

func earlierOf(all []types.EarlierPayout) (out []earlier) {
	for _, p := range all {
		e := earlier{PayoutNo: p.PayoutNo, Amount: p.Money.Amount, Reason: p.Reason}
		for _, a := range p.Answers {
			e.Answers = append(e.Answers, a.Answer)
		}
		out = append(out, e)
	}
	return out
}

type refusal struct {
	Code     string     `json:"code"`
	Message  string     `json:"message"`
	Limit    string     `json:"limit,omitempty"`
	Used     string     `json:"used,omitempty" jsonschema:"How much of the limit was used before this request"`
	Unit     string     `json:"unit,omitempty"`
	ResetsAt *time.Time `json:"resets_at,omitempty"`
}

func orderOf(facts *domain.OrderFacts, cost *purchase.Cost, policy *domain.Policy) *order {
	currency := string(facts.Total.Currency)
	state, _ := policy.ReadOrderState(facts.State)
	var elsewhere int64
	for _, record := range cost.Elsewhere {
		elsewhere += record.Amount
	}
	o := &order{
		OrderNo: facts.ID, State: state, PlacedAt: route.OptionalTime(facts.PlacedAt), Currency: currency, Total: facts.Total.Amount(),
		Refunded:    route.Money(cost.Refunded, currency).Amount,
		Compensated: route.Money(cost.Compensated, currency).Amount,
		Reasons:     slices.DeleteFunc(slices.Clone(policy.ReasonsAllowed), func(r string) bool { return slices.Contains(policy.ReasonsDenied, r) }),
	}
	if elsewhere > 0 {
		o.Elsewhere = route.Money(elsewhere, currency).Amount
	}
	return o
}

// payoutOf describes a payout, and says what to do about it. Its promise must be in memory.
func payoutOf(m *domain.Merchant, p *domain.Payout, now time.Time) (described payout, next string) {
	promise := m.PromiseOf(p)
	standing := promise.Standing(now)
	status, next := string(p.State), afterEnd(standing, promise.Current() == p)
	if p.IsOpen() {
		status, next = progress(p)
	}
	return payout{PayoutNo: p.No, Status: status, Standing: string(standing), Amount: p.Money.Amount(), Currency: string(p.Money.Currency), Reason: p.Reason}, next
}

const handOver = "Hand the case to a person."

// progress names open states by who has to act: a model would take AUTHORIZED for paid.
func progress(p *domain.Payout) (status, next string) {
	switch {
	case p.State == domain.AwaitingApproval || p.State == domain.AwaitingSMS || p.State == domain.Requested:
		return "WAITING_FOR_PERSON", "Tell the customer that a colleague will review the payout. Do not promise it or request it again."
	case p.AwaitsClaim() || p.Confirming:
		return "WAITING_FOR_CUSTOMER", "Tell the customer that the shop will send them a link to collect the money. You cannot see that link."
	}
	return "SENDING", "Tell the customer that the payout is being processed. Call payout_status later, and do not request it again."
}

// afterEnd says what to do about a payout that has ended. It is current if no other takes its place.
func afterEnd(standing domain.Standing, isCurrent bool) string {
	paid := standing == domain.StandingPaid || standing == domain.StandingPaidTwice
	switch {
	case paid && isCurrent:
		return "Tell the customer that the money was sent."
	case paid:
		return "Another payout has paid the customer in its place; show_order lists it. Do not request it again."
	case standing == domain.StandingUnderWay:
		return "Tell the customer that a colleague is dealing with it. Do not promise the money or request it again."
	}
	return "Do not tell the customer that they were paid, and do not request it again. " + handOver
}

const withinLimit = "If the limit is an amount, you may request up to limit minus used. Do not split the payout. Otherwise hand the case to a person."

// advice has the rules that a model can do something about. Only their figures are shown: the
// others, such as the wallet's balance, are not for a conversation with a customer.
var advice = map[domain.Rule]string{
	domain.RuleCustomerMissing:     "Pass the verified customer. If the customer is not verified, hand the case to a person.",
	domain.RuleOrderMissing:        "This customer has no such order. Ask them to check the order number.",
	domain.RulePayoutMissing:       "You requested no such payout for this customer. Call show_order to see the order's payouts.",
	domain.RuleReasonNotAllowed:    "Use one of the reasons that show_order lists.",
	domain.RuleDuplicateSuspected:  "A payout for this already exists; show_order lists those of the order. Do not request another. If more is owed, hand the case to a person.",
	domain.RuleAmountBelowMin:      "Request at least the limit, or nothing.",
	domain.RuleAmountAboveMax:      withinLimit,
	domain.RuleOrderAmountExceeded: withinLimit,
	domain.RuleQuotaExceeded:       withinLimit,
}

// refuse is the error for a rule that this package checks itself.
func refuse(rule domain.Rule) error {
	p := route.NewProblem(http.StatusUnprocessableEntity, string(rule), "", "")
	p.Failures = []types.Failure{{Rule: string(rule)}}
	return p
}

func ruleRefusal(rule domain.Rule) refusal {
	return refusal{Code: string(rule), Message: explain.Title(explain.English, rule)}
}

// refusalOf drops a problem's detail and hint, which are for operators and may quote any input.
func refusalOf(p *route.Problem) result {
	only := func(message, next string) result {
		return result{Refusals: []refusal{{Code: p.Code, Message: message}}, Next: next}
	}
	switch {
	case p.Failures != nil:
		out := failedRules(p.Failures)
		out.Earlier = earlierOf(p.EarlierPayouts)
		return out
	case p.NeedsRetry():
		return only("temporarily unavailable", "Wait a few seconds, then repeat the call with the same arguments. That never pays twice.")
	case len(p.Errors) == 0:
		return only("the call cannot be completed", "Do not repeat the call. "+handOver)
	}
	field := strings.TrimPrefix(p.Errors[0].Location, "body.")
	if field == "payee" {
		return only("the order has no account that can be paid", handOver)
	}
	argument := cmp.Or(argumentOf[field], field)
	return only(argument+": "+p.Errors[0].Message, "Correct the argument and call again.")
}

// argumentOf has the fields of a payout request that the tools name differently.
var argumentOf = map[string]string{"money": "amount", "customer_account": "customer", "external": "ticket", "internal_note": "note"}

func failedRules(failures []types.Failure) (out result) {
	for _, f := range failures {
		rule := domain.Rule(f.Rule)
		if rule == domain.RuleOrderCustomerMismatch { // as show_order has it
			rule = domain.RuleOrderMissing
		}
		r := ruleRefusal(rule)
		if next, ok := advice[rule]; ok {
			r.Limit, r.Used, r.Unit, r.ResetsAt = f.Limit, f.Used, f.Unit, f.ResetsAt
			out.Next = cmp.Or(out.Next, next)
		} else {
			out.Next = "You cannot make this payout. " + handOver
		}
		out.Refusals = append(out.Refusals, r)
	}
	return out
}
