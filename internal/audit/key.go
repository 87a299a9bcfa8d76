package audit

import (
	"crypto/ed25519"
	"encoding/base64"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"strings"

	"golang.org/x/mod/sumdb/note"
)

// Key signs the checkpoints of one ledger, and names it: its name is the ledger's
// id and the origin of every checkpoint.
type Key struct {
	Public Public
	signer note.Signer
}

// Public is the public half of a Key, as a note's verifier key: who has it can
// check checkpoints, and nothing else.
type Public struct {
	text     string
	verifier note.Verifier
}

// originBytes of randomness in a ledger's id: two ledgers never share one.
const originBytes = 8

// NewKey draws a ledger's id and its key. The text, "PRIVATE+KEY+…", is a secret;
// ParseKey reads it.
func NewKey(random io.Reader) (string, error) {
	var id [originBytes]byte
	if _, err := io.ReadFull(random, id[:]); err != nil {
		return "", fmt.Errorf("generate a checkpoint key: %w", err)
	}
	secret, _, err := note.GenerateKey(random, "amends/"+hex.EncodeToString(id[:]))
	if err != nil {
		return "", fmt.Errorf("generate a checkpoint key: %w", err)
	}
	return secret, nil
}

// ParseKey reads what NewKey made. Its errors do not repeat the text.
func ParseKey(text string) (*Key, error) {
	signer, err := note.NewSigner(text)
	if err != nil {
		return nil, errors.New("the checkpoint key is invalid or corrupt")
	}
	// NewSigner has checked the shape: the seed is behind the byte that names the
	// algorithm.
	b, err := base64.StdEncoding.DecodeString(strings.SplitN(text, "+", 5)[4]) // the key itself may have a "+"
	if err != nil || len(b) != 1+ed25519.SeedSize {
		return nil, errors.New("the checkpoint key is invalid or corrupt")
	}
	public := ed25519.NewKeyFromSeed(b[1:]).Public().(ed25519.PublicKey)
	verifier, err := note.NewEd25519VerifierKey(signer.Name(), public)
	if err != nil {
		return nil, fmt.Errorf("the checkpoint key: %w", err)
	}
	p, err := ParsePublic(verifier)
	if err != nil {
		return nil, err
	}
	return &Key{Public: p, signer: signer}, nil
}

// ParsePublic reads a verifier key, "NAME+HASH+KEY".
func ParsePublic(text string) (Public, error) {
	text = strings.TrimSpace(text)
	v, err := note.NewVerifier(text)
	if err != nil {
		return Public{}, errors.New("the checkpoint public key is invalid or corrupt")
	}
	return Public{text, v}, nil
}

// String is the text that ParsePublic reads.
func (p Public) String() string { return p.text }

// Origin is the ledger's id.
func (p Public) Origin() string {
	if p.verifier == nil {
		return ""
	}
	return p.verifier.Name()
}

// Verifier checks notes that the key has signed, beside the keys of others.
func (p Public) Verifier() note.Verifier { return p.verifier }

// Sign signs any text that ends in a line feed, as a note.
func (k *Key) Sign(text string) ([]byte, error) {
	if !k.CanSign() {
		return nil, errors.New("cannot sign: only the ledger's public key is available")
	}
	return note.Sign(&note.Note{Text: text}, k.signer)
}

// ErrSignature says that a note is not signed by the ledger's key: it is damaged,
// forged, or another ledger's.
var ErrSignature = errors.New("not signed by this ledger's key")

// Open returns the text of a note that p's key has signed.
func (p Public) Open(signed []byte) (string, error) {
	n, err := note.Open(signed, note.VerifierList(p.verifier))
	if err != nil {
		return "", ErrSignature
	}
	return n.Text, nil
}

// OnlyCheck is a key that can check and not sign.
func (p Public) OnlyCheck() *Key { return &Key{Public: p} }

// CanSign tells whether the private half is there.
func (k *Key) CanSign() bool { return k.signer != nil }
