package console

import (
	"cmp"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/explain"
	"github.com/amends-ledger/amends/internal/commandid"
)

// earlierAsked is as many payouts as a request's additional_to can name, less room for suspects.
const earlierAsked = 90

// An answer is a payout's number if that did not arrive, or else begins with one of these.
const mistakePrefix, additionalPrefix = "mistake ", "additional "

// earlierPayout is a payout that Pay asks about.
type earlierPayout struct {
	recordRow
	Facts     string // who paid how much, when and why
	Closing   string // who closed it, and why
	MayCancel bool
	OwesRest  bool
}

func (v *visit) earlierPayout(p types.Payout) earlierPayout {
	e := earlierPayout{recordRow: v.recordRows([]types.Payout{p})[0]}
	key := "pay.question.requested"
	if e.IsPaid() {
		key = "pay.question.paid"
	}
	money, _ := showMoney(p.Money) // the API wrote it
	e.Facts = v.say(key, "who", e.By, "money", money, "time", cmp.Or(e.Asked, &moment{}).Text, "reason", explain.ReasonLabel(v.lang, p.Reason, p.ReasonLabel))
	if c := p.Closed; c != nil {
		e.Closing = v.say("unpaid.closed", "who", v.who(c.By), "why", c.Why)
	}
	mine := v.isCaller(p.RequestedBy) || v.caller.Role == string(domain.RoleOwner)
	if v.panel != nil && !v.inPanel(&p) {
		e.Href, mine = "", false
	}
	e.MayCancel = mine && e.AwaitsSending()
	return e
}

// AwaitsSending reports whether the payout can still be cancelled.
func (e earlierPayout) AwaitsSending() bool {
	waiting := []domain.PayoutState{domain.Requested, domain.AwaitingSMS, domain.AwaitingApproval, domain.Authorized}
	return slices.Contains(waiting, domain.PayoutState(e.Status))
}

// IsPaid reports whether the customer has the money, as far as anything is proved.
func (e earlierPayout) IsPaid() bool {
	allBack := amountOf(e.Recovered) == e.Money.Amount
	return e.Status == string(domain.Paid) && !e.Misdirected && !e.MaybePaidBack && !allBack
}

// IsDisputed reports whether an open case doubts the payout's arrival.
func (e earlierPayout) IsDisputed() bool { return isDisputed(&e.Payout) }

// Mistake is the answer that cancels the payout.
func (e earlierPayout) Mistake() string { return mistakePrefix + e.PayoutNo }

// because is what a request has to say to replace the payout.
func (e earlierPayout) because() domain.Because {
	switch {
	case e.MayCancel:
		return domain.BecauseMistake
	case e.IsPaid():
		return domain.BecauseNotReceived
	}
	return ""
}

func numbersOf(all []earlierPayout) (numbers []string) {
	for _, e := range all {
		numbers = append(numbers, e.PayoutNo)
	}
	return numbers
}

// Additional is the answer that replaces none of the earlier payouts.
func (r *relation) Additional() string {
	return additionalPrefix + strings.Join(numbersOf(r.Earlier), " ")
}

// OnTop is the answer about the suspects.
func (r *relation) OnTop() string { return strings.Join(numbersOf(r.Suspects), " ") }

// IsOnTop reports whether that answer was given for all of them.
func (r *relation) IsOnTop() bool { return slices.Equal(r.confirmed, numbersOf(r.Suspects)) }

func (r *relation) asksAbout(no string) bool {
	return slices.Contains(numbersOf(slices.Concat(r.Earlier, r.Suspects)), no)
}

// askAboutEarlier lists a payout of each promise of the purchase that is not plainly paid, and the paid ones with
// the form's reason or amount. It needs p.Room.
func (p *payView) askAboutEarlier(v *visit) error {
	if p.From != "" {
		return nil
	}
	all, err := p.unsettledPayouts(v)
	if err != nil {
		return err
	}
	alike, err := p.paidAlike(v)
	if err != nil {
		return err
	}
	for _, payout := range append(all, alike...) {
		if len(p.Earlier) < earlierAsked && !p.asksAbout(payout.PayoutNo) {
			p.Earlier = append(p.Earlier, v.earlierPayout(payout))
		}
	}
	if p.answered == nil {
		return nil
	}
	listed := p.asksAbout(p.answered.PayoutNo)
	foreign := p.InPanel && !v.inPanel(p.answered)
	if foreign && (!listed || p.Because == domain.BecauseMistake) {
		return outsidePanel()
	}
	if !listed { // it has changed since, or the form has. The ledger judges the answer
		p.Earlier = append(p.Earlier, v.earlierPayout(*p.answered))
	}
	return nil
}

