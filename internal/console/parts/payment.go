package parts

import (
	"cmp"
	"math"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/derive/promise"
	"github.com/amends-ledger/amends/internal/text/explain"
	"github.com/amends-ledger/amends/internal/text/railtext"
)

// PaymentView is a payout's state, and what can be done about it while it waits.
type PaymentView struct {
	Form   *display.Form
	Payout types.Payout
	Wait   *types.Waiting
	Total  types.Money   // of all payouts that its code confirms
	Paid   *shell.Moment // when the customer had it
	Until  *shell.Moment // its code counts
	Ends   *shell.Moment // it expires
	Over   []shell.RuleBox
	Check  string          // see approversCheck
	Held   []shell.RuleBox // what holds it back
	Retry  *shell.Moment   // from when on a code can be asked for, where none is on its way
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

	Blocked   []shell.RuleBox // why it cannot be confirmed now
	AfterCode string          // as in types.Clearance
	Reserved  bool            // somebody else has to approve, so the person can at most reject
	Approver  string          // says who
	ByOwner   bool            // the owner requested it

	By       string          // the requester
	History  *orderHistory   // while it awaits its code or approval
	Pictures []attachmentRow // for its approver

	TypedOrder []string // see TypedOrderLines
	Doubts     []string // see TaskRow.Doubts

	SendsLink bool // the user can see its claim link, and so has to send it

	ResendIn int // seconds until a new code can be requested

	Message string // for the customer, once it is paid
	Interim string // for the customer, until then
	PayNext bool   // the person requested it, so the next customer is theirs too

	Typed []display.KeyValue // the account as the Pay form has just sent it

	SandboxCode string // of the simulated SMS
	PanelResult string // JSON for the host page; "" outside the panel
}

// stepDone is a part of the way to the customer.
type stepDone struct {
	Name string
	At   *shell.Moment // nil: not yet, unless Done
	Done bool          // at a time that the record does not have
}

