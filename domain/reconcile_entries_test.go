package domain

import (
	"strings"
	"testing"
	"time"
)

// importLines imports a statement such as "bank: paid 0 S1, returned 1 S2 4.00". A line has its
// outcome, the days since now, its number or "-", and its amount unless that is 10.00.
func (w *world) importLines(no, statement string) (id string) {
	source, lines, _ := strings.Cut(statement, ": ")
	c := ImportStatement{Statement: w.nextName(), Rail: "sandbox", Currency: "CNY", Account: source != "provider"}
	for line := range strings.SplitSeq(lines, ", ") {
		f := append(strings.Fields(line), "10.00")
		at := w.now.Add(time.Duration(f[1][0]-'0') * day24)
		c.Lines = append(c.Lines, StatementLine{Reference: no, Outcome: f[0], SettledAt: at, RailID: strings.Trim(f[2], "-"), Money: w.money(f[3])})
		if c.To = at.Add(time.Hour); c.From.IsZero() {
			c.From = at.Add(-time.Hour)
		}
	}
	if source == "monthly" || source == "export" {
		c.From = w.now.Add(-day24)
	}
	if source == "export" {
		c.To = w.now.Add(9 * day24)
	}
	w.do(c, byPlatform)
	return c.Statement
}

func TestTransfersInSeveralStatements(t *testing.T) {
	for name, test := range map[string]struct {
		recovered  []string
		statements string
		breaks     int // ever opened
		state      PayoutState
	}{
		"provider first":           {nil, "provider: paid 0 X; bank: paid 0 S1; bank: returned 0 S2", 0, Returned},
		"bank first":               {nil, "bank: paid 0 S1; provider: paid 0 X; provider: paid 0 X; bank: paid 0 S1, returned 0 S2", 0, Returned},
		"several bank formats":     {nil, "bank: paid 0 S1; bank: paid 0 M1; bank: paid 0 -; bank: returned 1 -", 0, Returned},
		"same serial, other date":  {nil, "bank: paid 0 S1; bank: paid 1 S1", 0, Paid},
		"booked late":              {nil, "provider: paid 0 X; monthly: paid 1 S1; bank: paid 1 S1; bank: returned 2 S2", 0, Returned},
		"booked late, daily files": {nil, "provider: paid 0 X; bank: paid 1 S1; bank: returned 2 S2", 0, Returned},
		"two in one statement":     {nil, "provider: paid 0 X; bank: paid 0 S1, paid 0 S2; bank: paid 0 M1, paid 0 M2; bank: returned 1 S3", 1, Paid},
		"other dates":              {nil, "provider: paid 0 X; bank: paid 1 -; export: paid 0 -; bank: paid 0 -; bank: paid 1 -", 0, Paid},
		"other dates, paid twice":  {nil, "bank: paid 1 -; export: paid 0 -; export: paid 0 -, paid 3 -", 1, Paid},
		"other dates, one return":  {nil, "export: paid 1 -, paid 3 -, returned 5 -; export: paid 0 -, paid 2 -, returned 4 -", 1, Paid},
		"other date of a recovery": {[]string{"3.00"}, "bank: returned 2 - 3.00; export: returned 1 - 3.00", 0, Paid},
		"two days":                 {nil, "bank: paid 0 S1; bank: paid 1 S2; bank: returned 2 S3", 1, Paid},
		"three days, no serials":   {nil, "bank: paid 0 -; bank: paid 1 -; bank: paid 2 -; bank: returned 3 -, returned 3 -", 2, Paid},
		"bank on a later day":      {nil, "provider: paid 0 X; bank: paid 1 S2; monthly: paid 0 S1, paid 1 S2; bank: returned 2 S3", 1, Paid},
		"provider on a later day":  {nil, "bank: paid 0 S1; provider: paid 1 Y", 1, Paid},
		"provider pays again":      {nil, "bank: paid 0 S1; provider: paid 0 X; provider: paid 0 Y", 1, Paid},
		"one return in all":        {nil, "provider: paid 0 X, paid 0 Y, returned 1 Z; bank: returned 1 S3; bank: returned 1 M3", 1, Paid},
		"both return":              {nil, "bank: paid 0 S1, paid 0 S2; bank: returned 1 S3; bank: returned 2 S4", 1, Returned},
		"partial recovery":         {[]string{"3.00"}, "bank: paid 0 S1, returned 1 S2 3.00; provider: returned 1 Z 3.00", 0, Paid},
		"full recovery":            {[]string{"10.00"}, "bank: returned 1 S2; monthly: paid 0 S1, returned 1 S2", 0, Paid},
		"a repeated credit":        {[]string{"3.00"}, "bank: returned 1 S2 3.00, returned 1 S2 3.00", 0, Paid},
		"two recoveries":           {[]string{"3.00", "4.00"}, "bank: returned 1 S2 3.00; bank: returned 2 S3 4.00", 0, Paid},
		"less than the recovery":   {[]string{"3.00"}, "bank: returned 1 S2 2.00", 1, Paid},
		"more than the recovery":   {[]string{"3.00"}, "bank: returned 1 S2", 1, Paid},
		"a second credit":          {[]string{"3.00"}, "bank: returned 1 S2 3.00; bank: returned 2 S3 3.00", 1, Paid},
		"a second credit that day": {[]string{"3.00"}, "bank: returned 1 S2 3.00, returned 1 S3 3.00", 1, Paid},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			w.open(Policy{}, "100.00")
			no, _ := w.request("p", byOwner, w.terms("10.00"))
			w.pay(no)
			available := int64(90_00)
			for i, amount := range test.recovered {
				w.do(OpenDispute{Payout: no, Why: "overpaid"}, byPlatform)
				w.do(ResolveDispute{Payout: no, Dispute: DisputeID(no, i+1), Outcome: DisputeUpheld, Why: "paid back", Recovered: w.limit(amount)}, byPlatform)
				available += w.money(amount).Minor
			}
			if test.state == Returned {
				available = 100_00
			}
			for statement := range strings.SplitSeq(test.statements, "; ") {
				w.importLines(no, statement)
			}
			if p := w.m.Payouts[no]; p.Breaks != test.breaks || p.State != test.state || w.m.Wallet.Available != available {
				t.Errorf("%d breaks, %s, %d available; want %d, %s, %d", p.Breaks, p.State, w.m.Wallet.Available, test.breaks, test.state, available)
			}
		})
	}
}

