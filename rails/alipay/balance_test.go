package alipay

import (
	"fmt"
	"testing"
)

func TestBalances(t *testing.T) {
	f, r := connect(t)
	if got, err := r.Balances(t.Context()); err != nil || fmt.Sprint(got) != "[CNY 99.50]" {
		t.Errorf("got %v, %v; want the available amount", got, err)
	}
	refusal, _ := refuse("40006", "isv.insufficient-isv-permissions")
	for _, response := range []string{refusal, `{"code":"10000","msg":"Success"}`} {
		f.Answer = func(string) (string, bool) { return response, true }
		if got, err := r.Balances(t.Context()); err == nil {
			t.Errorf("%s: got %v, want an error", response, got)
		}
	}
}
