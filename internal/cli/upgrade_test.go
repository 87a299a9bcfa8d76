package cli

import (
	"bytes"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"

	"github.com/amends-ledger/amends/internal/cli/call"
	"github.com/amends-ledger/amends/internal/cli/print"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/dev/test/torture"
	"github.com/amends-ledger/amends/internal/problem"
)

// testdata/released/RELEASE has a data directory and a backup that the release wrote, and its listings
// of them. Their secrets are throwaway test values.

// afterReleases is later than every event in testdata/released.
const afterReleases = "2027-01-08T21:00:00Z"

// releases has the number of a paid payout for each release in testdata/released.
var releases = map[string]string{
	"a4388bd":  "P8PQ9RS32BXCKZ5X1CSGP",
	"8e65822":  "P4C048CCPY5FW74BCSCC7",
	"5d570760": "P4C048CCPY5FW74BCSCC7",
	"47fad20e": "P4C048CCPY5FW74BCSCC7",
	"80104b7c": "P4C048CCPY5FW74BCSCC7",
	"f5abda11": "P4C048CCPY5FW74BCSCC7",
	"4cea28bf": "P4C048CCPY5FW74BCSCC7",
	"21a3ef20": "P4C048CCPY5FW74BCSCC7",
	"22b49cb7": "P4C048CCPY5FW74BCSCC7",
	"2a629c15": "P4C048CCPY5FW74BCSCC7",
	"0dde134d": "P4C048CCPY5FW74BCSCC7",
	"c153b44d": "P4C048CCPY5FW74BCSCC7",
}

// recentReleases also have a login, an attachment and a continuous backup.
var recentReleases = []string{"5d570760", "47fad20e", "80104b7c", "f5abda11", "4cea28bf", "21a3ef20", "22b49cb7", "2a629c15", "0dde134d", "c153b44d"}

// released unpacks an archive that a release wrote, and returns the directory.
func released(t *testing.T, release, name string) string {
	t.Helper()
	dir := t.TempDir()
	check(t, unpack(filepath.Join("testdata", "released", release, name+".tgz"), dir))
	return filepath.Join(dir, name)
}

// succeeds runs the program in this process, at afterReleases, and returns its standard output.
func succeeds(t *testing.T, home string, args ...string) string {
	t.Helper()
	at, err := time.Parse(time.RFC3339, afterReleases)
	check(t, err)
	var out, errs bytes.Buffer
	printer := print.Printer{Out: &out, Err: &errs, Env: func(string) string { return "" }}
	a := &app{Call: &call.Call{Printer: printer, In: strings.NewReader(""), Clock: clock.NewManual(at)}}
	if exit := a.execute(t.Context(), append(args, "--home", home)); exit != 0 {
		t.Fatalf("amends %v exits with %d\n%s%s", args, exit, &out, &errs)
	}
	return out.String()
}

// releasedListings are the commands whose output each release's directory has as NAME.jsonl.
var releasedListings = map[string]string{
	"events": "events ls", "payouts": "payouts ls", "wallet": "wallet show", "entries": "wallet entries", "breaks": "breaks ls", "disputes": "disputes ls",
}

// requireListing compares a listing with the release's. It may have more fields.
func requireListing(t *testing.T, release, name, output string) {
	t.Helper()
	requireRows(t, release+"/"+name, recordedListing(t, release, name), output)
}

func recordedListing(t *testing.T, release, name string) string {
	t.Helper()
	recorded, err := os.ReadFile(filepath.Join("testdata", "released", release, name+".jsonl"))
	check(t, err)
	return string(recorded)
}

func requireRows(t *testing.T, label, recorded, output string) {
	t.Helper()
	rows := func(text string) (all []map[string]any) {
		for line := range strings.Lines(text) {
			all = append(all, nil)
			check(t, json.Unmarshal([]byte(line), &all[len(all)-1]))
		}
		return all
	}
	want, got := rows(recorded), rows(output)
	for i := range min(len(want), len(got)) {
		for field := range got[i] {
			if _, had := want[i][field]; !had {
				delete(got[i], field)
			}
		}
	}
	if diff := cmp.Diff(want, got, cmpopts.EquateEmpty()); diff != "" {
		t.Errorf("%s (-released +now):\n%s", label, diff)
	}
}

