package access

import (
	"bytes"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/auth/identity"
)

// principals are one of each role in merchant m1, and of each role that need not be
// in any.
func principals() (all []identity.Principal) {
	for _, r := range anybody {
		all = append(all, identity.Principal{Subject: "s", Role: r, Merchant: "m1"})
		if r != domain.RoleOwner && r != domain.RoleAgent {
			all = append(all, identity.Principal{Subject: "s", Role: r})
		}
	}
	return all
}

func status(d *Denial) int {
	if d == nil {
		return http.StatusOK
	}
	return d.Status
}

// TestEveryCell asks for every operation as everybody about every merchant, and
// knows the answer from the role and the scope alone.
func TestEveryCell(t *testing.T) {
	cells := 0
	for _, e := range Entries() {
		for _, p := range principals() {
			for _, merchant := range []string{"", "m1", "m2", "M1"} {
				cells++
				want := http.StatusForbidden
				listed := slices.Contains(e.Roles, p.Role) && (p.Merchant == "" || !slices.Contains(e.PlatformWide, p.Role))
				switch e.Scope {
				case Open:
					want = http.StatusOK
				case Merchant:
					if merchant == "" || p.Merchant != "" && merchant != "m1" {
						want = http.StatusNotFound
					} else if listed {
						want = http.StatusOK
					}
				case Whole, Shared:
					if merchant != "" {
						want = http.StatusNotFound
					} else if listed && (e.Scope == Shared || p.Merchant == "") {
						want = http.StatusOK
					}
				default:
					t.Fatalf("%s has the scope %q", e.Operation, e.Scope)
				}
				if got := status(e.Decide(p, domain.Actor{}, merchant)); got != want {
					t.Errorf("%s by %s of %q about %q: %d, want %d", e.Operation, p.Role, p.Merchant, merchant, got, want)
				}
			}
		}
	}
	if cells < 60*8*4 {
		t.Errorf("only %d cells", cells)
	}
}

// ownersAlone are operations that no token opens: their callers have the ledger's folder.
var ownersAlone = []string{"record-access-change", "list-codes", "get-checkup", "make-copy", "create-backfill"}

// TestDefaultIsDeny: nobody gets anywhere by an entry that says nothing, nor by a
// principal who is nobody.
func TestDefaultIsDeny(t *testing.T) {
	for _, p := range principals() {
		for _, merchant := range []string{"", "m1"} {
			if (Entry{}).Decide(p, domain.Actor{}, merchant) == nil {
				t.Errorf("an empty entry lets %v in", p)
			}
		}
	}
	for _, e := range Entries() {
		for _, merchant := range []string{"", "m1"} {
			if e.Scope != Open && e.Decide(identity.Principal{}, domain.Actor{}, merchant) == nil {
				t.Errorf("%s lets nobody in", e.Operation)
			}
		}
		if e.Scope == Open && len(e.Roles) > 0 || e.Scope != Open && len(e.Roles) == 0 && !slices.Contains(ownersAlone, e.Operation) {
			t.Errorf("%s is %s and has the roles %v", e.Operation, e.Scope, e.Roles)
		}
		if e.SecondFactor && !slices.Contains(e.Roles, domain.RoleOwner) {
			t.Errorf("%s needs a second factor of an owner, who may not use it", e.Operation)
		}
		reads := e.Command == "" && e.Scope == Merchant && slices.Contains(e.Roles, domain.RoleAgent)
		if reads != (e.Permission != "" && e.Permission != domain.PermissionApprove) {
			t.Errorf("%s needs the permission %q of agents", e.Operation, e.Permission)
		}
	}
	var open []string
	for _, e := range Entries() {
		if e.Scope == Open {
			open = append(open, e.Operation)
		}
	}
	if got := strings.Join(open, " "); got != "healthz readyz get-sandbox metrics openapi docs verifier log-in check-invitation accept-invitation" {
		t.Errorf("open without a token: %s", got)
	}
	defer func() {
		if recover() == nil {
			t.Error("an operation without an entry is served")
		}
	}()
	Of("delete-everything")
}

