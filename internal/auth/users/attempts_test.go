package users

import (
	"bytes"
	"errors"
	"fmt"
	"testing"
)

var errLocked = errors.New("locked")

func (n *node) logInFrom(address, name, password string, want error) {
	n.t.Helper()
	_, err := n.LogIn(n.t.Context(), name, password, Origin{Address: address})
	if _, locked := errors.AsType[*LockedError](err); locked {
		err = errLocked
	}
	n.is(err, want)
}

func TestFailuresLockOnlyTheirSource(t *testing.T) {
	n := newNode(t)
	session, _, err := n.Session(n.valid(n.join(amy, "amy"), true))
	n.is(err, nil)
	for i := range freeAttempts {
		n.logInFrom("192.0.2.1", "amy", otherPassword, ErrCredentials)
		n.logInFrom(fmt.Sprintf("2001:db8:1:%d::1", i), "amy", otherPassword, ErrCredentials)
		n.logIn("amy", otherPassword, ErrCredentials) // from the session's own address
	}
	n.peer().logInFrom("192.0.2.2", "amy", password, nil)
	n.logInFrom("2001:db8:2::1", "amy", password, nil)
	n.is(n.CheckPassword(t.Context(), session, password), nil)
	n.logInFrom("192.0.2.1", "amy", password, errLocked)
	n.logInFrom("2001:db8:1:ffff::1", "amy", password, errLocked)
	if stored, err := n.attempts.Read(); err != nil || bytes.Contains(stored, []byte("192.0.2")) {
		t.Errorf("an address is stored (%v): %s", err, stored)
	}

	for range freeAttempts {
		n.is(n.CheckPassword(t.Context(), session, otherPassword), ErrCredentials)
	}
	if _, locked := errors.AsType[*LockedError](n.CheckPassword(t.Context(), session, password)); !locked {
		t.Error("a session can guess without limit")
	}
	n.accept(n.invite(amy, boss), "amy", otherPassword, nil)
	n.logInFrom("192.0.2.1", "amy", otherPassword, nil)
}

func TestGuessingFromManyAddressesIsSlowed(t *testing.T) {
	const office = "198.51.100.1"
	n := newNode(t)
	n.join(amy, "amy")
	n.logInFrom(office, "amy", password, nil)
	n.time.Advance(knownTTL - attemptsTTL)
	for _, name := range []string{"amy", "unknown"} {
		for i := range maxSources + 1 {
			n.logInFrom(fmt.Sprint("192.0.2.", i), name, otherPassword, ErrCredentials)
		}
		n.logInFrom("203.0.113.1", name, password, errLocked)
	}
	n.logInFrom(office, "amy", otherPassword, ErrCredentials)
	n.logInFrom(office, "amy", password, nil)
	for range 2 * freeAttempts { // the pause does not grow
		n.time.Advance(sharedPause)
		n.logInFrom("203.0.113.1", "amy", otherPassword, ErrCredentials)
		n.logInFrom("203.0.113.2", "amy", otherPassword, errLocked)
	}
	n.time.Advance(sharedPause)
	n.logInFrom("203.0.113.3", "amy", password, nil)
	n.logInFrom("203.0.113.3", "amy", password, nil) // now a known address
}
