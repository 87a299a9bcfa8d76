package client

import (
	"context"
	"iter"
	"net/http"
	"net/url"
	"strconv"
	"time"

	"github.com/amends-ledger/amends/api/types"
)

// RequestPayout asks for a payout. Every rule is checked at once: the answer is a
// payout that holds its money, or a *Problem that names all failing rules.
func (m Merchant) RequestPayout(ctx context.Context, q types.PayoutRequest, opts ...Option) (Answer[types.PayoutReceipt], error) {
	return give[types.PayoutReceipt](ctx, m.c, m.call("request payout", http.MethodPost, opts, fixed("/payouts")).json(q))
}

// CheckPayout decides the same on the same state, and records nothing.
func (m Merchant) CheckPayout(ctx context.Context, q types.PayoutRequest, opts ...Option) (types.PayoutReceipt, error) {
	return ask[types.PayoutReceipt](ctx, m.c, m.call("check payout", http.MethodPost, opts, fixed("/payouts:check")).json(q))
}

// PayoutLimits returns what prevents or limits a payout on an order. With no order, it returns only
// the obstacles that concern the service. earlier is the disputed payout to follow up, if any.
func (m Merchant) PayoutLimits(ctx context.Context, orderNo, earlier string, opts ...Option) (types.PayoutLimits, error) {
	call := m.call("get payout limits", http.MethodGet, opts, fixed("/limits"))
	call.set("order_no", orderNo)
	call.set("earlier_payout_no", earlier)
	return ask[types.PayoutLimits](ctx, m.c, call)
}

// Replacing makes PayoutLimits return the limits of a replacement for a payout.
func Replacing(payoutNo string) Option { return func(c *call) { c.set("replaces", payoutNo) } }

// Because adds types.PayoutRequest.Because to Replacing.
func Because(why string) Option { return func(c *call) { c.set("because", why) } }

// ForReason makes PayoutLimits return the limits of a payout with a reason.
func ForReason(reason string) Option { return func(c *call) { c.set("reason", reason) } }

// WithRange makes CheckPayout also return how large the request could be.
func WithRange() Option { return func(c *call) { c.set("range", "true") } }

// ConfirmSMS submits the SMS code of a payout. Each wrong code uses an attempt, and after a few the code
// is locked. A call that is retried counts once.
func (m Merchant) ConfirmSMS(ctx context.Context, payoutNo, code string, opts ...Option) (Answer[types.PayoutReceipt], error) {
	return m.deed(ctx, "confirm", payoutNo, types.Deed{Code: code}, opts)
}

// Confirm is the same as [Merchant.ConfirmSMS].
func (m Merchant) Confirm(ctx context.Context, payoutNo, code string, opts ...Option) (Answer[types.PayoutReceipt], error) {
	return m.ConfirmSMS(ctx, payoutNo, code, opts...)
}

// Resend asks for a new code; the one before is void.
func (m Merchant) Resend(ctx context.Context, payoutNo string, opts ...Option) (Answer[types.PayoutReceipt], error) {
	return m.deed(ctx, "resend", payoutNo, types.Deed{}, opts)
}

// ConfirmAll hands in the code that several payouts share. It has to be for exactly
// these; a *Problem with the code SMS_VOID says that one of them changed since.
func (m Merchant) ConfirmAll(ctx context.Context, payoutNos []string, code string, opts ...Option) (Answer[types.PayoutReceipt], error) {
	return m.together(ctx, "confirm", types.PayoutsCode{Payouts: payoutNos, Code: code}, opts)
}

// ResendAll asks for one code for several payouts of one phone, 200 at the most; the codes
// before are void.
func (m Merchant) ResendAll(ctx context.Context, payoutNos []string, opts ...Option) (Answer[types.PayoutReceipt], error) {
	return m.together(ctx, "resend", types.PayoutsCode{Payouts: payoutNos}, opts)
}

func (m Merchant) together(ctx context.Context, verb string, body types.PayoutsCode, opts []Option) (Answer[types.PayoutReceipt], error) {
	return give[types.PayoutReceipt](ctx, m.c, m.call(verb+" payouts", http.MethodPost, opts, fixed("/payouts:"+verb)).json(body))
}

// Approve lets a payout go on over its limits. The approver is not the requester.
func (m Merchant) Approve(ctx context.Context, payoutNo, why string, opts ...Option) (Answer[types.PayoutReceipt], error) {
	return m.deed(ctx, "approve", payoutNo, types.Deed{Why: why}, opts)
}

// ApproveFigures is Approve for the figures that the approver saw, from Waiting.Figures. It is refused
// with APPROVAL_OUTDATED if they have changed. Empty figures accept any.
func (m Merchant) ApproveFigures(ctx context.Context, payoutNo, figures, why string, opts ...Option) (Answer[types.PayoutReceipt], error) {
	return m.deed(ctx, "approve", payoutNo, types.Deed{Why: why, Figures: figures}, opts)
}

