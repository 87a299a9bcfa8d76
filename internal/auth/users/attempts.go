package users

import (
	"context"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"net/netip"
	"slices"
	"time"
)

const (
	// freeAttempts allows for typing mistakes. The last of them locks the name for that source for
	// firstLock, and each further one doubles that, up to maxLock: about 100 guesses a day.
	freeAttempts = 5
	firstLock    = time.Minute
	maxLock      = 15 * time.Minute
	// attemptsTTL is how long after the last attempt the count is kept.
	attemptsTTL = 24 * time.Hour
	// maxSources limits the counts of one name, so that more addresses do not buy more guesses.
	// Further addresses share one attempt every sharedPause.
	maxSources  = 30
	sharedPause = time.Minute
	// The last maxKnown addresses from which a user logged in keep their own counts for knownTTL,
	// however many others fail.
	maxKnown = 10
	knownTTL = 30 * 24 * time.Hour
	// maxUnknownCounts limits the counts for names without a login. Counts of real logins are never
	// evicted, or a flood of other names would reset them.
	maxUnknownCounts = 4_096
)

// LockedError means that no password is checked for a name from the caller's source before Until.
type LockedError struct{ Until time.Time }

func (e *LockedError) Error() string {
	return "too many failed attempts: locked until " + e.Until.UTC().Format(time.RFC3339)
}

// source is where a password comes from: a network, or a session whose user confirms a change.
// Failures are counted by name and source, so that a stranger's do not lock the user out.
type source struct{ network, session string }

// source groups IPv6 addresses by /48, the most that one subscriber usually gets.
func (o Origin) source() source {
	if ip, err := netip.ParseAddr(o.Address); err == nil && ip.Is6() {
		return source{network: netip.PrefixFrom(ip, 48).Masked().String()}
	}
	return source{network: o.Address}
}

// attempts counts the consecutive failures for a name from a source. They are stored in the order
// of their last attempt.
type attempts struct {
	Name     string    `json:"name"`             // a keyed hash, because people type passwords into the name field
	Source   string    `json:"source,omitempty"` // a keyed hash; "" for the addresses beyond maxSources
	Exists   bool      `json:"exists,omitempty"`
	Count    int       `json:"count"`
	Last     time.Time `json:"last"`
	LoggedIn time.Time `json:"logged_in,omitzero"` // set for a known address
}

func (a attempts) known() bool { return !a.LoggedIn.IsZero() }

func (a attempts) lockedUntil() time.Time {
	switch {
	case a.Source == "":
		return a.Last.Add(sharedPause)
	case a.Count < freeAttempts:
		return time.Time{}
	}
	const maxDoublings = 10 // avoids an overflow
	return a.Last.Add(min(firstLock<<min(a.Count-freeAttempts, maxDoublings), maxLock))
}

// changeAttempts calls fn with an empty count for the name and source, and with all counts that
// have not expired. It stores the list that fn returns.
func (d *Directory) changeAttempts(ctx context.Context, name string, from source, fn func(own attempts, all []attempts) ([]attempts, error)) error {
	key, err := d.ring.Derive("login attempts")
	if err != nil {
		return err
	}
	hash := func(text string) string {
		mac := hmac.New(sha256.New, key)
		mac.Write([]byte(text))
		return hex.EncodeToString(mac.Sum(nil)[:12])
	}
	own := attempts{Name: hash(name), Source: hash(name + "\x00" + from.network + "\x00" + from.session)}
	return d.attempts.Change(ctx, func(old []byte) ([]byte, error) {
		var stored []attempts
		if json.Unmarshal(old, &stored) != nil { // damaged counts start again, so that people can log in
			stored = nil
		}
		all, now := []attempts{}, d.clock.Now()
		for _, a := range stored {
			if now.Sub(a.Last) >= attemptsTTL {
				a.Count = 0
			}
			if now.Sub(a.LoggedIn) >= knownTTL {
				a.LoggedIn = time.Time{}
			}
			if a.Count > 0 || a.known() {
				all = append(all, a)
			}
		}
		all, err := fn(own, all)
		if err != nil {
			return nil, err
		}
		return json.Marshal(all)
	})
}

// takeCount removes the count with the name and source of own from all. It returns own if there is none.
func takeCount(all []attempts, own attempts) (_ attempts, others []attempts, found bool) {
	i := slices.IndexFunc(all, func(a attempts) bool { return a.Name == own.Name && a.Source == own.Source })
	if i < 0 {
		return own, all, false
	}
	own = all[i]
	return own, slices.Delete(all, i, i+1), true
}

// makeRoom removes the oldest matching count if limit of them match.
func makeRoom(all []attempts, limit int, match func(attempts) bool) []attempts {
	if countMatches(all, match) < limit {
		return all
	}
	i := slices.IndexFunc(all, match)
	return slices.Delete(all, i, i+1)
}

func countMatches(all []attempts, match func(attempts) bool) (n int) {
	for _, a := range all {
		if match(a) {
			n++
		}
	}
	return n
}

// countAttempt records an attempt as failed, or returns a LockedError.
func (d *Directory) countAttempt(ctx context.Context, name string, from source, exists bool) error {
	return d.changeAttempts(ctx, name, from, func(own attempts, all []attempts) ([]attempts, error) {
		own, others, found := takeCount(all, own)
		failing := func(a attempts) bool { return a.Name == own.Name && a.Source != "" && !a.known() }
		if !found && from.session == "" && countMatches(others, failing) >= maxSources {
			own, others, _ = takeCount(others, attempts{Name: own.Name})
		}
		now := d.clock.Now().UTC()
		if until := own.lockedUntil(); now.Before(until) {
			return nil, &LockedError{until}
		}
		own.Exists, own.Count, own.Last = exists, own.Count+1, now
		return append(makeRoom(others, maxUnknownCounts, func(a attempts) bool { return !a.Exists }), own), nil
	})
}

// clearAttempts records a success. It lifts the locks of other sources only if everywhere is set:
// a user's daily login must not give a stranger new guesses.
func (d *Directory) clearAttempts(ctx context.Context, name string, from source, everywhere bool) error {
	return d.changeAttempts(ctx, name, from, func(own attempts, all []attempts) ([]attempts, error) {
		_, others, _ := takeCount(all, own)
		for i, a := range others {
			if everywhere && a.Name == own.Name {
				others[i].Count = 0
			}
		}
		if from.session != "" {
			return others, nil
		}
		own.Exists, own.LoggedIn = true, d.clock.Now().UTC()
		return append(makeRoom(others, maxKnown, func(a attempts) bool { return a.Name == own.Name && a.known() }), own), nil
	})
}
