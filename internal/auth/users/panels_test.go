package users

import (
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/amends-ledger/amends/internal/auth/identity"
	"github.com/amends-ledger/amends/internal/auth/panel"
)

func (n *node) panelLink(g Grant, by identity.Principal) string {
	n.t.Helper()
	code, _, err := n.AddPanel(n.t.Context(), panel.Link{Role: g.Role, Merchant: g.Merchant, Account: g.Account, Order: "o1", By: by})
	n.is(err, nil)
	return code
}

func (n *node) opens(code, browser string) bool {
	k, ok := panel.ParseCredential(code + "." + strings.Repeat(browser, 32))
	return ok && n.UsePanel(n.t.Context(), k) == nil
}

func TestPanelLinkOpensOnceAcrossNodesAndRestarts(t *testing.T) {
	n := newNode(t)
	code := n.panelLink(amy, identity.Principal{})
	var opened, winner atomic.Int32
	var all sync.WaitGroup
	for i := range 8 {
		peer := n.peer()
		all.Go(func() {
			if peer.opens(code, strconv.Itoa(i)) {
				opened.Add(1)
				winner.Store(int32(i))
			}
		})
	}
	all.Wait()
	restarted := n.peer()
	holder, other := restarted.opens(code, strconv.Itoa(int(winner.Load()))), restarted.opens(code, "x")
	if opened.Load() != 1 || !holder || other {
		t.Errorf("opened %d times; after a restart by its holder: %t, by another browser: %t", opened.Load(), holder, other)
	}
}

func TestPanelEnds(t *testing.T) {
	for name, end := range map[string]func(*node, identity.Principal){
		"after its lifetime": func(n *node, _ identity.Principal) { n.time.Advance(panelTTL - panelLinkTTL) },
		"with its agent":     func(n *node, _ identity.Principal) { n.is(n.Revoke(n.t.Context(), amy), nil) },
		"with the session that requested it": func(n *node, by identity.Principal) {
			n.is(n.EndSession(n.t.Context(), Session{User: "admin"}, by.TokenID), nil)
		},
		"after 20 newer ones": func(n *node, by identity.Principal) {
			for range maxAccountPanels {
				n.panelLink(amy, by)
			}
		},
	} {
		t.Run(name, func(t *testing.T) {
			n := newNode(t)
			by, err := n.verifier.Verify(t.Context(), n.accept(n.invite(firstAdmin, nobody), "admin", password, nil).Token)
			n.is(err, nil)
			code, unused := n.panelLink(amy, by), n.panelLink(amy, by)
			n.opens(code, "a")
			for range maxAccountPanels {
				n.panelLink(boss, by)
			}
			n.time.Advance(panelLinkTTL)
			if !n.opens(code, "a") || n.opens(unused, "a") {
				t.Fatal("only an opened panel must outlive its link")
			}
			end(n, by)
			if n.peer().opens(code, "a") {
				t.Error("the panel still works")
			}
		})
	}
}

func TestPanelEndsWithItsTokenAndWithRecovery(t *testing.T) {
	n := newNode(t)
	short, long := n.panelLink(amy, identity.Principal{ExpiresAt: n.time.Now().Add(time.Minute)}), n.panelLink(amy, identity.Principal{})
	opened := n.opens(short, "a")
	n.time.Advance(time.Minute)
	if !opened || n.opens(short, "a") || !n.opens(long, "a") {
		t.Error("a panel must last exactly as long as the token that requested it")
	}
	n.is(n.LockAll(t.Context()), nil)
	if n.opens(long, "a") {
		t.Error("a panel survives a recovery")
	}
}
