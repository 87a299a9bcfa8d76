package console

import (
	"context"
	"io/fs"
	"maps"
	"net/http"
	"net/http/httptest"
	"net/url"
	"path"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
	"text/template/parse"

	"github.com/google/go-cmp/cmp"
	"golang.org/x/net/html"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/api"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/htmlform"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
	"github.com/amends-ledger/amends/internal/text/explain"
)

// editsNothing are the forms that come with a value filled in, which is a suggestion or a part of a new
// request. A form is named by its template and its last button.
var editsNothing = []string{
	// These create something.
	"platform.html register", "setup.html start", "service.html open", "team.html add", "team.html add_automated", "tokens.html issue", "webhooks.html add",
	"marks.html mark", "paid_elsewhere.html record", "parts_of_records.html dispute", "pay.html check", "several.html ask",
	// These decide, import, log in or search.
	"case.html", "case.html rest_elsewhere", "finance.html accept", "finance.html close", "finance.html explain", "merchant.html change_owner",
	"elsewhere_upload.html undo", "order_upload.html import", "statement_upload.html import", "statement_upload.html preview",
	"join.html", "login.html", "privacy.html find",
}

// staleEdits has a row for each form that edits stored values. One tab saves first, and then a tab that
// was opened before saves second. Both are in the form of a query; an empty value clears a tick.
var staleEdits = []struct{ template, address, action, first, second string }{
	{"team.html", "/team", "exempt", "upto=5.00", "typed_accounts=yes"},
	{"team.html", "/team", "cover", "cover_total=100.00", "cover_minutes=30"},
	{"agent.html", "/team/amy", "quota", "count=3", "per_payout=900.00&daily=950.00&monthly="},
	{"agent.html", "/team/amy", "grant", "may=view&may=initiate", "may=view&may=initiate&may=export&may=approve"},
	{"merchant.html", "/platform/merchants/m1", "profile", "self_after_sales=&zone=UTC", "name=Tea"},
	{"parts_of_team.html", "/platform/policies/standard", "limits", "order_count_max=2", "amount_max=150"},
	{"policy.html", "/platform/policies/standard", "reasons", "label.shipping=Postage", "label.quality=Defect"},
	{"policy.html", "/platform/policies/standard", "payee", "payee_source=typed", ""},
	{"policy.html", "/platform/policies/standard", "eligibility", "rollout=yes", "mode.FBP=eligible"},
	{"parts_of_team.html", "/platform/policies/standard", "publish", "", ""}, // see rewriteDocument
	{"order_edit.html", "/edit/order?order=o1", "save", "refunded=5.00&item=Mug", "total=310.00"},
	{"webhook.html", "/webhooks/HOOK", "change", "types=PayoutPaid", "address=ENDPOINT/other"},
	{"connect.html", "/platform/connections/wecom", "save", "closed=yes&merchants=m1", "set.bucket=second"},
}

// Two tabs edit different fields of each form, and both edits must last.
func TestFormsSaveOnlyWhatWasEdited(t *testing.T) {
	t.Parallel()
	var tested []string
	for _, row := range staleEdits {
		tested = append(tested, row.template+" "+row.action)
	}
	editing, filled := formsWithValues(t)
	if diff := cmp.Diff(editing, slices.Sorted(slices.Values(tested))); diff != "" {
		t.Errorf("staleEdits needs a row for each form with \"edit-form\" (-forms +rows):\n%s", diff)
	}
	for _, name := range filled {
		if !slices.Contains(editsNothing, name) {
			t.Errorf("the form %q has a value filled in: give it \"edit-form\", or list it in editsNothing", name)
		}
	}
	for _, name := range editsNothing {
		if !slices.Contains(filled, name) {
			t.Errorf("editsNothing lists %q, which is no form with a value filled in", name)
		}
	}

	s, places := newEditedSite(t)
	for _, row := range staleEdits {
		address := shell.WithMerchant(shell.Root+places.Replace(row.address), "m1")
		stale := editForm(s, address, row.action)
		shown, first, second := visible(stale), queryOf(t, row.first), queryOf(t, places.Replace(row.second))
		if row.action == "publish" {
			first = rewriteDocument(shown)
		}
		saveForm(s, editForm(s, address, row.action), row.action, first)
		want := visible(editForm(s, address, row.action))
		for name := range first {
			if htmlform.SameValues(want[name], shown[name]) {
				t.Fatalf("%s %s: the first tab has not changed %s", row.address, row.action, name)
			}
		}
		saveForm(s, stale, row.action, second)
		maps.Copy(want, second)
		if row.action == "grant" { // ticks are merged one by one
			want["may"] = []string{"view", "initiate", "approve"}
		}
		if diff := cmp.Diff(want, visible(editForm(s, address, row.action))); diff != "" {
			t.Errorf("%s %s after the stale tab (-want +got):\n%s", row.address, row.action, diff)
		}
	}
}

