package admin

import (
	"cmp"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/console/htmlform"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/text/explain"
	"github.com/amends-ledger/amends/internal/text/railtext"
)

// lowBalanceSetting is a notification channel's threshold, which has an amount for each currency.
const lowBalanceSetting = "low"

// completeLowBalance reads a bare amount in the shops' currency, if they share one.
func completeLowBalance(v *shell.Visit, settings map[string]string) error {
	if settings[lowBalanceSetting] == "" {
		return nil
	}
	currencies, err := parts.AllCurrencies(v)
	if err != nil || len(currencies) != 1 {
		return err
	}
	amount, unreadable := parts.TypedAmount(settings[lowBalanceSetting], domain.Currency(currencies[0]))
	if unreadable == nil && !amount.Negative { // anything else is for the connection to judge
		settings[lowBalanceSetting] = amount.Text + " " + currencies[0]
	}
	return nil
}

// wrongSetting returns the error of the field that a connection's findings blame, or nil. An error about
// a setting has the form "NAME: why".
func wrongSetting(v *shell.Visit, settings []types.ConnectionSetting, findings []types.RailTrial) error {
	for _, f := range findings {
		for _, s := range settings {
			_, why, blamed := strings.Cut(": "+f.Tell, ": "+s.Name+": ")
			if blamed && !f.OK && f.What != "response" {
				field := shell.SettingPrefix + s.Name
				text := v.InvalidValue(field, types.Mistake{Message: why})
				if v.Lang != explain.English {
					text = cmp.Or(railtext.ConnectionError(string(v.Lang), f.Tell), text)
				}
				return &shell.Mistake{Text: text, Field: &htmlform.FieldError{Names: []string{field}, Text: text}}
			}
		}
	}
	return nil
}
