package console

import (
	"slices"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/text/explain"
)

// actOnRecord runs the action of the pressed button.
func actOnRecord(v *Visit, no string) (any, error) {
	switch v.Action() {
	case "confirm", "resend", "cancel", "approve", "reject":
		if _, err := ActOnPayment(v, no); err != nil {
			return nil, err
		}
		return AfterPayment(v, v.URL.Path)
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
		return v.GoOn(TodoAddress)
	case domain.DisputeNotReceived, domain.DisputeWrongPayee:
		complaint := types.DisputeOpen{Kind: v.Action(), Why: v.Text("why")}
		if _, err := v.Merchant.Contest(v.Context(), no, complaint, v.Key("dispute")); err != nil {
			return nil, err
		}
		return v.GoTo(v.URL.Path)
	case "close_unpaid":
		if err := CloseUnpaid(v, []string{strings.ToUpper(no)}); err != nil {
			return nil, err
		}
		return v.GoTo(v.URL.Path)
	case "paid_back":
		return recordPaidBack(v, no)
	case "reveal":
		return revealCustomer(v, no)
	case "attach", "receipt":
		return ActOnAttachments(v, no, "")
	}
	c := Confirmation{Action: v.Action(), Facts: []KeyValue{v.Entered("record.evidence", "evidence")}, Danger: v.Action() != "paid"}
	if err := ConfirmPayout(v, no, c); err != nil {
		return nil, err
	}
	_, err := v.Merchant.ResolvePayout(v.Context(), no, types.Outcome{Outcome: v.Action(), Evidence: v.Text("evidence")}, v.Key(""))
	if err != nil {
		return nil, err
	}
	return v.GoTo(v.URL.Path)
}

// recordPaidBack records money that came back, and who sent it.
func recordPaidBack(v *Visit, no string) (any, error) {
	amount, err := OptionalMoney(v, "paid_back")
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
	c := Confirmation{Action: "paid_back", Amount: amount, Facts: []KeyValue{
		{Key: v.Say("case.repaid_by"), Value: explain.Label(v.Lang, "repayer", sender)}, v.Entered("case.bank_reference", "bank_reference"),
	}}
	if err := ConfirmPayout(v, no, c); err != nil {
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
func revealCustomer(v *Visit, no string) (any, error) {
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
