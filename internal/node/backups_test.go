package node

import (
	"encoding/json"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/amends-ledger/amends/internal/backup"
	"github.com/amends-ledger/amends/internal/backup/continuous"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/dev/test/projtest"
	"github.com/amends-ledger/amends/internal/feed/bus/natstest"
	"github.com/amends-ledger/amends/internal/problem"
	"github.com/amends-ledger/amends/internal/storage/bucket"
	"github.com/amends-ledger/amends/internal/storage/bucket/s3test"
)

func openBucket(t *testing.T, address string) bucket.Bucket {
	t.Helper()
	b, err := backup.OpenBucket(address)
	noError(t, err)
	return b
}

// backUpTo adds an event, and runs the continuous backup until it has that event or fails.
func backUpTo(t *testing.T, h datadir.Home, address, event string) backup.State {
	t.Helper()
	return backUpWith(t, h, Options{}, address, event)
}

func backUpWith(t *testing.T, h datadir.Home, o Options, address, event string) backup.State {
	t.Helper()
	o.BacksUp = true
	with(t, h, o, func(m *Node) {
		noError(t, publish(m, event))
		to := openBucket(t, address)
		shipper, err := m.StartBackup(t.Context(), h, backup.Continuous{
			To: to, Address: bucket.Address(to, true), Interval: time.Hour, Keep: time.Hour, Clock: clock.Real{}, Strict: true,
		})
		noError(t, err)
		poll.Until(t, "the first upload", func() bool { return shipper.Status().Complete || shipper.Status().Err != nil })
	})
	state, err := backup.ReadState(h)
	noError(t, err)
	return state
}

// asReleased leaves the state of the backup as 0.5.0 recorded it.
func asReleased(t *testing.T, h datadir.Home) {
	t.Helper()
	state, err := backup.ReadState(h)
	state.Holder = ""
	text, encodeErr := json.Marshal(state)
	noError(t, err, encodeErr, os.WriteFile(h.Path(datadir.ContinuousBackupFile), text, 0o600))
}

// downloadFrom returns the code of the refusal, or else what the restored ledger knows of its backup.
func downloadFrom(t *testing.T, h datadir.Home, address string, o backup.DownloadOptions) (code string, origin continuous.Origin) {
	t.Helper()
	secrets, err := h.ReadSecrets()
	noError(t, err)
	set, _, err := backup.Download(t.Context(), openBucket(t, address), secrets, t.TempDir(), o)
	if err != nil {
		return problem.Of(err).Code, origin
	}
	state, err := backup.ReadState(datadir.Home(set.Dir))
	noError(t, err)
	return "", *state.Restored
}

func TestUnmountedBackupDisk(t *testing.T) {
	t.Parallel()
	h, mount := datadir.Home(t.TempDir()), filepath.Join(t.TempDir(), "nas")
	to := filepath.Join(mount, "amends")
	backUpTo(t, h, to, "one")
	asReleased(t, h)
	noError(t, os.Rename(mount, mount+".disk"))
	for _, event := range []string{"two", "three"} { // a restart confirms nothing
		state := backUpTo(t, h, to+"/", event)
		if _, err := os.Stat(mount); !state.Unconfirmed || !strings.Contains(state.Problem(), "amends backup confirm") || !errors.Is(err, fs.ErrNotExist) {
			t.Fatalf("without the disk: %+v, %v", state, err)
		}
	}
	b, err := backup.LastDestination(h)
	noError(t, err)
	noError(t, backup.Confirm(t.Context(), h, b))
	if state := backUpTo(t, h, to, "four"); state.Unconfirmed || state.Problem() != "" {
		t.Errorf("after the confirmation: %+v", state)
	}
}

func TestNewNodeExpectsTheClustersBackup(t *testing.T) {
	if testing.Short() {
		t.Skip("long: starts servers")
	}
	to := filepath.Join(t.TempDir(), "nas")
	o := Options{Views: projtest.PostgresURL(t), Store: datadir.Engine{Address: natstest.New(t).URL}, BackupTo: to}
	first, second := datadir.Home(t.TempDir()), datadir.Home(t.TempDir())
	backUpWith(t, first, o, to, "one")
	joins(t, first, second)
	noError(t, os.Rename(to, to+".disk"))
	if state := backUpWith(t, second, o, to, "two"); !state.Unconfirmed {
		t.Errorf("without the disk: %+v", state)
	}
	noError(t, os.Rename(to+".disk", to))
	third := datadir.Home(t.TempDir()) // its empty directory is no lost volume
	joins(t, first, third)
	if state := backUpWith(t, third, o, to, "three"); state.Problem() != "" {
		t.Errorf("with the disk: %+v", state)
	}
}

