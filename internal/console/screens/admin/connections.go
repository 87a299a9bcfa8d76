package admin

import (
	"cmp"
	"fmt"
	"net/http"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/htmlform"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/text/explain"
	"github.com/amends-ledger/amends/internal/text/railtext"
)

// connectionsHandler lists the ledger's providers by purpose.
var connectionsHandler = shell.Handler{
	Of: &shell.ConnectionsPage, Actions: []string{"confirm_sms"},
	Get: showConnections,
	Post: func(v *shell.Visit) (any, error) {
		err := confirmTestSMS(v)
		if err == nil {
			return v.GoOn(shell.Root + shell.ConnectionsPath)
		}
		view, failed := showConnections(v)
		return view, cmp.Or(failed, err)
	},
}

type connectionsView struct {
	Groups []*connectionGroup
	SMS    types.SMSProvider
	Form   *display.Form
}

func showConnections(v *shell.Visit) (any, error) {
	all, err := v.API.Connections(v.Context(), client.SkipLeftovers())
	if err != nil {
		return nil, err
	}
	var groups []*connectionGroup
	byKind := map[string]*connectionGroup{}
	for _, k := range all.Kinds {
		if len(groups) == 0 || groups[len(groups)-1].Group != k.Group {
			groups = append(groups, &connectionGroup{ConnectionKind: k})
		}
		g := groups[len(groups)-1]
		g.Kinds, byKind[k.Kind] = append(g.Kinds, k.Kind), g
	}
	for _, c := range all.Connections {
		byKind[c.Kind].Saved = append(byKind[c.Kind].Saved, c)
	}
	sms, err := v.API.SMSProvider(v.Context())
	return &connectionsView{Groups: groups, SMS: sms, Form: v.NewForm()}, err
}

// confirmTestSMS submits the form of the template "sms-test".
func confirmTestSMS(v *shell.Visit) error {
	code := v.Text("test_code")
	v.PostForm.Del("test_code") // no page repeats a code
	if code != "" {
		result, err := v.API.ConfirmTestSMS(v.Context(), code)
		if err != nil || result.OK {
			return err
		}
	}
	return v.WrongField("test_code", "sms.test.wrong")
}

type connectionGroup struct {
	types.ConnectionKind // the first
	Kinds                []string
	Saved                []types.Connection
}

// connectHandler adds or changes a connection. Its form is made of the kind's declared settings.
var connectHandler = shell.Handler{
	Of: &shell.ConnectPage, Actions: []string{"save", "remove", "recovery_key"},
	Get: func(v *shell.Visit) (any, error) {
		view, err := connectForm(v)
		if err != nil {
			return nil, err
		}
		return view, nil
	},
	Post: func(v *shell.Visit) (any, error) {
		view, err := connectForm(v)
		if err != nil {
			return nil, err
		}
		var result types.ConnectionResult
		password := "password"
		switch v.Action() {
		case "recovery_key":
			return downloadRecoveryKey(v, view)
		case "remove":
			password = "remove_password"
			result, err = v.API.RemoveConnection(v.Context(), types.ConnectionRemove{Kind: view.Kind, Name: view.Saved.Name, Verification: proof(v, "remove_")})
		default:
			result, err = saveConnection(v, view)
		}
		if wrong := wrongSetting(v, view.Settings, result.Findings); wrong != nil && !result.Changed {
			return view, wrong
		}
		view.Findings, view.Changed = result.Findings, result.Changed
		if len(result.TopUps) > 0 { // the form asks about them instead
			view.Findings, view.TopUps = nil, result.TopUps
		}
		switch {
		case err != nil:
			return view, parts.PasswordError(v, password, err)
		case view.TopUps != nil:
			return view, v.WrongField("keep_top_ups", "golive.top_ups.tick")
		case !result.Changed:
			return view, v.Wrong("connect.failed")
		case slices.ContainsFunc(result.Findings, func(f types.RailTrial) bool { return f.What == "warning" || !f.OK }):
			return view, nil
		}
		return v.GoTo(shell.Root + shell.ConnectionsPath)
	},
}

type connectView struct {
	types.ConnectionKind
	Form        *display.Form
	Saved       types.Connection // zero for a new one
	Checkout    string           // what must not change, because the shop's checkout uses it
	Checklist   []string
	Usual, More []settingField
	Findings    []types.RailTrial
	TopUps      []types.SandboxTopUp
	NameTaken   bool // a new connection of this kind cannot have the default name
	Changed     bool // it was saved, with warnings
	Password    bool // the person has one, and not an identity provider
	Factor      bool // the person has a second factor
}

