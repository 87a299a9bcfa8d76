package node

import (
	"crypto/rand"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/amends-ledger/amends/audit"
	"github.com/amends-ledger/amends/internal/app/problem"
	"github.com/amends-ledger/amends/internal/namedfile"
	"github.com/amends-ledger/amends/internal/storage/safefile"
	"github.com/amends-ledger/amends/internal/vfs"
)

// Home is a ledger's data directory; Parts declares its contents.
type Home string

// Relative returns paths that are relative to any data directory.
const Relative Home = ""

// Path is the path of a file or directory in it.
func (h Home) Path(name string) string { return filepath.Join(string(h), name) }

// Log has the events.
func (h Home) Log() string { return filepath.Join(string(h), "log") }

// Keys has the index of idempotency keys.
func (h Home) Keys() string { return filepath.Join(string(h), "keys") }

// Vault has the personal values behind pseudonyms.
func (h Home) Vault() string { return filepath.Join(string(h), "vault.db") }

// Snapshots has the folded states of merchants.
func (h Home) Snapshots() string { return filepath.Join(string(h), "snapshots") }

// Views has what listings read.
func (h Home) Views() string { return filepath.Join(string(h), "views.db") }

// Sandbox belongs to the demo rail.
func (h Home) Sandbox() string { return filepath.Join(string(h), "sandbox") }

// Connections has the settings of real rails.
func (h Home) Connections() string { return filepath.Join(string(h), "rails") }

// Texting is the file that says what texts codes; without it, it is the demo inbox.
func (h Home) Texting() string { return filepath.Join(string(h), "sms.yaml") }

// Webhooks has who is told what happens to merchants.
func (h Home) Webhooks() string { return filepath.Join(string(h), "webhooks.db") }

// Notices has who is told of what waits for them, a file each.
func (h Home) Notices() string { return filepath.Join(string(h), "notices") }

// Shops has the settings of order sources.
func (h Home) Shops() string { return filepath.Join(string(h), "shops") }

// Cursors says how far the dispatchers are.
func (h Home) Cursors() string { return filepath.Join(string(h), "cursors") }

// Checkpoints has what was signed of the log.
func (h Home) Checkpoints() string { return filepath.Join(string(h), "checkpoints") }

// Merkle has the hashes over the log.
func (h Home) Merkle() string { return filepath.Join(string(h), "merkle") }

// SecretsFile has the keys that the log must not hold.
func (h Home) SecretsFile() string { return filepath.Join(string(h), "secrets.json") }

// Secrets are keys of 32 random bytes each, and one that has the ledger's id in it.
type Secrets struct {
	Fingerprint key `json:"fingerprint"` // of the content of requests
	Vault       key `json:"vault"`       // of look-ups by personal value
	SMS         key `json:"sms"`         // that codes are derived from
	// Checkpoint signs what the log was (audit.ParseKey). Homes of the first
	// release have none until they are opened to act.
	Checkpoint string `json:"checkpoint,omitempty"`
	// Sum tells a damaged file from one with other keys.
	Sum string `json:"sum,omitempty"`
}

type key []byte

const keyBytes = 32

func (k key) MarshalText() ([]byte, error) { return []byte(hex.EncodeToString(k)), nil }

func (k *key) UnmarshalText(text []byte) error {
	b, err := hex.DecodeString(string(text))
	if err != nil || len(b) != keyBytes {
		return fmt.Errorf("a key must be %d hexadecimal digits", 2*keyBytes)
	}
	*k = b
	return nil
}

func newSecrets() Secrets {
	draw := func() key {
		b := make([]byte, keyBytes)
		rand.Read(b) // never fails: it ends the program first
		return b
	}
	checkpoint, err := audit.NewKey(rand.Reader)
	if err != nil {
		panic("amends: crypto/rand failed, which ends the program: " + err.Error())
	}
	return Secrets{Fingerprint: draw(), Vault: draw(), SMS: draw(), Checkpoint: checkpoint}
}

