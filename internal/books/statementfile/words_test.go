package statementfile

import (
	"fmt"
	"maps"
	"slices"
	"testing"
	"time"
)

// Whatever word a bank has for money that came back, the same rows give the same lines.
func TestWordsForMoneyThatCameBack(t *testing.T) {
	t.Parallel()
	const debit, credit = "12.30,", ",12.30"
	onlyBanks := map[string]bool{"退汇": true, "已退汇": true, "已退匯": true, "已退票": true, "RTN": true, "undeliverable": true, "已冲正": true, "已沖正": true}
	ofTheRowItself := map[string]bool{"已冲正": true, "已沖正": true, "Reversed": true, "Refunded": true, "Rejected": true}
	all := slices.AppendSeq([]string{"已退回", "已退还", "已退還", "已全额退款", "returned", "Retoure", "Reversed", "Refunded", "Rejected"}, maps.Keys(onlyBanks))
	for _, word := range all {
		for _, column := range []string{"status", "kind", "merchant"} { // the last stands for any remark
			read := func(sides ...string) (lines []string) {
				text := "reference,out,in," + column + "\n"
				for _, side := range sides {
					text += "$P," + side + "," + word + "\n"
				}
				b := &Statement{File: mapped(t, text)}
				check(t, text, b.Read(), nil)
				for _, r := range b.Rows {
					l := r.Parse("CNY", time.UTC)
					lines = append(lines, fmt.Sprint(l.Outcome, ":", l.Confirmed))
				}
				return lines
			}
			pair := []string{"paid:false", fmt.Sprint("returned:", onlyBanks[word] || column == "status")}
			loneDebit, loneCredit := pair[:1], pair[1:]
			if column == "status" {
				loneDebit = nil
			}
			if column == "status" && ofTheRowItself[word] {
				loneCredit = nil
			}
			check(t, word+" as "+column, [][]string{read(debit), read(credit), read(debit, credit)}, [][]string{loneDebit, loneCredit, pair})
		}
	}
}
