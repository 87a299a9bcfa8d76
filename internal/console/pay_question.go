package console

import (
	"cmp"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/eventlog/commandid"
	"github.com/amends-ledger/amends/internal/payout"
	"github.com/amends-ledger/amends/internal/text/explain"
)

// An answer is a payout's number if that did not arrive, or else begins with one of these.
const MistakePrefix, AdditionalPrefix = "mistake ", "additional "

// EarlierPayout is a payout that Pay asks about.
type EarlierPayout struct {
	RecordRow
	Facts   string // who paid how much, when and why
	Closing string // who closed it, and why
	Missing string // of its rest, if that is known

	Answers []types.EarlierAnswer // none for a payout that the API did not ask about
}

// NewEarlierPayout describes a payout that a question is about.
func NewEarlierPayout(v *Visit, p types.Payout) EarlierPayout {
	e := EarlierPayout{RecordRow: RecordRows(v, []types.Payout{p})[0]}
	key := "pay.question.requested"
	if e.IsPaid() {
		key = "pay.question.paid"
	}
	money, _ := ShowMoney(p.Money) // the API wrote it
	e.Facts = v.Say(key, "who", e.By, "money", money, "time", cmp.Or(e.Asked, &Moment{}).Text, "reason", explain.ReasonLabel(v.Lang, p.Reason, p.ReasonLabel))
	if c := p.Closed; c != nil {
		e.Closing = v.Say("unpaid.closed", "who", Who(v, c.By), "why", c.Why)
	}
	if v.Panel != nil && !v.InPanel(&p) {
		e.Href = ""
	}
	return e
}

// Offers reports whether an answer fits the payout.
func (e EarlierPayout) Offers(kind payout.AnswerKind) bool { return Offers(e.Answers, kind) }

// Offers reports whether the API has listed an answer.
func Offers(answers []types.EarlierAnswer, kind payout.AnswerKind) bool {
	return slices.ContainsFunc(answers, func(a types.EarlierAnswer) bool { return a.Answer == string(kind) })
}

// AwaitsSending reports whether the payout can still be cancelled.
func (e EarlierPayout) AwaitsSending() bool {
	waiting := []domain.PayoutState{domain.Requested, domain.AwaitingSMS, domain.AwaitingApproval, domain.Authorized}
	return slices.Contains(waiting, domain.PayoutState(e.Status))
}

// IsPaid reports whether the customer has the money, as far as anything is proved.
func (e EarlierPayout) IsPaid() bool { return e.Status == string(domain.Paid) && !e.NotKept }

// IsDisputed reports whether an open case doubts the payout's arrival.
func (e EarlierPayout) IsDisputed() bool { return IsDisputed(&e.Payout) }

// Mistake is the answer that cancels the payout.
func (e EarlierPayout) Mistake() string { return MistakePrefix + e.PayoutNo }

// because is what a request has to say to replace the payout.
func because(e EarlierPayout) domain.Because {
	switch {
	case e.Offers(payout.Report): // the limits then show why
		return domain.BecauseNotReceived
	case len(e.Answers) > 0:
		return domain.Because(e.Answers[0].Because)
	}
	return ""
}

func numbersOf(all []EarlierPayout) (numbers []string) {
	for _, e := range all {
		numbers = append(numbers, e.PayoutNo)
	}
	return numbers
}

// Additional is the answer that replaces none of the earlier payouts.
func (r *relation) Additional() string {
	return AdditionalPrefix + strings.Join(numbersOf(r.Earlier), " ")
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
func (p *payView) askAboutEarlier(v *Visit) error {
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
		return OutsidePanel()
	}
	if !listed { // it has changed since, or the form has. The ledger judges the answer
		p.Earlier = append(p.Earlier, NewEarlierPayout(v, *p.answered))
	}
	return nil
}

