package route

import (
	"cmp"
	"context"
	"errors"
	"net/http"
	"net/http/httptest"
	"testing"
	"testing/synctest"
	"time"

	"github.com/danielgtaylor/huma/v2"

	"github.com/amends-ledger/amends/internal/auth/access"
	"github.com/amends-ledger/amends/internal/auth/identity"
	"github.com/amends-ledger/amends/internal/network/limit"
	"github.com/amends-ledger/amends/internal/storage/pgsql"
)

// tokensAway accepts every token once its outage is over.
type tokensAway struct {
	cause error
	until time.Time
}

func (a tokensAway) Verify(context.Context, string) (identity.Principal, error) {
	if time.Now().Before(a.until) {
		return identity.Principal{}, &identity.Refusal{Kind: identity.Unavailable, Err: a.cause}
	}
	return identity.Principal{Subject: "amy"}, nil
}

func (tokensAway) VerifyLogin(context.Context, string) ([]identity.Principal, error) { return nil, nil }

func TestRequestWaitsForTheDatabaseInTheGate(t *testing.T) {
	const outage = 10 * time.Second
	for name, c := range map[string]struct {
		cause                error
		operation            string
		full, inGate, served bool
	}{
		"a free place":           {cause: pgsql.ErrUnreachable, served: true},
		"its own place":          {cause: pgsql.ErrUnreachable, full: true, inGate: true, served: true},
		"no place":               {cause: pgsql.ErrUnreachable, full: true},
		"a monitor":              {cause: pgsql.ErrUnreachable, operation: "get-health"},
		"a file that is corrupt": {cause: errors.New("invalid JSON")},
	} {
		synctest.Test(t, func(t *testing.T) {
			began := time.Now()
			s := &Router{Options: Options{Tokens: tokensAway{c.cause, began.Add(outage)}, Gate: limit.NewGate(1, 1, 0)}}
			if c.full && s.Gate.Enter(t.Context()) != nil {
				t.Fatal("the gate is not empty")
			}
			r := httptest.NewRequest(http.MethodGet, "/v1/merchants", nil)
			r.Header.Set("Authorization", "Bearer token")
			p, err := s.awaitIdentity(r, access.Of(cmp.Or(c.operation, "get-payout")).Operation, c.inGate)
			if served := err == nil && p.Subject == "amy"; served != c.served || served != (time.Since(began) >= outage) {
				t.Errorf("%s: %v after %v", name, err, time.Since(began))
			}
			if isFull := s.Gate.Stats().InFlight == 1; isFull != c.full {
				t.Errorf("%s: the gate is left with %+v", name, s.Gate.Stats())
			}
		})
	}
}

func TestOnlyReadsAreRepeated(t *testing.T) {
	for op, repeated := range map[*huma.Operation]bool{
		{Method: http.MethodGet, OperationID: "get-payout"}:      true,
		{Method: http.MethodGet, OperationID: "get-health"}:      false,
		{Method: http.MethodPost, OperationID: "request-payout"}: false,
	} {
		synctest.Test(t, func(t *testing.T) {
			next := pgsql.ErrUnreachable
			err := awaitRead(t.Context(), op, func() (err error) {
				err, next = next, nil
				return err
			})
			if (err == nil) != repeated {
				t.Errorf("%s: %v", op.OperationID, err)
			}
		})
	}
}