func (c *connectView) HelpTopic() string { return c.Group }

type settingField struct {
	types.ConnectionSetting
	Label, Help, Value string
	Stored             bool // a secret that is set
	Optional           bool
}

func (c *connectView) PageTitle(v *shell.Visit) string { return v.Say("connect.kind." + c.Kind) }

// editedConnection is the name that the submitted form or the query gives, or else the kind. It is "" for a new connection.
func editedConnection(v *shell.Visit, kind string) string {
	query := v.URL.Query()
	switch {
	case v.PostForm.Has("saved"):
		return v.PostFormValue("saved")
	case query.Has("new"):
		return ""
	}
	return cmp.Or(query.Get("name"), kind)
}

func connectForm(v *shell.Visit) (*connectView, error) {
	all, err := v.API.Connections(v.Context(), client.SkipLeftovers())
	if err != nil {
		return nil, err
	}
	i := slices.IndexFunc(all.Kinds, func(k types.ConnectionKind) bool { return k.Kind == v.PathValue("kind") })
	if i < 0 {
		return nil, &types.Problem{Status: http.StatusNotFound, Code: "NOT_FOUND"}
	}
	view := &connectView{ConnectionKind: all.Kinds[i], Form: v.NewForm(), Password: v.Caller.User != ""}
	edited := editedConnection(v, view.Kind)
	for _, c := range all.Connections {
		if c.Kind == view.Kind && (!view.Several || c.Name == edited) {
			view.Saved = c
		}
		view.NameTaken = view.NameTaken || c.Kind == view.Kind && c.Name == c.Kind
	}
	if v.Administrator != nil {
		factor, err := v.Merchant.SecondFactor(v.Context())
		view.Factor = err == nil && factor.Enrolled // the password works in any case
	}
	if name := "connect.checkout." + view.Kind; display.HasText(name) {
		view.Checkout = v.Say(name)
	}
	for n := 1; display.HasText(fmt.Sprint("connect.step.", view.Kind, ".", n)); n++ {
		view.Checklist = append(view.Checklist, v.Say(fmt.Sprint("connect.step.", view.Kind, ".", n)))
	}
	for _, s := range view.Settings {
		f := settingField{ConnectionSetting: s, Optional: !s.Required, Value: view.Saved.Settings[s.Name], Stored: slices.Contains(view.Saved.Secrets, s.Name)}
		if s.Name == "language" && view.Saved.Kind == "" {
			f.Value = string(v.Lang)
		} else if lang, ok := explain.Parse(f.Value); s.Name == "language" && ok {
			f.Value = string(lang)
		}
		f.Label = v.Say(settingLabel(view.Kind, s.Name))
		switch {
		case s.Secret && v.Text(shell.SettingPrefix+s.Name) != "": // a refused form comes back without it
			f.Help, f.Required = v.Say("connect.again"), true
		case f.Stored:
			f.Help, f.Required = v.Say("connect.stored"), false
		case view.Saved.Kind == "" && view.Kind == "alipay" && s.Name == "scene": // only merchants from before 2026 do without
			f.Value, f.Required, f.Optional = cmp.Or(f.Value, usualAlipayScene), true, false
		}
		if f.Required || s.Required || s.Usual {
			view.Usual = append(view.Usual, f)
		} else {
			view.More = append(view.More, f)
		}
	}
	return view, nil
}

const usualAlipayScene = "企业退款"

// settingLabel names the message of a setting: the kind's own, or one that kinds share.
func settingLabel(kind, setting string) string {
	if own := "connect.set." + kind + "." + setting; display.HasText(own) {
		return own
	}
	return "connect.set." + setting
}

func saveConnection(v *shell.Visit, view *connectView) (types.ConnectionResult, error) {
	e, err := v.EditIn("content", view)
	for _, s := range view.Settings {
		if s.Secret { // no page may repeat it
			defer v.PostForm.Del(shell.SettingPrefix + s.Name)
		}
	}
	if err != nil {
		return types.ConnectionResult{}, err
	}
	if removed := v.Text("saved") != "" && view.Saved.Kind == ""; removed || e.Overtaken("merchants") {
		return types.ConnectionResult{}, shell.ErrStaleForm()
	}
	save := enteredConnection(e.Form, view)
	if err := completeLowBalance(v, save.Settings); err != nil {
		return types.ConnectionResult{}, err
	}
	return v.API.SaveConnection(v.Context(), save)
}

