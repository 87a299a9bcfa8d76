package users

import (
	"bytes"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/auth/identity"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/storage/safefile"
	"github.com/amends-ledger/amends/internal/storage/vfs"
)

const password, otherPassword = "correct horse battery", "another long phrase"

var (
	amy    = Grant{domain.RoleAgent, "m1", "amy"}
	boss   = Grant{domain.RoleOwner, "m1", "boss"}
	chief  = Grant{domain.RoleOwner, "m2", "chief"}
	nobody = Grant{}
)

// node is one process. The clock stands still, so everything happens in the same second.
type node struct {
	*Directory
	t        *testing.T
	fs       vfs.FS
	time     *clock.Manual
	verifier *identity.Verifier
}

func newNode(t *testing.T) *node {
	return (&node{t: t, fs: vfs.NewMem(), time: clock.NewManual(time.Date(2026, 3, 2, 9, 0, 0, 0, time.UTC))}).peer()
}

// peer is another process with the same stores.
func (n node) peer() *node {
	ring, err := identity.OpenRing(n.t.Context(), identity.RingOptions{Path: "/ring", FS: n.fs, Clock: n.time})
	n.is(err, nil)
	n.verifier, err = identity.NewVerifier(identity.Options{Ring: ring, Clock: n.time})
	n.is(err, nil)
	n.Directory = New(ring, safefile.New(n.fs, "/users"), safefile.New(n.fs, "/attempts"), n.time)
	n.hasher = newHasher(cost{memoryKiB: 8, passes: 1})
	return &n
}

func (n *node) is(err, want error) {
	n.t.Helper()
	if !errors.Is(err, want) {
		n.t.Fatalf("got the error %v, want %v", err, want)
	}
}

func (n *node) invite(g, by Grant) string {
	n.t.Helper()
	code, _, err := n.Invite(n.t.Context(), g, Issuer{Grant: by})
	n.is(err, nil)
	return code
}

func (n *node) accept(code, name, password string, want error) Token {
	n.t.Helper()
	token, err := n.Accept(n.t.Context(), code, name, password, Origin{}, recorded)
	n.is(err, want)
	return token
}

func recorded(Use) error { return nil }

func (n *node) join(g Grant, name string) Token {
	n.t.Helper()
	return n.accept(n.invite(g, nobody), name, password, nil)
}

func (n *node) logIn(name, password string, want error) Token {
	n.t.Helper()
	token, err := n.LogIn(n.t.Context(), name, password, Origin{})
	n.is(err, want)
	return token
}

func (n *node) valid(token Token, want bool) identity.Principal {
	n.t.Helper()
	p, err := n.verifier.Verify(n.t.Context(), token.Token)
	if err == nil {
		p, err = n.Identify(p)
	}
	if (err == nil) != want || err != nil && identity.KindOf(err) != identity.Revoked {
		n.t.Fatalf("token of %v: refusal %q, want valid = %t", token.Grant, identity.KindOf(err), want)
	}
	return p
}

func TestLinkWorksOnce(t *testing.T) {
	n := newNode(t)
	replaced, code := n.invite(amy, boss), n.invite(amy, boss)
	n.accept(replaced, "amy", password, ErrLink)
	for _, weak := range []string{"short", "121212121212", "Amy-the-agent"} {
		n.accept(code, "amy-the-agent", weak, ErrWeak)
	}
	n.accept(code, "two words", password, ErrName)
	errs := make([]error, 4)
	var wg sync.WaitGroup
	for i := range errs {
		peer := n.peer()
		wg.Go(func() {
			_, errs[i] = peer.Accept(t.Context(), code, fmt.Sprint("amy", i), password, Origin{}, recorded)
		})
	}
	wg.Wait()
	if others := slices.DeleteFunc(errs, func(err error) bool { return errors.Is(err, ErrLink) }); len(others) != 1 || others[0] != nil {
		t.Errorf("concurrent uses of one link: %v", others)
	}
	late := n.invite(boss, nobody)
	stored, err := n.store.Read()
	if err != nil || bytes.Contains(stored, []byte(late)) || bytes.Contains(stored, []byte(password)) {
		t.Errorf("a secret is stored (%v): %s", err, stored)
	}
	n.time.Advance(invitationTTL)
	n.accept(late, "boss", password, ErrLink)
}

// The owner of m1 holds a link for an agent whose login also owns m2.
func TestInvitationTakesOverOnlyItsRole(t *testing.T) {
	n := newNode(t)
	asAgent := n.join(amy, "Wang")
	early := n.invite(amy, boss) // issued while the login had no other role
	asOwner := n.join(chief, " ｗａｎｇ")
	if !slices.Equal(asOwner.Roles, []Grant{amy, chief}) {
		t.Fatalf("roles of one login: %v", asOwner.Roles)
	}
	n.accept(early, "wang", otherPassword, ErrNameTaken)
	taken := n.accept(early, "intruder", otherPassword, nil)
	_, err := n.Switch(n.valid(taken, true), chief)
	n.is(err, ErrNoRole)
	n.valid(asAgent, false)
	n.valid(asOwner, true)
	if roles := n.logIn("wang", password, nil).Roles; !slices.Equal(roles, []Grant{chief}) {
		t.Errorf("roles that are left: %v", roles)
	}
}

