package users

import (
	"context"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"slices"
	"time"
)

const (
	// freeAttempts allows for typing mistakes. The last of them locks the name for firstLock, and
	// each further one doubles that, up to maxLock: about 100 guesses a day. A longer lock would
	// let anybody who knows a name keep its owner out for longer.
	freeAttempts = 5
	firstLock    = time.Minute
	maxLock      = 15 * time.Minute
	// attemptsTTL is how long after the last attempt the count is kept.
	attemptsTTL = 24 * time.Hour
	// maxUnknownNames limits the counts for names without a login. Counts of real logins are never
	// evicted, or a flood of other names would reset them.
	maxUnknownNames = 4_096
)

// LockedError means that no password is checked for a name before Until.
type LockedError struct{ Until time.Time }

func (e *LockedError) Error() string {
	return "too many failed attempts: locked until " + e.Until.UTC().Format(time.RFC3339)
}

// attempts counts the consecutive failures for a name. They are stored in the order of their last
// attempt.
type attempts struct {
	Name   string    `json:"name"` // a keyed hash, because people type passwords into the name field
	Exists bool      `json:"exists,omitempty"`
	Count  int       `json:"count"`
	Last   time.Time `json:"last"`
}

func (a attempts) lockedUntil() time.Time {
	if a.Count < freeAttempts {
		return time.Time{}
	}
	const maxDoublings = 10 // avoids an overflow
	return a.Last.Add(min(firstLock<<min(a.Count-freeAttempts, maxDoublings), maxLock))
}

// changeAttempts calls fn with the count of a name, taken out of the list of the others. It stores
// the list that fn returns, unless that is nil.
func (d *Directory) changeAttempts(ctx context.Context, name string, fn func(own attempts, others []attempts) ([]attempts, error)) error {
	key, err := d.ring.Derive("login attempts")
	if err != nil {
		return err
	}
	mac := hmac.New(sha256.New, key)
	mac.Write([]byte(name))
	hashed := hex.EncodeToString(mac.Sum(nil)[:12])
	return d.attempts.Change(ctx, func(old []byte) ([]byte, error) {
		var stored []attempts
		if json.Unmarshal(old, &stored) != nil { // damaged counts start again, so that people can log in
			stored = nil
		}
		own, others, now := attempts{Name: hashed}, []attempts{}, d.clock.Now()
		for _, a := range stored {
			switch {
			case now.Sub(a.Last) >= attemptsTTL:
			case a.Name == hashed:
				own = a
			default:
				others = append(others, a)
			}
		}
		all, err := fn(own, others)
		if err != nil || all == nil {
			return nil, err
		}
		return json.Marshal(all)
	})
}

// countAttempt records an attempt as failed, or returns a LockedError.
func (d *Directory) countAttempt(ctx context.Context, name string, exists bool) error {
	return d.changeAttempts(ctx, name, func(own attempts, others []attempts) ([]attempts, error) {
		now := d.clock.Now().UTC()
		if until := own.lockedUntil(); now.Before(until) {
			return nil, &LockedError{until}
		}
		unknown := 0
		for i, a := range slices.Backward(others) {
			if a.Exists {
				continue
			}
			if unknown++; unknown >= maxUnknownNames {
				others = slices.Delete(others, i, i+1)
				break
			}
		}
		return append(others, attempts{own.Name, exists, own.Count + 1, now}), nil
	})
}

func (d *Directory) clearAttempts(ctx context.Context, name string) error {
	return d.changeAttempts(ctx, name, func(own attempts, others []attempts) ([]attempts, error) {
		if own.Count == 0 {
			return nil, nil
		}
		return others, nil
	})
}
