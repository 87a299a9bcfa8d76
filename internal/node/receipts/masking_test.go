package receipts

import (
	"strings"
	"testing"

	"github.com/amends-ledger/amends/internal/books/statementfile"
	"github.com/amends-ledger/amends/rails"
)

func TestMaskLines(t *testing.T) {
	const payout = "P2V7K9M4X1QRT8WY6ZJ3N"
	payee := rails.Account{Kind: rails.KindBank, ID: "6222026543210987650", Name: "周示例"}
	for _, c := range []struct{ column, value, hidden string }{
		{"对方账号", payee.ID, payee.ID},
		{"对方户名", "王别人", "王别人"},
		{"Beneficiary", "Ann Other", "Ann Other"},
		{"Who", "Ann Other", "Ann Other"},
		{"摘要", "赔付 周示例", payee.Name},
		{"Other", "6222027777000033334", "6222027777000033334"},
		{"Reference", "to " + payee.ID, payee.ID},
		{"摘要", "赔付 " + payout, ""},
		{"交易日期", "2026-03-02", ""},
		{"借方发生额", "8.00", ""},
		{"交易流水号", "20260302110070001506", ""},
	} {
		lines := []statementfile.ExcerptLine{{Cells: []statementfile.ExcerptCell{{Column: c.column, Value: c.value}}}}
		maskLines(lines, payee, payout)
		if got := lines[0].Cells[0].Value; c.hidden == "" && got != c.value || c.hidden != "" && strings.Contains(got, c.hidden) {
			t.Errorf("%s: %q becomes %q", c.column, c.value, got)
		}
	}
}