func TestNewPasswordEndsSessions(t *testing.T) {
	n := newNode(t)
	first := n.join(amy, "amy")
	second := n.accept(n.invite(amy, boss), "amy", otherPassword, nil)
	n.valid(first, false)
	n.logIn("amy", password, ErrCredentials)

	third := n.logIn("amy", otherPassword, nil)
	reset, _, err := n.Reset(t.Context(), "amy", Issuer{Grant: nobody})
	n.is(err, nil)
	session, _, err := n.Session(n.valid(second, true))
	n.is(err, nil)
	n.is(n.ChangePassword(t.Context(), session, password, password), ErrCredentials)
	n.is(n.ChangePassword(t.Context(), session, otherPassword, password), nil)
	n.valid(second, true)
	n.valid(third, false)
	n.accept(reset, "", otherPassword, ErrLink)
}

func TestRevokeEndsWhatCameBefore(t *testing.T) {
	n := newNode(t)
	peer := n.peer()
	namesake := n.join(Grant{domain.RoleAuditor, "m1", "boss"}, "auditor")
	session := n.join(boss, "boss")
	for range 3 {
		own, issued := peer.invite(boss, nobody), peer.invite(amy, boss)
		n.is(n.Revoke(t.Context(), boss), nil)
		n.valid(session, false)
		peer.accept(own, "other", password, ErrLink)
		peer.accept(issued, "other", password, ErrLink)
		session = peer.logIn("boss", password, nil)
		n.valid(session, true)
	}
	n.valid(namesake, true)
}

func TestSwitchNeedsALoginAfterRevocation(t *testing.T) {
	n := newNode(t)
	admin := n.valid(n.join(firstAdmin, "wang"), true)
	session := Session{ID: admin.TokenID, User: "wang"}
	n.is(n.Assume(t.Context(), session, boss, func() error { return nil }), nil)
	asOwner, err := n.Switch(admin, Grant{Role: domain.RoleOwner, Merchant: "m1"})
	n.is(err, nil)
	n.valid(asOwner, true)
	n.is(n.Revoke(t.Context(), boss), nil)
	_, err = n.Switch(admin, boss)
	n.is(err, ErrNoRole)
	n.join(chief, "li")
	n.is(n.Assume(t.Context(), session, chief, func() error { return nil }), ErrRoleTaken)

	n.is(n.Remove(t.Context(), chief, false), nil)
	n.is(n.Assume(t.Context(), session, chief, func() error { return nil }), nil)
	_, err = n.Switch(admin, boss)
	n.is(err, ErrNoRole)
}

func TestSessionUsesTheRoleThatItTakesOver(t *testing.T) {
	n := newNode(t)
	admin := n.valid(n.join(firstAdmin, "wang"), true)
	elsewhere := n.valid(n.logIn("wang", password, nil), true)
	previous := n.join(chief, "li")
	n.is(n.Remove(t.Context(), chief, false), nil)
	n.is(n.Assume(t.Context(), Session{ID: admin.TokenID, User: "wang"}, chief, func() error { return nil }), nil)
	asOwner, err := n.Switch(admin, chief)
	n.is(err, nil)
	n.valid(asOwner, true)
	n.valid(previous, false)
	_, err = n.Switch(elsewhere, chief)
	n.is(err, ErrNoRole)
	n.is(n.Revoke(t.Context(), chief), nil)
	n.valid(asOwner, false)
}

func TestRemovedLoginLeavesNothing(t *testing.T) {
	n := newNode(t)
	session := n.join(amy, "amy")
	reset, _, err := n.Reset(t.Context(), "amy", Issuer{Grant: nobody})
	n.is(err, nil)
	n.is(n.Remove(t.Context(), amy, false), nil)
	n.is(n.Remove(t.Context(), amy, false), ErrNoMember)
	n.accept(n.invite(chief, nobody), "amy", otherPassword, nil)
	n.valid(session, false)
	n.logIn("amy", password, ErrCredentials)
	n.accept(reset, "", password, ErrLink)
}

func TestFirstAndLastAdministrator(t *testing.T) {
	n := newNode(t)
	first, _, err := n.SetUp(t.Context())
	n.is(err, nil)
	second, _, err := n.peer().SetUp(t.Context())
	n.is(err, nil)
	n.peer().accept(first, "wang", password, nil)
	n.accept(second, "li", password, ErrLink)
	_, _, err = n.SetUp(t.Context())
	n.is(err, ErrSetUpDone)
	n.is(n.Remove(t.Context(), firstAdmin, false), ErrLastAdmin)
	n.is(n.Remove(t.Context(), firstAdmin, true), nil)
}

