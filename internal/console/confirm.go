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
const ConfirmField, GoBack = "confirmation", "back"

// Confirmation describes an action that cannot be undone. As an error it makes the
// confirmation page the response. It is kept as JSON: see keptStep.
type Confirmation struct {
	// Action names its texts: confirm.ACTION is the heading and the button, and
	// confirm.ACTION.effect says what will happen.
	Action  string
	Amount  *types.Money    // nil if the action is not about money
	Payout  *types.Payout   // whose account is shown
	Facts   []KeyValue      // those without a value are not shown
	Rows    []JudgedRow     // of a batch: those whose account is not the order's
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
	Elsewhere []ElsewhereRow
}

func (c *Confirmation) Error() string { return "action " + c.Action + " is not confirmed" }

// Confirm returns nil if the person has confirmed this form with this amount, and c
// otherwise. Call it after validation and right before the command.
//
// The confirmation page submits the original form again with its idempotency key, so
// confirming twice acts once.
func (v *Visit) Confirm(c Confirmation) error {
	// A repeated approval finds no excess any more, so its digest is only the first part.
	if v.PostFormValue("key") != "" && strings.HasPrefix(v.PostFormValue(ConfirmField), digest(v, &c)) {
		return nil
	}
	return &c
}

// digest changes with the address, any field of the form, the amount, or the excess to approve.
func digest(v *Visit, c *Confirmation) string {
	fields := url.Values{}
	for _, f := range v.Carried(ConfirmField, "key") {
		fields.Add(f.Name, strings.ReplaceAll(f.Value, "\r\n", "\n")) // browsers rewrite line endings
	}
	return HashOf(v.URL.Path+"\n"+fields.Encode()+"\n"+AmountOf(c.Amount)) + c.Figures
}

// Hidden is a hidden field of a form.
type Hidden struct{ Name, Value string }

// Carried lists the submitted fields for a page that submits them again. It never
// includes a password or the code of the second factor.
func (v *Visit) Carried(except ...string) (fields []Hidden) {
	for _, name := range slices.Sorted(maps.Keys(v.PostForm)) {
		if name == FactorField || name == GoOnField || strings.HasSuffix(name, "password") || slices.Contains(except, name) {
			continue
		}
		for _, value := range v.PostForm[name] {
			fields = append(fields, Hidden{Name: name, Value: value})
		}
	}
	return fields
}

// confirmView is the confirmation page.
type confirmView struct {
	*Confirmation
	To     string
	Fields []Hidden
	Digest string
	Over   []RuleBox // describes Excess
}

func (c *confirmView) PageTitle(v *Visit) string {
	return v.Say("confirm.of", "action", v.Say("confirm."+c.Action))
}

// askConfirmation shows the confirmation page if err asks for it.
func (v *Visit) askConfirmation(err error) bool {
	c, ok := errors.AsType[*Confirmation](err)
	if !ok {
		return false
	}
	if v.Caller.Merchant == "" && v.Page.aboutMerchant() && !c.Everywhere { // this person acts for several
		c.Facts = append(c.Facts, v.Fact("merchant", cmp.Or(v.About.Profile.Name, v.Merchant.ID())))
	}
	if c.Payout != nil {
		c.Payout.PayeeOrigin = v.UnusualOrigin(c.Payout.PayeeOrigin)
	}
	for i := range c.Rows {
		c.Rows[i].PayeeOrigin = v.UnusualOrigin(c.Rows[i].PayeeOrigin)
	}
	if !v.goToStep(v.Address(), &keptStep{Confirm: c}, v.keptFields(ConfirmField), nil) {
		v.showConfirmation(c)
	}
	return true
}

func (v *Visit) showConfirmation(c *Confirmation) {
	key := Hidden{Name: "key", Value: cmp.Or(v.PostFormValue("key"), v.NewForm().Key)}
	view := &confirmView{Confirmation: c, To: v.Address(), Fields: append(v.Carried(ConfirmField, "key"), key), Digest: digest(v, c)}
	for _, f := range c.Excess {
		view.Over = append(view.Over, v.Rule(&f))
	}
	v.Show(http.StatusOK, "confirm", view, nil)
}

// Fact is a value under the heading that lists of payouts use for it.
func (v *Visit) Fact(column, value string) KeyValue {
	return KeyValue{Key: explain.Header(v.Lang, "payouts", column), Value: value}
}

// Entered is a submitted field under the text of its label.
func (v *Visit) Entered(label, field string) KeyValue {
	return KeyValue{Key: v.Say(label), Value: strings.TrimSpace(v.PostFormValue(field))}
}

// ConfirmPayout is confirm for an action on a payout: it adds the facts that identify the
// payout, and its amount unless c has one.
func ConfirmPayout(v *Visit, no string, c Confirmation) error {
	p, err := v.Merchant.Payout(v.Context(), no)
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
		c.Warning = v.Say("confirm.cancel.replacement", "payout", p.Replaces)
	}
	if c.Payout = &p; !c.NoAmount {
		c.Amount = cmp.Or(c.Amount, &p.Money)
	}
	c.Facts = append([]KeyValue{
		v.Fact("payout_no", p.PayoutNo), v.Fact("order_no", p.OrderNo), v.Fact("customer_account", CustomerText(v.Lang, p.Customer)), v.Fact("requested_by", Requester(v, &p)),
	}, c.Facts...)
	if v.Confirm(c) == nil {
		return nil
	}
	if p.OrderNo != "" && v.Can("get-order") {
		if order, err := v.Merchant.Order(v.Context(), p.OrderNo); err == nil { // rejecting needs no order
			c.Elsewhere = ElsewhereRows(v, order.PaidElsewhere)
		}
	}
	return &c
}
