package identity

import (
	"fmt"
	"slices"
	"time"
)

// A fast clock leaves revocations that reach into the future. They cannot be taken back, since they
// also cover tokens that the ring does not list. A later token must therefore be dated after them.
// Its nbf has the real time of issue, and its life runs from then. An earlier release, which knows
// nothing of this, accepts it from its iat.

// leadOf is how far a token's date is ahead of now; 0 within the Leeway.
func leadOf(dated, now time.Time) time.Duration {
	if lead := dated.Sub(now); lead > Leeway {
		return lead
	}
	return 0
}

// expiry is the end of a token that is issued now under a date.
func expiry(dated, now time.Time, ttl time.Duration) time.Time {
	return dated.Add(ttl.Truncate(time.Second) - leadOf(dated, now))
}

// fromRealIssue moves the life of a built-in token to its nbf.
func (l lifetime) fromRealIssue() lifetime {
	if !l.notBefore.IsZero() {
		l.lead = leadOf(l.issued, l.notBefore)
		l.expires = l.expires.Add(-l.lead)
	}
	return l
}

// checkAhead accepts a token before its date only while the ring lists it. A restore revokes by
// date, and would miss one that was issued after the backup.
func (r *Ring) checkAhead(now time.Time, p Principal) *Refusal {
	lists := func(s *ringState) bool {
		return s.err == nil && slices.ContainsFunc(s.file.Tokens, func(t Issued) bool { return t.ID == p.TokenID })
	}
	if leadOf(p.IssuedAt, now) == 0 || lists(r.look(now)) || lists(r.readSince(now)) {
		return nil
	}
	return refuse(FromFuture, "issued at %s", p.IssuedAt.Format(time.RFC3339))
}

// revokeAhead revokes the listed tokens that a cutoff at the present would miss.
func (f *ringFile) revokeAhead(r *Ring) (err error) {
	for _, t := range f.Tokens {
		if leadOf(t.Issued, r.now()) == 0 || slices.ContainsFunc(f.Revoked, func(e revokedID) bool { return e.ID == t.ID }) {
			continue
		}
		if f.Revoked, err = makeRoom(f.Revoked, maxListed, func(e revokedID) bool { return r.over(e.At) }); err != nil {
			return err
		}
		f.Revoked = append(f.Revoked, revokedID{t.ID, t.Issued})
	}
	return nil
}

// DatedAhead returns what a fast clock has left: the tokens that are refused until their time of
// issue, and the end of the revocations that reach into the future, or the zero time.
func (r *Ring) DatedAhead() (refused []Issued, revokedUntil time.Time, err error) {
	s, now := r.reload(), r.now()
	if s.err != nil {
		return nil, time.Time{}, fmt.Errorf("list tokens: %w", s.err)
	}
	for _, t := range s.file.Tokens {
		p := t.principal()
		afterRevocation := t.Issued.Equal(s.file.after(p, now))
		if leadOf(t.Issued, now) > 0 && p.Abilities == "" && !afterRevocation && s.revoked(p) == nil {
			refused = append(refused, t)
		}
	}
	for _, c := range s.file.Cutoffs {
		if leadOf(c.UpTo, now) > 0 && c.UpTo.After(revokedUntil) {
			revokedUntil = c.UpTo
		}
	}
	return refused, revokedUntil, nil
}
