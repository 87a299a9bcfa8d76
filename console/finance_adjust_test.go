package console

import (
	"regexp"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/apitest"
	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
)

// overpaid has an accountant who uploaded a statement with 41.10 for a payout of 14.10, a fee and
// an unknown debit.
func overpaid(t *testing.T) (*site, *browser, types.Reconciliation) {
	s := newSite(t)
	no := s.pay("o1", "14.10")
	b, m := s.upToDate(apitest.Finance), s.As(apitest.Finance).Merchant("m1")
	if _, err := m.Reconciliation(t.Context()); err != nil { // waits for the wallet view
		t.Fatal(err)
	}
	paid, err := m.WalletEntriesPage(t.Context(), client.EntryFilter{PayoutNo: no}, client.Page{})
	if err != nil {
		t.Fatal(err)
	}
	file := strings.ReplaceAll("交易日期,摘要,借方发生额,贷方发生额,余额\nD,赔付 #,41.10,,958.90\nD,手续费,0.50,,958.40\nD,取现,8.00,,950.40\n", "D", paid.Entries[0].Day)
	b.pressOn(b.upload("/upload/statement", "bank.csv", []byte(strings.Replace(file, "#", no, 1)), "rail", "sandbox"), "import")
	state, err := m.Reconciliation(t.Context())
	if err != nil || len(state.Breaks) != 1 {
		t.Fatalf("%+v, %v", state.Breaks, err)
	}
	return s, b, state
}

func TestSettleAndReconcile(t *testing.T) {
	t.Parallel()
	s, b, _ := overpaid(t)
	path := financePath("2099-12-31")
	shows := func(page shown, want string) {
		t.Helper()
		got := wordsAt(t, page, "closing")
		if amounts := regexp.MustCompile(`\d+\.\d\d`).FindAllString(got, -1); strings.Join(amounts[4:], " ") != want {
			t.Errorf("want %s in %q", want, got)
		}
	}
	first, second := b.get(path), b.get(path)
	shows(first, "985.90 27.00 0.50 8.00 950.40 950.40 8.00")
	first.has(t, english("finance.bank.differs"))
	b.confirmed(b.pressOn(first, "settle"))
	b.confirmed(b.pressOn(second, "settle", "category", "loss")) // in another tab
	b.confirmed(b.pressOn(b.get(path), "adjust", "category", "fee", "amount", "0.50", "reference", "fees"))
	page := b.confirmed(b.pressOn(b.get(path), "adjust", "category", "loss", "amount", "8", "reference", "cash"))
	shows(page, "950.40 0.00 950.40 950.40")
	page.has(t, english("finance.bank.agrees"), english("finance.breaks.none"))
	s.as("finance:m1:fay").get(path).has(t, english("finance.bank.who"))
}

func TestDebitUnderABreakIsALoss(t *testing.T) {
	t.Parallel()
	s, _, state := overpaid(t)
	m, id := s.As(apitest.Platform).Merchant("m1"), state.Breaks[0].Break
	if _, err := m.CloseBreak(t.Context(), id, types.BreakClose{Resolution: "written_off"}); err != nil {
		t.Fatal(err)
	}
	debit, err := m.Debit(t.Context(), types.Movement{Money: apitest.CNY("27.00"), Reference: id})
	if err != nil {
		t.Fatal(err)
	}
	got, err := m.WalletEntriesPage(t.Context(), client.EntryFilter{Categories: []string{"loss"}}, client.Page{}, client.MinPosition(debit.Position))
	if err != nil || len(got.Entries) != 1 || got.Entries[0].PayoutNo != state.Breaks[0].PayoutNo {
		t.Errorf("%+v, %v", got.Entries, err)
	}
}

func TestFirstExportButtonIsAWorkbook(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	s.pay("o1", "14.10")
	b := s.upToDate(apitest.Owner)
	for _, path := range []string{"/records", "/wallet", "/report", "/finance"} {
		if _, rest, _ := strings.Cut(b.get(Root+path).html, `<button name="format" value="`); !strings.HasPrefix(rest, "xlsx") {
			t.Errorf("%s: %.10q", path, rest)
		}
	}
}