// ReviewRefund dismisses the task about a refund that followed an order's payouts.
func (m Merchant) ReviewRefund(ctx context.Context, refund types.RefundReview, opts ...Option) (Answer[types.Changed], error) {
	return give[types.Changed](ctx, m.c, m.call("review refund", http.MethodPost, opts, fixed("/payouts:review")).json(types.PayoutReview{Refund: &refund}))
}

// Review marks payouts as reviewed that skipped approval under the policy's payee_review_max.
func (m Merchant) Review(ctx context.Context, payoutNos []string, opts ...Option) (Answer[types.Changed], error) {
	return give[types.Changed](ctx, m.c, m.call("review payouts", http.MethodPost, opts, fixed("/payouts:review")).json(types.PayoutReview{Payouts: payoutNos}))
}

// InformCustomer notes that staff have told the customer of a paid payout, which ends its task. It sends nothing.
func (m Merchant) InformCustomer(ctx context.Context, payoutNo string, opts ...Option) (Answer[types.Changed], error) {
	return give[types.Changed](ctx, m.c, m.payout("note that the customer was told", http.MethodPost, payoutNo, opts, fixed("/informed")))
}

// CloseUnpaid records that the customers of unpaid payouts will not be paid, and why.
func (m Merchant) CloseUnpaid(ctx context.Context, payoutNos []string, why string, opts ...Option) (Answer[types.Changed], error) {
	body := types.UnpaidClose{Payouts: payoutNos, Why: why}
	return give[types.Changed](ctx, m.c, m.call("close unpaid payouts", http.MethodPost, opts, fixed("/payouts:close")).json(body))
}

// CloseAsPaidElsewhere records that the rests of upheld cases were paid outside the ledger. Call
// [Merchant.RecordPaidElsewhere] first: the records since each complaint must cover its rest.
func (m Merchant) CloseAsPaidElsewhere(ctx context.Context, disputes []string, why string, opts ...Option) (Answer[types.Changed], error) {
	body := types.UnpaidClose{Payouts: disputes, Why: why, PaidElsewhere: true}
	return give[types.Changed](ctx, m.c, m.call("close unpaid payouts", http.MethodPost, opts, fixed("/payouts:close")).json(body))
}

// VoidTests voids the tests that the merchant kept when an earlier release took it live.
func (m Merchant) VoidTests(ctx context.Context, opts ...Option) (types.VoidedTests, error) {
	return ask[types.VoidedTests](ctx, m.c, m.call("void tests", http.MethodPost, opts, fixed("/payouts:void-tests")))
}

// Reject ends a payout that waits for approval.
func (m Merchant) Reject(ctx context.Context, payoutNo, why string, opts ...Option) (Answer[types.PayoutReceipt], error) {
	return m.deed(ctx, "reject", payoutNo, types.Deed{Why: why}, opts)
}

// Cancel ends a payout that is not yet submitted.
func (m Merchant) Cancel(ctx context.Context, payoutNo, why string, opts ...Option) (Answer[types.PayoutReceipt], error) {
	return m.deed(ctx, "cancel", payoutNo, types.Deed{Why: why}, opts)
}

// CancelStillUnpaid is Cancel for a customer who is still owed the money. They count as unpaid.
func (m Merchant) CancelStillUnpaid(ctx context.Context, payoutNo, why string, opts ...Option) (Answer[types.PayoutReceipt], error) {
	return m.deed(ctx, "cancel", payoutNo, types.Deed{Why: why, StillUnpaid: true}, opts)
}

// CancelWith is Cancel for a payout and up to 200 others. If one is refused, none is cancelled.
func (m Merchant) CancelWith(ctx context.Context, payoutNo string, others []string, why string, opts ...Option) (Answer[types.PayoutReceipt], error) {
	d := types.Deed{Why: why}
	if len(others) > 0 {
		d.Others = &others
	}
	return m.deed(ctx, "cancel", payoutNo, d, opts)
}

// deed is a command about a payout.
func (m Merchant) deed(ctx context.Context, verb, payoutNo string, d types.Deed, opts []Option) (Answer[types.PayoutReceipt], error) {
	return give[types.PayoutReceipt](ctx, m.c, m.payout(verb+" payout", http.MethodPost, payoutNo, opts, fixed(":"+verb)).json(d))
}

func (m Merchant) payout(operation, method, payoutNo string, opts []Option, more ...part) *call {
	return m.call(operation, method, opts, append([]part{fixed("/payouts"), named("the payout number", payoutNo)}, more...)...)
}

// Days are a time on the merchant's own clock and calendar: a Month such as 2026-12, a Day, or
// From, such as 2026-12-19 or 2026-12-19T09:00, and one end.
type Days struct {
	From, To, Month, Day string // To is left out, and needs a time of day; in quota uses, it is the last day
	Through, Before      string // in place of To: the last day, or the first day or time that is left out
}

func (d Days) set(q url.Values) {
	for name, value := range map[string]string{"from": d.From, "to": d.To, "through": d.Through, "before": d.Before, "month": d.Month, "day": d.Day} {
		if value != "" {
			q.Set(name, value)
		}
	}
}

