package api

import (
	"context"
	"encoding/base32"
	"io"
	"net/http/httptest"
	"reflect"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/auth/identity"
	"github.com/amends-ledger/amends/internal/auth/panel"
	"github.com/amends-ledger/amends/internal/auth/totp"
	"github.com/amends-ledger/amends/internal/clock/clocktest"
	"github.com/amends-ledger/amends/internal/dev/test/idp"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
)

// keptBecause explains the cells of outlasting other than E (ended, at least while the stop lasts)
// and L (works, and is listed).
var keptBecause = map[string]string{
	".": "it is somebody else's",
	"r": "the stop ends paying, which the domain checks on each request, and leaves reading",
	"p": "the person stays, and only a secret is replaced",
	"s": "it now opens only the login's second role, which is listed",
	"f": "it grants nothing alone, and an invitation must not get around it",
	"i": "the identity provider says who has the role, so the person must be removed there too",
}

// outlasting has a row for each kind of credential and subscription, and a column for each of stops.
// from names the operations that create it, and its kind in types.Remaining.
var outlasting = []struct{ cells, name, from string }{
	{"E r r r . . . . . . . r r r . . . .", "agent's session", "accept-invitation"},
	{"E r r r . . . . . . L r r r . . . E", "agent's token", "issue-token"},
	{"E r r r . . . . E E . r r r . . E E", "agent's panel", "create-panel-link"},
	{". . . . E E E E E . . r r r E . E E", "owner's session", "log-in switch-role step-up"},
	{". . . . E E p E E . L r r r E . E E", "owner's token", ""},
	{". . . . E E E E E . . r r r E . E E", "owner's invitation", "invite-member check-invitation"},
	{". . . . E E p E E E . r r r E . E E", "relayed invitation", ""},
	{". . . . s s E E E . E r r r E . E E", "owner's reset link", "reset-password"},
	{". . . . E E E E E . . r r r E . E E", "owner's open feed", ""},
	{". . . . E E p p E . . r r E E . E E", "seen claim link", "show-claim-link"},
	{". . . . E f p p E . . r r r p . E E", "second factor", "enrol-second-factor"},
	{". . . . L L p E E . . r r r p . E E", "owner's phone", "phone"},
	{". . . . L L p p E . . r r r p . E E", "second role", "role"},
	{". . . . L L p p E . . r r r p . E E", "automated agent", "add-automated-agent automated_agent"},
	{". . . . L L p p E . . r r r p . E E", "owner's webhook", "add-webhook renew-webhook replay-webhook webhook"},
	{". . . . L L . . E E L r r r . . E E", "shop's key", "token"},
	{". . . . L L . . L L . r r r . . L L", "key's webhook", ""},
	{". . . . L L . . L . L r r r . . L L", "shop's chat", "connection"},
	{". . . . L L . . E . L r r r . . E E", "only shop's key for all merchants", ""},
	{". . . . L L . . L . L . . . . E L E", "backend's key", ""},
	{". . . . . . . . . . L . . . . . . L", "platform's webhook", ""},
	{". . . . . . . . . . E . . . . . . E", "administrator's invitation", "invite-platform-member"},
	{". . . . . . . . . . L . . . . . . L", "recovery key", "download-recovery-key recovery_key"},
	{". . . . . . . . . . E . . . . . . E", "administrator's NATS subscription", ""},
	{". . . . L L . . L . L . . . . E L E", "backend's NATS subscription", ""},
	{"E E E E . . . . . . . E E E . . . .", "agent's SMS code", ""},
	{". . . . L L p E E . . E E E p . E E", "owner's SMS code", ""},
	{"E E E E . . . . . . . E E E . . . .", "agent's cover", ""},
	{". . . . E E E E E . . E E E E . E E", "owner's cover", ""},
	{"E r r r . . . . . . . r r r . . . .", "agent's token from a provider", ""},
	{". . . . E E p E E . . r r r E . E E", "owner's token from a provider", ""},
	{"E E r r . . . . . . . r r r . . . .", "agent's account at a provider", ""},
	{". . . . i i p p E . . r r r p . E E", "owner's account at a provider", ""},
}