func rewriteDocument(shown url.Values) url.Values {
	return url.Values{"document": {regexp.MustCompile(`(?m)^order_count_max: \w+`).ReplaceAllString(shown.Get("document"), "order_count_max: 9")}}
}

// One field that holds several settings cannot be merged.
func TestOvertakenEditsAreRefused(t *testing.T) {
	t.Parallel()
	s, places := newEditedSite(t)
	document := visible(editForm(s, consoletest.StandardPolicy, "publish")).Get("document")
	for _, row := range []struct {
		address, action string
		first, second   url.Values
	}{
		{"/platform/policies/standard", "publish", rewriteDocument(url.Values{"document": {document}}), url.Values{"document": {document + "# a comment\n"}}},
		{"/platform/connections/wecom", "save", queryOf(t, "merchants=m1"), queryOf(t, "merchants=m2")},
		{"/webhooks/HOOK", "change", queryOf(t, "types=PayoutPaid"), queryOf(t, "types=PayoutFailed")}, // none would be left, which means all
	} {
		address := shell.WithMerchant(shell.Root+places.Replace(row.address), "m1")
		stale := editForm(s, address, row.action)
		saveForm(s, editForm(s, address, row.action), row.action, row.first)
		want := visible(editForm(s, address, row.action))
		sendForm(s, stale, row.action, row.second).Has(t, consoletest.English("problem.stale"))
		if diff := cmp.Diff(want, visible(editForm(s, address, row.action))); diff != "" {
			t.Errorf("%s after the stale tab (-want +got):\n%s", row.address, diff)
		}
	}
}

// A stopped exemption or cover shows suggestions, which a stale form must not take for stored values.
func TestStaleFormTakesNoSuggestion(t *testing.T) {
	t.Parallel()
	s, _ := newEditedSite(t)
	saveForm(s, editForm(s, consoletest.StandardPolicy, "payee"), "payee", queryOf(t, "payee_source=typed"))
	const team = shell.Root + "/team?merchant=m1"
	exemption, cover := editForm(s, team, "exempt"), editForm(s, team, "cover")
	saveForm(s, editForm(s, team, "exempt"), "exempt", queryOf(t, "upto=0"))
	saveForm(s, editForm(s, team, "cover"), "cover", queryOf(t, "cover_total=0"))
	saveForm(s, exemption, "exempt", queryOf(t, "typed_accounts=yes"))
	if now, err := s.Owner().SMSExemption(t.Context()); err != nil || !display.IsZero(now.Max) {
		t.Errorf("a tick has lifted the stop: %+v, %v", now, err)
	}
	saveForm(s, exemption, "exempt", queryOf(t, "upto=5"))
	saveForm(s, cover, "cover", queryOf(t, "cover_total=50"))
	if now, err := s.Owner().SMSExemption(t.Context()); err != nil || now.Max.Amount != "5.00" || now.TypedAccounts {
		t.Errorf("exemption: %+v, %v", now, err)
	}
	if m, err := s.Owner().Get(t.Context()); err != nil || m.SMSCover.Total.Amount != "50.00" || m.SMSCover.Minutes != 60 {
		t.Errorf("cover: %+v, %v", m.SMSCover, err)
	}
}

