package cli

import (
	"encoding/base32"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/amends-ledger/amends/internal/auth/totp"
	"github.com/amends-ledger/amends/internal/backup/fileset"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/dev/test/projtest"
	"github.com/amends-ledger/amends/internal/feed/bus/natstest"
	"github.com/amends-ledger/amends/internal/problem"
)

// enrolled is a shop whose owner has a second factor, and a payout to an order.
func enrolled(t *testing.T) datadir.Home {
	t.Helper()
	h := shopAt(t)
	must(t, 0, "request", "--order", "o1", "--amount", "5", "--reason", "shipping", "--home", string(h))
	enrol(t, h)
	return h
}

func enrol(t *testing.T, h datadir.Home) {
	t.Helper()
	var e struct{ Secret string }
	if err := json.Unmarshal([]byte(must(t, 0, "totp", "enroll", "--merchant", "m1", "-o", "json", "--home", string(h))), &e); err != nil {
		t.Fatal(err)
	}
	at, err := time.Parse(time.RFC3339, morning)
	if err != nil {
		t.Fatal(err)
	}
	secret, err := base32.StdEncoding.DecodeString(e.Secret)
	if err != nil {
		t.Fatal(err)
	}
	must(t, 0, "totp", "confirm", totp.Code(secret, at), "--merchant", "m1", "--home", string(h))
}

// tampered are ways to lose a file.
var tampered = map[string]func(string) error{
	"missing": func(name string) error {
		for _, suffix := range []string{"", "-wal", "-shm"} {
			if err := os.Remove(name + suffix); err != nil && suffix == "" {
				return err
			}
		}
		return nil
	},
	"empty": func(name string) error { return os.Truncate(name, 0) },
}

// A part that was lost is never begun anew beside a log that knows better: what acts
// refuses, fsck and doctor name it, and a backup says what it lacks. It goes on with the
// part put back, or begun anew when somebody says so.
func TestLostParts(t *testing.T) {
	if testing.Short() {
		t.Skip("long: exhaustive")
	}
	shop := enrolled(t)
	for _, part := range []struct {
		name, code string
		verb       []string
		anew       string
	}{
		{"checkpoints/latest", "CHECKPOINT_", []string{"wallet", "credit", "1", "--reference", "x"}, "checkpoints"},
		{"vault.db", "VAULT_LOST", []string{"wallet", "credit", "1", "--reference", "x"}, "vault.db"},
		{"orders.db", "ORDERS_LOST", []string{"wallet", "credit", "1", "--reference", "x"}, "orders.db"},
		{"sandbox/book.db", "RAIL_BOOK_LOST", []string{"wallet", "credit", "1", "--reference", "x"}, "sandbox"},
		{"totp.json", "SECOND_FACTORS_", []string{"serve", "--listen", "127.0.0.1:0"}, "totp.json"},
		{"identity.json", "IDENTITY_", []string{"token", "issue", "--role", "owner", "--subject", "owner", "--merchant", "m1"}, "identity.json"},
	} {
		for how, lose := range tampered {
			t.Run(how+" "+part.name, func(t *testing.T) {
				h := datadir.Home(filepath.Join(t.TempDir(), "home"))
				if err := copyFolder(string(h), string(shop)); err != nil {
					t.Fatal(err)
				}
				name := filepath.Join(string(h), part.name)
				if err := lose(name); err != nil {
					t.Fatal(err)
				}
				for _, verb := range [][]string{part.verb, {"fsck", "--quick"}, {"doctor"}} {
					run := here
					if verb[0] == "serve" { // which would go on
						run = func(t *testing.T, args ...string) (int, string, string) {
							code, out, errs := amends(t, patience, args...)
							return code, string(out), string(errs)
						}
					}
					code, out, errs := run(t, append(verb, "--home", string(h))...)
					if code != problem.ExitIntegrity || !strings.Contains(out+errs, filepath.Base(part.name)) {
						t.Errorf("%v exits with %d\n%s%s", verb, code, out, errs)
					}
					if verb[0] == part.verb[0] && !strings.Contains(errs, "✗ "+part.code) {
						t.Errorf("%v says %s", verb, errs)
					}
				}
				if info, err := os.Stat(name); err == nil && info.Size() > 0 {
					t.Errorf("%s was begun anew", part.name)
				}
				if how == "empty" && (part.name == "identity.json" || part.name == "checkpoints/latest") { // damaged, not lost: it is moved away first
					must(t, problem.ExitConflict, "anew", part.anew, "--home", string(h))
					if err := os.Remove(name); err != nil {
						t.Fatal(err)
					}
				}
				must(t, 0, "anew", part.anew, "--home", string(h))
				must(t, problem.ExitConflict, "anew", part.anew, "--home", string(h))
				must(t, 0, "wallet", "credit", "1", "--reference", "y", "--home", string(h))
				must(t, 0, "doctor", "--home", string(h))
				if part.name == "orders.db" || part.name == "totp.json" {
					must(t, 0, "fsck", "--quick", "--home", string(h))
				}
			})
		}
	}
}

