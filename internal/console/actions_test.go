package console

import (
	"context"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
)

// actionRow says why an action does the same in the console as at the other entrances. An action with neither
// field is one writing call at most, which watchWrites checks in every test of this package.
type actionRow struct {
	page, actions string // actions are separated by spaces
	playedBy      string // a row of the acceptance test TestEveryDefaultAtEveryEntrance
	independent   string // why its calls are steps that the other entrances offer as well
}

const (
	eachSelected = "one call for each selected item, which is complete by itself"
	inChunks     = "one call for each chunk of a file, by the importer that the CLI uses too"
)

var actionRows = []actionRow{
	{page: "account", actions: "password enrol confirm end"},
	{page: "agent", actions: "grant quota enable disable delete_quota phone remove invite limits"},
	{page: "batch", actions: "confirm resend"},
	{page: "batch", actions: "cancel", independent: eachSelected},
	{page: "case", actions: "reply attach receipt close_rest"},
	{page: "case", actions: "rest_elsewhere", independent: "records a payment elsewhere if an amount was entered, and closes the rest with the order's records; the record stands without that"},
	{page: "case", actions: "uphold dismiss", independent: "resolves the case, and approves the waiting resend that it showed; without the approval, that keeps waiting"},
	{page: "case", actions: "stranger", independent: "adds the complaint wrong_payee to the open case, and then does what uphold does"},
	{page: "connect", actions: "save remove"},
	{page: "connect", actions: "recovery_key", playedBy: "a backup asks for its recovery key"},
	{page: "connections", actions: "confirm_sms"},
	{page: "elsewhere_upload", actions: "preview"},
	{page: "elsewhere_upload", actions: "import undo", independent: inChunks},
	{page: "exports", actions: anyAction},
	{page: "finance", actions: "break settle adjust reverse_entry pair accept assign explain book undo withdraw"},
	{page: "finance", actions: "close", independent: "one call for each merchant, if all are chosen"},
	{page: "findings", actions: "raise finding"},
	{page: "golive", actions: "go_live"},
	{page: "health", actions: "test_rails test_sms confirm_sms check_funds void_tests"},
	{page: "marks", actions: "mark unmark"},
	{page: "merchant", actions: "invite profile suspend reinstate owner own"},
	{page: "merchant", actions: "change_owner", playedBy: "a new owner ends the shop's keys"},
	{page: "notifications", actions: "test"},
	{page: "order_edit", actions: "save"},
	{page: "order_upload", actions: "preview allow forbid"},
	{page: "order_upload", actions: "import", independent: inChunks},
	{page: "paid_elsewhere", actions: "record withdraw"},
	{page: "pay", actions: "check not_received"},
	{page: "pay", actions: "ask", playedBy: "paying again keeps the case", independent: "attaches each photo to the payout, which stands without them"},
	{page: "people", actions: "invite renew reset remove"},
	{page: "platform", actions: "register", playedBy: "an omitted policy is standard"},
	{page: "policies", actions: "check publish"},
	{page: "policy", actions: "limits reasons payee eligibility check publish"},
	{page: "privacy", actions: "find export erase"},
	{page: "proof", actions: "download reveal reveal_file"},
	{page: "record", actions: "confirm resend approve reject show revoke reissue dispute attach receipt paid failed returned reveal close_unpaid"},
	{page: "record", actions: "not_returned arrived paid_back not_received wrong_payee informed"},
	{page: "record", actions: "cancel", independent: "one call for each payout that shares the code"},
	{page: "roles", actions: "switch"},
	{page: "service", actions: "open suspend resume close"},
	{page: "setup", actions: "start", playedBy: "a shop opens with a cover"},
	{page: "several", actions: "judge ask"},
	{page: "statement_upload", actions: "preview"},
	{page: "statement_upload", actions: "import", independent: inChunks},
	{page: "team", actions: "exempt cover phone invite remove add_automated stop_agent"},
	{page: "team", actions: "add", playedBy: "a new agent pays within the suggested quota"},
	{page: "todo", actions: "finding approve reject cancel take_over"},
	{page: "todo", actions: "review approve_batch reject_batch close_unpaid", independent: eachSelected},
	{page: "tokens", actions: "issue revoke"},
	{page: "wallet", actions: "credit debit reverse owe clear"},
	{page: "webhook", actions: "test resume replay change rotate remove"},
	{page: "webhooks", actions: "add"},
}

