package server

import (
	"context"
	"crypto/aes"
	"crypto/cipher"
	"crypto/hkdf"
	"crypto/sha256"
	"errors"
	"log/slog"
	"strings"
	"sync"

	"golang.org/x/crypto/acme/autocert"

	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/eventlog/follow"
	"github.com/amends-ledger/amends/internal/node"
)

// certCache is an autocert.Cache beside the ledger's cursors. The nodes of a cluster share those, so
// they use one certificate, and any of them can answer a challenge. Entries hold private keys, and are
// encrypted.
type certCache struct {
	mu     sync.Mutex
	keeper func(name string) follow.Keeper // nil until the ledger is open
	cipher cipher.AEAD
}

func (c *certCache) use(m *node.Node, h datadir.Home) error {
	secrets, err := h.ReadSecrets()
	if err != nil {
		return err
	}
	key, err := hkdf.Key(sha256.New, secrets.Vault, nil, "amends certificate cache", 32)
	if err != nil {
		return err
	}
	block, err := aes.NewCipher(key)
	if err != nil {
		return err
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	c.keeper = func(name string) follow.Keeper {
		if strings.HasSuffix(name, "+http-01") { // named by a random token; one entry serves them all
			name = "http-01"
		}
		return m.Cursor(h, datadir.CertificateCursors+strings.ReplaceAll(name, "/", "_"))
	}
	c.cipher, err = cipher.NewGCMWithRandomNonce(block)
	return err
}

// Get implements autocert.Cache. An entry that cannot be decrypted is obtained again.
func (c *certCache) Get(_ context.Context, name string) ([]byte, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.keeper == nil {
		return nil, autocert.ErrCacheMiss
	}
	stored, err := c.keeper(name).Load()
	if err != nil && !errors.Is(err, follow.ErrDamaged) {
		return nil, err
	}
	data, err := c.cipher.Open(nil, nil, stored, []byte(name))
	if err != nil || len(data) == 0 {
		return nil, autocert.ErrCacheMiss
	}
	return data, nil
}

// Put implements autocert.Cache.
func (c *certCache) Put(_ context.Context, name string, data []byte) error {
	c.mu.Lock()
	defer c.mu.Unlock()
	err := c.keeper(name).Save(c.cipher.Seal(nil, nil, data, []byte(name)))
	if err != nil { // autocert ignores it
		slog.Warn("tls: cannot store the certificate", "error", err)
	}
	return err
}

// Delete implements autocert.Cache.
func (c *certCache) Delete(ctx context.Context, name string) error { return c.Put(ctx, name, nil) }
