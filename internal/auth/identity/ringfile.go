package identity

import (
	"bytes"
	"crypto/ed25519"
	"crypto/sha256"
	"encoding/base32"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/amends-ledger/amends/domain"
)

// ringFile is the ring as it is stored. Lists are kept in the order in which things
// were done. What is over is not taken out for being over, but only when a list is
// full: a machine whose clock was wrong for a minute must not forget a revocation.
type ringFile struct {
	Version int           `json:"version"`
	Issuer  string        `json:"issuer"`
	Seal    []byte        `json:"seal"` // other keys are derived from it, see Ring.Derive
	Keys    []ringKey     `json:"keys"` // the last one signs
	Tokens  []Issued      `json:"tokens"`
	Revoked []revokedID   `json:"revoked"`
	Cutoffs []revokedFrom `json:"cutoffs"`
	// Sum is of everything else: a digit that rots in the id of a revoked token would make
	// the token good again. Files of the first release have none.
	Sum string `json:"sum,omitempty"`
}

// ErrDamaged says that the ring's file is not what was written.
var ErrDamaged = errors.New("the key ring file is corrupt")

// Inspect says whether a file has a whole ring. It changes nothing.
func Inspect(file []byte) error {
	_, err := decodeRing(file)
	return err
}

// ringKey is a key of the ring. The private part is there as long as it signs.
type ringKey struct {
	ID      string    `json:"id"`
	Public  []byte    `json:"public"`
	Seed    []byte    `json:"seed,omitempty"`
	Made    time.Time `json:"made"`
	Retired time.Time `json:"retired,omitzero"` // signs no more; its tokens live on
	Revoked time.Time `json:"revoked,omitzero"` // its tokens are void
}

// revokedID is a token that is void.
type revokedID struct {
	ID string    `json:"id"`
	At time.Time `json:"at"`
}

// revokedFrom voids all tokens of a subject, of a merchant, or of a subject of a
// merchant, that were issued up to an instant.
type revokedFrom struct {
	Subject  string    `json:"subject,omitempty"`
	Merchant string    `json:"merchant,omitempty"`
	UpTo     time.Time `json:"up_to"`
}

const (
	ringVersion = 1
	sealBytes   = 32
	// maxListed bounds the tokens, and the revocations of either sort, that the
	// file holds: 2 MB of them, read and compared once a second.
	maxListed = 10_000
	// maxRingKeys bounds the keys: a rotation a day for as long as tokens live.
	maxRingKeys = 128
)

// lowercase is base 32 without what a shell or a reader could take for something
// else; ids begin with a letter, so that none looks like a flag.
var lowercase = base32.NewEncoding("abcdefghijklmnopqrstuvwxyz234567").WithPadding(base32.NoPadding)

func drawID(random io.Reader, prefix string) (string, error) {
	var b [15]byte // 120 bits
	if _, err := io.ReadFull(random, b[:]); err != nil {
		return "", fmt.Errorf("read randomness: %w", err)
	}
	return prefix + lowercase.EncodeToString(b[:]), nil
}

// newRingFile is a ring with one key.
func newRingFile(random io.Reader, now time.Time) (*ringFile, error) {
	f := &ringFile{Version: ringVersion, Seal: make([]byte, sealBytes)}
	if _, err := io.ReadFull(random, f.Seal); err != nil {
		return nil, fmt.Errorf("read randomness: %w", err)
	}
	var err error
	// A name of its own: tokens of another ledger are another issuer's.
	if f.Issuer, err = drawID(random, "amends:"); err != nil {
		return nil, err
	}
	return f, f.addKey(random, now)
}

func (f *ringFile) addKey(random io.Reader, now time.Time) error {
	seed := make([]byte, ed25519.SeedSize)
	if _, err := io.ReadFull(random, seed); err != nil {
		return fmt.Errorf("read randomness: %w", err)
	}
	public := ed25519.NewKeyFromSeed(seed).Public().(ed25519.PublicKey)
	f.Keys = append(f.Keys, ringKey{ID: keyID(public), Public: public, Seed: seed, Made: now})
	return nil
}

