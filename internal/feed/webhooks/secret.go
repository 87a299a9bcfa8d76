package webhooks

import (
	"crypto/aes"
	"crypto/cipher"
	"crypto/rand"
	"encoding/base64"
	"errors"
	"fmt"
	"time"

	standardwebhooks "github.com/standard-webhooks/standard-webhooks/libraries/go"
)

const (
	keyBytes     = 32 // AES-256
	secretBytes  = 32 // Standard Webhooks take 24 to 64
	secretPrefix = "whsec_"
)

var errSealed = errors.New("cannot decrypt the signing secret: its key is not in identity.json; rotate the secret")

// sealer keeps secrets with AES-256-GCM, each bound to its webhook.
type sealer struct{ aead cipher.AEAD }

func newSealer(key []byte) (sealer, error) {
	if len(key) != keyBytes {
		return sealer{}, fmt.Errorf("the key must be %d bytes, got %d", keyBytes, len(key))
	}
	block, err := aes.NewCipher(key)
	if err != nil {
		return sealer{}, err
	}
	aead, err := cipher.NewGCMWithRandomNonce(block)
	return sealer{aead}, err
}

// draw is a new secret for a webhook, sealed and as it is shown once.
func (s sealer) draw(id string) (sealed []byte, shown string) {
	secret := make([]byte, secretBytes)
	_, _ = rand.Read(secret) // it never fails
	return s.aead.Seal(nil, nil, secret, []byte("webhook "+id)), secretPrefix + base64.StdEncoding.EncodeToString(secret)
}

// show is a sealed secret as draw has shown it.
func (s sealer) show(id string, sealed []byte) (string, error) {
	secret, err := s.aead.Open(nil, nil, sealed, []byte("webhook "+id))
	if err != nil {
		return "", errSealed
	}
	return secretPrefix + base64.StdEncoding.EncodeToString(secret), nil
}

// secrets sign a webhook's deliveries. Both are sealed.
type secrets struct {
	now, before []byte
	until       time.Time // the one before counts until then
}

// sign is the value of webhook-signature: one of each secret that counts.
func (s sealer) sign(id string, with secrets, event string, at time.Time, body []byte) (string, error) {
	all := [][]byte{with.now}
	if with.before != nil {
		all = append(all, with.before)
	}
	var signatures string
	for i, sealed := range all {
		secret, err := s.aead.Open(nil, nil, sealed, []byte("webhook "+id))
		if err != nil && i > 0 { // nobody can have waited for it
			break
		}
		if err != nil {
			return "", errSealed
		}
		key, err := standardwebhooks.NewWebhookRaw(secret)
		if err != nil {
			return "", err
		}
		one, err := key.Sign(event, at, body)
		if err != nil {
			return "", err
		}
		if signatures != "" {
			signatures += " "
		}
		signatures += one
	}
	return signatures, nil
}

// validAt drops the previous secret once its overlap has ended.
func (s secrets) validAt(t time.Time) secrets {
	if !t.Before(s.until) {
		s.before = nil
	}
	return s
}
