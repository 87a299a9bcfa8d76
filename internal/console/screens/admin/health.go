package admin

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/shell"
)

// healthHandler tells whether the service works as it should: the rails and the SMS provider, which
// it can test, how far the lists are behind the log, and what is not ready.
var healthHandler = shell.Handler{
	Of: &shell.HealthPage, Actions: []string{"test_rails", "test_sms", "confirm_sms", "check_funds", "void_tests"},
	Get: func(v *shell.Visit) (any, error) { return showHealth(v, &healthView{}) },
	Post: func(v *shell.Visit) (any, error) {
		results := &healthView{}
		var err error
		if v.Action() != "void_tests" {
			err = testProvider(v, results)
		} else if err = voidTests(v); err == nil {
			return v.GoTo(shell.Root + "/platform/health")
		}
		view, failed := showHealth(v, results)
		return view, cmp.Or(err, failed)
	},
}

// testProvider runs the test of the pressed button, and puts its result into the view.
func testProvider(v *shell.Visit, view *healthView) error {
	if v.Action() == "check_funds" { // the page shows the stored result
		_, err := v.API.CheckFunds(v.Context(), types.FundsCheck{})
		return err
	}
	if v.Action() == "test_rails" {
		tested, err := v.API.TestRails(v.Context(), "")
		view.RailTests = tested.Trials
		return err
	}
	if v.Action() == "confirm_sms" {
		return confirmTestSMS(v)
	}
	tested, err := v.API.TestSMS(v.Context(), strings.TrimSpace(v.PostFormValue("phone")))
	if err == nil {
		view.SMSTest = &tested
	}
	return err
}

func showHealth(v *shell.Visit, view *healthView) (any, error) {
	ctx := v.Context()
	view.Form, view.Book = v.NewForm(), v.URL.Query().Get("book") != ""
	view.ChecksFunds, view.SeesChannels = v.Can("check-funds"), v.Can("list-notification-channels")
	view.UploadsStatements = v.Can("import-statement") && v.Can("store-statement-file")
	view.VoidsTests = v.Can("void-tests")
	var err error
	if view.Health, err = v.API.Health(ctx); err != nil {
		return nil, err
	}
	view.Fails = view.FailedSMSTest() || slices.ContainsFunc(view.RailTests, func(t types.RailTrial) bool { return !t.OK })
	for _, c := range view.Conditions {
		view.Found = append(view.Found, v.ConditionRow(&c))
		view.Fails = view.Fails || c.Severity == "failure" || c.Stops != ""
	}
	view.Backup = v.At(&view.BackupAt)
	for _, c := range view.Certificates {
		view.Expiries = append(view.Expiries, certificateRow{c, v.At(&c.ExpiresAt)})
	}
	// What follows may fail because of a condition, which the page must show nevertheless.
	rails, err := v.API.Rails(ctx, view.Book)
	if err != nil {
		return view, err
	}
	view.Rails = rails.Rails
	isSandbox := func(r types.Rail) bool { return r.Rail == types.SandboxRail }
	if real := slices.DeleteFunc(slices.Clone(view.Rails), isSandbox); v.IsSingleShop() && len(real) > 0 {
		real[0].Open, real[0].HeldBack, real[0].Lag = view.Rails[0].Open, view.Rails[0].HeldBack, view.Rails[0].Lag // of all rails
		view.Rails = real
	}
	view.TestsRails = v.Can("test-rails") && slices.ContainsFunc(view.Rails, func(r types.Rail) bool { return r.Kind != "" })
	if view.SMS, err = v.API.SMSProvider(ctx); err != nil {
		return view, err
	}
	if view.FailedSMSTest() { // the state is that of an earlier test
		view.SMS.Test = ""
	}
	view.Connects = v.Can("list-connections")
	view.TestsSMS = v.Can("test-sms-provider") && view.SMS.Kind != ""
	if view.Funds, err = v.FundsRows(); err != nil {
		return view, err
	}
	views, err := v.API.Projections(ctx)
	for _, p := range views.Views {
		row := viewRow{View: p, Words: "health.view." + p.State, Tone: "wait", Behind: fmt.Sprintf("%.1f", p.LagSeconds)}
		switch p.State {
		case "live":
			row.Tone = "good"
		case "stopped":
			row.Tone = "bad"
		}
		view.Views = append(view.Views, row)
	}
	if !v.ShowsDeveloperParts() && !slices.ContainsFunc(view.Views, func(row viewRow) bool { return row.Tone == "bad" }) {
		view.Views = nil
	}
	return view, err
}

// FailedTest reports whether a rail has failed the test that the page shows.
func (h *healthView) FailedTest(rail string) bool {
	return slices.ContainsFunc(h.RailTests, func(t types.RailTrial) bool { return t.Rail == rail && !t.OK })
}

// FailedSMSTest is the same for the SMS provider.
func (h *healthView) FailedSMSTest() bool { return h.SMSTest != nil && !h.SMSTest.OK }

type healthView struct {
	types.Health
	Backup     *shell.Moment // nil: there is none
	Expiries   []certificateRow
	Found      []shell.ConditionRow
	VoidsTests bool
	Fails      bool // a condition is more than a warning, or a test has failed

	Rails []types.Rail
	Funds []shell.FundsRow
	Book  bool // the rails' own books are added up too
	Views []viewRow

	Form                 *display.Form
	SMS                  types.SMSProvider
	TestsRails, TestsSMS bool // there is a real provider, and the person may test it
	Connects             bool // the person may connect providers
	RailTests            []types.RailTrial
	SMSTest              *types.TestResult

	// The remedies that the person may use.
	ChecksFunds, UploadsStatements, SeesChannels bool
}

type certificateRow struct {
	types.Certificate
	Expires *shell.Moment
}

// viewRow is a list's source, and how far it is behind.
type viewRow struct {
	types.View
	Words, Tone, Behind string
}

// voidTests voids the tests of a merchant that is live already.
func voidTests(v *shell.Visit) error {
	merchant := v.Text("subject")
	if err := v.Confirm(shell.Confirmation{Action: "void_tests", Danger: true, Everywhere: true, Facts: []display.KeyValue{v.Fact("merchant", merchant)}}); err != nil {
		return err
	}
	_, err := v.API.Merchant(merchant).VoidTests(v.Context())
	return err
}

// notificationsHandler lists the notification channels and tests them.
var notificationsHandler = shell.Handler{
	Of: &shell.NotificationsPage, Actions: []string{"test"},
	Get: func(v *shell.Visit) (any, error) { return showNotifications(v, &notificationsView{}) },
	Post: func(v *shell.Visit) (any, error) {
		result := &notificationsView{}
		tested, err := v.API.TestNotification(v.Context(), v.PostFormValue("channel"))
		if err == nil {
			result.Tested, result.Result = v.PostFormValue("channel"), tested
		}
		view, failed := showNotifications(v, result)
		return view, cmp.Or(err, failed)
	},
}

type notificationsView struct {
	Form     *display.Form
	Channels []types.NotificationChannel
	Tested   string // name of the channel that Result is about
	Result   types.TestResult
}

func showNotifications(v *shell.Visit, view *notificationsView) (any, error) {
	all, err := v.API.NotificationChannels(v.Context())
	if err != nil {
		return nil, err
	}
	view.Form, view.Channels = v.NewForm(), all.Channels
	return view, nil
}
