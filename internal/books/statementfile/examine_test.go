package statementfile_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/amends-ledger/amends/internal/books/statementfile"
)

const (
	sides    = "交易日期,摘要,借方发生额,贷方发生额\n"
	balanced = "交易日期,摘要,借方发生额,贷方发生额,余额\n"
	outcomes = "reference,outcome,amount,settled_at\n"
	unknown  = "P7H3D8B2N5ZQW4KX9M6TC"
)

func TestAnotherRailsPayouts(t *testing.T) {
	t.Parallel()
	b := openBooks(t, 2)
	b.pay("m1", "m2")
	const file = sides + "2026-12-01,rent,9.00,\n2026-12-01,$1,5.00,\n2026-12-01,$2,5.00,\n"
	under := func(s statementfile.Statement) *upload { return &upload{Statement: s, text: file, dry: s.AsIs} }
	const refusal = "line 3: fault.statement.other_rail $1 sandbox bank 2"
	b.refuses(under(statementfile.Statement{Rail: "bank"}), statementfile.IsItRight, refusal)
	b.refuses(under(statementfile.Statement{Rail: "bank", Begin: b.clock.Now().Add(-10 * time.Hour), End: b.clock.Now()}), statementfile.IsItRight, refusal)
	b.refuses(under(statementfile.Statement{Rail: "bnak"}), 0, "usage: rail")
	b.expect(under(statementfile.Statement{Rail: "bank", AsIs: true}), "m1 $1 BREAK MISSING_HERE; m2 $2 BREAK MISSING_HERE")

	twin := &upload{Statement: statementfile.Statement{Rail: "twin"}, text: file, only: "m1"}
	b.expect(twin, "")
	if notes := twin.SkippedPayouts(); len(notes) != 1 || strings.Count(notes[0], "bill.named ") != 2 {
		t.Errorf("the payouts of the account's other rail are reported as %q", notes)
	}
	b.expect(under(statementfile.Statement{}), "m1 $1 AGREES; m2 $2 AGREES")
}

func TestAnotherMerchantsPayouts(t *testing.T) {
	t.Parallel()
	b := openBooks(t, 2)
	b.pay("m1", "m2")
	const file = outcomes + "$1,paid,5.00,2026-12-01\n$2,paid,5.00,2026-12-01\n"
	b.refuses(&upload{text: file, only: "m1"}, statementfile.IsItRight, "line 3: fault.statement.other_merchant $2 m2 m1")
	b.refuses(&upload{text: "merchant," + outcomes + "m2,$2,paid,5.00,2026-12-01\n", only: "m1"}, 0, "line 2: fault.statement.merchant m2 m1")
	const both = "m1 $1 AGREES; m1 $2 BREAK MISSING_HERE"
	b.expect(&upload{Statement: statementfile.Statement{AsIs: true}, text: file, only: "m1", dry: true}, both)
	b.expect(&upload{text: file, only: "m1", dry: true, token: "platform:m1:shop"}, both) // which learns nothing of m2
}

func TestSwappedDirections(t *testing.T) {
	t.Parallel()
	b := openBooks(t, 1)
	b.pay("m1", "m1", "m1")
	const missing = "; m1 $2 BREAK MISSING_THERE; m1 $3 BREAK MISSING_THERE"
	for file, want := range map[string]string{
		sides + "2026-12-01,$1,,5.00\n":                                                                                           "line 2: fault.statement.swapped $1 1",
		sides + "2026-12-01,top-up,9.00,\n2026-12-02,$1 refund,,5.00\n":                                                           "line 3: fault.statement.swapped $1 1",
		sides + "2026-12-01,$3,5.00,\n2026-12-01,$1,,5.00\n2026-12-01,$2,,5.00\n":                                                 "line 3: fault.statement.swapped $1 2",
		balanced + "2026-12-01,$1,,5.00,95.00\n2026-12-01,$2,,5.00,90.00\n":                                                       "line 2: fault.statement.swapped $1 2", // which fits when read upwards
		balanced + "2026-12-01,$1,,5.00,5.00\n2026-12-01,$2,,5.00,10.00\n2026-12-01,$3,,5.00,15.00\n2026-12-02,fee,1.00,,14.00\n": "line 2: fault.statement.swapped $1 3",
	} {
		b.refuses(&upload{text: file}, statementfile.IsItRight, want)
	}
	b.refuses(&upload{text: balanced + "2026-12-01,top-up,9.00,,9.00\n2026-12-02,$1,,5.00,4.00\n"}, 0, "line 3: fault.statement.balance_swapped 4.00 14.00")

	accepted := func(u *upload) {
		t.Helper()
		u.dry = true
		if got := b.send(u); !strings.Contains(got, "m1 $1 RESOLVED RETURNED") {
			t.Errorf("%s: %s", u.text, got)
		}
	}
	accepted(&upload{Statement: statementfile.Statement{AsIs: true}, text: sides + "2026-12-01,$1,,5.00\n"})
	for _, honest := range []string{
		sides + "2026-12-01,退汇 $1,,5.00\n",
		sides + "2026-12-01,冲正 $1,,5.00\n",
		sides + "2026-12-02,$1,,5.00\n2026-12-02,$2,,5.00\n2026-12-02,$3,,5.00\n",
		sides + "2026-12-01,$1,,5.00\n2026-12-01,$2,5.00,\n",
		sides + "2026-12-01,$1,5.00,\n2026-12-01,$1,,5.00\n2026-12-01,$2,,5.00\n",
		sides + "2026-12-01,退汇 $1,,5.00\n2026-12-01," + unknown + ",,5.00\n",
		balanced + "2026-12-01,fee,1.00,,9.00\n2026-12-01,$1,,5.00,14.00\n",
		":20:S\n:61:261201C5,NTRF\n:86:$1\n",
		outcomes + "$1,returned,5.00,2026-12-01\n",
	} {
		accepted(&upload{text: honest})
	}

	b.expect(&upload{text: sides + "2026-12-01,$1,5.00,\n"}, "m1 $1 AGREES"+missing)
	accepted(&upload{text: sides + "2026-12-01,$1,,5.00\n2026-12-01,$2,,5.00\n"})
	accepted(&upload{text: sides + "2026-12-01,rent,1.00,\n2026-12-02,$1,,5.00\n2026-12-02,$2,,5.00\n2026-12-02,$3,,5.00\n"})
	const all = sides + "2026-12-01,$1,,5.00\n2026-12-01,$2,,5.00\n2026-12-01,$3,,5.00\n"
	b.refuses(&upload{text: all}, statementfile.IsItRight, "line 2: fault.statement.swapped $1 3")
	b.expect(&upload{text: outcomes + "$2,returned,5.00,2026-12-02\n"}, "m1 $2 RESOLVED RETURNED")
	accepted(&upload{text: all}) // the ledger knows of one return
}

