package totp

import (
	"crypto/aes"
	"crypto/cipher"
	"errors"
	"fmt"
	"io"
)

// ErrKey: a secret was sealed with another key, or for another account, or the
// record is damaged.
var ErrKey = errors.New("cannot decrypt the secret: wrong key or corrupt data")

const keyBytes = 32 // AES-256

// sealer keeps secrets with AES-256-GCM, bound to their account.
type sealer struct {
	aead   cipher.AEAD
	random io.Reader
}

func newSealer(key []byte, random io.Reader) (sealer, error) {
	if len(key) != keyBytes {
		return sealer{}, fmt.Errorf("the key must be %d bytes, got %d", keyBytes, len(key))
	}
	block, err := aes.NewCipher(key)
	if err != nil {
		return sealer{}, err
	}
	aead, err := cipher.NewGCM(block)
	return sealer{aead, random}, err
}

func binding(a Account) []byte {
	return fmt.Appendf(nil, "totp/1 %d %s %s", len(a.Merchant), a.Merchant, a.Owner)
}

// seal puts a random nonce before the sealed secret. Of 96 bits, and with a few
// secrets an account, no two are the same.
func (s sealer) seal(a Account, secret []byte) ([]byte, error) {
	nonce := make([]byte, s.aead.NonceSize())
	if _, err := io.ReadFull(s.random, nonce); err != nil {
		return nil, fmt.Errorf("read randomness: %w", err)
	}
	return s.aead.Seal(nonce, nonce, secret, binding(a)), nil
}

func (s sealer) open(a Account, sealed []byte) ([]byte, error) {
	n := s.aead.NonceSize()
	if len(sealed) < n {
		return nil, ErrKey
	}
	secret, err := s.aead.Open(nil, sealed[:n], sealed[n:], binding(a))
	if err != nil {
		return nil, ErrKey
	}
	return secret, nil
}
