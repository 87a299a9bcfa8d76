package users

import "testing"

func (n *node) inviteSuccessor(g, by Grant, want error) string {
	n.t.Helper()
	code, _, err := n.InviteSuccessor(n.t.Context(), g, Issuer{Grant: by}, true)
	n.is(err, want)
	return code
}

func (n *node) wantHolder(g Grant, want string) {
	n.t.Helper()
	c, err := n.read(0)
	n.is(err, nil)
	if got := c.holder(g); got != want {
		n.t.Fatalf("%v belongs to %q, want %q", g, got, want)
	}
}

func TestSuccessorTakesTheAdministratorsRole(t *testing.T) {
	n := newNode(t)
	n.inviteSuccessor(boss, firstAdmin, ErrNotAdmin) // no login has that role
	founder := n.join(firstAdmin, "mei")
	n.join(chief, "chief")
	n.inviteSuccessor(boss, chief, ErrNotAdmin)
	n.inviteSuccessor(chief, firstAdmin, ErrRoleTaken)

	code := n.inviteSuccessor(boss, firstAdmin, nil)
	n.accept(code, "mei", otherPassword, ErrNameTaken)
	n.valid(founder, true)

	n.peer().accept(code, "ning", otherPassword, nil)
	n.wantHolder(firstAdmin, "ning")
	n.wantHolder(boss, "ning")
	n.logIn("mei", password, ErrCredentials)
	n.accept(code, "mei", password, ErrLink)
}

func TestAbandonedHandOverLeavesTheAdministrator(t *testing.T) {
	for name, abandon := range map[string]func(*node){
		"expired": func(n *node) { n.time.Advance(invitationTTL) },
		"replaced": func(n *node) {
			code, _, err := n.InviteSuccessor(n.t.Context(), boss, Issuer{Grant: firstAdmin}, false)
			n.is(err, nil)
			n.accept(code, "li", password, nil)
		},
		"revoked": func(n *node) { n.is(n.Revoke(n.t.Context(), firstAdmin), nil) },
	} {
		t.Run(name, func(t *testing.T) {
			n := newNode(t)
			n.join(firstAdmin, "mei")
			code := n.inviteSuccessor(boss, firstAdmin, nil)
			abandon(n)
			n.accept(code, "ning", password, ErrLink)
			n.wantHolder(firstAdmin, "mei")
		})
	}
}

func TestPlainInvitationDoesNotVoidAHandOver(t *testing.T) {
	n := newNode(t)
	n.join(firstAdmin, "mei")
	code := n.inviteSuccessor(boss, firstAdmin, nil)
	_, _, err := n.Invite(t.Context(), boss, Issuer{Grant: firstAdmin})
	n.is(err, ErrHandOverPending)
	_, _, err = n.Link(code)
	n.is(err, nil)
	n.invite(chief, firstAdmin)
}

func TestHandOverOutlastsItsLink(t *testing.T) {
	for name, lose := range map[string]func(*node){
		"expired":   func(n *node) { n.time.Advance(invitationTTL) },
		"revoked":   func(n *node) { n.is(n.Revoke(n.t.Context(), firstAdmin), nil) },
		"withdrawn": func(n *node) { n.is(n.Remove(n.t.Context(), boss, false), nil) },
	} {
		t.Run(name, func(t *testing.T) {
			n := newNode(t)
			n.join(firstAdmin, "mei")
			n.inviteSuccessor(boss, firstAdmin, nil)
			lose(n)
			n.invite(amy, firstAdmin) // any change deletes expired links
			renamed := Grant{Role: boss.Role, Merchant: boss.Merchant, Account: "another"}
			for _, g := range []Grant{boss, renamed} {
				_, _, err := n.peer().Invite(t.Context(), g, Issuer{Grant: firstAdmin})
				n.is(err, ErrHandOverPending)
			}
			n.wantHolder(firstAdmin, "mei")

			n.accept(n.inviteSuccessor(boss, firstAdmin, nil), "ning", otherPassword, nil)
			n.wantHolder(firstAdmin, "ning")
			n.logIn("mei", password, ErrCredentials)
			n.invite(boss, firstAdmin)
		})
	}
}

func TestPlainInvitationAfterAnEndedHandOver(t *testing.T) {
	for name, end := range map[string]func(*node){
		"the administrator stays": func(n *node) {
			_, _, err := n.InviteSuccessor(n.t.Context(), boss, Issuer{Grant: firstAdmin}, false)
			n.is(err, nil)
		},
		"the administrator has left": func(n *node) { n.is(n.Remove(n.t.Context(), firstAdmin, true), nil) },
	} {
		t.Run(name, func(t *testing.T) {
			n := newNode(t)
			n.join(firstAdmin, "mei")
			n.inviteSuccessor(boss, firstAdmin, nil)
			end(n)
			n.invite(boss, Grant{})
		})
	}
}