// stops return what they report as remaining.
var stops = []struct {
	name string
	do   func(*staffedShop) string
}{
	{"remove agent", stopBy("DELETE", "/agents/amy", nil)},
	{"revoke permissions", stopBy("PATCH", "/agents/amy", `{"permissions":[]}`)},
	{"disable quota", stopBy("POST", "/quotas/amy:disable", nil)},
	{"delete quota", stopBy("DELETE", "/quotas/amy", nil)},
	{"remove role", func(s *staffedShop) string { return s.remove(m1+"/members", "owner/boss") }},
	{"invite successor", func(s *staffedShop) string {
		var link types.Invitation
		s.want(s.send(asPlatform, "POST", m1+"/members", types.MemberInvite{Role: "owner"}), 201, &link)
		s.tokensAre(200, s.tokenIn(s.accept(link.Code, "buyer")))
		return strings.Join(*link.Notes, "\n")
	}},
	{"reset password", func(s *staffedShop) string { s.tokenIn(s.accept(s.reset, "boss")); return "" }},
	{"change phone", stopBy("PUT", "/phone", `{"phone":"+8613700137000"}`)},
	{"change owner", func(s *staffedShop) string { return s.notes("PUT", "/owner", `{"id":"li","phone":"+8613700137000"}`) }},
	{"revoke key", func(s *staffedShop) string { return s.remove("/v1/tokens", s.shopKey) }},
	{"remove administrator", func(s *staffedShop) string { return s.remove("/v1/members", "platform/admin") }},
	{"suspend service", stopBy("POST", "/service:suspend", nil)},
	{"suspend merchant", func(s *staffedShop) string { return s.notes("POST", "/suspension", nil) }},
	{"close service", stopBy("DELETE", "/service", nil)},
	{"revoke subject", func(s *staffedShop) string { // as amends token revoke does
		if err := s.ring.RevokeAll(s.t.Context(), "boss", "m1"); err != nil {
			s.t.Fatal(err)
		}
		defer s.serveOperator(asPlatform)()
		s.want(s.send("", "POST", "/v1/access-changes", types.AccessRecord{Action: "all_tokens_revoked", Merchant: "m1", Account: "boss"}), 204, nil)
		return ""
	}},
	{"revoke backend's key", func(s *staffedShop) string { return s.remove("/v1/tokens", s.held["backend's key"].mention) }},
	{"hand over", func(s *staffedShop) string { return s.handOver(types.HandOverShop) }},
	{foundersStop, func(s *staffedShop) string { return s.handOver(types.HandOverLedger) }},
}

const successorColumn = 5

// foundersStop is made in a shop whose owner is the administrator.
const foundersStop = "founder hands over"

// handOver takes the steps of the console's Change the owner.
func (s *staffedShop) handOver(scope string) string {
	var link types.Invitation
	s.must(s.admin, "PUT", m1+"/owner", types.Operator{ID: "li", Phone: "+8613700137000"})
	if scope == types.HandOverLedger { // the first link is lost, and a plain one would leave the founder in place
		s.want(s.send(s.admin, "POST", m1+"/members", types.MemberInvite{Role: "owner", HandOver: scope}), 201, nil)
		s.want(s.send(s.admin, "DELETE", m1+"/members/owner/li", nil), 204, nil)
		s.refusedWith(s.send(s.admin, "POST", m1+"/members", types.MemberInvite{Role: "owner"}), 409, "HAND_OVER_PENDING")
	}
	s.want(s.send(s.admin, "POST", m1+"/members", types.MemberInvite{Role: "owner", HandOver: scope}), 201, &link)
	s.tokensAre(200, s.tokenIn(s.accept(link.Code, "buyer")))
	return strings.Join(*link.Notes, "\n")
}

func stopBy(method, path string, body any) func(*staffedShop) string {
	return func(s *staffedShop) string { return s.notes(method, path, body, "Amends-Actor", "owner") }
}

// staffedShop has one of everything in outlasting.
type staffedShop struct {
	*world
	held           map[string]heldThing
	reset, shopKey string
	admin          string // token
	ring           *identity.Ring
	provider       *idp.Provider
}

type heldThing struct {
	mention string // by which a note names it
	works   func() bool
}

func (s *staffedShop) notes(method, path string, body any, headers ...string) string {
	var changed types.Changed
	s.want(s.send(asPlatform, method, m1+path, body, headers...), 200, &changed)
	return strings.Join(changed.Notes, "\n")
}

