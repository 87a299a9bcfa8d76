//go:build long

package cli

import (
	"bufio"
	"bytes"
	"compress/gzip"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/eventstore/kurrent/kurrenttest"
	"github.com/amends-ledger/amends/internal/dev/test/torture"
	"github.com/amends-ledger/amends/internal/feed/bus/natstest"
	"github.com/amends-ledger/amends/internal/problem"
)

// Real credits come to the same on every engine: the first 200 to what they come to in
// memory, and under torture all of them to what is expected. What is backed up, checked and
// copied from there is the same ledger, and it goes on from a copy of its log in its own folder.
func TestEngines(t *testing.T) {
	if testing.Short() {
		t.Skip("long: several processes")
	}
	t.Parallel()
	plans := []string{"retail-d"}
	if torture.Share > 0 {
		plans = append(plans, "tsa-t1")
	}
	for name, address := range map[string]func(*testing.T) string{
		"JetStream":           func(t *testing.T) string { return natstest.New(t).URL + "/LEDGER" },
		"a fake of KurrentDB": func(t *testing.T) string { return kurrenttest.New(t, 1).URL() },
	} {
		for _, plan := range plans {
			t.Run(name+"/"+plan, func(t *testing.T) {
				t.Parallel()
				onServers(t, plan, address(t), name == "JetStream" || torture.Share > 0)
			})
		}
	}
}

// onServers takes a plan to its expected figures, and the log into the folder afterwards. With
// sets it is backed up, restored and checked before, which does not depend on the engine.
func onServers(t *testing.T, name, address string, sets bool) {
	home := filepath.Join(t.TempDir(), "home")
	plan, want := firstCredits(t, 200)
	if torture.Share > 0 {
		plan, want = carriedPlan(t, name)
	}
	run := func(args ...string) (stdout, stderr string) {
		t.Helper()
		if !slices.Contains(args, "--home") {
			args = append(args, "--home", home)
		}
		code, out, errs := amends(t, 0, args...)
		if code != problem.ExitOK {
			t.Fatalf("%s exits with %d: %s%s", args[0], code, out, errs)
		}
		return string(out), string(errs)
	}
	result, advice := run("backfill", plan, "--store", address, "-o", "json")
	if !strings.Contains(advice, "amends store copy") {
		t.Errorf("backfill does not name the faster way: %q", advice)
	}
	if diff := compareExpected(want, []byte(result)); diff != "" {
		t.Errorf("figures (-want +got):\n%s", diff)
	}
	var counted struct{ Events int }
	if err := json.Unmarshal([]byte(result), &counted); err != nil {
		t.Fatal(err)
	}
	before, _ := run("wallet", "show")
	if sets {
		const afterPlan = 2 // the default limits, and the ledger level that they need
		backedUp(t, run, home, counted.Events+afterPlan, before)
	}
	if _, said := run("store", "copy", "--to", "folder"); !strings.Contains(said, "fold to the same") {
		t.Errorf("the copy was not compared: %s", said)
	}
	if after, _ := run("wallet", "show", "--store", "folder"); after != before {
		t.Errorf("wallets on the copy:\n%s, they were\n%s", after, before)
	}
	finish(t, plan, home, want) // nothing is asked for a second time
}

// firstCredits is retail-d with its first so many requests, and what comes of them in memory.
func firstCredits(t *testing.T, requests int) (plan string, want []byte) {
	t.Helper()
	data := t.TempDir()
	for _, folder := range []string{"plans", "online-retail"} {
		if err := copyFolder(filepath.Join(data, folder), filepath.Join("..", "demo", "dataset", folder)); err != nil {
			t.Fatal(err)
		}
	}
	plan, credits := filepath.Join(data, "plans", "retail-d.yaml"), filepath.Join(data, "online-retail", "compensations.csv.gz")
	packed, err := os.Open(credits)
	if err != nil {
		t.Fatal(err)
	}
	defer packed.Close()
	rows, err := gzip.NewReader(packed)
	if err != nil {
		t.Fatal(err)
	}
	var some bytes.Buffer
	for lines := bufio.NewScanner(rows); requests >= 0 && lines.Scan(); requests-- { // with the header
		some.WriteString(lines.Text() + "\n")
	}
	if err := os.WriteFile(credits, some.Bytes(), 0o600); err != nil { // plain is read as well
		t.Fatal(err)
	}
	code, out, errs := amends(t, 0, "simulate", plan, "-o", "json")
	if code != problem.ExitOK {
		t.Fatalf("simulate exits with %d: %s", code, errs)
	}
	if want, err = json.Marshal(figuresOnly(t, out)); err != nil {
		t.Fatal(err)
	}
	return plan, want
}

// backedUp backs up a ledger whose log is on servers, and restores it.
func backedUp(t *testing.T, run func(args ...string) (stdout, stderr string), home string, events int, wallets string) {
	t.Helper()
	sets, back := t.TempDir(), filepath.Join(t.TempDir(), "restored")
	all := fmt.Sprintf("%d of %[1]d events", events) // positions skip there, and are no counts
	run("backup", sets)
	health, _ := run("doctor")
	if !strings.Contains(health, all+" are signed") || !strings.Contains(health, ", 0 events behind, ") {
		t.Errorf("the doctor does not say that %s are signed and backed up:\n%s", all, health)
	}
	run("restore", sets, "--secrets", filepath.Join(home, "secrets.json"), "--checkpoint", filepath.Join(home, "checkpoints", "latest"), "--home", back)
	for of, covered := range map[string]string{home: all, back: fmt.Sprintf("%d of %d events", events, events+1)} { // the restore starts an epoch
		if sound, _ := run("fsck", "--home", of); !strings.Contains(sound, "covers "+covered) || !strings.Contains(sound, "✓ rail book") {
			t.Errorf("fsck of %s says\n%s", of, sound)
		}
	}
	if after, _ := run("wallet", "show", "--home", back); after != wallets {
		t.Errorf("wallets restored from the backup:\n%s, they were\n%s", after, wallets)
	}
}
