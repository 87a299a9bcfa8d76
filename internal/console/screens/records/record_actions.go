package records

import (
	"html/template"
	"slices"
	"strings"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/clock/localday"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/text/explain"
	"github.com/amends-ledger/amends/internal/text/pasted"
	"github.com/amends-ledger/amends/internal/text/qr"
	"github.com/amends-ledger/amends/rails"
)

// actOnRecord runs the action of the pressed button.
func actOnRecord(v *shell.Visit, no string) (any, error) {
	switch v.Action() {
	case "confirm", "resend", "cancel", "approve", "reject":
		if _, err := parts.ActOnPayment(v, no); err != nil {
			return nil, err
		}
		return parts.AfterPayment(v, v.URL.Path)
	case "show":
		return showClaimLink(v, no)
	case "revoke", "reissue":
		return changeClaimLink(v, no)
	case "dispute":
		return openCase(v, no)
	case "informed":
		if _, err := v.Merchant.InformCustomer(v.Context(), no, v.Key("informed")); err != nil {
			return nil, err
		}
		return v.GoOn(shell.TodoAddress)
	case domain.DisputeNotReceived, domain.DisputeWrongPayee:
		complaint := types.DisputeOpen{Kind: v.Action(), Why: v.Text("why")}
		if _, err := v.Merchant.Contest(v.Context(), no, complaint, v.Key("dispute")); err != nil {
			return nil, err
		}
		return v.GoTo(v.URL.Path)
	case "close_unpaid":
		if err := parts.CloseUnpaid(v, []string{strings.ToUpper(no)}); err != nil {
			return nil, err
		}
		return v.GoTo(v.URL.Path)
	case "paid_back":
		return recordPaidBack(v, no)
	case "reveal":
		return revealCustomer(v, no)
	case "attach", "receipt":
		return parts.ActOnAttachments(v, no, "")
	}
	c := shell.Confirmation{Action: v.Action(), Facts: []display.KeyValue{v.Entered("record.evidence", "evidence")}, Danger: v.Action() != "paid"}
	if err := parts.ConfirmPayout(v, no, c); err != nil {
		return nil, err
	}
	_, err := v.Merchant.ResolvePayout(v.Context(), no, types.Outcome{Outcome: v.Action(), Evidence: v.Text("evidence")}, v.Key(""))
	if err != nil {
		return nil, err
	}
	return v.GoTo(v.URL.Path)
}

// recordPaidBack records money that came back, and who sent it.
func recordPaidBack(v *shell.Visit, no string) (any, error) {
	amount, err := parts.OptionalMoney(v, "paid_back")
	if err != nil {
		return nil, err
	}
	if amount == nil {
		return nil, v.WrongField("paid_back", "record.paid_back.missing")
	}
	sender := v.Text("repaid_by")
	if !slices.Contains(domain.Repayers(), sender) {
		return nil, v.WrongField("repaid_by", "record.paid_back.who.missing")
	}
	c := shell.Confirmation{Action: "paid_back", Amount: amount, Facts: []display.KeyValue{
		{Key: v.Say("case.repaid_by"), Value: explain.Label(v.Lang, "repayer", sender)}, v.Entered("case.bank_reference", "bank_reference"),
	}}
	if err := parts.ConfirmPayout(v, no, c); err != nil {
		return nil, err
	}
	back := types.Recovered{Money: *amount, RepaidBy: sender, BankReference: v.Text("bank_reference")}
	if _, err := v.Merchant.RecordRecovery(v.Context(), no, back, v.Key("")); err != nil {
		return nil, err
	}
	return v.GoTo(v.URL.Path)
}

// revealCustomer shows the record with the customer's whole account. It does not use the form's
// key, so that a repeated request is recorded as a further access.
func revealCustomer(v *shell.Visit, no string) (any, error) {
	why := strings.TrimSpace(v.PostFormValue("purpose"))
	if why == "" {
		return nil, v.WrongField("purpose", "proof.why.missing")
	}
	view, err := newRecordView(v, no)
	if err != nil {
		return nil, err
	}
	if view.pseudonym == "" {
		return nil, v.Wrong("proof.revealed.none")
	}
	answer, err := v.Merchant.Reveal(v.Context(), view.pseudonym, why)
	if client.IsNotFound(err) {
		return nil, v.Wrong("proof.revealed.none")
	}
	view.Revealed = answer.Value.Value
	return view, err
}

