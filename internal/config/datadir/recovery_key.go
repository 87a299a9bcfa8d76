package datadir

import (
	"bytes"
	"context"
	"crypto/hkdf"
	"crypto/sha256"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/audit"
	"github.com/amends-ledger/amends/internal/backup/fileset"
	"github.com/amends-ledger/amends/internal/eventlog/epochs"
	"github.com/amends-ledger/amends/internal/storage/pgsql"
)

// Any copy of secrets.json is the recovery key for the ledger's whole life. Going live changes only
// the checkpoint key, and every backup has its own, encrypted with the keys that stay.

const (
	// checkpointKeySeed is more random bytes than audit.NewKey reads.
	checkpointKeySeed = 128
	signingKeyPurpose = "signing key of a backup"
)

// Live returns the secrets of the ledger that replaces a sandbox. Its checkpoint key is new, since
// one key must not sign two histories.
func (s Secrets) Live() (Secrets, error) {
	seed, err := hkdf.Key(sha256.New, []byte(s.Checkpoint), s.Vault, "amends/1 live checkpoint key", checkpointKeySeed)
	if err != nil {
		return s, err
	}
	if s.Checkpoint, err = audit.NewKey(bytes.NewReader(seed)); err != nil {
		return s, err
	}
	s.Sum = s.Checksum()
	return s, nil
}

// EncryptedSigningKey is backup.Manifest.SigningKey.
func (s Secrets) EncryptedSigningKey() ([]byte, error) {
	seal, err := pgsql.NewSeal(s.Vault, signingKeyPurpose)
	if err != nil {
		return nil, err
	}
	return seal.Close("", []byte(s.Checkpoint)), nil
}

// ForBackup returns the secrets as they were when a backup was made, or s if it is another ledger's.
func (s Secrets) ForBackup(set *fileset.Set) Secrets {
	if seal, err := pgsql.NewSeal(s.Vault, signingKeyPurpose); err == nil {
		if key, err := seal.Open("", set.SigningKey); err == nil {
			s.Checkpoint = string(key)
			return s
		}
	}
	if own, err := Home(set.Dir).ReadSecrets(); err == nil && bytes.Equal(own.Vault, s.Vault) {
		s.Checkpoint = own.Checkpoint
	}
	return s.forLog(set.Ledger)
}

// forLog returns the live secrets if they are those of the log with this ID, and otherwise s.
func (s Secrets) forLog(id string) Secrets {
	if live, err := s.Live(); err == nil {
		if key, err := live.SigningKey(); err == nil && key.Public.Origin() == id {
			return live
		}
	}
	return s
}

// updateSecrets lets a copy from before going live stand in for a lost secrets.json, or start a new node.
func (h Home) updateSecrets(ctx context.Context, store eventstore.Store, s Secrets) (Secrets, error) {
	replaced, err := epochs.ReadSwitch(ctx, store)
	if err != nil || replaced == nil {
		return s, err
	}
	if live := s.forLog(replaced.Ledger); live.Checkpoint != s.Checkpoint {
		return live, h.WriteSecrets(live)
	}
	return s, nil
}