// PayoutFilter chooses records; the zero value is all of them.
type PayoutFilter struct {
	From, To     time.Time // asked for at From or later, and before To
	On           Days      // in place of From and To
	Statuses     []string
	Reasons      []string
	FailureCodes []string // first failing rule, or the rail's code
	Entries      []string // where it was asked for, such as order_detail or batch
	Agent        string
	OrderNo      string
	External     string // your own number
	Search       string // payout no., order no., customer account, provider's reference or your own number
	Customer     string // the customer's account, in any spelling
	Currency     string // needed with amounts
	MinAmount    string // decimal, included
	MaxAmount    string
	ChangedAfter int64  // changed behind this position
	Rail         string // submitted to this rail
	Totals       bool   // a page also has the count and sums of all pages

	Item          string // an article's name or the order's whole item, exactly
	ItemContains  string // a part of an article's name
	CustomerLabel string
	CustomerOf    string // the customer of the stored order with this number
	Without       string // item or customer
	RequestedBy   string // role/account
	Booked        bool   // On selects by the day on which money moved, not by that of the request

	PayoutNos []string // any of these, at most 50
	Unpaid    bool     // only payouts whose customer is still unpaid

	DecidingRule string // only refused requests that this rule decided

	WholePurchase bool // OrderNo is any number of a stored order, and the payouts of all its parts match
}

func (f PayoutFilter) set(q url.Values) {
	setTime(q, "from", f.From)
	setTime(q, "to", f.To)
	f.On.set(q)
	if f.WholePurchase {
		q.Set("whole_purchase", "true")
	}
	for name, values := range map[string][]string{"status": f.Statuses, "reason": f.Reasons, "failure_code": f.FailureCodes, "entry": f.Entries, "payout_nos": f.PayoutNos} {
		setList(q, name, values)
	}
	for name, value := range map[string]string{
		"agent": f.Agent, "order_no": f.OrderNo, "external": f.External, "search": f.Search, "customer_account": f.Customer, "currency": f.Currency,
		"min_amount": f.MinAmount, "max_amount": f.MaxAmount, "rail": f.Rail, "deciding_rule": f.DecidingRule,
		"item": f.Item, "item_contains": f.ItemContains, "customer_label": f.CustomerLabel, "customer_of": f.CustomerOf, "without": f.Without, "requested_by": f.RequestedBy,
	} {
		if value != "" {
			q.Set(name, value)
		}
	}
	if f.Unpaid {
		q.Set("unpaid", "true")
	}
	if f.Booked {
		q.Set("booked", "true")
	}
	if f.Totals {
		q.Set("totals", "true")
	}
	if f.ChangedAfter > 0 {
		q.Set("changed_after", strconv.FormatInt(f.ChangedAfter, 10))
	}
}

// Payouts lists payouts and refused requests, the latest first.
func (m Merchant) Payouts(ctx context.Context, f PayoutFilter, opts ...Option) iter.Seq2[types.Payout, error] {
	return pages(ctx, func(ctx context.Context, p Page) ([]types.Payout, string, error) {
		out, err := m.PayoutsPage(ctx, f, p, opts...)
		return out.Payouts, out.Next, err
	})
}

// PayoutsPage is one page of Payouts.
func (m Merchant) PayoutsPage(ctx context.Context, f PayoutFilter, p Page, opts ...Option) (types.Payouts, error) {
	c := m.page("list payouts", p, opts, fixed("/payouts"))
	f.set(c.query)
	return ask[types.Payouts](ctx, m.c, c)
}

// Tasks is what waits for somebody, the caller first of all.
func (m Merchant) Tasks(ctx context.Context, opts ...Option) (types.Tasks, error) {
	return ask[types.Tasks](ctx, m.c, m.call("list tasks", http.MethodGet, opts, fixed("/tasks")))
}

// Brief makes Tasks leave out what a decision needs. The tasks and their counts are the same.
func Brief() Option { return func(c *call) { c.set("brief", "true") } }

// DetailsOf makes a brief list of tasks keep the details of those about one payout.
func DetailsOf(payoutNo string) Option { return func(c *call) { c.set("details_of", payoutNo) } }

// WithRefusals makes Tasks add the recent requests that the wallet could not cover, and that can be made again.
func WithRefusals() Option { return func(c *call) { c.set("refusals", "true") } }

// Payout is one payout or refused request.
func (m Merchant) Payout(ctx context.Context, payoutNo string, opts ...Option) (types.Payout, error) {
	return ask[types.Payout](ctx, m.c, m.payout("get payout", http.MethodGet, payoutNo, opts))
}

// PayoutEvents are the events of one payout, in order.
func (m Merchant) PayoutEvents(ctx context.Context, payoutNo string, opts ...Option) (types.Events, error) {
	return ask[types.Events](ctx, m.c, m.payout("list payout events", http.MethodGet, payoutNo, opts, fixed("/events")))
}

// ForAmount makes PayoutLimits list the earlier payouts that a request of this amount may relate to.
func ForAmount(amount string) Option { return func(c *call) { c.set("amount", amount) } }

// ForOrderTotal makes PayoutLimits assume that the request types an unknown order with this total.
func ForOrderTotal(amount string) Option { return func(c *call) { c.set("order_total", amount) } }
