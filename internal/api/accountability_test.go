package api

import (
	"context"
	"encoding/base32"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/auth/access"
	"github.com/amends-ledger/amends/internal/auth/identity"
	"github.com/amends-ledger/amends/internal/auth/totp"
	"github.com/amends-ledger/amends/internal/clock/clocktest"
	"github.com/amends-ledger/amends/ledger"
)

// decidesNothing says why a write route cannot change who is paid, how much, or who may decide it.
var decidesNothing = map[string][]string{
	"it only reads or tests": {
		"check-payout", "compare-orders", "ask-what-if", "find-person", "check-invitation", "check-funds", "verify-projection",
		"test-rails", "test-webhook", "test-sms-provider", "test-notification-channel",
	},
	"it uses access that the caller already has":      {"log-in", "end-session", "switch-role", "step-up", "create-panel-link"},
	"it maintains derived data or copies":             {"rebuild-projection", "stop-job", "create-export", "make-copy", "export-person", "fetch-receipt"},
	"it changes who is notified":                      {"add-webhook", "change-webhook", "remove-webhook", "renew-webhook", "replay-webhook", "put-order-schedule"},
	"a stored file counts only once it is imported":   {"store-statement-chunk", "store-statement-file"},
	"it seals days that are over, as the clock would": {"seal-statements"},
	"it concerns personal data, not money":            {"erase-person", "reveal-personal-data", "reveal-evidence"},
	"it acts on the demo rail, which moves no money":  {"settle-at-rail", "order-rail-fault", "clear-rail-faults"},
	"it simulates history, which no rail pays":        {"create-backfill"},
	"the rail decides, and its answer is recorded":    {"cancel-at-rail"},
}

// decides has the routes that must name the person, with the state that each needs. A route with a
// domain command in the access table is always tested, by default after its entry in repeatCases.
var decides = map[string]func(*world, *exampleRequest){
	"invite-member":          withAccount,
	"invite-platform-member": withAccount,
	"approve-payout":         asSupervisor,
	"reject-payout":          asSupervisor,
	"save-connection":        asVerifiedAdministrator,
	"remove-connection":      asVerifiedAdministrator,
	"go-live": func(w *world, q *exampleRequest) {
		q.token, q.body = w.administrator(), types.AdministratorProof{Password: testPassword}
	},
	"download-recovery-key": func(w *world, q *exampleRequest) {
		q.token, q.body = w.administrator(), types.AdministratorProof{Password: testPassword}
	},
	"void-tests":           nil,
	"issue-token":          nil,
	"record-access-change": nil,
	"enrol-second-factor":  nil,
	"batch-paid-elsewhere": func(w *world, q *exampleRequest) {
		w.newPayout("o1", "5.00")
		q.body = types.PaidElsewhereBatch{Rows: []types.PaidElsewhereRow{{OrderNo: "o1", PaidElsewhereRequest: types.PaidElsewhereRequest{Money: cny("1.00"), External: "p1"}}}}
	},
	"put-orders": func(w *world, _ *exampleRequest) {
		w.must(asPlatform, "PUT", m1+"/order-uploads", node{"allowed": true})
	},
	"resolve-dispute": func(w *world, q *exampleRequest) {
		repeatCases["resolve-dispute"](w, q)
		q.fields["reason"] = "checked with the bank"
	},
	"put-order": nil,
	"accept-invitation": func(w *world, q *exampleRequest) {
		q.body = types.InvitationAccept{Code: w.invitation(asOwner, "agent", "amy"), Name: "amy", Password: testPassword}
	},
	"change-password": func(w *world, q *exampleRequest) {
		q.token = w.tokenIn(w.accept(w.invitation(asOwner, "agent", "amy"), "amy"))
		q.body = types.PasswordChange{Password: testPassword, NewPassword: "another long phrase"}
	},
	"reset-password": func(w *world, q *exampleRequest) {
		w.accept(w.invitation(asOwner, "agent", "amy"), "amy")
		q.values["user"] = "amy"
	},
	"assume-ownership": func(w *world, q *exampleRequest) {
		var link types.Invitation
		w.want(w.must(asPlatform, "POST", "/v1/members", types.MemberInvite{Role: "platform", Account: "admin"}), 201, &link)
		q.token = w.tokenIn(w.accept(link.Code, "admin"))
	},
	"remove-member": func(w *world, _ *exampleRequest) { w.invitation(asOwner, "finance", "accounting") },
	"remove-platform-member": func(_ *world, q *exampleRequest) {
		q.other("invite-platform-member").with(node{"account": "accounting"}).do()
	},
	"revoke-token": func(w *world, q *exampleRequest) {
		w.issue("agent", "amy")
		q.values["token"] = w.accessChanges()[0].ID
	},
	"confirm-second-factor": func(w *world, q *exampleRequest) {
		var enrolment types.SecondFactorEnrolment
		w.want(w.must(asOwner, "POST", m1+"/second-factor", nil), 201, &enrolment)
		secret, _ := base32.StdEncoding.DecodeString(enrolment.Secret)
		q.fields["code"] = totp.Code(secret, clocktest.Now())
	},
	"remove-second-factor": func(_ *world, q *exampleRequest) { q.other("enrol-second-factor").do() },
	"show-claim-link":      func(w *world, q *exampleRequest) { q.values["payout"] = w.unclaimed(true) },
	"book-lost-payout": func(_ *world, q *exampleRequest) {
		q.body = types.LostPayout{Money: cny("5.00"), Rail: "sandbox", Evidence: "statement"}
	},
	"open-unassigned-break": func(_ *world, q *exampleRequest) { q.body = unassigned },
	"close-unassigned-break": func(w *world, q *exampleRequest) {
		w.must(asPlatform, "POST", q.other("open-unassigned-break").route.path, unassigned)
		open, err := w.ledger.UnassignedBreaks(w.t.Context())
		if err != nil {
			w.t.Fatal(err)
		}
		q.values["break"] = open[0].Break
	},
	"resume-ledger": func(w *world, _ *exampleRequest) {
		start := ledger.Request{Key: "recover", Actor: domain.Actor{Role: domain.RolePlatform}, Command: domain.StartRecovery{Since: clocktest.Now().Add(-time.Hour)}}
		if _, err := w.ledger.Do(w.t.Context(), start); err != nil {
			w.t.Fatal(err)
		}
	},
}

