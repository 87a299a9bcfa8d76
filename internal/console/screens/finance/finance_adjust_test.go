package finance

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
)

const shopAccountant = "finance:m1:fay"

// overpaid has a shop's own accountant, who uploaded a statement with 41.10 for a payout of 14.10, a fee and
// an unknown debit.
func overpaid(t *testing.T) (*consoletest.Site, *consoletest.Browser, types.Reconciliation) {
	s := consoletest.NewSite(t)
	s.AddLogins("wang", "wang")
	no := s.Pay("o1", "14.10")
	b, m := s.UpToDate(shopAccountant), s.As(apitest.Finance).Merchant("m1")
	if _, err := m.Reconciliation(t.Context()); err != nil { // waits for the wallet view
		t.Fatal(err)
	}
	paid, err := m.WalletEntriesPage(t.Context(), client.EntryFilter{PayoutNo: no}, client.Page{})
	if err != nil {
		t.Fatal(err)
	}
	file := strings.ReplaceAll("交易日期,摘要,借方发生额,贷方发生额,余额\nD,赔付 #,41.10,,958.90\nD,手续费,0.50,,958.40\nD,取现,8.00,,950.40\n", "D", paid.Entries[0].Day)
	b.PressOn(b.Upload("/upload/statement", "bank.csv", []byte(strings.Replace(file, "#", no, 1)), "rail", "sandbox"), "import")
	state, err := m.Reconciliation(t.Context())
	if err != nil || len(state.Breaks) != 1 {
		t.Fatalf("%+v, %v", state.Breaks, err)
	}
	return s, b, state
}

func TestSettleAndReconcile(t *testing.T) {
	t.Parallel()
	_, b, state := overpaid(t)
	path := parts.FinancePath("2099-12-31")
	// ids are the values of the boxes whose titles or bank's sides contain a text.
	ids := func(texts ...string) (all string) {
		for _, box := range regexp.MustCompile(`(?s)name="item" value="(\w+)">(.*?)</td>`).FindAllStringSubmatch(b.Get(path).HTML, -1) {
			if slices.ContainsFunc(texts, func(text string) bool { return strings.Contains(box[2], text) }) {
				all += " " + box[1]
			}
		}
		return all
	}
	first, second, fee := b.Get(path), b.Get(path), ids("手续费")
	if first.Has(t, consoletest.English("finance.bank.differs")); strings.Contains(first.HTML, `value="surplus"`) {
		t.Error("finance is offered a surplus, which it may not book")
	}
	b.Confirmed(b.PressOn(first, "settle"))
	b.Confirmed(b.PressOn(second, "settle", "category", "loss")) // in another tab
	b.Confirmed(b.PressOn(first, "book", "item", fee))
	b.PressOn(second, "book", "item", fee, "book_as", "loss").Has(t, consoletest.English("problem.ITEM_NOT_OPEN"))
	b.PressOn(b.Get(path), "pair", "item", ids("取现")).Has(t, consoletest.English("problem.ITEMS_UNBALANCED"))
	b.PressOn(b.Get(path), "pair", "item", ids(consoletest.English("finance.item.opening_balance"), consoletest.English("finance.item.outstanding_top_up")))
	page := b.PressOn(b.Get(path), "explain", "item", ids("取现"), "why", "petty cash")
	page.Has(t, consoletest.English("finance.bank.agrees"), "petty cash")
	newest := func(name string) string {
		return regexp.MustCompile(`name="` + name + `" value="(\w+)"`).FindStringSubmatch(page.HTML)[1]
	}
	b.PressOn(page, "undo", "undo", newest("undo")).Has(t, consoletest.English("finance.bank.differs"))
	b.Confirmed(b.PressOn(b.Get(path), "adjust", "category", "loss", "amount", "8", "reference", "cash"))
	page = b.PressOn(b.Get(path), "accept", "item", ids("取现"))
	if got := regexp.MustCompile(`\d+\.\d\d`).FindAllString(consoletest.WordsAt(t, page, "closing")+" "+consoletest.WordsAt(t, page, "uploading"), -1); strings.Join(got[2:6], " ") != "950.40 0.00 950.40 950.40" {
		t.Errorf("the reconciliation has %v", got)
	}
	page.Has(t, consoletest.English("finance.bank.agrees"), consoletest.English("finance.breaks.none"))
	b.Confirmed(b.PressOn(page, "close", "day", state.Today)).Has(t, `id="closed-days"`)
	b.PressOn(page, "withdraw", "withdraw", newest("withdraw"), "withdraw_why", "another account").Has(t, consoletest.English("finance.bank.none"))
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
	s := consoletest.NewSite(t)
	s.Pay("o1", "14.10")
	b := s.UpToDate(apitest.Owner)
	for _, path := range []string{"/records", "/wallet", "/report", "/finance"} {
		if _, rest, _ := strings.Cut(b.Get(shell.Root+path).HTML, `<button name="format" value="`); !strings.HasPrefix(rest, "xlsx") {
			t.Errorf("%s: %.10q", path, rest)
		}
	}
}
