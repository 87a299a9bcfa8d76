package api

import (
	"context"
	"strings"
	"testing"
	"time"

	"github.com/nats-io/nats.go"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/auth/identity"
	"github.com/amends-ledger/amends/internal/clock/clocktest"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/dev/test/testpolicy"
	"github.com/amends-ledger/amends/internal/feed/bus/embedded"
	"github.com/amends-ledger/amends/ledger"
)

// These rows of outlasting involve another system: NATS, a phone or an identity provider.

func (s *staffedShop) holdSubscriptions(t *testing.T, admin string, backend types.AccessToken) {
	node := s.servers[1]
	server, err := embedded.Start(embedded.Options{
		Dir: t.TempDir(), Listen: "127.0.0.1:0", Stream: "EVENTS",
		Reader: func(ctx context.Context, token string) (time.Time, error) {
			_, err := node.MayFollow(ctx, token)
			deadline := time.Now().Add(time.Hour) // NATS does not use the test's clock
			return deadline, err
		},
		Revoked: func(ctx context.Context, token string) bool {
			_, err := node.MayFollow(ctx, token)
			return identity.KindOf(err) == identity.Revoked
		},
	})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = server.Close() })
	for _, h := range []struct{ who, mention, token string }{{"administrator", "NATS", admin}, {"backend", backend.ID, backend.Token}} {
		conn, err := nats.Connect(server.URL(), nats.Token(h.token), nats.NoReconnect(), nats.Timeout(poll.Timeout))
		if err != nil {
			t.Fatal(h.who, err)
		}
		t.Cleanup(conn.Close)
		s.held[h.who+"'s NATS subscription"] = heldThing{h.mention, func() bool { return conn.FlushTimeout(poll.Timeout) == nil }}
	}
}

func (s *staffedShop) allowCovers() {
	most := domain.Money{Minor: 100_00, Currency: "CNY"}
	s.must(asPlatform, "PUT", "/v1/policies/standard", testpolicy.JSON(domain.Policy{SMSCoverMax: &most, ClaimLinksToStaff: true}))
	s.must(asOwner, "PUT", m1+"/sms-cover", types.SMSCover{Total: cny("100.00"), Minutes: 60})
}

// holdCodeAndCover tries both by dry runs, which do not use them up.
func (s *staffedShop) holdCodeAndCover(role domain.Role, account, session, mention string) {
	request := func(order, amount string) (no, code string) {
		var receipt types.PayoutReceipt
		s.want(s.must(session, "POST", m1+"/payouts", s.payoutOf(account+order, amount)), 201, &receipt)
		code, err := s.inbox.Code(s.t.Context(), "m1", receipt.PayoutNo)
		if err != nil {
			s.t.Fatal(err)
		}
		return receipt.PayoutNo, code
	}
	no, code := request("1", "11.00")
	s.must(session, "POST", m1+"/payouts/"+no+":confirm", types.Deed{Code: code})
	covered := s.payoutOf(account+"2", "12.00")
	s.held[string(role)+"'s cover"] = heldThing{"cover of " + account, func() bool {
		return strings.Contains(string(s.send(session, "POST", m1+"/payouts:check", covered).body), `"covered_by"`)
	}}

	no, code = request("3", "95.00") // more than is left of the cover
	entry := ledger.Request{Merchant: "m1", Key: "dry", Actor: domain.Actor{Role: role, ID: account}, Command: domain.ConfirmSMS{Payout: no, Code: code}}
	s.held[string(role)+"'s SMS code"] = heldThing{mention, func() bool {
		receipt, err := s.replicas[0].Ledger.Check(s.t.Context(), entry)
		if err != nil {
			s.t.Fatal(err)
		}
		return receipt.Refusal() == nil
	}}
}

// laterClock lets a provider's token be dated well after a stop.
type laterClock struct{}

func (laterClock) Now() time.Time { return clocktest.Now().Add(2 * time.Minute) }

func (s *staffedShop) trustProvider(t *testing.T, o *Options) {
	stores, err := o.Users(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	provider, err := identity.NewProvider(identity.ProviderOptions{
		Clock: laterClock{}, Name: "shop", Issuer: s.provider.URL, Audience: "amends",
		Mapping: identity.Mapping{Roles: map[string]domain.Role{"owner": domain.RoleOwner, "agent": domain.RoleAgent}},
	})
	if err != nil {
		t.Fatal(err)
	}
	signed, err := identity.NewVerifier(identity.Options{Clock: laterClock{}, Ring: stores.Ring, Providers: []*identity.Provider{provider}})
	if err != nil {
		t.Fatal(err)
	}
	s.ring, s.provider.Now, o.Tokens = stores.Ring, clocktest.Now, signedOrPlain{signed}
}

func (s *staffedShop) holdProviderAccount(role, account string) {
	issuedAt := func(at time.Time) string {
		return s.provider.Token(map[string]any{"sub": account, "amends_role": role, "iat": at.Unix()})
	}
	s.holdToken(role+"'s token from a provider", s.provider.URL, issuedAt(clocktest.Now()))
	s.held[role+"'s account at a provider"] = heldThing{s.provider.URL, func() bool {
		return s.send(issuedAt(laterClock{}.Now()), "GET", m1+"/payouts", nil).StatusCode == 200
	}}
}