// totalWaiting adds up those of the given payouts that still wait for their code.
func totalWaiting(v *shell.Visit, payouts []string) (types.Money, error) {
	var amounts []types.Money
	waiting := client.PayoutFilter{Statuses: []string{string(domain.Requested), string(domain.AwaitingSMS)}}
	for p, err := range v.Merchant.Payouts(v.Context(), waiting) {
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
	return SumAmounts(v, amounts), nil
}

// Payment is what there is to see and to do about a payout.
func Payment(v *shell.Visit, no string) (*PaymentView, error) {
	p, err := v.Merchant.Payout(v.Context(), no)
	if err != nil {
		return nil, err
	}
	p.PayeeOrigin = v.UnusualOrigin(p.PayeeOrigin)
	view := &PaymentView{Form: v.NewForm(), Payout: p, Wait: p.Waiting, Total: p.Money, By: Requester(v, &p)}
	if v.Console.Options.Demo != nil {
		view.Inbox = v.Console.Options.Demo.Inbox
	}
	own := v.IsCaller(p.RequestedBy)
	if w := p.Waiting; w != nil {
		view.Until, view.Ends = v.At(w.CodeUntil), v.At(w.Until)
		if w.ResendAt != nil {
			view.ResendIn = max(0, int(math.Ceil(w.ResendAt.Sub(v.Console.Now()).Seconds())))
		}
		mayApprove, mayReject, err := approvalRights(v, &p)
		if err != nil {
			return nil, err
		}
		if !mayApprove {
			view.Reserved, view.Approver = true, OtherApprover(v, w, own)
		}
		if w.For == "approval" && v.Panel == nil {
			if view.History, err = newOrderHistory(v, &p); err != nil {
				return nil, err
			}
		}
		if w.For == "code" {
			view.History = paidElsewhereOn(v, p.OrderNo)
		}
		if w.Unsent != nil {
			view.Retry = v.At(w.Unsent.RetryAt)
		}
		view.Check = approversCheck(v, w.Over)
		for _, f := range w.Over {
			view.Over = append(view.Over, v.Rule(&f))
		}
		if w.Clearance != nil {
			view.AfterCode = w.Clearance.AfterCode
			for _, f := range w.Clearance.Over {
				view.Over = append(view.Over, v.Rule(&f))
			}
		}
		mine := own || IsApprover(v, w) || v.Caller.Role == string(domain.RoleOwner)
		for _, f := range w.BlockedBy {
			view.Blocked = append(view.Blocked, v.Rule(&f))
		}
		blocked := w.RequesterRemoved || len(w.BlockedBy) > 0
		view.ByOwner = strings.HasPrefix(p.RequestedBy, string(domain.RoleOwner))
		view.Confirm = w.For == "code" && !blocked && mine && v.Can("confirm-payout")
		view.Approve = (mayApprove || mayReject && !own) && !w.RequesterRemoved && v.Can("approve-payout")
		view.Several = len(w.Payouts) > 1 && !blocked // blocked payouts are cancelled one by one
		if view.Confirm && (own || IsApprover(v, w)) {
			view.SandboxCode = sandboxCode(v, p.PayoutNo)
		}
		if view.Several && view.Confirm {
			if view.Total, err = totalWaiting(v, w.Payouts); err != nil {
				return nil, err
			}
		}
		view.Linked = strings.HasPrefix(w.Link, "https://")
		view.Cancel = mine && w.For != "customer" && !view.Approve && v.Can("cancel-payout")
		if view.Approve && !hasTypedOrder(w.Over) { // the owner cannot request a payout on such an order
			view.Less = PayLessAddress(v, p.OrderNo, p.PayoutNo)
		}
	}
	if p.Status == string(domain.Paid) && !p.Misdirected && !IsDisputed(&p) {
		view.Paid, view.Message = v.At(p.PaidAt), CustomerMessage(v, &p)
	}
	if !view.Approve {
		view.Interim = interimMessage(v, &p)
	}
	view.PayNext = own && v.Open(&shell.PayPage) && v.Panel == nil
	for _, f := range domain.Each(p.HeldBack) {
		view.Held = append(view.Held, v.Rule(&f))
	}
	if now := "payment.now." + p.Status; p.Waiting == nil && len(view.Held) == 0 && display.HasText(now) {
		view.Now = v.Say(now)
	}
	if view.Now != "" {
		noteBackupOutage(v, view)
	}
	switch {
	case p.ProviderError != nil && p.ProviderError.Retrying:
		view.Now = retrying(v, p.ProviderError)
	case p.Misdirected:
		view.Now = v.Say("payment.now.misdirected")
	case p.InDoubt:
		view.Now = v.Say("payment.now.in_doubt")
	case view.Now != "" && p.UnpaidSince != nil && slices.Contains(OpenStates(), p.Status):
		view.Now = v.Say("payment.now.pending")
	}
	view.Why = failure(v, cmp.Or(p.DecidingRule, p.FailureCode), p.ProviderError)
	if rule := stoppingRule(v, p.Rejection); rule != "" {
		view.Now, view.Why = v.Say("payment.now.stopped"), rule
	} else if p.Rejection != "" {
		view.Why = v.Say("payment.rejection", "why", display.Amounts(p.Rejection))
	}
	view.Steps = []stepDone{
		{v.Say("payment.asked"), v.At(p.RequestedAt), false},
		{v.Say("payment.confirmed"), v.Later(p.RequestedAt, p.ConfirmedAt), p.Waiting != nil && p.Waiting.ApprovalPays},
		{v.Say("payment.paid"), v.Later(p.RequestedAt, p.PaidAt), false},
	}
	view.Ended = p.Status != string(domain.Paid) && !slices.Contains(OpenStates(), p.Status)
	if view.Ended {
		view.Steps = view.Steps[:len(view.Steps)-1]
	}

	if v.Panel != nil {
		view.PanelResult, err = panelResultOf(v, &p)
	}
	return view, err
}

// paidElsewhereOn is nil unless something was recorded on the order, perhaps since the request.
func paidElsewhereOn(v *shell.Visit, orderNo string) *orderHistory {
	if orderNo == "" || !v.Can("get-order") {
		return nil
	}
	order, err := v.Merchant.Order(v.Context(), orderNo)
	if err != nil || len(order.PaidElsewhere) == 0 { // the ledger checks the order again at the code
		return nil
	}
	return &orderHistory{Elsewhere: ElsewhereRows(v, order.PaidElsewhere)}
}

// failure puts into words why a payout was not paid: its provider's error, which may be nil, or else its code.
func failure(v *shell.Visit, code string, e *types.ProviderError) string {
	switch {
	case e != nil:
		return display.Capital(v.Lang, railtext.Reason(string(v.Lang), e.Cause, e.Code))
	case code == byHand:
		return v.Say("payment.by_hand")
	}
	return display.Capital(v.Lang, explain.Title(v.Lang, domain.Rule(code)))
}

// retrying says what becomes of a payout that its provider refuses.
func retrying(v *shell.Visit, e *types.ProviderError) string {
	until := ""
	if at := v.At(e.RetryUntil); at != nil {
		until = at.Text
	}
	return v.Say("payment.now.refused", "until", until)
}

// byHand is the code of an outcome that staff entered.
const byHand = "BY_HAND"

// stoppingRule names the rule that rejected a payout, or returns "" if a person did.
func stoppingRule(v *shell.Visit, rejection string) string {
	if rule := domain.Rule(rejection); slices.Contains(domain.Rules(), rule) {
		return display.Capital(v.Lang, explain.Title(v.Lang, rule))
	}
	return ""
}

// CustomerMessage tells a customer of a paid payout, or one that waits for them, in words to paste into a chat.
func CustomerMessage(v *shell.Visit, p *types.Payout) string {
	account := ""
	if strings.Contains(p.Payee, ":") { // not erased
		account = display.AccountText(v.Lang, p.Payee)
	}
	name, at, sentence := "payment.message", v.At(p.PaidAt), ""
	if p.Waiting != nil {
		name, at = "payment.message.claim", v.At(p.Waiting.Until)
	} else if p.Promise != nil && p.Promise.Received != p.Money { // they have more than this, or paid some back
		sentence = PromiseSentence(v, p, promise.Wording{ToCustomer: true})
	}
	reason := explain.ReasonLabel(v.Lang, p.Reason, p.ReasonLabel)
	if p.Entry == "recovery" { // its time is that of the booking, and its reason may be unknown
		at, reason = nil, ""
	}
	money, _ := display.ShowMoney(p.Money) // the API wrote it
	message := v.Say(name, "shop", cmp.Or(v.About.Profile.Name, v.Merchant.ID()), "money", money, "order", p.OrderNo, "sentence", sentence,
		"reason", reason, "account", account, "time", cmp.Or(at, &shell.Moment{}).Text, "no", p.PayoutNo)
	if IsTestPayout(p) {
		return v.Say("payment.message.test", "message", message)
	}
	return message
}

// interimMessage tells a customer of a payout that waits or has failed. It is "" where nobody knows what they have.
func interimMessage(v *shell.Visit, p *types.Payout) string {
	var name string
	switch domain.PayoutState(p.Status) {
	case domain.AwaitingApproval:
		name = "payment.message.approval"
	case domain.Authorized, domain.Submitted:
		if p.Waiting == nil { // otherwise the customer needs a link
			name = "payment.message.under_way"
		}
	case domain.Failed, domain.Returned:
		if p.UnpaidSince != nil && !p.InDoubt && !p.MaybePaidBack && !p.Voided {
			name = "payment.message.failed"
		}
	}
	if name == "" {
		return ""
	}
	money, _ := display.ShowMoney(p.Money) // the API wrote it
	message := v.Say(name, "shop", cmp.Or(v.About.Profile.Name, v.Merchant.ID()), "money", money, "order", p.OrderNo)
	if IsTestPayout(p) {
		return v.Say("payment.message.test", "message", message)
	}
	return message
}

// PromiseSentence says what a payout's customer was promised and has received. It is "" for a refused request.
func PromiseSentence(v *shell.Visit, p *types.Payout, w promise.Wording) string {
	if p.Promise == nil {
		return ""
	}
	w.Lang, w.Zone = string(v.Lang), v.Zone
	w.Money = func(m types.Money) string {
		text, _ := display.ShowMoney(m) // the API wrote it
		return text
	}
	return promise.Brief(*p.Promise, w)
}
