package shell

import (
	"cmp"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/text/railtext"
)

// ConditionRow is a condition in the user's language.
type ConditionRow struct {
	Name    string
	Subject string
	What    string
	Stops   string // "" if everything still works
	Remedy  string
	Detail  string // in English
	Fails   bool
	Health  string // address of the Health page, if the user may open it
}

// Conditions are those that the user sees above every page.
func (v *Visit) Conditions() (rows []ConditionRow) {
	if v.Console.Options.Conditions == nil {
		return nil
	}
	merchant := v.Caller.Merchant
	if merchant == "" {
		merchant = v.Merchant.ID()
	}
	for _, c := range v.Console.Options.Conditions(v.Context(), merchant) {
		if v.Caller.Role == "" && c.Stops != "payouts" { // the outage hides who asks, so say no more than /readyz does
			continue
		}
		row := v.ConditionRow(&c)
		if v.Panel == nil && v.Can("get-health") {
			row.Health = Root + "/platform/health"
		}
		rows = append(rows, row)
	}
	return rows
}

// ConditionRow describes a condition.
func (v *Visit) ConditionRow(c *types.Condition) ConditionRow {
	row := ConditionRow{Name: c.Name, Subject: c.Subject, Remedy: c.Fix, Detail: c.Detail, Fails: c.Severity == "failure" || c.Stops != ""}
	parts := []string{c.Summary, railtext.Name(string(v.Lang), c.Rail), c.Subject}
	if name := "condition." + c.Name; display.HasText(name) {
		parts[0], row.Remedy = v.Say(name), v.Say(name+".fix")
	}
	row.Remedy = cmp.Or(railtext.ExplainLack(string(v.Lang), c.Fix), row.Remedy)
	if c.Cause != "" {
		parts = append(parts, railtext.Cause(string(v.Lang), c.Cause))
	}
	row.What = strings.Join(slices.DeleteFunc(parts, func(p string) bool { return p == "" }), " · ")
	if c.Stops != "" {
		row.Stops = v.Say("condition.stops." + c.Stops)
	}
	return row
}

// backupAlert is that of Options.BackupAlert, unless the console has no message for it.
func (c *Console) backupAlert() string {
	if alert := c.Options.BackupAlert(); slices.Contains([]string{"overdue", "waiting", "replaced", "recovering"}, alert) {
		return alert
	}
	return ""
}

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
func shortfall(v *Visit) bool {
	if !v.Can("get-funds") {
		return false
	}
	rows, err := v.FundsRows()
	if err != nil {
		v.Console.Options.Log.WarnContext(v.Context(), "console: cannot get the funds check", "error", err)
	}
	return slices.ContainsFunc(rows, func(r FundsRow) bool { return r.Status == types.FundsShortfall })
}
