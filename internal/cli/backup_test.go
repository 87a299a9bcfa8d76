package cli

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/eventstore/segment"
	"github.com/amends-ledger/amends/internal/audit"
	"github.com/amends-ledger/amends/internal/backup"
	"github.com/amends-ledger/amends/internal/backup/fileset"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/dev/test/torture"
	"github.com/amends-ledger/amends/internal/node"
	"github.com/amends-ledger/amends/internal/policy"
	"github.com/amends-ledger/amends/internal/privacy/vault"
	"github.com/amends-ledger/amends/internal/problem"
	"github.com/amends-ledger/amends/ledger"
)

// shopAt is a home of its own that is ready to pay, up to CNY 20.00 without SMS.
func shopAt(t *testing.T) datadir.Home {
	t.Helper()
	folder := t.TempDir()
	file := func(name, content string) string {
		path := filepath.Join(folder, name)
		if err := os.WriteFile(path, []byte(content), 0o600); err != nil {
			t.Fatal(err)
		}
		return path
	}
	template, err := policy.Template("CNY")
	if err != nil {
		t.Fatal(err)
	}
	orders := "order_no,customer,total,currency,placed_at,state\n"
	for i := 1; i <= 9; i++ {
		orders += fmt.Sprintf("o%d,buyer%d@example.com,300.00,CNY,2026-02-20,finished\n", i, i)
	}
	h := filepath.Join(folder, "home")
	for _, line := range [][]string{
		{"policy", "publish", file("policy.yaml", strings.Replace(string(template), `# sms_exempt_max: "20.00"`, `sms_exempt_max: "20.00"`, 1))},
		{"merchant", "register", "m1", "--mode", "POP-SOP", "--self-after-sales", "--wallet-open", "--phone", "13800138000"},
		{"service", "open", "--agreement", "1.1"},
		{"wallet", "credit", "500", "--reference", "bank-1"},
		{"orders", "import", file("orders.csv", orders), "--merchant", "m1"},
		{"sms-exempt", "set", "20"},
	} {
		must(t, 0, append(line, "--home", h)...)
	}
	return datadir.Home(h)
}

// onlyLimits completes a policy for a test that is about something else: whatever it omits is lifted.
func onlyLimits(document string) string {
	for _, k := range policy.Keys() {
		isOnByDefault := k.BuiltIn == 0 && k.DefaultValue("CNY") != policy.None
		if isOnByDefault && !strings.Contains(document, "\n"+k.Name+":") {
			document += k.Name + ": " + policy.None + "\n"
		}
	}
	return document
}

// liftLimits lets the shop pay any number of small amounts without an order or a code.
func liftLimits(t *testing.T, h datadir.Home) {
	t.Helper()
	document := onlyLimits(`name: standard
currency: CNY
agreement_version: "1.1"
sms_exempt_max: "20.00"
eligible_modes: none
eligible_entity_types: none
ineligible_modes: none
ineligible_entity_types: none
self_after_sales_required: false
wallet_required: false
reasons_allowed: none
`)
	file := filepath.Join(t.TempDir(), "limits.yaml")
	check(t, os.WriteFile(file, []byte(document), 0o600))
	must(t, 0, "policy", "publish", file, "--home", string(h))
}