func TestEmptyDirectoryStartsNoLedgerBesideABackup(t *testing.T) {
	t.Parallel()
	server := s3test.New(t)
	backUpTo(t, datadir.Home(t.TempDir()), server.Address("shop"), "one")
	refused := func(code, prefix string, serves bool) {
		t.Helper()
		h := datadir.Home(t.TempDir())
		_, err := Open(t.Context(), h, Options{BackupTo: server.Address(prefix), Serves: serves})
		if left, _ := os.ReadDir(string(h)); err == nil || problem.Of(err).Code != code || len(left) > 0 {
			t.Errorf("open: %v, want %s; the directory has %v", err, code, left)
		}
	}
	refused("RESTORE_NEEDED", "shop", true)
	refused("RESTORE_NEEDED", "shop", false)
	with(t, datadir.Home(t.TempDir()), Options{BackupTo: server.Address("unused"), Serves: true}, func(*Node) {})
	server.SetDown(true)
	refused("BACKUP_UNAVAILABLE", "shop", true)
}

func TestAbandonedDestinationIsRefused(t *testing.T) {
	t.Parallel()
	h, first, second := datadir.Home(t.TempDir()), filepath.Join(t.TempDir(), "first"), t.TempDir()
	want := func(when, address, code string, o backup.DownloadOptions) {
		t.Helper()
		if got, _ := downloadFrom(t, h, address, o); got != code {
			t.Errorf("%s: %q, want %q", when, got, code)
		}
	}
	backUpTo(t, h, first, "one")
	asReleased(t, h)

	noError(t, os.Rename(first, first+".disk"))
	backUpTo(t, h, second, "two")
	noError(t, os.Rename(first+".disk", first))
	want("unmarked, and backup.to has a newer one", first, "BACKUP_MOVED", backup.DownloadOptions{Configured: second})
	want("backup.to has an older one", second, "", backup.DownloadOptions{Configured: first})

	backUpTo(t, h, second, "three")
	want("marked once it is back", first, "BACKUP_MOVED", backup.DownloadOptions{})
	var warning string
	code, origin := downloadFrom(t, h, first, backup.DownloadOptions{AcceptOutdated: func(why string) { warning = why }})
	if code != "" || warning == "" || origin.UploadedFirst != "" {
		t.Errorf("with the loss accepted: %q, %q, %+v", code, warning, origin)
	}

	backUpTo(t, h, first, "four")
	want("moved back", first, "", backup.DownloadOptions{})
	want("left in turn", second, "BACKUP_MOVED", backup.DownloadOptions{})

	with(t, h, Options{BacksUp: true}, func(m *Node) { noError(t, m.Uploader(h).TurnOff(t.Context())) })
	want("turned off", first, "BACKUP_MOVED", backup.DownloadOptions{})
}

func TestEarlierDestinationIsRemembered(t *testing.T) {
	t.Parallel()
	for name, leave := range map[string]func(*testing.T, datadir.Home){
		"turned off": func(t *testing.T, h datadir.Home) {
			with(t, h, Options{BacksUp: true}, func(m *Node) { noError(t, m.Uploader(h).TurnOff(t.Context())) })
		},
		"moved": func(t *testing.T, h datadir.Home) {
			backUpTo(t, h, filepath.Join(filepath.Dir(string(h)), "other"), "elsewhere")
		},
	} {
		t.Run(name, func(t *testing.T) {
			h, to := datadir.Home(t.TempDir()), filepath.Join(t.TempDir(), "nas")
			backUpTo(t, h, to, "one")
			asReleased(t, h)
			noError(t, os.Rename(to, to+".disk"))
			leave(t, h)
			if state := backUpTo(t, h, to, "two"); !state.Unconfirmed {
				t.Fatalf("without the disk: %+v", state)
			}
			noError(t, os.Rename(to+".disk", to))
			if state := backUpTo(t, h, to, "three"); state.Problem() != "" {
				t.Errorf("with the disk: %+v", state)
			}
		})
	}
}
