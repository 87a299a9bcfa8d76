package main

import (
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"strings"
	"testing"
	"testing/synctest"
	"time"
)

func TestReturn(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) { // the clock starts on 2000-01-01
		file := filepath.Join(t.TempDir(), "bank.jsonl")
		var told []string
		b := &bank{token: "t0ken", tell: func(p payment) { told = append(told, p.Reference+" "+p.State+" "+p.Code) }}
		open := func() {
			book, err := openBook(file, "CNY", 100_00)
			if err != nil {
				t.Fatal(err)
			}
			t.Cleanup(func() { book.Close() })
			b.book = book
		}
		token := b.token
		call := func(want int, method, path, key, body string) string {
			t.Helper()
			r, w := httptest.NewRequest(method, path, strings.NewReader(body)), httptest.NewRecorder()
			r.Header = http.Header{"Authorization": {"Bearer " + token}, "Idempotency-Key": {key}}
			if b.handler().ServeHTTP(w, r); w.Code != want {
				t.Fatalf("%s %s: status %d, want %d: %s", method, path, w.Code, want, w.Body)
			}
			return w.Body.String()
		}
		pay := func(want int, reference, account string) string {
			t.Helper()
			return call(want, "POST", "/payments", reference, `{"reference":"`+reference+`","amount":"12.30","currency":"CNY","payee":{"kind":"bank","account":"`+account+`"}}`)
		}
		open()
		pay(http.StatusCreated, "PAID", "6222")
		pay(http.StatusCreated, "FAILED", "0012")
		pay(http.StatusCreated, "PENDING", "9912")
		firstDay := call(http.StatusOK, "GET", "/statements/2000-01-01", "", "")

		time.Sleep(24 * time.Hour)
		call(http.StatusNotFound, "POST", "/payments/UNKNOWN/return", "", "")
		call(http.StatusConflict, "POST", "/payments/FAILED/return", "", "")
		call(http.StatusConflict, "POST", "/payments/PENDING/return", "", "")
		token = "another"
		call(http.StatusUnauthorized, "POST", "/payments/PAID/return", "", "")
		token = b.token
		returned := call(http.StatusOK, "POST", "/payments/PAID/return", "", "")

		time.Sleep(24 * time.Hour)
		open() // a restart
		for what, got := range map[string]string{
			"a second return":  call(http.StatusOK, "POST", "/payments/PAID/return", "", ""),
			"a query":          call(http.StatusOK, "GET", "/payments/PAID", "", ""),
			"a repeated order": pay(http.StatusOK, "PAID", "6222"),
		} {
			if got != returned {
				t.Errorf("%s gets %s, want %s", what, got, returned)
			}
		}
		if len(told) != 1 || told[0] != "PAID returned account_closed" {
			t.Errorf("the callbacks are %q", told)
		}
		if got := b.book.available(); got != 87_70 {
			t.Errorf("the balance is %s, want 87.70: only the pending payment takes money", text(got))
		}
		if got := call(http.StatusOK, "GET", "/statements/2000-01-01", "", ""); got != firstDay {
			t.Errorf("the payment's day has changed from\n%sto\n%s", firstDay, got)
		}
		const want = "reference,outcome,amount,currency,rail_id,code,settled_at\nPAID,returned,12.30,CNY,EXB0000000001,account_closed,2000-01-02T00:00:00Z\n"
		if got := call(http.StatusOK, "GET", "/statements/2000-01-02", "", ""); got != want {
			t.Errorf("the return's day is\n%swant\n%s", got, want)
		}
	})
}
