package console

import (
	"net/http"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/internal/api/apitest"
)

func TestMappingAsksAboutTheFilesColumns(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	b := s.as(apitest.Platform)
	page := b.upload(ordersPath, "own.csv", []byte("order_no,Summe,Rabatt\nA,1.50,0.20\n"))
	page.has(t, english("upload.asks"), `name="column_2"`, english("upload.example", "value", "1.50"), english("upload.detected", "field", english("upload.field.order_no")))
	if n := strings.Count(page.html, `name="column_`); n != 3 {
		t.Errorf("%d questions about three columns", n)
	}
	if twice := b.pressOn(page, "preview", "column_1", "total", "column_2", "total"); fieldErrorOf(t, twice, "column_2") == "" {
		t.Error("two columns are accepted as the total")
	}

	known := b.upload(ordersPath, "known.csv", []byte("order_no,total,Summe\nB,1.00,2.00\n"))
	b.pressOn(known, "preview", "column_1", unused).hasStatus(t, http.StatusUnprocessableEntity)
	b.pressOn(b.pressOn(known, "preview", "column_1", "refunded", "column_2", "total"), "import")
	if got := storedOrder(s, "B"); got != "2.00 1.00 <nil>" {
		t.Errorf("stored %s", got)
	}
}
