package console

import (
	"cmp"
	"errors"
	"maps"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/policy"
	"github.com/amends-ledger/amends/internal/text/explain"
)

// The two buttons of the confirmation page share a name. The one that confirms sends a
// digest of what the page stated.
const confirmField, goBack = "confirmation", "back"

// confirmation describes an action that cannot be undone. As an error it makes the
// confirmation page the response. It is kept as JSON: see keptStep.
type confirmation struct {
	// Action names its texts: confirm.ACTION is the heading and the button, and
	// confirm.ACTION.effect says what will happen.
	Action  string
	Amount  *types.Money    // nil if the action is not about money
	Payout  *types.Payout   // whose account is shown
	Facts   []keyValue      // those without a value are not shown
	Rows    []judgedRow     // of a batch: those whose account is not the order's
	Changes []policy.Change // of a policy
	Excess  []types.Failure // that an approval accepts
	Figures string          // digest of what may change meanwhile: Excess, or the order's account
	Warning string          // a further effect
	Danger  bool            // the action stops a payout or takes something away
	// Remaining outlasts the role or token that the action ends.
	Remaining []types.Remaining
	// NoAmount is set if an action on a payout is not about the payout's amount.
	NoAmount bool
	// Everywhere is set if the action affects all merchants, not the selected one.
	Everywhere bool
	// Elsewhere is what the payout's order was paid in other ways.
	Elsewhere []elsewhereRow
}

func (c *confirmation) Error() string { return "action " + c.Action + " is not confirmed" }

// confirm returns nil if the person has confirmed this form with this amount, and c
// otherwise. Call it after validation and right before the command.
//
// The confirmation page submits the original form again with its idempotency key, so
// confirming twice acts once.
func (v *visit) confirm(c confirmation) error {
	// A repeated approval finds no excess any more, so its digest is only the first part.
	if v.PostFormValue("key") != "" && strings.HasPrefix(v.PostFormValue(confirmField), digest(v, &c)) {
		return nil
	}
	return &c
}

// digest changes with the address, any field of the form, the amount, or the excess to approve.
func digest(v *visit, c *confirmation) string {
	fields := url.Values{}
	for _, f := range v.carried(confirmField, "key") {
		fields.Add(f.Name, strings.ReplaceAll(f.Value, "\r\n", "\n")) // browsers rewrite line endings
	}
	return hashOf(v.URL.Path+"\n"+fields.Encode()+"\n"+amountOf(c.Amount)) + c.Figures
}

// hidden is a hidden field of a form.
type hidden struct{ Name, Value string }

// carried lists the submitted fields for a page that submits them again. It never
// includes a password or the code of the second factor.
func (v *visit) carried(except ...string) (fields []hidden) {
	for _, name := range slices.Sorted(maps.Keys(v.PostForm)) {
		if name == factorField || name == goOnField || strings.HasSuffix(name, "password") || slices.Contains(except, name) {
			continue
		}
		for _, value := range v.PostForm[name] {
			fields = append(fields, hidden{name, value})
		}
	}
	return fields
}

// confirmView is the confirmation page.
type confirmView struct {
	*confirmation
	To     string
	Fields []hidden
	Digest string
	Over   []ruleBox // describes Excess
}

func (c *confirmView) title(v *visit) string {
	return v.say("confirm.of", "action", v.say("confirm."+c.Action))
}

// askConfirmation shows the confirmation page if err asks for it.
func (v *visit) askConfirmation(err error) bool {
	c, ok := errors.AsType[*confirmation](err)
	if !ok {
		return false
	}
	if v.caller.Merchant == "" && v.page.aboutMerchant() && !c.Everywhere { // this person acts for several
		c.Facts = append(c.Facts, v.fact("merchant", cmp.Or(v.about.Profile.Name, v.merchant.ID())))
	}
	if c.Payout != nil {
		c.Payout.PayeeOrigin = v.unusualOrigin(c.Payout.PayeeOrigin)
	}
	for i := range c.Rows {
		c.Rows[i].PayeeOrigin = v.unusualOrigin(c.Rows[i].PayeeOrigin)
	}
	if !v.goToStep(v.address(), &keptStep{Confirm: c}, v.keptFields(confirmField), nil) {
		v.showConfirmation(c)
	}
	return true
}

func (v *visit) showConfirmation(c *confirmation) {
	key := hidden{"key", cmp.Or(v.PostFormValue("key"), v.newForm().Key)}
	view := &confirmView{confirmation: c, To: v.address(), Fields: append(v.carried(confirmField, "key"), key), Digest: digest(v, c)}
	for _, f := range c.Excess {
		view.Over = append(view.Over, v.rule(&f))
	}
	v.show(http.StatusOK, "confirm", view, nil)
}

// fact is a value under the heading that lists of payouts use for it.
func (v *visit) fact(column, value string) keyValue {
	return keyValue{explain.Header(v.lang, "payouts", column), value}
}

// entered is a submitted field under the text of its label.
func (v *visit) entered(label, field string) keyValue {
	return keyValue{v.say(label), strings.TrimSpace(v.PostFormValue(field))}
}

// confirmPayout is confirm for an action on a payout: it adds the facts that identify the
// payout, and its amount unless c has one.
func confirmPayout(v *visit, no string, c confirmation) error {
	p, err := v.merchant.Payout(v.Context(), no)
	if err != nil {
		return err
	}
	if c.Action == "approve" && p.Waiting != nil { // it may have grown since the payout's page was shown
		c.Excess, c.Figures = p.Waiting.Over, p.Waiting.Figures
	}
	if c.Action == "approve" && p.Claim == types.ClaimClaimed { // no SMS code follows
		c.Action = "approve_claim"
	} else if c.Action == "approve" && p.Waiting != nil && p.Waiting.ApprovalPays {
		c.Action = "approve_pays"
	} else if c.Action == "approve" && p.Entry == domain.EntryAutomated {
		c.Action = "approve_automated"
	}
	if p.Replaces != "" && (c.Action == "cancel" || c.Action == "reject") {
		c.Warning = v.say("confirm.cancel.replacement", "payout", p.Replaces)
	}
	if c.Payout = &p; !c.NoAmount {
		c.Amount = cmp.Or(c.Amount, &p.Money)
	}
	c.Facts = append([]keyValue{
		v.fact("payout_no", p.PayoutNo), v.fact("order_no", p.OrderNo), v.fact("customer_account", customerText(v.lang, p.Customer)), v.fact("requested_by", requester(v, &p)),
	}, c.Facts...)
	if v.confirm(c) == nil {
		return nil
	}
	if p.OrderNo != "" && v.can("get-order") {
		if order, err := v.merchant.Order(v.Context(), p.OrderNo); err == nil { // rejecting needs no order
			c.Elsewhere = elsewhereRows(v, order.PaidElsewhere)
		}
	}
	return &c
}
