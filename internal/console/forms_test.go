package console

import (
	"fmt"
	"maps"
	"net/http"
	"net/http/httptest"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"golang.org/x/net/html"
	"golang.org/x/net/html/atom"

	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/console/htmlform"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
)

// The exceptions to the rules that TestForms checks. A button is named by its route and
// its value; a new one is held to every rule until it is listed here.
var (
	// unconfirmed buttons send a command without the confirmation page.
	unconfirmed = []string{
		// Entering a code is the confirmation.
		"/records/{payout} confirm", "/several/{batch} confirm", "/step-up ",
		// The preview is the confirmation.
		"/upload/orders import", "/upload/statement import", "/upload/paid-elsewhere import", "/upload/paid-elsewhere undo",
		// Its row is the confirmation: see TestApprovalAcceptsOnlyWhatItsRowShowed.
		"/todo approve", "/todo approve_batch",
		// An answer asks only if it moves money: see TestAnswerSettlesTheResend.
		"/cases/{case} uphold", "/cases/{case} dismiss", "/cases/{case} stranger",
		// The request cannot be paid any more, and its customer stays listed.
		"/todo take_over",
		// Withdrawing a permission is safe.
		"/upload/orders forbid",
		// These move no money and can be undone or repeated.
		"/records/{payout} resend", "/several/{batch} resend", "/records/{payout} dispute", "/exports csv", "/exports xlsx", "/exports hledger",
		"/records/{payout} show", "/records/{payout} revoke", "/records/{payout} reissue",
		"/marks mark", "/marks unmark", "/paid-elsewhere record", "/paid-elsewhere withdraw", "/records/{payout} not_received", "/pay not_received",
		"/records/{payout} wrong_payee", "/records/{payout} informed",
		// It asks unless every step can be undone: see TestAcceptingWarnsOfAnOverdraft.
		"/finance accept",
		// These can be undone under Decisions.
		"/finance pair", "/finance explain", "/finance undo", "/finance withdraw",
		"/cases/{case} reply", "/cases/{case} receipt", "/records/{payout} receipt", "/findings raise",
		"/records/{payout} reveal", "/records/{payout}/evidence reveal", "/records/{payout}/evidence reveal_file", "/privacy export",
		"/edit/order save", "/todo review", "/team cover", "/team add", "/team add_automated", "/team exempt", "/team phone", "/team/{agent} grant", "/team/{agent} quota", "/team/{agent} enable", "/team/{agent} disable", "/team/{agent} phone",
		"/login ", "/logout ", "/join ", "/roles switch", "/account password", "/account confirm", "/account end", "/team invite", "/team/{agent} invite",
		"/platform/people invite", "/platform/people renew", "/platform/people reset", "/platform/tokens issue",
		"/service open", "/service suspend", "/service resume", "/platform/merchants/{id} profile",
		"/setup start", "/platform/merchants/{id} owner", "/webhooks add", "/webhooks/{webhook} test", "/webhooks/{webhook} resume", "/webhooks/{webhook} change",
		"/platform/health confirm_sms", "/platform/connections confirm_sms",
		"/platform/health test_rails", "/platform/health test_sms", "/platform/notifications test",
		// The password is the confirmation.
		"/platform/connections/{kind} save", "/platform/connections/{kind} remove", "/platform/connections/{kind} recovery_key", "/platform/live go_live",
	}
	// withoutAmount buttons are confirmed, but are not about an amount.
	withoutAmount = []string{
		"/todo finding", "/team/{agent} delete_quota", "/team/{agent} remove", "/platform register", "/platform/merchants/{id} invite",
		"/cases/{case} uphold", "/cases/{case} dismiss", "/cases/{case} stranger", "/platform/merchants/{id} change_owner", "/findings finding", "/privacy erase", "/finance break", "/finance accept", "/finance assign", "/upload/orders allow",
		"/team remove", "/team stop_agent", "/platform/people remove", "/platform/tokens revoke",
		"/platform/policies publish", "/platform/policies/{policy} publish",
		"/team/{agent} limits", "/platform/health void_tests", "/cases/{case} close_rest", "/cases/{case} rest_elsewhere",
		"/platform/policies/{policy} limits", "/platform/policies/{policy} reasons", "/platform/policies/{policy} payee", "/platform/policies/{policy} eligibility",
		"/platform/merchants/{id} suspend", "/platform/merchants/{id} reinstate", "/platform/merchants/{id} owner", "/platform/merchants/{id} own",
		"/webhooks/{webhook} rotate", "/webhooks/{webhook} remove", "/webhooks/{webhook} replay",
	}
	// previews change nothing, so Enter may pass them over.
	previews = []string{"/upload/orders preview", "/upload/statement preview", "/upload/paid-elsewhere preview", "/pay check"}
	// formsFromQueries are the pages whose query fills in a form. Elsewhere it only filters lists.
	formsFromQueries = []string{"/pay", "/edit/order", "/marks", "/paid-elsewhere"}
	// zeroIsStrictest are numeric fields that accept 0: it turns the exemption or the cover off, or
	// says that nothing was refunded.
	zeroIsStrictest = []string{"upto", "cover_total", "refunded"}
)