// onlyCallers replaces the roles of a route, and the operator.
var onlyCallers = map[string][]string{
	"accept-invitation":     {domain.PersonLogin},
	"change-password":       {domain.PersonLogin},
	"assume-ownership":      {domain.PersonLogin},
	"save-connection":       {domain.PersonLogin},
	"remove-connection":     {domain.PersonLogin},
	"download-recovery-key": {domain.PersonLogin},
	"go-live":               {domain.PersonLogin},
	"rail-callback":         {"processor::sandbox"},
	// A platform's token is the trusted feed of orders, which is recorded only where it changes an account.
	"put-order":  {domain.PersonOperator},
	"put-orders": {asOwner, domain.PersonOperator},
}

func asSupervisor(w *world, q *exampleRequest) {
	repeatCases["approve-payout"](w, q)
	w.must(asOwner, "PATCH", m1+"/agents/amy", node{"permissions": []string{"view", "initiate", "export", "approve"}})
}

func withAccount(_ *world, q *exampleRequest) { q.fields["account"] = "accounting" }

var unassigned = types.UnassignedBreak{Rail: "sandbox", Line: statementOf("UNKNOWN1").Lines[0]}

// namedTokens gives each plain token a person, as the real verifier does.
type namedTokens struct{ Tokens }

func (t namedTokens) Verify(ctx context.Context, token string) (identity.Principal, error) {
	p, err := t.Tokens.Verify(ctx, token)
	if p.Person == "" {
		p.Person = domain.PersonToken + token
	}
	return p, err
}

// TestEveryDecisionNamesItsPerson sends each deciding route as each of its roles, and as the operator,
// which is how the CLI's commands reach the ledger.
func TestEveryDecisionNamesItsPerson(t *testing.T) {
	t.Parallel()
	routes, exempt := routesOf(newWorld(t).served()), map[string]bool{}
	for _, ids := range decidesNothing {
		for _, id := range ids {
			exempt[access.Of(id).Operation] = true // it panics for an unknown one
		}
	}
	for _, r := range routes {
		entry := access.Of(r.id)
		if r.method == http.MethodGet || exempt[r.id] {
			continue
		}
		if _, listed := decides[r.id]; !listed && entry.Command == "" {
			t.Errorf("add %s to decides or to decidesNothing", r.id)
			continue
		}
		callers := slices.DeleteFunc(slices.Clone(exampleCallers), func(token string) bool {
			role, _, _ := strings.Cut(token, ":")
			return !slices.Contains(entry.Roles, domain.Role(role))
		})
		if callers = append(callers, domain.PersonOperator); onlyCallers[r.id] != nil {
			callers = onlyCallers[r.id]
		}
		if testing.Short() { // each case has a ledger of its own
			if callers = callers[:1]; entry.Command != "" {
				continue
			}
		}
		for _, caller := range callers {
			t.Run(r.id+"/"+caller, func(t *testing.T) {
				t.Parallel()
				checkNamesPerson(t, routes, r.id, caller)
			})
		}
	}
}

func checkNamesPerson(t *testing.T, routes []operation, id, caller string) {
	w := newWorldWith(t, func(o *Options) {
		lazyRoutes(o)
		o.Tokens, o.Upkeep.Connections = namedTokens{o.Tokens}, recordedConnections{}
	})
	w.open()
	q := w.example(routes, id)
	if prepare := decides[id]; prepare != nil {
		prepare(w, q)
	} else if prepare := repeatCases[id]; prepare != nil {
		prepare(w, q)
	}
	person := caller
	switch caller {
	case domain.PersonLogin: // the preparation chose the token
	case domain.PersonOperator:
		defer w.serveOperator(q.token)()
	default:
		q.token, person = caller, domain.PersonToken+caller
	}
	before := w.tail()
	got := q.send("decision")
	// A refusal counts too: the domain may deny one of a route's roles what the example asks for.
	if events := w.metaSince(before); !slices.ContainsFunc(events, func(m domain.Meta) bool { return strings.HasPrefix(m.Person, person) }) {
		t.Errorf("no event names %s: status %d, %s\nevents: %+v", person, got.StatusCode, got.body, events)
	}
}

// serveOperator sends further requests as the operator, acting as the account of a plain token.
func (w *world) serveOperator(token string) (restore func()) {
	public := w.http
	w.http = httptest.NewServer(http.HandlerFunc(func(out http.ResponseWriter, r *http.Request) {
		if parts := strings.Split(token, ":"); len(parts) == 3 && parts[0] != string(domain.RolePlatform) {
			r.Header.Set(route.ActorHeader, parts[0]+"/"+parts[2])
		}
		w.server.Owned().ServeHTTP(out, r)
	}))
	return func() {
		w.http.Close()
		w.http = public
	}
}
