package console

import (
	"slices"

	"github.com/amends-ledger/amends/api/types"
)

// fundsRow is the result of the funds check for one provider account and currency.
type fundsRow struct {
	types.FundsAccount
	Tone string
	At   *moment
}

var fundsTones = map[string]string{types.FundsCovered: "good", types.FundsShortfall: "bad", types.FundsUnknown: "wait"}

func (v *visit) fundsRows() (rows []fundsRow, err error) {
	funds, err := v.api.Funds(v.Context())
	for _, a := range funds.Accounts {
		rows = append(rows, fundsRow{a, fundsTones[a.Status], v.at(a.CheckedAt)})
	}
	return rows, err
}

// shortfall reports whether the page warns of one. Only those who see all merchants are told,
// because an account may back the wallets of several.
func (v *visit) shortfall() bool {
	if !v.can("get-funds") {
		return false
	}
	rows, err := v.fundsRows()
	if err != nil {
		v.c.o.Log.WarnContext(v.Context(), "console: cannot get the funds check", "error", err)
	}
	return slices.ContainsFunc(rows, func(r fundsRow) bool { return r.Status == types.FundsShortfall })
}
