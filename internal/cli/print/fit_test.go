package print

import (
	"fmt"
	"testing"
)

func TestFitKeepsMainColumns(t *testing.T) {
	columns := []column{{Key: "id"}, {Key: "state"}, {Key: "amount"}, {Key: "note"}, {Key: "net", Main: true}}
	rows := [][]string{{"12345678", "等待审批", "12345.78", "12345678", "12345.78"}} // ten cells each, with the gap
	for width, want := range map[int]string{
		0:  "[[0 1 2 3 4]] []",
		50: "[[0 1 2 3 4]] []",
		49: "[[0 1 2 4]] [3]",
		30: "[[0 2 4]] [1 3]",
		29: "[[0 2] [0 4]] [1 3]",
		1:  "[[0 2] [0 4]] [1 3]",
	} {
		if got := fmt.Sprint(fit(columns, rows, width)); got != want {
			t.Errorf("width %d: tables and hidden columns are %s, want %s", width, got, want)
		}
	}
}
