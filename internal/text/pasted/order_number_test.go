package pasted

import (
	"slices"
	"testing"
)

func TestOrderNumbers(t *testing.T) {
	for _, want := range [][]string{ // the text, then its other spellings
		{"1001"},
		{"w9001", "W9001"},
		{"#1001", "1001"},
		{"-1001"},
		{"TMALL:1001"},
		{"ORDER-1"},
		{"。"},
		{"\u200b１００１", "1001"},
		{"订单编号：２３１２ １１００４２。", "订单编号:2312 110042。", "2312110042"},
		{"快递单号SF01", "SF01"},
		{`Order no. "A 1".`, "A1"},
	} {
		if got := OrderNumbers(want[0]); !slices.Equal(got, want) {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