// Second factors are in every backup, and a restored ledger asks for the keys that they
// are sealed with; newer keys that lie in the folder stay.
func TestRestoreSecondFactors(t *testing.T) {
	h, dest := enrolled(t), filepath.Join(t.TempDir(), "backups")
	must(t, 0, "backup", dest, "--home", string(h))
	to := datadir.Home(filepath.Join(t.TempDir(), "restored"))
	out := must(t, 0, "restore", dest, "--secrets", h.SecretsFile(), "--home", string(to))
	if !strings.Contains(out, "encrypted with identity.json") {
		t.Errorf("restore says\n%s", out)
	}
	code, _, errs := here(t, "token", "issue", "--role", "owner", "--subject", "owner", "--merchant", "m1", "--home", string(to))
	if code != problem.ExitIntegrity || !strings.Contains(errs, "IDENTITY_LOST") {
		t.Errorf("new keys are drawn: exit %d\n%s", code, errs)
	}
	if err := datadir.CopyPlain(h.IdentityFile(), to.IdentityFile()); err != nil {
		t.Fatal(err)
	}
	if got := must(t, 0, "totp", "ls", "--home", string(to)); !strings.Contains(got, "enrolled") {
		t.Errorf("second factors are\n%s", got)
	}
	must(t, 0, "fsck", "--home", string(to))

	// A token is revoked after the backup. The newer file, put into the new folder,
	// stays, though the set has one too.
	must(t, 0, "backup", dest, "--with-secrets", "--home", string(h))
	must(t, 0, "token", "revoke", "--subject", "owner", "--home", string(h))
	left := datadir.Home(filepath.Join(t.TempDir(), "left"))
	if err := errors.Join(os.MkdirAll(string(left), 0o700), datadir.CopyPlain(h.IdentityFile(), left.IdentityFile())); err != nil {
		t.Fatal(err)
	}
	must(t, 0, "restore", dest, "--home", string(left))
	want, _ := os.ReadFile(h.IdentityFile())
	if got, err := os.ReadFile(left.IdentityFile()); err != nil || string(got) != string(want) {
		t.Errorf("the keys are an older copy, which knows nothing of the revocation: %v", err)
	}

	// One that was lost while the ledger went on is said.
	if err := os.Remove(h.FactorsFile()); err != nil {
		t.Fatal(err)
	}
	if _, _, errs := here(t, "backup", dest, "--home", string(h)); !strings.Contains(errs, "totp.json is lost") {
		t.Errorf("backup says\n%s", errs)
	}
}

