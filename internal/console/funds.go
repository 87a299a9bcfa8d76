package console

import (
	"slices"

	"github.com/amends-ledger/amends/api/types"
)

// FundsRow is the result of the funds check for one provider account and currency.
type FundsRow struct {
	types.FundsAccount
	Tone string
	At   *Moment
}

var fundsTones = map[string]string{types.FundsCovered: "good", types.FundsShortfall: "bad", types.FundsUnknown: "wait"}

// FundsRows lists the accounts of the last funds check.
func (v *Visit) FundsRows() (rows []FundsRow, err error) {
	funds, err := v.API.Funds(v.Context())
	for _, a := range funds.Accounts {
		rows = append(rows, FundsRow{a, fundsTones[a.Status], v.At(a.CheckedAt)})
	}
	return rows, err
}

// shortfall reports whether the page warns of one. Only those who see all merchants are told,
// because an account may back the wallets of several.
func (v *Visit) shortfall() bool {
	if !v.Can("get-funds") {
		return false
	}
	rows, err := v.FundsRows()
	if err != nil {
		v.Console.Options.Log.WarnContext(v.Context(), "console: cannot get the funds check", "error", err)
	}
	return slices.ContainsFunc(rows, func(r FundsRow) bool { return r.Status == types.FundsShortfall })
}
