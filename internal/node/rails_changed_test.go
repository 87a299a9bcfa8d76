package node_test

import (
	"errors"
	"maps"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/dev/test/ledgertest"
)

// banked is a ledger whose rail http is one of some banks.
type banked struct {
	*served
	t     *testing.T
	home  datadir.Home
	token string
	banks []*fakeBank
	at    []string // their addresses
}

func newBanked(t *testing.T, banks int) *banked {
	t.Helper()
	b := &banked{t: t, home: datadir.Home(t.TempDir()), token: filepath.Join(t.TempDir(), "token")}
	if err := os.WriteFile(b.token, []byte("t0ken\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	for range banks {
		bank := &fakeBank{paid: map[string]string{}}
		server := httptest.NewServer(bank)
		t.Cleanup(server.Close)
		b.banks, b.at = append(b.banks, bank), append(b.at, server.URL)
	}
	b.served = serve(t, b.home)
	limit := ledgertest.CNY(100_00)
	b.World.Open("m1", "ph_m1", domain.Policy{SMSExemptMax: &limit})
	b.Give("m1", "exempt", ledgertest.Owner, time.Time{}, domain.SetSMSExemption{Max: limit})
	return b
}

// again starts the service anew, with these lines in the rail's file; none: without the file.
func (b *banked) again(lines ...string) {
	t := b.t
	t.Helper()
	if err := b.Node.Close(); err != nil {
		t.Fatal(err)
	}
	file := filepath.Join(b.home.Connections(), "http.yaml")
	err := os.RemoveAll(file)
	if len(lines) > 0 {
		text := "kind: http\ntoken: file:" + b.token + "\n" + realTopUps + strings.Join(lines, "\n") + "\n"
		err = errors.Join(os.MkdirAll(b.home.Connections(), 0o700), os.WriteFile(file, []byte(text), 0o600))
	}
	if err != nil {
		t.Fatal(err)
	}
	b.served = serve(t, b.home)
}

func (b *banked) troubled(code string) {
	b.World.T.Helper()
	b.Eventually(func() string { return "the rail to tell of " + code }, func() bool {
		known, err := b.Rails(b.World.T.Context(), false)
		return err == nil && slices.ContainsFunc(slices.Collect(maps.Values(b.Troubles())), func(s string) bool { return strings.Contains(s, code) }) &&
			strings.Contains(known[0].Trouble+known[len(known)-1].Trouble, code)
	})
}

// unpaid asks for a payout that no rail takes.
func (b *banked) unpaid(why string) {
	b.t.Helper()
	var no *domain.Invalid
	if _, err := b.request("m1", "no rail", "bank:63330001"); !errors.As(err, &no) || !strings.Contains(no.Why, "rail http") || !strings.Contains(no.Why, why) {
		b.t.Errorf("a payout that no rail takes: %v", err)
	}
}

func (b *banked) has(bank int) int {
	b.banks[bank].mu.Lock()
	defer b.banks[bank].mu.Unlock()
	return len(b.banks[bank].paid)
}

// Another account under a rail's name does not know what the one before it was given, and would
// pay it a second time.
func TestAnotherAccount(t *testing.T) {
	b := newBanked(t, 2)
	b.again("address: " + b.at[0])
	first, err := b.request("m1", "first", "bank:62220001")
	if err != nil {
		t.Fatal(err)
	}
	b.Wait("m1", first.Payout(), "PayeeAsked") // the bank has it
	b.again("address: " + b.at[1])
	b.troubled("OTHER_ACCOUNT")
	b.banks[1].confirm()
	next, err := b.request("m1", "next", "bank:63330001")
	if err != nil {
		t.Fatal(err)
	}
	b.Wait("m1", next.Payout(), "PayoutPaid")
	if b.has(0) != 1 || b.has(1) != 1 {
		t.Errorf("the banks paid %d and %d", b.has(0), b.has(1))
	}

	// The same bank has moved, and its connection says so.
	b.banks[0].confirm()
	moved := httptest.NewServer(b.banks[0])
	t.Cleanup(moved.Close)
	b.again("address: "+moved.URL, "account: "+b.at[0])
	b.Wait("m1", first.Payout(), "PayoutPaid")
}

// A rail without its file keeps what it was given, and says that somebody has to put it back. The
// demo rail does not tell customers meanwhile that they were paid.
func TestRemovedRail(t *testing.T) {
	b := newBanked(t, 1)
	b.again("address: " + b.at[0])
	first, err := b.request("m1", "first", "bank:62220001")
	if err != nil {
		t.Fatal(err)
	}
	b.Wait("m1", first.Payout(), "PayeeAsked")
	b.again()
	b.troubled("NOT_CONNECTED")
	b.unpaid("settings are missing")
	b.again()
	b.unpaid("settings are missing")
	b.banks[0].confirm()
	b.again("address: "+b.at[0], "closed: true")
	b.Wait("m1", first.Payout(), "PayoutPaid")
}

// Where the rail of everybody is closed, the demo rail does not tell customers that they were paid.
func TestClosedRail(t *testing.T) {
	for _, whose := range []string{"", "merchants: [m1]"} {
		b := newBanked(t, 1)
		b.again("address: "+b.at[0], whose)
		first, err := b.request("m1", "first", "bank:62220001")
		if err != nil {
			t.Fatal(err)
		}
		b.Wait("m1", first.Payout(), "PayeeAsked")
		b.banks[0].confirm()
		b.again("address: "+b.at[0], whose, "closed: true")
		b.Wait("m1", first.Payout(), "PayoutPaid")
		b.unpaid("closed")
	}
}

// A merchant that is spelled otherwise in a rail's file is paid by another rail: somebody is told.
func TestRailOfNobody(t *testing.T) {
	b := newBanked(t, 1)
	b.again("address: "+b.at[0], "merchants: [m1, M1]")
	known, err := b.Rails(t.Context(), false)
	if err != nil || !strings.Contains(known[0].Trouble+known[1].Trouble, `no merchant has the id "M1",`) {
		t.Errorf("rails are %+v, %v", known, err)
	}
}
