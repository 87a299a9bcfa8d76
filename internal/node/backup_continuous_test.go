package node

import (
	"errors"
	"testing"
	"time"

	"github.com/amends-ledger/amends/eventstore/kurrent/kurrenttest"
	"github.com/amends-ledger/amends/eventstore/segment"
	"github.com/amends-ledger/amends/internal/backup"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/cluster/logcopy"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/dev/test/projtest"
	"github.com/amends-ledger/amends/internal/feed/bus/natstest"
	"github.com/amends-ledger/amends/internal/restore/rollback"
	"github.com/amends-ledger/amends/internal/storage/bucket"
)

// shipEvent adds an event, and uploads it.
func shipEvent(t *testing.T, m *Node, h datadir.Home, to bucket.Bucket, name string) {
	t.Helper()
	shipper, err := m.Uploader(h).NewShipper(t.Context(), backup.Continuous{To: to, Keep: time.Hour, Clock: clock.Real{}})
	if err != nil {
		t.Fatal(err)
	}
	if err := errors.Join(publish(m, name), shipper.Sync(t.Context()), shipper.Close()); err != nil {
		t.Fatal(err)
	}
}

// checkShipped requires one series, whose log equals the node's.
func checkShipped(t *testing.T, m *Node, h datadir.Home, from bucket.Bucket) {
	t.Helper()
	ctx := t.Context()
	secrets, err := h.ReadSecrets()
	if err != nil {
		t.Fatal(err)
	}
	if series, err := from.List(ctx, "series/"); err != nil || len(series) != 1 {
		t.Errorf("series: %v, %v", series, err)
	}
	set, _, err := backup.Download(ctx, from, secrets, t.TempDir(), backup.DownloadOptions{})
	if err != nil {
		t.Fatal(err)
	}
	log, err := segment.Open(ctx, segment.Options{Dir: datadir.Home(set.Dir).Log(), MustExist: true})
	if err != nil {
		t.Fatal(err)
	}
	defer log.Close()
	if same, err := logcopy.Compare(ctx, m.Store, log, func(int64) {}); err != nil || same.Events != set.Events || same.Events < 2 {
		t.Errorf("the backup has %d events, %d in common: %v", set.Events, same.Events, err)
	}
}

// The log and the stored name of the series still fit the backup, as after a restore of the shared
// database, so only the epoch tells the histories apart.
func TestNewEpochStartsABackupSeries(t *testing.T) {
	t.Parallel()
	h := datadir.Home(t.TempDir())
	to, err := backup.OpenBucket(t.TempDir())
	noError(t, err)
	ship := func(name string, want int) {
		t.Helper()
		with(t, h, Options{}, func(m *Node) { shipEvent(t, m, h, to, name) })
		if series, err := to.List(t.Context(), "series/"); err != nil || len(series) != want {
			t.Fatalf("after event %q the series are %v (%v), want %d", name, series, err, want)
		}
	}
	ship("first", 1)
	ship("restarted", 1)
	log, err := segment.Open(t.Context(), segment.Options{Dir: h.Log(), MustExist: true})
	noError(t, err)
	noError(t, rollback.StartEpoch(t.Context(), h, log, time.Now()), log.Close())
	ship("restored", 2)
	ship("restarted-again", 2)
}

func TestContinuousBackupOfRemoteLog(t *testing.T) {
	if testing.Short() {
		t.Skip("long: starts servers")
	}
	for engine, address := range map[string]string{"jetstream": natstest.New(t).URL, "kurrent": kurrenttest.New(t, 1).URL()} {
		t.Run(engine, func(t *testing.T) {
			h, o := datadir.Home(t.TempDir()), Options{Store: datadir.Engine{Address: address}}
			to, err := backup.OpenBucket(t.TempDir())
			if err != nil {
				t.Fatal(err)
			}
			with(t, h, o, func(m *Node) { shipEvent(t, m, h, to, "one") })
			with(t, h, o, func(m *Node) {
				shipEvent(t, m, h, to, "two")
				checkShipped(t, m, h, to)
			})
		})
	}
}

func TestContinuousBackupFailsOver(t *testing.T) {
	if testing.Short() {
		t.Skip("long: starts servers")
	}
	o := Options{Views: projtest.PostgresURL(t), Store: datadir.Engine{Address: natstest.New(t).URL}}
	first, second := datadir.Home(t.TempDir()), datadir.Home(t.TempDir())
	to, err := backup.OpenBucket(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	with(t, first, o, func(m *Node) { shipEvent(t, m, first, to, "one") })
	joins(t, first, second)
	with(t, second, o, func(m *Node) {
		shipEvent(t, m, second, to, "two")
		checkShipped(t, m, second, to)
	})
}
