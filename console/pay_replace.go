package console

import (
	"cmp"
	"errors"
	"net/url"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
)

// unpaidAsked is as many payouts as a request's additional_to can name, less room for duplicates.
const unpaidAsked = 90

// payAgainAddress is the Pay form, filled in from a payout. It replaces that payout, unless that
// was a refused request.
func payAgainAddress(orderNo, payoutNo string) string {
	return Root + "/pay?order=" + url.QueryEscape(orderNo) + "&from=" + payoutNo
}

// relation is what the Pay form says about the order's other payouts. Each answer carries the
// numbers of the payouts that it was given for, so it never applies to another one.
type relation struct {
	From     string        // the payout whose Pay again opened the form
	Replaced *types.Payout // the newest payout of the chain that the request joins

	Unpaid   []recordRow   // to ask about, if From is empty: a payout of each promise that is not plainly paid
	Answer   string        // one of their numbers, or Additional
	answered *types.Payout // that Answer names

	Closings   map[string]string // who closed which of Unpaid, and why
	Duplicates []duplicate
}

// duplicate is a payout that the request may repeat.
type duplicate struct {
	PayoutNo string
	Ticked   bool
}

const additionalPrefix = "additional "

// Additional is the answer that replaces none of the unpaid payouts.
func (r *relation) Additional() string {
	var numbers []string
	for _, row := range r.Unpaid {
		numbers = append(numbers, row.PayoutNo)
	}
	return additionalPrefix + strings.Join(numbers, " ")
}

// relate finds the payout that the form replaces, if any.
func (p *payView) relate(v *visit) error {
	for _, no := range v.PostForm["additional_to"] {
		p.Duplicates = append(p.Duplicates, duplicate{PayoutNo: no, Ticked: true})
	}
	if err := p.dropResolvedCase(v); err != nil {
		return err
	}
	p.takeDisputedArticle(v)
	if no := v.FormValue("from"); no != "" {
		was, err := p.payoutOfOrder(v, no)
		if err != nil {
			return err
		}
		if p.InPanel && !v.inPanel(was) {
			return outsidePanel()
		}
		if !p.Sent {
			p.refill(v, was)
		}
		if was.Status != string(domain.Refused) {
			p.From = was.PayoutNo
			if err := p.replace(v, was); err != nil {
				return err
			}
			p.Failure = v.whyEnded(p.Replaced)
			return nil
		}
		if err := p.keepCase(v, no); err != nil {
			return err
		}
	}
	p.Answer = v.text("unpaid")
	if !domain.IsPayoutNo(p.Answer) {
		return nil
	}
	was, err := p.payoutOfOrder(v, p.Answer)
	if err != nil {
		return err
	}
	p.answered = was
	return p.replace(v, was)
}

// askAboutUnsettled lists the promises of the purchase that are not plainly paid. It needs p.Room.
func (p *payView) askAboutUnsettled(v *visit) error {
	if p.From != "" {
		return nil
	}
	numbers := p.Room.Unsettled
	numbers = numbers[max(0, len(numbers)-unpaidAsked):]
	for some := range slices.Chunk(numbers, payoutsPerFilter) {
		page, err := v.merchant.PayoutsPage(v.Context(), client.PayoutFilter{PayoutNos: some}, client.Page{Limit: payoutsPerFilter})
		if err != nil {
			return err
		}
		p.Unpaid = append(p.Unpaid, v.recordRows(page.Payouts)...)
	}
	p.Unpaid = slices.DeleteFunc(p.Unpaid, func(row recordRow) bool { // a panel names others' payouts only if they are unpaid or closed
		return p.InPanel && row.UnpaidSince == nil && row.Payout.Closed == nil && !v.inPanel(&row.Payout)
	})
	p.Closings = map[string]string{}
	for _, row := range p.Unpaid {
		if c := row.Payout.Closed; c != nil {
			p.Closings[row.PayoutNo] = v.say("unpaid.closed", "who", v.who(c.By), "why", c.Why)
		}
	}
	if p.answered == nil || slices.ContainsFunc(p.Unpaid, func(row recordRow) bool { return row.PayoutNo == p.answered.PayoutNo }) {
		return nil
	}
	// It has been paid since. The ledger refuses the replacement, and says why.
	if p.InPanel && !v.inPanel(p.answered) {
		return outsidePanel()
	}
	p.Unpaid = append(p.Unpaid, v.recordRows([]types.Payout{*p.answered})...)
	return nil
}

