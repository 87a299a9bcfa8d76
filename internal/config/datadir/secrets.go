package datadir

import (
	"crypto/rand"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"slices"

	"github.com/amends-ledger/amends/internal/audit"
	"github.com/amends-ledger/amends/internal/problem"
	"github.com/amends-ledger/amends/internal/storage/jsonfile"
	"github.com/amends-ledger/amends/internal/storage/namedfile"
)

// SigningKey signs checkpoints and backups.
func (s Secrets) SigningKey() (*audit.Key, error) {
	key, err := audit.ParseKey(s.Checkpoint)
	if err != nil {
		return nil, fmt.Errorf("read secrets: %w: %w", ErrSecretsDamaged, err)
	}
	return key, nil
}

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

// NewSecrets generates the keys of a new ledger.
func NewSecrets() Secrets {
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
	s = NewSecrets()
	if err := h.WriteSecrets(s); err != nil {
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

// WriteSecrets puts the whole file in place at once, readable by its owner only,
// and durable before anything depends on it. The ledger's lock is held, so nobody
// else does the same.
func (h Home) WriteSecrets(s Secrets) error {
	s.Sum = s.Checksum()
	return jsonfile.Write(h.SecretsFile(), s)
}

// UseSecrets copies the ledger's secrets from a file into a data directory that has none.
func (h Home) UseSecrets(file string) error {
	given, err := ReadSecretsFile(file)
	if errors.Is(err, fs.ErrNotExist) || errors.Is(err, fs.ErrPermission) {
		return problem.Usage("--secrets: %v", err)
	}
	if err != nil {
		return err
	}
	own, err := h.ReadSecrets()
	if errors.Is(err, fs.ErrNotExist) {
		if err := os.MkdirAll(string(h), 0o700); err != nil {
			return err
		}
		return h.WriteSecrets(given)
	}
	if err == nil && !slices.Equal(own.Vault, given.Vault) {
		return &problem.Problem{
			Exit: problem.ExitConflict, Code: "SECRETS_DIFFER", Message: file + " and " + h.SecretsFile() + " belong to different ledgers",
			Try: "check --secrets and --home; a new node starts with an empty directory",
		}
	}
	return err
}
