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
	var console *Console
	for _, state := range ledgerStates {
		t.Run(state.name, func(t *testing.T) {
			s := newFormSite(t, state)
			console = s.consoles[0]
			for _, as := range append([]client.Token{apitest.Owner, apitest.Agent, apitest.Platform, apitest.Auditor, ""}, s.sessions...) {
				c := &crawler{t: t, s: s, state: state, as: as, reached: reached, confirmed: confirmed, checked: map[string]bool{}}
				c.crawl()
				if result := s.results[as]; result != nil {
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
	_, want := markedTemplates(t)
	for _, route := range console.posts {
		want = append(want, route)
	}
	for _, p := range allPages() {
		for _, action := range p.actions {
			want = append(want, p.path+" "+action)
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
	s     *formSite
	state ledgerState
	as    client.Token

	checked   map[string]bool  // forms, by source and controls
	reached   map[string]bool  // form sources, routes and buttons
	confirmed map[string]trail // buttons that lead to a confirmation
}

func (c *crawler) crawl() {
	queue := append([]string{"/console/login", "/console/settings", "/console/pay?order=o1", financePath(bankDay)}, c.s.batches...)
	seen := map[string]bool{}
	for i := 0; i < len(queue); i++ {
		page := readDocument(c.t, c.s.session(c.as).get(queue[i]))
		c.checkPage(page, trail{state: c.state, payouts: c.s.payouts, sessions: c.s.sessions, as: c.as, address: queue[i]})
		for n := range page.root.Descendants() {
			link, err := url.Parse(attribute(n, "href"))
			if n.DataAtom != atom.A || err != nil || !strings.HasPrefix(link.Path, Root+"/") {
				continue
			}
			link.Fragment = ""
			if !slices.Contains(formsFromQueries, strings.TrimPrefix(link.Path, Root)) {
				link.RawQuery = ""
			}
			if shape := fmt.Sprint(link.Path, slices.Sorted(maps.Keys(link.Query()))); !seen[shape] {
				seen[shape], queue = true, append(queue, link.String())
			}
		}
	}
}

func (c *crawler) checkPage(page *document, way trail) {
	for i, f := range page.forms {
		_, pattern := c.s.consoles[0].mux.Handler(httptest.NewRequest(http.MethodPost, f.to, nil))
		route := strings.TrimPrefix(pattern, "POST "+Root)
		shape := f.source + route + fmt.Sprint(len(f.fields), f.actions())
		if c.checked[shape] || f == page.confirmation() { // checkConfirmation has the latter
			continue
		}
		c.checked[shape], c.reached[f.source], c.reached[route] = true, true, true
		form := formCheck{c, page, f, i, route}
		form.checkDefaults()
		form.checkZero()
		for j, button := range f.buttons {
			form.checkButton(button, way.then(i, j))
		}
	}
}

// actions are the values of the buttons that name one.
func (f *htmlForm) actions() (values []string) {
	for _, b := range f.buttons {
		if hasAttribute(b, "name") {
			values = append(values, attribute(b, "value"))
		}
	}
	return values
}

// formCheck is one form under test.
type formCheck struct {
	*crawler
	page  *document
	form  *htmlForm
	index int
	route string
}

func (c formCheck) errorf(format string, args ...any) {
	c.t.Helper()
	c.t.Errorf("%s at %s as %q: %s", c.form.source, c.route, c.as, fmt.Sprintf(format, args...))
}

// send submits a form and reports whether the console sent a command for it.
func (c formCheck) send(f *htmlForm, values url.Values) (result *document, acted bool) {
	before := c.s.commands.Load()
	result = c.s.session(c.as).submit(f, values)
	if result.status >= http.StatusInternalServerError {
		c.errorf("%v: status %d", values, result.status)
	}
	return result, c.s.commands.Load() > before
}

// checkDefaults presses Enter, and submits the form without an action and with an unknown one.
func (c formCheck) checkDefaults() {
	f, values := c.form, c.form.filled()
	actions := slices.DeleteFunc(f.actions(), func(a string) bool { return slices.Contains(previews, c.route+" "+a) })
	if len(actions) == 0 {
		return
	}
	name := attribute(f.buttons[len(f.buttons)-1], "name")
	tries := map[string]url.Values{"no action": values, "an unknown action": with(values, name, "unknown")}
	if len(actions) > 1 && slices.ContainsFunc(f.fields, submitsOnEnter) {
		tries["Enter"] = pressing(values, f.buttons[0])
	}
	for what, sent := range tries {
		result, acted := c.send(f, sent)
		if acted || result.confirmation() != nil {
			c.errorf("%s chooses one of %v", what, actions)
			continue
		}
		c.checkKept(what, result, values)
	}
}

// checkZero types 0 into each numeric field. It must be rejected before it reaches the API.
func (c formCheck) checkZero() {
	for _, field := range c.form.fields {
		name := attribute(field, "name")
		if !hasAttribute(field, "inputmode") && attribute(field, "type") != "number" || isSecret(field) || slices.Contains(zeroIsStrictest, name) {
			continue
		}
		values := c.form.filled()
		for _, n := range c.form.fields { // a field may count only with its box ticked
			if attribute(n, "type") == "checkbox" {
				values.Set(attribute(n, "name"), attribute(n, "value"))
			}
		}
		button := c.form.buttons[slices.IndexFunc(c.form.buttons, func(b *html.Node) bool { return hasAttribute(b, "name") })]
		for _, zero := range []string{"0", "00", "0.00", "０", "-0"} {
			values := with(values, name, zero)
			result, acted := c.send(c.form, pressing(values, button))
			if acted || result.status != http.StatusUnprocessableEntity {
				c.errorf("%s accepts %q", name, zero)
				continue
			}
			c.checkKept(name+"="+zero, result, values)
		}
	}
}

func (c formCheck) checkButton(button *html.Node, way trail) {
	name, values := c.route+" "+attribute(button, "value"), c.form.filled()
	c.reached[name] = true
	if hasAttribute(button, "autofocus") {
		c.errorf("%q has the focus, so a repeated Enter presses it", name)
	}
	c.checkQuery(name, pressing(values, button))
	result, acted := c.send(c.form, pressing(values, button))
	switch {
	case result.confirmation() != nil && !acted:
		if _, known := c.confirmed[name]; !known {
			c.confirmed[name] = way
		}
		c.checkConfirmation(name, result, values)
		return
	case acted && !slices.Contains(unconfirmed, name):
		c.errorf("%q acts without confirmation", name)
	}
	if acted || result.status >= http.StatusBadRequest {
		c.checkKept(name, result, values)
	}
	if result.at == c.form.to && (result.status == http.StatusOK || result.status == http.StatusForbidden) { // a preview or the second factor may offer further buttons
		c.checkPage(result, way)
	}
}

var statedAmount = regexp.MustCompile(`¥[0-9,]+\.[0-9]{2}`)

func (c formCheck) checkConfirmation(name string, page *document, entered url.Values) {
	f := page.confirmation()
	c.reached[f.source] = true
	effect := textOf(page.find("id", "effect"))
	if !strings.HasSuffix(effect, ".") || strings.Contains(effect, "–") || !statedAmount.MatchString(effect) && !slices.Contains(withoutAmount, name) {
		c.errorf("the confirmation of %q does not state amount and effect: %q", name, effect)
	}
	if typed := entered.Get("amount"); typed != "" && name != "/wallet clear" && !strings.Contains(effect, typed) {
		c.errorf("the confirmation of %q does not state %s: %q", name, typed, effect)
	}
	if slices.ContainsFunc(f.fields, submitsOnEnter) || strings.Contains(page.html, "autofocus") {
		c.errorf("Enter answers the confirmation of %q", name)
	}
	values := f.filled()
	yes := pressing(values, f.buttons[0])
	for what, sent := range map[string]url.Values{
		"no answer": values, "an unknown answer": with(values, confirmField, "yes"), "no key": with(yes, "key", ""), "a changed form": with(yes, "added", "1"),
	} {
		if _, acted := c.send(f, sent); acted {
			c.errorf("%q acts with %s", name, what)
		}
	}
	back, acted := c.send(f, pressing(values, f.buttons[1]))
	if acted {
		c.errorf("%q acts on going back", name)
	}
	c.checkKept("going back from "+name, back, entered)
	refused, acted := c.send(f, yes)
	if !acted {
		c.errorf("%q does nothing when confirmed", name)
	}
	if p := c.s.refusal.Load(); !strings.Contains(refused.html, p.Detail) {
		c.errorf("%q does not show the API's error", name)
	}
	c.checkKept("the refusal of "+name, refused, entered)
}

// checkKept checks that the submitted form shows what was entered, and that all other forms
// show what they showed before.
func (c formCheck) checkKept(after string, result *document, entered url.Values) {
	want := url.Values{}
	for _, n := range c.form.fields {
		name := attribute(n, "name")
		if isSecret(n) && strings.Contains(result.html, `"`+typedSecret+`"`) {
			c.errorf("after %s the page contains the secret %s", after, name)
		}
		if !isHidden(n) && !isSecret(n) && entered.Has(name) {
			want[name] = entered[name]
		}
	}
	if len(want) == 0 && len(visible(c.form)) == 0 {
		return
	}
	if i := slices.IndexFunc(result.forms, func(f *htmlForm) bool { return f.to == Root+"/step-up" }); i >= 0 {
		carried := result.forms[i].values(isHidden)
		for name := range want {
			if !slices.Equal(carried[name], want[name]) {
				c.errorf("after %s the page for the second factor has %s=%q, want %q", after, name, carried[name], want[name])
			}
		}
		return
	}
	if len(result.forms) != len(c.page.forms) {
		c.errorf("after %s the page has %d forms, want %d", after, len(result.forms), len(c.page.forms))
		return
	}
	for i, f := range result.forms {
		if i != c.index {
			if diff := cmp.Diff(visible(c.page.forms[i]), visible(f)); diff != "" {
				c.errorf("after %s the other form %s has changed (-want +got):\n%s", after, f.source, diff)
			}
			continue
		}
		if diff := cmp.Diff(want, visible(f)); diff != "" {
			c.errorf("after %s values are lost (-want +got):\n%s", after, diff)
		}
		for n := range f.node.Ancestors() {
			if n.DataAtom == atom.Details && !hasAttribute(n, "open") {
				c.errorf("after %s the form is folded away", after)
			}
		}
	}
}
