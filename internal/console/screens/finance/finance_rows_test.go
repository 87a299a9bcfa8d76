package finance

import (
	"slices"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/console/display"
)

func TestStatementPartsAreOneRow(t *testing.T) {
	of := func(id string, n int) types.Statement {
		return types.Statement{Statement: id, Lines: n, Breaks: n, Paid: display.Minor(int64(n)*150, "CNY"), Returned: display.Minor(int64(n), "CNY")}
	}
	got := joinStatementParts([]types.Statement{of("b/2", 1), of("a/3", 0), of("a/2", 2), of("a/1", 3), of("c/1", 1)})
	if want := []types.Statement{of("b/2", 1), of("a", 5), of("c/1", 1)}; !slices.Equal(got, want) {
		t.Fatalf("got %v, want %v", got, want)
	}
	var file types.StatementFile
	file.Name, file.Statements = "march.csv", []string{"a"}
	view := financeView{Statements: []statementRow{{Statement: got[0]}, {Statement: got[1]}}}
	view.nameFiles([]types.StatementFile{file})
	if view.Statements[0].File != "" || view.Statements[1].File != file.Name {
		t.Errorf("wrong file names: %+v", view.Statements)
	}
}

func TestDifferenceAdvice(t *testing.T) {
	for want, d := range map[string]types.Difference{
		"assign":                   {Kind: "possible_return", Step: "assign"},
		"assign.repayment":         {Kind: "possible_return", Step: "assign", Category: "repayment"},
		"select":                   {Kind: "possible_entry", Step: "select"},
		"select.booked":            {Kind: "payout_fee", Step: "select", Category: "fee"},
		"upload.outstanding_entry": {Kind: "outstanding_entry", Step: "upload"},
	} {
		if got := differenceAdviceKey(d); got != "finance.step."+want || !display.HasText(got) {
			t.Errorf("got %s, want %s", got, want)
		}
	}
}
