package statementfile

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/importer"
	"github.com/amends-ledger/amends/internal/text/texts"
)

func openFile(name string, form importer.Form) (*importer.Table, error) {
	file, err := os.Open(name)
	if err != nil {
		return nil, err
	}
	return importer.Open(file, form, importer.Options{Name: name, Say: texts.In("en").Say})
}

func TestBillsOfProvidersNeedNoMapping(t *testing.T) {
	const payout = "P0123456789ABCDEFGHJK" // in each bill
	names, err := filepath.Glob(filepath.Join("..", "..", "sheet", "testdata", "statement*.csv"))
	if err != nil || len(names) == 0 {
		t.Fatal(names, err)
	}
	for _, name := range names {
		t.Run(filepath.Base(name), func(t *testing.T) {
			in, err := openFile(name, Form)
			if err != nil {
				t.Fatal(err)
			}
			defer in.Close()
			b := &Statement{Rail: "sandbox", File: in}
			if err := b.Read(); err != nil || len(b.Rows) != 1 || b.Rows[0].reference != payout || b.Rows[0].outcome != domain.LinePaid {
				t.Errorf("%d rows about payouts, %v", len(b.Rows), err)
			}
		})
	}
}
