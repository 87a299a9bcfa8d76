package node_test

import (
	"errors"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/config/settings"
	"github.com/amends-ledger/amends/internal/dev/test/ledgertest"
	"github.com/amends-ledger/amends/internal/node"
	"github.com/amends-ledger/amends/internal/workflow"
)

func (s *served) wantNoRail(t *testing.T, merchant string) {
	t.Helper()
	_, err := s.request(merchant, "no rail", "bank:62220001")
	if _, rejected := errors.AsType[workflow.NoRail](err); !rejected || !s.Live.Sandbox(merchant).NoRail {
		t.Errorf("a request of %s: %v; its sandbox is %+v", merchant, err, s.Live.Sandbox(merchant))
	}
}

// connectUnconfirmed is connectBank without a word about top-ups.
func connectUnconfirmed(t *testing.T, h datadir.Home, more string) *fakeBank {
	bank := connectBank(t, h, more)
	write(t, h, "rails/http.yaml", strings.Replace(read(t, h, "rails/http.yaml"), realTopUps, "", 1))
	return bank
}

func TestRailFileSpendsNoTestTopUp(t *testing.T) {
	t.Parallel()
	cures := map[string]func(*served, datadir.Home){
		"declared": func(_ *served, h datadir.Home) {
			write(t, h, "rails/http.yaml", realTopUps+read(t, h, "rails/http.yaml"))
		},
		"reversed": func(s *served, _ datadir.Home) {
			s.Give("m1", "reverse", ledgertest.Platform, time.Time{}, domain.ReverseTopUp{Money: ledgertest.CNY(1_000_000_00), Reference: "bank-1"})
		},
	}
	for name, cure := range cures {
		for _, c := range []struct {
			serves    bool
			merchants string
		}{{true, ""}, {false, ""}, {true, "merchants: [m1]"}} {
			h := datadir.Home(t.TempDir())
			s := open(t, h, node.Options{})
			s.shops("m1")
			check(t, s.Node.Close())
			bank := connectUnconfirmed(t, h, c.merchants)
			s = open(t, h, node.Options{Serves: c.serves})
			s.wantNoRail(t, "m1")
			if missing := s.Missing(); s.recorded(t) != 0 || len(missing) != 1 || !strings.Contains(missing[0].Fix, "keep_top_ups") {
				t.Errorf("%+v: %d records, and missing are %v", c, s.recorded(t), missing)
			}

			cure(s, h)
			check(t, s.Node.Close())
			s = open(t, h, node.Options{Serves: c.serves})
			s.Give("m1", "top-up", ledgertest.Platform, time.Time{}, domain.CreditWallet{Money: ledgertest.CNY(100_00), Reference: "bank-2"})
			s.Wait("m1", s.payout(t, "m1", "real"), "PayoutPaid")
			if check(t, s.Node.Close()); len(bank.paid) != 1 {
				t.Errorf("%s, %+v: the bank paid %v", name, c, bank.paid)
			}
		}
	}
}

func TestRefusedMerchantStopsNoOther(t *testing.T) {
	t.Parallel()
	h := datadir.Home(t.TempDir())
	s := serve(t, h)
	s.shops("m1", "tested")
	check(t, s.Node.Close())
	connectBank(t, h, "merchants: [m1]")
	check(t, serve(t, h).Node.Close())
	for _, merchants := range []string{"merchants: [m1, tested, unknown]", ""} {
		bank := connectUnconfirmed(t, h, merchants)
		s = serve(t, h)
		s.wantNoRail(t, "tested")
		s.Wait("m1", s.payout(t, "m1", "real"+merchants), "PayoutPaid")
		if check(t, s.Node.Close()); len(bank.paid) != 1 {
			t.Errorf("with %q, the bank paid %v", merchants, bank.paid)
		}
	}
}

func TestRailFileTakesNoBackfillLive(t *testing.T) {
	t.Parallel()
	h := datadir.Home(t.TempDir())
	s := serve(t, h)
	s.shops("m1")
	s.Give("m1", "backfill/credit", ledgertest.Platform, time.Time{}, domain.CreditWallet{Money: ledgertest.CNY(100), Reference: "initial"})
	check(t, s.Node.Close())
	connectBank(t, h, "")
	s = serve(t, h)
	s.wantNoRail(t, "m1")
	if n := s.recorded(t); n != 0 {
		t.Errorf("%d records", n)
	}
	check(t, s.Node.Close(), os.RemoveAll(h.Connections()))
	s = serve(t, h)
	s.Wait("m1", s.payout(t, "m1", "sandbox"), "PayoutPaid")
}

func TestDefaultChanges(t *testing.T) {
	t.Parallel()
	h := datadir.Home(t.TempDir())
	connectBank(t, h, "merchants: [m1]")
	s := serve(t, h)
	s.shops("m1", "m2")
	check(t, s.Node.Close())
	store := open(t, h, node.Options{Idle: true}).Node.Store
	write(t, h, datadir.ContinuousBackupFile, `{"folder":"bucket"}`)
	for setting, want := range map[string]int{"": 2, "off": 1} {
		env := map[string]string{"AMENDS_BACKUP_STRICT": setting}
		config, err := settings.New(settings.File{}, func(name string) string { return env[name] }, func(string) (string, bool) { return "", false })
		check(t, err)
		changes, err := node.DefaultChanges(t.Context(), h, store, config)
		if err != nil || len(changes) != want || !strings.Contains(changes[0], "m2") {
			t.Errorf("backup.strict %q: %q, %v", setting, changes, err)
		}
	}
}