// keyID is a pure function of the key: two keys never share an id.
func keyID(public ed25519.PublicKey) string {
	h := sha256.Sum256(public)
	return "k_" + lowercase.EncodeToString(h[:15])
}

func (f *ringFile) signer() *ringKey { return &f.Keys[len(f.Keys)-1] }

func (f *ringFile) sum() (string, error) {
	plain := *f
	plain.Sum = ""
	b, err := json.Marshal(plain)
	h := sha256.Sum256(b)
	return lowercase.EncodeToString(h[:15]), err
}

func (f *ringFile) encode() (b []byte, err error) {
	if f.Sum, err = f.sum(); err != nil {
		return nil, err
	}
	b, err = json.MarshalIndent(f, "", " ")
	return append(b, '\n'), err
}

// decodeRing reads a file, or says what is wrong with it. A file that was cut off or
// edited by mistake must not pass for one without revocations.
func decodeRing(b []byte) (_ *ringFile, err error) {
	defer func() {
		if err != nil {
			err = fmt.Errorf("%w: %w", ErrDamaged, err)
		}
	}()
	var there map[string]json.RawMessage
	if err := json.Unmarshal(b, &there); err != nil {
		return nil, err
	}
	for _, name := range []string{"version", "issuer", "seal", "keys", "tokens", "revoked", "cutoffs"} {
		if _, ok := there[name]; !ok {
			return nil, fmt.Errorf("%s is missing", name)
		}
	}
	dec := json.NewDecoder(bytes.NewReader(b))
	dec.DisallowUnknownFields()
	var f ringFile
	if err := dec.Decode(&f); err != nil {
		return nil, err
	}
	if f.Version != ringVersion {
		return nil, fmt.Errorf("unsupported file version %d; this release reads version %d", f.Version, ringVersion)
	}
	if sum, err := f.sum(); err != nil || f.Sum != "" && f.Sum != sum {
		return nil, errors.Join(err, errors.New("checksum mismatch"))
	}
	return &f, f.check()
}

func (f *ringFile) check() error {
	switch {
	case !strings.HasPrefix(f.Issuer, "amends:"), len(f.Seal) != sealBytes, len(f.Keys) == 0, len(f.Keys) > maxRingKeys:
		return errors.New("issuer, seal or keys are missing")
	case len(f.Tokens) > maxListed, len(f.Revoked) > maxListed, len(f.Cutoffs) > maxListed:
		return fmt.Errorf("a list has more than %d entries", maxListed)
	}
	for i, k := range f.Keys {
		last := i == len(f.Keys)-1
		switch {
		case len(k.Public) != ed25519.PublicKeySize, k.ID != keyID(k.Public):
			return fmt.Errorf("key %s is corrupt", shown(k.ID))
		case last && (len(k.Seed) != ed25519.SeedSize || !ed25519.NewKeyFromSeed(k.Seed).Public().(ed25519.PublicKey).Equal(ed25519.PublicKey(k.Public))):
			return fmt.Errorf("key %s cannot sign", shown(k.ID))
		case last && (!k.Retired.IsZero() || !k.Revoked.IsZero()):
			return fmt.Errorf("key %s is both the signing key and retired", shown(k.ID))
		case !last && k.Retired.IsZero():
			return fmt.Errorf("key %s is neither the latest key nor retired", shown(k.ID))
		}
	}
	return nil
}

// makeRoom takes out what is over if list is full, or says that it stays full.
func makeRoom[E any](list []E, most int, over func(E) bool) ([]E, error) {
	if len(list) < most {
		return list, nil
	}
	if list = slices.DeleteFunc(list, over); len(list) >= most {
		return nil, ErrFull
	}
	return list, nil
}

// Issued is what the ring remembers of a token: everything but the token.
type Issued struct {
	ID       string      `json:"id"`
	Subject  string      `json:"subject"`
	Role     domain.Role `json:"role"`
	Merchant string      `json:"merchant,omitempty"`
	Issued   time.Time   `json:"issued"`
	Expires  time.Time   `json:"expires"`
	Key      string      `json:"key"` // ID of the signing key; an API key has none, and keeps its abilities here
}
