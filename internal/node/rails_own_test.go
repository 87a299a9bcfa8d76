package node_test

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/claims"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/dev/test/ledgertest"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/node"
	"github.com/amends-ledger/amends/internal/workflow"
)

func editRail(t *testing.T, h datadir.Home, name, old, replacement string) {
	t.Helper()
	file := filepath.Join("rails", name+".yaml")
	text, err := os.ReadFile(filepath.Join(string(h), file))
	check(t, err)
	write(t, h, file, strings.Replace(string(text), old, replacement, 1))
}

// However a merchant loses its own rail, its payouts wait, and only a rail that names it pays them.
func TestOwnRailNeverFallsBackOnTheDefault(t *testing.T) {
	const listed = "merchants: [m1]\n"
	for name, lose := range map[string]func(*testing.T, datadir.Home){
		"closed":      func(t *testing.T, h datadir.Home) { editRail(t, h, "own", listed, listed+"closed: true\n") },
		"claims only": func(t *testing.T, h datadir.Home) { editRail(t, h, "own", listed, listed+"claims_only: true\n") },
		"unlisted":    func(t *testing.T, h datadir.Home) { editRail(t, h, "own", listed, "merchants: [m2]\n") },
		"cleared":     func(t *testing.T, h datadir.Home) { editRail(t, h, "own", listed, "closed: true\n") },
		"deleted":     func(t *testing.T, h datadir.Home) { check(t, os.Remove(filepath.Join(h.Connections(), "own.yaml"))) },
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			h := datadir.Home(t.TempDir())
			shared, own := connectClaimBank(t, h, "shared", ""), connectClaimBank(t, h, "own", listed)
			s := open(t, h, node.Options{Serves: true})
			s.World.Open("m1", "ph_m1", domain.Policy{})
			early, err := s.request("m1", "early", "bank:62221234, Bea Li")
			check(t, err)
			check(t, s.Node.Close())

			lose(t, h)
			s = open(t, h, node.Options{Serves: true})
			_, err = s.request("m1", "late", "bank:62221234, Bea Li")
			if refusal, ok := errors.AsType[workflow.NoRail](err); !ok || !strings.Contains(refusal.Why, "rail own") {
				t.Errorf("a new request: %v", err)
			}
			s.enterCode(early.Payout())
			poll.Until(t, "the payout waits", func() bool { return s.Payer.Trouble("own") != nil })
			if last, err := s.Funds(h).Check(t.Context(), "shared", new(ledgertest.CNY(0)), "ops"); err != nil || last[0].Wallets.Amount != "0.00" {
				t.Errorf("the default account is expected to hold %+v, %v", last, err)
			}
			check(t, s.Node.Close())

			// The manual's way to move a merchant to the default account.
			settings, err := os.ReadFile(filepath.Join(h.Connections(), "shared.yaml"))
			check(t, err)
			if len(shared.paid()) != 0 {
				t.Fatalf("the default account has paid %v", shared.paid())
			}
			write(t, h, "rails/moved.yaml", string(settings)+listed)
			s = open(t, h, node.Options{Serves: true})
			s.Wait("m1", early.Payout(), "PayoutPaid")
			if len(shared.paid()) != 1 || len(own.paid()) != 0 {
				t.Errorf("the default account has paid %v, and the former one %v", shared.paid(), own.paid())
			}
		})
	}
}

// enterCode confirms a payout of m1.
func (s *served) enterCode(no string) {
	t := s.World.T.(*testing.T)
	message, err := s.Book.Last(t.Context(), "m1", no)
	check(t, err)
	s.Give("m1", "confirm "+no, ledgertest.Owner, time.Time{}, domain.ConfirmSMS{Payout: no, Code: message.Code})
}

func TestOwnRailThatBecameTheDefaultKeepsPaying(t *testing.T) {
	h := datadir.Home(t.TempDir())
	bank := connectClaimBank(t, h, "own", "merchants: [m1]\n")
	s := serveClaims(t, h)
	s.openShop()
	check(t, s.Node.Close())
	editRail(t, h, "own", "merchants: [m1]\n", "")
	s = serveClaims(t, h)
	no, _ := s.offer("bank:62221234, Bea Li")
	s.Wait("m1", no, "PayoutPaid")
	if bank.paid()[no] != "62221234" {
		t.Errorf("the bank has paid %v", bank.paid())
	}
}

func TestClosedOwnRailTakesNoClaims(t *testing.T) {
	h := datadir.Home(t.TempDir())
	connectClaimBank(t, h, "shared", "")
	connectClaimBank(t, h, "own", "merchants: [m1]\n")
	s := serveClaims(t, h)
	s.openShop()
	_, token := s.offer("bea")
	check(t, s.Node.Close())
	editRail(t, h, "own", "merchants: [m1]\n", "merchants: [m1]\nclosed: true\n")
	s = serveClaims(t, h)
	for _, rail := range []string{"shared", "own"} {
		_, err := s.Claims.Claim(t.Context(), token, rail, card("62221234"))
		if _, refused := errors.AsType[*claims.AccountError](err); !refused {
			t.Errorf("a claim on %s: %v", rail, err)
		}
	}
}
