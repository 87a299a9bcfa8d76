package cli

import (
	"bytes"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/audit"
	"github.com/amends-ledger/amends/internal/auth/identity"
	"github.com/amends-ledger/amends/internal/auth/totp"
	"github.com/amends-ledger/amends/internal/backup"
	"github.com/amends-ledger/amends/internal/backup/fileset"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/eventlog/snapshot"
	"github.com/amends-ledger/amends/internal/node"
	"github.com/amends-ledger/amends/internal/privacy/vault"
	"github.com/amends-ledger/amends/internal/storage/lite"
	"github.com/amends-ledger/amends/ledger"
)

func TestOriginalRejectsTokensOfRestoredCopy(t *testing.T) {
	t.Parallel()
	original, restored, dest := shopAt(t), datadir.Home(filepath.Join(t.TempDir(), "restored")), t.TempDir()
	// issue returns a file with a new token.
	issue := func(h datadir.Home) string {
		file := filepath.Join(t.TempDir(), "token")
		token := must(t, 0, "token", "issue", "--role", "platform", "--subject", "ops", "--home", string(h))
		check(t, os.WriteFile(file, []byte(token), 0o600))
		return file
	}
	accepts := func(h datadir.Home, token string) bool {
		code, _, _ := here(t, "token", "check", token, "--home", string(h))
		return code == 0
	}
	// inspect returns the number of signing keys and the key of second factors.
	inspect := func(h datadir.Home) (int, []byte) {
		ring, err := identity.OpenRing(t.Context(), identity.RingOptions{Path: h.IdentityFile()})
		check(t, err)
		keys, err := ring.Keys()
		check(t, err)
		factors, err := ring.Derive(totp.KeyPurpose)
		check(t, err)
		return len(keys), factors
	}
	own := issue(original)
	must(t, 0, "backup", dest, "--with-secrets", "--home", string(original))
	must(t, 0, "restore", dest, "--home", string(restored))
	for _, ring := range []string{"from the backup", "copied back after a rotation"} {
		token := issue(restored)
		if accepts(original, token) || !accepts(restored, token) || !accepts(original, own) {
			t.Errorf("identity.json %s: want the copy's token valid only there, and the original's still valid", ring)
		}
		n, want := inspect(original)
		if keys, got := inspect(restored); keys != n+1 || !bytes.Equal(got, want) {
			t.Errorf("identity.json %s: %d signing keys, want %d and the same key for second factors", ring, keys, n+1)
		}
		must(t, 0, "token", "keys", "rotate", "--home", string(original))
		check(t, os.Remove(restored.IdentityFile()), datadir.CopyPlain(original.IdentityFile(), restored.IdentityFile()))
	}
}

func TestRestoreBuildsSnapshots(t *testing.T) {
	t.Parallel()
	h, restored, dest := shopAt(t), datadir.Home(filepath.Join(t.TempDir(), "restored")), t.TempDir()
	at, err := time.Parse(time.RFC3339, morning)
	check(t, err)
	m, err := node.Open(t.Context(), h, node.Options{Clock: clock.NewManual(at)})
	check(t, err)
	var last ledger.Receipt
	for batch := range 9 { // more events than a replay folds
		credits := make([]ledger.Request, 500)
		for i := range credits {
			key := fmt.Sprint(batch, "-", i)
			credits[i] = ledger.Request{
				Merchant: "m1", Key: key, Actor: domain.Actor{Role: domain.RolePlatform},
				Command: domain.CreditWallet{Money: domain.Money{Minor: 1, Currency: "CNY"}, Reference: key},
			}
		}
		for _, result := range m.Ledger.DoBatch(t.Context(), credits) {
			check(t, result.Err)
			last = result.Receipt
		}
	}
	check(t, m.Close())
	must(t, 0, "backup", dest, "--with-secrets", "--home", string(h))
	must(t, 0, "restore", dest, "--home", string(restored))
	snapshots, err := snapshot.Open(snapshot.Options{Dir: restored.Snapshots(), Shape: domain.Shape()})
	check(t, err)
	defer snapshots.Close()
	if got, _, _, err := snapshots.Load(domain.MerchantStream("m1")); err != nil || got.Revision < last.Last {
		t.Errorf("the snapshot is at revision %d, want %d: %v", got.Revision, last.Last, err)
	}
}

// An erasure overwrites a row, so a vault must have no second copy of it in unused space.
func TestRestoredVaultHasNoStrayCopies(t *testing.T) {
	if testing.Short() {
		t.Skip("long: opens a ledger many times")
	}
	t.Parallel()
	h, earlier := shopAt(t), t.TempDir()
	at, err := time.Parse(time.RFC3339, morning)
	check(t, err)
	m, err := node.Open(t.Context(), h, node.Options{Clock: clock.NewManual(at)})
	check(t, err)
	var addresses []string
	for i := range 60 { // more than one page
		addresses = append(addresses, fmt.Sprintf("<%d>@example.com", i))
	}
	_, err = m.Vault.Issue(t.Context(), vault.Customer, addresses...)
	check(t, err)
	made, err := m.Backups(h).BackUp(t.Context(), t.TempDir(), backup.Options{Now: at, WithSecrets: true})
	check(t, err, m.Close())
	mostCopies := func(path string) (most int) {
		file, err := os.ReadFile(path)
		check(t, err)
		for _, address := range addresses {
			most = max(most, bytes.Count(file, []byte(address)))
		}
		return most
	}
	copied := datadir.Home(made.Set.Dir).Vault()
	if n := mostCopies(copied); n != 1 {
		t.Errorf("the backup has an address %d times", n)
	}

	// The same backup, as earlier releases wrote it.
	check(t, os.Remove(copied), lite.Exec(t.Context(), h.Vault(), `VACUUM INTO ?`, copied))
	if mostCopies(copied) < 2 {
		t.Fatal("a plain copy has no stray rows, so the test shows nothing")
	}
	var items []fileset.Item
	for _, f := range made.Set.Files {
		items = append(items, fileset.Item{Name: f.Name, Open: func() (io.ReadCloser, error) { return os.Open(made.Set.Path(f)) }})
	}
	secrets, err := h.ReadSecrets()
	check(t, err)
	key, err := audit.ParseKey(secrets.Checkpoint)
	check(t, err)
	manifest := made.Set.Manifest
	manifest.Files = nil
	_, _, err = fileset.Write(t.Context(), earlier, manifest, items, key.Sign, nil)
	check(t, err)

	restored := datadir.Home(filepath.Join(t.TempDir(), "restored"))
	must(t, 0, "restore", earlier, "--home", string(restored))
	if n := mostCopies(restored.Vault()); n != 1 {
		t.Errorf("the restored vault has an address %d times", n)
	}
	must(t, 0, "fsck", "--home", string(restored))
}