// TestForms crawls the console as every role, in ledger states that make every form appear,
// and checks for each form that
//
//   - Enter does not choose between actions, and neither does the server;
//   - a command is sent only after a confirmation that states amount and effect;
//   - confirming twice acts once;
//   - an error, a refusal or going back keeps what was entered, in that form only;
//   - 0 is not accepted as a limit;
//   - the query of its address cannot change the command.
//
// It fails if a form in the templates, a POST route or an action was not reached.
func TestForms(t *testing.T) {
	if testing.Short() {
		t.Skip("long: drives a browser")
	}
	t.Parallel()
	reached, confirmed := map[string]bool{}, map[string]trail{}
	var console *shell.Console
	for _, state := range ledgerStates {
		t.Run(state.Name, func(t *testing.T) {
			s := consoletest.NewFormSite(t, state)
			console = s.Consoles[0]
			for _, as := range append([]client.Token{apitest.Owner, apitest.Agent, apitest.Platform, apitest.Auditor, ""}, s.Sessions...) {
				c := &crawler{t: t, s: s, state: state, as: as, reached: reached, confirmed: confirmed, checked: map[string]bool{}}
				c.crawl()
				if result := s.Results[as]; result != nil {
					c.checkPage(result, trail{state: state, as: as})
				}
			}
		})
	}
	for button, way := range confirmed {
		if strings.HasPrefix(button, "/webhooks/") { // they are not in the log, whose events confirmTwice counts: see TestWebhookPages
			continue
		}
		t.Run("twice "+button, way.confirmTwice)
	}
	_, want := consoletest.MarkedTemplates(t)
	want = append(want, console.Posts...)
	for _, p := range consoletest.AllPages() {
		for _, action := range p.Actions {
			want = append(want, p.Path+" "+action)
		}
	}
	for _, name := range slices.Concat(want, unconfirmed, withoutAmount, previews) {
		if !reached[name] {
			t.Errorf("%q was not reached: add a ledger state in which it appears", name)
		}
	}
}

// crawler checks the forms that one person finds in one ledger state. The API refuses every
// command, so the state stays as it is.
type crawler struct {
	t     *testing.T
	s     *consoletest.FormSite
	state consoletest.LedgerState
	as    client.Token

	checked   map[string]bool  // forms, by source and controls
	reached   map[string]bool  // form sources, routes and buttons
	confirmed map[string]trail // buttons that lead to a confirmation
}

func (c *crawler) crawl() {
	queue := append([]string{"/console/login", "/console/settings", "/console/pay?order=o1", parts.FinancePath(bankDay)}, c.s.Batches...)
	seen := map[string]bool{}
	for i := 0; i < len(queue); i++ {
		page := consoletest.ReadDocument(c.t, c.s.Session(c.as).Get(queue[i]))
		c.checkPage(page, trail{state: c.state, payouts: c.s.Payouts, sessions: c.s.Sessions, as: c.as, address: queue[i]})
		for n := range page.Root.Descendants() {
			link, err := url.Parse(htmlform.Attribute(n, "href"))
			if n.DataAtom != atom.A || err != nil || !strings.HasPrefix(link.Path, shell.Root+"/") {
				continue
			}
			link.Fragment = ""
			if !slices.Contains(formsFromQueries, strings.TrimPrefix(link.Path, shell.Root)) {
				link.RawQuery = ""
			}
			if shape := fmt.Sprint(link.Path, slices.Sorted(maps.Keys(link.Query()))); !seen[shape] {
				seen[shape], queue = true, append(queue, link.String())
			}
		}
	}
}