// newEditedSite has something stored for each editing form. Its replacer fills in HOOK and ENDPOINT.
func newEditedSite(t *testing.T) (*consoletest.ClearingSite, *strings.Replacer) {
	channel := &storedChannel{} // of all nodes
	s, ctx := consoletest.NewClearingSite(t, func(o *api.Options) { o.Upkeep.Connections = channel }), t.Context()
	endpoint := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) {}))
	t.Cleanup(endpoint.Close)
	hook, err := s.Owner().AddWebhook(ctx, types.WebhookPut{Address: endpoint.URL, Types: []string{"PayoutPaid", "PayoutFailed"}})
	s.Must(nil, err)
	s.Must(s.Owner().SetSMSExemption(ctx, apitest.CNY("10.00")))
	s.Site.AddShop("m2", "Second", "UTC") // a single shop has no form for eligibility
	return s, strings.NewReplacer("HOOK", hook.ID, "ENDPOINT", endpoint.URL)
}

// storedChannel has one connection, and stores what is saved.
type storedChannel struct {
	api.Connections
	mu    sync.Mutex
	saved types.ConnectionSettings
}

func (c *storedChannel) List(context.Context) (types.Connections, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.saved.Kind, c.saved.Name = "wecom", "wecom"
	return types.Connections{
		Kinds:       []types.ConnectionKind{{Kind: "wecom", Group: "notices", Several: true, Settings: []types.ConnectionSetting{{Name: "bucket"}}}},
		Connections: []types.Connection{{ConnectionSettings: c.saved}},
	}, nil
}

func (c *storedChannel) Save(_ context.Context, save types.ConnectionSave, _ explain.Lang, _ func(string) error) (types.ConnectionResult, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.saved = save.ConnectionSettings
	return types.ConnectionResult{Changed: true}, nil
}

func queryOf(t *testing.T, query string) url.Values {
	values, err := url.ParseQuery(query)
	if err != nil {
		t.Fatal(err)
	}
	return values
}

func editForm(s *consoletest.ClearingSite, address, action string) *consoletest.HtmlForm {
	s.T.Helper()
	page := consoletest.ReadDocument(s.T, s.Wang.Get(address))
	for _, f := range page.Forms {
		if slices.Contains(f.Actions(), action) {
			return f
		}
	}
	s.T.Fatalf("%s (%d) has no button %s", address, page.Status, action)
	return nil
}

// sendForm submits a form with changes, and confirms if it is asked to.
func sendForm(s *consoletest.ClearingSite, f *consoletest.HtmlForm, action string, changes url.Values) consoletest.Shown {
	s.T.Helper()
	values := consoletest.With(f.Values(func(*html.Node) bool { return true }), "do", action, "password", consoletest.TestPassword, "key", client.NewKey())
	maps.Copy(values, changes)
	for _, n := range f.Fields {
		if name := htmlform.Attribute(n, "name"); consoletest.IsTick(n) && values.Get(name) == "" {
			values.Del(name)
		}
	}
	page := s.Wang.Submit(f, values)
	if page.Confirmation() != nil {
		return s.Wang.Confirmed(page.Shown)
	}
	return page.Shown
}

func saveForm(s *consoletest.ClearingSite, f *consoletest.HtmlForm, action string, changes url.Values) {
	s.T.Helper()
	if page := sendForm(s, f, action, changes); page.Status != http.StatusOK {
		s.T.Fatalf("%s with %v: status %d: %s", action, changes, page.Status, consoletest.TextOf(consoletest.ReadDocument(s.T, page).Find("id", "main")))
	}
}

