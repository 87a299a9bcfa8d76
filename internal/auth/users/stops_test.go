package users

import (
	"context"
	"testing"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/auth/identity"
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
		"the same login name":  {func(n *node) { n.valid(n.join(boss, "seller"), true) }, ErrLink},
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

func TestInvitationUnderTheSameName(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		roles []Grant
		ends  bool
	}{
		"owner":                        {[]Grant{boss}, true},
		"administrator":                {[]Grant{firstAdmin}, true},
		"agent":                        {[]Grant{amy}, false},
		"owner who knows the password": {[]Grant{boss, chief}, false},
	} {
		n, g := newNode(t), c.roles[0]
		issued, err := n.issueTime(g)
		n.is(err, nil)
		for _, role := range c.roles {
			n.join(role, "wang")
		}
		n.is(n.ring.CheckRevoked(g.principal(issued)), nil)
		n.valid(n.join(g, "wang"), true)
		if err := n.ring.CheckRevoked(g.principal(issued)); (err != nil) != c.ends {
			t.Errorf("%s: an earlier token gets %v", name, err)
		}
	}
}

func TestBackendsLinkFromAnEarlierReleaseEndsWithTheOwner(t *testing.T) {
	t.Parallel()
	const key = domain.PersonToken + "k1"
	for name, c := range map[string]struct {
		person  string
		earlier bool
		leaver  Grant
		want    error
	}{
		"earlier release":      {key, true, boss, ErrLink},
		"known as its own":     {key, false, boss, nil},
		"an administrator's":   {domain.PersonLogin + "a", true, boss, nil},
		"another owner leaves": {key, true, chief, nil},
		"a colleague leaves":   {key, true, Grant{Role: domain.RoleAgent, Merchant: amy.Merchant, Account: "dan"}, nil},
	} {
		t.Run(name, func(t *testing.T) {
			n := newNode(t)
			for _, stop := range []func(context.Context, Grant) error{n.End, n.SignOut} {
				code, _, err := n.Invite(t.Context(), amy, Issuer{Grant: firstAdmin, Person: c.person})
				n.is(err, nil)
				if c.earlier {
					n.is(n.change(t.Context(), func(c *content) error { c.Provenance.Relayed = nil; return nil }), nil)
				}
				n.is(stop(t.Context(), c.leaver), nil)
				n.accept(code, "amy", password, c.want)
			}
		})
	}
}

func TestOwnersLinkOutlivesAnotherOwnerOfTheShop(t *testing.T) {
	t.Parallel()
	n := newNode(t)
	code, _, err := n.Invite(t.Context(), amy, Issuer{Grant: boss, Person: domain.PersonToken + "k1"})
	n.is(err, nil)
	n.is(n.End(t.Context(), Grant{Role: domain.RoleOwner, Merchant: boss.Merchant, Account: "seller"}), nil)
	n.accept(code, "amy", password, nil)
}

type countedStore struct {
	identity.Keeper
	changes int
}

func (s *countedStore) Change(ctx context.Context, change func([]byte) ([]byte, error)) error {
	s.changes++
	return s.Keeper.Change(ctx, change)
}

func TestSignOutWritesUsersOnlyForALogin(t *testing.T) {
	t.Parallel()
	for g, want := range map[Grant]int{amy: 0, boss: 1} {
		n := newNode(t)
		n.join(boss, "seller")
		store := &countedStore{Keeper: n.store}
		n.store = store
		n.is(n.SignOut(t.Context(), g), nil)
		if store.changes != want {
			t.Errorf("signing out %s writes %d times, want %d", g.Account, store.changes, want)
		}
	}
}
