package api

import (
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/auth/access"
)

// caller is somebody of the matrix, by the token that says so.
type caller struct{ role, merchant, subject string }

func (c caller) token() string { return c.role + ":" + c.merchant + ":" + c.subject }

// callers are one of each role within merchant m1, and of each role that need not be
// in any.
var callers = []caller{
	{"platform", "", "market"},
	{"platform", "m1", "branch"},
	{"owner", "m1", "boss"},
	{"agent", "m1", "amy"}, // with every permission but approve
	{"agent", "m1", "ned"}, // with none
	{"agent", "m1", "who"}, // whom the merchant does not have
	{"auditor", "", "eve"},
	{"auditor", "m1", "bob"},
	{"viewer", "", "kim"},
	{"finance", "", "fay"},
	{"finance", "m1", "fred"},
	{"processor", "", "sandbox"},
	{"processor", "m1", "sandbox"},
}

// TestAuthorizationMatrix asks every route of the served document as everybody about
// the own merchant, another's and one that does not exist, on a server with a ledger.
// What must come is known from the document's x-roles and the path. A new route is in
// it by being in the document; one without an entry in the access table can't be
// made (access.Of), and one whose path has parts that the tests don't know fails in
// TestRoutesOf.
func TestAuthorizationMatrix(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.open()
	w.openAs("m2", "chief", "bo")
	w.want(w.send(asOwner, "POST", "/v1/merchants/m1/agents", types.Operator{ID: "ned", Phone: "+8613700137000"}), 200, nil)
	w.want(w.send(asPlatform, "PUT", "/v1/merchants/m1/order-uploads", types.OrderUploads{Allowed: true}), 200, nil)
	cells := map[int]int{}
	all := routesOf(w.served())
	for _, r := range all {
		body := r.body(t)
		for _, merchant := range []string{"m1", "m2", "m9"} {
			ask := func(token string) reply {
				return w.send(token, r.method, r.at(merchant), body, "Content-Type", r.contentType(), "Idempotency-Key", fmt.Sprintf("%s %s %x", r.id, merchant, token))
			}
			open := access.Of(r.id).Scope == access.Open
			for _, token := range []string{"", "nonsense"} {
				needsToken := !open || r.id == "metrics" // on a live ledger, as get-health does
				if got := ask(token).StatusCode; needsToken != (got == 401) {
					t.Errorf("%s with the token %q: %d", r.id, token, got)
				}
				cells[401]++
			}
			if open {
				continue
			}
			for _, c := range callers {
				got := ask(c.token())
				wanted := r.want(c, merchant)
				if problem := r.judge(got, c, merchant, wanted); problem != "" {
					t.Errorf("%s by %s about %s: %s: %d %.300s", r.id, c.token(), merchant, problem, got.StatusCode, got.body)
				}
				cells[wanted]++
				if got.StatusCode == http.StatusAccepted {
					w.finishJob(c.token(), r.at(merchant), got)
				}
			}
			if !strings.Contains(r.path, "{merchant}") {
				break
			}
		}
	}
	t.Logf("%d routes, cells by the answer that was wanted: %v", len(all), cells)
	if cells[401] < 300 || cells[404] < 500 || cells[403] < 200 || cells[200] < 200 {
		t.Errorf("too few cells: %v", cells)
	}
}

// finishJob waits for the job that a request to path has started. More callers may start one than a queue holds.
func (w *world) finishJob(token, path string, accepted reply) {
	w.t.Helper()
	var job struct{ ID string }
	w.want(accepted, http.StatusAccepted, &job)
	if !strings.HasSuffix(path, "/exports") {
		path = "/v1/jobs"
	}
	w.awaitJob(w.server, token, path+"/"+job.ID, nil)
}

// want is 200 where the table lets the caller through, whatever then comes of it.
func (r *operation) want(c caller, merchant string) int {
	about := strings.Contains(r.path, "{merchant}")
	switch {
	case about && c.merchant != "" && c.merchant != merchant:
		return http.StatusNotFound
	case !slices.Contains(r.roles, c.role):
		return http.StatusForbidden
	case !about && c.merchant != "" && access.Of(r.id).Scope == access.Whole:
		return http.StatusForbidden
	case c.merchant != "" && slices.Contains(access.Of(r.id).PlatformWide, domain.Role(c.role)):
		return http.StatusForbidden
	case about && merchant == "m9" && r.id != "put-merchant":
		return http.StatusNotFound // put-merchant makes it
	case r.permission != "" && c.role == "agent" && (c.subject != "amy" || r.permission == domain.PermissionApprove):
		return http.StatusForbidden
	}
	return http.StatusOK
}

// judge is what is wrong with an answer; "" for nothing.
func (r *operation) judge(got reply, c caller, merchant string, wanted int) string {
	var p types.Problem
	if got.StatusCode >= 400 {
		if err := json.Unmarshal(got.body, &p); err != nil || p.Status != got.StatusCode || p.Code == "" || p.RequestID == "" {
			return "not a whole problem"
		}
	}
	if got.StatusCode >= 500 {
		return "a fault"
	}
	switch {
	case wanted == http.StatusNotFound && merchant == "m9" && c.merchant == "":
		if got.StatusCode != 404 { // by the domain's own rule, or by ours
			return "a merchant that does not exist"
		}
	case wanted == http.StatusNotFound:
		// Not to be told from one that does not exist.
		if got.StatusCode != 404 || p.Code != "NOT_FOUND" || p.Detail != route.NoMerchant().Detail || p.Position != 0 || len(p.Failures) > 0 {
			return "another's merchant must be one that does not exist"
		}
	case wanted == http.StatusForbidden:
		if got.StatusCode != 403 {
			return "it must be forbidden"
		}
	case r.id == "batch-payouts" && c.role == "agent" && c.subject != "amy": // every row has an answer of its own
		if !strings.Contains(string(got.body), `"problem"`) {
			return "an agent without permissions did it"
		}
	case c.role == "agent" && c.subject != "amy" && access.Of(r.id).Command != "":
		// The domain refuses, and records that it did. An account's phone is its own.
		if got.StatusCode < 300 && !(r.id == "change-phone" && c.subject == "ned") {
			return "an agent without permissions did it"
		}
	case got.StatusCode == 401 || got.StatusCode == 403 || p.Code == "NOT_FOUND" && p.Detail == route.NoMerchant().Detail:
		if r.id == "rail-callback" || r.id == "step-up" {
			return ""
		}
		return "it must be allowed"
	}
	return ""
}
