package server

import (
	"context"
	"errors"
	"net/url"
	"os"
	"testing"

	"github.com/amends-ledger/amends/internal/backup"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/node"
	"github.com/amends-ledger/amends/internal/problem"
	"github.com/amends-ledger/amends/internal/storage/bucket/s3test"
)

func TestConsoleMovesAndConfirmsTheBucket(t *testing.T) {
	c := startConnecting(t, map[string]string{"AMENDS_WEBHOOKS_NETWORKS": "127.0.0.1", "AMENDS_BACKUP_INTERVAL": "100ms"}, node.Options{})
	ctx, home, objects := t.Context(), c.service.Load().Home, s3test.New(t)
	const token = "bank-token-5f1c9a7e"
	provider, _ := newProvider(t, token)
	c.submit("http", connected, "set.address", provider+"/bank", "set.token", token)
	c.must(<-c.service.Load().Reopen(func(context.Context) error { // a sandbox would only stage the bucket
		return os.Rename(home.Staged().Path("rails"), home.Path("rails"))
	}))
	c.submit("s3", `"vault"`, "do", "recovery_key", "key_password", adminPassword)
	address, err := url.Parse(objects.Address(""))
	c.must(err)
	state := func() backup.State { return c.service.Load().BackupGate.State() }
	save := func(prefix string) {
		t.Helper()
		before := c.service.Load()
		c.submit("s3", connected, "set.bucket", address.Host, "set.prefix", prefix, "set.endpoint", address.Query().Get("endpoint"),
			"set.key_id", "test-access-key", "set.key_secret", "test-secret-key")
		poll.Until(t, "an upload to "+prefix, func() bool {
			return c.service.Load() != before && state().Holder != "" && state().Error == "" && objects.Objects()[prefix+"/ledger"] != nil
		})
	}
	secrets, err := home.ReadSecrets()
	c.must(err)
	first, err := backup.OpenBucket(objects.Address("first"))
	c.must(err)
	refused := func(when string) {
		t.Helper()
		if _, _, err := backup.Download(ctx, first, secrets, t.TempDir(), backup.DownloadOptions{}); err == nil || problem.Of(err).Code != "BACKUP_MOVED" {
			t.Errorf("restore from the first bucket, %s: %v", when, err)
		}
	}

	save("first")
	save("second")
	if objects.Objects()["first/moved"] == nil {
		t.Error("the first bucket is not marked")
	}
	refused("marked")
	c.must(first.Delete(ctx, "moved"))
	refused("unmarked, as 0.5.0 left it")

	second, err := backup.OpenBucket(objects.Address("second"))
	c.must(err)
	c.must(second.Delete(ctx, "ledger"))
	c.service.Load().Reopen(nil)
	poll.Until(t, "the loss is noticed", func() bool { return state().Unconfirmed })
	save("second")
	if state().Unconfirmed {
		t.Error("saving the bucket again has not confirmed it")
	}
}

func TestGoingLiveConfirmsNoDestination(t *testing.T) {
	to := t.TempDir()
	c := startService(t, map[string]string{"AMENDS_BACKUP_TO": to}, node.Options{})
	state := func() backup.State { return c.service.Load().BackupGate.State() }
	poll.Until(t, "the first upload", func() bool { return state().Holder != "" })
	home := c.service.Load().Home
	c.must(<-c.service.Load().Reopen(func(context.Context) error {
		return errors.Join(os.RemoveAll(to), os.RemoveAll(home.Path(datadir.ContinuousBackupFile))) // going live deletes that file
	}))
	poll.Until(t, "the loss is noticed", func() bool { return state().Unconfirmed })
}

func TestBackupOfALiveLedgerIsStrict(t *testing.T) {
	t.Parallel()
	for setting, want := range map[string]bool{"": true, "off": false} {
		w := newWatched(t)
		w.env["AMENDS_BACKUP_STRICT"] = setting
		w.start()
		if got := w.service.BackupGate.State().Strict; got != want {
			t.Errorf("backup.strict %q: %t", setting, got)
		}
	}
}