// typedAccount is the account in the submitted form, with a bank's number in groups of four.
func typedAccount(v *shell.Visit) []display.KeyValue {
	a := parts.NewAccountFields(v, nil)
	number := a.Number
	if account, err := rails.ReadAccount(pasted.AccountKind(number) + ":" + number); err == nil && account.Kind == rails.KindBank && account.Name == "" {
		number = parts.InFours(account.ID)
	}
	return []display.KeyValue{{Key: v.Say("pay.payee.number"), Value: number}, {Key: v.Say("pay.payee.holder"), Value: a.Holder}}
}

// unpaidView is what a payout's page says about whether its customer has been paid.
type unpaidView struct {
	IsListed bool   // as unpaid, in To do
	Again    string // address of the Pay form, filled in from this payout
	MayClose bool
	// Reopen is the merchant's page, if its service is closed and the platform must see to the payment.
	Reopen string

	Rest *restView // nil unless a case about it has left one

	ClosedBy string
	ClosedAt *shell.Moment

	PaidTwice []types.Task // the open breaks that name it and another payout
}

// restView is a rest on its payout's page, with the addresses that pay and close it.
type restView struct {
	Amount     *types.Money
	Pay, Close string
}

func newUnpaidView(v *shell.Visit, p *types.Payout) unpaidView {
	refused := p.ProviderError != nil && p.ProviderError.Retrying
	retried := (refused || p.Status == string(domain.Unknown)) && p.Closed == nil // closing it stops the retries
	closable := p.UnpaidSince != nil || retried
	view := unpaidView{IsListed: p.Owed != nil, MayClose: closable && parts.MayClose(v, p.RequestedBy)}
	fits := p.Replaceable != "" && p.AllowanceLeft == nil
	offered := fits || p.Status == string(domain.Refused)
	if offered && p.OrderNo != "" && v.Can("request-payout") {
		view.Again = parts.PayAgainAddress(p.OrderNo, p.PayoutNo)
	}
	if p.UnpaidSince != nil && v.About.Service.State == "closed" && v.Can("change-owner") && !v.RunsOwnShops() {
		view.Reopen = shell.ShopsPath + display.Escape(v.About.ID)
	}
	if p.Owed != nil && p.Owed.Dispute != "" {
		view.Rest = &restView{Amount: p.Owed.Rest, Pay: parts.FollowUpForm(v, p.OrderNo, p.Owed.Dispute, p.Reason, p.Owed.Rest)}
		if parts.MayCloseRest(v) && v.Open(&shell.CasePage) {
			view.Rest.Close = parts.CaseAddress(p.Owed.Dispute) + "#close-rest"
		}
	}
	if p.Closed != nil {
		view.ClosedBy, view.ClosedAt = parts.Who(v, p.Closed.By), v.At(&p.Closed.At)
	}
	return view
}

// claimLinkView is the claim link on a payout's page. The link itself appears only in the response
// to the form that asks for it, because every access is recorded.
type claimLinkView struct {
	Show, Manage bool // what the person may do
	Locked       bool // by the customer's open dispute
	Awaited      bool // the payout waits until the customer opens it
	Message, URL string
	QR           template.URL
}

func claimLink(v *shell.Visit, p *types.Payout) (view claimLinkView) {
	link := p.ClaimLink
	if link == nil {
		return view
	}
	view.Awaited = p.Waiting != nil && (p.Waiting.For == "claim" || p.Waiting.For == "customer" && !strings.HasPrefix(p.Waiting.Link, "https://"))
	view.Locked = link.InDispute && v.Caller.Role != string(domain.RolePlatform)
	if !view.Locked && (v.Caller.Role != string(domain.RoleAgent) || v.IsCaller(p.RequestedBy)) {
		view.Show, view.Manage = !link.Revoked && (link.ToStaff && v.Can("show-claim-link") || deliversLinks(v)), v.Can("reissue-claim-link")
	}
	return view
}

// deliversLinks reports whether the person can read links that staff cannot, so that somebody can
// always send one. It takes a login, because a token's access would not be recorded.
func deliversLinks(v *shell.Visit) bool { return v.Caller.User != "" && v.Can("get-claim-link") }

// claimDeadline is nil unless the payout waits for the customer's account.
func claimDeadline(v *shell.Visit, p *types.Payout) *shell.Moment {
	if p.Waiting == nil || p.Waiting.For != "claim" {
		return nil
	}
	return v.At(p.Waiting.Until)
}