func (p *payView) listEarlier(v *Visit) error {
	if !p.Room.hasEarlier && IsZero(p.Order.PaidOut) { // the ordinary payout needs no further call
		return nil
	}
	amount, _ := Money(v, p.Amount) // the request reports a malformed one
	options := []client.Option{client.ForAmount(amount.Amount)}
	if p.offersReason() {
		options = append(options, client.ForReason(p.Reason))
	}
	limits, err := p.limits(v, domain.PayoutOfDispute(p.Case), options...)
	if err != nil {
		return err
	}
	for _, listed := range limits.EarlierPayouts {
		onlyRest := Offers(listed.Answers, payout.Unrelated)
		if onlyRest && p.Replaced != nil {
			continue
		}
		record, err := v.Merchant.Payout(v.Context(), listed.PayoutNo)
		if onlyRest && IsPreparing(err) { // paying does not depend on it, and the debt stays in To do
			continue
		}
		if err != nil {
			return err
		}
		e := NewEarlierPayout(v, record)
		e.Answers = listed.Answers
		if p.InPanel && !v.IsCaller(record.RequestedBy) { // the panel corrects only its user's requests
			e.Answers = slices.DeleteFunc(e.Answers, func(a types.EarlierAnswer) bool { return a.Answer == string(payout.Mistake) })
		}
		if listed.Missing != nil {
			e.Missing, _ = ShowMoney(listed.Missing) // the API wrote it
		}
		if onlyRest {
			p.Underpaid = &e
		} else {
			p.Earlier = append(p.Earlier, e)
		}
	}
	return nil
}

func (p *payView) addSuspect(v *Visit, no string) {
	if no != "" && !p.asksAbout(no) {
		p.Suspects = append(p.Suspects, p.describe(v, no))
	}
}

// describe gives only the number of a payout that the user cannot read.
func (p *payView) describe(v *Visit, no string) EarlierPayout {
	suspect := EarlierPayout{Facts: no}
	suspect.PayoutNo = no
	if i := slices.IndexFunc(p.Records, func(r ElsewhereRow) bool { return r.Number == no }); i >= 0 {
		suspect.Facts = p.Records[i].Facts
	}
	found, err := v.Merchant.Payout(v.Context(), no)
	if err == nil && (!p.InPanel || v.PanelCovers(found.OrderNo)) {
		suspect = NewEarlierPayout(v, found)
	}
	return suspect
}

// complete adds the answers to a request, or reports that one is missing.
func (r *relation) complete(v *Visit, q *types.PayoutRequest) error {
	var additional []string
	if shown, ok := strings.CutPrefix(r.Answer, AdditionalPrefix); ok {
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
	if r.Lowers() && !LessThan(q.Money, r.Replaced.Money, domain.Currency(q.Money.Currency)) {
		return v.WrongField("amount", "pay.less.wrong")
	}
	for _, no := range r.confirmed {
		additional = WithThe(no, additional...)
	}
	q.AdditionalTo = domain.Several(additional)
	return nil
}

// payoutOfForm is the number that this very form gets. If it is sent again, the ledger repeats its response.
func payoutOfForm(v *Visit) string {
	id, _ := commandid.Of(nil, domain.MerchantStream(v.Merchant.ID()), v.PostFormValue("key"))
	return domain.PayoutNo(id)
}

// askAbout adds the questions that a refusal raises.
func (p *payView) askAbout(v *Visit, err error) {
	for _, f := range FailuresOf(err, domain.RuleDuplicateSuspected) {
		if p.answered != nil && p.answered.PayoutNo != f.Earlier { // the first question's one answer is taken
			p.Earlier = slices.DeleteFunc(p.Earlier, func(e EarlierPayout) bool { return e.PayoutNo == f.Earlier })
		}
		p.addSuspect(v, f.Earlier)
	}
	if p.Replaced != nil && p.Choice == nil && FailuresOf(err, domain.RuleReplacementAccount) != nil {
		p.Choice = p.newAccountChoice()
	}
}
