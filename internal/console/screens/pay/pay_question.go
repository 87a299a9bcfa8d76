package pay

import (
	"slices"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/eventlog/commandid"
	"github.com/amends-ledger/amends/internal/payout"
)

// because is what a request has to say to replace the payout.
func because(e parts.EarlierPayout) domain.Because {
	switch {
	case e.Offers(payout.Report): // the limits then show why
		return domain.BecauseNotReceived
	case len(e.Answers) > 0:
		return domain.Because(e.Answers[0].Because)
	}
	return ""
}

func numbersOf(all []parts.EarlierPayout) (numbers []string) {
	for _, e := range all {
		numbers = append(numbers, e.PayoutNo)
	}
	return numbers
}

// Additional is the answer that replaces none of the earlier payouts.
func (r *relation) Additional() string {
	return parts.AdditionalPrefix + strings.Join(numbersOf(r.Earlier), " ")
}

// OnTop is the answer about the suspects.
func (r *relation) OnTop() string { return strings.Join(numbersOf(r.Suspects), " ") }

// SuspectsElsewhere reports whether the question begins with what was paid elsewhere.
func (r *relation) SuspectsElsewhere() bool { return domain.IsElsewhereNo(r.Suspects[0].PayoutNo) }

// IsOnTop reports whether that answer was given for all of them.
func (r *relation) IsOnTop() bool { return slices.Equal(r.confirmed, numbersOf(r.Suspects)) }

func (r *relation) asksAbout(no string) bool {
	return slices.Contains(numbersOf(slices.Concat(r.Earlier, r.Suspects)), no)
}

// askAboutEarlier shows the payouts that the API lists for the form's reason and amount. It needs p.Room.
func (p *payView) askAboutEarlier(v *shell.Visit) error {
	if p.From != "" {
		return nil
	}
	if err := p.listEarlier(v); err != nil {
		return err
	}
	if p.answered == nil {
		return nil
	}
	listed := p.asksAbout(p.answered.PayoutNo)
	mayCorrect := v.IsCaller(p.answered.RequestedBy) || p.Because != domain.BecauseMistake
	if foreign := p.InPanel && !v.InPanel(p.answered); foreign && !(listed && mayCorrect) {
		return shell.OutsidePanel()
	}
	if !listed { // it has changed since, or the form has. The ledger judges the answer
		p.Earlier = append(p.Earlier, parts.NewEarlierPayout(v, *p.answered))
	}
	return nil
}

func (p *payView) listEarlier(v *shell.Visit) error {
	if !p.Room.hasEarlier && display.IsZero(p.Order.PaidOut) { // the ordinary payout needs no further call
		return nil
	}
	amount, _ := parts.Money(v, p.Amount) // the request reports a malformed one
	options := []client.Option{client.ForAmount(amount.Amount)}
	if p.offersReason() {
		options = append(options, client.ForReason(p.Reason))
	}
	limits, err := p.limits(v, domain.PayoutOfDispute(p.Case), options...)
	if err != nil {
		return err
	}
	for _, listed := range limits.EarlierPayouts {
		onlyRest := parts.Offers(listed.Answers, payout.Unrelated)
		if onlyRest && p.Replaced != nil {
			continue
		}
		record, err := v.Merchant.Payout(v.Context(), listed.PayoutNo)
		if onlyRest && shell.IsPreparing(err) { // paying does not depend on it, and the debt stays in To do
			continue
		}
		if err != nil {
			return err
		}
		e := parts.NewEarlierPayout(v, record)
		e.Answers = listed.Answers
		if p.InPanel && !v.IsCaller(record.RequestedBy) { // the panel corrects only its user's requests
			e.Answers = slices.DeleteFunc(e.Answers, func(a types.EarlierAnswer) bool { return a.Answer == string(payout.Mistake) })
		}
		if listed.Missing != nil {
			e.Missing, _ = display.ShowMoney(listed.Missing) // the API wrote it
		}
		if onlyRest {
			p.Underpaid = &e
		} else {
			p.Earlier = append(p.Earlier, e)
		}
	}
	return nil
}

func (p *payView) addSuspect(v *shell.Visit, no string) {
	if no != "" && !p.asksAbout(no) {
		p.Suspects = append(p.Suspects, p.describe(v, no))
	}
}

// describe gives only the number of a payout that the user cannot read.
func (p *payView) describe(v *shell.Visit, no string) parts.EarlierPayout {
	suspect := parts.EarlierPayout{Facts: no}
	suspect.PayoutNo = no
	if i := slices.IndexFunc(p.Records, func(r shell.ElsewhereRow) bool { return r.Number == no }); i >= 0 {
		suspect.Facts = p.Records[i].Facts
	}
	found, err := v.Merchant.Payout(v.Context(), no)
	if err == nil && (!p.InPanel || v.PanelCovers(found.OrderNo)) {
		suspect = parts.NewEarlierPayout(v, found)
	}
	return suspect
}

