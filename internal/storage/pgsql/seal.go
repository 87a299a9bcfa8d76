package pgsql

import (
	"crypto/aes"
	"crypto/cipher"
	"crypto/hkdf"
	"crypto/sha256"
	"errors"
	"fmt"
)

// ErrKey says that something was sealed with another key or under another name, or is damaged.
var ErrKey = errors.New("cannot decrypt: wrong key or corrupt data")

// Seal keeps secrets from whoever runs the database, and from its backups, its write-ahead log
// and the rows that it has not cleared away: AES-256-GCM with a key that is not there.
type Seal struct{ aead cipher.AEAD }

// NewSeal derives the key of a purpose from a secret of the ledger.
func NewSeal(secret []byte, purpose string) (Seal, error) {
	key, err := hkdf.Key(sha256.New, secret, nil, "amends/1 "+purpose, 32)
	if err != nil {
		return Seal{}, fmt.Errorf("derive key: %w", err)
	}
	block, err := aes.NewCipher(key)
	if err != nil {
		return Seal{}, err
	}
	aead, err := cipher.NewGCMWithRandomNonce(block)
	return Seal{aead}, err
}

// Close seals a content, which opens under the same name alone.
func (s Seal) Close(name string, content []byte) []byte {
	return s.aead.Seal(nil, nil, content, []byte(name))
}

// Open is the content that was sealed under the name, or ErrKey.
func (s Seal) Open(name string, sealed []byte) ([]byte, error) {
	content, err := s.aead.Open(nil, nil, sealed, []byte(name))
	if err != nil {
		return nil, fmt.Errorf("open %s: %w", name, ErrKey)
	}
	return content, nil
}
