package datadir

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/internal/auth/identity"
	"github.com/amends-ledger/amends/internal/auth/totp"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/cluster/lossguard"
	"github.com/amends-ledger/amends/internal/problem"
	"github.com/amends-ledger/amends/internal/storage/pgsql"
)

// OpenRing opens the built-in issuer of tokens.
func (h Home) OpenRing(ctx context.Context, c clock.Clock) (*identity.Ring, error) {
	if there, err := h.Exists(); err != nil || !there {
		return nil, errors.Join(err, h.None(CreateLedger))
	}
	db, err := h.OpenShared(ctx, "")
	if err != nil {
		return nil, err
	}
	return h.RingIn(ctx, db, c)
}

// RingIn opens the issuer in the shared database, or in the data directory if db is nil. A restored
// ledger gets its own signing key here and not in the restore, since the ring may be put back later.
func (h Home) RingIn(ctx context.Context, db *pgsql.Shared, c clock.Clock) (*identity.Ring, error) {
	mark, err := lossguard.LoadMark(h.History())
	if err != nil {
		return nil, err
	}
	ring, err := h.storedRing(ctx, db, c)
	if err != nil || mark.Epoch == "" {
		return ring, err
	}
	return ring, ring.RotateKeyForEpoch(ctx, mark.Epoch)
}

func (h Home) storedRing(ctx context.Context, db *pgsql.Shared, c clock.Clock) (*identity.Ring, error) {
	if db == nil {
		if err := h.KeepsIdentity(ctx); err != nil {
			return nil, err
		}
		return identity.OpenRing(ctx, identity.RingOptions{Path: h.IdentityFile(), Clock: c})
	}
	s, err := h.ReadSecrets()
	if err != nil {
		return nil, err
	}
	keeper, err := SharedDocument(ctx, db, s.Vault, identityPart)
	if err != nil {
		return nil, err
	}
	return identity.OpenRing(ctx, identity.RingOptions{Keeper: keeper, Clock: c})
}

// OpenFactors opens owners' second factors. Their secrets are sealed with a key that
// follows from the identity file.
func (h Home) OpenFactors(ctx context.Context, c clock.Clock) (*totp.Guard, error) {
	if there, err := h.Exists(); err != nil || !there {
		return nil, errors.Join(err, h.None(CreateLedger))
	}
	db, err := h.OpenShared(ctx, "")
	if err != nil {
		return nil, err
	}
	return h.FactorsIn(ctx, db, c)
}

// FactorsIn opens the second factors in the shared database, or in the data directory if db is nil.
func (h Home) FactorsIn(ctx context.Context, db *pgsql.Shared, c clock.Clock) (*totp.Guard, error) {
	ring, err := h.RingIn(ctx, db, c)
	if err != nil {
		return nil, err
	}
	key, err := ring.Derive(totp.KeyPurpose)
	if err != nil {
		return nil, err
	}
	var store totp.Store
	if db != nil {
		store, err = totp.OpenShared(ctx, db)
	} else {
		store, err = totp.Watch(ctx, totp.OpenFile(nil, h.FactorsFile()), h)
	}
	if err != nil {
		return nil, err
	}
	return totp.New(totp.Options{Store: store, Key: key, Clock: c})
}

// IdentityFile has the keys of tokens.
func (h Home) IdentityFile() string { return filepath.Join(string(h), "identity.json") }

// LostKeys tells whether there were keys of tokens: the lock beside them is never taken away.
func (h Home) LostKeys() bool {
	if shares, err := h.Shares(); err == nil && shares {
		return false
	}
	_, err := os.Stat(h.IdentityFile())
	_, had := os.Stat(h.IdentityFile() + ".lock")
	return errors.Is(err, fs.ErrNotExist) && had == nil
}

// KeepsIdentity is why no new keys may be drawn where there are none: owners' second
// factors are sealed with those that were lost.
func (h Home) KeepsIdentity(ctx context.Context) error {
	if shares, err := h.Shares(); err != nil || shares {
		return err
	}
	if _, err := os.Stat(h.IdentityFile()); !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	known, err := h.Enrolled()
	if err != nil {
		return err
	}
	all, err := totp.OpenFile(nil, h.FactorsFile()).List(ctx)
	if err != nil {
		return err
	}
	if len(known) > 0 || slices.ContainsFunc(all, func(e totp.Entry) bool { return e.Secret != nil }) {
		return fmt.Errorf("open %s: %w", h.IdentityFile(), ErrIdentityLost)
	}
	return nil
}

// FactorsFile has owners' second factors, sealed.
func (h Home) FactorsFile() string { return filepath.Join(string(h), "totp.json") }

// KeysLost is said where the keys of tokens are missing, and are drawn anew.
const KeysLost = "identity.json is missing: all issued tokens are invalid until it is restored"

// SomeOf names the first of many.
func SomeOf(all []totp.Account) string {
	const most = 5
	var names []string
	for _, who := range all[:min(most, len(all))] {
		names = append(names, problem.OneLine(who.String()))
	}
	text := strings.Join(names, ", ")
	if len(all) > most {
		text += fmt.Sprintf(" and %d more", len(all)-most)
	}
	return text
}
