package conditions

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/amends-ledger/amends/internal/auth/identity"
	"github.com/amends-ledger/amends/internal/auth/users"
	"github.com/amends-ledger/amends/internal/clock"
)

const (
	// shortLived tokens belong to people, or to programs that renew them.
	shortLived = 7 * 24 * time.Hour
	// tokenNotice leaves time to deploy a new token.
	tokenNotice = 14 * 24 * time.Hour
	// tokenIdle is how long an unused token still counts as in use: over a weekend.
	tokenIdle = 3 * 24 * time.Hour
	// replacedIdle is the same once its holder has used a token that lasts longer.
	replacedIdle = time.Hour
	// maxTokens limits the memory, and the size of the shared record.
	maxTokens = 100
)

// Tokens verifies tokens, and remembers those in use that will soon expire.
type Tokens struct {
	*identity.Verifier

	Ring  *identity.Ring
	Clock clock.Clock

	any  atomic.Bool // spares most requests the lock
	mu   sync.Mutex
	used map[string]tokenUse // by token ID
}

type tokenUse struct {
	identity.Principal
	at       time.Time
	replaced bool
}

// Verify implements api.Tokens.
func (t *Tokens) Verify(ctx context.Context, token string) (identity.Principal, error) {
	p, err := t.Verifier.Verify(ctx, token)
	if err == nil && p.Method == identity.MethodBuiltIn {
		t.note(&p)
	}
	return p, err
}

func (t *Tokens) note(p *identity.Principal) {
	life := p.ExpiresAt.Sub(p.IssuedAt)
	if life < shortLived || users.IsSession(*p) { // a person simply logs in again
		return
	}
	now := t.Clock.Now()
	expiring := p.ExpiresAt.Sub(now) < min(tokenNotice, life/4)
	if !expiring && !t.any.Load() {
		return
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	if expiring {
		if t.used == nil {
			t.used = map[string]tokenUse{}
		}
		if _, known := t.used[p.TokenID]; known || len(t.used) < maxTokens {
			t.used[p.TokenID] = tokenUse{Principal: *p, at: now}
			t.any.Store(true)
		}
		return
	}
	for id, old := range t.used {
		if old.Subject == p.Subject && old.Role == p.Role && old.Merchant == p.Merchant {
			old.replaced = true
			t.used[id] = old
		}
	}
}

// inUse forgets the tokens that are no longer used, and returns the others.
func (t *Tokens) inUse() map[string]tokenUse {
	t.mu.Lock()
	defer t.mu.Unlock()
	now := t.Clock.Now()
	maps.DeleteFunc(t.used, func(_ string, u tokenUse) bool {
		idle := now.Sub(u.at)
		replaced := u.replaced && idle > replacedIdle
		return replaced || idle > tokenIdle
	})
	t.any.Store(len(t.used) > 0)
	return maps.Clone(t.used)
}

func (s *Source) tokenExpiring(context.Context) (all []Finding, _ error) {
	if s.Tokens == nil {
		return nil, nil
	}
	used := s.Tokens.inUse()
	for _, id := range slices.Sorted(maps.Keys(used)) {
		u := used[id]
		err := s.Tokens.Ring.CheckRevoked(u.Principal)
		if identity.KindOf(err) == identity.Unavailable {
			return nil, err
		}
		if err != nil {
			continue
		}
		f := Finding{Subject: u.Subject + " " + id, Value: u.ExpiresAt.UTC().Format(time.DateOnly)}
		f.Detail = fmt.Sprintf("token %s of %s %s is in use, and valid only until %s", id, u.Role, u.Subject, u.ExpiresAt.UTC().Format(time.RFC3339))
		if !s.Now().Before(u.ExpiresAt) {
			f.Stage = "expired"
		}
		all = append(all, f)
	}
	return all, nil
}
