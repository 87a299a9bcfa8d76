package pay

import (
	"cmp"
	"net/http"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/rails"
)

// accountsSearched is how many of the newest payouts are searched for an account.
const accountsSearched = 10

// offerLastAccount sets p.Choice if the order needs an account, and its customer has received a payout.
// A dry run says whether that account may be used again.
func (p *payView) offerLastAccount(v *shell.Visit) error {
	if !p.Room.NeedsPayee || p.InPanel || !v.Can("list-payouts") {
		return nil
	}
	chosen, isChosen := strings.CutPrefix(v.Text("account"), samePrefix)
	if p.Room.hasUnsettled && !isChosen { // the request may turn out to be a replacement, which asks for itself
		return nil
	}
	for _, filter := range []client.PayoutFilter{{CustomerOf: p.OrderNo}, {OrderNo: p.OrderNo}} { // the newest may be a namesake's
		recent, err := v.Merchant.PayoutsPage(v.Context(), filter, client.Page{Limit: accountsSearched})
		if err != nil {
			return err
		}
		good := goodAccounts(recent.Payouts, chosen)
		if good == nil && len(recent.Payouts) > 0 {
			return nil
		}
		for _, paid := range good {
			err = p.offerAccountOf(v, paid)
			if err != nil || p.Choice != nil {
				return err
			}
		}
	}
	return nil
}

func (p *payView) offerAccountOf(v *shell.Visit, last *types.Payout) error {
	trial := p.newRequest(p.Customer)
	trial.Money, trial.Reason, trial.PayeeOf = last.Money, last.Reason, last.PayoutNo
	checked, err := v.Merchant.CheckPayout(v.Context(), trial)
	if shell.StatusOf(err) >= http.StatusInternalServerError {
		return err
	}
	judged := err == nil || client.IsRefusal(err) // any other error may have come before the account was looked at
	if judged && !disputesAccount(&checked, err) {
		p.Choice = &accountChoice{Previous: last.Payee, Reusable: true, Same: samePrefix + last.PayoutNo, Answer: v.Text("account")}
	}
	return nil
}

// goodAccounts returns the paid payouts whose accounts have not failed since, newest first. It keeps to
// one that was chosen already, so that a form that is sent again makes the same request.
func goodAccounts(newestFirst []types.Payout, chosen string) (good []*types.Payout) {
	failed := map[string]bool{types.PayeeErased: true, "": true}
	for _, p := range newestFirst { // a doubt about an account holds for its later payouts too
		cameBack := p.Status == string(domain.Returned) || p.Recovered != nil // perhaps after they were paid
		failed[p.Payee] = failed[p.Payee] || p.Misdirected || parts.IsDisputed(&p) || cameBack
	}
	for i := range newestFirst {
		p := &newestFirst[i]
		switch {
		case p.PayoutNo == chosen:
			return []*types.Payout{p}
		case p.Status == string(domain.Failed):
			failed[p.Payee] = true
		case p.Status == string(domain.Paid) && !failed[p.Payee]:
			good = append(good, p)
		}
	}
	return good
}

// groupedAccount is a payee with a bank's number in groups of four.
func groupedAccount(payee string) string {
	account, err := rails.ReadAccount(payee)
	if err != nil || account.Kind != rails.KindBank {
		return payee
	}
	return strings.Replace(payee, account.ID, parts.InFours(account.ID), 1)
}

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
