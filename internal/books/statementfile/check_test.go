package statementfile_test

import (
	"net/http"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/books/statementfile"
	"github.com/amends-ledger/amends/internal/network/inprocess"
)

func TestLimitOfOpenBreaks(t *testing.T) {
	t.Parallel()
	b := openBooks(t, 2)
	const room = domain.MaxStatementLines + 2
	ofSecondShop := func(rows int, prefix string) string {
		return strings.ReplaceAll(monthOf(rows, 1), "m1,P7K", "m2,"+prefix)
	}
	accepts := func(file, result string, want int) {
		t.Helper()
		if got := b.send(&upload{text: file}); strings.Count(got, result) != want {
			t.Fatalf("want %d times %s: %.200s", want, result, got)
		}
	}
	refuses := func(file string) {
		t.Helper()
		file += "m1,X-1,paid,5.00,2026-11-01 10:00:00\n," + unknown + ",paid,5.00,2026-11-01 10:00:00\n"
		b.expect(&upload{text: file, dry: true}, "bill.too_many_breaks m2 10000")
		b.refuses(&upload{text: file}, 0, "bill.too_many_breaks m2 10000")
	}
	accepts(ofSecondShop(domain.MaxOpenBreaks-room, "P7A"), "BREAK", domain.MaxOpenBreaks-room)
	refuses(ofSecondShop(room+1, "P7B")) // each of its parts would fit
	accepts(ofSecondShop(room, "P7B"), "BREAK", room)
	accepts(ofSecondShop(room, "P7B"), "again", room)
	refuses(ofSecondShop(1, "P7C"))
}

func TestRefusalForOneMerchantRefusesTheFile(t *testing.T) {
	t.Parallel()
	b := openBooks(t, 2)
	b.pay("m1", "m2")
	named := statementfile.Statement{ID: "no-7"}
	b.expect(&upload{Statement: named, text: outcomes + "$2,paid,5.00,2026-12-01\n"}, "m2 $2 AGREES")
	for recorded, dry := range []bool{true, false} {
		b.refuses(&upload{Statement: named, text: outcomes + "$1,returned,5.00,2026-12-01\n$2,returned,5.00,2026-12-01\n", dry: dry}, 0, "m1 $1 REFUSED; m2 $2 REFUSED")
		refusals := 0
		for _, err := range b.client.Events(t.Context(), client.EventFilter{Types: []string{"CommandRefused"}}) {
			refusals = must(refusals+1, err)
		}
		if refusals != recorded {
			t.Errorf("dry run %t: the log has %d refusals", dry, refusals)
		}
	}
	got := b.send(&upload{text: "merchant," + outcomes + "m1,$1,returned,5.00,2026-12-01\nm9,X-1,paid,5.00,2026-12-01\n"})
	if !strings.Contains(got, "NOT_FOUND") || b.periods("m1") != nil || len(b.files()) != 1 {
		t.Errorf("a file with an unknown merchant has left something: %s", got)
	}
}

func TestTooManyRowsOfOnePayout(t *testing.T) {
	t.Parallel()
	file := outcomes + strings.Repeat("X-1,paid,5.00,2026-12-01\n", domain.MaxStatementLines+1)
	openBooks(t, 1).refuses(&upload{text: file}, 0, "line 2: fault.statement.repeated X-1 300")
}

func TestDryRunCountsARepeatedRowWithoutMerchantOnce(t *testing.T) {
	t.Parallel()
	b := openBooks(t, 2)
	for _, dry := range []bool{true, false} {
		b.expect(&upload{text: outcomes + strings.Repeat(unknown+",paid,5.00,2026-12-01\n", 2), dry: dry}, unknown+" BREAK MISSING_HERE; "+unknown+" BREAK MISSING_HERE again")
	}
}

func TestInterruptedImportResumes(t *testing.T) {
	t.Parallel()
	b := openBooks(t, 2)
	b.pay("m1", "m2")
	expiring := http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Method == http.MethodPost && r.URL.RequestURI() == "/v1/merchants/m2/statements" {
			r.Header.Del("Authorization")
		}
		b.world.Server.ServeHTTP(w, r)
	})
	c := must(client.New("http://localhost", client.Options{Tokens: apitest.Platform, Transport: &inprocess.Transport{Handler: expiring}}))
	first := &upload{text: outcomes + "$1,returned,5.00,2026-12-01\n$2,returned,5.00,2026-12-01\n"}
	b.open(first)
	_, err := statementfile.Import(t.Context(), &statementfile.Session{Client: c}, &first.Statement, statementfile.Options{})
	second := &upload{text: first.text}
	b.expect(second, "m1 $1 RESOLVED RETURNED again; m2 $2 RESOLVED RETURNED")
	if err == nil || !first.Incomplete || second.Incomplete || len(b.files()) != 1 {
		t.Errorf("incomplete: %t (%v), then %t", first.Incomplete, err, second.Incomplete)
	}
}
