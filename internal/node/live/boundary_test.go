package live

import (
	"errors"
	"slices"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/dev/test/projtest"
	"github.com/amends-ledger/amends/ledger"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/records"
)

// leftToVoid returns the commands that VoidTests would issue, and what the condition counts.
func leftToVoid(t *testing.T, log *writtenLog, merchant string) (commands []domain.Command, counted int) {
	t.Helper()
	recorded := must(ReadRecorded(t.Context(), log))
	past := newSandboxPast(merchant, recorded.boundaryOf(merchant))
	must(0, past.read(t.Context(), log))
	for _, r := range past.requests(byPlatform(merchant), recorded.first) {
		commands = append(commands, r.Command)
	}
	db := must(projections.OpenMemory(projections.Options{}))
	defer db.Close()
	projtest.Run(t, log.Log, db, []*projections.View{records.View()}, projections.RunnerOptions{})
	counted, final, err := recorded.CountTests(t.Context(), db, merchant)
	if err != nil || !final {
		t.Fatalf("counting: final is %t, %v", final, err)
	}
	return commands, counted
}

// Releases up to 0.9.0 could record going live after the first real payout.
func TestOnlySureTestsOfAnEarlierReleaseAreVoided(t *testing.T) {
	t.Parallel()
	log := newWrittenLog("shop")
	log.add("shop", requested("imported", domain.EntryBackfill), submitted("imported", "sandbox"), paid("imported", "sandbox"))
	log.add("shop", requested("paid", "api"), submitted("paid", "sandbox"), requested("expired", "api"), expired("expired"))
	log.at = log.at.Add(2 * time.Hour)
	log.add("shop", paid("paid", "sandbox"), requested("waiting", "api"))
	log.add("shop", requested("real", "api"), submitted("real", "http"), requested("maybe real", "api"), expired("maybe real"))
	log.add(Everybody, domain.RailWentLive{Rail: "http"})
	log.add("shop", requested("later", "api"), expired("later"))

	got, counted := leftToVoid(t, log, "shop")
	want := []domain.Command{
		domain.VoidPayout{Payout: payoutNo("paid"), Bookings: &[]domain.VoidedBooking{{Category: "paid", Money: yuan(5), Day: "2026-03-03", Rail: "sandbox"}}},
		domain.VoidPayout{Payout: payoutNo("expired")},
	}
	if diff := cmp.Diff(want, got); diff != "" || counted != len(want) {
		t.Errorf("counted %d (-want +got):\n%s", counted, diff)
	}
}

func TestTestsOnALiveLedgerMayHaveBeenMeant(t *testing.T) {
	t.Parallel()
	log := newWrittenLog("first", "shop")
	log.add("shop", requested("practice", "api"))
	log.add(Everybody, domain.RailWentLive{Rail: "http", Merchant: "first", EndsSandbox: true})
	log.add("shop", requested("meant", "api"))
	if _, err := VoidTests(t.Context(), log, nil, byPlatform("shop")); !errors.As(err, new(*domain.Invalid)) {
		t.Errorf("voiding in the sandbox: %v", err)
	}
	log.add(Everybody, domain.RailWentLive{Rail: "http", EndsSandbox: true})
	log.add("shop", requested("real", "api"))
	log.add(Everybody, domain.RailWentLive{Rail: "own", Merchant: "shop", EndsSandbox: true})

	got, counted := leftToVoid(t, log, "shop")
	want := []domain.Command{domain.VoidPayout{Payout: payoutNo("practice")}, domain.VoidPayout{Payout: payoutNo("meant"), MaybeMeant: true}}
	if diff := cmp.Diff(want, got); diff != "" || counted != len(want) {
		t.Errorf("counted %d (-want +got):\n%s", counted, diff)
	}
}