func (c *crawler) checkPage(page *consoletest.Document, way trail) {
	for i, f := range page.Forms {
		_, pattern := c.s.Consoles[0].Mux.Handler(httptest.NewRequest(http.MethodPost, f.To, nil))
		route := strings.TrimPrefix(pattern, "POST "+shell.Root)
		shape := f.Source + route + fmt.Sprint(len(f.Fields), f.Actions())
		if c.checked[shape] || f == page.Confirmation() { // checkConfirmation has the latter
			continue
		}
		c.checked[shape], c.reached[f.Source], c.reached[route] = true, true, true
		form := formCheck{c, page, f, i, route}
		form.checkDefaults()
		form.checkZero()
		for j, button := range f.Buttons {
			form.checkButton(button, way.then(i, j))
		}
	}
}

// formCheck is one form under test.
type formCheck struct {
	*crawler
	page  *consoletest.Document
	form  *consoletest.HtmlForm
	index int
	route string
}

func (c formCheck) errorf(format string, args ...any) {
	c.t.Helper()
	c.t.Errorf("%s at %s as %q: %s", c.form.Source, c.route, c.as, fmt.Sprintf(format, args...))
}

// send submits a form and reports whether the console sent a command for it.
func (c formCheck) send(f *consoletest.HtmlForm, values url.Values) (result *consoletest.Document, acted bool) {
	before := c.s.Commands.Load()
	result = c.s.Session(c.as).Submit(f, values)
	if result.Status >= http.StatusInternalServerError {
		c.errorf("%v: status %d", values, result.Status)
	}
	return result, c.s.Commands.Load() > before
}

// checkDefaults presses Enter, and submits the form without an action and with an unknown one.
func (c formCheck) checkDefaults() {
	f, values := c.form, c.form.Filled()
	actions := slices.DeleteFunc(f.Actions(), func(a string) bool { return slices.Contains(previews, c.route+" "+a) })
	if len(actions) == 0 {
		return
	}
	name := htmlform.Attribute(f.Buttons[len(f.Buttons)-1], "name")
	tries := map[string]url.Values{"no action": values, "an unknown action": consoletest.With(values, name, "unknown")}
	if len(actions) > 1 && slices.ContainsFunc(f.Fields, submitsOnEnter) {
		tries["Enter"] = consoletest.Pressing(values, f.Buttons[0])
	}
	for what, sent := range tries {
		result, acted := c.send(f, sent)
		if acted || result.Confirmation() != nil {
			c.errorf("%s chooses one of %v", what, actions)
			continue
		}
		c.checkKept(what, result, values)
	}
}

// checkZero types 0 into each numeric field. It must be rejected before it reaches the API.
func (c formCheck) checkZero() {
	for _, field := range c.form.Fields {
		name := htmlform.Attribute(field, "name")
		if !consoletest.HasAttribute(field, "inputmode") && htmlform.Attribute(field, "type") != "number" || consoletest.IsSecret(field) || slices.Contains(zeroIsStrictest, name) {
			continue
		}
		values := c.form.Filled()
		for _, n := range c.form.Fields { // a field may count only with its box ticked
			if htmlform.Attribute(n, "type") == "checkbox" {
				values.Set(htmlform.Attribute(n, "name"), htmlform.Attribute(n, "value"))
			}
		}
		button := c.form.Buttons[slices.IndexFunc(c.form.Buttons, func(b *html.Node) bool { return consoletest.HasAttribute(b, "name") })]
		for _, zero := range []string{"0", "00", "0.00", "０", "-0"} {
			values := consoletest.With(values, name, zero)
			result, acted := c.send(c.form, consoletest.Pressing(values, button))
			if acted || result.Status != http.StatusUnprocessableEntity {
				c.errorf("%s accepts %q", name, zero)
				continue
			}
			c.checkKept(name+"="+zero, result, values)
		}
	}
}

func (c formCheck) checkButton(button *html.Node, way trail) {
	name, values := c.route+" "+htmlform.Attribute(button, "value"), c.form.Filled()
	c.reached[name] = true
	if consoletest.HasAttribute(button, "autofocus") {
		c.errorf("%q has the focus, so a repeated Enter presses it", name)
	}
	c.checkQuery(name, consoletest.Pressing(values, button))
	result, acted := c.send(c.form, consoletest.Pressing(values, button))
	switch {
	case result.Confirmation() != nil && !acted:
		if _, known := c.confirmed[name]; !known {
			c.confirmed[name] = way
		}
		c.checkConfirmation(name, result, values)
		return
	case acted && !slices.Contains(unconfirmed, name):
		c.errorf("%q acts without confirmation", name)
	}
	if acted || result.Status >= http.StatusBadRequest {
		c.checkKept(name, result, values)
	}
	if result.At == c.form.To && (result.Status == http.StatusOK || result.Status == http.StatusForbidden) { // a preview or the second factor may offer further buttons
		c.checkPage(result, way)
	}
}

