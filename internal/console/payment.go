package console

import (
	"cmp"
	"math"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/text/explain"
	"github.com/amends-ledger/amends/internal/text/pasted"
	"github.com/amends-ledger/amends/internal/text/railtext"
)

// afterPayment ends a form of actOnPayment. An accepted code needs no confirmation, because the
// page follows the payout from there.
func afterPayment(v *visit, to string) (any, error) {
	if v.action() == "confirm" {
		return v.goOn(to)
	}
	return v.goTo(to)
}

// actOnPayment does what the pressed button says.
func actOnPayment(v *visit, no string) (client.Answer[types.PayoutReceipt], error) {
	m, ctx, key := v.merchant, v.Context(), v.key("")
	together := strings.Fields(v.PostFormValue("together"))
	switch v.action() {
	case "confirm":
		code := pasted.Visible(v.PostFormValue("code"))
		if code == "" {
			return client.Answer[types.PayoutReceipt]{}, v.wrongField("code", "payment.code.missing")
		}
		if len(together) > 1 {
			return m.ConfirmAll(ctx, together, code, key)
		}
		return m.Confirm(ctx, no, code, key)
	case "resend":
		if len(together) > 1 {
			return m.ResendAll(ctx, together, key)
		}
		return m.Resend(ctx, no, key)
	case "cancel":
		if len(together) > 1 {
			return client.Answer[types.PayoutReceipt]{}, cancelTogether(v, together)
		}
	}
	c := confirmation{Action: v.action(), Facts: []keyValue{v.entered("payment.why", "why")}, Danger: v.action() != "approve"}
	if err := confirmPayout(v, no, c); err != nil {
		return client.Answer[types.PayoutReceipt]{}, err
	}
	return decidePayment(v, no)
}

// decidePayment approves, rejects or cancels a payout, as the pressed button says.
func decidePayment(v *visit, no string) (client.Answer[types.PayoutReceipt], error) {
	ctx, key, why := v.Context(), v.key(""), v.text("why")
	switch v.action() {
	case "cancel":
		return v.merchant.Cancel(ctx, no, why, key)
	case "approve":
		return decider(v, no).ApproveFigures(ctx, no, v.PostFormValue("shown"), why, key)
	case "reject":
		return decider(v, no).Reject(ctx, no, why, key)
	}
	return client.Answer[types.PayoutReceipt]{}, v.wrong("problem.action")
}

// paymentView is a payout's state, and what can be done about it while it waits.
type paymentView struct {
	Form   *form
	Payout types.Payout
	Wait   *types.Waiting
	Total  types.Money // of all payouts that its code confirms
	Paid   *moment     // when the customer had it
	Until  *moment     // its code counts
	Ends   *moment     // it expires
	Over   []ruleBox
	Check  string    // see approversCheck
	Held   []ruleBox // what holds it back
	Retry  *moment   // from when on a code can be asked for, where none is on its way
	Steps  []stepDone
	Ended  bool   // without a payment, so its last step is its state
	Why    string // it ended without a payment, or its provider refuses it
	Now    string // what the state means for who looks, where nothing waits for them
	Inbox  string // of the demo

	Confirm bool // buttons that make sense to the person
	Approve bool
	Cancel  bool
	Less    string // address of the Pay form for a smaller amount
	Several bool   // the code is for more than this one
	Linked  bool   // what the customer confirms with is an address

	Blocked   []ruleBox // why it cannot be confirmed now
	AfterCode string    // as in types.Clearance
	Reserved  bool      // somebody else has to approve, so the person can at most reject
	Approver  string    // says who
	ByOwner   bool      // the owner requested it

	By       string          // the requester
	History  *orderHistory   // while it awaits its code or approval
	Pictures []attachmentRow // for its approver

	TypedOrder []string // see typedOrderLines
	Doubts     []string // see taskRow.Doubts

	SendsLink bool // the user can see its claim link, and so has to send it

	ResendIn int // seconds until a new code can be requested

	Message string // for the customer, once it is paid
	Interim string // for the customer, until then
	PayNext bool   // the person requested it, so the next customer is theirs too

	Typed []keyValue // the account as the Pay form has just sent it

	SandboxCode string // of the simulated SMS
	PanelResult string // JSON for the host page; "" outside the panel
}