func TestDifferencesAndFindingsEndWithTheirTests(t *testing.T) {
	t.Parallel()
	log := newWrittenLog("shop")
	overpaid := domain.WalletAdjusted{Category: domain.AdjustOverpayment, Money: yuan(1), Reference: "s-B1"}
	log.add("shop", requested("a", "api"), domain.BreakOpened{Break: "s-B1", Rail: "sandbox"}, overpaid, domain.BreakClosed{Break: "s-B1"})
	log.add("shop", domain.WalletAdjusted{Category: domain.AdjustFee, Money: yuan(1), Reference: "bank-9"}, domain.FindingRaised{Finding: "by hand", About: payoutNo("a")})
	log.by = detectors
	log.add("shop", domain.FindingRaised{Finding: "pair", About: payoutNo("a")}, domain.FindingRaised{Finding: "other", About: payoutNo("b")})
	log.add(Everybody, domain.RailWentLive{Rail: "http", EndsSandbox: true})
	wantDifferences := func(want ...domain.ReverseAdjustment) {
		past := newSandboxPast("shop", must(ReadRecorded(t.Context(), log)).boundaryOf("shop"))
		must(0, past.read(t.Context(), log))
		if !slices.Equal(past.differences, want) {
			t.Errorf("the differences are %v, want %v", past.differences, want)
		}
	}
	wantDifferences(domain.ReverseAdjustment{Category: domain.AdjustOverpayment, Money: yuan(1), Reference: "s-B1"})
	reversed := domain.WalletAdjusted{Category: domain.AdjustRepayment, Money: yuan(1), Reference: "s-B1", Reverses: domain.AdjustOverpayment}
	log.add("shop", reversed, domain.BreakOpened{Break: "s-B2", Rail: "sandbox"})
	wantDifferences()
	want := []domain.Command{
		domain.CloseBreak{Break: "s-B2", Resolution: resolvedSandbox},
		domain.CloseFinding{Finding: "pair", Why: "it was about tests in the sandbox"},
		domain.VoidPayout{Payout: payoutNo("a")},
	}
	if got, _ := leftToVoid(t, log, "shop"); !cmp.Equal(want, got) {
		t.Errorf("(-want +got):\n%s", cmp.Diff(want, got))
	}
}

func TestFirstLiveRevision(t *testing.T) {
	t.Parallel()
	for endsSandbox, want := range map[bool]int64{true: 3, false: 0} {
		log := newWrittenLog("shop")
		log.add("shop", requested("a", "api"), requested("b", "api"))
		log.add(Everybody, domain.RailWentLive{Rail: "http", EndsSandbox: endsSandbox})
		for range 2 { // with and without a later event
			state := &State{store: log}
			must(state.known.readRecorded(t.Context(), log, 0))
			if got := must(state.firstLive(t.Context(), "shop")); got != want {
				t.Errorf("ends_sandbox %t: revision %d, want %d", endsSandbox, got, want)
			}
			log.add("shop", requested("c", "api"))
		}
	}
}

func TestFirstLiveRevisionAtAnyPlace(t *testing.T) {
	t.Parallel()
	for tests := range 10 {
		for later := range 10 {
			log := newWrittenLog("shop")
			for range tests {
				log.add("shop", requested("test", "api"))
			}
			log.add(Everybody, domain.RailWentLive{Rail: "http", EndsSandbox: true})
			for range later {
				log.add("shop", requested("real", "api"))
			}
			state := &State{store: log}
			must(state.known.readRecorded(t.Context(), log, 0))
			if got := must(state.firstLive(t.Context(), "shop")); got != int64(tests+1) {
				t.Errorf("%d tests and %d later payouts: revision %d", tests, later, got)
			}
		}
	}
}

func TestEarliestBoundaryIsFirst(t *testing.T) {
	t.Parallel()
	var p providers
	p.noteBoundary("later", boundary{position: 9})
	p.noteBoundary("earlier", boundary{position: 4})
	if p.first != 4 {
		t.Errorf("the first boundary is at %d", p.first)
	}
}

func TestRefusedReversalDoesNotStopGoingLive(t *testing.T) {
	t.Parallel()
	l := must(ledger.Open(t.Context(), ledger.Options{Store: newWrittenLog("shop"), Codes: noCodes{}}))
	defer l.Close()
	neverBooked := []domain.ReverseAdjustment{{Category: domain.AdjustOverpayment, Money: yuan(1), Reference: "s-B1"}}
	if err := reverse(t.Context(), l, byPlatform("shop"), neverBooked); err != nil {
		t.Error(err)
	}
}
