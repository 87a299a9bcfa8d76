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
func actOnRecord(v *visit, no string) (any, error) {
	switch v.action() {
	case "confirm", "resend", "cancel", "approve", "reject":
		if _, err := actOnPayment(v, no); err != nil {
			return nil, err
		}
		return afterPayment(v, v.URL.Path)
	case "show":
		return showClaimLink(v, no)
	case "revoke", "reissue":
		return changeClaimLink(v, no)
	case "dispute":
		return openCase(v, no)
	case "informed":
		if _, err := v.merchant.InformCustomer(v.Context(), no, v.key("informed")); err != nil {
			return nil, err
		}
		return v.goOn(todoAddress)
	case domain.DisputeNotReceived, domain.DisputeWrongPayee:
		complaint := types.DisputeOpen{Kind: v.action(), Why: v.text("why")}
		if _, err := v.merchant.Contest(v.Context(), no, complaint, v.key("dispute")); err != nil {
			return nil, err
		}
		return v.goTo(v.URL.Path)
	case "close_unpaid":
		if err := closeUnpaid(v, []string{strings.ToUpper(no)}); err != nil {
			return nil, err
		}
		return v.goTo(v.URL.Path)
	case "paid_back":
		return recordPaidBack(v, no)
	case "reveal":
		return revealCustomer(v, no)
	case "attach", "receipt":
		return actOnAttachments(v, no, "")
	}
	c := confirmation{Action: v.action(), Facts: []keyValue{v.entered("record.evidence", "evidence")}, Danger: v.action() != "paid"}
	if err := confirmPayout(v, no, c); err != nil {
		return nil, err
	}
	_, err := v.merchant.ResolvePayout(v.Context(), no, types.Outcome{Outcome: v.action(), Evidence: v.text("evidence")}, v.key(""))
	if err != nil {
		return nil, err
	}
	return v.goTo(v.URL.Path)
}

// recordPaidBack records money that came back, and who sent it.
func recordPaidBack(v *visit, no string) (any, error) {
	amount, err := optionalMoney(v, "paid_back")
	if err != nil {
		return nil, err
	}
	if amount == nil {
		return nil, v.wrongField("paid_back", "record.paid_back.missing")
	}
	sender := v.text("repaid_by")
	if !slices.Contains(domain.Repayers(), sender) {
		return nil, v.wrongField("repaid_by", "record.paid_back.who.missing")
	}
	c := confirmation{Action: "paid_back", Amount: amount, Facts: []keyValue{
		{v.say("case.repaid_by"), explain.Label(v.lang, "repayer", sender)}, v.entered("case.bank_reference", "bank_reference"),
	}}
	if err := confirmPayout(v, no, c); err != nil {
		return nil, err
	}
	back := types.Recovered{Money: *amount, RepaidBy: sender, BankReference: v.text("bank_reference")}
	if _, err := v.merchant.RecordRecovery(v.Context(), no, back, v.key("")); err != nil {
		return nil, err
	}
	return v.goTo(v.URL.Path)
}

// revealCustomer shows the record with the customer's whole account. It does not use the form's
// key, so that a repeated request is recorded as a further access.
func revealCustomer(v *visit, no string) (any, error) {
	why := strings.TrimSpace(v.PostFormValue("purpose"))
	if why == "" {
		return nil, v.wrongField("purpose", "proof.why.missing")
	}
	view, err := newRecordView(v, no)
	if err != nil {
		return nil, err
	}
	if view.pseudonym == "" {
		return nil, v.wrong("proof.revealed.none")
	}
	answer, err := v.merchant.Reveal(v.Context(), view.pseudonym, why)
	if client.IsNotFound(err) {
		return nil, v.wrong("proof.revealed.none")
	}
	view.Revealed = answer.Value.Value
	return view, err
}