func enteredConnection(v *shell.Visit, view *connectView) types.ConnectionSave {
	save := types.ConnectionSave{Replace: view.Saved.Kind != "", Phone: v.Text("phone"), Verification: proof(v, ""), KeepTopUps: v.Text("keep_top_ups") != ""}
	save.ConnectionSettings = types.ConnectionSettings{
		Kind: view.Kind, Name: cmp.Or(view.Saved.Name, v.Text("name")), Settings: map[string]string{},
		ClaimsOnly: v.Text("claims_only") != "", Closed: v.Text("closed") != "",
	}
	save.Clear = v.PostForm["clear"]
	for id := range strings.SplitSeq(v.Text("merchants"), "\n") {
		if id = strings.TrimSpace(id); id != "" {
			save.Merchants = append(save.Merchants, id)
		}
	}
	for _, s := range view.Settings {
		save.Settings[s.Name] = v.Text(shell.SettingPrefix + s.Name)
		if s.Name == "language" {
			save.Settings[s.Name] = cmp.Or(save.Settings[s.Name], string(v.Lang))
		}
	}
	return save
}

// proof reads the fields of the template "administrator-proof".
func proof(v *shell.Visit, prefix string) types.AdministratorProof {
	return types.AdministratorProof{Password: v.PostFormValue(prefix + "password"), Code: v.Text(prefix + "code")}
}

func downloadRecoveryKey(v *shell.Visit, view *connectView) (any, error) {
	key, err := v.API.RecoveryKey(v.Context(), proof(v, "key_"))
	if err != nil {
		return view, parts.PasswordError(v, "key_password", err)
	}
	v.Writer.Header().Set("Content-Type", "application/json")
	v.Writer.Header().Set("Content-Disposition", `attachment; filename="amends-recovery-key.json"`)
	_, _ = v.Writer.Write([]byte(key.Content)) // it can be downloaded again
	return shell.Answered{}, nil
}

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

// goLiveHandler takes the sandbox live, and afterwards says what to do first.
var goLiveHandler = shell.Handler{
	Of: &shell.GoLivePage, Actions: []string{"go_live"},
	Get: showGoLive,
	Post: func(v *shell.Visit) (any, error) {
		_, err := v.API.GoLive(v.Context(), types.AdministratorProof{Password: v.PostFormValue("password")})
		if err == nil { // the next request waits for the switch, and the page shows how it ended
			return v.GoOn(shell.Root + "/platform/live")
		}
		view, failed := showGoLive(v)
		return view, cmp.Or(parts.PasswordError(v, "password", err), failed)
	},
}

type goLiveView struct {
	types.GoingLive
	Form              *display.Form
	Password          bool // the person has one, and not an identity provider
	Rail, SMS, Backup bool // are connected
	NoClaimPage       bool // the shop pays by claim link, and no claim page is connected
	SMSUnconfirmed    bool // nobody has entered the test code
	Lacks             []types.RailTrial
}

func showGoLive(v *shell.Visit) (any, error) {
	all, err := v.API.Connections(v.Context(), client.SkipLeftovers())
	if err != nil {
		return nil, err
	}
	connected := map[string]bool{}
	for _, k := range all.Kinds {
		connected[k.Group] = connected[k.Group] || k.Overridden != "" ||
			slices.ContainsFunc(all.Connections, func(c types.Connection) bool { return c.Kind == k.Kind && !c.Closed })
	}
	sms, err := v.API.SMSProvider(v.Context())
	if err != nil {
		return nil, err
	}
	var lacks []types.RailTrial
	for _, c := range all.Connections {
		lacks = append(lacks, c.Lacks...)
	}
	policy, err := v.NextPolicy() // there may be no shop yet
	return &goLiveView{
		NoClaimPage: err == nil && policy.PayeeSource == domain.PayeeSourceClaim && !connected["claims"],
		Lacks:       lacks, SMSUnconfirmed: sms.Test == types.SMSTestSent,
		GoingLive: all.Live, Form: v.NewForm(), Password: v.Caller.User != "",
		Rail: connected["rails"], SMS: connected["sms"], Backup: connected["backup"],
	}, nil
}
