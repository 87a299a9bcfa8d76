package identity

import (
	"bytes"
	"context"
	"crypto/ed25519"
	"crypto/hkdf"
	"crypto/rand"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"sync"
	"sync/atomic"
	"time"

	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/storage/safefile"
	"github.com/amends-ledger/amends/internal/storage/vfs"
)

// RevocationDelay is how long after a revocation by another process a token may
// still count: the file is read again when it was last read this long ago. A second
// is short for people, and one small read a second is nothing.
const RevocationDelay = time.Second

// ErrFull: the ring remembers as many tokens, keys or revocations as it can, and
// none of them is over.
var ErrFull = errors.New("the key ring's list is full; wait for an entry to expire")

// RingOptions are the parts of a Ring.
type RingOptions struct {
	// Path of the file, in a folder that exists. It holds private keys: nobody
	// but its owner may read it, and one that others can read is refused.
	Path string
	// Keeper has the ring instead of a file; optional.
	Keeper Keeper
	FS     vfs.FS      // default the machine's
	Clock  clock.Clock // default the machine's
	Random io.Reader   // of keys and ids, default crypto/rand's
}

// Keeper has a ring for processes on several machines, as a file has it for those of one. Its
// methods may be called concurrently.
type Keeper interface {
	// Read is what was written last by anybody, or an fs.ErrNotExist. Callers leave it as it is.
	Read() ([]byte, error)
	// Change replaces old, nil if there is none, by what change makes of it; nil changes nothing.
	// Nobody else's change comes between, and it is durable when Change returns nil. change
	// may be called again.
	Change(ctx context.Context, change func(old []byte) ([]byte, error)) error
}

// Ring is the built-in issuer: Ed25519 keys, the tokens that it issued, and what
// was revoked, in one file. Its methods may be called concurrently, and several
// processes may use the same file: the one that serves and the command line. With a
// Keeper they may be on several machines.
//
// A file that can't be read any more, or that is damaged, makes every token
// unavailable: without it nobody knows what was revoked.
type Ring struct {
	file   Keeper
	clock  clock.Clock
	random io.Reader

	latest atomic.Pointer[ringState]
	mu     sync.Mutex // held by whoever reads the file
}

// ringState is the file as of one look. It is not changed once it is latest, but
// replaced; one that came of the same bytes keeps its keys.
type ringState struct {
	looked time.Time
	err    error // why the rest is not to be relied on
	raw    []byte
	file   *ringFile
	keys   map[string]*ringPublic
	ids    map[string]bool
	upTo   map[cutoffKey]time.Time

	apiKeys map[string]Principal // by ID
}

type ringPublic struct {
	publicKey
	retired time.Time
	revoked bool
}

// OpenRing opens the file, or makes it with a first key. An error of safefile or of
// fs is wrapped.
func OpenRing(ctx context.Context, o RingOptions) (*Ring, error) {
	if o.FS == nil {
		o.FS = vfs.OS
	}
	if o.Clock == nil {
		o.Clock = clock.Real{}
	}
	if o.Random == nil {
		o.Random = rand.Reader
	}
	if o.Keeper == nil {
		o.Keeper = safefile.New(o.FS, o.Path)
	}
	r := &Ring{file: o.Keeper, clock: o.Clock, random: o.Random}
	if _, err := r.file.Read(); errors.Is(err, fs.ErrNotExist) {
		err = r.file.Change(ctx, func(old []byte) ([]byte, error) {
			if old != nil { // another process was first
				return nil, nil
			}
			f, err := newRingFile(o.Random, r.now())
			if err != nil {
				return nil, err
			}
			return f.encode()
		})
		if err != nil {
			return nil, fmt.Errorf("create key ring: %w", err)
		}
	}
	if s := r.look(r.clock.Now()); s.err != nil {
		return nil, fmt.Errorf("open key ring: %w", s.err)
	}
	return r, nil
}

// now is to the second, as times in tokens are.
func (r *Ring) now() time.Time { return r.clock.Now().UTC().Truncate(time.Second) }

// look is the file as it was at most RevocationDelay ago. All who find it older
// wait for the one who reads it.
func (r *Ring) look(now time.Time) *ringState {
	seen := r.latest.Load()
	if seen.fresh(now) {
		return seen
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	last := r.latest.Load()
	failedMeanwhile := last != seen && last.err != nil // else each caller in the queue would wait for its own timeout
	if last.fresh(now) || failedMeanwhile {
		return last
	}
	raw, err := r.file.Read()
	s := last.of(raw, err)
	s.looked = now
	r.latest.Store(s)
	return s
}

// fresh is false for a look of the future too: a clock that was set back must not
// keep an old state alive.
func (s *ringState) fresh(now time.Time) bool {
	if s == nil {
		return false
	}
	age := now.Sub(s.looked)
	return age >= 0 && age < RevocationDelay
}

// of is the state after a read. s is the one before it, or nil.
func (s *ringState) of(raw []byte, err error) *ringState {
	if err != nil {
		return &ringState{err: err}
	}
	if s != nil && s.err == nil && bytes.Equal(raw, s.raw) {
		same := *s
		return &same
	}
	f, err := decodeRing(raw)
	if err != nil {
		return &ringState{err: fmt.Errorf("read key ring: %w", err)}
	}
	next := indexed(f)
	next.raw = raw
	for _, k := range f.Keys {
		next.keys[k.ID] = &ringPublic{
			publicKey: publicKey{kid: k.ID, algs: []string{ringAlgorithm}, raw: ed25519.PublicKey(k.Public)},
			retired:   k.Retired, revoked: !k.Revoked.IsZero(),
		}
		if s != nil && s.keys[k.ID] != nil && s.keys[k.ID].same(next.keys[k.ID]) {
			next.keys[k.ID] = s.keys[k.ID] // its tokens need not be verified again
		}
	}
	return next
}

// indexed is the state of a file, still without its signing keys.
func indexed(f *ringFile) *ringState {
	next := &ringState{file: f, keys: map[string]*ringPublic{}, ids: map[string]bool{}, upTo: map[cutoffKey]time.Time{}, apiKeys: map[string]Principal{}}
	for _, t := range f.Tokens {
		if p := t.principal(); p.Abilities != "" {
			p.Issuer = f.Issuer
			next.apiKeys[t.ID] = p
		}
	}
	for _, id := range f.Revoked {
		next.ids[id.ID] = true
	}
	for _, c := range f.Cutoffs {
		role, subject := c.account()
		who := cutoffKey{role, subject, c.Merchant}
		if c.UpTo.After(next.upTo[who]) {
			next.upTo[who] = c.UpTo
		}
	}
	return next
}

// same: the id is a hash of the key.
func (k *ringPublic) same(o *ringPublic) bool {
	return k.kid == o.kid && k.retired.Equal(o.retired) && k.revoked == o.revoked
}

// Derive is a key of 32 bytes for the purpose, which depends on the ring's file
// alone: whoever needs a secret that is not in the log and survives restarts, such
// as the store of second factors, takes one under a purpose of its own.
func (r *Ring) Derive(purpose string) ([]byte, error) {
	s := r.look(r.clock.Now())
	if s.err != nil {
		return nil, fmt.Errorf("derive key: %w", s.err)
	}
	return hkdf.Key(sha256.New, s.file.Seal, nil, "amends/1 "+purpose, 32)
}

// Ready is why tokens can't be checked now, nil if they can.
func (r *Ring) Ready() error { return r.look(r.clock.Now()).err }
