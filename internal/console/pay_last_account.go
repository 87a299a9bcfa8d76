package console

import (
	"net/http"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
)

// accountsSearched is how many of the newest payouts are searched for an account.
const accountsSearched = 10

// offerLastAccount sets p.Choice if the order needs an account, and its customer has received a payout.
// A dry run says whether that account may be used again.
func (p *payView) offerLastAccount(v *Visit) error {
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

func (p *payView) offerAccountOf(v *Visit, last *types.Payout) error {
	trial := p.newRequest(p.Customer)
	trial.Money, trial.Reason, trial.PayeeOf = last.Money, last.Reason, last.PayoutNo
	checked, err := v.Merchant.CheckPayout(v.Context(), trial)
	if StatusOf(err) >= http.StatusInternalServerError {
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
		failed[p.Payee] = failed[p.Payee] || p.Misdirected || IsDisputed(&p) || cameBack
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

// IsDisputed reports whether an open case doubts the payout's arrival.
func IsDisputed(p *types.Payout) bool {
	return p.Promise != nil && slices.ContainsFunc(p.Promise.Payouts, func(member types.PromisePayout) bool {
		return member.PayoutNo == p.PayoutNo && member.Result == string(domain.ResultDisputed)
	})
}
