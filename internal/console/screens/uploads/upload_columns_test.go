package uploads

import (
	"net/http"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
)

func TestMappingAsksAboutTheFilesColumns(t *testing.T) {
	t.Parallel()
	s := consoletest.NewSite(t)
	b := s.BrowserAs(apitest.Platform)
	page := b.Upload(consoletest.OrdersPath, "own.csv", []byte("order_no,Summe,Rabatt\nA,1.50,0.20\n"))
	page.Has(t, consoletest.English("upload.asks"), `name="column_2"`, consoletest.English("upload.example", "value", "1.50"), consoletest.English("upload.detected", "field", consoletest.English("upload.field.order_no")))
	if n := strings.Count(page.HTML, `name="column_`); n != 3 {
		t.Errorf("%d questions about three columns", n)
	}
	if twice := b.PressOn(page, "preview", "column_1", "total", "column_2", "total"); consoletest.FieldErrorOf(t, twice, "column_2") == "" {
		t.Error("two columns are accepted as the total")
	}

	known := b.Upload(consoletest.OrdersPath, "known.csv", []byte("order_no,total,Summe\nB,1.00,2.00\n"))
	b.PressOn(known, "preview", "column_1", unused).HasStatus(t, http.StatusUnprocessableEntity)
	b.PressOn(b.PressOn(known, "preview", "column_1", "refunded", "column_2", "total"), "import")
	if got := storedOrder(s, "B"); got != "2.00 1.00 <nil>" {
		t.Errorf("stored %s", got)
	}
}