func TestActingForOthers(t *testing.T) {
	boss, amy := domain.Actor{Role: domain.RoleOwner}, domain.Actor{Role: domain.RoleAgent, ID: "amy"}
	unbound := identity.Principal{Subject: "shop-front", Role: domain.RolePlatform}
	for _, tt := range []struct {
		operation string
		p         identity.Principal
		as        domain.Actor
		merchant  string
		want      int
	}{
		{"open-service", unbound, domain.Actor{}, "m1", 403},
		{"open-service", unbound, boss, "m1", 200},
		{"open-service", unbound, amy, "m1", 403},
		{"request-payout", unbound, amy, "m1", 200},
		{"request-payout", unbound, domain.Actor{Role: domain.RoleAgent}, "m1", 403},
		{"credit-wallet", unbound, boss, "m1", 403}, // what it could do itself
		{"raise-finding", unbound, domain.Actor{Role: domain.RoleAuditor, ID: "eve"}, "m1", 403},
		{"rail-callback", unbound, domain.Actor{Role: domain.RoleProcessor}, "", 403},
		{"list-merchants", unbound, boss, "", 403},
		{"get-policy", unbound, boss, "", 403},
		{"open-service", identity.Principal{Subject: "s", Role: domain.RolePlatform, Merchant: "m1"}, boss, "m1", 403},
		{"open-service", identity.Principal{Subject: "s", Role: domain.RolePlatform, Merchant: "m2"}, boss, "m1", 404},
		{"request-payout", identity.Principal{Subject: "boss", Role: domain.RoleOwner, Merchant: "m1"}, amy, "m1", 403},
		{"request-payout", identity.Principal{Subject: "amy", Role: domain.RoleAgent, Merchant: "m1"}, boss, "m1", 403},
		{"get-wallet", identity.Principal{Subject: "eve", Role: domain.RoleAuditor}, boss, "m1", 403},
	} {
		if got := status(Of(tt.operation).Decide(tt.p, tt.as, tt.merchant)); got != tt.want {
			t.Errorf("%s by %s as %s: %d, want %d", tt.operation, tt.p.Role, tt.as, got, tt.want)
		}
	}
}

func TestSecondFactorDue(t *testing.T) {
	now := time.Date(2026, 3, 2, 9, 0, 0, 0, time.UTC)
	exempt, suspend := Of("set-sms-exemption"), Of("suspend-service")
	for _, tt := range []struct {
		e    Entry
		role domain.Role
		at   time.Time
		want bool
	}{
		{exempt, domain.RoleOwner, time.Time{}, true},
		{exempt, domain.RoleOwner, now, false},
		{exempt, domain.RoleOwner, now.Add(-identity.StepUpTTL), false},
		{exempt, domain.RoleOwner, now.Add(-identity.StepUpTTL - identity.Leeway - 1), true},
		{exempt, domain.RoleOwner, now.Add(time.Hour), true},
		{exempt, domain.RolePlatform, time.Time{}, false},
		{suspend, domain.RoleOwner, time.Time{}, false},
	} {
		if got := tt.e.SecondFactorDue(identity.Principal{Role: tt.role, SecondFactorAt: tt.at}, now); got != tt.want {
			t.Errorf("%s by %s, proved at %v: %v", tt.e.Operation, tt.role, tt.at, got)
		}
	}
	if d := SecondFactorNeeded(); d.Status != 403 || d.Error() != CodeSecondFactorNeeded+": "+d.Why || notFound.Error() != CodeNotFound {
		t.Errorf("%v, %v", d, notFound)
	}
}

// TestStanding: what counts is the merchant's state now.
func TestStanding(t *testing.T) {
	amy := &domain.Account{ID: "amy", Permissions: []string{domain.PermissionView}}
	m := domain.NewMerchant("m1")
	view, export := Of("get-wallet"), Of("create-export")
	agent := domain.Actor{Role: domain.RoleAgent, ID: "amy"}
	if d := view.Standing(m, agent); status(d) != 404 {
		t.Errorf("a merchant that is not registered: %v", d)
	}
	m.Registered, m.Owner.ID, m.Agents = true, "boss", map[string]*domain.Account{"amy": amy}
	check := func(e Entry, a domain.Actor, want int) {
		t.Helper()
		if d := e.Standing(m, a); status(d) != want {
			t.Errorf("%s by %s: %v, want %d", e.Operation, a, d, want)
		}
	}
	check(view, agent, 200)
	check(export, agent, 403)
	check(view, domain.Actor{Role: domain.RoleAgent, ID: "bob"}, 403)
	check(view, domain.Actor{Role: domain.RoleOwner, ID: "boss"}, 200)
	check(view, domain.Actor{Role: domain.RoleOwner}, 200)
	check(view, domain.Actor{Role: domain.RoleOwner, ID: "former boss"}, 403)
	check(view, domain.Actor{Role: domain.RolePlatform, ID: "ops"}, 200)
	check(view, domain.Actor{Role: domain.RoleAuditor, ID: "eve"}, 200)
	amy.Permissions = []string{domain.PermissionView, domain.PermissionExport}
	check(export, agent, 200)
	amy.Permissions = nil
	check(view, agent, 403)
	amy.Permissions, amy.Removed = []string{domain.PermissionView}, true
	check(view, agent, 403)
}

// inDocs is the page of commands, whose roles a test of package docgen compares with
// the domain itself.
var inDocs = filepath.Join("..", "..", "..", "docs", "reference", "commands.md")

