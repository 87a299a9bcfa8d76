package route

import (
	"errors"
	"net/http"

	"github.com/amends-ledger/amends/internal/auth/identity"
	"github.com/amends-ledger/amends/internal/storage/pgsql"
)

// awaitIdentity is Identify, but waits for a database that is unavailable, since that has the revocations. A request
// waits only in a place of the gate.
func (s *Router) awaitIdentity(r *http.Request, inGate bool) (identity.Principal, error) {
	p, err := s.Identify(r.Context(), r.Header)
	if !errors.Is(err, pgsql.ErrUnreachable) {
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
