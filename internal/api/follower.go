package api

import (
	"context"
	"net/http"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/auth/access"
)

// MayFollow tells until when the holder of a token may read the events of all merchants:
// whoever hands them on by other ways than HTTP asks it first.
func (s *Server) MayFollow(ctx context.Context, token string) (until time.Time, err error) {
	return s.may(ctx, token, "list-events")
}

// MayPay tells until when the holder of a token may tell what became of payments, as a worker
// does that makes a rail's calls.
func (s *Server) MayPay(ctx context.Context, token string) (until time.Time, err error) {
	return s.may(ctx, token, "rail-callback")
}

// TokenHolder returns the role and subject of a token, such as auditor/reports. They stay the same
// when the token is renewed.
func (s *Server) TokenHolder(ctx context.Context, token string) (string, error) {
	p, err := s.router.Identify(ctx, http.Header{"Authorization": {"Bearer " + token}})
	return p.Actor().String(), err
}

// may judges a token that no request came with.
func (s *Server) may(ctx context.Context, token, operation string) (until time.Time, err error) {
	p, err := s.router.Identify(ctx, http.Header{"Authorization": {"Bearer " + token}})
	if err != nil {
		return time.Time{}, err
	}
	if denial := access.Of(operation).Decide(p, domain.Actor{}, ""); denial != nil {
		return time.Time{}, route.Denied(denial)
	}
	return p.ExpiresAt, nil
}
