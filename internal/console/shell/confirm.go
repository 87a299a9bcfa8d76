package shell

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"maps"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/console/display"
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
	Amount  *types.Money       // nil if the action is not about money
	Payout  *types.Payout      // whose account is shown
	Facts   []display.KeyValue // those without a value are not shown
	Rows    []JudgedRow        // of a batch: those whose account is not the order's
	Changes []policy.Change    // of a policy
	Excess  []types.Failure    // that an approval accepts
	Figures string             // digest of what may change meanwhile: Excess, or the order's account
	Warning string             // a further effect
	Danger  bool               // the action stops a payout or takes something away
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
	return HashOf(v.URL.Path+"\n"+fields.Encode()+"\n"+display.AmountOf(c.Amount)) + c.Figures
}

// Carried lists the submitted fields for a page that submits them again. It never
// includes a password or the code of the second factor.
func (v *Visit) Carried(except ...string) (fields []display.Hidden) {
	for _, name := range slices.Sorted(maps.Keys(v.PostForm)) {
		if name == FactorField || name == GoOnField || strings.HasSuffix(name, "password") || slices.Contains(except, name) {
			continue
		}
		for _, value := range v.PostForm[name] {
			fields = append(fields, display.Hidden{Name: name, Value: value})
		}
	}
	return fields
}

// confirmView is the confirmation page.
type confirmView struct {
	*Confirmation
	To     string
	Fields []display.Hidden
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
	key := display.Hidden{Name: "key", Value: cmp.Or(v.PostFormValue("key"), v.NewForm().Key)}
	view := &confirmView{Confirmation: c, To: v.Address(), Fields: append(v.Carried(ConfirmField, "key"), key), Digest: digest(v, c)}
	for _, f := range c.Excess {
		view.Over = append(view.Over, v.Rule(&f))
	}
	v.Show(http.StatusOK, "confirm", view, nil)
}

// Fact is a value under the heading that lists of payouts use for it.
func (v *Visit) Fact(column, value string) display.KeyValue {
	return display.KeyValue{Key: explain.Header(v.Lang, "payouts", column), Value: value}
}

// Entered is a submitted field under the text of its label.
func (v *Visit) Entered(label, field string) display.KeyValue {
	return display.KeyValue{Key: v.Say(label), Value: strings.TrimSpace(v.PostFormValue(field))}
}

// ElsewhereRow is a record of what was paid elsewhere.
type ElsewhereRow struct{ Number, Facts string }

// HashOf is a short digest.
func HashOf(table string) string {
	sum := sha256.Sum256([]byte(table))
	return hex.EncodeToString(sum[:8])
}

// JudgedRow is a row and what would become of it.
type JudgedRow struct {
	types.BatchRow  // its payee is masked
	OrderNo, Reason string
	Money           types.Money
	Line            int
	Rules           []RuleBox
	Doubtful        bool   // its card number fails the check
	Rejection       string // see RejectionsByOrder
}

// UnpaidPayouts lists the payouts of the row's order that it leaves unpaid.
func (r JudgedRow) UnpaidPayouts() string { return strings.Join(domain.Each(r.Unpaid), ", ") }

// isUsual reports whether an account's origin follows from the shop's way of paying. Auditors
// judge that for themselves.
func isUsual(v *Visit, origin string) bool {
	if origin != string(domain.PayeeAdded) && origin != string(domain.PayeeClaimed) || v.IsAuditor() {
		return false
	}
	p, err := v.NextPolicy()
	return err == nil && (p.PayeeSource == domain.PayeeSourceTyped || p.PayeeSource == domain.PayeeSourceClaim && (p.ClaimLinksToStaff || origin == string(domain.PayeeClaimed)))
}

// UnusualOrigin is an account's origin if it deserves a mark in this shop, and "" otherwise.
func (v *Visit) UnusualOrigin(origin string) string {
	if isUsual(v, origin) {
		return ""
	}
	return origin
}

// PolicyIn parses a published policy.
func PolicyIn(published *types.PolicyVersion) (domain.Policy, error) {
	return policy.ReadJSON(published.Policy)
}

// NextPolicy is the policy that decides the merchant's next request: the latest version, which
// the merchant adopts only with that request. It is fetched once for a page.
func (v *Visit) NextPolicy() (*domain.Policy, error) {
	if v.Deciding != nil {
		return v.Deciding, nil
	}
	var p domain.Policy
	published, err := v.API.Policy(v.Context(), v.About.Profile.Policy)
	if err == nil {
		p, err = PolicyIn(&published)
	}
	if err != nil && !client.IsNotFound(err) { // a merchant may name a policy that is not published yet
		return nil, err
	}
	v.Deciding = &p
	return v.Deciding, nil
}

// IsAuditor includes a read-only one.
func (v *Visit) IsAuditor() bool {
	return v.Caller.Role == string(domain.RoleAuditor) || v.Caller.Role == string(domain.RoleViewer)
}
