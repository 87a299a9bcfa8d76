package identity

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"
)

// ErrUnknown: the ring has no such token or key.
var ErrUnknown = errors.New("not found")

// change replaces the file, and what this process sees of it.
func (r *Ring) change(ctx context.Context, change func(*ringFile) error) error {
	err := r.file.Change(ctx, func(old []byte) ([]byte, error) {
		f, err := decodeRing(old)
		if err != nil {
			return nil, fmt.Errorf("read key ring: %w", err)
		}
		f.dropRevokedAPIKeys()
		if err := change(f); err != nil {
			return nil, err
		}
		return f.encode()
	})
	r.reload() // whatever happened, this process sees the stored state at once
	return err
}

// reload reads the file, however recently it was read.
func (r *Ring) reload() *ringState {
	r.mu.Lock()
	defer r.mu.Unlock()
	raw, err := r.file.Read()
	s := r.latest.Load().of(raw, err)
	s.looked = r.clock.Now()
	r.latest.Store(s)
	return s
}

// RevokeToken voids one token by its id, also one of a provider, and tells whether
// it was not so before. An id that the ring did not issue may be a provider's jti:
// that it is unknown is no error.
func (r *Ring) RevokeToken(ctx context.Context, id string) (news bool, err error) {
	if id == "" {
		return false, fmt.Errorf("revoke token: %w", ErrUnknown)
	}
	err = r.change(ctx, func(f *ringFile) (err error) {
		news = false // it may be called again
		if slices.ContainsFunc(f.Revoked, func(e revokedID) bool { return e.ID == id }) {
			return nil
		}
		news = true
		f.Revoked, err = makeRoom(f.Revoked, maxListed, func(e revokedID) bool { return r.over(e.At) })
		f.Revoked = append(f.Revoked, revokedID{id, r.now()})
		return err
	})
	if err != nil {
		return false, fmt.Errorf("revoke token %s: %w", id, err)
	}
	return news, nil
}

// over: no token that was issued by then lives any more.
func (r *Ring) over(at time.Time) bool { return r.now().After(at.Add(MaxTTL + 2*Leeway)) }

// RevokeAll voids all tokens, whoever issued them, that a subject was given up to
// now, in one merchant or, if merchant is "", in all; or with an empty subject all
// of a merchant. Tokens that are issued later count; those of a provider, whose
// clock may be ahead of ours, if they are issued more than Leeway later.
func (r *Ring) RevokeAll(ctx context.Context, subject, merchant string) error {
	if subject == "" && merchant == "" {
		return fmt.Errorf("revoke all: %w: specify a subject or a merchant", ErrGrant)
	}
	err := r.change(ctx, func(f *ringFile) error { return f.addCutoff(r, revokedFrom{subject, merchant, r.now()}) })
	if err != nil {
		return fmt.Errorf("revoke all tokens of subject %q, merchant %q: %w", subject, merchant, err)
	}
	return nil
}

// RevokeUpTo revokes every token, including a provider's, that was issued at or before t. It is for
// a ring from a backup, which lacks later revocations. Listed tokens that are dated in the future are revoked too.
func (r *Ring) RevokeUpTo(ctx context.Context, t time.Time) error {
	t = t.UTC().Truncate(time.Second)
	if s := r.look(r.clock.Now()); r.over(t) || s.err == nil && !s.upTo[cutoffKey{}].Before(t) {
		return nil
	}
	err := r.change(ctx, func(f *ringFile) (err error) {
		if err := f.revokeAhead(r); err != nil {
			return err
		}
		f.Cutoffs, err = makeRoom(f.Cutoffs, maxListed, func(c revokedFrom) bool { return r.over(c.UpTo) })
		f.Cutoffs = append(f.Cutoffs, revokedFrom{UpTo: t})
		return err
	})
	if err != nil {
		return fmt.Errorf("revoke all tokens: %w", err)
	}
	return nil
}

// RotateKey makes a new key, which signs from now on, and returns its id. Tokens of
// the old one live on; its private part is gone from the file.
func (r *Ring) RotateKey(ctx context.Context) (id string, err error) {
	err = r.change(ctx, func(f *ringFile) error {
		if err := f.rotate(r); err != nil {
			return err
		}
		id = f.signer().ID
		return nil
	})
	if err != nil {
		return "", fmt.Errorf("rotate key: %w", err)
	}
	return id, nil
}