// stepDone is a part of the way to the customer.
type stepDone struct {
	Name string
	At   *moment // nil: not yet, unless Done
	Done bool    // at a time that the record does not have
}

// totalWaiting adds up those of the given payouts that still wait for their code.
func totalWaiting(v *visit, payouts []string) (types.Money, error) {
	var amounts []types.Money
	waiting := client.PayoutFilter{Statuses: []string{string(domain.Requested), string(domain.AwaitingSMS)}}
	for p, err := range v.merchant.Payouts(v.Context(), waiting) {
		if err != nil {
			return types.Money{}, err
		}
		if slices.Contains(payouts, p.PayoutNo) {
			amounts = append(amounts, p.Money)
		}
		if len(amounts) == len(payouts) {
			break
		}
	}
	return sumAmounts(v, amounts), nil
}

// payment is what there is to see and to do about a payout.
func payment(v *visit, no string) (*paymentView, error) {
	p, err := v.merchant.Payout(v.Context(), no)
	if err != nil {
		return nil, err
	}
	p.PayeeOrigin = v.unusualOrigin(p.PayeeOrigin)
	view := &paymentView{Form: v.newForm(), Payout: p, Wait: p.Waiting, Total: p.Money, By: requester(v, &p)}
	if v.c.o.Demo != nil {
		view.Inbox = v.c.o.Demo.Inbox
	}
	own := v.isCaller(p.RequestedBy)
	if w := p.Waiting; w != nil {
		view.Until, view.Ends = v.at(w.CodeUntil), v.at(w.Until)
		if w.ResendAt != nil {
			view.ResendIn = max(0, int(math.Ceil(w.ResendAt.Sub(v.c.now()).Seconds())))
		}
		mayApprove, mayReject, err := approvalRights(v, &p)
		if err != nil {
			return nil, err
		}
		if !mayApprove {
			view.Reserved, view.Approver = true, otherApprover(v, w, own)
		}
		if w.For == "approval" && v.panel == nil {
			if view.History, err = newOrderHistory(v, &p); err != nil {
				return nil, err
			}
		}
		if w.For == "code" {
			view.History = paidElsewhereOn(v, p.OrderNo)
		}
		if w.Unsent != nil {
			view.Retry = v.at(w.Unsent.RetryAt)
		}
		view.Check = approversCheck(v, w.Over)
		for _, f := range w.Over {
			view.Over = append(view.Over, v.rule(&f))
		}
		if w.Clearance != nil {
			view.AfterCode = w.Clearance.AfterCode
			for _, f := range w.Clearance.Over {
				view.Over = append(view.Over, v.rule(&f))
			}
		}
		mine := own || isApprover(v, w) || v.caller.Role == string(domain.RoleOwner)
		for _, f := range w.BlockedBy {
			view.Blocked = append(view.Blocked, v.rule(&f))
		}
		blocked := w.RequesterRemoved || len(w.BlockedBy) > 0
		view.ByOwner = strings.HasPrefix(p.RequestedBy, string(domain.RoleOwner))
		view.Confirm = w.For == "code" && !blocked && mine && v.can("confirm-payout")
		view.Approve = (mayApprove || mayReject && !own) && !w.RequesterRemoved && v.can("approve-payout")
		view.Several = len(w.Payouts) > 1 && !blocked // blocked payouts are cancelled one by one
		if view.Confirm && (own || isApprover(v, w)) {
			view.SandboxCode = sandboxCode(v, p.PayoutNo)
		}
		if view.Several && view.Confirm {
			if view.Total, err = totalWaiting(v, w.Payouts); err != nil {
				return nil, err
			}
		}
		view.Linked = strings.HasPrefix(w.Link, "https://")
		view.Cancel = mine && w.For != "customer" && !view.Approve && v.can("cancel-payout")
		if view.Approve && !hasTypedOrder(w.Over) { // the owner cannot request a payout on such an order
			view.Less = payLessAddress(v, p.OrderNo, p.PayoutNo)
		}
	}
	if p.Status == string(domain.Paid) && !p.Misdirected && !isDisputed(&p) {
		view.Paid, view.Message = v.at(p.PaidAt), customerMessage(v, &p)
	}
	if !view.Approve {
		view.Interim = interimMessage(v, &p)
	}
	view.PayNext = own && v.open(&payPage) && v.panel == nil
	for _, f := range domain.Each(p.HeldBack) {
		view.Held = append(view.Held, v.rule(&f))
	}
	if now := "payment.now." + p.Status; p.Waiting == nil && len(view.Held) == 0 && hasText(now) {
		view.Now = v.say(now)
	}
	if view.Now != "" {
		noteBackupOutage(v, view)
	}
	switch {
	case p.ProviderError != nil && p.ProviderError.Retrying:
		view.Now = retrying(v, p.ProviderError)
	case p.Misdirected:
		view.Now = v.say("payment.now.misdirected")
	case p.InDoubt:
		view.Now = v.say("payment.now.in_doubt")
	case view.Now != "" && p.UnpaidSince != nil && slices.Contains(openStates(), p.Status):
		view.Now = v.say("payment.now.pending")
	}
	view.Why = failure(v, cmp.Or(p.DecidingRule, p.FailureCode), p.ProviderError)
	if rule := stoppingRule(v, p.Rejection); rule != "" {
		view.Now, view.Why = v.say("payment.now.stopped"), rule
	} else if p.Rejection != "" {
		view.Why = v.say("payment.rejection", "why", amounts(p.Rejection))
	}
	view.Steps = []stepDone{
		{v.say("payment.asked"), v.at(p.RequestedAt), false},
		{v.say("payment.confirmed"), v.later(p.RequestedAt, p.ConfirmedAt), p.Waiting != nil && p.Waiting.ApprovalPays},
		{v.say("payment.paid"), v.later(p.RequestedAt, p.PaidAt), false},
	}
	view.Ended = p.Status != string(domain.Paid) && !slices.Contains(openStates(), p.Status)
	if view.Ended {
		view.Steps = view.Steps[:len(view.Steps)-1]
	}

	if v.panel != nil {
		view.PanelResult, err = panelResultOf(v, &p)
	}
	return view, err
}