func showClaimLink(v *shell.Visit, no string) (any, error) {
	view, err := newRecordView(v, no)
	if err != nil {
		return nil, err
	}
	var shown client.Answer[types.ClaimLink]
	if deliversLinks(v) && (view.ClaimLink == nil || !view.ClaimLink.ToStaff || !v.Can("show-claim-link")) {
		shown.Value, err = v.Merchant.ClaimLink(v.Context(), no)
	} else {
		shown, err = v.Merchant.ShowClaimLink(v.Context(), no, v.Key("show"))
	}
	if err != nil {
		return nil, err
	}
	link := &view.Link
	link.URL, link.Show, link.Message = shown.Value.URL, false, view.State.Message
	if link.Awaited {
		link.Message = parts.CustomerMessage(v, &view.Payout)
	}
	link.QR, err = qr.DataURL(link.URL)
	return view, err
}

func changeClaimLink(v *shell.Visit, no string) (any, error) {
	change := v.Merchant.RevokeClaimLink
	if v.Action() == "reissue" {
		change = v.Merchant.ReissueClaimLink
	}
	if _, err := change(v.Context(), no, v.Text("link_why"), v.Key(v.Action())); err != nil {
		return nil, err
	}
	return v.GoTo(v.URL.Path)
}

// findCase is the address of the case with this ID; "" if the person has none.
func findCase(v *shell.Visit, id string) (string, error) {
	id = strings.ToUpper(id)
	no := domain.PayoutOfDispute(id)
	if !domain.IsPayoutNo(no) || !v.Open(&shell.CasePage) {
		return "", nil
	}
	for d, err := range v.Scope().Disputes(v.Context(), client.DisputeFilter{Payout: no}) {
		if err != nil || d.Dispute == id {
			return parts.CaseAddress(id), err
		}
	}
	return "", nil
}

// caseOpening is the form that opens a case, on a payout's record.
type caseOpening struct {
	Kinds       []string
	Why         string // taken from a finding
	ForCustomer bool   // the person may enter a customer's complaint
}

func newCaseOpening(v *shell.Visit) (*caseOpening, error) {
	o := &caseOpening{Kinds: domain.DisputeKinds, ForCustomer: parts.SpeaksForCustomers(v) || v.Administrator != nil}
	id := v.URL.Query().Get("finding")
	if id == "" || !v.Can("list-findings") {
		return o, nil
	}
	list, err := v.Merchant.Findings(v.Context())
	if i := slices.IndexFunc(list.Findings, func(f types.Finding) bool { return f.Finding == id }); i >= 0 {
		why := []rune(id + ": " + list.Findings[i].Why)
		o.Why = string(why[:min(len(why), domain.MaxWhyChars)])
	}
	return o, err
}

// openCase opens a case about a payout, or joins its open one, and leads to it.
func openCase(v *shell.Visit, no string) (any, error) {
	open := types.DisputeOpen{Why: v.Text("why"), Kind: v.Text("kind"), Side: v.Text("side")}
	if open.Why == "" {
		return nil, v.WrongField("why", "case.text.missing")
	}
	var err error
	if open.Claimed, err = parts.OptionalMoney(v, "claimed"); err != nil {
		return nil, err
	}
	if open.AnswerBy, err = deadlineIn(v, "answer_by"); err != nil {
		return nil, err
	}
	speaker := v.Merchant
	if v.Administrator != nil && open.Side == domain.SideCustomer {
		speaker = v.Administrator.Merchant(v.Merchant.ID())
	}
	answer, err := speaker.Contest(v.Context(), no, open, v.Key("dispute"))
	if err != nil {
		return nil, err
	}
	if id := client.DisputeOf(answer.Value); id != "" {
		return v.GoTo(parts.CaseAddress(id))
	}
	return v.GoOn(v.URL.Path) // the same complaint is already part of the open case
}

// deadlineIn is the last second of the day in a field, in the merchant's time zone; nil if the field is empty.
func deadlineIn(v *shell.Visit, field string) (*time.Time, error) {
	if v.Text(field) == "" {
		return nil, nil
	}
	_, next, err := localday.Bounds(v.Text(field), v.Zone)
	end := next.Add(-time.Second)
	if err != nil || !end.After(v.Console.Now()) {
		return nil, v.WrongField(field, "case.due.wrong")
	}
	return &end, nil
}