// complete adds the answers to a request, or reports that one is missing.
func (r *relation) complete(v *shell.Visit, q *types.PayoutRequest) error {
	var additional []string
	if shown, ok := strings.CutPrefix(r.Answer, parts.AdditionalPrefix); ok {
		additional = strings.Fields(shown)
	}
	own := payoutOfForm(v)
	unanswered := func(no string) bool { return no != own && !slices.Contains(additional, no) }
	switch {
	case r.Replaced != nil:
		q.Replaces, q.Because = r.Replaced.PayoutNo, string(r.Because)
	case !slices.ContainsFunc(numbersOf(r.Earlier), unanswered):
	case additional != nil:
		return v.WrongField("unpaid", "pay.unpaid.changed")
	default:
		return v.WrongField("unpaid", "pay.unpaid.missing")
	}
	if r.Lowers() && !parts.LessThan(q.Money, r.Replaced.Money, domain.Currency(q.Money.Currency)) {
		return v.WrongField("amount", "pay.less.wrong")
	}
	for _, no := range r.confirmed {
		additional = parts.WithThe(no, additional...)
	}
	q.AdditionalTo = domain.Several(additional)
	return nil
}

// payoutOfForm is the number that this very form gets. If it is sent again, the ledger repeats its response.
func payoutOfForm(v *shell.Visit) string {
	id, _ := commandid.Of(nil, domain.MerchantStream(v.Merchant.ID()), v.PostFormValue("key"))
	return domain.PayoutNo(id)
}

// askAbout adds the questions that a refusal raises.
func (p *payView) askAbout(v *shell.Visit, err error) {
	for _, f := range parts.FailuresOf(err, domain.RuleDuplicateSuspected) {
		if p.answered != nil && p.answered.PayoutNo != f.Earlier { // the first question's one answer is taken
			p.Earlier = slices.DeleteFunc(p.Earlier, func(e parts.EarlierPayout) bool { return e.PayoutNo == f.Earlier })
		}
		p.addSuspect(v, f.Earlier)
	}
	if p.Replaced != nil && p.Choice == nil && parts.FailuresOf(err, domain.RuleReplacementAccount) != nil {
		p.Choice = p.newAccountChoice()
	}
}

// totalAfter is what the customer will have for the order after a follow-up or a payout toward a rest. It shows
// an amount that was meant as the total before it is paid. It is nil for any other payout.
func (p *payView) totalAfter(v *shell.Visit) *types.Money {
	paysMore := p.Case != "" || domain.IsPayoutNo(p.Rest)
	amount, err := parts.Money(v, p.Amount)
	if !paysMore || p.resent != nil || err != nil {
		return nil
	}
	return new(display.Minor(display.MinorOf(types.Sum(p.Order.PaidOut))+display.MinorOf(types.Sum(amount)), domain.Currency(amount.Currency)))
}

// askFirst shows the questions that the ledger has about a follow-up as its form opens.
func (p *payView) askFirst(v *shell.Visit) {
	q := p.newRequest("")
	q.Reason = p.Reason
	if p.Replaced != nil {
		q.Replaces = p.Replaced.PayoutNo
	}
	var err error
	if q.Money, err = parts.Money(v, p.Amount); err == nil {
		_, err = v.Merchant.CheckPayout(v.Context(), q)
	}
	p.askAbout(v, err)
	if err != nil && !client.IsRefusal(err) { // it cannot be checked before it has an amount or an account
		for _, record := range p.Records {
			p.addSuspect(v, record.Number)
		}
	}
}

// askInstead returns the refusal of a follow-up's dry run if it lacks an answer, and otherwise nil. A
// refused request would stay in the case's replay and evidence.
func (p *payView) askInstead(v *shell.Visit, refusal error) error {
	suspects := parts.FailuresOf(refusal, domain.RuleDuplicateSuspected)
	if p.Case == "" || suspects == nil || p.isSentAgain(v) {
		return nil
	}
	p.askAbout(v, refusal)
	return p.explainResend(v, refusal)
}

func (p *payView) isSentAgain(v *shell.Visit) bool {
	return slices.Contains(p.Order.Payouts, payoutOfForm(v))
}

// checkOvertaken ends a form for a follow-up or a rest if its order has had a related payout since it was shown. Its
// amount was meant for what was owed then, and the question about a duplicate would offer to pay that twice.
func (p *payView) checkOvertaken(v *shell.Visit) error {
	if !v.PostForm.Has("seen") || p.isSentAgain(v) {
		return nil
	}
	seen := strings.Fields(v.Text("seen"))
	for _, no := range slices.Backward(p.Order.Payouts) {
		if slices.Contains(seen, no) || p.isUnrelated(v, no) {
			continue
		}
		newer := p.describe(v, no)
		try := []shell.Step{{Text: v.Say("pay.overtaken.try") + " "}}
		if newer.Href != "" {
			try = append(try, shell.Step{Text: v.Say("advice.link", "page", no), Href: newer.Href})
		}
		return &shell.Mistake{Text: v.Say("pay.overtaken", "payout", newer.Facts), Try: try}
	}
	return nil
}

// isUnrelated reports whether a payout is known to stand apart from the form's follow-up.
func (p *payView) isUnrelated(v *shell.Visit, no string) (unrelated bool) {
	err := parts.EachEvent(v, no, func(event domain.Event) {
		if e, ok := event.(domain.PayoutRequested); ok {
			unrelated = payout.StandsApart(&e.PayoutTerms, p.Reason)
		}
	})
	return err == nil && unrelated
}

// completeRest keeps the answer once the rest is paid, so that a form that is sent again makes the same request.
func (r *relation) completeRest(v *shell.Visit, q *types.PayoutRequest) error {
	if r.Underpaid != nil && r.Rest == "" {
		return v.WrongField("rest", "pay.unpaid.missing")
	}
	if domain.IsPayoutNo(r.Rest) {
		q.AdditionalTo = domain.Several(parts.WithThe(r.Rest, domain.Each(q.AdditionalTo)...))
	}
	return nil
}
