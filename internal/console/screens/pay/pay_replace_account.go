package pay

import (
	"cmp"
	"net/http"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
)

// accountChoice offers the account of an earlier payout that is not the order's: the replaced payout's, or a
// returning customer's last good one.
type accountChoice struct {
	Previous, Ordered string // masked; empty if a restore lost the first, or the order has none
	Reusable          bool   // the user may name Previous without entering it again
	Missed            bool   // a case says that Previous does not reach the customer
	Refused           bool   // by the provider of the replaced payout
	// The answers for the two accounts. They are void once either account has changed.
	Same, Order string
	Answer      string
}

const otherAccount, samePrefix = "other", "same "

func (p *payView) newAccountChoice() *accountChoice {
	c := &accountChoice{Previous: cmp.Or(p.Replaced.Payee, p.Replaced.Customer), Same: samePrefix + p.Replaced.PayoutNo}
	if p.Replaced.ConfirmMethod == domain.ConfirmRecovered {
		c.Previous = ""
	}
	c.Refused = p.AccountWasRefused()
	if !p.Room.NeedsPayee {
		c.Ordered = cmp.Or(p.Order.Payee, p.Order.Customer)
		c.Order = "order " + shell.HashOf(c.Previous+" "+c.Ordered)
	}
	return c
}

// AccountWasRefused reports whether the replaced payout's account is why it did not arrive. That is also
// the usual cause of a return that gives none.
func (p *payView) AccountWasRefused() bool {
	if p.Replaced == nil {
		return false
	}
	e := cmp.Or(p.Replaced.ProviderError, &types.ProviderError{})
	unexplainedReturn := p.Replaced.Status == string(domain.Returned) && e.Cause == "" && e.Code == ""
	return e.Cause == string(domain.CausePayee) || unexplainedReturn
}

// MayNeedAnotherAccount reports whether the fields for an account other than the order's start unfolded.
func (p *payView) MayNeedAnotherAccount() bool {
	misdirected := p.Replaced != nil && p.Replaced.Misdirected
	return p.Account.Number != "" || p.Failure != "" || p.Choice != nil || misdirected || p.AccountWasRefused()
}

// chooseAccount sets p.Choice if a replacement needs one. Masked accounts cannot be compared, so
// dry runs ask the ledger.
func (p *payView) chooseAccount(v *shell.Visit) error {
	if p.Replaced == nil {
		return p.offerLastAccount(v)
	}
	was, answer := p.Replaced, v.Text("account")
	trial := p.newRequest(p.Customer)
	trial.Money, trial.Reason, trial.Replaces = was.Money, was.Reason, was.PayoutNo
	if p.Lowers() {
		trial.Because = string(domain.BecauseMistake) // which takes any amount
	} else {
		trial.Because = string(p.Because)
	}
	differs := answer != "" || p.Room.NeedsPayee && was.Payee != ""
	if !differs && !p.Room.NeedsPayee {
		_, err := v.Merchant.CheckPayout(v.Context(), trial)
		if shell.StatusOf(err) >= http.StatusInternalServerError {
			return err
		}
		differs = parts.FailuresOf(err, domain.RuleReplacementAccount) != nil
	}
	if !differs {
		return nil
	}
	trial.PayeeOf = was.PayoutNo
	checked, err := v.Merchant.CheckPayout(v.Context(), trial)
	if shell.StatusOf(err) >= http.StatusInternalServerError {
		return err
	}
	p.Choice = p.newAccountChoice()
	p.Choice.Answer = answer
	if answer == "" && p.Choice.Refused && p.Choice.Ordered == "" {
		p.Choice.Answer = otherAccount
	}
	disputed := disputesAccount(&checked, err)
	p.Choice.Missed = disputed || was.Misdirected
	p.Choice.Reusable = !shell.RejectsField(err, "payee_of") && was.Payee != types.PayeeErased && !disputed
	if answer == "" && p.Lowers() && p.Choice.Reusable { // the approval has shown it
		p.Choice.Answer = p.Choice.Same
	}
	return nil
}

// disputesAccount reports whether a dry run met a case that calls its account somebody else's.
func disputesAccount(checked *types.PayoutReceipt, refusal error) bool {
	const rule = domain.RulePayeeDisputed
	afterCode := checked.Clearance != nil && slices.ContainsFunc(checked.Clearance.Over, func(f types.Failure) bool { return f.Rule == string(rule) })
	beforeCode := slices.ContainsFunc(excess(checked), func(f domain.Failure) bool { return f.Rule == rule })
	return afterCode || beforeCode || parts.FailuresOf(refusal, rule) != nil
}

func (c *accountChoice) isSame() bool  { return c.Reusable && c.Answer == c.Same }
func (c *accountChoice) isOrder() bool { return c.Ordered != "" && c.Answer == c.Order }

// checkNotBoth comes before the entered account's own errors, because choosing another hides its fields. c may be nil.
func (c *accountChoice) checkNotBoth(v *shell.Visit, entered *parts.AccountFields) error {
	chosen := c != nil && (c.isSame() || c.isOrder())
	switch {
	case chosen && entered.Number != "":
		return v.WrongField("payee", "pay.account.both")
	case chosen && entered.Holder != "":
		return v.WrongField("payee_name", "pay.account.both")
	}
	return nil
}

// complete adds the chosen account to a request. Entering an account is a choice too.
func (c *accountChoice) complete(v *shell.Visit, q *types.PayoutRequest) error {
	switch {
	case q.Payee != "":
	case c.isSame():
		q.PayeeOf = strings.TrimPrefix(c.Same, samePrefix)
	case c.isOrder():
		q.NewAccount = true
	case c.Answer == otherAccount, !c.Reusable && c.Ordered == "":
		return v.WrongField("payee", "pay.account.enter")
	default:
		return v.WrongField("account", "pay.account.missing")
	}
	return nil
}
