package orderno

import (
	"strings"
	"testing"
)

func TestRead(t *testing.T) {
	t.Parallel()
	longest := strings.Repeat("7", 128)
	for text, want := range map[string]string{
		"#1001": "#1001", "A/1 b": "A/1 b", "订单\u30001": "订单\u30001", longest: longest, "...": "...",
		"A\u200b1": "A1", "\ufeffA1\u202c ": "A1", "A\u00ad1": "A1",
		"": "", " ": "", "\u200b": "", ".": "", ".\u200b.": "", "A\t1": "", "A\u00851": "", "A\xff": "", "A\ufffd": "", longest + "7": "",
	} {
		if got, err := Read(text); got != want || (err != nil) != (want == "") {
			t.Errorf("%+q gives %+q, %v", text, got, err)
		}
	}
}