// Backups are made while callers pay; each is then restored, and is a sound ledger
// with exactly the first events of the one that went on.
func TestBackupUnderWriters(t *testing.T) {
	if testing.Short() {
		t.Skip("long: several processes")
	}
	h, dest := shopAt(t), filepath.Join(t.TempDir(), "backups")
	liftLimits(t, h)
	at, err := time.Parse(time.RFC3339, morning)
	if err != nil {
		t.Fatal(err)
	}
	m, err := node.Open(t.Context(), h, node.Options{Clock: clock.NewManual(at)})
	if err != nil {
		t.Fatal(err)
	}
	defer m.Close()
	ctx, stop := context.WithCancel(t.Context())
	defer stop()
	var writers sync.WaitGroup
	for n := range 4 {
		writers.Go(func() { pay(ctx, m, n) })
	}
	const rounds = 4
	var sets []*fileset.Set
	for round := range rounds {
		poll.Until(t, "more payments since the last backup", func() bool {
			totals, err := m.Bank.Totals(t.Context())
			if err != nil {
				t.Fatal(err)
			}
			return totals["CNY"].Payments >= 12*(round+1)
		})
		made, err := m.Backups(h).BackUp(t.Context(), dest, backup.Options{Now: at, WithSecrets: true})
		if err != nil {
			t.Fatal(err)
		}
		sets = append(sets, made.Set)
	}
	stop()
	writers.Wait()
	all := eventsOf(t, m.Store)
	if err := m.Close(); err != nil {
		t.Fatal(err)
	}
	must(t, 0, "backup", "verify", dest, "--all")
	for i, s := range sets {
		to := filepath.Join(t.TempDir(), "restored")
		args := []string{"restore", dest, "--home", to, "--at", s.Name()}
		if i < len(sets)-1 {
			args = append(args, "--accept-loss")
		}
		must(t, 0, args...)
		must(t, 0, "fsck", "--home", to)
		must(t, 0, "request", "--order", "o1", "--amount", "0.10", "--reason", "quality", "--home", to) // it works
		must(t, 0, "fsck", "--home", to)
		store, err := segment.Open(t.Context(), segment.Options{Dir: datadir.Home(to).Log()})
		if err != nil {
			t.Fatal(err)
		}
		got := eventsOf(t, store)
		if err := store.Close(); err != nil {
			t.Fatal(err)
		}
		n := int(s.Events)
		if n < 12*(i+1) || n > len(all) || len(got) < n {
			t.Fatalf("set %d has %d events, the ledger %d, the restored one %d", i, n, len(all), len(got))
		}
		for k := range n {
			if !bytes.Equal(all[k], got[k]) {
				t.Fatalf("set %d: event %d is another", i, k)
			}
		}
	}
}