// RotateKeyForEpoch rotates the signing key unless that was done for this epoch of the ledger. A
// restored copy starts an epoch, so the original, which has the same earlier keys, rejects the
// copy's tokens.
func (r *Ring) RotateKeyForEpoch(ctx context.Context, epoch string) error {
	// Recorded as a revoked ID, because earlier releases refuse a file with an unknown field.
	done := "epoch:" + epoch
	if r.look(r.clock.Now()).ids[done] {
		return nil
	}
	err := r.change(ctx, func(f *ringFile) (err error) {
		if slices.ContainsFunc(f.Revoked, func(e revokedID) bool { return e.ID == done }) {
			return nil // another process was first
		}
		if f.Revoked, err = makeRoom(f.Revoked, maxListed, func(e revokedID) bool { return r.over(e.At) }); err != nil {
			return err
		}
		f.Revoked = append(f.Revoked, revokedID{done, r.now()})
		return f.rotate(r)
	})
	if err != nil {
		return fmt.Errorf("rotate key after a restore: %w", err)
	}
	return nil
}

func (f *ringFile) rotate(r *Ring) (err error) {
	last := f.signer()
	last.Retired, last.Seed = r.now(), nil
	if f.Keys, err = makeRoom(f.Keys, maxRingKeys, func(k ringKey) bool { return r.over(k.Retired) }); err != nil {
		return err
	}
	return f.addKey(r.random, r.now())
}

// RevokeKey voids all tokens that a key signed. If it is the one that signs, a new
// one takes its place.
func (r *Ring) RevokeKey(ctx context.Context, id string) error {
	err := r.change(ctx, func(f *ringFile) error {
		at := slices.IndexFunc(f.Keys, func(k ringKey) bool { return k.ID == id })
		if at < 0 {
			return ErrUnknown
		}
		if f.Keys[at].Revoked.IsZero() {
			f.Keys[at].Revoked = r.now()
		}
		if f.signer().ID == id {
			return f.rotate(r)
		}
		return nil
	})
	if err != nil {
		return fmt.Errorf("revoke key %s: %w", id, err)
	}
	return nil
}

// Listed is a token that the ring issued, and what became of it.
type Listed struct {
	Issued
	State string // "live", "expired" or "revoked"
}

// Tokens lists what was issued, the oldest first: what still counts and, as long as
// there is room, what is over. Tokens of StepUp are not among them. It reads the ring again,
// because a revocation that works through the list must not miss what another process has just issued.
func (r *Ring) Tokens() ([]Listed, error) {
	s := r.reload()
	now := r.clock.Now()
	if s.err != nil {
		return nil, fmt.Errorf("list tokens: %w", s.err)
	}
	all := make([]Listed, 0, len(s.file.Tokens))
	for _, t := range s.file.Tokens {
		l := Listed{Issued: t, State: "live"}
		p := t.principal()
		if _, no := r.find(context.Background(), now, t.Key); no != nil && p.Abilities == "" || s.revoked(p) != nil {
			l.State = "revoked"
		} else if (lifetime{expires: t.Expires}).check(now) != nil {
			l.State = "expired"
		}
		all = append(all, l)
	}
	return all, nil
}

// RingKey is a key of the ring, without its private part.
type RingKey struct {
	ID    string
	Made  time.Time
	State string    // "signs", "retired" or "revoked"
	Since time.Time // when it was retired or revoked; zero for the one that signs
}

// Keys lists the keys, the oldest first; the last one signs.
func (r *Ring) Keys() ([]RingKey, error) {
	s := r.look(r.clock.Now())
	if s.err != nil {
		return nil, fmt.Errorf("list keys: %w", s.err)
	}
	all := make([]RingKey, 0, len(s.file.Keys))
	for _, k := range s.file.Keys {
		key := RingKey{ID: k.ID, Made: k.Made, State: "signs"}
		switch {
		case !k.Revoked.IsZero():
			key.State, key.Since = "revoked", k.Revoked
		case !k.Retired.IsZero():
			key.State, key.Since = "retired", k.Retired
		}
		all = append(all, key)
	}
	return all, nil
}