func list(t *testing.T, home, name string) string {
	t.Helper()
	return succeeds(t, home, append(strings.Fields(releasedListings[name]), "-o", "jsonl", "--lang", "zh-Hant")...)
}

func isOldestOrNewest(release string) bool {
	return release == "a4388bd" || release == recentReleases[len(recentReleases)-1]
}

// Any command may be the first after an upgrade. The oldest release needs every migration, so those
// between it and the newest get only the listings, except under torture.
func TestFirstCommandAfterUpgrade(t *testing.T) {
	if testing.Short() {
		t.Skip("long: opens a ledger many times")
	}
	t.Parallel()
	for release, payout := range releases {
		first := func(name string, run func(t *testing.T, home string)) {
			t.Run(release+"/"+name, func(t *testing.T) {
				t.Parallel()
				home := released(t, release, "home")
				run(t, home)
				succeeds(t, home, "fsck")
			})
		}
		for name, command := range releasedListings {
			first(command, func(t *testing.T, home string) { requireListing(t, release, name, list(t, home, name)) })
		}
		if torture.Share == 0 && !isOldestOrNewest(release) {
			continue
		}
		for _, command := range []string{
			"fsck", "doctor", "projections ls", "projections rebuild",
			"audit key", "audit detect", "audit replay --payout PAYOUT", "audit bundle --payout PAYOUT -f FILE", "export payouts --format csv -f FILE",
			"payouts show PAYOUT", "merchant ls", "stats", "refusals", "statement ls", "rails ls", "token ls", "totp ls",
			"wallet credit 1.00 --reference upgrade --merchant m1", "store copy --to FILE",
		} {
			first(command, func(t *testing.T, home string) {
				args := strings.Fields(strings.Replace(command, "PAYOUT", payout, 1))
				if last := len(args) - 1; args[last] == "FILE" {
					args[last] = filepath.Join(t.TempDir(), "output")
				}
				succeeds(t, home, args...)
			})
		}
		first("projections verify", func(t *testing.T, home string) { // which never builds a view, and says so
			want := problem.ExitNotFound
			if release == "0dde134d" || release == "c153b44d" { // no view has changed since
				want = problem.ExitOK
			}
			must(t, want, "projections", "verify", "--home", home)
		})
		first("backup", func(t *testing.T, home string) {
			backups, restored := filepath.Join(t.TempDir(), "backups"), filepath.Join(t.TempDir(), "restored")
			succeeds(t, home, "backup", backups, "--with-secrets")
			succeeds(t, restored, "restore", backups)
			succeeds(t, restored, "fsck")
			requireListing(t, release, "payouts", list(t, restored, "payouts"))
		})
	}
}

// The service is the first command after an upgrade, and fsck reads the ledger through it.
func TestServeAfterUpgrade(t *testing.T) {
	if testing.Short() {
		t.Skip("long: several processes")
	}
	t.Setenv(testClock, afterReleases)
	for release := range releases {
		home := released(t, release, "home")
		s := serveHome(t, datadir.Home(home))
		s.verb(0, "fsck")
		requireListing(t, release, "wallet", list(t, home, "wallet"))
		if release == "8e65822" {
			// The ledger has an open dispute, whose receipt and statement line add two events.
			const recorded, afterReceipts = `"next_revision":35`, `"next_revision":37`
			var hooks string
			s.until("the webhook to pass the receipt's events", func() bool {
				hooks = succeeds(t, home, "webhooks", "ls", "--merchant", "m1", "-o", "jsonl")
				return strings.Contains(hooks, afterReceipts)
			})
			requireListing(t, release, "webhooks", strings.Replace(hooks, afterReceipts, recorded, 1))
		}
		if slices.Contains(recentReleases, release) {
			requireListing(t, release, "webhooks", succeeds(t, home, "webhooks", "ls", "--merchant", "m1", "-o", "jsonl"))
			for password, want := range map[string]int{"a long invented phrase": http.StatusCreated, "another long phrase": http.StatusUnprocessableEntity} {
				if status, body := s.ask("", http.MethodPost, "/v1/sessions", "", `{"name":"boss","password":"`+password+`"}`); status != want {
					t.Errorf("login with %q: status %d, want %d: %s", password, status, want, body)
				}
			}
		}
		if exit := s.stop(syscall.SIGTERM); exit != 0 {
			t.Errorf("%s: serve exits with %d\n%s", release, exit, &s.errs)
		}
		succeeds(t, home, "fsck")
	}
}

