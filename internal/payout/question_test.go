package payout

import (
	"strings"
	"testing"

	"github.com/amends-ledger/amends/domain"
)

// describe writes each payout as "A: answer answer(payouts it comes on top of)".
func (s *shop) describe(all []Earlier, err error) string {
	s.t.Helper()
	s.check(err)
	var words []string
	for _, e := range all {
		words = append(words, e.Payout.No+":")
		for _, a := range e.Answers {
			word := string(a.Kind)
			if a.AdditionalTo != nil {
				word += "(" + strings.Join(a.AdditionalTo, ",") + ")"
			}
			words = append(words, word)
		}
	}
	return strings.NewReplacer(s.letters...).Replace(strings.Join(words, " "))
}

// question is amy's, about 20.00 for a reason that no earlier payout has.
func (s *shop) question(orderNo string) Question {
	return Question{Merchant: "m1", Actor: amy, Terms: s.command(asking(orderNo, 20_00, "other")).PayoutTerms}
}

func (s *shop) earlier(q Question) string {
	s.t.Helper()
	return s.describe(s.EarlierPayouts(s.ctx, q))
}

func suspecting(numbers ...string) (all []domain.Failure) {
	for _, no := range numbers {
		all = append(all, domain.Failure{Rule: domain.RuleDuplicateSuspected, Earlier: no})
	}
	return all
}

func TestWhichPayoutsARequestMayMean(t *testing.T) {
	s := newShop(t)
	s.put("o1", sale("lily", ""))
	s.put("o2", sale("lily", ""))
	r := asking("o1", 8_00, "quality")
	r.Terms.External = "ticket-1"
	a, b := s.paid(r), s.paid(asking("o2", 9_00, "quality"))
	s.give(owner, domain.RecordPaidElsewhere{OrderNo: "o1", Money: cny(20_00), Reason: "other", External: "cash"})
	const meant = "A: not_received additional(A)"
	for name, c := range map[string]struct {
		change func(*Question)
		want   string
	}{
		"nothing in common":          {func(*Question) {}, ""},
		"its reason":                 {func(q *Question) { q.Terms.Reason = "quality" }, meant},
		"its amount":                 {func(q *Question) { q.Terms.Money = cny(8_00) }, meant},
		"its ticket":                 {func(q *Question) { q.Terms.External = "ticket-1" }, meant},
		"no ticket on either":        {func(q *Question) { *q = s.question("o2") }, ""},
		"its key":                    {func(q *Question) { q.KeyOf = a }, meant},
		"suspected":                  {func(q *Question) { q.Failures = suspecting(a) }, meant},
		"answered already":           {func(q *Question) { q.KeyOf, q.Terms.AdditionalTo = a, &[]string{a} }, meant},
		"a follow-up for its reason": {func(q *Question) { q.Terms.Reason, q.Terms.Earlier = "quality", a }, ""},
		"a follow-up on its ticket":  {func(q *Question) { q.Terms.External, q.Terms.Earlier = "ticket-1", a }, ""},
		"another order, named twice": {func(q *Question) { q.Failures, q.KeyOf = suspecting(b), b }, "B: additional(B)"},
		"an unknown payout":          {func(q *Question) { q.KeyOf = "UNKNOWN" }, ""},
		"a program":                  {func(q *Question) { q.Actor, q.Failures = bot, suspecting(a, b) }, "A:"},
	} {
		q := s.question("o1")
		c.change(&q)
		expect(t, name, s.earlier(q), c.want)
	}
}

func TestWhichFailuresNameAPayout(t *testing.T) {
	t.Parallel()
	failures := append(suspecting("A", "", "A"),
		domain.Failure{Rule: domain.RuleReplacementForbidden, Earlier: "B"},
		domain.Failure{Rule: domain.RuleReplacementForbidden, Earlier: "C", Name: "unrelated"},
		domain.Failure{Rule: domain.RulePayeeDisputed, Earlier: "D"},
	)
	expect(t, "named", namedBy(failures), []string{"A", "B"})
}

func TestNothingComesOnTopOfAFullOrder(t *testing.T) {
	s := newShop(t)
	s.put("o1", sale("lily", ""))
	s.paid(asking("o1", 8_00, "quality"))
	s.policy.OrderCountMax = 1
	s.publish()
	expect(t, "full", s.earlier(s.question("o1")), "A: report")

	s.policy.ApprovalRules = []domain.Rule{domain.RuleOrderCountExceeded}
	s.publish()
	expect(t, "an approver can allow more", s.earlier(s.question("o1")), "")

	s.policy.OrderCountMax, s.policy.CustomerCountMax = 3, 1
	s.publish()
	expect(t, "the limit is not the order's", s.earlier(s.question("o1")), "")
}

func TestOnlyAPersonIsAskedAboutARest(t *testing.T) {
	s := newShop(t)
	s.put("o1", sale("lily", ""))
	no := s.paid(asking("o1", 8_00, "quality"))
	s.give(owner, domain.OpenDispute{Payout: no, Kind: "underpaid", Claimed: new(cny(10_00))})
	s.give(owner, domain.ResolveDispute{Payout: no, Dispute: no + "-D1", Outcome: domain.DisputeUpheld})
	q := s.question("o1")
	expect(t, "a person", s.earlier(q), "A: rest(A) unrelated")
	q.Actor = bot
	expect(t, "a program", s.earlier(q), "")
}

func TestPayoutsOfAPartAreAskedAbout(t *testing.T) {
	s := newShop(t)
	s.put("part", sale("lily", ""))
	s.paid(asking("part", 20_00, "quality"))
	s.put("main", sale("lily", ""), "part")
	q := s.question("main")
	expect(t, "the order lists the part", s.earlier(q), "A: not_received additional(A)")
}

func TestPromiseIsAskedAboutOnce(t *testing.T) {
	s := newShop(t)
	s.put("o1", sale("lily", ""))
	r := asking("o1", 20_00, "quality")
	r.Terms.Replaces = s.paid(r)
	s.give(processor, domain.RecordReturned{Payout: r.Terms.Replaces})
	s.paid(r)
	expect(t, "a returned payout and its replacement", s.earlier(s.question("o1")), "B: not_received additional(B)")
}

func TestWhatTakesThePlaceOfAPayoutThatHasEnded(t *testing.T) {
	s := newShop(t)
	m := s.world.State("m1")
	resend, mistake := Answer{Kind: NotReceived, Replaces: "A"}, Answer{Kind: Mistake, Replaces: "A", Because: domain.BecauseMistake}
	for name, c := range map[string]struct {
		by     domain.Actor
		payout domain.Payout
		want   []Answer
	}{
		"failed":                 {amy, domain.Payout{State: domain.Failed}, []Answer{resend}},
		"expired":                {amy, domain.Payout{State: domain.Expired}, []Answer{mistake, resend}},
		"expired, for a program": {bot, domain.Payout{State: domain.Expired}, []Answer{resend}},
		"partly recovered":       {bot, domain.Payout{State: domain.Paid, Recovered: 4_99}, nil},
		"recovered":              {bot, domain.Payout{State: domain.Paid, Recovered: 5_00}, []Answer{resend}},
		"credited back":          {bot, domain.Payout{State: domain.Paid, Delivery: domain.DeliveryCredited}, []Answer{resend}},
	} {
		c.payout.Money = cny(5_00)
		run := trial{m: m, meta: domain.Meta{Actor: c.by}}
		expect(t, name, run.situationOf(&c.payout, cny(5_00)).inPlaceOf("A"), c.want)
	}
}