func (s *staffedShop) remove(list, who string) (notes string) {
	var before, after struct{ Remaining []types.Remaining }
	s.want(s.send(asPlatform, "GET", list+"?leaving="+who, nil), 200, &before)
	s.want(s.send(asPlatform, "DELETE", list+"/"+who, nil), 204, nil)
	s.want(s.send(asPlatform, "GET", list+"?leaving="+who, nil), 200, &after)
	if !slices.Equal(before.Remaining, after.Remaining) {
		s.t.Errorf("announced %v, and %v remains", before, after)
	}
	for _, r := range after.Remaining {
		notes += r.Note + "\n"
	}
	return notes
}

type shopsChat struct{ recordedConnections }

func (shopsChat) List(context.Context) (types.Connections, error) {
	return types.Connections{Connections: []types.Connection{{ConnectionSettings: types.ConnectionSettings{Kind: "wecom", Merchants: []string{"m1"}}}}}, nil
}

// through sends the following requests to one node.
func (s *staffedShop) through(node *Server) {
	s.http.Close()
	s.http = httptest.NewServer(node)
}

func (s *staffedShop) holdToken(name, mention, token string) string {
	s.held[name] = heldThing{mention, func() bool { return s.send(token, "GET", "/v1/caller", nil).StatusCode != 401 }}
	return token
}

func (s *staffedShop) holdLink(name string, created reply) string {
	var link types.Invitation
	s.want(created, 201, &link)
	s.held[name] = heldThing{link.Code, func() bool {
		return s.send("", "POST", "/v1/invitations:check", map[string]string{"code": link.Code}).StatusCode == 200
	}}
	return link.Code
}

// holdFeed keeps a connection to the second node.
func (s *staffedShop) holdFeed(t *testing.T, token string) {
	first := s.http
	defer func() { s.http = first }()
	s.http = httptest.NewServer(s.servers[1])
	t.Cleanup(s.http.Close)
	feed := s.follow(t, "Authorization", "Bearer "+token)
	var ended atomic.Bool
	go func() {
		_, _ = io.Copy(io.Discard, feed)
		ended.Store(true)
	}()
	s.held["owner's open feed"] = heldThing{"/events", func() bool {
		s.notes("PATCH", "", map[string]string{"name": "Tea " + s.tail()}) // an idle feed checks its token only at the next ping
		return !ended.Load()
	}}
}

func (s *staffedShop) shows(path, text string, headers ...string) func() bool {
	return func() bool {
		return strings.Contains(string(s.want(s.send(asPlatform, "GET", path, nil, headers...), 200, nil).body), text)
	}
}

