package journal

import (
	"errors"
	"fmt"
	"io"
	"os"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/internal/report/export"
	"github.com/amends-ledger/amends/projections/quota"
	"github.com/amends-ledger/amends/projections/records"
	"github.com/amends-ledger/amends/projections/wallet"
)

const columnsIntroduction = `<!-- Written by AMENDS_UPDATE=1 go test ./internal/api/journal. Change the code, not this page. -->

# Export columns

The columns of each [export](../warehouse.md#export-files), in order. A release may add columns at the end.
Days are text such as 2026-03-02, in the merchant's time zone. For the keys, see [Load a warehouse](../warehouse.md#read-the-files).
`

var errOnlyColumns = errors.New("the rows are not needed")

// columnsPage is a format that describes an export's columns, and ends it before it reads a row.
type columnsPage struct {
	export.Writer
	t        *testing.T
	text     string
	meanings map[string]string // by EXPORT.COLUMN, or by COLUMN for all exports
	used     map[string]bool
}

func (p *columnsPage) Begin(name string, columns []export.Column, _ []string) error {
	kinds := map[export.Kind]string{export.ID: "text", export.Text: "text", export.Amount: "amount", export.Integer: "integer", export.Time: "time", export.JSON: "JSON"}
	p.text += "\n## " + name + "\n\n| Column | Type | Meaning |\n|---|---|---|\n"
	for _, c := range columns {
		key := name + "." + c.Name
		if p.meanings[key] == "" {
			key = c.Name
		}
		if p.meanings[key] == "" {
			p.t.Errorf("describe %s.%s in testdata/columns.txt", name, c.Name)
		}
		p.used[key] = true
		p.text += fmt.Sprintf("| `%s` | %s | %s |\n", c.Name, kinds[c.Kind], p.meanings[key])
	}
	return errOnlyColumns
}

// The page is written here because no other package sees the columns of all exports.
func TestPage(t *testing.T) {
	const file = "../../../docs/reference/exports.md"
	p := &columnsPage{t: t, text: columnsIntroduction, meanings: map[string]string{}, used: map[string]bool{}}
	meanings, err := os.ReadFile("testdata/columns.txt")
	if err != nil {
		t.Fatal(err)
	}
	for line := range strings.Lines(string(meanings)) {
		if key, meaning, ok := strings.Cut(strings.TrimSpace(line), " = "); ok {
			p.meanings[key] = meaning
		}
	}
	described := func(_ any, err error) {
		if !errors.Is(err, errOnlyColumns) {
			t.Fatal(err)
		}
	}
	ctx, o := t.Context(), export.Options{Format: export.Format{Open: func(io.Writer) export.Writer { return p }}}
	described(export.Payouts(ctx, nil, io.Discard, records.Filter{}, o))
	described(export.Wallet(ctx, nil, io.Discard, wallet.EntryFilter{}, o))
	described(export.Quota(ctx, nil, io.Discard, quota.UseFilter{}, o))
	described(export.Events(ctx, nil, io.Discard, export.EventFilter{}, o))
	described(nil, p.Begin(Journal, voucherFields.Columns(), nil))
	described(nil, p.Begin(TrialBalance, trialFields.Columns(), nil))
	for key := range p.meanings {
		if !p.used[key] {
			t.Errorf("testdata/columns.txt describes %s, which no export has", key)
		}
	}
	if os.Getenv("AMENDS_UPDATE") != "" {
		if err := os.WriteFile(file, []byte(p.text), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	if stored, err := os.ReadFile(file); string(stored) != p.text {
		t.Errorf("%s is out of date (%v): run make generate", file, err)
	}
}