var statedAmount = regexp.MustCompile(`¥[0-9,]+\.[0-9]{2}`)

func (c formCheck) checkConfirmation(name string, page *consoletest.Document, entered url.Values) {
	f := page.Confirmation()
	c.reached[f.Source] = true
	effect := consoletest.TextOf(page.Find("id", "effect"))
	if !strings.HasSuffix(effect, ".") || strings.Contains(effect, "–") || !statedAmount.MatchString(effect) && !slices.Contains(withoutAmount, name) {
		c.errorf("the confirmation of %q does not state amount and effect: %q", name, effect)
	}
	if typed := entered.Get("amount"); typed != "" && name != "/wallet clear" && !strings.Contains(effect, typed) {
		c.errorf("the confirmation of %q does not state %s: %q", name, typed, effect)
	}
	if slices.ContainsFunc(f.Fields, submitsOnEnter) || strings.Contains(page.HTML, "autofocus") {
		c.errorf("Enter answers the confirmation of %q", name)
	}
	values := f.Filled()
	yes := consoletest.Pressing(values, f.Buttons[0])
	for what, sent := range map[string]url.Values{
		"no answer": values, "an unknown answer": consoletest.With(values, shell.ConfirmField, "yes"), "no key": consoletest.With(yes, "key", ""), "a changed form": consoletest.With(yes, "added", "1"),
	} {
		if _, acted := c.send(f, sent); acted {
			c.errorf("%q acts with %s", name, what)
		}
	}
	back, acted := c.send(f, consoletest.Pressing(values, f.Buttons[1]))
	if acted {
		c.errorf("%q acts on going back", name)
	}
	c.checkKept("going back from "+name, back, entered)
	refused, acted := c.send(f, yes)
	if !acted {
		c.errorf("%q does nothing when confirmed", name)
	}
	if p := c.s.Refusal.Load(); !strings.Contains(refused.HTML, p.Detail) {
		c.errorf("%q does not show the API's error", name)
	}
	c.checkKept("the refusal of "+name, refused, entered)
}

// checkKept checks that the submitted form shows what was entered, and that all other forms
// show what they showed before.
func (c formCheck) checkKept(after string, result *consoletest.Document, entered url.Values) {
	want := url.Values{}
	for _, n := range c.form.Fields {
		name := htmlform.Attribute(n, "name")
		if consoletest.IsSecret(n) && strings.Contains(result.HTML, `"`+consoletest.TypedSecret+`"`) {
			c.errorf("after %s the page contains the secret %s", after, name)
		}
		if !consoletest.IsHidden(n) && !consoletest.IsSecret(n) && entered.Has(name) {
			want[name] = entered[name]
		}
	}
	if len(want) == 0 && len(visible(c.form)) == 0 {
		return
	}
	if i := slices.IndexFunc(result.Forms, func(f *consoletest.HtmlForm) bool { return f.To == shell.Root+"/step-up" }); i >= 0 {
		carried := result.Forms[i].Values(consoletest.IsHidden)
		for name := range want {
			if !slices.Equal(carried[name], want[name]) {
				c.errorf("after %s the page for the second factor has %s=%q, want %q", after, name, carried[name], want[name])
			}
		}
		return
	}
	if len(result.Forms) != len(c.page.Forms) {
		c.errorf("after %s the page has %d forms, want %d", after, len(result.Forms), len(c.page.Forms))
		return
	}
	for i, f := range result.Forms {
		if i != c.index {
			if diff := cmp.Diff(visible(c.page.Forms[i]), visible(f)); diff != "" {
				c.errorf("after %s the other form %s has changed (-want +got):\n%s", after, f.Source, diff)
			}
			continue
		}
		if diff := cmp.Diff(want, visible(f)); diff != "" {
			c.errorf("after %s values are lost (-want +got):\n%s", after, diff)
		}
		for n := range f.Node.Ancestors() {
			if n.DataAtom == atom.Details && !consoletest.HasAttribute(n, "open") {
				c.errorf("after %s the form is folded away", after)
			}
		}
	}
}
