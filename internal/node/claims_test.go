package node_test

import (
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strconv"
	"sync"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/claims"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/dev/test/ledgertest"
	"github.com/amends-ledger/amends/ledger"
	"github.com/amends-ledger/amends/rails"
)

// A customer chooses a rail, corrects a rejected account, reads the receipt and disputes it.
func TestClaimCorrectAndDispute(t *testing.T) {
	ctx, h := t.Context(), datadir.Home(t.TempDir())
	first, second := connectClaimBank(t, h, "first", ""), connectClaimBank(t, h, "second", "claims_only: true\n")
	connectClaimBank(t, h, "foreign", "claims_only: true\nmerchants: [m2]\n")
	s := serveClaims(t, h)
	s.openShop()
	s.Give("m2", "register", ledgertest.Platform, time.Time{}, domain.RegisterMerchant{ // or no default rail pays
		Profile: domain.Profile{Zone: "Asia/Shanghai", Currency: "CNY", Policy: "test"},
		Owner:   domain.Operator{ID: ledgertest.Owner.ID, Phone: domain.Subject{Pseudonym: "ph_m2"}},
	})
	no, token := s.offer("bea")
	view := s.until(token, claims.Open)
	if diff := cmp.Diff([]claims.Rail{{Name: "first", Kinds: []string{"bank"}}, {Name: "second", Kinds: []string{"bank"}}}, view.Rails); diff != "" || view.Note != "sorry" {
		t.Errorf("note %q, rails: %s", view.Note, diff)
	}
	for rail, account := range map[string]rails.Account{"foreign": card("62221234"), "sandbox": {}, "first": {}, "second": {Kind: rails.KindAlipay, ID: "2088"}} {
		if _, err := s.Claims.Claim(ctx, token, rail, account); !errors.As(err, new(*claims.AccountError)) {
			t.Errorf("a claim on %s with %v: %v", rail, account, err)
		}
	}

	_, err := s.Claims.Claim(ctx, token, "first", card(closedAccount))
	check(t, err)
	if view = s.until(token, claims.Open); !view.Rejected || view.AttemptsLeft != 2 {
		t.Errorf("after the rejection: %+v", view)
	}
	// The payout resumes on the rail that the customer chose.
	s.Give("m1", "suspend", ledgertest.Owner, time.Time{}, domain.SuspendService{})
	_, err = s.Claims.Claim(ctx, token, "second", card("62221234"))
	check(t, err)
	s.Wait("m1", no, "PayoutHeldBack")
	s.Give("m1", "resume", ledgertest.Owner, time.Time{}, domain.ResumeService{})
	view = s.until(token, claims.Paid)
	if diff := cmp.Diff(map[string]string{no + "R2": "62221234"}, second.paid()); diff != "" || len(first.paid()) > 0 {
		t.Errorf("the first bank paid %v; the second: %s", first.paid(), diff)
	}
	if view.Account != "bank:****34, B**" || view.Reference != no+"R2" || view.ProviderReference != "B-1" || view.PaidAt.IsZero() || !view.CanDispute {
		t.Errorf("the receipt is %+v", view)
	}

	// The customer neither sees the owner's case nor is kept out by it.
	id := domain.DisputeID(no, 1)
	s.Give("m1", "own case", ledgertest.Owner, time.Time{}, domain.OpenDispute{Payout: no, Why: "internal"})
	if view, err = s.Claims.Lookup(ctx, token); err != nil || view.Case != nil || !view.CanDispute {
		t.Errorf("with the owner's case: %+v, %v", view, err)
	}
	if _, err := s.Claims.Reply(ctx, token, "hello"); !errors.Is(err, claims.ErrTaken) {
		t.Errorf("a reply to the owner's case: %v", err)
	}
	for range 2 {
		if view, err = s.Claims.Dispute(ctx, token, claims.Complaint{Kind: domain.DisputeNotReceived}); err != nil || view.Case == nil || view.CanDispute {
			t.Errorf("after the dispute: %+v, %v", view, err)
		}
	}
	s.Give("m1", "note", ledgertest.Owner, time.Time{}, domain.ReplyToDispute{Dispute: id, Payout: no, Text: "internal", Internal: true})
	s.Give("m1", "reply", ledgertest.Owner, time.Time{}, domain.ReplyToDispute{Dispute: id, Payout: no, Text: "it was sent"})
	_, err = s.Claims.Reply(ctx, token, "found it")
	check(t, err)
	s.Give("m1", "resolve", ledgertest.Platform, time.Time{}, domain.ResolveDispute{Dispute: id, Payout: no, Outcome: domain.DisputeDismissed, Reason: "it arrived", Why: "internal"})
	view, err = s.Claims.Lookup(ctx, token)
	check(t, err)
	if diff := cmp.Diff(&claims.Case{
		Kind: domain.DisputeNotReceived, Outcome: domain.DisputeDismissed, Reason: "it arrived",
		Messages: []claims.Message{{Side: domain.SideMerchant, Text: "it was sent"}, {Side: domain.SideCustomer, Text: "found it"}},
	}, view.Case, cmpopts.IgnoreTypes(time.Time{})); diff != "" {
		t.Errorf("the customer's copy: %s", diff)
	}
	p := s.State("m1").Payouts[no]
	if p.Disputes != 1 {
		t.Errorf("%d disputes were opened", p.Disputes)
	}
	s.settled(1)

	check(t, s.Vault.Erase(ctx, p.Customer.Pseudonym))
	if erased, err := s.Vault.Forgotten(ctx, p.Claim.Submitted[0].Payee); !erased || err != nil {
		t.Errorf("the rejected account is erased with its customer: %v, %v", erased, err)
	}
	if _, err := s.Claims.Lookup(ctx, token); !errors.Is(err, claims.ErrNotFound) {
		t.Errorf("the link of an erased customer: %v", err)
	}
	check(t, s.Node.Close(), filepath.WalkDir(string(h), func(name string, d fs.DirEntry, err error) error {
		if err != nil || !d.Type().IsRegular() {
			return err
		}
		data, err := os.ReadFile(name)
		if bytes.Contains(data, []byte(token)) {
			t.Errorf("the link is stored in %s", name)
		}
		return err
	}))
}

