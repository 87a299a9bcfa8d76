package parts

import (
	"cmp"
	"errors"
	"net/url"
	"slices"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/payout"
	"github.com/amends-ledger/amends/internal/text/explain"
)

// IsDisputed reports whether an open case doubts the payout's arrival.
func IsDisputed(p *types.Payout) bool {
	return p.Promise != nil && slices.ContainsFunc(p.Promise.Payouts, func(member types.PromisePayout) bool {
		return member.PayoutNo == p.PayoutNo && member.Result == string(domain.ResultDisputed)
	})
}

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
func NewEarlierPayout(v *shell.Visit, p types.Payout) EarlierPayout {
	e := EarlierPayout{RecordRow: RecordRows(v, []types.Payout{p})[0]}
	key := "pay.question.requested"
	if e.IsPaid() {
		key = "pay.question.paid"
	}
	money, _ := display.ShowMoney(p.Money) // the API wrote it
	e.Facts = v.Say(key, "who", e.By, "money", money, "time", cmp.Or(e.Asked, &shell.Moment{}).Text, "reason", explain.ReasonLabel(v.Lang, p.Reason, p.ReasonLabel))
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

// PayAgainAddress is the Pay form, filled in from a payout. It replaces that payout, unless that
// was a refused request.
func PayAgainAddress(orderNo, payoutNo string) string {
	return shell.Root + "/pay?order=" + url.QueryEscape(orderNo) + "&from=" + payoutNo
}

// WhyEnded says why a payout was not paid.
func WhyEnded(v *shell.Visit, p *types.Payout) string {
	return cmp.Or(stoppingRule(v, p.Rejection), p.Rejection, failure(v, cmp.Or(p.DecidingRule, p.FailureCode), p.ProviderError))
}

// EachEvent visits a payout's events, oldest first.
func EachEvent(v *shell.Visit, payoutNo string, do func(domain.Event)) error {
	stored, err := v.Merchant.PayoutEvents(v.Context(), payoutNo)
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

// FailuresOf returns a refusal's failures of one rule.
func FailuresOf(err error, rule domain.Rule) (found []types.Failure) {
	if refused, ok := errors.AsType[*types.Problem](err); ok {
		for _, f := range refused.Failures {
			if f.Rule == string(rule) {
				found = append(found, f)
			}
		}
	}
	return found
}

// EarlierCause says why a request was refused, as a fact of its time: the cause may be gone by now.
func EarlierCause(v *shell.Visit, p *types.Payout) string {
	why, at := WhyEnded(v, p), v.At(p.RequestedAt)
	if why == "" || at == nil {
		return why
	}
	return v.Say("pay.refused_then", "time", at.Text, "why", why)
}

// A rejection withdraws its promise, so no rule stops a colleague from paying the same customer within
// their quota. They, the approver and the reviewer should know of it.

// rejectionsSearched is how many of a shop's newest rejections its tasks and batches are compared with.
const rejectionsSearched = 100

// LastRejection describes the newest payout of an order that a person rejected, or returns "".
func LastRejection(v *shell.Visit, orderNo string) (string, error) {
	if orderNo == "" || v.Panel != nil || !v.Can("list-payouts") { // the panel lists the order's payouts
		return "", nil
	}
	filter := client.PayoutFilter{OrderNo: orderNo, WholePurchase: true, Statuses: []string{string(domain.Rejected)}}
	page, err := v.Merchant.PayoutsPage(v.Context(), filter, client.Page{Limit: 1})
	if err != nil || len(page.Payouts) == 0 {
		return "", err
	}
	p, err := v.Merchant.Payout(v.Context(), page.Payouts[0].PayoutNo) // a list lacks the reason
	if err != nil || stoppingRule(v, p.Rejection) != "" {
		return "", err
	}
	money, _ := display.ShowMoney(p.Money) // the API wrote it
	return v.Say("todo.review.rejected", "money", money, "why", p.Rejection), nil
}

// Rejection is an order's rejected request. Its zero value means that there is none.
type Rejection struct {
	Text        string
	RequestedAt time.Time
}

// RejectionsByOrder describes the shop's newest rejections, if there are rows to compare them with.
func RejectionsByOrder(v *shell.Visit, rows int) (map[string]Rejection, error) {
	if rows == 0 || !v.Can("list-payouts") {
		return nil, nil
	}
	filter := client.PayoutFilter{Statuses: []string{string(domain.Rejected)}}
	page, err := v.Merchant.PayoutsPage(v.Context(), filter, client.Page{Limit: rejectionsSearched})
	byOrder := map[string]Rejection{}
	for _, p := range page.Payouts {
		money, _ := display.ShowMoney(p.Money) // the API wrote it
		byOrder[p.OrderNo] = Rejection{v.Say("todo.review.rejected", "money", money, "why", ""), *p.RequestedAt}
	}
	delete(byOrder, "") // payouts without an order have nothing in common
	return byOrder, err
}
