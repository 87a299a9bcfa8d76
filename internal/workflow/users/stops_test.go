package users

import (
	"testing"

	"github.com/amends-ledger/amends/domain"
)

func TestLinkEndsWithItsIssuer(t *testing.T) {
	t.Parallel()
	backend := Grant{Role: domain.RolePlatform, Account: "backend"}
	relayed := Issuer{Grant: backend, Person: domain.PersonToken + "k1", For: boss}
	revoke := func(id string) func(*node) {
		return func(n *node) {
			_, err := n.ring.RevokeToken(n.t.Context(), id)
			n.is(err, nil)
		}
	}
	for name, c := range map[string]struct {
		stop func(*node)
		want error
	}{
		"its key":              {revoke("k1"), ErrLink},
		"another key":          {revoke("k2"), nil},
		"the key's subject":    {func(n *node) { n.is(n.Revoke(n.t.Context(), backend), nil) }, ErrLink},
		"the owner leaves":     {func(n *node) { n.is(n.End(n.t.Context(), boss), nil); n.logIn("seller", password, ErrCredentials) }, ErrLink},
		"another owner leaves": {func(n *node) { n.is(n.End(n.t.Context(), chief), nil) }, nil},
		"a successor":          {func(n *node) { n.valid(n.join(boss, "buyer"), true) }, ErrLink},
		"the same login again": {func(n *node) { n.join(boss, "seller") }, nil},
	} {
		t.Run(name, func(t *testing.T) {
			n := newNode(t)
			n.join(boss, "seller")
			code, _, err := n.Invite(t.Context(), amy, relayed)
			n.is(err, nil)
			c.stop(n.peer())
			n.accept(code, "amy", password, c.want)

			code, _, err = n.Invite(t.Context(), amy, Issuer{Grant: backend, Person: domain.PersonToken + "k3", For: boss})
			n.is(err, nil)
			n.accept(code, "amy", password, nil)
			if stored, _ := n.read(0); len(stored.Provenance.Relayed) > 0 {
				t.Errorf("used links left %v", stored.Provenance.Relayed)
			}
		})
	}
}

func TestResetEndsTheLinksOfThatLogin(t *testing.T) {
	t.Parallel()
	n := newNode(t)
	person := n.valid(n.join(boss, "seller"), true).Person
	own, _, err := n.Invite(t.Context(), amy, Issuer{Grant: boss, Person: person})
	n.is(err, nil)
	other := n.invite(chief, nobody)
	reset, _, err := n.Reset(t.Context(), "seller", Issuer{})
	n.is(err, nil)
	n.accept(reset, "", otherPassword, nil)
	n.accept(own, "amy", password, ErrLink)
	n.accept(other, "chief", password, nil)
}