// Whatever meets a claim, the provider pays at most once and nothing stays reserved.
func TestClaimRaces(t *testing.T) {
	ctx, h := t.Context(), datadir.Home(t.TempDir())
	bank := connectClaimBank(t, h, "http", "")
	s := serveClaims(t, h)
	s.openShop()
	do := func(key string, by domain.Actor, at time.Time, c domain.Command) {
		if _, err := s.Node.Ledger.Do(ctx, ledger.Request{Merchant: "m1", Key: key, Actor: by, EffectiveAt: at, Command: c}); err != nil {
			t.Error(err)
		}
	}
	want := map[string]string{}
	for i, rival := range []string{"person", "person", "repeat", "repeat", "cancel", "cancel", "revoke", "expiry"} { // expiry moves the merchant's clock
		no, token := s.offer(fmt.Sprint("buyer", i))
		deadline := s.until(token, claims.Open).ExpiresAt
		accounts, errs := []string{fmt.Sprint("6222100", i), fmt.Sprint("6222200", i)}, []error{nil, claims.ErrTaken}
		var all sync.WaitGroup
		all.Go(func() { _, errs[0] = s.Claims.Claim(ctx, token, "http", card(accounts[0])) })
		all.Go(func() {
			switch rival {
			case "person":
				_, errs[1] = s.Claims.Claim(ctx, token, "http", card(accounts[1]))
			case "repeat":
				if _, err := s.Claims.Claim(ctx, token, "http", card(accounts[0])); err != nil {
					t.Errorf("a repeated claim: %v", err)
				}
			case "cancel":
				do("cancel"+no, ledgertest.Owner, time.Time{}, domain.CancelPayout{Payout: no})
			case "revoke":
				do("revoke"+no, ledgertest.Owner, time.Time{}, domain.RevokeClaimLink{Payout: no})
				do("cancel"+no, ledgertest.Owner, time.Time{}, domain.CancelPayout{Payout: no})
			case "expiry":
				do("expire"+no, ledgertest.Platform, deadline, domain.ExpirePayout{Payout: no})
			}
		})
		all.Wait()
		s.Eventually(func() string { return "the payout to end" }, func() bool { return !s.State("m1").Payouts[no].IsOpen() })
		if rival == "person" && (errs[0] == nil) == (errs[1] == nil) || rival == "repeat" && errs[0] != nil {
			t.Errorf("against %s the claims end with %v", rival, errs)
		}
		if s.State("m1").Payouts[no].State == domain.Paid {
			if want[no] = accounts[0]; errs[1] == nil {
				want[no] = accounts[1]
			}
		} else if _, err := s.Claims.Lookup(ctx, token); !errors.Is(err, claims.ErrNotFound) {
			t.Errorf("the link of a payout that %s ended: %v", rival, err)
		}
	}
	if diff := cmp.Diff(want, bank.paid()); diff != "" || len(want) < 4 {
		t.Errorf("%d payouts are paid; the bank's book differs: %s", len(want), diff)
	}
	s.settled(len(want))
}

