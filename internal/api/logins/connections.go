package logins

import (
	"context"
	"net/http"

	"github.com/danielgtaylor/huma/v2"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/auth/totp"
	"github.com/amends-ledger/amends/internal/auth/users"
	"github.com/amends-ledger/amends/internal/text/explain"
)

// connections is api.Connections.
type connections interface {
	List(ctx context.Context) (types.Connections, error)
	Leftovers(ctx context.Context) (types.SandboxLeftovers, error)
	Save(ctx context.Context, c types.ConnectionSave, lang explain.Lang, record func(id string) error) (types.ConnectionResult, error)
	Remove(ctx context.Context, kind, name string, record func(id string) error) (types.ConnectionResult, error)
	RecoveryKey(ctx context.Context, record func(id string) error) (types.RecoveryKey, error)
	GoLive(ctx context.Context, record func(id string) error) (types.ConnectionResult, error)
}

type connectionsQuery struct {
	SkipLeftovers bool `query:"skip_leftovers" doc:"Omit leftovers, for which a sandbox reads its whole log"`
}

// ConnectionRoutes adds the routes that change the providers' credentials. all may be nil.
func (s *Handlers) ConnectionRoutes(all connections) {
	s.connections = all
	op := func(id, path, summary, description string) huma.Operation {
		return huma.Operation{
			OperationID: id, Method: http.MethodPost, Path: path, Summary: summary, Tags: []string{"operations"}, Errors: userErrors(),
			Description: description + " Needs the administrator in person, and is recorded as an access change.",
		}
	}
	// admit returns what records the call's change.
	admit := func(ctx context.Context, c *route.Call, proof types.AdministratorProof, action domain.AccessAction) (func(string) error, error) {
		if err := s.verifyAdministrator(ctx, c, proof); err != nil {
			return nil, err
		}
		if all == nil {
			return nil, route.NewProblem(http.StatusNotImplemented, "NOT_CONFIGURED", "this server does not manage connections", "")
		}
		return func(id string) error { return s.record(ctx, c, domain.RecordAccess{Action: action, ID: id}) }, nil
	}
	route.Add(s.router, huma.Operation{
		OperationID: "list-connections", Method: http.MethodGet, Path: "/v1/connections", Summary: "List connections and their kinds", Tags: []string{"operations"},
	}, func(ctx context.Context, _ *route.Call, in *connectionsQuery) (*route.Body[types.Connections], error) {
		if all == nil {
			return route.OK(types.Connections{Connections: []types.Connection{}, Kinds: []types.ConnectionKind{}}), nil
		}
		list, err := all.List(ctx)
		if err == nil && !in.SkipLeftovers {
			list.Leftovers, err = all.Leftovers(ctx)
		}
		return route.OK(list), err
	})
	route.Add(s.router, op("save-connection", "/v1/connections:save", "Test and save a connection", "Nothing is saved unless the test passes. A rail that only lacks a setting is saved, with a finding that names it."),
		func(ctx context.Context, c *route.Call, in *struct{ Body types.ConnectionSave }) (*route.Body[types.ConnectionResult], error) {
			record, err := admit(ctx, c, in.Body.Verification, domain.AccessConnectionSaved)
			if err != nil {
				return nil, err
			}
			result, err := all.Save(ctx, in.Body, c.Lang, record)
			return route.OK(result), err
		})
	route.Add(s.router, op("remove-connection", "/v1/connections:remove", "Remove a connection", "A rail or an SMS provider that is in use can only be closed or replaced."),
		func(ctx context.Context, c *route.Call, in *struct{ Body types.ConnectionRemove }) (*route.Body[types.ConnectionResult], error) {
			record, err := admit(ctx, c, in.Body.Verification, domain.AccessConnectionRemoved)
			if err != nil {
				return nil, err
			}
			result, err := all.Remove(ctx, in.Body.Kind, in.Body.Name, record)
			return route.OK(result), err
		})
	route.Add(s.router, op("go-live", "/v1/connections:go-live", "Go live with the staged connections",
		"Replaces the sandbox with a ledger that has its set-up and real orders, and none of its money or payouts. "+
			"A sandbox with imported payouts is refused. Later requests wait for the switch; list-connections shows its result."),
		func(ctx context.Context, c *route.Call, in *struct{ Body types.AdministratorProof }) (*route.Body[types.ConnectionResult], error) {
			record, err := admit(ctx, c, in.Body, domain.AccessConnectionSaved)
			if err != nil {
				return nil, err
			}
			result, err := all.GoLive(ctx, record)
			return route.OK(result), err
		})
	route.Add(s.router, op("download-recovery-key", "/v1/recovery-key", "Download the recovery key", "A backup bucket can be saved only after this."),
		func(ctx context.Context, c *route.Call, in *struct{ Body types.AdministratorProof }) (*route.Body[types.RecoveryKey], error) {
			record, err := admit(ctx, c, in.Body, domain.AccessRecoveryKeyShown)
			if err != nil {
				return nil, err
			}
			key, err := all.RecoveryKey(ctx, record)
			return route.OK(key), err
		})
}

// verifyAdministrator admits the operator, who has the data directory anyway, and a person who
// gives a password or a second factor. A program's token is never enough.
func (s *Handlers) verifyAdministrator(ctx context.Context, c *route.Call, proof types.AdministratorProof) error {
	if c.Owned {
		return nil
	}
	if !users.IsSession(c.Principal) {
		return sessionNeeded()
	}
	if proof.Code == "" || proof.Password != "" || s.Factors == nil {
		return s.verifyPerson(ctx, c, &types.Verification{Password: proof.Password}, "the administrator")
	}
	if err := s.router.Jumped(); err != nil {
		return err
	}
	d, err := s.users(ctx)
	if err != nil {
		return err
	}
	_, roles, err := d.Session(c.Principal)
	if err != nil {
		return s.userProblem(err)
	}
	for _, g := range roles {
		who := totp.Account{Merchant: g.Merchant, Owner: g.Account}
		if g.Role != domain.RoleOwner {
			continue
		}
		if state, err := s.Factors.State(ctx, who); err == nil && state.Enrolled {
			if err := s.Factors.Verify(ctx, who, proof.Code); err != nil {
				return factorProblem(err, s.Clock.Now())
			}
			return nil
		}
	}
	return factorProblem(totp.ErrNotEnrolled, s.Clock.Now())
}
