package domain

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
)

// books describes a payout of 10.00, its wallet, and what the open breaks offer.
func (w *world) books(no string) string {
	p, owed := w.m.Payouts[no], Money{w.m.Overpaid, w.currency}
	text := fmt.Sprintf("%s %s", p.State, Money{w.m.Wallet.Available, w.currency}.Amount())
	if p.Recovered != 0 {
		text += " recovered " + Money{p.Recovered, w.currency}.Amount()
	}
	if owed.Minor != 0 {
		text += " owed " + owed.Amount()
	}
	for _, id := range slices.Sorted(maps.Keys(w.m.Breaks)) {
		if money, categories := w.m.Settlement(id); categories != nil {
			text += ", " + categories[0] + " " + money.Amount()
		} else {
			text += ", break"
		}
	}
	return text
}

// bookkeeper does the steps of TestOneMovementIsBookedOnce.
type bookkeeper struct {
	*world
	no      string
	entries []AdjustWallet
}

// step is a statement as importLines takes it, or a command. One that begins with "no" must be rejected.
func (k *bookkeeper) step(text string) {
	k.t.Helper()
	if strings.Contains(text, ": ") {
		k.importLines(k.no, text)
		return
	}
	text, rejected := strings.CutPrefix(text, "no ")
	events, err := k.try(k.command(append(strings.Fields(text), "", "")), byPlatform, k.nextName())
	if got := err != nil || failuresOf(events) != nil; got != rejected {
		k.t.Fatalf("%s: got %+v, %v", text, events, err)
	}
}

func (k *bookkeeper) command(f []string) Command {
	open := append(slices.Sorted(maps.Keys(k.m.Breaks)), "")
	switch f[0] {
	case "back":
		return RecordRecovery{Payout: k.no, Money: k.money(f[1]), BankReference: f[2]}
	case "lower":
		return DebitWallet{Money: k.money(f[1]), Reference: DisputeID(k.no, 1)}
	case "return":
		return RecordReturned{Payout: k.no, Evidence: "a letter"}
	case "deny":
		return ReverseReturn{Payout: k.no, Evidence: "a call"}
	case "withdraw":
		return WithdrawStatement{Statement: slices.Min(slices.Collect(maps.Keys(k.m.Statements))), Payouts: []string{k.no}, Why: "wrong"}
	case "credit":
		return CreditWallet{Money: k.money(f[1]), Reference: open[0]}
	case "uncredit":
		return ReverseTopUp{Money: k.money(f[1]), Reference: open[0]}
	case "restore": // what a recovery books again
		return AdjustWallet{Category: AdjustRepayment, Money: k.money(f[1]), Reference: BreakID(k.no, 2)}
	case "reverse":
		last := k.entries[len(k.entries)-1]
		if f[1] == "first" {
			last = k.entries[0]
		}
		return ReverseAdjustment{Category: last.Category, Money: last.Money, Reference: last.Reference}
	case "book":
		k.entries = append(k.entries, AdjustWallet{Category: f[1], Money: k.money(f[2]), Reference: open[0]})
	case "accept":
		money, categories := k.m.Settlement(open[0])
		k.entries = append(k.entries, AdjustWallet{Category: append(categories, "")[0], Money: money, Reference: open[0], Settles: true})
	}
	return k.entries[len(k.entries)-1]
}