// AwaitsSending reports whether the payout can still be cancelled, and so cannot be replaced.
func (r recordRow) AwaitsSending() bool {
	waiting := []domain.PayoutState{domain.Requested, domain.AwaitingSMS, domain.AwaitingApproval, domain.Authorized}
	return slices.Contains(waiting, domain.PayoutState(r.Status))
}

// IsDisputed reports whether an open case doubts the payout's arrival.
func (r recordRow) IsDisputed() bool { return isDisputed(&r.Payout) }

// findRoomByReplacing offers the form on an order that has no room for a further payout, if replacing one
// that the form asks about would be accepted. It prefers the newest.
func (p *payView) findRoomByReplacing(v *visit) error {
	if p.Replaced != nil {
		return nil
	}
	for _, row := range slices.Backward(p.Unpaid) {
		if p.Room.Obstacle == nil && p.Room.OnlyReason == "" {
			return nil
		}
		room, err := p.roomFor(v, "", &row.Payout)
		if err != nil {
			return err
		}
		if room.Obstacle == nil {
			p.Room = room
		}
	}
	return nil
}

func (p *payView) payoutOfOrder(v *visit, no string) (*types.Payout, error) {
	was, err := v.merchant.Payout(v.Context(), no)
	if client.IsNotFound(err) || err == nil && was.OrderNo != p.Order.OrderNo && !slices.Contains(p.Order.Parts, was.OrderNo) {
		return nil, v.wrong("pay.replaces.unrelated", "payout", no)
	}
	return &was, err
}

// dropResolvedCase makes a form that has outlived its case an ordinary one. Without an open case, naming the
// disputed payout would declare the request additional to it.
func (p *payView) dropResolvedCase(v *visit) error {
	if p.Case == "" || !v.can("get-dispute") {
		return nil
	}
	d, err := v.merchant.Dispute(v.Context(), p.Case)
	if client.IsNotFound(err) {
		return nil
	}
	if err == nil && d.State != "open" {
		p.Case = ""
	}
	return err
}

// takeDisputedArticle starts a follow-up with the article of the disputed payout, so that reports count both for it.
func (p *payView) takeDisputedArticle(v *visit) {
	if p.Case == "" || p.Sent || p.InPanel {
		return
	}
	disputed, err := p.payoutOfOrder(v, domain.PayoutOfDispute(p.Case))
	if err == nil { // paying does not depend on it
		p.Article = disputed.Article
	}
}

func (p *payView) refill(v *visit, was *types.Payout) {
	p.Amount, p.Reason = was.Money.Amount, was.Reason
	neverSent := slices.Contains([]domain.PayoutState{domain.Rejected, domain.Cancelled, domain.Expired}, domain.PayoutState(was.Status))
	corrected := was.Promise != nil && was.Promise.Promised != was.Money
	if neverSent && corrected && was.UnpaidSince != nil { // either amount may be the mistake
		p.Amount = ""
	}
	p.Article = was.Article
	p.Failure = v.whyEnded(was)
	p.BuyerNote, p.InternalNote, p.External = was.BuyerNote, was.InternalNote, was.External
}

func (v *visit) whyEnded(p *types.Payout) string {
	return cmp.Or(v.stoppingRule(p.Rejection), p.Rejection, v.failure(cmp.Or(p.DecidingRule, p.FailureCode), p.ProviderError))
}

// replace makes the request a replacement in the chain of a payout.
func (p *payView) replace(v *visit, was *types.Payout) (err error) {
	p.Replaced = was
	if no := v.newestOfChain(was); no != was.PayoutNo {
		p.Replaced, err = p.payoutOfOrder(v, no)
	}
	if err != nil {
		return err
	}
	if p.Replaced.Replaceable == "" && was.Replaceable != "" { // the customer has paid the newest one back
		p.Replaced = was
	}
	return p.keepCase(v, p.Replaced.PayoutNo)
}

