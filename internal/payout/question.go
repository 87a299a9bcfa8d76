package payout

import (
	"context"
	"slices"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/workflow"
	"github.com/amends-ledger/amends/ledger"
)

// maxEarlier is as many payouts as a request's additional_to can name, less room for suspects.
const maxEarlier = 90

// AnswerKind is a way in which a request can relate to an earlier payout.
type AnswerKind string

// The kinds, in the order in which they are offered: what pays both comes last.
const (
	Mistake     AnswerKind = "mistake"      // the request corrects it
	NotReceived AnswerKind = "not_received" // the request sends it again
	Report      AnswerKind = "report"       // it did not arrive, and the limits count it until a case is upheld
	Rest        AnswerKind = "rest"         // the request pays toward what is missing of it
	Unrelated   AnswerKind = "unrelated"    // the request is for something else, and the rest stays owed
	Additional  AnswerKind = "additional"   // the request comes on top of it
)

// Answer is one way on, with the terms that the request needs for it.
type Answer struct {
	Kind         AnswerKind
	Replaces     string
	Because      domain.Because
	AdditionalTo []string
}

// Earlier is a payout beside a request, with the answers that fit. It has none if the caller cannot
// go on without somebody else.
type Earlier struct {
	Payout  domain.Payout
	Missing domain.Money // of its rest; 0 if none is owed, or if the amount is not known
	Answers []Answer
}

// Question is a request that may relate to earlier payouts. Its amount and reason may be empty.
type Question struct {
	Merchant string
	Actor    domain.Actor
	Terms    domain.PayoutTerms // as Prepare has completed them
	Failures []domain.Failure   // of its refusal, if any
	KeyOf    string             // the payout that its idempotency key was used for, if that was another request
}

// EarlierPayouts returns the payouts that a request should say something about, and the answers that fit
// each. Every entrance presents this result. What the request has answered already makes no difference,
// so that a form can show the choice.
func (p *Preparer) EarlierPayouts(ctx context.Context, q Question) (all []Earlier, err error) {
	asked := q.Terms
	q.Terms.Replaces, q.Terms.Because = "", ""
	named := namedBy(q.Failures)
	if q.KeyOf != "" {
		named = append(named, q.KeyOf)
	}
	var elsewhere []string
	err = p.try(ctx, q.Merchant, q.Actor, q.Terms, func(t trial) { all, elsewhere = t.earlierPayouts(asked.Money, named) })
	if err != nil || elsewhere == nil {
		return all, err
	}
	return p.withSuspects(ctx, q, all, elsewhere)
}

func namedBy(failures []domain.Failure) (numbers []string) {
	for _, f := range failures {
		isPayout := f.Earlier != "" && !domain.IsElsewhereNo(f.Earlier)
		if AsksAboutEarlier(f) && isPayout && f.Name != "unrelated" && !slices.Contains(numbers, f.Earlier) {
			numbers = append(numbers, f.Earlier)
		}
	}
	return numbers
}

// AsksAboutEarlier reports whether a failure is resolved by an answer about the payout that it names.
func AsksAboutEarlier(f domain.Failure) bool {
	namesOne := f.Rule == domain.RuleDuplicateSuspected || f.Rule == domain.RuleReplacementForbidden
	return namesOne && !isTooSmall(f)
}

func isTooSmall(f domain.Failure) bool {
	return f.Rule == domain.RuleReplacementForbidden && f.Name == "less_than_owed"
}

// CountsEarlier reports whether a rule's limit counts a payout that did not arrive, until its case is upheld.
// The usual advice, to request what is left, would underpay the customer.
func CountsEarlier(rule domain.Rule) bool {
	return slices.Contains([]domain.Rule{
		domain.RuleOrderAmountExceeded, domain.RuleOrderCountExceeded, domain.RuleOrderWindowClosed, domain.RuleCustomerLimitExceeded,
	}, rule)
}

// ElsewhereBeforeComplaint is [domain.Merchant.ElsewhereBeforeComplaint].
func (p *Preparer) ElsewhereBeforeComplaint(ctx context.Context, merchant, payoutNo string) (numbers []string, err error) {
	err = p.try(ctx, merchant, domain.Actor{Role: domain.RoleOwner}, domain.PayoutTerms{}, func(t trial) { numbers = t.m.ElsewhereBeforeComplaint(payoutNo) })
	return numbers, err
}