// Whoever copied only some of a ledger's folder has lost the checkpoints together with what
// tells of second factors.
func TestLostCheckpoints(t *testing.T) {
	if testing.Short() {
		t.Skip("long: several processes")
	}
	h := enrolled(t)
	if err := errors.Join(os.RemoveAll(h.Checkpoints()), os.Remove(h.FactorsFile())); err != nil {
		t.Fatal(err)
	}
	for _, verb := range []string{"serve", "doctor", "fsck"} { // doctor leaves nothing that looks like a checkpoint
		code, out, errs := amends(t, patience, verb, "--home", string(h))
		if code != problem.ExitIntegrity || !strings.Contains(string(out)+string(errs), datadir.ErrCheckpointsLost.Error()) {
			t.Errorf("%s exits with %d\n%s%s", verb, code, out, errs)
		}
	}
	must(t, 0, "anew", "checkpoints", "--home", string(h))
	must(t, 0, "wallet", "credit", "1", "--reference", "x", "--home", string(h))
	must(t, 0, "fsck", "--quick", "--home", string(h))
}

// People's own mappings are in a backup, which may lie on a disk that can only be read; a
// folder of backups that is empty all at once is told.
func TestBackupPlaces(t *testing.T) {
	h, dest := shopAt(t), filepath.Join(t.TempDir(), "backups")
	mapping := filepath.Join("mappings", "shop.yaml")
	if err := errors.Join(os.MkdirAll(filepath.Join(string(h), "mappings"), 0o700), os.WriteFile(filepath.Join(string(h), mapping), []byte("order_no: No.\n"), 0o600)); err != nil {
		t.Fatal(err)
	}
	must(t, 0, "backup", dest, "--home", string(h))
	only := func(folder, file fs.FileMode) {
		if err := filepath.WalkDir(dest, func(name string, e fs.DirEntry, err error) error {
			if err == nil && e.IsDir() {
				return os.Chmod(name, folder)
			}
			return errors.Join(err, os.Chmod(name, file))
		}); err != nil {
			t.Fatal(err)
		}
	}
	only(0o500, 0o400)
	to := filepath.Join(t.TempDir(), "restored")
	must(t, 0, "restore", dest, "--secrets", h.SecretsFile(), "--home", to)
	only(0o700, 0o600)
	must(t, 0, "wallet", "credit", "1", "--reference", "x", "--home", to)
	if got, err := os.ReadFile(filepath.Join(to, mapping)); err != nil || string(got) != "order_no: No.\n" {
		t.Errorf("the mapping is %q, %v", got, err)
	}
	if err := os.Rename(dest, dest+"-away"); err != nil {
		t.Fatal(err)
	}
	for _, told := range []bool{true, false} {
		if _, _, errs := here(t, "backup", dest, "--home", string(h)); strings.Contains(errs, "mounted") != told {
			t.Errorf("backup says\n%s", errs)
		}
	}
}

// What nodes share in a database is in no backup: both backup and restore say so, and the copy
// works with that database.
func TestBackupOfNodes(t *testing.T) {
	if testing.Short() {
		t.Skip("long: several processes")
	}
	t.Parallel()
	h, dest, to := enrolled(t), filepath.Join(t.TempDir(), "backups"), filepath.Join(t.TempDir(), "restored")
	at, views := natstest.New(t).URL, projtest.PostgresURL(t)
	must(t, 0, "store", "copy", "--to", at, "--home", string(h))
	must(t, 0, "wallet", "credit", "1", "--reference", "x", "--store", at, "--views", views, "--home", string(h))
	says := func(what string, args ...string) {
		t.Helper()
		if code, out, errs := here(t, args...); code != 0 || !strings.Contains(out+errs, what) {
			t.Errorf("%s ends with %d, and says nothing of %q:\n%s%s", args[0], code, what, out, errs)
		}
	}
	says("shared database", "backup", dest, "--home", string(h))
	says("history accept", "restore", dest, "--secrets", h.SecretsFile(), "--home", to)
	commands := [][]string{{"payouts", "ls", "--views", views}, {"totp", "ls"}}
	var want []string
	for _, args := range commands {
		want = append(want, must(t, 0, append(args, "--home", string(h))...))
	}
	must(t, 0, "history", "accept", "--views", views, "--home", to)
	for i, args := range commands {
		if got := must(t, 0, append(args, "--home", to)...); got != want[i] || !strings.Contains(got, "m1") {
			t.Errorf("%v of the copy is\n%s, of the ledger\n%s", args, got, want[i])
		}
	}
}

