package route

import (
	"context"
	"errors"
	"net/http"

	"github.com/danielgtaylor/huma/v2"

	"github.com/amends-ledger/amends/internal/auth/identity"
	"github.com/amends-ledger/amends/internal/storage/pgsql"
)

// monitoring is the operation of the health and the metrics. It never waits, or its monitor would time out.
const monitoring = "get-health"

// awaitRead calls a handler, and repeats a read while its database is unavailable. The statements of a command wait
// by themselves.
func awaitRead(ctx context.Context, op *huma.Operation, handle func() error) error {
	if op.Method != http.MethodGet || op.OperationID == monitoring {
		return handle()
	}
	return pgsql.Await(ctx, handle)
}

// awaitIdentity is Identify, but waits for a database that is unavailable, since that has the revocations. A request
// waits only in a place of the gate.
func (s *Router) awaitIdentity(r *http.Request, operation string, inGate bool) (identity.Principal, error) {
	p, err := s.Identify(r.Context(), r.Header)
	if !errors.Is(err, pgsql.ErrUnreachable) || operation == monitoring {
		return p, err
	}
	if !inGate && s.Gate != nil {
		if s.Gate.Enter(r.Context()) != nil {
			return p, err
		}
		defer s.Gate.Leave()
	}
	err = pgsql.Await(r.Context(), func() error {
		p, err = s.Identify(r.Context(), r.Header)
		return err
	})
	return p, err
}