// anyAction stands for the form of a page that lists no actions.
const anyAction = "*"

func rowsOf(page, action string) []actionRow {
	return slices.DeleteFunc(slices.Clone(actionRows), func(r actionRow) bool {
		return r.page != page || r.actions != anyAction && !slices.Contains(strings.Fields(r.actions), action)
	})
}

func TestEveryActionHasItsRow(t *testing.T) {
	t.Parallel()
	exists := map[string]bool{}
	for _, p := range allPages() {
		actions := p.actions
		if actions == nil && p.post != nil {
			actions = []string{anyAction}
		}
		for _, action := range actions {
			exists[p.name+" "+action] = true
			if n := len(rowsOf(p.name, action)); n != 1 {
				t.Errorf("%s %s has %d rows in actionRows, want 1", p.name, action, n)
			}
		}
	}
	acceptance, err := os.ReadFile(filepath.FromSlash("../dev/test/acceptance/defaults_actions_test.go"))
	if err != nil {
		t.Fatal(err)
	}
	for _, row := range actionRows {
		for action := range strings.FieldsSeq(row.actions) {
			if !exists[row.page+" "+action] {
				t.Errorf("%s has no action %s", row.page, action)
			}
		}
		if row.playedBy != "" && !strings.Contains(string(acceptance), strconv.Quote(row.playedBy)+":") {
			t.Errorf("%s %s: sameActions has no row %q", row.page, row.actions, row.playedBy)
		}
	}
}

// writes are the writing calls that the API has accepted for one form.
type writes struct {
	mu    sync.Mutex
	calls []string
}

type writesKey struct{}

// watchWrites fails the test if a form makes more writing calls than its row admits.
func watchWrites(t testing.TB, c *Console) {
	api := c.o.API
	c.o.API = http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if seen, ofForm := r.Context().Value(writesKey{}).(*writes); ofForm && isWriting(r) {
			w = &writeWatcher{ResponseWriter: w, seen: seen, call: r.Method + " " + r.URL.Path}
		}
		api.ServeHTTP(w, r)
	})
	for i, p := range c.pages {
		if p.post == nil {
			continue
		}
		c.pages[i].post = func(v *visit) (any, error) {
			seen := new(writes)
			v.Request = v.WithContext(context.WithValue(v.Context(), writesKey{}, seen))
			view, err := p.post(v)
			seen.mu.Lock()
			defer seen.mu.Unlock()
			isOneCall := func(r actionRow) bool { return r.playedBy == "" && r.independent == "" }
			if len(seen.calls) > 1 && slices.ContainsFunc(rowsOf(p.name, v.action()), isOneCall) {
				t.Errorf("%s %s made the writing calls %q: move that below the API, or explain it in actionRows", p.name, v.action(), seen.calls)
			}
			return view, err
		}
	}
}

// isWriting leaves out queries that are posted, and the choice of a session's role.
func isWriting(r *http.Request) bool {
	isQuery := slices.ContainsFunc([]string{":check", ":find", ":compare"}, func(verb string) bool { return strings.HasSuffix(r.URL.Path, verb) })
	reads := r.Method == http.MethodGet || isQuery || r.URL.Query().Get("dry_run") == "true"
	return !reads && !strings.HasPrefix(r.URL.Path, "/v1/session")
}

// writeWatcher notes its call before the caller can see that it was accepted.
type writeWatcher struct {
	http.ResponseWriter
	seen *writes
	call string
	once sync.Once
}

func (w *writeWatcher) note(status int) {
	w.once.Do(func() {
		w.seen.mu.Lock()
		defer w.seen.mu.Unlock()
		if status < http.StatusBadRequest {
			w.seen.calls = append(w.seen.calls, w.call)
		}
	})
}

func (w *writeWatcher) WriteHeader(status int) {
	w.note(status)
	w.ResponseWriter.WriteHeader(status)
}

func (w *writeWatcher) Write(b []byte) (int, error) {
	w.note(http.StatusOK)
	return w.ResponseWriter.Write(b)
}

func (w *writeWatcher) Unwrap() http.ResponseWriter { return w.ResponseWriter }