// epochEvent matches the line that a restore adds to a listing of events.
var epochEvent = regexp.MustCompile(`(?m)^.*"type":"EpochStarted".*\n`)

func TestReleasedBackupAndEvidence(t *testing.T) {
	if testing.Short() {
		t.Skip("long: opens a ledger many times")
	}
	t.Parallel()
	for release := range releases {
		backups, home := released(t, release, "backup"), filepath.Join(t.TempDir(), "home")
		succeeds(t, home, "backup", "verify", backups)
		succeeds(t, home, "restore", backups)
		succeeds(t, home, "fsck")
		for name := range releasedListings {
			requireListing(t, release, name, epochEvent.ReplaceAllString(list(t, home, name), ""))
		}
	}
	for _, release := range append([]string{"8e65822"}, recentReleases...) {
		dir, home := filepath.Join("testdata", "released", release), released(t, release, "home")
		succeeds(t, home, "verify", filepath.Join(dir, "bundle"), "--key", filepath.Join(dir, "audit.key"))
		succeeds(t, home, "audit", "extends", filepath.Join(dir, "bundle"))
	}
}

// The attachment and the login are outside the log, so each kind of backup has to carry them.
func TestReleasedAttachmentAndLogin(t *testing.T) {
	t.Parallel()
	for _, release := range recentReleases {
		testAttachmentAndLogin(t, release)
	}
}

func testAttachmentAndLogin(t *testing.T, release string) {
	want, err := os.ReadFile(filepath.Join("testdata", "released", release, "attachment.pdf"))
	check(t, err)
	for _, source := range []string{"home", "backup", "continuous"} {
		t.Run(release+"/"+source, func(t *testing.T) {
			t.Parallel()
			home := released(t, release, "home")
			if source != "home" {
				secrets := datadir.Home(home).SecretsFile()
				home = filepath.Join(t.TempDir(), "restored")
				succeeds(t, home, "restore", released(t, release, source), "--secrets", secrets)
			}
			if got := succeeds(t, home, "attachments", "get", releases[release], fmt.Sprintf("%x", sha256.Sum256(want)), "-f", "-"); got != string(want) {
				t.Errorf("the attachment is %q, want %q", got, want)
			}
			if users := succeeds(t, home, "user", "ls", "-o", "jsonl"); !strings.Contains(users, `"user":"boss"`) {
				t.Errorf("the login is missing from %q", users)
			}
		})
	}
}

// offlineEvent matches the event that was written after the service and its continuous backup had stopped.
var offlineEvent = regexp.MustCompile(`(?m)^.*"action":"second_factor_enrolled".*\n\z`)

func TestReleasedContinuousBackup(t *testing.T) {
	if testing.Short() {
		t.Skip("long: opens a ledger many times")
	}
	t.Parallel()
	for _, release := range recentReleases {
		address, secrets := released(t, release, "continuous"), datadir.Home(released(t, release, "home")).SecretsFile()
		home := filepath.Join(t.TempDir(), "restored")
		succeeds(t, home, "backup", "verify", address, "--secrets", secrets)
		succeeds(t, home, "restore", address, "--secrets", secrets)
		succeeds(t, home, "fsck")
		for name := range releasedListings {
			want := offlineEvent.ReplaceAllString(recordedListing(t, release, name), "")
			requireRows(t, release+"/"+name, want, epochEvent.ReplaceAllString(list(t, home, name), ""))
		}
	}
}
