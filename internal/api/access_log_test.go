package api

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
)

// metaSince returns the metadata of the events after a position.
func (w *world) metaSince(position string) (all []domain.Meta) {
	w.t.Helper()
	for rec, err := range w.store.ReadAll(w.t.Context(), 0, eventstore.Filter{}, 0) {
		if err != nil {
			w.t.Fatal(err)
		}
		meta, _, err := domain.DecodeMeta(rec.Meta)
		if err != nil {
			w.t.Fatal(err)
		}
		if all = append(all, meta); number(int64(rec.Position)) == position {
			all = nil
		}
	}
	return all
}

func (w *world) accessChanges() (oldestFirst []types.AccessChange) {
	var page types.AccessChanges
	w.want(w.send(asAuditor, "GET", "/v1/access-changes", nil), 200, &page)
	for i := range page.Changes {
		oldestFirst = append(oldestFirst, page.Changes[len(page.Changes)-1-i])
	}
	return oldestFirst
}

// requestAs requests a payout, and returns its number and the metadata of its first event.
func (w *world) requestAs(token, order, amount string) (string, domain.Meta) {
	w.t.Helper()
	body, before := w.payoutOf(order, amount), w.tail()
	var got types.PayoutReceipt
	w.want(w.must(token, "POST", m1+"/payouts", body), 201, &got)
	for _, meta := range w.metaSince(before) {
		if meta.Actor.Role == domain.RoleAgent {
			return got.PayoutNo, meta
		}
	}
	w.t.Fatal("the request left no event")
	return "", domain.Meta{}
}

func TestTakenOverLoginIsRecorded(t *testing.T) {
	t.Parallel()
	for _, removeFirst := range []bool{false, true} {
		w := newWorld(t)
		w.open()
		owner := w.tokenIn(w.accept(w.invitation(asPlatform, "owner", ""), "boss@example.com"))
		_, own := w.requestAs(w.tokenIn(w.accept(w.invitation(owner, "agent", "amy"), "amy@example.com")), "o1", "1.00")
		want := "invitation_created login_created invitation_accepted invitation_created login_created invitation_accepted "
		if removeFirst {
			w.must(owner, "DELETE", m1+"/members/agent/amy", nil)
			want += "role_removed login_removed invitation_created login_created invitation_accepted "
		} else {
			want += "invitation_created password_reset invitation_accepted "
		}
		_, taken := w.requestAs(w.tokenIn(w.accept(w.invitation(owner, "agent", "amy"), "amy@example.com")), "o2", "1.00")

		changes, got := w.accessChanges(), ""
		for _, c := range changes {
			got += c.Action + " "
		}
		if diff := cmp.Diff(want, got); diff != "" {
			t.Errorf("actions (-want +got):\n%s", diff)
		}
		given, _ := domain.ParseCredential(taken.Credential)
		byOwner := domain.Credential{Kind: domain.CredentialReinvited, Person: changes[1].Login, By: domain.Actor{Role: domain.RoleOwner, ID: "boss"}}
		if own.Credential != "" || given != byOwner || own.Person != taken.Person || own.Person != changes[4].Login {
			t.Errorf("the agent's own request has %+v, and the owner's %+v", own, taken)
		}
		if events := w.must(asAuditor, "GET", "/v1/access-changes", nil); strings.Contains(string(events.body), "example.com") {
			t.Errorf("a login name is in the log: %s", events.body)
		}
	}
}

func TestResetAndTokenNameTheirIssuer(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.open()
	w.accept(w.invitation(asOwner, "agent", "amy"), "amy")
	var link types.Invitation
	w.want(w.send(asPlatform, "POST", "/v1/users/amy/reset", nil), 201, &link)
	for kind, token := range map[domain.CredentialKind]string{domain.CredentialReset: w.tokenIn(w.accept(link.Code, "")), domain.CredentialToken: w.issue("agent", "amy")} {
		_, meta := w.requestAs(token, "o-"+string(kind), "1.00")
		if given, _ := domain.ParseCredential(meta.Credential); given.Kind != kind || given.By.String() != "platform/market" || meta.Person == "" {
			t.Errorf("%s: the request has %+v", kind, meta)
		}
	}
	var list types.AccessTokens
	if w.want(w.send(asAuditor, "GET", "/v1/tokens", nil), 200, &list); list.Tokens[0].IssuedBy != "platform/market" {
		t.Errorf("tokens: %+v", list)
	}
}

func TestOneLoginCannotRequestAndApprove(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.open()
	owner := w.tokenIn(w.accept(w.invitation(asPlatform, "owner", ""), "boss"))
	no, _ := w.requestAs(w.tokenIn(w.accept(w.invitation(owner, "agent", "amy"), "boss")), "o1", "250.00")
	w.restart()
	w.fails(w.send(owner, "POST", m1+"/payouts/"+no+":approve", nil, "Idempotency-Key", "own"), 422, "APPROVER_IS_REQUESTER")
	w.must(asPlatform, "POST", m1+"/payouts/"+no+":approve", nil)
}

func TestApproverCannotTakeTheCode(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.open()
	no := w.newPayout("o1", "250.00")
	w.must(w.issue("owner", "boss"), "POST", m1+"/payouts/"+no+":approve", nil)
	w.must(asOwner, "PUT", m1+"/phone", types.Phone{Account: "amy", Phone: "+8613800138000"})
	w.fails(w.send(asOwner, "POST", m1+"/payouts/"+no+":resend", nil, "Idempotency-Key", "again"), 422, "APPROVER_IS_REQUESTER")
}

func TestWithoutTheLogOnlyRevocationsWork(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.open()
	token, session := w.issue("agent", "amy"), w.tokenIn(w.accept(w.invitation(asOwner, "finance", "fay"), "fay"))
	code, id := w.invitation(asOwner, "agent", "amy"), w.accessChanges()[0].ID
	for _, node := range w.servers {
		if err := node.o.Ledger.Close(); err != nil {
			t.Fatal(err)
		}
	}
	w.want(w.send(asPlatform, "POST", "/v1/tokens", types.AccessTokenIssue{Role: "auditor", Account: "x"}), 503, nil)
	w.want(w.send(asPlatform, "POST", "/v1/members", types.MemberInvite{Role: "auditor", Account: "x"}), 503, nil)
	w.want(w.send(asPlatform, "POST", "/v1/users/fay/reset", nil), 503, nil)
	w.want(w.accept(code, "amy"), 503, nil)
	w.fails(w.logIn("amy"), 422, "LOGIN_FAILED")
	w.fails(w.send(asPlatform, "DELETE", "/v1/tokens/"+id, nil), 409, "LINKS_NOT_REPLACED") // but the token is revoked
	w.restart()
	w.tokensAre(401, token)
	w.tokensAre(200, session)
}