// A home of the first releases has no note of what it had: it is made of what is there.
func TestOlderHomeWithFactors(t *testing.T) {
	h := enrolled(t)
	plain := regexp.MustCompile(`,"sum":"[0-9a-f]+"`)
	b, err := os.ReadFile(h.FactorsFile())
	if err = errors.Join(err, os.WriteFile(h.FactorsFile(), plain.ReplaceAll(b, nil), 0o600), os.Remove(h.HadPath())); err != nil {
		t.Fatal(err)
	}
	must(t, 0, "totp", "ls", "--home", string(h))
	must(t, 0, "wallet", "credit", "1", "--reference", "x", "--home", string(h))
	if all, err := h.Enrolled(); err != nil || len(all) != 1 || all[0] != (totp.Account{Merchant: "m1", Owner: "owner"}) {
		t.Errorf("it notes %v, %v", all, err)
	}
	if p, err := h.ReadHad(); err != nil || !p.Orders {
		t.Errorf("it notes %+v, %v", p, err)
	}
	// Orders that were lost before that are known by the payouts on them.
	if err := errors.Join(os.Remove(h.HadPath()), tampered["missing"](h.OrdersFile())); err != nil {
		t.Fatal(err)
	}
	if code, _, errs := here(t, "wallet", "credit", "1", "--reference", "y", "--home", string(h)); code != problem.ExitIntegrity || !strings.Contains(errs, "ORDERS_LOST") {
		t.Errorf("exit %d\n%s", code, errs)
	}
}

// A newest set that can't be read is named by everything that reads sets, and an older
// one is restored only when it is asked for.
func TestNewestSetDamaged(t *testing.T) {
	if testing.Short() {
		t.Skip("long: opens a ledger many times")
	}
	h := shopAt(t)
	for i := range 5 { // the test's clock stands still, and names go by their digits then
		must(t, 0, "wallet", "credit", "1", "--reference", fmt.Sprint("bank-", 2+i), "--home", string(h))
	}
	for _, lost := range []string{"manifest.json", "manifest.sig", "both"} {
		t.Run(lost, func(t *testing.T) {
			dest := filepath.Join(t.TempDir(), "backups")
			must(t, 0, "backup", dest, "--home", string(h))
			must(t, 0, "wallet", "credit", "1", "--reference", "after "+lost, "--home", string(h))
			must(t, 0, "backup", dest, "--home", string(h))
			sets, err := fileset.Sets(dest)
			if err != nil || len(sets) != 2 {
				t.Fatal(len(sets), err)
			}
			older, newest := sets[0], sets[1]
			for _, name := range []string{"manifest.json", "manifest.sig"} {
				if name == lost || lost == "both" {
					if err := os.Remove(filepath.Join(newest.Dir, name)); err != nil {
						t.Fatal(err)
					}
				}
			}
			to := filepath.Join(t.TempDir(), "restored")
			restore := []string{"restore", dest, "--secrets", h.SecretsFile(), "--home", to}
			for _, verb := range [][]string{{"backup", "ls", dest}, {"backup", "verify", dest}, restore, append(restore, "--at", older.Name())} {
				code, out, errs := here(t, verb...)
				if code != problem.ExitIntegrity || !strings.Contains(out+errs, newest.Name()) {
					t.Errorf("%v exits with %d, and says\n%s%s", verb, code, out, errs)
				}
			}
			if _, err := os.Stat(filepath.Join(to, "log")); err == nil {
				t.Fatal("something was restored")
			}
			must(t, 0, append(restore, "--at", older.Name(), "--accept-loss")...)
		})
	}
}