// without are commands that no operation gives, and why.
var without = map[string]string{
	"ReverseReturn":     "resolve-payout, with the outcome not_returned",
	"RecordArrival":     "resolve-payout, with the outcome arrived",
	"VoidPayout":        "going live and void-tests give it",
	"ReverseAdjustment": "adjust-wallet, with reverse",
	"WithdrawStatement": "decide-reconciliation, for each statement of a withdrawn file",
	"ExpirePayout":      "the clock gives it", "CheckRefunded": "put-order and put-orders give it", "CompareSMS": "the ledger gives it, after ConfirmSMS",
	"CountPhoneSend": "the SMS dispatcher gives it", "UncountPhoneSend": "the SMS dispatcher gives it", "RecordSMSSent": "the SMS dispatcher gives it", "RecordSMSFailed": "the SMS dispatcher gives it",
	"RecordSMSReceipt":  "a provider tells it, signed and without a token",
	"GoLive":            "a node gives it, when it has a real provider",
	"RecordOrderChange": "the routes that store orders give it",
	"RecordExport":      "the routes that send personal data in bulk give it", "RecordWebhook": "the routes that add, change and remove a webhook give it",
	"RecordAccess":  "the routes that change logins, tokens and second factors give it",
	"RemindPayout":  "the clock gives it",
	"RemindDispute": "the clock gives it", "RequestReceipt": "fetch-receipt gives it, unless a request is pending", "RecordNoReceipt": "the receipt fetcher gives it",
	"ClaimPayout": "the claim page gives it, for whoever has the link", "OpenClaimLink": "the claim page gives it",
	"SubmitPayout": "the payout dispatcher gives it", "RecordUnknown": "the payout dispatcher gives it", "RecordPayeeAsked": "the payout dispatcher gives it",
	"RecordRefused": "the payout dispatcher gives it", "RetryTransfer": "the payout dispatcher gives it",
	"RecordMismatch": "the payout dispatcher and rail-callback give it",
	"StartRecovery":  "a restore gives it", "EndRecovery": "the ledger gives it for resume-ledger",
	"AssignLostPayout": "the ledger gives it for book-lost-payout", "BookLostPayout": "the ledger gives it for book-lost-payout",
	"RenumberClaimLinks":  "the ledger gives it for resume-ledger",
	"CheckGap":            "the ledger gives it for resume-ledger",
	"RecordGap":           "the ledger gives it for resume-ledger",
	"CorrectTime":         "the ledger gives it after amends clock confirm",
	"OpenUnassignedBreak": "the ledger gives it for open-unassigned-break", "CloseUnassignedBreak": "the ledger gives it for close-unassigned-break",
	"RecordFailed": "resolve-payout and rail-callback give it too", "RecordReturned": "resolve-payout and rail-callback give it too",
}

// narrower are operations that fewer roles may use than the domain lets give the
// command, and why.
var narrower = map[string]string{
	"show-claim-link platform": "get-claim-link gives it for a person of the platform",
	"reveal-evidence owner":    "evidence also has the payee's account, which an owner may not see",
	"rail-callback platform":   "a platform has no rail of its own: it resolves by hand",
	"resolve-payout processor": "a rail tells by rail-callback, where what it says is compared",
}

// TestTableFollowsDomain: nobody may use an operation whose command the domain would
// refuse them for their role, and nobody whom the domain lets is kept out by mistake.
func TestTableFollowsDomain(t *testing.T) {
	page, err := os.ReadFile(inDocs)
	if err != nil {
		t.Fatal(err)
	}
	rows := regexp.MustCompile(`(?m)^\| \[(\w+)\]\(#\w+\) \| ([\w, ]+) \|`).FindAllStringSubmatch(string(page), -1)
	if len(rows) < 40 {
		t.Fatalf("%d commands in %s", len(rows), inDocs)
	}
	who := map[string][]string{}
	for _, row := range rows {
		who[row[1]] = strings.Split(row[2], ", ")
	}
	given := map[string]bool{}
	for _, e := range Entries() {
		if e.Command == "" {
			continue
		}
		given[e.Command] = true
		if who[e.Command] == nil {
			t.Errorf("%s gives %s, which is no command", e.Operation, e.Command)
		}
		for _, r := range anybody {
			table, domain := slices.Contains(e.Roles, r), slices.Contains(who[e.Command], string(r))
			if table && !domain || domain && !table && narrower[fmt.Sprint(e.Operation, " ", r)] == "" {
				t.Errorf("%s by %s: %v in the table, %s by the domain: %v", e.Operation, r, table, e.Command, domain)
			}
		}
	}
	for command := range who {
		if given[command] == (without[command] != "") {
			t.Errorf("%s: given by an operation: %v, named as one that none gives: %q", command, given[command], without[command])
		}
	}
}

// TestPage: the page in the docs is the table.
func TestPage(t *testing.T) {
	name := filepath.Join("..", "..", "..", "docs", "reference", "authorization.md")
	want := Page()
	if os.Getenv("AMENDS_UPDATE") != "" {
		if err := os.WriteFile(name, want, 0o644); err != nil {
			t.Fatal(err)
		}
	}
	got, err := os.ReadFile(name)
	if err != nil || !bytes.Equal(got, want) {
		t.Errorf("%s is not the table (%v): AMENDS_UPDATE=1 go test ./internal/auth/access -run Page", name, err)
	}
	if n := strings.Count(string(want), "\n| `"); n != len(Entries()) {
		t.Errorf("%d rows for %d entries", n, len(Entries()))
	}
}
