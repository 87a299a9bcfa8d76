package bank

import (
	"crypto/pbkdf2"
	"crypto/sha256"
	"encoding/hex"
)

// Merchants read the log, so the hash of a token is slow to guess from, and short.
const hashRounds, hashBytes = 20_000, 6

func hashToken(token, source string) (string, error) {
	hash, err := pbkdf2.Key(sha256.New, token, []byte(source), hashRounds, hashBytes)
	return hex.EncodeToString(hash), err
}

// OrderSettings implements rails.Configured.
func (b *Bank) OrderSettings() string { return b.tokenHash }

// SameCredentials implements rails.Credentialed.
func (b *Bank) SameCredentials(settings string) bool { return settings == b.tokenHash }
