package payout_test

import (
	"errors"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/api/apitest"
)

// askedShop has the order r1, and names the payouts on it A, B and so on.
type askedShop struct {
	*apitest.World
	t     *testing.T
	names []string // pairs of a number and its name
}

func (s *askedShop) request(as client.Token, amount, reason string, pays bool, onTopOf ...string) string {
	ctx, m := s.t.Context(), s.As(as).Merchant("m1")
	q := types.PayoutRequest{OrderNo: "r1", Money: apitest.CNY(amount), Reason: reason}
	if onTopOf != nil {
		q.AdditionalTo = &onTopOf
	}
	receipt, err := m.RequestPayout(ctx, q)
	check(s.t, err)
	no := receipt.Value.PayoutNo
	s.names = append(s.names, no, string(rune('A'+len(s.names)/2)))
	if pays {
		code, err := s.Code(ctx, no)
		check(s.t, err)
		_, err = m.ConfirmSMS(ctx, no, code)
		check(s.t, err)
		_, err = m.AwaitPayout(ctx, no)
		check(s.t, err)
	}
	return no
}

func (s *askedShop) paid(amount string) string {
	return s.request(apitest.Agent, amount, "quality", true)
}

func (s *askedShop) underpaid() string {
	ctx, owner, no := s.t.Context(), s.As(apitest.Owner).Merchant("m1"), s.paid("5.00")
	_, err := owner.Contest(ctx, no, types.DisputeOpen{Kind: "underpaid", Claimed: new(apitest.CNY("10.00"))})
	check(s.t, err)
	_, err = owner.ResolveDispute(ctx, no, no+"-D1", types.DisputeResolve{Outcome: "upheld"})
	check(s.t, err)
	return no
}

// answers makes a dry run as the agent.
func (s *askedShop) answers(q types.PayoutRequest) string {
	receipt, err := s.As(apitest.Agent).Merchant("m1").CheckPayout(s.t.Context(), q)
	earlier := receipt.EarlierPayouts
	if refusal, refused := errors.AsType[*types.Problem](err); refused {
		earlier, err = refusal.EarlierPayouts, nil
		if strings.Contains(refusal.Hint, "at most") && len(earlier) > 0 && earlier[0].MayBeMeant() {
			s.t.Errorf("the hint advises paying less: %s", refusal.Hint)
		}
	}
	check(s.t, err)
	return s.describe(earlier)
}

// describe writes each payout as "A: answer(payouts it names) …".
func (s *askedShop) describe(earlier []types.EarlierPayout) string {
	var words []string
	for _, p := range earlier {
		words = append(words, p.PayoutNo+":")
		if p.Missing != nil {
			words = append(words, p.Missing.Amount)
		}
		for _, a := range p.Answers {
			words = append(words, a.Answer+"("+strings.TrimSpace(a.Replaces+" "+a.Because+strings.Join(a.AdditionalTo, ","))+")")
		}
	}
	return strings.NewReplacer(s.names...).Replace(strings.Join(words, " "))
}

