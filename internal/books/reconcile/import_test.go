package reconcile

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/dev/test/ledgertest"
	"github.com/amends-ledger/amends/internal/workflow"
	"github.com/amends-ledger/amends/ledger"
)

func marchStatement(lines ...domain.StatementLine) Import {
	return Import{
		Request:   ledger.Request{Merchant: "m1", Key: "march", Actor: finance},
		Statement: domain.ImportStatement{Statement: "S", Rail: "bank", From: march(0), To: march(32), Lines: lines},
	}
}

func TestImportExpectsThePayoutsOfItsRail(t *testing.T) {
	t.Parallel()
	s := openShop(t, bankRow{2, "bank", -5_00}, bankRow{3, "wechat", -6_00})
	in := marchStatement()
	expects := func(in Import, want int) {
		t.Helper()
		receipts, err := s.books.Import(s.ctx, in)
		s.must(err)
		if got := receipts[0].Events[0].(domain.StatementImported).Expected; got != want {
			t.Errorf("%d payouts are expected, want %d", got, want)
		}
	}
	dry := in
	dry.DryRun = true
	expects(dry, 1)
	dry.Expected = &[]string{}
	expects(dry, 0)
	s.has(489_00)
	expects(in, 1)
	s.has(489_00, domain.BreakMissingThere)
	in.Request.Actor, in.Request.Key = ledgertest.Owner, "owner"
	for _, in.DryRun = range []bool{false, true} {
		if _, err := s.books.Import(s.ctx, in); !errors.As(err, new(*workflow.Refused)) {
			t.Errorf("the owner's import: %v", err)
		}
	}
}

func TestLongStatementIsImportedAndWithdrawnInParts(t *testing.T) {
	t.Parallel()
	s := openShop(t)
	var rows []bankRow
	for n := range domain.MaxStatementLines + 1 {
		rows = append(rows, bankRow{2, fmt.Sprintf("P%020d", n), -1})
	}
	file := s.upload("bank", 500_00, rows...)
	if m := s.State("m1"); len(m.Statements) != 2 || len(m.Breaks) != len(rows) {
		t.Errorf("%d parts with %d breaks", len(m.Statements), len(m.Breaks))
	}
	s.must(s.decide("withdraw", file))
	s.has(500_00)
}

func TestRetryExpectsThePayoutsOfItsFirstTry(t *testing.T) {
	t.Parallel()
	s := openShop(t, bankRow{2, "bank", -5_00})
	in := marchStatement()
	in.Statement.To = march(60)
	_, err := s.books.Import(s.ctx, in)
	s.must(err)
	s.give(domain.Actor{Role: domain.RoleProcessor}, march(45), domain.RecordPaid{Payout: s.submit(bankRow{45, "bank", -6_00})})
	if parts, err := s.books.split(s.ctx, &in); err != nil || len(parts[0].Expected) != 1 {
		t.Errorf("%+v, %v", parts, err)
	}
}

func TestLongStatementIsImportedWholeOrNotAtAll(t *testing.T) {
	t.Parallel()
	s := openShop(t)
	unknown := func(n int) Import {
		lines := make([]domain.StatementLine, n)
		for i := range lines {
			lines[i] = domain.StatementLine{Reference: fmt.Sprint("X", i), Money: cny(1), Outcome: domain.LinePaid}
		}
		return marchStatement(lines...)
	}
	taken := marchStatement()
	taken.Request.Key, taken.Statement.Statement = "other", "T/2"
	_, err := s.books.Import(s.ctx, taken)
	s.must(err)

	lateMistake, lateRefusal := unknown(301), unknown(301)
	lateMistake.Statement.Lines[300].SettledAt = march(40)
	lateRefusal.Request.Key, lateRefusal.Statement.Statement = "refused", "T"
	for want, in := range map[string]Import{"open breaks": unknown(domain.MaxOpenBreaks + 1), "settled_at": lateMistake, "refused": lateRefusal} {
		for _, in.DryRun = range []bool{true, false} {
			_, err := s.books.Import(s.ctx, in)
			if open := len(s.State("m1").Breaks); !strings.Contains(fmt.Sprint(err), want) || open > 0 {
				t.Fatalf("%s, dry run %t: %d breaks, %v", want, in.DryRun, open, err)
			}
		}
	}
	recorded, err := s.Ledger.Lookup(s.ctx, domain.MerchantStream("m1"), "refused/2")
	if err != nil || recorded.Refusal() == nil {
		t.Errorf("the log lacks the refusal: %v", err)
	}
}
