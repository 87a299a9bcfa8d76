package payouts

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/auth/access"
	"github.com/amends-ledger/amends/internal/payout"
	"github.com/amends-ledger/amends/internal/text/explain"
	"github.com/amends-ledger/amends/internal/text/texts"
	"github.com/amends-ledger/amends/internal/workflow"
	"github.com/amends-ledger/amends/ledger"
)

// Refusal is the problem of a refused payout request, with the earlier payouts that stand in its way.
func (s *Handlers) Refusal(ctx context.Context, c *route.Call, r ledger.Request, receipt ledger.Receipt) *route.Problem {
	p := s.refusedRequest(ctx, c, r, receipt)
	failures := receipt.Refusal().Failures
	concernsEarlier := func(f domain.Failure) bool { return payout.AsksAboutEarlier(f) || payout.CountsEarlier(f.Rule) }
	if len(p.Failures) < len(failures) || !slices.ContainsFunc(failures, concernsEarlier) { // the caller may not see them all
		return p
	}
	var earlier []types.EarlierPayout
	var err error
	if r.Key == workflow.DryKey {
		earlier, err = s.Unanswered(ctx, c, r, failures)
	} else {
		earlier, err = s.earlierAtRefusal(ctx, c, r, receipt)
	}
	if err != nil { // the refusal is stored, and its own advice holds
		s.Log.WarnContext(ctx, "api: a refusal lacks its earlier payouts", "request_id", c.RequestID, "error", route.SafeDetail(err.Error()))
		return p
	}
	p.EarlierPayouts = earlier
	if !c.FromConsole() { // its form asks
		adviseOnEarlier(p)
	}
	return p
}

func (s *Handlers) earlierAtRefusal(ctx context.Context, c *route.Call, r ledger.Request, receipt ledger.Receipt) ([]types.EarlierPayout, error) {
	terms := r.Command.(domain.RequestPayout).PayoutTerms
	q := payout.Question{Merchant: c.Merchant, Actor: c.Actor, Terms: terms, Failures: receipt.Refusal().Failures}
	all, err := payout.EarlierAtRefusal(ctx, &s.Reader.Reader, q, c.Automated(), receipt)
	return s.earlierBodies(ctx, c, all), err
}

// keyReused is the problem of a request whose key another one has used. Programs derive the key from a ticket,
// so a new key alone would pay that ticket twice. reused is the ledger's error.
func (s *Handlers) keyReused(ctx context.Context, c *route.Call, r ledger.Request, reused error) error {
	first, err := s.Ledger.Lookup(ctx, domain.MerchantStream(c.Merchant), r.Key)
	if err != nil {
		return err
	}
	q := payout.Question{Merchant: c.Merchant, Actor: c.Actor, Terms: r.Command.(domain.RequestPayout).PayoutTerms}
	readsRecords := false
	err = s.Ledger.ViewPayouts(ctx, c.Merchant, []string{first.Payout()}, func(m *domain.Merchant) {
		readsRecords = access.Of("list-payouts").Standing(m, c.Actor) == nil
		if p := m.Payouts[first.Payout()]; p != nil && (p.IsOpen() || p.State == domain.Paid) {
			q.KeyOf = p.No
		}
	})
	if err != nil || !readsRecords {
		return cmp.Or(err, reused)
	}
	earlier, err := s.unanswered(ctx, c, q)
	if err != nil || earlier == nil {
		return cmp.Or(err, reused)
	}
	p := s.Failed(ctx, c, reused)
	p.EarlierPayouts, p.Hint = earlier, joinedHints(earlier)
	return p
}

func joinedHints(earlier []types.EarlierPayout) string {
	var hints []string
	for _, e := range earlier {
		hints = append(hints, e.Hint)
	}
	return strings.Join(hints, " | ")
}

// adviseOnEarlier puts the ways on in place of a failure's general advice.
func adviseOnEarlier(p *route.Problem) {
	for i := range p.Failures {
		f := &p.Failures[i]
		named := slices.IndexFunc(p.EarlierPayouts, func(e types.EarlierPayout) bool { return e.PayoutNo == f.Earlier })
		switch rule := domain.Rule(f.Rule); {
		case payout.AsksAboutEarlier(domain.Failure{Rule: rule, Name: f.Name}) && named >= 0:
			f.Try = p.EarlierPayouts[named].Hint
		case payout.CountsEarlier(rule) && slices.ContainsFunc(p.EarlierPayouts, types.EarlierPayout.MayBeMeant):
			f.Try = joinedHints(p.EarlierPayouts)
		default:
			continue
		}
		if i == p.Deciding {
			p.Hint = f.Try
		}
	}
}