func TestWhichAnswersFit(t *testing.T) {
	t.Parallel()
	type request = *types.PayoutRequest
	for name, c := range map[string]struct {
		total  string
		before func(s *askedShop, q request) // q asks for 20.00 for quality
		want   string
	}{
		"no earlier payout":    {"300.00", func(*askedShop, request) {}, ""},
		"her own waits":        {"300.00", func(s *askedShop, _ request) { s.request(apitest.Agent, "8.00", "other", false) }, "A: mistake(A mistake) additional(A)"},
		"a colleague's waits":  {"300.00", func(s *askedShop, _ request) { s.request(apitest.Owner, "8.00", "other", false) }, "A: additional(A)"},
		"paid for that reason": {"300.00", func(s *askedShop, _ request) { s.paid("8.00") }, "A: not_received(A not_received) additional(A)"},
		"paid that amount":     {"300.00", func(s *askedShop, q request) { s.paid("20.00"); q.Reason = "other" }, "A: not_received(A not_received) additional(A)"},
		"paid something else":  {"300.00", func(s *askedShop, q request) { s.paid("8.00"); q.Reason = "other" }, ""},
		"no room for a resend": {"30.00", func(s *askedShop, _ request) { s.paid("20.00") }, "A: report() additional(A)"},
		"room for less":        {"30.00", func(s *askedShop, q request) { s.paid("20.00"); q.Money.Amount = "5.00" }, "A: not_received(A not_received) additional(A)"},
		"more than the payout": {"30.00", func(s *askedShop, q request) { s.paid("10.00"); q.Money.Amount = "25.00" }, "A: not_received(A not_received) additional(A)"},
		"no room at all":       {"8.00", func(s *askedShop, q request) { s.paid("8.00"); q.Reason = "other" }, "A: report()"},
		"said to be on top":    {"30.00", func(s *askedShop, q request) { q.AdditionalTo = &[]string{s.paid("20.00")} }, ""},
		"said to be earlier":   {"300.00", func(s *askedShop, q request) { q.Earlier = s.paid("20.00") }, ""},
		"a resend":             {"300.00", func(s *askedShop, q request) { q.Replaces, q.Because = s.paid("20.00"), "not_received" }, ""},
		"a refused resend":     {"30.00", func(s *askedShop, q request) { q.Replaces, q.Because = s.paid("20.00"), "not_received" }, "A: report() additional(A)"},
		"replaces without why": {"300.00", func(s *askedShop, q request) { q.Replaces = s.paid("20.00") }, "A: not_received(A not_received) additional(A)"},
		"an open rest":         {"300.00", func(s *askedShop, q request) { s.underpaid(); q.Reason = "other" }, "A: 10.00 rest(A) unrelated()"},
		"a rest of its reason": {"300.00", func(s *askedShop, _ request) { s.underpaid() }, "A: 10.00 not_received(A not_received) rest(A)"},
		"two": {"300.00", func(s *askedShop, _ request) {
			s.request(apitest.Owner, "7.00", "other", false, s.paid("8.00"))
		}, "B: additional(B,A) A: not_received(A not_received) additional(B,A)"},
		"on another order": {"300.00", func(s *askedShop, q request) {
			s.paid("20.00")
			facts := types.OrderFacts{State: "completed", Customer: "lily", Total: apitest.CNY("300.00")}
			check(s.t, s.As(apitest.Platform).Merchant("m1").PutOrder(s.t.Context(), "r2", facts))
			q.OrderNo = "r2"
		}, "A: additional(A)"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := &askedShop{World: openShopWith(t, sandboxOnly{}, false), t: t}
			facts := types.OrderFacts{State: "completed", Customer: "lily", Total: apitest.CNY(c.total)}
			check(t, s.As(apitest.Platform).Merchant("m1").PutOrder(t.Context(), "r1", facts))
			q := types.PayoutRequest{OrderNo: "r1", Money: apitest.CNY("20.00"), Reason: "quality"}
			c.before(s, &q)
			if got := s.answers(q); got != c.want {
				t.Errorf("got %q, want %q", got, c.want)
			}
		})
	}
}

func TestStoredRefusalKeepsItsAnswers(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		total  string
		before func(s *askedShop) (replaces string)
		want   string
	}{
		"her own waits":       {"300.00", func(s *askedShop) string { s.request(apitest.Agent, "20.00", "quality", false); return "" }, "A: mistake(A mistake) additional(A)"},
		"a colleague's waits": {"300.00", func(s *askedShop) string { s.request(apitest.Owner, "20.00", "quality", false); return "" }, "A: additional(A)"},
		"paid":                {"300.00", func(s *askedShop) string { s.paid("20.00"); return "" }, "A: not_received(A not_received) additional(A)"},
		"no room":             {"30.00", func(s *askedShop) string { s.paid("20.00"); return "" }, "A: report() additional(A)"},
		"a refused resend":    {"30.00", func(s *askedShop) string { return s.paid("20.00") }, "A: report() additional(A)"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s, ctx := &askedShop{World: openShopWith(t, sandboxOnly{}, false), t: t}, t.Context()
			facts := types.OrderFacts{State: "completed", Customer: "lily", Total: apitest.CNY(c.total)}
			check(t, s.As(apitest.Platform).Merchant("m1").PutOrder(ctx, "r1", facts))
			q := types.PayoutRequest{OrderNo: "r1", Money: apitest.CNY("20.00"), Reason: "quality", Replaces: c.before(s)}
			if q.Replaces != "" {
				q.Because = "not_received"
			}
			for attempt := range 2 {
				_, err := s.As(apitest.Agent).Merchant("m1").RequestPayout(ctx, q, client.WithKey("again"))
				refusal, refused := errors.AsType[*types.Problem](err)
				if !refused || s.describe(refusal.EarlierPayouts) != c.want {
					t.Fatalf("attempt %d: got %+v, want %q", attempt, refusal, c.want)
				}
				_, _ = s.As(apitest.Owner).Merchant("m1").Cancel(ctx, s.names[0], "") // a paid one stays
			}
		})
	}
}