func TestWithdrawnStatementNoLongerIdentifiesThePayment(t *testing.T) {
	for steps, breaks := range map[string]int{ // a number withdraws that statement
		"provider: paid 0 X; bank: paid 1 -; 1; bank: paid 0 -":                         0,
		"bank: paid 1 S1; provider: paid 0 X; 0; bank: paid 0 M1":                       0,
		"provider: paid 0 X; bank: paid 1 -; bank: paid 0 -; 1":                         0,
		"provider: paid 0 X; bank: paid 1 -; bank: paid 0 -; 1; bank: paid 2 -":         1,
		"provider: paid 0 X; bank: paid 1 -; bank: paid 1 -; 1; bank: paid 2 -":         1,
		"provider: paid 0 X; bank: paid 1 -; export: paid 0 -; 1; bank: paid 1 -":       1,
		"bank: paid 1 S1; export: paid 0 M1; 0; provider: paid 0 X":                     0,
		"bank: paid 0 S1; provider: paid 0 X; 1; provider: paid 0 Y":                    0,
		"bank: paid 0 S1; provider: paid 0 X; provider: paid 0 Y; 1":                    0,
		"bank: paid 0 S1; provider: paid 0 X; provider: paid 0 Y; 0":                    1,
		"provider: paid 0 X; provider: paid 0 X; bank: paid 0 -; 0; provider: paid 0 Y": 1,
	} {
		w := newWorld(t)
		w.open(Policy{}, "100.00")
		no, _ := w.request("p", byOwner, w.terms("10.00"))
		w.pay(no)
		var ids []string
		for step := range strings.SplitSeq(steps, "; ") {
			if len(step) == 1 {
				w.do(WithdrawStatement{Statement: ids[step[0]-'0'], Payouts: []string{no}, Why: "wrong"}, byPlatform)
			} else {
				ids = append(ids, w.importLines(no, step))
			}
		}
		if len(w.m.Breaks) != breaks {
			t.Errorf("%s: %d open breaks, want %d", steps, len(w.m.Breaks), breaks)
		}
	}
}
