package doctor

import (
	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/books/funds"
	"github.com/amends-ledger/amends/internal/health/conditions"
)

// fundsResults reports the accounts that are covered, or whose balance is unknown. A shortfall is a
// condition, whose check also reports the error.
func (in Language) fundsResults(results []types.FundsAccount, _ error) (all []types.Checked) {
	for _, r := range results {
		switch r.Status {
		case types.FundsCovered:
			all = append(all, good("funds", in.say("doctor.funds", "rail", r.Rail, "figures", conditions.FundsFigures(string(in), &r))))
		case types.FundsShortfall:
		default:
			if r.Reason == funds.NotChecked {
				r.Detail = in.say("doctor.funds.unchecked")
			}
			found := good("funds", in.say("doctor.funds.unknown", "rail", r.Rail, "why", r.Detail))
			found.Warning, found.Try = true, "amends funds check"
			if r.Reason == funds.NoBalance {
				found.Try = in.say("doctor.funds.fix", "rail", r.Rail)
				if r.Currency != "" {
					found.Try += " --currency " + r.Currency
				}
			}
			all = append(all, found)
		}
	}
	return all
}