// paidElsewhereOn is nil unless something was recorded on the order, perhaps since the request.
func paidElsewhereOn(v *visit, orderNo string) *orderHistory {
	if orderNo == "" || !v.can("get-order") {
		return nil
	}
	order, err := v.merchant.Order(v.Context(), orderNo)
	if err != nil || len(order.PaidElsewhere) == 0 { // the ledger checks the order again at the code
		return nil
	}
	return &orderHistory{Elsewhere: elsewhereRows(v, order.PaidElsewhere)}
}

// failure puts into words why a payout was not paid: its provider's error, which may be nil, or else its code.
func failure(v *visit, code string, e *types.ProviderError) string {
	switch {
	case e != nil:
		return capital(v.lang, railtext.Reason(string(v.lang), e.Cause, e.Code))
	case code == byHand:
		return v.say("payment.by_hand")
	}
	return capital(v.lang, explain.Title(v.lang, domain.Rule(code)))
}

// retrying says what becomes of a payout that its provider refuses.
func retrying(v *visit, e *types.ProviderError) string {
	until := ""
	if at := v.at(e.RetryUntil); at != nil {
		until = at.Text
	}
	return v.say("payment.now.refused", "until", until)
}

// byHand is the code of an outcome that staff entered.
const byHand = "BY_HAND"

// stoppingRule names the rule that rejected a payout, or returns "" if a person did.
func stoppingRule(v *visit, rejection string) string {
	if rule := domain.Rule(rejection); slices.Contains(domain.Rules(), rule) {
		return capital(v.lang, explain.Title(v.lang, rule))
	}
	return ""
}
