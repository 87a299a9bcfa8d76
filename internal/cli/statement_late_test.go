//go:build long

package cli

import (
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/problem"
)

// homeWithBank is a shop whose bank pays at once, and has no statement unless hasFailed says that
// the request for that day fails.
func homeWithBank(t *testing.T, hasFailed func(day string) bool) datadir.Home {
	t.Helper()
	mux := http.NewServeMux()
	mux.HandleFunc("POST /payments", func(w http.ResponseWriter, r *http.Request) {
		var order struct{ Reference, Amount, Currency string }
		if err := json.NewDecoder(r.Body).Decode(&order); err != nil {
			t.Error(err)
		}
		fmt.Fprintf(w, `{"reference":%q,"amount":%q,"currency":%q,"state":"paid","id":"b1"}`, order.Reference, order.Amount, order.Currency)
	})
	mux.HandleFunc("GET /statements/{day}", func(w http.ResponseWriter, r *http.Request) {
		if hasFailed(r.PathValue("day")) {
			http.Error(w, `{"code":"archive_down"}`, http.StatusInternalServerError)
			return
		}
		http.Error(w, `{"code":"no_statement"}`, http.StatusNotFound)
	})
	bank := httptest.NewServer(mux)
	t.Cleanup(bank.Close)
	home, token := shopHome(t), filepath.Join(t.TempDir(), "token")
	if err := os.WriteFile(token, []byte("0123456789abcdef"), 0o600); err != nil {
		t.Fatal(err)
	}
	must(t, problem.ExitOK, "rails", "add", "http", "--keep-top-ups", "--set", "address="+bank.URL, "--set", "token=file:"+token, "--home", string(home))
	return home
}

func (s *running) importStatement(day time.Time, lines string) {
	s.t.Helper()
	file := filepath.Join(s.t.TempDir(), "statement.csv")
	if err := os.WriteFile(file, []byte("reference,outcome,amount\n"+lines), 0o600); err != nil {
		s.t.Fatal(err)
	}
	s.verb(problem.ExitOK, "statement", "import", file, "--rail", "http", "--from", day.Format(time.RFC3339), "--to", day.AddDate(0, 0, 1).Format(time.RFC3339))
}

// daysOf returns the UTC days of a payout's first and last event.
func (s *running) daysOf(payout string) (first, last time.Time) {
	s.t.Helper()
	var history struct{ Events []types.Event }
	if _, body := s.ask("agent", "GET", shopPayouts+"/"+payout+"/events", "", ""); json.Unmarshal(body, &history) != nil || len(history.Events) == 0 {
		s.t.Fatalf("the history is %s", body)
	}
	day := func(e types.Event) time.Time { return e.EffectiveAt.UTC().Truncate(24 * time.Hour) }
	return day(history.Events[0]), day(history.Events[len(history.Events)-1])
}

// A day that fails holds back no later one, and doctor reports it until it is imported by hand.
func TestMissingStatementIsVisible(t *testing.T) {
	if testing.Short() {
		t.Skip("long: several processes")
	}
	t.Parallel()
	broken := time.Now().UTC().Truncate(24*time.Hour).AddDate(0, 0, -4)
	date := func(later int) string { return broken.AddDate(0, 0, later).Format(time.DateOnly) }
	var wentOn atomic.Bool
	home := homeWithBank(t, func(day string) bool {
		wentOn.CompareAndSwap(false, day == date(1))
		return day == date(0)
	})
	if err := os.WriteFile(filepath.Join(home.Cursors(), "statements-http"), []byte(date(-1)), 0o600); err != nil {
		t.Fatal(err)
	}
	reported := func() bool {
		_, out, _ := amends(t, 0, "doctor", "-o", "csv", "--home", string(home))
		return strings.Contains(string(out), "statements,false,") && strings.Contains(string(out), date(0)) && strings.Contains(string(out), "archive_down")
	}
	s := serveHome(t, home)
	s.until("the next day is fetched", wentOn.Load)
	if !reported() {
		t.Error("doctor does not report the missing day while the service runs")
	}
	s.stop(syscall.SIGTERM)
	if !reported() {
		t.Error("doctor does not report the missing day while the service is stopped")
	}
	s.importStatement(broken, "P0123456789ABCDEFGHJK,paid,1.00\n")
	s = serveHome(t, home)
	s.until("the retry finds the day imported", func() bool { return !reported() })
}

// "No statement" for a day on which the ledger paid means late, unless another statement has the payout.
func TestNoStatementOnDayOfPayment(t *testing.T) {
	if testing.Short() {
		t.Skip("long: several processes")
	}
	t.Parallel()
	s := serveHome(t, homeWithBank(t, func(string) bool { return false }))
	_, body := s.ask("owner", "POST", shopPayouts, "paid", strings.Replace(payoutBody(1, "12.30"), "{", `{"payee":"bank:6222021234567890123",`, 1))
	var receipt types.PayoutReceipt
	if err := json.Unmarshal(body, &receipt); err != nil || receipt.PayoutNo == "" {
		t.Fatalf("%v: %s", err, body)
	}
	s.verb(problem.ExitOK, "confirm", receipt.PayoutNo, s.code(receipt.PayoutNo))
	s.paid(receipt.PayoutNo)
	_, day := s.daysOf(receipt.PayoutNo)
	fetch := []string{"statement", "fetch", "--rail", "http", "--day", day.Format(time.DateOnly)}
	if said := s.verb(problem.ExitUnavailable, fetch...); !strings.Contains(said, "NO_STATEMENT") {
		t.Errorf("it says %s", said)
	}
	s.importStatement(day.AddDate(0, 0, -1), receipt.PayoutNo+",paid,12.30\n") // the bank booked it before midnight
	s.verb(problem.ExitOK, fetch...)
}
