package api

import (
	"context"
	"errors"

	"github.com/amends-ledger/amends/api/identity"
	"github.com/amends-ledger/amends/internal/clock"
)

// revoked reports whether the reader's token was revoked. It is cheap enough to ask before every event.
func (f *feed) revoked() bool {
	if f.call.owned {
		return false
	}
	_, err := f.server.identify(f.request.Context(), f.request.Header)
	return identity.KindOf(err) == identity.Revoked
}

// still reports whether the reader may continue. It is asked at every ping, and also notices an
// expired token or a lost permission.
func (f *feed) still(ctx context.Context) bool {
	s := f.server
	if f.call.owned {
		return true
	}
	if _, err := s.identify(ctx, f.request.Header); err != nil {
		return identity.KindOf(err) == identity.Unavailable || errors.Is(err, clock.ErrJumped) // not the reader's fault
	}
	return s.standing(ctx, f.entry, f.call) == nil
}
