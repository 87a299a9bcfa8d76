package api

import (
	"fmt"
	"strings"
	"testing"

	"github.com/google/uuid"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/audit"
	"github.com/amends-ledger/amends/internal/auth/access"
	"github.com/amends-ledger/amends/internal/dev/test/testpolicy"
)

// backend is a shop with the default phone limits, whose staff work through an API key.
type backend struct {
	*world
	key    string
	orders int

	confirmsLists bool // it uses the route for several payouts
}

func newBackend(t *testing.T) *backend {
	b := &backend{world: newWorld(t)}
	b.open()
	p := testpolicy.Plain("CNY")
	p.SMSCoverMax, p.PayeeReviewMax = &domain.Money{Minor: 200000, Currency: "CNY"}, p.AmountMax
	b.must(asPlatform, "PUT", "/v1/policies/standard", testpolicy.JSON(p))
	b.must(asOwner, "POST", m1+"/agents", types.Operator{ID: "bob", Phone: "+8613900139002"})
	b.must(asOwner, "PATCH", m1+"/agents/bob", types.AgentPatch{Permissions: []string{"view", "initiate", "export"}})
	for _, agent := range []string{"amy", "bob"} {
		b.must(asOwner, "PUT", m1+"/quotas/"+agent, types.QuotaPut{DailyCount: 100})
	}
	b.key = b.newKey()
	return b
}

func (b *backend) newKey() string {
	grant := types.AccessTokenIssue{Role: "platform", Account: "backend", Abilities: access.RequestPayouts}
	return b.tokenIn(b.send(asPlatform, "POST", "/v1/tokens", grant))
}

func (b *backend) allowCovers() {
	b.must(asOwner, "PUT", m1+"/sms-cover", types.SMSCover{Total: cny("500.00"), Minutes: 240})
}

// request asks for 5.00 on a new order.
func (b *backend) request(key, actor, session, payee string) (got types.PayoutReceipt) {
	b.t.Helper()
	b.orders++
	q := b.payoutOf(fmt.Sprint("o", b.orders), "5.00")
	q.Payee = payee
	b.want(b.send(key, "POST", m1+"/payouts", q, "Idempotency-Key", uuid.NewString(), route.ActorHeader, actor, route.SessionHeader, session), 201, &got)
	return got
}

// signIn confirms one payout of Amy's, which she requests in one session and confirms in another, or the same.
func (b *backend) signIn(requesting, confirming string) {
	b.t.Helper()
	no := b.request(b.key, "agent/amy", requesting, "").PayoutNo
	b.texted(no)
	code, err := b.inbox.Code(b.t.Context(), "m1", no)
	if err != nil {
		b.t.Fatal(err)
	}
	path, body := m1+"/payouts/"+no+":confirm", any(types.Deed{Code: code})
	if b.confirmsLists {
		path, body = m1+"/payouts:confirm", types.PayoutsCode{Payouts: []string{no}, Code: code}
	}
	b.want(b.send(b.key, "POST", path, body,
		"Idempotency-Key", uuid.NewString(), route.ActorHeader, "agent/amy", route.SessionHeader, confirming), 200, nil)
}

func TestOneCodeCoversANamedSession(t *testing.T) {
	t.Parallel()
	b := newBackend(t)
	b.allowCovers()
	const session = "desk-session-7"
	b.signIn(session, session)
	for n := 2; n <= 30; n++ {
		if got := b.request(b.key, "agent/amy", session, ""); got.Status != "AUTHORIZED" || got.Clearance.CoveredBy == "" {
			t.Fatalf("payout %d: %+v", n, got)
		}
	}
	if sent := len(b.inbox.Messages()); sent != 1 {
		t.Errorf("30 payouts took %d codes", sent)
	}
	for what, got := range map[string]types.PayoutReceipt{
		"another session": b.request(b.key, "agent/amy", "desk-session-8", ""),
		"no session":      b.request(b.key, "agent/amy", "", ""),
		"another agent":   b.request(b.key, "agent/bob", session, ""),
		"the owner":       b.request(b.key, "owner", session, ""),
		"another key":     b.request(b.newKey(), "agent/amy", session, ""),
		"her own token":   b.request(asAgent, "", session, ""),
		"a typed account": b.request(b.key, "agent/amy", session, "bank:6222021111229876, Fu Friend"),
	} {
		if got.Status != "AWAITING_SMS" {
			t.Errorf("%s: %s, want a code of its own", what, got.Status)
		}
	}
	if events := b.must(asPlatform, "GET", m1+"/events", nil).body; strings.Contains(string(events), session) {
		t.Error("the log has the session's name")
	}
	checker := audit.NewChecker(audit.CheckOptions{})
	for e, err := range b.store.ReadAll(t.Context(), 0, eventstore.Filter{}, 0) {
		if err == nil {
			err = checker.Consume([]eventstore.Recorded{e})
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	if found, err := checker.Finish(t.Context(), b.store); err != nil || len(found.First) > 0 {
		t.Errorf("the audit finds %+v: %v", found.First, err)
	}
	b.want(b.send(b.key, "GET", m1, nil, route.ActorHeader, "owner", route.SessionHeader, strings.Repeat("s", 257)), 400, nil)
}

func TestAListOfOnePayoutOpensItsCover(t *testing.T) {
	t.Parallel()
	b := newBackend(t)
	b.allowCovers()
	b.confirmsLists = true
	b.signIn("s1", "s1")
	if got := b.request(b.key, "agent/amy", "s1", ""); got.Status != "AUTHORIZED" {
		t.Errorf("the next payout is %s, although the SMS promised a cover", got.Status)
	}
}

func TestNamedSessionWithoutACover(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		allowed                bool
		requesting, confirming string
	}{
		"the owner has not allowed it": {false, "s1", "s1"},
		"no session is named":          {true, "", ""},
		"another session confirms":     {true, "s1", "s2"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			b := newBackend(t)
			if c.allowed {
				b.allowCovers()
			}
			b.signIn(c.requesting, c.confirming)
			for _, session := range []string{c.requesting, c.confirming} {
				if got := b.request(b.key, "agent/amy", session, ""); got.Status != "AWAITING_SMS" {
					t.Errorf("session %q: %s, want a code of its own", session, got.Status)
				}
			}
		})
	}
}
