package main

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"testing"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/network/failedcall/failedcalltest"
	"github.com/amends-ledger/amends/rails"
	client "github.com/amends-ledger/amends/rails/bank"
	"github.com/amends-ledger/amends/rails/railtest"
)

// example is the bank as it runs, on a book of its own, and the rail to it.
type example struct {
	*client.Bank
	book string
	stop func()
}

func start(t *testing.T, name string) *example {
	book, err := openBook(name, "CNY", 1_000_000_00)
	if err != nil {
		t.Fatal(err)
	}
	server := httptest.NewServer((&bank{token: "t0ken", book: book}).handler())
	rail, err := client.New(client.Options{Address: server.URL, Token: "t0ken", Client: railtest.Client(t, server.URL)})
	if err != nil {
		t.Fatal(err)
	}
	e := &example{rail, name, func() { server.Close(); book.Close() }}
	t.Cleanup(e.stop)
	return e
}

// The example keeps what openapi.yaml asks of a bank, and the rail what railtest asks of it.
func TestRailOfTheExample(t *testing.T) {
	railtest.Run(t, railtest.Target{
		New: func(t *testing.T) rails.Rail { return start(t, filepath.Join(t.TempDir(), "bank.jsonl")) },
		Restart: func(t *testing.T, r rails.Rail) rails.Rail {
			r.(*example).stop()
			return start(t, r.(*example).book)
		},
		Refusing: func(t *testing.T, requestID, message string) rails.Rail {
			address := failedcalltest.Serve(t, http.StatusForbidden, requestID, fmt.Sprintf(`{"code":"forbidden","detail":%q}`, message))
			rail, err := client.New(client.Options{Address: address, Token: "t0ken"})
			if err != nil {
				t.Fatal(err)
			}
			return rail
		},
		Secrets:  []string{"t0ken"},
		Failing:  &rails.Payment{Money: domain.Money{Minor: 500, Currency: "CNY"}, Account: rails.Account{Kind: rails.KindBank, ID: "0012345"}},
		Accounts: []rails.Account{{Kind: rails.KindBank, ID: "6222021234567890123", Name: "李四"}, {Kind: rails.KindBank, ID: "6222021234567890999"}},
	})
}