var (
	postedForm   = regexp.MustCompile(`(?s)<form [^>]*method="post".*?</form>`)
	buttonValue  = regexp.MustCompile(`name="do" value="(\w+)"`)
	hiddenInput  = regexp.MustCompile(`<input type="hidden"[^>]*>`)
	filledInside = regexp.MustCompile(`<input [^>]*value="[^"]*¤|<textarea[^>]*>\s*¤|¤ (checked|selected)`)
	tickValue    = regexp.MustCompile(`(type="(?:checkbox|radio)"[^>]*?) value="[^"]*"`)
)

// formsWithValues reads the templates. It returns the forms that have "edit-form", and the others in which
// a visible control can have a value.
func formsWithValues(t *testing.T) (editing, filled []string) {
	all := consoletest.AllTemplates(t)
	names, err := fs.Glob(all, "templates/*.html")
	if err != nil {
		t.Fatal(err)
	}
	parts, byFile := map[string]*parse.Tree{}, map[string]map[string]*parse.Tree{}
	for _, name := range names {
		text, err := all.ReadFile(name)
		if err != nil {
			t.Fatal(err)
		}
		file, tree := path.Base(name), parse.New(name)
		byFile[file], tree.Mode = map[string]*parse.Tree{}, parse.SkipFuncCheck
		if _, err := tree.Parse(string(text), "", "", byFile[file]); err != nil {
			t.Fatal(err)
		}
		if strings.HasPrefix(file, "parts") {
			maps.Copy(parts, byFile[file])
		}
	}
	for file, own := range byFile {
		known := maps.Clone(parts)
		maps.Copy(known, own)
		for _, tree := range own {
			for _, form := range postedForm.FindAllString(flatten(tree.Root, known, new(false)), -1) {
				name := file
				if buttons := buttonValue.FindAllStringSubmatch(form, -1); buttons != nil {
					name += " " + buttons[len(buttons)-1][1]
				}
				if strings.Contains(form, htmlform.OriginalMark) {
					editing = append(editing, name)
				} else if filledInside.MatchString(tickValue.ReplaceAllString(hiddenInput.ReplaceAllString(form, ""), "$1")) {
					filled = append(filled, name)
				}
			}
		}
	}
	slices.Sort(editing)
	slices.Sort(filled)
	return editing, slices.Compact(filled)
}

// flatten writes out all branches of a template, with ¤ for whatever depends on the view. It expands the
// templates that are called inside a form.
func flatten(node parse.Node, known map[string]*parse.Tree, inForm *bool) string {
	var branch *parse.BranchNode
	switch n := node.(type) {
	case *parse.ListNode:
		var all strings.Builder
		for i := 0; n != nil && i < len(n.Nodes); i++ {
			all.WriteString(flatten(n.Nodes[i], known, inForm))
		}
		return all.String()
	case *parse.TextNode:
		text := string(n.Text)
		if opens, closes := strings.LastIndex(text, "<form"), strings.LastIndex(text, "</form>"); opens != closes {
			*inForm = opens > closes
		}
		return text
	case *parse.TemplateNode:
		if !*inForm || isBlankField(n) {
			return ""
		}
		return flatten(known[n.Name].Root, known, inForm)
	case *parse.IfNode:
		branch = &n.BranchNode
	case *parse.WithNode:
		branch = &n.BranchNode
	case *parse.RangeNode:
		branch = &n.BranchNode
	default:
		return "¤"
	}
	return "¤" + flatten(branch.List, known, inForm) + flatten(branch.ElseList, known, inForm)
}

// isBlankField recognizes {{template "field" (field NAME LABEL "" …)}}.
func isBlankField(n *parse.TemplateNode) bool {
	if n.Name != "field" {
		return false
	}
	call, ok := n.Pipe.Cmds[0].Args[0].(*parse.PipeNode)
	return ok && call.Cmds[0].Args[3].String() == `""`
}
