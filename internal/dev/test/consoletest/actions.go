package consoletest

import (
	"context"
	"net/http"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/amends-ledger/amends/internal/console/shell"
)

// actionRow says why an action does the same in the console as at the other entrances. An action with neither
// field is one writing call at most, which watchWrites checks in every test of this package.
type actionRow struct {
	Page, Actions string // actions are separated by spaces
	PlayedBy      string // a row of the acceptance test TestEveryDefaultAtEveryEntrance
	independent   string // why its calls are steps that the other entrances offer as well
}

const (
	eachSelected = "one call for each selected item, which is complete by itself"
	inChunks     = "one call for each chunk of a file, by the importer that the CLI uses too"
)

// ActionRows has a row for each action of each page.
var ActionRows = []actionRow{
	{Page: "account", Actions: "password enrol confirm end"},
	{Page: "agent", Actions: "grant quota enable disable delete_quota phone remove invite limits"},
	{Page: "batch", Actions: "confirm resend"},
	{Page: "batch", Actions: "cancel", independent: eachSelected},
	{Page: "case", Actions: "reply attach receipt close_rest"},
	{Page: "case", Actions: "rest_elsewhere", independent: "records a payment elsewhere if an amount was entered, and closes the rest with the order's records; the record stands without that"},
	{Page: "case", Actions: "uphold dismiss", independent: "resolves the case, and approves the waiting resend that it showed; without the approval, that keeps waiting"},
	{Page: "case", Actions: "stranger", independent: "adds the complaint wrong_payee to the open case, and then does what uphold does"},
	{Page: "connect", Actions: "save remove"},
	{Page: "connect", Actions: "recovery_key", PlayedBy: "a backup asks for its recovery key"},
	{Page: "connections", Actions: "confirm_sms"},
	{Page: "elsewhere_upload", Actions: "preview"},
	{Page: "elsewhere_upload", Actions: "import undo", independent: inChunks},
	{Page: "exports", Actions: AnyAction},
	{Page: "finance", Actions: "break settle adjust reverse_entry pair accept assign explain book undo withdraw"},
	{Page: "finance", Actions: "close", independent: "one call for each merchant, if all are chosen"},
	{Page: "findings", Actions: "raise finding"},
	{Page: "golive", Actions: "go_live"},
	{Page: "health", Actions: "test_rails test_sms confirm_sms check_funds void_tests"},
	{Page: "marks", Actions: "mark unmark"},
	{Page: "merchant", Actions: "invite profile suspend reinstate owner own"},
	{Page: "merchant", Actions: "change_owner", PlayedBy: "a new owner ends the shop's keys"},
	{Page: "notifications", Actions: "test"},
	{Page: "order_edit", Actions: "save"},
	{Page: "order_upload", Actions: "preview allow forbid"},
	{Page: "order_upload", Actions: "import", independent: inChunks},
	{Page: "paid_elsewhere", Actions: "record withdraw"},
	{Page: "pay", Actions: "check not_received"},
	{Page: "pay", Actions: "ask", PlayedBy: "paying again keeps the case", independent: "attaches each photo to the payout, which stands without them"},
	{Page: "people", Actions: "invite renew reset remove"},
	{Page: "platform", Actions: "register", independent: "registers the merchant, and then invites its owner or takes that role; the merchant stands without that"},
	{Page: "policies", Actions: "check publish"},
	{Page: "policy", Actions: "limits reasons payee eligibility check publish"},
	{Page: "privacy", Actions: "find export erase"},
	{Page: "proof", Actions: "download reveal reveal_file"},
	{Page: "record", Actions: "confirm resend approve reject show revoke reissue dispute attach receipt paid failed returned reveal close_unpaid"},
	{Page: "record", Actions: "not_returned arrived paid_back not_received wrong_payee informed"},
	{Page: "record", Actions: "cancel", independent: "one call for each payout that shares the code"},
	{Page: "roles", Actions: "switch"},
	{Page: "service", Actions: "open suspend resume close"},
	{Page: "setup", Actions: "start", PlayedBy: "a shop opens with a cover"},
	{Page: "several", Actions: "judge ask"},
	{Page: "statement_upload", Actions: "preview"},
	{Page: "statement_upload", Actions: "import", independent: inChunks},
	{Page: "team", Actions: "exempt cover phone invite remove add_automated stop_agent"},
	{Page: "team", Actions: "add", PlayedBy: "a new agent pays within the suggested quota"},
	{Page: "todo", Actions: "finding approve reject cancel take_over"},
	{Page: "todo", Actions: "review approve_batch reject_batch close_unpaid", independent: eachSelected},
	{Page: "tokens", Actions: "issue revoke"},
	{Page: "wallet", Actions: "credit debit reverse owe clear"},
	{Page: "webhook", Actions: "test resume replay change rotate remove"},
	{Page: "webhooks", Actions: "add"},
}

// AnyAction stands for the form of a page that lists no actions.
const AnyAction = "*"

// RowsOf returns the rows of ActionRows that match.
func RowsOf(page, action string) []actionRow {
	return slices.DeleteFunc(slices.Clone(ActionRows), func(r actionRow) bool {
		return r.Page != page || r.Actions != AnyAction && !slices.Contains(strings.Fields(r.Actions), action)
	})
}

// writes are the writing calls that the API has accepted for one form.
type writes struct {
	mu    sync.Mutex
	calls []string
}

type writesKey struct{}

// watchWrites fails the test if a form makes more writing calls than its row admits.
func watchWrites(t testing.TB, c *shell.Console) {
	api := c.Options.API
	c.Options.API = http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if seen, ofForm := r.Context().Value(writesKey{}).(*writes); ofForm && isWriting(r) {
			w = &writeWatcher{ResponseWriter: w, seen: seen, call: r.Method + " " + r.URL.Path}
		}
		api.ServeHTTP(w, r)
	})
	for i, p := range c.Pages {
		if p.Post == nil {
			continue
		}
		c.Pages[i].Post = func(v *shell.Visit) (any, error) {
			seen := new(writes)
			v.Request = v.WithContext(context.WithValue(v.Context(), writesKey{}, seen))
			view, err := p.Post(v)
			seen.mu.Lock()
			defer seen.mu.Unlock()
			isOneCall := func(r actionRow) bool { return r.PlayedBy == "" && r.independent == "" }
			if len(seen.calls) > 1 && slices.ContainsFunc(RowsOf(p.Name, v.Action()), isOneCall) {
				t.Errorf("%s %s made the writing calls %q: move that below the API, or explain it in actionRows", p.Name, v.Action(), seen.calls)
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
