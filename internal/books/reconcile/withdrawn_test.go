package reconcile

import (
	"slices"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/dev/test/ledgertest"
)

func TestStatementIsWithdrawnWithAllItsFiles(t *testing.T) {
	for _, withdrawn := range [][]bool{{true}, {false}, {true, true}, {true, false}, {false, true}} {
		files := make([]types.StatementFile, len(withdrawn))
		for i := range files {
			files[i].Rail, files[i].Statements, files[i].Withdrawn = "bank", []string{"S"}, withdrawn[i]
		}
		if got := withdrawnStatements(files)[statementKey{"bank", "S"}]; got == slices.Contains(withdrawn, false) {
			t.Errorf("files withdrawn %v: got %t", withdrawn, got)
		}
	}
}

func TestPaymentAfterAnImportIsNotItsOutcome(t *testing.T) {
	t.Parallel()
	s := openShop(t)
	sent := bankRow{5, s.submit(bankRow{5, "bank", -5_00}), -5_00}
	file := s.upload("bank", 500_00, sent, sent.back(6))
	s.give(domain.Actor{Role: domain.RoleProcessor}, march(45), domain.RecordPaid{Payout: s.submit(bankRow{45, "bank", -6_00})})
	s.give(ledgertest.Platform, march(45), domain.CreditWallet{Money: cny(1_00), Reference: "t2"})
	outcomes := func(want ...string) {
		t.Helper()
		q := endOfMarch
		q.decided.withdrawn = map[string]bool{file: true}
		entries, err := s.books.withdrawnOutcomes(s.ctx, s.files, q)
		s.must(err)
		var got []string
		for _, e := range entries {
			got = append(got, e.Category+" "+cny(e.Amount).Amount())
		}
		if !slices.Equal(got, want) {
			t.Errorf("got %q, want %q", got, want)
		}
	}
	outcomes("paid 5.00", "returned 5.00")
	s.must(s.decide("withdraw", file))
	outcomes("paid 5.00")
}

func TestImportWithoutOutcomesHasNoEntries(t *testing.T) {
	t.Parallel()
	s := openShop(t)
	_, err := s.books.Import(s.ctx, marchStatement())
	s.must(err)
	imports, err := s.books.importsOf(s.ctx, map[statementKey]bool{{"bank", "S"}: true})
	if err != nil || len(imports) != 1 {
		t.Fatalf("%v, %v", imports, err)
	}
	if entries, err := s.books.entriesOfImport(s.ctx, imports[0], "CNY"); err != nil || len(entries) > 0 {
		t.Errorf("%v, %v", entries, err)
	}
}

func TestServerWithoutFilesComparesNothing(t *testing.T) {
	t.Parallel()
	s := openShop(t)
	s.files = Originals{}
	s.shows("0.00 = 0.00; 0 open")
}

func TestWrongFilesExplanationHidesNoDoubleDebit(t *testing.T) {
	t.Parallel()
	for _, withdraw := range []bool{true, false} {
		for _, day := range []int{6, 10} {
			s := openShop(t, bankRow{6, "bank", -10_00})
			wrong := s.upload("bank", 500_00, bankRow{day, "报销" + stranger, -10_00})
			s.must(s.decide("explain", s.open(-10_00)...))
			if withdraw {
				s.must(s.decide("withdraw", wrong))
			}
			s.upload("bank", 500_00, bankRow{6, "补偿", -10_00}, bankRow{10, "补偿", -10_00})
			s.must(s.accept(finance, s.suggestions()))
			s.lists("possible_payout 1 select")
		}
	}
}

func TestExplanationOutlivesItsFile(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		text  string
		minor int64
		open  int
	}{
		"the same file":                 {"往来", -10_00, 0},
		"no payout's amount":            {"转账", -11_00, 0},
		"a sale":                        {"货款", 10_00, 0},
		"a debit that may be a payout":  {"转账", -10_00, 1},
		"a credit that may be a return": {"转账", 10_00, 1},
	} {
		s := openShop(t, bankRow{6, "bank", -10_00})
		file := s.upload("bank", 500_00, s.paid[0], bankRow{9, "往来", c.minor})
		s.must(s.decide("explain", s.open(c.minor)...))
		s.must(s.decide("withdraw", file))
		s.upload("bank", 500_00, s.paid[0], bankRow{9, c.text, c.minor})
		if got := s.bank().OpenItems; got != c.open {
			t.Errorf("%s: %d open items, want %d", name, got, c.open)
		}
	}
}

func TestExplanationStaysWithItsCounterparty(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		explained, uploaded string
		open                int
	}{
		"the same file":                 {stranger, stranger, 0},
		"stored without counterparties": {"", stranger, 0},
		"a second debit to the payee":   {stranger, lin, 1},
	} {
		s := openShop(t, bankRow{6, "bank" + lin, -10_00})
		file := s.upload("bank", 500_00, s.paid[0], bankRow{9, "转账" + c.explained, -10_00})
		s.must(s.decide("explain", s.open(-10_00)...))
		s.must(s.decide("withdraw", file))
		s.upload("bank", 500_00, s.paid[0], bankRow{9, "转账" + c.uploaded, -10_00})
		if got := s.bank().OpenItems; got != c.open {
			t.Errorf("%s: %d open items, want %d", name, got, c.open)
		}
	}
}

func TestWrongFilesBookingHidesNoDoubleDebit(t *testing.T) {
	t.Parallel()
	for text, reconciled := range map[string]bool{"收费 年费": true, "补偿" + lin: false} {
		s := openShop(t, bankRow{6, "bank" + lin, -10_00})
		file := s.upload("bank", 500_00, s.paid[0], bankRow{9, "收费", -10_00})
		s.must(s.book(domain.AdjustFee, 10_00, "f1", s.open(-10_00)...))
		s.must(s.decide("withdraw", file))
		s.upload("bank", 500_00, s.paid[0], bankRow{9, text, -10_00})
		if all := s.suggestions(); len(all.IDs) > 0 {
			s.must(s.accept(finance, all))
		}
		if got := s.bank().Reconciled; got != reconciled {
			t.Errorf("%s: reconciled is %t", text, got)
		}
	}
}