func TestOneMovementIsBookedOnce(t *testing.T) {
	t.Parallel()
	const (
		short     = "bank: paid 0 S1, returned 1 S2 8.00; "
		twice     = "bank: paid 0 S1, paid 0 S2; "
		duplicate = twice + "accept; "
		tooMuch   = "bank: paid 0 S1 17.00; accept; "
	)
	for name, c := range map[string]struct{ steps, want string }{
		"a short return offers nothing":  {short + "no accept", "PAID 90.00, break"},
		"a short return, then its fee":   {short + "return; accept", "RETURNED 98.00"},
		"a long return":                  {"bank: returned 1 S2 11.00; no accept; return; accept", "RETURNED 101.00"},
		"a credit beside the return":     {"bank: returned 1 S2, returned 1 S3 3.00", "RETURNED 100.00, surplus 3.00"},
		"a surplus blocks the return":    {short + "book surplus 8.00; no return; no back 8.00", "PAID 98.00, break"},
		"and a statement's return":       {short + "book surplus 8.00; provider: returned 1 Z", "PAID 98.00, break, break"},
		"until it is reversed":           {short + "book surplus 8.00; reverse; return; accept", "RETURNED 98.00"},
		"a credit blocks it too":         {short + "credit 8.00; no return; uncredit 8.00; return", "RETURNED 100.00, break"},
		"paid back closes the break":     {short + "back 8.00", "PAID 98.00 recovered 8.00"},
		"also in two parts":              {short + "back 5.00; back 3.00", "PAID 98.00 recovered 8.00"},
		"its line comes again":           {short + "back 8.00; monthly: paid 0 S1, returned 1 M2 8.00", "PAID 98.00 recovered 8.00"},
		"another line is news":           {short + "back 8.00; bank: returned 2 S3 8.00", "PAID 98.00 recovered 8.00, break"},
		"all paid back, not returned":    {"bank: returned 1 S2; deny; back 10.00; bank: returned 1 S2", "PAID 100.00 recovered 10.00"},
		"denied, shown again, paid back": {"bank: returned 1 S2; deny; bank: returned 1 S2; no accept; back 10.00", "PAID 100.00 recovered 10.00"},
		"denied, shown again, returned":  {"bank: returned 1 S2; deny; bank: returned 1 S2; return", "RETURNED 100.00, break"},
		"more than can be paid back":     {"back 10.00; bank: returned 1 S2; bank: returned 2 S3 4.00", "PAID 100.00 recovered 10.00, surplus 4.00"},

		"a duplicate is booked first":    {twice + "no back 10.00", "PAID 90.00, overpayment 10.00"},
		"repaid, then on the statement":  {duplicate + "back 10.00; bank: returned 2 S3", "PAID 90.00"},
		"on the statement, then repaid":  {duplicate + "bank: returned 2 S3; back 10.00", "PAID 90.00"},
		"settled, then repaid":           {duplicate + "bank: returned 2 S3; accept; no back 10.00", "PAID 90.00"},
		"repaid, then the other returns": {duplicate + "back 10.00; bank: returned 2 S3; bank: returned 3 S4", "RETURNED 100.00"},
		"repaid in instalments":          {duplicate + "back 4.00 A; no back 4.00 A; back 4.00 B; bank: returned 2 S3 4.00, returned 3 S4 4.00", "PAID 88.00 owed 2.00"},
		"more than was overpaid":         {tooMuch + "no back 9.00; back 7.00; back 2.00; bank: returned 2 S3 9.00", "PAID 92.00 recovered 2.00"},
		"all of too much comes back":     {tooMuch + "bank: returned 2 S3 17.00; no accept; return; accept", "RETURNED 100.00"},
		"a surplus repays nothing":       {tooMuch + "bank: returned 2 S3 9.00; book surplus 9.00; back 7.00", "PAID 99.00, break"},
		"a loss comes back":              {twice + "book loss 10.00; bank: returned 2 S3 6.00", "PAID 80.00, surplus 6.00, break"},
		"a restore lost the break":       {duplicate + "restore 10.00; bank: returned 2 S3", "PAID 90.00, break"},
		"a restore lost a part's break":  {duplicate + "restore 4.00; bank: returned 2 S3 4.00", "PAID 84.00 owed 6.00"},

		"a typo is corrected":     {short + "back 10.00; lower 2.00", "PAID 98.00 recovered 8.00"},
		"also before the import":  {"back 10.00; lower 2.00; " + short + "monthly: returned 1 M2 8.00", "PAID 98.00 recovered 8.00"},
		"a wrong correction":      {short + "back 8.00; lower 3.00", "PAID 95.00 recovered 5.00, break"},
		"is made good":            {short + "back 8.00; lower 3.00; back 3.00; monthly: returned 1 M2 8.00", "PAID 98.00 recovered 8.00"},
		"it was a return":         {"back 10.00; bank: returned 1 S2; lower 10.00", "PAID 90.00, break"},
		"it was a short return":   {"back 8.00; " + short + "lower 8.00; return; accept", "RETURNED 98.00"},
		"its file is withdrawn":   {"back 10.00; bank: returned 1 S2; lower 10.00; withdraw", "PAID 90.00"},
		"one of two is cancelled": {"back 3.00; back 5.00; bank: returned 1 S2 3.00, returned 2 S3 5.00; lower 3.00; back 3.00", "PAID 98.00 recovered 8.00"},
		"nothing had come back":   {"back 8.00; lower 8.00", "PAID 90.00"},

		"the duplicate came back":      {duplicate + "bank: returned 2 S3; reverse", "PAID 90.00"},
		"and that was booked":          {duplicate + "bank: returned 2 S3; book surplus 10.00; reverse first", "PAID 100.00, break, overpayment 10.00"},
		"one of two came back":         {"bank: paid 0 S1, paid 0 S2, paid 0 S3; accept; accept; bank: returned 2 S4; reverse; reverse first", "PAID 90.00, overpayment 10.00"},
		"a reversal reopens":           {duplicate + "reverse", "PAID 90.00, overpayment 10.00"},
		"more than once":               {duplicate + "reverse; accept; reverse; accept", "PAID 80.00 owed 10.00"},
		"the return closes it":         {duplicate + "reverse; bank: returned 2 S3", "PAID 90.00"},
		"so does a withdrawal":         {duplicate + "reverse; withdraw; bank: paid 0 S1; bank: returned 1 S3", "RETURNED 100.00"},
		"its file is gone":             {duplicate + "withdraw; reverse; bank: paid 0 S1; bank: returned 1 S3", "RETURNED 100.00"},
		"the right file shows it too":  {tooMuch + "withdraw; reverse; bank: paid 0 S1 17.00", "PAID 90.00, overpayment 7.00"},
		"a reversed fee is offered":    {short + "return; accept; reverse", "RETURNED 100.00, fee 2.00"},
		"a reversed repayment is, too": {duplicate + "bank: returned 2 S3; accept; reverse", "PAID 80.00 owed 10.00, repayment 10.00"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			k := &bookkeeper{world: newWorld(t)}
			k.open(Policy{}, "100.00")
			k.retire = 100
			k.no, _ = k.request("p", byOwner, k.terms("10.00"))
			k.pay(k.no)
			for step := range strings.SplitSeq(c.steps, "; ") {
				k.step(step)
			}
			if got := k.books(k.no); got != c.want {
				t.Errorf("got %q, want %q", got, c.want)
			}
			k.recallAll()
		})
	}
}

