package node_test

import (
	"os"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/config/connection"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/node"
)

// Providers that are connected while the service runs bar the sandbox and the demo inbox, until their
// files are deleted.
func TestConnectedWhileServing(t *testing.T) {
	h := datadir.Home(t.TempDir())
	s := open(t, h, node.Options{Serves: true})
	s.shops("m1", "m2")
	bank := connectBank(t, h, "merchants: [m1]")
	connectSMS(t, h)
	s.Eventually(func() string { return "the service to notice the files" }, func() bool {
		return s.Live.Sandbox("m1") == types.Sandbox{Payouts: types.SandboxNone}
	})
	refused := func() {
		t.Helper()
		if _, err := s.request("m1", "refused", "bank:62220001"); err == nil || !strings.Contains(err.Error(), "restart") {
			t.Errorf("a payout before the restart: %v", err)
		}
	}
	refused()
	s.wantNoRail(t, "m2")
	s.shopWithCodes(t, "m3")
	s.Request("m3", "code", 5_00) // as if it had been accepted just before
	if failed := first[domain.SMSSendFailed](t, s, "m3"); !strings.Contains(failed.Why, "restart") {
		t.Errorf("the code failed with %q", failed.Why)
	}

	write(t, h, "rails/broken.yaml", "kind: none")
	if all, err := s.Settings.Unapplied(); err == nil || len(all) != 2 {
		t.Errorf("beside an invalid file: %+v, %v", all, err)
	}
	refused()

	check(t, os.RemoveAll(h.Connections()), os.Remove(h.Texting()))
	if all, err := s.Settings.Unapplied(); err != nil || len(all) != 0 || s.recorded(t) != 0 {
		t.Errorf("after deleting the files: %+v, %v, %d records", all, err, s.recorded(t))
	}
	s.wantSandbox(t, "m1", types.SandboxAll, true)
	s.Wait("m1", s.payout(t, "m1", "undone"), "PayoutPaid")
	if len(bank.paid) != 0 {
		t.Errorf("the bank paid %v", bank.paid)
	}
}

func TestChangedWhileServing(t *testing.T) {
	h := datadir.Home(t.TempDir())
	connectBank(t, h, "merchants: [M1]")
	connectSMS(t, h)
	s := open(t, h, node.Options{Serves: true})
	s.shops("m1")
	if all, err := s.Settings.Unapplied(); err != nil || len(all) != 0 {
		t.Errorf("with unchanged files: %+v, %v", all, err)
	}
	connectBank(t, h, "merchants: [m1]")
	connectSMS(t, h)
	if all, err := s.Settings.Unapplied(); err != nil || len(all) != 2 || all[0].New || all[1].New {
		t.Errorf("with changed files: %+v, %v", all, err)
	}
	if _, err := s.request("m1", "refused", "bank:62220001"); err == nil || !strings.Contains(err.Error(), "restart") {
		t.Errorf("a payout of the merchant that the file now names: %v", err)
	}
}

func TestGoingLiveByRestartUsesTheStagedBucket(t *testing.T) {
	for _, live := range []bool{false, true} {
		h := datadir.Home(t.TempDir())
		bucket := &connection.Connection{
			Name: "s3", Kind: "s3", File: connection.GroupOf("s3").File(string(h.Staged()), "s3"),
			Settings: map[string]string{"endpoint": "http://127.0.0.1:1", "bucket": "backups", "key_id": "id", "key_secret": "file:" + h.Path("secret")},
		}
		write(t, h, "secret", "an invented secret")
		if check(t, bucket.Create()); live {
			connectBank(t, h, "")
		}
		s := open(t, h, node.Options{Serves: true})
		if c, err := s.BackupDestination(t.Context(), nil); err != nil || (c.To != nil) != live {
			t.Errorf("live %t: the backup goes to %v: %v", live, c.To, err)
		}
	}
}
