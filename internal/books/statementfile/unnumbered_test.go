package statementfile_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/books/statementfile"
)

func TestCorrectStatementOpensNoBreak(t *testing.T) {
	t.Parallel()
	b := openBooks(t, 1)
	b.pay("m1", "m1")
	const first, later = "2026-12-01,$1,5.00,,95.00\n", "2026-12-02,sale,,1.00,96.00\n"
	const secondMissing = "m1 $1 AGREES; m1 $2 BREAK MISSING_THERE"
	for name, c := range map[string]struct {
		text, want string
		toPair     int
	}{
		"no numbers":                {balanced + "2026-12-01,a,5.00,,100.00\n2026-12-01,b,5.00,,95.00\n" + later, "", 2},
		"one sum":                   {balanced + "2026-12-01,a,10.00,,95.00\n" + later, "", 2},
		"too little":                {balanced + "2026-12-01,a,4.00,,95.00\n" + later, "m1 $1 BREAK MISSING_THERE; m1 $2 BREAK MISSING_THERE", 0},
		"one number":                {balanced + first + "2026-12-05,b,5.00,,90.00\n", "m1 $1 AGREES", 1},
		"too late":                  {balanced + first + "2026-12-06,b,5.00,,90.00\n", secondMissing, 0},
		"another amount":            {balanced + first + "2026-12-02,b,6.00,,89.00\n", secondMissing, 0},
		"no balances":               {sides + "2026-12-01,$1,5.00,\n2026-12-01,b,5.00,\n", secondMissing, 0},
		"the last is in transit":    {balanced + first, "m1 $1 AGREES", 1},
		"an earlier one is not":     {balanced + "2026-12-01,$2,5.00,,95.00\n", "m1 $2 AGREES; m1 $1 BREAK MISSING_THERE", 0},
		"nor one of the day before": {balanced + first + later, secondMissing, 0},
	} {
		u := &upload{text: c.text, dry: true}
		got, want := strings.Split(b.send(u), "; "), strings.Split(c.want, "; ")
		slices.Sort(got)
		slices.Sort(want)
		if !slices.Equal(got, want) || u.ToPair != c.toPair {
			t.Errorf("%s: %q, with %d to pair", name, got, u.ToPair)
		}
	}
}

func TestReturnHasTheBanksCause(t *testing.T) {
	t.Parallel()
	b := openBooks(t, 1)
	b.pay("m1", "m1")
	b.send(&upload{text: sides + "2026-12-01,$1,5.00,\n2026-12-01,$2,5.00,\n2026-12-01,退汇 已销户 $1,,5.00\n2026-12-01,我要销户 $2,,5.00\n"})
	causes := map[string]string{}
	for e, err := range b.client.Events(t.Context(), client.EventFilter{Types: []string{"PayoutReturned"}}) {
		returned, _ := must(domain.Decode(e.Type, e.Version, must(e.Data, err))).(domain.PayoutReturned)
		causes[returned.Payout] = returned.Code + " " + string(returned.Cause)
	}
	if causes[b.names[1]] != "account_closed payee" || causes[b.names[3]] != " " {
		t.Errorf("%q", causes)
	}
}

func TestFileThatWasImportedWithoutCausesIsARepetition(t *testing.T) {
	t.Parallel()
	b := openBooks(t, 1)
	b.pay("m1")
	u := &upload{text: sides + "2026-12-01,$1,5.00,\n2026-12-01,退汇 已销户 $1,,5.00\n"}
	b.open(u)
	asIn070 := func(parts []statementfile.Part) error {
		parts[0].Lines[1].Code = ""
		return nil
	}
	must(statementfile.Import(t.Context(), &statementfile.Session{Client: b.client}, &u.Statement, statementfile.Options{Accepted: asIn070}))
	b.expect(&upload{text: u.text}, "m1 $1 AGREES again; m1 $1 RESOLVED RETURNED again")
}
