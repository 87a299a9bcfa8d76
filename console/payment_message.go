package console

import (
	"cmp"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/explain"
	"github.com/amends-ledger/amends/internal/workflow/promise"
)

// customerMessage tells a customer of a paid payout, or one that waits for them, in words to paste into a chat.
func (v *visit) customerMessage(p *types.Payout) string {
	account := ""
	if strings.Contains(p.Payee, ":") { // not erased
		account = accountText(v.lang, p.Payee)
	}
	name, deadline := "payment.message", &moment{}
	if p.Waiting != nil {
		name, deadline = "payment.message.claim", cmp.Or(v.at(p.Waiting.Until), deadline)
	}
	sentence := v.promiseSentence(p, promise.Wording{ToCustomer: true, Shop: cmp.Or(v.about.Profile.Name, v.merchant.ID()), Order: p.OrderNo})
	message := v.say(name, "sentence", sentence,
		"reason", explain.ReasonLabel(v.lang, p.Reason, p.ReasonLabel), "account", account, "time", deadline.Text, "no", p.PayoutNo)
	if p.Simulated {
		return v.say("payment.message.test", "message", message)
	}
	return message
}

// promiseSentence says what a payout's customer was promised and has received. It is "" for a refused request.
func (v *visit) promiseSentence(p *types.Payout, w promise.Wording) string {
	if p.Promise == nil {
		return ""
	}
	w.Lang, w.Zone = string(v.lang), v.zone
	w.Money = func(m types.Money) string {
		text, _ := showMoney(m) // the API wrote it
		return text
	}
	return promise.Sentence(*p.Promise, w)
}