// try calls use with a copy of the merchant's state, again if that lacked a record.
func (p *Preparer) try(ctx context.Context, merchant string, actor domain.Actor, terms domain.PayoutTerms, use func(trial)) error {
	r := ledger.Request{Merchant: merchant, Key: workflow.DryKey, Actor: actor, Command: domain.RequestPayout{PayoutTerms: terms}}
	return p.Ledger.Try(ctx, r, func(m *domain.Merchant, meta domain.Meta, latest *domain.PolicyPublished) {
		use(trial{m: m, meta: meta, latest: latest, terms: terms})
	})
}

// withSuspects adds payouts of other orders. A request cannot replace those.
func (p *Preparer) withSuspects(ctx context.Context, q Question, all []Earlier, numbers []string) ([]Earlier, error) {
	err := p.Ledger.ViewPayouts(ctx, q.Merchant, numbers, func(m *domain.Merchant) {
		t := trial{m: m, meta: domain.Meta{Actor: q.Actor}, terms: q.Terms}
		for _, no := range numbers {
			if suspect := m.Payouts[no]; suspect != nil && !t.isAutomated() {
				all = append(all, Earlier{Payout: *suspect, Answers: []Answer{t.onTop(Additional, numbers)}})
			}
		}
	})
	return all, err
}

// earlierPayouts is EarlierPayouts for the purchase. It also returns those of named that belong to another.
func (t trial) earlierPayouts(money domain.Money, named []string) (all []Earlier, elsewhere []string) {
	unsettled, isFull := t.unsettled()
	counted := t.countedPayouts()
	asked := slices.Clone(unsettled)
	var underpaid []string
	for _, p := range counted {
		_, owesRest := t.m.RestOwed(p.No)
		mayBeMeant := p.Reason == t.terms.Reason || p.Money == money || isFull
		sameTicket := p.External != "" && p.External == t.terms.External
		switch {
		case slices.Contains(asked, p.No):
		case slices.Contains(named, p.No), sameTicket && t.terms.Earlier == "":
			asked = append(asked, p.No)
		case !p.Reached() || t.terms.Earlier != "": // a follow-up has said what it is for
		case mayBeMeant:
			asked = append(asked, p.No)
		case owesRest:
			underpaid = append(underpaid, p.No)
		}
	}
	for _, no := range named {
		if !slices.Contains(asked, no) && !slices.Contains(elsewhere, no) {
			elsewhere = append(elsewhere, no)
		}
	}
	asked = asked[:min(len(asked), maxEarlier)]
	for _, no := range asked {
		p := t.m.Payouts[no]
		missing, owesRest := t.m.RestOwed(no)
		answers := t.situationOf(p, money).inPlaceOf(no)
		switch {
		case isFull || t.isAutomated():
		case owesRest:
			answers = append(answers, t.onTop(Rest, slices.Concat(asked, elsewhere)))
		default:
			answers = append(answers, t.onTop(Additional, slices.Concat(asked, elsewhere)))
		}
		all = append(all, Earlier{*p, missing, answers})
	}
	for _, no := range underpaid {
		if missing, _ := t.m.RestOwed(no); !t.isAutomated() {
			all = append(all, Earlier{*t.m.Payouts[no], missing, []Answer{t.onTop(Rest, []string{no}), {Kind: Unrelated}}})
		}
	}
	return all, elsewhere
}

// unsettled returns a payout of each promise that is not plainly paid, and whether the earlier payouts
// leave no room for another.
func (t trial) unsettled() (numbers []string, isFull bool) {
	for _, c := range domain.PayoutLimits(t.m, &t.terms, t.meta, t.latest) {
		if c.Rule == domain.RuleDuplicateSuspected {
			numbers = append(numbers, c.Earlier)
		}
		usedUp := c.Rule == domain.RuleOrderAmountExceeded || c.Rule == domain.RuleOrderCountExceeded
		isFull = isFull || usedUp && !c.Holds && !c.Approvable
	}
	return numbers, isFull
}