// newStaffedShop takes the login of the administrator. The owner's is boss.
func newStaffedShop(t *testing.T, administrator string) *staffedShop {
	const desk = "https://desk.shop.example"
	s := &staffedShop{held: map[string]heldThing{}, provider: idp.New(t, map[string]any{"amends_merchant": "m1"})}
	s.world = openWorld(t, true, func(o *Options) {
		o.Brief, o.Upkeep.Connections, o.PanelOrigins = true, shopsChat{}, []string{desk}
		s.trustProvider(t, o)
	})
	s.through(s.servers[0])
	s.open()
	s.order("o1")
	var first, deputy types.Invitation
	s.want(s.must(asPlatform, "POST", "/v1/members", types.MemberInvite{Role: "platform", Account: "admin"}), 201, &first)
	admin := s.tokenIn(s.accept(first.Code, administrator))
	s.admin = admin
	s.want(s.send(admin, "POST", "/v1/members", types.MemberInvite{Role: "platform", Account: "deputy"}), 201, &deputy)
	s.tokenIn(s.accept(deputy.Code, "deputy"))
	issue := func(name, role, merchant, account, can string) (token types.AccessToken) {
		s.want(s.send(admin, "POST", "/v1/tokens", types.AccessTokenIssue{Role: role, Merchant: merchant, Account: account, Abilities: can}), 201, &token)
		s.holdToken(name, token.ID, token.Token)
		return token
	}
	issue("agent's token", "agent", "m1", "amy", "")
	issue("owner's token", "owner", "m1", "boss", "")
	s.holdSubscriptions(t, admin, issue("backend's key", "platform", "", "backend", "manage-merchants,request-payouts,read-events"))
	issue("only shop's key for all merchants", "platform", "", "site", "write-orders,request-payouts")
	key := issue("shop's key", "platform", "m1", "shop", "manage-merchants,manage-webhooks,request-payouts")
	s.shopKey = key.ID
	amy := s.holdToken("agent's session", "agent/amy.", s.tokenIn(s.accept(s.invitation(admin, "agent", "amy"), "amy")))
	boss := s.holdToken("owner's session", "owner/boss.", s.tokenIn(s.accept(s.invitation(admin, "owner", ""), "boss")))
	s.tokenIn(s.accept(s.invitation(boss, "finance", "books"), "boss"))
	s.held["second role"] = heldThing{"finance/books", func() bool { return s.logIn("boss").StatusCode == 201 }}

	s.notes("POST", "/agents", types.Operator{ID: "dan", Phone: "+8613900139002"}, "Amends-Actor", "owner")
	s.holdLink("relayed invitation", s.send(key.Token, "POST", m1+"/members", types.MemberInvite{Role: "agent", Account: "dan"}, "Amends-Actor", "owner"))
	s.holdLink("owner's invitation", s.send(boss, "POST", m1+"/members", types.MemberInvite{Role: "finance", Account: "fred"}))
	s.holdLink("administrator's invitation", s.send(admin, "POST", "/v1/members", types.MemberInvite{Role: "auditor", Account: "eve"}))
	s.reset = s.holdLink("owner's reset link", s.send(admin, "POST", "/v1/users/boss/reset", nil))

	s.holdFeed(t, boss)
	no := s.unclaimed(true)
	s.want(s.send(boss, "POST", m1+"/payouts/"+no+":show-link", nil, "Idempotency-Key", "show"), 200, nil)
	s.held["seen claim link"] = heldThing{no, func() bool {
		return strings.Contains(string(s.send(asPlatform, "GET", m1+"/payouts/"+no+"/claim-link", nil).body), testClaimURL("m1", no, 1))
	}}
	s.allowCovers()
	s.holdCodeAndCover("agent", "amy", amy, "code of amy")
	s.holdCodeAndCover("owner", "boss", boss, "--phone")
	s.holdProviderAccount("agent", "amy")
	s.holdProviderAccount("owner", "boss")
	var bot types.AutomatedAgentKey
	s.want(s.send(boss, "POST", m1+"/automated-agents", types.AutomatedAgent{ID: "bot", Quota: types.QuotaPut{DailyAmount: new(cny("50.00"))}}), 201, &bot)
	s.holdToken("automated agent", "agent rm bot", bot.Key)
	for _, h := range []struct{ name, by, at string }{{"owner's webhook", boss, m1}, {"key's webhook", key.Token, m1}, {"platform's webhook", admin, "/v1/merchants/-"}} {
		var hook types.Webhook
		s.want(s.send(h.by, "POST", h.at+"/webhooks", types.WebhookPut{Address: "https://hooks.example/" + h.name[:3]}), 201, &hook)
		s.held[h.name] = heldThing{hook.ID, s.shows(h.at+"/webhooks", hook.ID)}
	}
	var link types.PanelLink
	s.want(s.send(key.Token, "POST", m1+"/panel-links", types.PanelLinkRequest{OrderNo: "o1", Origin: desk}, "Amends-Actor", "agent/amy"), 201, &link)
	opened, _ := panel.ParseCredential(link.URL[strings.LastIndexAny(link.URL, "#=")+1:] + "." + strings.Repeat("b", 32))
	s.held["agent's panel"] = heldThing{link.URL, func() bool { return s.servers[1].logins.VerifyPanel(t.Context(), opened) == nil }}
	var about types.Merchant
	s.want(s.send(asPlatform, "GET", m1, nil), 200, &about)
	s.held["owner's phone"] = heldThing{"--phone", s.shows(m1, about.OwnerPhone)}
	s.held["shop's chat"] = heldThing{"WeCom message push", s.shows("/v1/connections", "wecom")}
	s.want(s.send(admin, "POST", "/v1/recovery-key", types.AdministratorProof{Password: testPassword}), 200, nil)
	s.held["recovery key"] = heldThing{"recovery key", func() bool { return true }} // a file, which nothing can end

	var enrolment types.SecondFactorEnrolment
	s.want(s.send(boss, "POST", m1+"/second-factor", types.SecondFactorEnrol{Verification: &types.Verification{Password: testPassword}}), 201, &enrolment)
	secret, _ := base32.StdEncoding.WithPadding(base32.NoPadding).DecodeString(enrolment.Secret)
	s.want(s.send(boss, "POST", m1+"/second-factor:confirm", types.SecondFactorCode{Code: totp.Code(secret, clocktest.Now())}), 200, nil)
	s.held["second factor"] = heldThing{enrolment.Secret, func() bool {
		state, _ := s.options.Factors.State(t.Context(), totp.Account{Merchant: "m1", Owner: "boss"})
		return state.Enrolled
	}}
	return s
}