func (p *payView) unsettledPayouts(v *visit) (all []types.Payout, _ error) {
	numbers := p.Room.Unsettled
	for some := range slices.Chunk(numbers[max(0, len(numbers)-earlierAsked):], payoutsPerFilter) {
		page, err := v.merchant.PayoutsPage(v.Context(), client.PayoutFilter{PayoutNos: some}, client.Page{Limit: payoutsPerFilter})
		if err != nil {
			return nil, err
		}
		all = append(all, page.Payouts...)
	}
	return slices.DeleteFunc(all, func(other types.Payout) bool { // a panel names others' payouts only if they are unpaid or closed
		return p.InPanel && other.UnpaidSince == nil && other.Closed == nil && !v.inPanel(&other)
	}), nil
}

// paidAlike is empty for a follow-up, which has said what it is for.
func (p *payView) paidAlike(v *visit) ([]types.Payout, error) {
	if p.Case != "" || p.Amount+p.Reason == "" || isZero(p.Order.PaidOut) {
		return nil, nil
	}
	amount, _ := v.money(p.Amount) // the request reports a malformed one
	filter := client.PayoutFilter{OrderNo: p.Order.OrderNo, WholePurchase: true, Statuses: []string{string(domain.Paid)}}
	page, err := v.merchant.PayoutsPage(v.Context(), filter, client.Page{Limit: earlierAsked})
	return slices.DeleteFunc(page.Payouts, func(other types.Payout) bool {
		alike := other.Reason == p.Reason || other.Money == amount
		return !alike || other.Misdirected
	}), err
}

// addSuspect gives only the number of a payout that the user cannot read.
func (p *payView) addSuspect(v *visit, no string) {
	if no == "" || p.asksAbout(no) {
		return
	}
	suspect := earlierPayout{Facts: no}
	suspect.PayoutNo = no
	found, err := v.merchant.Payout(v.Context(), no)
	if err == nil && (!p.InPanel || v.panelCovers(found.OrderNo)) {
		suspect = v.earlierPayout(found)
	}
	p.Suspects = append(p.Suspects, suspect)
}

// complete adds the answers to a request, or reports that one is missing.
func (r *relation) complete(v *visit, q *types.PayoutRequest) error {
	var additional []string
	if shown, ok := strings.CutPrefix(r.Answer, additionalPrefix); ok {
		additional = strings.Fields(shown)
	}
	own := v.payoutOfForm()
	unanswered := func(no string) bool { return no != own && !slices.Contains(additional, no) }
	switch {
	case r.Replaced != nil:
		q.Replaces, q.Because = r.Replaced.PayoutNo, string(r.Because)
	case !slices.ContainsFunc(numbersOf(r.Earlier), unanswered):
	case additional != nil:
		return v.wrongField("unpaid", "pay.unpaid.changed")
	default:
		return v.wrongField("unpaid", "pay.unpaid.missing")
	}
	if r.Lowers() && !lessThan(q.Money, r.Replaced.Money, domain.Currency(q.Money.Currency)) {
		return v.wrongField("amount", "pay.less.wrong")
	}
	for _, no := range r.confirmed {
		additional = withThe(no, additional...)
	}
	q.AdditionalTo = domain.Several(additional)
	return nil
}

// payoutOfForm is the number that this very form gets. If it is sent again, the ledger repeats its response.
func (v *visit) payoutOfForm() string {
	id, _ := commandid.Of(nil, domain.MerchantStream(v.merchant.ID()), v.PostFormValue("key"))
	return domain.PayoutNo(id)
}

// askAbout adds the questions that a refusal raises.
func (p *payView) askAbout(v *visit, err error) {
	for _, f := range failuresOf(err, domain.RuleDuplicateSuspected) {
		if p.answered != nil && p.answered.PayoutNo != f.Earlier { // the first question's one answer is taken
			p.Earlier = slices.DeleteFunc(p.Earlier, func(e earlierPayout) bool { return e.PayoutNo == f.Earlier })
		}
		p.addSuspect(v, f.Earlier)
	}
	if p.Replaced != nil && p.Choice == nil && failuresOf(err, domain.RuleReplacementAccount) != nil {
		p.Choice = p.newAccountChoice()
	}
}