func TestAnotherPayoutsOverpaymentIsNotOffered(t *testing.T) {
	t.Parallel()
	k := &bookkeeper{world: newWorld(t)}
	k.open(Policy{}, "100.00")
	k.no, _ = k.request("p", byOwner, k.terms("10.00"))
	k.pay(k.no)
	k.do(AdjustWallet{Category: AdjustOverpayment, Money: k.money("20.00"), Reference: "other"}, byPlatform)
	k.step("bank: returned 1 S2 8.00")
	if got, want := k.books(k.no), "PAID 70.00 owed 20.00, break"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestFinanceBooksASurplusOnlyBySettlingItsBreak(t *testing.T) {
	k := &bookkeeper{world: newWorld(t)}
	k.open(Policy{}, "100.00")
	k.no, _ = k.request("p", byOwner, k.terms("10.00"))
	k.pay(k.no)
	k.step("bank: returned 1 S2, returned 1 S3 3.00")
	entry := k.command([]string{"accept"}).(AdjustWallet)
	for _, settles := range []bool{false, true} {
		entry.Settles = settles
		events, err := k.try(entry, Actor{Role: RoleFinance}, k.nextName())
		if err != nil || (failuresOf(events) == nil) != settles {
			t.Errorf("settles %t: %+v, %v", settles, events, err)
		}
	}
}

func TestOnlyTheWholeAmountMayBeTheSecondPayment(t *testing.T) {
	p := &Payout{No: "P", Money: *yuan(10)}
	m := &Merchant{Breaks: map[string]Break{"B": {Kind: BreakDuplicateLine, Payout: p.No}}}
	expect(t, "all is rejected", m.checkNotBooked(p, "recovered", *yuan(10)) != nil, true)
	expect(t, "a part is rejected", m.checkNotBooked(p, "recovered", *yuan(4)) != nil, false)
}

func TestRepaymentsOfOneDayAreNumberedByAmount(t *testing.T) {
	p := &Payout{Money: *yuan(10), Recovered: 7_00}
	for _, amount := range []int64{2, 3, 2} {
		p.matchRecovery(Break{Kind: BreakAmountDiffers, Opened: &BreakOpened{Outcome: LineReturned, Theirs: *yuan(amount), Entry: "2026-03-01/1"}})
	}
	var entries []string
	for _, credit := range Each(p.Transfers) {
		entries = append(entries, credit.Entry)
	}
	expect(t, "entries", strings.Join(entries, " "), "2026-03-01/1 2026-03-01/1 2026-03-01/2")
}
