package shell

import (
	"cmp"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/google/uuid"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/auth/livemode"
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

// sandboxNotice is what the top of every page says while something is only simulated.
type sandboxNotice struct {
	Payouts string // name of the message about payouts; "" if they are real
	SMS     bool
	OnPage  bool   // the requester sees the code on the payout's page
	Inbox   string // address of the demo's page with the codes; "" if only the command line has them
}

// sandboxNotice is nil where everything is real.
func (c *Console) sandboxNotice(r *http.Request) *sandboxNotice {
	anybody, _ := c.ClientFor(r, "")
	s, err := anybody.Sandbox(r.Context())
	if err != nil {
		c.Options.Log.WarnContext(r.Context(), "console: cannot find out whether the ledger is on the sandbox", "error", err)
		return nil
	}
	n := sandboxNotice{SMS: s.SMS, OnPage: s.Payouts == types.SandboxAll}
	if s.Payouts == types.SandboxAll {
		n.Payouts = "sandbox.payouts"
	} else if !s.SMS {
		return nil
	}
	if c.DemoFor(r) {
		n.Inbox = c.Options.Demo.Inbox
	}
	return &n
}

// newKey is a form's idempotency key, as UUID.MODE. The key carries the mode because it passes
// through every later step of the form.
func (v *Visit) newKey() string {
	if v.Console.Options.Sandbox == nil {
		return client.NewKey()
	}
	return client.NewKey() + "." + string(livemode.Of(v.Console.Options.Sandbox(v.Merchant.ID())))
}

func (v *Visit) formIsFromSandbox() bool {
	key, mode, _ := strings.Cut(v.PostFormValue("key"), ".")
	id, err := uuid.Parse(key)
	return err == nil && id.Version() == 7 && v.Console.fromSandbox(v.Merchant.ID(), livemode.Mode(mode), time.Unix(id.Time().UnixTime()))
}

func (c *Console) fromSandbox(merchant string, mode livemode.Mode, issued time.Time) bool {
	return c.Options.Sandbox != nil && mode.Ended(c.Options.Sandbox(merchant), issued)
}

// DemoFor tells whether somebody may use the demo's logins.
func (c *Console) DemoFor(r *http.Request) bool {
	return c.Options.Demo != nil && (c.Options.Demo.Local == nil || c.Options.Demo.Local(r))
}
