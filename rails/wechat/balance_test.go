package wechat

import (
	"fmt"
	"net/http"
	"strings"
	"testing"
)

func TestBalances(t *testing.T) {
	f, r := connect(t, false)
	for response, want := range map[string]string{
		`{"available_amount":14740,"pending_amount":500}`: "[CNY 147.40]",
		`{"available_amount":0}`:                          "[CNY 0.00]",
		`{}`:                                              "[]",
		``:                                                "[]",
	} {
		f.Mu.Lock()
		f.Balance = response
		f.Mu.Unlock()
		if got, err := r.Balances(t.Context()); fmt.Sprint(got) != want || (err != nil) != (want == "[]") {
			t.Errorf("%q: got %v, %v; want %s", response, got, err, want)
		}
	}
}

func TestBalanceWithoutPermissionBlamesNoSetting(t *testing.T) {
	f, r := connect(t, false)
	for code, harmless := range map[string]bool{"NO_AUTH": true, "USER_ERROR": false} {
		f.Answer = func(*http.Request) (int, string, bool) { return refuse(403, code, "") }
		if _, err := r.Balances(t.Context()); err == nil || strings.Contains(err.Error(), "payouts do not need it") != harmless {
			t.Errorf("%s: %v", code, err)
		}
	}
}
