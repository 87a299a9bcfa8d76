package pay

import (
	"net/http"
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