// The stop is made on one node, and its effect is seen on another.
func TestEveryStopAgainstEveryCredential(t *testing.T) {
	t.Parallel()
	for column, stop := range stops {
		t.Run(stop.name, func(t *testing.T) {
			t.Parallel()
			administrator := "admin"
			if stop.name == foundersStop {
				administrator = "boss"
			}
			s := newStaffedShop(t, administrator)
			s.through(s.servers[1])
			for _, row := range outlasting {
				poll.Until(t, row.name+" to work", s.held[row.name].works)
			}
			s.through(s.servers[0])
			notes := stop.do(s)
			s.through(s.servers[1])
			for _, row := range outlasting {
				if strings.Fields(row.cells)[column] == "E" {
					poll.Until(t, row.name+" to end", func() bool { return !s.held[row.name].works() })
				}
			}
			for _, row := range outlasting {
				cell, thing := strings.Fields(row.cells)[column], s.held[row.name]
				if works, listed := thing.works(), strings.Contains(notes, thing.mention); works != (cell != "E") || listed != (cell == "L") {
					t.Errorf("%s: works %t, listed %t, want %s %s\n%s", row.name, works, listed, cell, keptBecause[cell], notes)
				}
			}
		})
	}
}

// The form suggests the former owner's login name.
func TestSuccessorUnderTheSameName(t *testing.T) {
	t.Parallel()
	s := newStaffedShop(t, "admin")
	s.must(asPlatform, "DELETE", m1+"/members/finance/books", nil) // a second role would need the old password; the seen claim link ends with it
	s.tokensAre(200, s.tokenIn(s.accept(s.invitation(asPlatform, "owner", ""), "boss")))
	s.through(s.servers[1])
	for _, row := range outlasting {
		if strings.Fields(row.cells)[successorColumn] == "E" {
			poll.Until(t, row.name+" to end", func() bool { return !s.held[row.name].works() })
		}
	}
}

func TestEveryCredentialHasItsCells(t *testing.T) {
	t.Parallel()
	covered := []string{"unknown", "order-rail-fault", "create-export"} // their code and URL grant nothing
	for _, row := range outlasting {
		covered = append(covered, strings.Fields(row.from)...)
		unexplained := func(cell string) bool { return cell != "E" && cell != "L" && keptBecause[cell] == "" }
		if cells := strings.Fields(row.cells); len(cells) != len(stops) || slices.ContainsFunc(cells, unexplained) {
			t.Errorf("%s lacks a cell or its reason", row.name)
		}
	}
	kind, _ := reflect.TypeFor[types.Remaining]().FieldByName("Kind")
	needed := strings.Split(kind.Tag.Get("enum"), ",")
	document := newWorldWith(t, func(*Options) {}).server.router.OpenAPI()
	for _, path := range document.Paths {
		if path.Post == nil {
			continue
		}
		for status, response := range path.Post.Responses {
			body := response.Content["application/json"]
			if status[0] != '2' || body == nil || body.Schema == nil || body.Schema.Ref == "" {
				continue
			}
			fields := document.Components.Schemas.SchemaFromRef(body.Schema.Ref).Properties
			if slices.ContainsFunc([]string{"token", "secret", "key", "code", "url"}, func(name string) bool { return fields[name] != nil }) {
				needed = append(needed, path.Post.OperationID)
			}
		}
	}
	if !slices.Contains(needed, "issue-token") {
		t.Error("the operations that return a secret were not found")
	}
	for _, name := range needed {
		if !slices.Contains(covered, name) {
			t.Errorf("%s has no row in outlasting", name)
		}
	}
}
