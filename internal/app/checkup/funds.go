package checkup

import (
	"fmt"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/app/conditions"
	"github.com/amends-ledger/amends/internal/app/funds"
)

// fundsResults reports the accounts that are covered, or whose balance is unknown. A shortfall is a
// condition, whose check also reports the error.
func fundsResults(results []types.FundsAccount, _ error) (all []types.Checked) {
	for _, r := range results {
		switch r.Status {
		case types.FundsCovered:
			all = append(all, good("funds", fmt.Sprintf("the account of %s covers its wallets: %s", r.Rail, conditions.FundsFigures(&r))))
		case types.FundsShortfall:
		default:
			found := good("funds", fmt.Sprintf("it is unknown whether the account of %s covers its wallets: %s", r.Rail, r.Detail))
			found.Warning, found.Try = true, "amends funds check"
			if r.Reason == funds.NoBalance {
				found.Try = fmt.Sprintf("look up the balance at the provider, then run amends funds check --rail %s --balance AMOUNT", r.Rail)
				if r.Currency != "" {
					found.Try += " --currency " + r.Currency
				}
			}
			all = append(all, found)
		}
	}
	return all
}