func mt940(account, day, text string) string {
	return ":20:S\n:25:" + account + "\n:60F:C261130CNY" + account[:2] + ",\n:61:2612" + day + "D5,NTRF\n:86:" + text + "\n:61:2612" + day + "C5,NTRF\n:62F:C2612" + day + "CNY" + account[:2] + ",\n-\n"
}

func TestSeveralAccounts(t *testing.T) {
	t.Parallel()
	b := openBooks(t, 1)
	b.pay("m1", "m1")
	stored := func(want string) {
		t.Helper()
		if got := fmt.Sprint(b.files()[0].Period.Balances); got != want {
			t.Errorf("the stored balances are %s, want %s", got, want)
		}
	}
	const ask = "line 1: fault.statement.which_account *0001, *0002"
	quiet := mt940("110001", "02", "tea") + mt940("220002", "02", "rent")
	both := mt940("110001", "01", "$1") + mt940("220002", "01", "$2")
	b.refuses(&upload{text: quiet}, statementfile.WhichAccount, ask)
	b.refuses(&upload{text: both}, statementfile.WhichAccount, ask)
	b.refuses(&upload{Statement: statementfile.Statement{Accounts: []string{"9"}}, text: both}, statementfile.WhichAccount, ask)
	b.refuses(&upload{text: mt940("110001", "02", "tea") + mt940("220001", "02", "rent")}, statementfile.WhichAccount, "line 1: fault.statement.which_account 110001, 220001")
	b.expect(&upload{Statement: statementfile.Statement{Accounts: []string{"*0001", "0002"}}, text: both, dry: true}, "m1 $1 AGREES; m1 $2 AGREES")
	b.expect(&upload{Statement: statementfile.Statement{Accounts: []string{"0002"}}, text: both, dry: true}, "m1 $2 AGREES; m1 $1 BREAK MISSING_THERE")
	b.expect(&upload{text: mt940("110001", "03", "tea") + mt940("220002", "03", unknown), dry: true}, "m1 "+unknown+" BREAK MISSING_HERE")

	paying := &upload{text: mt940("110001", "01", unknown) + mt940("220002", "01", "$1")}
	b.expect(paying, "m1 $1 AGREES")
	stored("[{0002 CNY 22 22}]")
	if !slices.Contains(paying.Notes(), "bill.other_accounts *0001") {
		t.Errorf("notes: %q", paying.Notes())
	}
	b.clock.Advance(time.Hour)
	b.expect(&upload{text: quiet}, "") // the earlier file tells the account
	stored("[{0002 CNY 22 22}]")
	b.clock.Advance(time.Hour)
	b.expect(&upload{text: mt940("220002", "03", "rent")}, "")
	stored("[{ CNY 22 22}]")

	b.clock.Advance(time.Hour)
	b.expect(&upload{text: "本方账号," + balanced + "7001,2026-12-04,rent,1.00,,99.00\n,2026-12-04,tea,2.00,,97.00\n7002,2026-12-04,$2,5.00,,17.00\n,2026-12-04,tea,3.00,,14.00\n"}, "m1 $2 AGREES")
	stored("[{7002 CNY 22 14}]")
}

func TestStatedBalanceMayBeThatOfAnotherAccount(t *testing.T) {
	t.Parallel()
	b := openBooks(t, 1)
	b.pay("m1")
	const file = "期初余额:6.00\n本方账号," + balanced + "7001,2026-12-01,$1,5.00,,9.00\n7002,2026-12-01,tea,1.00,,5.00\n期末余额:5.00\n"
	b.expect(&upload{text: file}, "m1 $1 AGREES")
}
