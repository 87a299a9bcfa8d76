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

	Unpaid []recordRow // to ask about, if From is empty
	Answer string      // one of their numbers, or Additional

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

// relate finds the payout that the form replaces, or the unpaid payouts to ask about.
func (p *payView) relate(v *visit) error {
	for _, no := range v.PostForm["additional_to"] {
		p.Duplicates = append(p.Duplicates, duplicate{PayoutNo: no, Ticked: true})
	}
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
			return p.replace(v, was)
		}
		if err := p.keepCase(v, no); err != nil {
			return err
		}
	}
	page, err := v.merchant.PayoutsPage(v.Context(), client.PayoutFilter{OrderNo: p.Order.OrderNo, Unpaid: true}, client.Page{Limit: unpaidAsked})
	if err == nil {
		page.Payouts, err = v.withPayoutsOfParts(page.Payouts, p.Order, client.PayoutFilter{Unpaid: true})
	}
	if err != nil {
		return err
	}
	p.Unpaid, p.Answer = v.recordRows(page.Payouts), v.text("unpaid")
	if !domain.IsPayoutNo(p.Answer) {
		return nil
	}
	// If it is no longer unpaid, the ledger refuses the replacement and says why.
	was, err := p.payoutOfOrder(v, p.Answer)
	if err != nil {
		return err
	}
	listed := slices.ContainsFunc(p.Unpaid, func(row recordRow) bool { return row.PayoutNo == was.PayoutNo })
	if !listed && p.InPanel && !v.inPanel(was) {
		return outsidePanel()
	}
	if !listed {
		p.Unpaid = append(p.Unpaid, v.recordRows([]types.Payout{*was})...)
	}
	return p.replace(v, was)
}

func (p *payView) payoutOfOrder(v *visit, no string) (*types.Payout, error) {
	was, err := v.merchant.Payout(v.Context(), no)
	if client.IsNotFound(err) || err == nil && was.OrderNo != p.Order.OrderNo && !slices.Contains(p.Order.Parts, was.OrderNo) {
		return nil, v.wrong("pay.replaces.unrelated", "payout", no)
	}
	return &was, err
}

func (p *payView) refill(v *visit, was *types.Payout) {
	p.Amount, p.Reason = was.Money.Amount, was.Reason
	p.Article = was.Article
	p.Failure = cmp.Or(v.stoppingRule(was.Rejection), was.Rejection, v.failure(cmp.Or(was.DecidingRule, was.FailureCode), was.ProviderError))
	p.BuyerNote, p.InternalNote, p.External = was.BuyerNote, was.InternalNote, was.External
}

// replace makes the request a replacement in the chain of a payout.
func (p *payView) replace(v *visit, was *types.Payout) (err error) {
	p.Replaced = was
	if chain := domain.Each(was.Chain); len(chain) > 0 && was.ReplacedBy != "" {
		if p.Replaced, err = p.payoutOfOrder(v, chain[len(chain)-1].PayoutNo); err != nil {
			return err
		}
	}
	return p.keepCase(v, p.Replaced.PayoutNo)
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
	unanswered := func(row recordRow) bool { return !slices.Contains(additional, row.PayoutNo) }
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

// askAbout adds the questions that a refusal raises.
func (p *payView) askAbout(err error) {
	for _, f := range failuresOf(err, domain.RuleDuplicateSuspected) {
		listed := slices.ContainsFunc(p.Duplicates, func(d duplicate) bool { return d.PayoutNo == f.Earlier })
		if f.Earlier != "" && !listed {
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