// Checksum is over everything else.
func (s Secrets) Checksum() string {
	s.Sum = ""
	b, err := json.Marshal(s)
	if err != nil {
		panic("amends: secrets are not JSON: " + err.Error())
	}
	h := sha256.Sum256(b)
	return hex.EncodeToString(h[:8])
}

// ErrSecretsDamaged says that the file is not as it was written.
var ErrSecretsDamaged = problem.Sentinel("the secrets file is damaged", problem.ExitIntegrity, "SECRETS_DAMAGED",
	"SMS codes, fingerprints and the vault depend on this file, and it cannot be regenerated",
	restoreSecrets)

// errSecretsLost says that a ledger has events but no secrets.
var errSecretsLost = problem.Sentinel("the ledger has events, but its secrets file is missing", problem.ExitIntegrity, "SECRETS_LOST",
	"SMS codes, fingerprints and the vault depend on this file, and it cannot be regenerated",
	restoreSecrets+"; for an additional node, pass --secrets with a copy of another node's secrets.json")

const restoreSecrets = "restore secrets.json from your own copy, or from a backup made with --with-secrets (docs/operating/recover.md)"

// LoadSecrets reads the secrets of a home. A home whose log is empty gets new
// ones; one with events must not, since they depend on those it had.
func (h Home) LoadSecrets(logIsEmpty bool) (Secrets, error) {
	s, err := h.ReadSecrets()
	if !errors.Is(err, fs.ErrNotExist) {
		return s, err
	}
	if !logIsEmpty {
		return s, fmt.Errorf("read %s: %w", h.SecretsFile(), errSecretsLost)
	}
	s = newSecrets()
	if err := h.writeSecrets(s); err != nil {
		return s, fmt.Errorf("create secrets: %w", err)
	}
	return s, nil
}

// ReadSecrets reads the secrets of a home that has some.
func (h Home) ReadSecrets() (s Secrets, err error) { return ReadSecretsFile(h.SecretsFile()) }

// ReadSecretsFile reads secrets from anywhere.
func ReadSecretsFile(name string) (s Secrets, err error) {
	b, err := namedfile.Read(name, namedfile.Small)
	if err != nil {
		return s, fmt.Errorf("read secrets: %w", err)
	}
	if err := json.Unmarshal(b, &s); err != nil {
		return s, fmt.Errorf("read secrets in %s: %w: %w", name, ErrSecretsDamaged, err)
	}
	for _, k := range []key{s.Fingerprint, s.Vault, s.SMS} {
		if len(k) != keyBytes {
			return s, fmt.Errorf("read secrets in %s: a key is missing: %w", name, ErrSecretsDamaged)
		}
	}
	if s.Sum != "" && s.Sum != s.Checksum() {
		return s, fmt.Errorf("read secrets in %s: %w", name, ErrSecretsDamaged)
	}
	return s, nil
}

// writeSecrets puts the whole file in place at once, readable by its owner only,
// and durable before anything depends on it. The ledger's lock is held, so nobody
// else does the same.
func (h Home) writeSecrets(s Secrets) error {
	s.Sum = s.Checksum()
	return writeState(h.SecretsFile(), s)
}

// writeState replaces a JSON file durably. The caller holds the ledger's lock.
func writeState(path string, state any) error {
	b, err := json.MarshalIndent(state, "", "  ")
	if err != nil {
		return err
	}
	return safefile.Write(vfs.OS, path, append(b, '\n'))
}

// readState reads a JSON file, or returns the zero value if there is none. what names it in errors.
func readState[T any](path, what string) (state T, err error) {
	b, err := os.ReadFile(path)
	if err == nil {
		err = json.Unmarshal(b, &state)
	}
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return state, fmt.Errorf("read %s: %w", what, err)
	}
	return state, nil
}

// Exists tells whether there is a ledger here.
func (h Home) Exists() (bool, error) {
	for _, name := range []string{h.Log(), h.Path(goingLiveDir), filepath.Join(string(h), engineFile)} {
		if _, err := os.Stat(name); !errors.Is(err, fs.ErrNotExist) {
			return err == nil, err
		}
	}
	return false, nil
}