// newestOfChain keeps to the payout that the form showed, so that a form that is sent again makes the same
// request. The ledger links it to the chain's end anyway.
func (v *visit) newestOfChain(p *types.Payout) string {
	chain, shown := domain.Each(p.Chain), v.text("shown")
	newest := p.PayoutNo
	for _, member := range chain {
		if member.PayoutNo == shown {
			return shown
		}
		newest = member.PayoutNo
	}
	return newest
}

// keepCase makes the request a follow-up for the open case that a payout followed up, if any.
func (p *payView) keepCase(v *visit, no string) error {
	if p.Case != "" || p.InPanel || !v.can("list-payout-events") {
		return nil
	}
	disputed := ""
	err := v.eachEvent(no, func(event domain.Event) {
		switch e := event.(type) {
		case domain.PayoutRequested:
			disputed = e.Earlier
		case domain.PayoutRefused:
			disputed = e.Earlier
		}
	})
	if err != nil || disputed == "" {
		return err
	}
	err = v.eachEvent(disputed, func(event domain.Event) {
		switch e := event.(type) {
		case domain.DisputeOpened:
			p.Case = e.Dispute
		case domain.DisputeResolved:
			p.Case = ""
		}
	})
	if client.IsNotFound(err) { // a request may name anything as its earlier payout
		return nil
	}
	return err
}

func (v *visit) eachEvent(payoutNo string, do func(domain.Event)) error {
	stored, err := v.merchant.PayoutEvents(v.Context(), payoutNo)
	if err != nil {
		return err
	}
	for _, e := range stored.Events {
		event, err := domain.Decode(e.Type, e.Version, e.Data)
		if err != nil {
			return err
		}
		do(event)
	}
	return nil
}

// complete adds the answers to a request, or reports that one is missing.
func (r *relation) complete(v *visit, q *types.PayoutRequest) error {
	var additional []string
	if shown, ok := strings.CutPrefix(r.Answer, additionalPrefix); ok {
		additional = strings.Fields(shown)
	}
	unanswered := func(row recordRow) bool { return !slices.Contains(additional, row.PayoutNo) && !mayBeOwn(row, q) }
	switch {
	case r.Replaced != nil:
		q.Replaces = r.Replaced.PayoutNo
	case !slices.ContainsFunc(r.Unpaid, unanswered):
	case additional != nil:
		return v.wrongField("unpaid", "pay.unpaid.changed")
	default:
		return v.wrongField("unpaid", "pay.unpaid.missing")
	}
	for _, d := range r.Duplicates {
		additional = withThe(d.PayoutNo, additional...)
	}
	if additional != nil {
		q.AdditionalTo = &additional
	}
	return nil
}

// mayBeOwn reports whether this very form may have requested an open payout, and is being sent again. The
// ledger then repeats its response, and otherwise suspects a duplicate.
func mayBeOwn(row recordRow, q *types.PayoutRequest) bool {
	return row.UnpaidSince == nil && !domain.PayoutState(row.Status).GaveBack() && row.Money == q.Money && row.Reason == q.Reason
}

// askAbout adds the questions that a refusal raises.
func (p *payView) askAbout(err error) {
	for _, f := range failuresOf(err, domain.RuleDuplicateSuspected) {
		listed := slices.ContainsFunc(p.Duplicates, func(d duplicate) bool { return d.PayoutNo == f.Earlier })
		asked := slices.ContainsFunc(p.Unpaid, func(row recordRow) bool { return row.PayoutNo == f.Earlier })
		if f.Earlier != "" && !listed && !asked {
			p.Duplicates = append(p.Duplicates, duplicate{PayoutNo: f.Earlier})
		}
	}
	if p.Replaced != nil && p.Choice == nil && failuresOf(err, domain.RuleReplacementAccount) != nil {
		p.Choice = p.newAccountChoice()
	}
}

// failuresOf returns a refusal's failures of one rule.
func failuresOf(err error, rule domain.Rule) (found []types.Failure) {
	if refused, ok := errors.AsType[*types.Problem](err); ok {
		for _, f := range refused.Failures {
			if f.Rule == string(rule) {
				found = append(found, f)
			}
		}
	}
	return found
}
