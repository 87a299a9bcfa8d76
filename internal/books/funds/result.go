package funds

import (
	"maps"
	"slices"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
)

// results turns a reading into one result per currency. previous are the account's stored ones.
func (c *Checker) results(r *reading, previous []types.FundsAccount) (all []types.FundsAccount) {
	for _, m := range r.balances {
		r.expect(m.Currency)
	}
	for _, currency := range slices.Sorted(maps.Keys(r.expected)) {
		e := r.expected[currency]
		result := types.FundsAccount{Rail: r.account.Name(), Pooled: r.account.pooled(), Currency: string(currency), Wallets: sum(e.wallets, currency), CheckedAt: &r.at}
		if balance, ok := r.balance(currency); ok {
			result.EnteredBy = r.enteredBy
			all = append(all, compare(result, e, balance))
			continue
		}
		if e.wallets == 0 && r.err == nil {
			continue
		}
		result.Status, result.Reason, result.Detail = types.FundsUnknown, NoBalance, r.whyNoBalance()
		if i := slices.IndexFunc(previous, func(p types.FundsAccount) bool { return p.Currency == string(currency) }); i >= 0 && e.wallets > 0 {
			result = c.withoutBalance(result, previous[i], e.wallets, r.enteredBy != "")
		}
		all = append(all, result)
	}
	if len(all) == 0 {
		all = append(all, types.FundsAccount{Rail: r.account.Name(), Status: types.FundsUnknown, Reason: NoBalance, Detail: r.whyNoBalance(), CheckedAt: &r.at})
	}
	return all
}

func (r *reading) whyNoBalance() string {
	if r.err != nil {
		return "cannot get the balance: " + r.err.Error()
	}
	return "there is no balance in this currency"
}

func compare(result types.FundsAccount, e *expectation, balance int64) types.FundsAccount {
	currency := domain.Currency(result.Currency)
	result.Balance, result.InFlight = sum(balance, currency), sum(e.left+e.uncertain, currency)
	switch missing := e.wallets - e.left - balance; {
	case missing <= 0:
		result.Status = types.FundsCovered
	case missing > e.uncertain:
		result.Status, result.Shortfall = types.FundsShortfall, sum(missing-e.uncertain, currency)
	default:
		result.Status, result.Reason = types.FundsUnknown, InFlight
		result.Detail = "the balance is enough only if payouts in flight have left the account, which the provider has not confirmed"
	}
	return result
}

// withoutBalance chooses between an unknown result and the previous one. A shortfall stays until a
// balance disproves it. An entered balance stays until it expires or the wallets outgrow it.
// otherCurrency means that the check was of a balance entered in another currency.
func (c *Checker) withoutBalance(unknown, previous types.FundsAccount, wallets int64, otherCurrency bool) types.FundsAccount {
	switch {
	case previous.Status == types.FundsShortfall:
		if previous.EnteredBy == "" && !otherCurrency {
			previous.Reason, previous.Detail = unknown.Reason, unknown.Detail
		}
		return previous
	case previous.Balance != nil && (previous.EnteredBy != "" || otherCurrency) && !c.expired(previous) &&
		wallets <= max(minor(previous.Balance), minor(previous.Wallets)):
		return previous
	}
	return unknown
}

func sum(minor int64, currency domain.Currency) *types.Sum {
	return &types.Sum{Amount: domain.Money{Minor: minor, Currency: currency}.Amount(), Currency: string(currency)}
}

// minor is 0 for a sum that is negative or beyond any balance.
func minor(s *types.Sum) int64 {
	m, _ := domain.ParseMoney(s.Amount, domain.Currency(s.Currency))
	return m.Minor
}