// A log that has rotted is not copied as if it were sound: who then deletes older sets
// would have nothing left.
func TestBackupOfDamage(t *testing.T) {
	h, dest := shopAt(t), filepath.Join(t.TempDir(), "backups")
	must(t, 0, "backup", dest, "--home", string(h))
	name := filepath.Join(h.Log(), "00000001.seg")
	b, err := os.ReadFile(name)
	if err != nil {
		t.Fatal(err)
	}
	store, err := segment.Open(t.Context(), segment.Options{Dir: h.Log()})
	if err != nil {
		t.Fatal(err)
	}
	defer store.Close()
	snap, err := store.Snapshot(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	defer snap.Close()
	b[len(b)/2] ^= 1 // while the ledger is served
	if err := os.WriteFile(name, b, 0o600); err != nil {
		t.Fatal(err)
	}
	for _, it := range backup.LogItems(t.Context(), snap) {
		if _, err := it.Open(); !errors.Is(err, eventstore.ErrCorrupt) {
			t.Errorf("%s is copied: %v", it.Name, err)
		}
	}
}

// pay asks for payouts without end, each to a new customer, so that vault, log and
// the rail's book all grow.
func pay(ctx context.Context, m *node.Node, writer int) {
	for n := 0; ctx.Err() == nil; n++ {
		subjects, err := m.Vault.Issue(ctx, vault.Customer, fmt.Sprintf("c%d-%d@example.com", writer, n))
		if err != nil {
			return
		}
		_, _ = m.Ledger.Do(ctx, ledger.Request{ // a refusal is an event as well
			Merchant: "m1", Key: fmt.Sprintf("w%d-%d", writer, n), Actor: domain.Actor{Role: domain.RoleOwner},
			Command: domain.RequestPayout{PayoutTerms: domain.PayoutTerms{
				Money: domain.Money{Minor: 10, Currency: "CNY"}, Reason: "shipping", Entry: "cli", Customer: &subjects[0],
			}},
		})
	}
}

func eventsOf(t *testing.T, store eventstore.Store) (all [][]byte) {
	t.Helper()
	for e, err := range store.ReadAll(context.WithoutCancel(t.Context()), 0, eventstore.Filter{}, 0) {
		if err != nil {
			t.Fatal(err)
		}
		all = append(all, eventstore.AppendEnvelope(nil, e))
	}
	return all
}

// A backup that is killed leaves the sets before it as they were, and the next one
// is made.
func TestBackupKilled(t *testing.T) {
	if testing.Short() {
		t.Skip("long: several processes")
	}
	h, dest := shopAt(t), filepath.Join(t.TempDir(), "backups")
	began := time.Now()
	if code, _, errs := amends(t, 0, "backup", dest, "--home", string(h)); code != problem.ExitOK {
		t.Fatalf("backup exits with %d: %s", code, errs)
	}
	took := time.Since(began)
	sets, whole := 1, 0
	random := rand.New(rand.NewPCG(3, 3))
	for n := range torture.Of(5, 300) {
		code, _, errs := amends(t, time.Duration(random.Int64N(int64(took+took/4))), "backup", dest, "--home", string(h))
		if code == problem.ExitOK {
			whole++
		} else if code != killed {
			t.Fatalf("backup exits with %d: %s", code, errs)
		}
		var listed []struct{ Set string }
		if err := json.Unmarshal([]byte(must(t, 0, "backup", "ls", dest, "-o", "json")), &listed); err != nil {
			t.Fatal(err)
		}
		// One that is killed behind its last step is made all the same.
		if len(listed) < sets || len(listed) > sets+1 || code == problem.ExitOK && len(listed) != sets+1 {
			t.Fatalf("round %d: %d sets, before there were %d; exit %d", n, len(listed), sets, code)
		}
		sets = len(listed)
	}
	must(t, 0, "backup", dest, "--home", string(h))
	must(t, 0, "backup", "verify", dest, "--all")
	must(t, 0, "fsck", "--home", string(h))
	entries, err := os.ReadDir(dest)
	if err != nil {
		t.Fatal(err)
	}
	for _, e := range entries {
		if strings.HasPrefix(e.Name(), ".partial") {
			t.Errorf("%s is left", e.Name())
		}
	}
	t.Logf("%d backups came to their end", whole)
}

// A restore that is killed can be repeated.
func TestRestoreKilled(t *testing.T) {
	if testing.Short() {
		t.Skip("long: several processes")
	}
	h, dest := shopAt(t), filepath.Join(t.TempDir(), "backups")
	must(t, 0, "backup", dest, "--home", string(h), "--with-secrets")
	random := rand.New(rand.NewPCG(4, 4))
	for range torture.Of(4, 200) {
		to := filepath.Join(t.TempDir(), "restored")
		code, _, errs := amends(t, time.Duration(random.Int64N(int64(80*time.Millisecond))), "restore", dest, "--home", to)
		if code != problem.ExitOK && code != killed {
			t.Fatalf("restore exits with %d: %s", code, errs)
		}
		if there, err := datadir.Home(to).Exists(); err != nil {
			t.Fatal(err)
		} else if !there {
			must(t, 0, "restore", dest, "--home", to)
		}
		must(t, 0, "fsck", "--home", to)
	}
}

// An image of the log of an earlier moment, put back, is refused by everything that
// opens the ledger, and the true log is still good.
func TestOldImageIsRefused(t *testing.T) {
	h := shopAt(t)
	random := rand.New(rand.NewPCG(5, 5))
	var images []string
	events := 0
	for n := range torture.Of(3, 1_000) {
		image := filepath.Join(t.TempDir(), "log")
		if err := copyFolder(image, h.Log()); err != nil {
			t.Fatal(err)
		}
		if images = append(images, image); len(images) > 20 { // of a few megabytes each
			if err := os.RemoveAll(images[0]); err != nil {
				t.Fatal(err)
			}
			images = images[1:]
		}
		must(t, 0, "wallet", "credit", "0.01", "--reference", fmt.Sprint("next-", n), "--home", string(h))
		events++
		now := string(h) + "-now"
		if err := os.Rename(h.Log(), now); err != nil {
			t.Fatal(err)
		}
		if err := copyFolder(h.Log(), images[random.IntN(len(images))]); err != nil {
			t.Fatal(err)
		}
		verbs := [][]string{{"wallet", "show"}, {"wallet", "credit", "1", "--reference", "x"}, {"fsck", "--quick"}, {"backup", "nowhere"}, {"doctor"}}
		verb := append(verbs[n%len(verbs)], "--home", string(h))
		code, out, errs := here(t, verb...)
		if code != problem.ExitIntegrity || !strings.Contains(out+errs, "its checkpoint covers") {
			t.Fatalf("round %d: amends %v exits with %d on an old image\n%s%s", n, verb, code, out, errs)
		}
		if err := errors.Join(os.RemoveAll(h.Log()), os.Rename(now, h.Log())); err != nil {
			t.Fatal(err)
		}
	}
	must(t, 0, "fsck", "--home", string(h))
	t.Logf("%d old images refused", events)
}

// Another history of the same length is no better.
func TestOtherHistoryIsRefused(t *testing.T) {
	h := shopAt(t)
	other := string(h) + "-other"
	if err := copyFolder(other, string(h)); err != nil {
		t.Fatal(err)
	}
	must(t, 0, "wallet", "credit", "1", "--reference", "this", "--home", string(h))
	must(t, 0, "wallet", "credit", "1", "--reference", "that", "--home", other)
	if err := errors.Join(os.RemoveAll(h.Log()), copyFolder(h.Log(), datadir.Home(other).Log())); err != nil {
		t.Fatal(err)
	}
	code, _, errs := here(t, "wallet", "show", "--home", string(h))
	if code != problem.ExitIntegrity || !strings.Contains(errs, "CHECKPOINT_MISMATCH") {
		t.Errorf("exit %d: %s", code, errs)
	}
}

// A home of a release that signed nothing opens, gets a key, and is signed when it
// is closed; one whose key is lost is not.
func TestCheckpointsBegin(t *testing.T) {
	h := shopAt(t)
	s, err := h.ReadSecrets()
	if err != nil {
		t.Fatal(err)
	}
	s.Checkpoint, s.Sum = "", ""
	old, err := json.Marshal(s)
	if err == nil {
		err = errors.Join(os.WriteFile(h.SecretsFile(), old, 0o600), os.RemoveAll(h.Checkpoints()), os.RemoveAll(h.Merkle()))
	}
	if err != nil {
		t.Fatal(err)
	}
	must(t, 0, "wallet", "show", "--home", string(h))
	must(t, 0, "fsck", "--home", string(h))
	must(t, 0, "wallet", "credit", "1", "--reference", "x", "--home", string(h))
	if _, err := os.Stat(filepath.Join(h.Checkpoints(), audit.LatestFile)); err != nil {
		t.Fatal(err)
	}
	if now, err := h.ReadSecrets(); err != nil || now.Checkpoint == "" || !bytes.Equal(now.Vault, s.Vault) {
		t.Fatalf("%+v, %v", now, err)
	}
	if err := os.WriteFile(h.SecretsFile(), old, 0o600); err != nil {
		t.Fatal(err)
	}
	code, _, errs := here(t, "wallet", "credit", "1", "--reference", "y", "--home", string(h))
	if code != problem.ExitIntegrity || !strings.Contains(errs, "SECRETS_LOST") {
		t.Errorf("without the key: exit %d: %s", code, errs)
	}
}

func TestVerifyOneBackupByItsPath(t *testing.T) {
	t.Parallel()
	home, dest := string(shopAt(t)), filepath.Join(t.TempDir(), "backups")
	must(t, 0, "backup", dest, "--home", home)
	must(t, 0, "wallet", "credit", "1", "--reference", "later", "--home", home)
	must(t, 0, "backup", dest, "--home", home)
	sets, err := fileset.Sets(dest)
	check(t, err)
	older, newest := sets[0].Dir, sets[1].Dir

	must(t, 0, "backup", "verify", older)
	for _, lost := range []string{"log", "manifest.sig"} {
		check(t, os.RemoveAll(filepath.Join(older, lost)))
		must(t, problem.ExitIntegrity, "backup", "verify", older)
	}
	must(t, 0, "backup", "verify", newest)
	if listed := must(t, 0, "backup", "ls", newest); !strings.Contains(listed, sets[1].Name()) {
		t.Errorf("the backup is not listed:\n%s", listed)
	}
}
