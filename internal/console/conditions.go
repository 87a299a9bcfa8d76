package console

import (
	"cmp"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/text/railtext"
)

// conditionRow is a condition in the user's language.
type conditionRow struct {
	Name    string
	Subject string
	What    string
	Stops   string // "" if everything still works
	Remedy  string
	Detail  string // in English
	Fails   bool
	Health  string // address of the Health page, if the user may open it
}

// conditions are those that the user sees above every page.
func (v *visit) conditions() (rows []conditionRow) {
	if v.c.o.Conditions == nil {
		return nil
	}
	merchant := v.caller.Merchant
	if merchant == "" {
		merchant = v.merchant.ID()
	}
	for _, c := range v.c.o.Conditions(v.Context(), merchant) {
		if v.caller.Role == "" && c.Stops != "payouts" { // the outage hides who asks, so say no more than /readyz does
			continue
		}
		row := v.conditionRow(&c)
		if v.panel == nil && v.can("get-health") {
			row.Health = Root + "/platform/health"
		}
		rows = append(rows, row)
	}
	return rows
}

// conditionsOnHome are all that Health lists, for those who can open it, and else those above every page.
func conditionsOnHome(v *visit) (rows []attentionRow) {
	if !v.open(&healthPage) {
		for _, c := range v.conditions() {
			rows = append(rows, attentionRow{What: cmp.Or(c.Stops, c.What), Href: "#main", Tone: "bad", Count: 1})
		}
		return rows
	}
	address := Root + healthPage.path
	health, err := cmp.Or(v.administrator, v.api).Health(v.Context())
	if err != nil { // Health says why
		return []attentionRow{{What: v.say("health.missing"), Href: address, Tone: "bad", Count: 1}}
	}
	for _, c := range health.Conditions {
		c.Subject = "" // a month of missing statements is one row
		found := v.conditionRow(&c)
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

func (v *visit) conditionRow(c *types.Condition) conditionRow {
	row := conditionRow{Name: c.Name, Subject: c.Subject, Remedy: c.Fix, Detail: c.Detail, Fails: c.Severity == "failure" || c.Stops != ""}
	parts := []string{c.Summary, railtext.Name(string(v.lang), c.Rail), c.Subject}
	if name := "condition." + c.Name; hasText(name) {
		parts[0], row.Remedy = v.say(name), v.say(name+".fix")
	}
	row.Remedy = cmp.Or(railtext.ExplainLack(string(v.lang), c.Fix), row.Remedy)
	if c.Cause != "" {
		parts = append(parts, railtext.Cause(string(v.lang), c.Cause))
	}
	row.What = strings.Join(slices.DeleteFunc(parts, func(p string) bool { return p == "" }), " · ")
	if c.Stops != "" {
		row.Stops = v.say("condition.stops." + c.Stops)
	}
	return row
}

// backupAlert is that of Options.BackupAlert, unless the console has no message for it.
func (c *Console) backupAlert() string {
	if alert := c.o.BackupAlert(); slices.Contains([]string{"overdue", "waiting", "replaced", "recovering"}, alert) {
		return alert
	}
	return ""
}

func hasCondition(v *visit, name string) bool {
	return slices.ContainsFunc(v.conditions(), func(c conditionRow) bool { return c.Name == name })
}

// noteBackupOutage says that a payout waits for the backup, and offers to cancel it meanwhile.
func noteBackupOutage(v *visit, view *paymentView) {
	state := domain.PayoutState(view.Payout.Status)
	if state != domain.Authorized && state != domain.Submitted {
		return
	}
	if !hasCondition(v, "backup_waiting") {
		return
	}
	if state == domain.Submitted {
		view.Now = v.say("payment.now.backup.submitted")
		return
	}
	view.Now = v.say("payment.now.backup")
	mine := v.isCaller(view.Payout.RequestedBy) || v.caller.Role == string(domain.RoleOwner)
	view.Cancel = mine && v.can("cancel-payout")
}
