package console

import (
	"cmp"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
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

// conditionsOnHome are all that Health lists, for those who can open it, and else those above every page.
func conditionsOnHome(v *Visit) (rows []attentionRow) {
	if !v.Open(&HealthPage) {
		for _, c := range v.Conditions() {
			rows = append(rows, attentionRow{What: cmp.Or(c.Stops, c.What), Href: "#main", Tone: "bad", Count: 1})
		}
		return rows
	}
	address := Root + HealthPage.Path
	health, err := cmp.Or(v.Administrator, v.API).Health(v.Context())
	if err != nil { // Health says why
		return []attentionRow{{What: v.Say("health.missing"), Href: address, Tone: "bad", Count: 1}}
	}
	for _, c := range health.Conditions {
		c.Subject = "" // a month of missing statements is one row
		found := v.ConditionRow(&c)
		row := attentionRow{What: cmp.Or(found.Stops, found.What), Href: address, Tone: "wait", Count: 1}
		if found.Fails {
			row.Tone = "bad"
		}
		if i := slices.IndexFunc(rows, func(r attentionRow) bool { return r.What == row.What }); i >= 0 {
			rows[i].Count++
			continue
		}
		rows = append(rows, row)
	}
	return rows
}

// ConditionRow describes a condition.
func (v *Visit) ConditionRow(c *types.Condition) ConditionRow {
	row := ConditionRow{Name: c.Name, Subject: c.Subject, Remedy: c.Fix, Detail: c.Detail, Fails: c.Severity == "failure" || c.Stops != ""}
	parts := []string{c.Summary, railtext.Name(string(v.Lang), c.Rail), c.Subject}
	if name := "condition." + c.Name; HasText(name) {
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

// HasCondition reports whether the page shows a condition.
func HasCondition(v *Visit, name string) bool {
	return slices.ContainsFunc(v.Conditions(), func(c ConditionRow) bool { return c.Name == name })
}

// noteBackupOutage says that a payout waits for the backup, and offers to cancel it meanwhile.
func noteBackupOutage(v *Visit, view *PaymentView) {
	state := domain.PayoutState(view.Payout.Status)
	if state != domain.Authorized && state != domain.Submitted {
		return
	}
	if !HasCondition(v, "backup_waiting") {
		return
	}
	if state == domain.Submitted {
		view.Now = v.Say("payment.now.backup.submitted")
		return
	}
	view.Now = v.Say("payment.now.backup")
	mine := v.IsCaller(view.Payout.RequestedBy) || v.Caller.Role == string(domain.RoleOwner)
	view.Cancel = mine && v.Can("cancel-payout")
}