func TestSessionsEndOnEveryNode(t *testing.T) {
	n := newNode(t)
	peer := n.peer()
	stranger := n.join(boss, "boss")
	peer.valid(stranger, true) // fills its cache
	lost, kept := n.join(amy, "amy"), n.logIn("amy", password, nil)
	session, _, err := peer.Session(peer.valid(kept, true))
	n.is(err, nil)
	if all, err := n.Sessions(session); err != nil || len(all) != 2 {
		t.Fatalf("sessions: %v, %v", all, err)
	}
	n.is(n.EndSession(t.Context(), session, n.valid(stranger, true).TokenID), ErrNoSession)
	n.is(n.EndSession(t.Context(), session, n.valid(lost, true).TokenID), nil)
	n.time.Advance(identity.RevocationDelay)
	peer.valid(lost, false)
	for range maxUserSessions {
		peer.valid(kept, true)
		peer.logIn("amy", password, nil)
	}
	peer.valid(kept, false)
	peer.valid(stranger, true)
}

func TestThrottlingIsTheSameForUnknownNames(t *testing.T) {
	n := newNode(t)
	n.join(amy, "amy")
	nodes := []*node{n, n.peer()}
	for _, lock := range []time.Duration{0, 0, 0, 0, time.Minute, 2 * time.Minute, 4 * time.Minute, 8 * time.Minute, maxLock, maxLock} {
		slices.Reverse(nodes)
		for _, name := range []string{"amy", "unknown"} {
			nodes[0].logIn(name, otherPassword, ErrCredentials)
			if lock == 0 {
				continue
			}
			_, err := nodes[1].LogIn(t.Context(), strings.ToUpper(name), password, Origin{})
			if locked, ok := errors.AsType[*LockedError](err); !ok || locked.Until.Sub(n.time.Now()) != lock {
				t.Fatalf("%s: got %v, want a lock of %v", name, err, lock)
			}
		}
		n.time.Advance(lock)
	}
	if stored, err := n.attempts.Read(); err != nil || bytes.Contains(stored, []byte("unknown")) {
		t.Errorf("a typed name is stored (%v): %s", err, stored)
	}
	n.logIn("amy", otherPassword, ErrCredentials)
	n.accept(n.invite(amy, boss), "amy", otherPassword, nil) // lifts the lock
	n.logIn("amy", otherPassword, nil)
}

func TestHashQueueIsLimited(t *testing.T) {
	h := newHasher(defaultCost)
	for range cap(h.queued) {
		h.queued <- struct{}{}
	}
	if _, err := h.acquire(t.Context()); !errors.Is(err, ErrBusy) {
		t.Errorf("got %v, want ErrBusy", err)
	}
}

// A hash keeps its own parameters, so they can be raised without locking anybody out.
func TestHashFormat(t *testing.T) {
	stored := newHasher(defaultCost).hash(password)
	if !strings.HasPrefix(stored, "$argon2id$v=19$m=19456,t=2,p=1$") || !newHasher(cost{8, 1}).matches(stored, password) {
		t.Errorf("hash %s", stored)
	}
}

func TestDamageIsDetected(t *testing.T) {
	n := newNode(t)
	n.join(amy, "amy")
	stored, err := n.store.Read()
	n.is(err, nil)
	if logins, err := Inspect(stored); err != nil || logins != 1 {
		t.Fatalf("%d logins, %v", logins, err)
	}
	for _, damaged := range [][]byte{nil, stored[:len(stored)/2], bytes.Replace(stored, []byte(`"m1"`), []byte(`"m3"`), 1)} {
		_, err := Inspect(damaged)
		n.is(err, ErrCorrupt)
	}
}

func TestLongSessionEndsLikeAnyOther(t *testing.T) {
	for name, end := range map[string]func(*node){
		"password": func(n *node) { n.accept(n.invite(amy, boss), "amy", otherPassword, nil) },
		"role":     func(n *node) { n.is(n.Revoke(t.Context(), amy), nil) },
		"removal":  func(n *node) { n.is(n.Remove(t.Context(), amy, false), nil) },
		"restore":  func(n *node) { n.is(n.LockAll(t.Context()), nil) },
	} {
		t.Run(name, func(t *testing.T) {
			n := newNode(t)
			n.join(amy, "amy")
			session, err := n.LogIn(t.Context(), "amy", password, Origin{OwnDevice: true})
			n.is(err, nil)
			n.time.Advance(13 * 24 * time.Hour)
			n.valid(session, true)
			end(n)
			n.valid(session, false)
		})
	}
}

func TestSignOutEndsEveryRoleOfOneLogin(t *testing.T) {
	n := newNode(t)
	n.join(boss, "mei")
	otherRole := n.join(chief, "mei")
	colleague := n.join(amy, "amy")
	n.valid(otherRole, true)
	n.is(n.SignOut(t.Context(), boss), nil)
	n.valid(otherRole, false)
	n.valid(colleague, true)
}