// countedPayouts returns the payouts that count against the limits of the purchase.
func (t trial) countedPayouts() (all []*domain.Payout) {
	orders := []string{t.terms.OrderNo}
	if t.terms.Order != nil {
		orders = append(orders, domain.Each(t.terms.Order.Parts)...)
	}
	if o := t.m.Orders[t.terms.OrderNo]; o != nil {
		orders = append(orders, o.Linked...)
	}
	slices.Sort(orders)
	for _, counted := range t.m.Purchase(slices.Compact(orders)).Payouts {
		if p := t.m.Payouts[counted.Payout]; p != nil {
			all = append(all, p)
		}
	}
	return all
}

// situation is what decides whether a request can take the place of a payout.
type situation struct {
	state         domain.PayoutState
	isPaid        bool // the customer has the money, as far as anything is proved
	isAutomated   bool // the caller is a program that talks to the customer
	mayCancel     func() bool
	exceedsLimits func(resend Answer) bool
}

// inPlaceOf returns the answers by which the request takes the place of a payout.
func (s situation) inPlaceOf(payoutNo string) []Answer {
	mistake := Answer{Kind: Mistake, Replaces: payoutNo, Because: domain.BecauseMistake}
	resend := Answer{Kind: NotReceived, Replaces: payoutNo}
	isWaiting := slices.Contains([]domain.PayoutState{domain.Requested, domain.AwaitingSMS, domain.AwaitingApproval, domain.Authorized}, s.state)
	isAtProvider := s.state == domain.Submitted || s.state == domain.Unknown
	mayReachCustomer := isWaiting || isAtProvider || s.isPaid
	switch {
	case s.isAutomated && mayReachCustomer:
		return nil
	case isWaiting && s.mayCancel():
		return []Answer{mistake}
	case isWaiting:
		return nil
	case s.state == domain.Expired && !s.isAutomated:
		return []Answer{mistake, resend}
	case !s.isPaid:
		return []Answer{resend}
	}
	resend.Because = domain.BecauseNotReceived
	if s.exceedsLimits(resend) {
		return []Answer{{Kind: Report}}
	}
	return []Answer{resend}
}

func (t trial) situationOf(p *domain.Payout, money domain.Money) situation {
	return situation{
		state: p.State, isAutomated: t.isAutomated(),
		isPaid:        p.Reached() && p.Recovered < p.Money.Minor && p.Delivery != domain.DeliveryCredited,
		mayCancel:     func() bool { return t.mayCancel(p) },
		exceedsLimits: func(resend Answer) bool { return t.exceedsLimits(resend, p, money) },
	}
}

func (t trial) mayCancel(p *domain.Payout) bool {
	events, _, _ := domain.Decide(t.m, domain.CancelPayout{Payout: p.No}, t.meta, t.latest) // an invalid one has no events
	return slices.ContainsFunc(events, func(e domain.Event) bool {
		_, cancelled := e.(domain.PayoutCancelled)
		return cancelled
	})
}

// exceedsLimits reports whether sending a payout again is refused because the limits still count it. A
// request for more than the payout is judged by the payout's amount, since it could ask for that.
func (t trial) exceedsLimits(resend Answer, p *domain.Payout, money domain.Money) bool {
	t.terms.Replaces, t.terms.Because, t.terms.AdditionalTo = resend.Replaces, resend.Because, nil
	t.terms.Money, t.terms.Reason = p.Money, p.Reason
	if money.Minor > 0 {
		t.terms.Money.Minor = min(money.Minor, p.Money.Minor)
	}
	return slices.ContainsFunc(t.decideOnce().obstacles, func(f domain.Failure) bool { return CountsEarlier(f.Rule) })
}

// onTop is an answer that names payouts besides those that the request names already.
func (t trial) onTop(kind AnswerKind, numbers []string) Answer {
	all := slices.Clone(domain.Each(t.terms.AdditionalTo))
	for _, no := range numbers {
		if !slices.Contains(all, no) {
			all = append(all, no)
		}
	}
	return Answer{Kind: kind, AdditionalTo: all}
}