// Unanswered returns the earlier payouts that a request has said nothing about, or not enough.
func (s *Handlers) Unanswered(ctx context.Context, c *route.Call, r ledger.Request, failures []domain.Failure) ([]types.EarlierPayout, error) {
	terms := r.Command.(domain.RequestPayout).PayoutTerms
	return s.unanswered(ctx, c, payout.Question{Merchant: c.Merchant, Actor: c.Actor, Terms: terms, Failures: failures})
}

func (s *Handlers) unanswered(ctx context.Context, c *route.Call, q payout.Question) ([]types.EarlierPayout, error) {
	terms, failures := q.Terms, q.Failures
	all, err := s.Preparer.EarlierPayouts(ctx, q)
	return s.earlierBodies(ctx, c, slices.DeleteFunc(all, func(e payout.Earlier) bool {
		no := e.Payout.No
		isNamed := slices.ContainsFunc(failures, func(f domain.Failure) bool { return f.Earlier == no && payout.AsksAboutEarlier(f) })
		needsCase := failures != nil && no == terms.Replaces && len(e.Answers) > 0 && e.Answers[0].Kind == payout.Report
		isAnswered := terms.Replaces != "" || no == terms.Earlier || slices.Contains(domain.Each(terms.AdditionalTo), no)
		return isAnswered && !isNamed && !needsCase
	})), err
}

func (s *Handlers) earlierBodies(ctx context.Context, c *route.Call, all []payout.Earlier) (bodies []types.EarlierPayout) {
	for _, e := range all {
		p := &e.Payout
		body := types.EarlierPayout{
			PayoutNo: p.No, OrderNo: p.Order, Status: string(p.State), Money: *route.WireMoney(p.Money), Reason: p.Reason,
			RequestedAt: p.RequestedAt, Answers: []types.EarlierAnswer{},
		}
		if !c.Automated() {
			body.RequestedBy = p.By.String()
		}
		if e.Missing.Minor > 0 {
			body.Missing = route.WireMoney(e.Missing)
		}
		for _, a := range e.Answers {
			body.Answers = append(body.Answers, types.EarlierAnswer{Answer: string(a.Kind), Replaces: a.Replaces, Because: string(a.Because), AdditionalTo: a.AdditionalTo})
		}
		body.Hint = s.earlierHint(ctx, c, &e)
		bodies = append(bodies, body)
	}
	return bodies
}

// earlierHint names fields for a program, and flags for the command line.
func (s *Handlers) earlierHint(ctx context.Context, c *route.Call, e *payout.Earlier) string {
	words, p := texts.In(string(c.Lang)), &e.Payout
	who, missing := "", ""
	if !c.Automated() {
		who = explain.Actor(c.Lang, p.By)
	}
	if e.Missing.Minor > 0 {
		missing = e.Missing.String()
	}
	state := explain.Label(c.Lang, explain.State, string(p.State))
	if p.Delivery == domain.DeliveryMisdirected {
		state = words.Say("replay.result.misdirected")
	}
	when := p.RequestedAt.In(s.Zone(ctx, c.Merchant)).Format("2006-01-02 15:04")
	parts := []string{words.Say("earlier.facts", "payout", p.No, "money", p.Money.String(), "reason", explain.ReasonLabel(c.Lang, p.Reason, ""),
		"time", when, "who", who, "state", state)}
	if p.IsOpen() && (len(e.Answers) == 0 || e.Answers[0].Replaces == "") {
		parts = append(parts, words.Say("earlier.not_yours"))
	}
	for _, a := range e.Answers {
		key := "earlier." + string(a.Kind)
		if a.Kind == payout.Report && !c.May("open-dispute") {
			key += ".owner"
		}
		parts = append(parts, words.Say(key, "how", howToAnswer(c, p.No, a), "missing", missing))
	}
	return words.Join("earlier.join", parts)
}

func howToAnswer(c *route.Call, payoutNo string, a payout.Answer) string {
	switch {
	case a.Kind == payout.Report && c.FromProgram():
		return "POST /v1/merchants/" + c.Merchant + "/payouts/" + payoutNo + "/disputes (kind=not_received)"
	case a.Kind == payout.Report:
		return "amends disputes open " + payoutNo + " --kind not_received"
	}
	var given []string
	for _, field := range [][2]string{{"replaces", a.Replaces}, {"because", string(a.Because)}, {"additional_to", strings.Join(a.AdditionalTo, ",")}} {
		name, value := field[0], field[1]
		switch {
		case value == "":
		case c.FromProgram():
			given = append(given, name+"="+value)
		default:
			given = append(given, "--"+strings.ReplaceAll(name, "_", "-")+" "+value)
		}
	}
	if c.FromProgram() {
		return "(" + strings.Join(append(given, "Idempotency-Key=NEW_KEY"), ", ") + ")"
	}
	return strings.Join(given, " ")
}
