package datadir

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/audit"
	"github.com/amends-ledger/amends/internal/storage/vfs"
)

// OpenCheckpoints compares the log with what was signed of it, and returns what
// signs it from now on. A home without a key, new or of the first release, gets one
// First; one that has checkpoints has lost its key.
func (h Home) OpenCheckpoints(ctx context.Context, store eventstore.Store, s Secrets) (*audit.Checkpoints, error) {
	if s.Checkpoint == "" {
		if _, err := os.Stat(filepath.Join(h.Checkpoints(), audit.LatestFile)); err == nil {
			return nil, fmt.Errorf("read %s: checkpoints exist, but their key is missing: %w", h.SecretsFile(), errSecretsLost)
		}
		var err error
		if s.Checkpoint, err = audit.NewKey(rand.Reader); err != nil {
			return nil, err
		}
		// The folder comes first: a ledger that has a key and no folder has lost it.
		c, err := h.SignWith(ctx, store, s)
		if err != nil {
			return nil, err
		}
		if err := h.WriteSecrets(s); err != nil {
			return nil, errors.Join(fmt.Errorf("save checkpoint key: %w", err), c.Leave())
		}
		return c, nil
	}
	c, err := h.CheckpointsWith(ctx, store, s)
	if err != nil {
		return nil, h.explainMismatch(ctx, store, err)
	}
	if _, signed := c.Latest(); signed {
		err = h.noteSigned(ctx)
	}
	if err != nil {
		return nil, errors.Join(err, c.Leave())
	}
	return c, nil
}

// noteSigned keeps in mind that there is a checkpoint.
func (h Home) noteSigned(ctx context.Context) error {
	if p, err := h.ReadHad(); err != nil || p.Signed {
		return err
	}
	return h.ChangeHad(ctx, func(p *Had) bool { p.Signed = true; return true })
}

// LostCheckpoints tells whether the newest checkpoint is gone: beside the public key, which
// is there before the first event, or else with the whole folder.
func (h Home) LostCheckpoints(ctx context.Context, store eventstore.Store) (bool, error) {
	if _, err := os.Stat(filepath.Join(h.Checkpoints(), audit.LatestFile)); !errors.Is(err, fs.ErrNotExist) {
		return false, err
	}
	if _, err := os.Stat(filepath.Join(h.Checkpoints(), audit.PublicFile)); errors.Is(err, fs.ErrNotExist) {
		tail, err := store.Tail(ctx)
		return tail > 0, err
	}
	p, err := h.ReadHad()
	return p.Signed, err
}

// CheckpointsWith are those of a ledger that has a key, unless they were lost.
func (h Home) CheckpointsWith(ctx context.Context, store eventstore.Store, s Secrets) (*audit.Checkpoints, error) {
	if lost, err := h.LostCheckpoints(ctx, store); err != nil || lost {
		return nil, LostError(h.Checkpoints(), ErrCheckpointsLost, err)
	}
	s, err := h.updateSecrets(ctx, store, s)
	if err != nil {
		return nil, err
	}
	return h.SignWith(ctx, store, s)
}

// SignWith opens what signs the log with the ledger's key.
func (h Home) SignWith(ctx context.Context, store eventstore.Store, s Secrets) (*audit.Checkpoints, error) {
	key, err := audit.ParseKey(s.Checkpoint)
	if err != nil {
		return nil, fmt.Errorf("read secrets in %s: %w: %w", h.SecretsFile(), ErrSecretsDamaged, err)
	}
	return audit.Open(ctx, audit.Options{
		Store: store, FS: vfs.OS, Dir: h.Checkpoints(), Tree: h.Merkle(), Key: key, Log: slog.Default(),
	})
}

// CompareLog compares the log with what was signed of it, and signs nothing.
func (h Home) CompareLog(ctx context.Context, store eventstore.Store, s Secrets) error {
	if s.Checkpoint == "" { // of the first release: nothing is signed yet
		return nil
	}
	c, err := h.CheckpointsWith(ctx, store, s)
	if err != nil {
		return h.explainMismatch(ctx, store, err)
	}
	return c.Leave()
}
