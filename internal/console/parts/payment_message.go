package parts

import (
	"cmp"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/derive/promise"
	"github.com/amends-ledger/amends/internal/text/explain"
)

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
