// Package witness lets others say that they have seen a ledger grow, and never
// change: C2SP tlog-witness, with cosignatures of tlog-cosignature (Ed25519,
// cosignature/v1). A ledger offers its checkpoints (Panel, Asker); who runs a
// Witness signs only those that go on from the last one it signed. Then not even the
// ledger's operator can show two histories.
package witness

import (
	"crypto/ed25519"
	"crypto/sha256"
	"encoding/base64"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"math"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	"golang.org/x/mod/sumdb/note"
)

// Kinds of signatures, as verifier keys and key ids have them (C2SP signed-note).
const (
	algEd25519     = 1
	algCosignature = 4
)

// stampBytes are before the Ed25519 signature: the time in seconds, big-endian.
const stampBytes = 8

// Key is a witness's public key, by which its cosignatures are checked. It is a
// note.Verifier.
type Key struct {
	name string
	hash uint32
	key  ed25519.PublicKey
}

var errKey = errors.New("invalid witness public key: expected a key such as witness.example/w1+8c4b7e21+BASE64")

// ParseKey reads a verifier key, "NAME+ID+KEY". One that names plain Ed25519 is taken
// too, as some witnesses print theirs.
func ParseKey(text string) (*Key, error) {
	parts := strings.SplitN(strings.TrimSpace(text), "+", 3) // the key itself may have a "+"
	if len(parts) != 3 || !validName(parts[0]) {
		return nil, errKey
	}
	b, err := base64.StdEncoding.Strict().DecodeString(parts[2])
	if err != nil || len(b) != 1+ed25519.PublicKeySize || b[0] != algEd25519 && b[0] != algCosignature {
		return nil, errKey
	}
	if parts[1] != fmt.Sprintf("%08x", keyID(parts[0], b[0], b[1:])) {
		return nil, errKey
	}
	return newKey(parts[0], b[1:]), nil
}

func newKey(name string, key ed25519.PublicKey) *Key {
	return &Key{name: name, hash: keyID(name, algCosignature, key), key: key}
}

// validName is what a note may have as the name of a key.
func validName(name string) bool {
	return name != "" && utf8.ValidString(name) && strings.IndexFunc(name, unicode.IsSpace) < 0 && !strings.Contains(name, "+")
}

func keyID(name string, alg byte, key []byte) uint32 {
	sum := sha256.Sum256(append(append([]byte(name), '\n', alg), key...))
	return binary.BigEndian.Uint32(sum[:])
}

// Name is the witness's name. It need not be an address.
func (k *Key) Name() string { return k.name }

// KeyHash implements note.Verifier.
func (k *Key) KeyHash() uint32 { return k.hash }

// String is the text that ParseKey reads.
func (k *Key) String() string {
	return fmt.Sprintf("%s+%08x+%s", k.name, k.hash, base64.StdEncoding.EncodeToString(append([]byte{algCosignature}, k.key...)))
}

// Verify implements note.Verifier: text is a checkpoint's.
func (k *Key) Verify(text, sig []byte) bool {
	if len(sig) != stampBytes+ed25519.SignatureSize {
		return false
	}
	at := binary.BigEndian.Uint64(sig)
	return at > 0 && at <= math.MaxInt64 && ed25519.Verify(k.key, signedText(at, text), sig[stampBytes:])
}

// signedText is what is signed: the whole text of the checkpoint, behind the time.
func signedText(at uint64, text []byte) []byte {
	return append(fmt.Appendf(nil, "cosignature/v1\ntime %d\n", at), text...)
}

// SignedAt is when a cosignature says that it was made.
func SignedAt(s note.Signature) (time.Time, error) {
	b, err := base64.StdEncoding.DecodeString(s.Base64)
	if err != nil || len(b) != 4+stampBytes+ed25519.SignatureSize || binary.BigEndian.Uint64(b[4:]) > math.MaxInt64 {
		return time.Time{}, errors.New("invalid cosignature")
	}
	return time.Unix(int64(binary.BigEndian.Uint64(b[4:])), 0).UTC(), nil
}

// Signer signs as a witness. It is a note.Signer.
type Signer struct {
	Key *Key
	key ed25519.PrivateKey
	now func() time.Time
}

// NewSecret draws the key of a witness with a name. The text, "PRIVATE+KEY+…", is a
// secret; NewSigner reads it.
func NewSecret(random io.Reader, name string) (string, error) {
	if !validName(name) {
		return "", errors.New("invalid witness name: use its address without spaces or +, such as witness.example/w1")
	}
	secret, _, err := note.GenerateKey(random, name)
	if err != nil {
		return "", fmt.Errorf("generate a witness key: %w", err)
	}
	return secret, nil
}

// NewSigner reads what NewSecret made. now is the clock, time.Now if nil.
func NewSigner(secret string, now func() time.Time) (*Signer, error) {
	bad := errors.New("the witness's private key is invalid or corrupt")
	signer, err := note.NewSigner(secret) // checks the name, the id and the length
	if err != nil {
		return nil, bad
	}
	parts := strings.SplitN(secret, "+", 5)
	b, err := base64.StdEncoding.DecodeString(parts[4])
	if err != nil || len(b) != 1+ed25519.SeedSize {
		return nil, bad
	}
	if now == nil {
		now = time.Now
	}
	key := ed25519.NewKeyFromSeed(b[1:])
	return &Signer{newKey(signer.Name(), key.Public().(ed25519.PublicKey)), key, now}, nil
}

// Name implements note.Signer.
func (s *Signer) Name() string { return s.Key.name }

// KeyHash implements note.Signer.
func (s *Signer) KeyHash() uint32 { return s.Key.hash }

// Sign implements note.Signer: text is a checkpoint's.
func (s *Signer) Sign(text []byte) ([]byte, error) {
	at := s.now().Unix()
	if at <= 0 {
		return nil, fmt.Errorf("sign at %v: the time of a cosignature must be after 1970", s.now())
	}
	return append(binary.BigEndian.AppendUint64(nil, uint64(at)), ed25519.Sign(s.key, signedText(uint64(at), text))...), nil
}