// A restore loses a claim that was paid. The link must not pay again, on any rail.
func TestClaimAfterRestore(t *testing.T) {
	ctx, h := t.Context(), datadir.Home(t.TempDir())
	first, second := connectClaimBank(t, h, "first", ""), connectClaimBank(t, h, "second", "claims_only: true\n")
	s := serveClaims(t, h)
	s.openShop()
	paid, paidToken := s.offer("bea")
	rejected, rejectedToken := s.offer("carl")
	// What the providers did in the part of the log that is lost.
	first.book[paid], first.book[rejected], second.book[paid+"R2"] = closedAccount, closedAccount, "62221234"
	s.Give("", "restore", ledgertest.Platform, time.Time{}, domain.StartRecovery{Since: time.Now()})
	check(t, s.Node.Close())

	s = serveClaims(t, h)
	if _, err := s.Claims.Claim(ctx, paidToken, "first", card("62229999")); !errors.Is(err, claims.ErrUnavailable) {
		t.Errorf("a claim in recovery mode: %v", err)
	}
	check(t, s.Node.Ledger.Resume(ctx, ""))
	if _, err := s.Claims.Claim(ctx, paidToken, "first", card("62229999")); !errors.Is(err, claims.ErrTaken) {
		t.Errorf("a second claim of a paid link: %v", err)
	}
	if view := s.until(paidToken, claims.Paid); view.Rail != "second" || view.Reference != paid+"R2" {
		t.Errorf("the receipt is %+v", view)
	}
	_, err := s.Claims.Claim(ctx, rejectedToken, "first", card("62225678"))
	check(t, err)
	s.until(rejectedToken, claims.InReview) // the gap may also have had a replacement
	s.Give("m1", "approve", ledgertest.Platform, time.Time{}, domain.ApprovePayout{Payout: rejected})
	s.until(rejectedToken, claims.Paid)
	if diff := cmp.Diff(map[string]string{rejected + "R2": "62225678"}, first.paid()); diff != "" {
		t.Error(diff)
	}
	s.settled(2)
}

// A customer whose claim is rejected still has a page, with the number to quote.
func TestClaimRejected(t *testing.T) {
	h := datadir.Home(t.TempDir())
	connectClaimBank(t, h, "bank", "")
	s := serveClaims(t, h)
	s.openShop()
	var no, token string
	for i := range domain.DefaultClaimCustomersMax + 1 {
		no, token = s.offer("customer" + strconv.Itoa(i))
		_, err := s.Claims.Claim(t.Context(), token, "bank", card("62221234"))
		check(t, err)
	}
	s.until(token, claims.InReview)
	s.Give("m1", "reject", domain.Actor{Role: domain.RolePlatform}, time.Time{}, domain.RejectPayout{Payout: no})
	if view := s.until(token, claims.Failed); view.Payout != no {
		t.Errorf("the page names payout %q, want %s", view.Payout, no)
	}
}

// The sandbox needs no account, and a known account needs no claim. A retry keeps its answer when
// the setting changes.
func TestClaimKinds(t *testing.T) {
	ctx, h := t.Context(), datadir.Home(t.TempDir())
	s := serveClaims(t, h)
	s.openShop()
	_, token := s.offer("bea")
	_, err := s.Claims.Claim(ctx, token, "sandbox", rails.Account{})
	check(t, err)
	s.until(token, claims.Paid)
	_, token = s.offer("bank:62221234, Bea Li")
	if view := s.until(token, claims.Paid); view.AccountKind != rails.KindBank {
		t.Errorf("the receipt is %+v", view)
	}
	if _, err := s.Claims.Claim(ctx, token, "sandbox", card("62229999")); !errors.Is(err, claims.ErrTaken) {
		t.Errorf("a claim of a payout with an account: %v", err)
	}
	waiting, err := s.request("m1", "waiting", "")
	check(t, err, s.Node.Close())

	s = serve(t, h)
	if again, err := s.request("m1", "waiting", ""); err != nil || !again.Repeated || len(again.Events) != len(waiting.Events) {
		t.Errorf("the retry gets %+v, %v", again, err)
	}
	plain, err := s.request("m1", "plain", "")
	check(t, err)
	s.Wait("m1", plain.Payout(), "PayoutPaid")
	if m := s.State("m1"); m.Payouts[plain.Payout()].Claim != nil || !m.Payouts[waiting.Payout()].AwaitsClaim() {
		t.Error("the setting does not decide which payouts wait")
	}
}
