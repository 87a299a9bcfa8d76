package api

import (
	"context"
	"encoding/base32"
	"testing"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/auth/totp"
	"github.com/amends-ledger/amends/internal/clock/clocktest"
	"github.com/amends-ledger/amends/internal/text/explain"
)

// recordedConnections only records each change.
type recordedConnections struct{ Connections }

func (recordedConnections) List(context.Context) (types.Connections, error) {
	return types.Connections{}, nil
}

func (recordedConnections) Leftovers(context.Context) (types.SandboxLeftovers, error) {
	return types.SandboxLeftovers{}, nil
}

func (recordedConnections) Save(_ context.Context, c types.ConnectionSave, _ explain.Lang, record func(string) error) (types.ConnectionResult, error) {
	return types.ConnectionResult{Changed: true}, record(c.Kind)
}

func (recordedConnections) Remove(_ context.Context, kind, _ string, record func(string) error) (types.ConnectionResult, error) {
	return types.ConnectionResult{Changed: true}, record(kind)
}

func (recordedConnections) RecoveryKey(_ context.Context, record func(string) error) (types.RecoveryKey, error) {
	return types.RecoveryKey{}, record("key")
}

func (recordedConnections) GoLive(_ context.Context, record func(string) error) (types.ConnectionResult, error) {
	return types.ConnectionResult{Changed: true}, record("go-live")
}

func (w *world) administrator() string {
	var link types.Invitation
	w.want(w.must(asPlatform, "POST", "/v1/members", types.MemberInvite{Role: "platform", Account: "admin"}), 201, &link)
	return w.tokenIn(w.accept(link.Code, "admin"))
}

func asVerifiedAdministrator(w *world, q *exampleRequest) {
	q.token, q.fields["verification"] = w.administrator(), types.AdministratorProof{Password: testPassword}
}

// An administrator who is also an owner can give a code of that owner's second factor instead.
func TestConnectionsAcceptSecondFactor(t *testing.T) {
	t.Parallel()
	w := newWorldWith(t, func(o *Options) { o.Upkeep.Connections = recordedConnections{} })
	w.open()
	admin := w.administrator()
	w.must(admin, "POST", m1+"/owner-login", nil)
	var enrolment types.SecondFactorEnrolment
	w.want(w.must(asOwner, "POST", m1+"/second-factor", nil), 201, &enrolment)
	secret, _ := base32.StdEncoding.DecodeString(enrolment.Secret)
	now := clocktest.Now()
	w.must(asOwner, "POST", m1+"/second-factor:confirm", node{"code": totp.Code(secret, now)})
	next := types.AdministratorProof{Code: totp.Code(secret, now.Add(30*time.Second))}
	w.want(w.send(admin, "POST", "/v1/recovery-key", next), 200, nil)
	w.want(w.send(admin, "POST", "/v1/recovery-key", next), 422, nil) // a code works once
}

// Neither a program's token nor an open session is enough.
func TestConnectionsNeedThePerson(t *testing.T) {
	t.Parallel()
	w := newWorldWith(t, func(o *Options) { o.Upkeep.Connections = recordedConnections{} })
	admin := w.administrator()
	for _, tt := range []struct {
		token  string
		proof  types.AdministratorProof
		status int
	}{
		{asPlatform, types.AdministratorProof{Password: testPassword}, 409},
		{admin, types.AdministratorProof{}, 403},
		{admin, types.AdministratorProof{Password: "wrong"}, 422},
		{admin, types.AdministratorProof{Password: testPassword}, 200},
	} {
		for path, body := range map[string]any{
			"/v1/connections:go-live": tt.proof,
			"/v1/recovery-key":        tt.proof,
			"/v1/connections:save":    node{"kind": "wecom", "verification": tt.proof},
			"/v1/connections:remove":  node{"kind": "wecom", "verification": tt.proof},
		} {
			if got := w.send(tt.token, "POST", path, body); got.StatusCode != tt.status {
				t.Errorf("%s with %+v: %d, want %d: %s", path, tt.proof, got.StatusCode, tt.status, got.body)
			}
		}
	}
}
