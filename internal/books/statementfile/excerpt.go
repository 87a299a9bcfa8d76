package statementfile

import (
	"errors"
	"io"
	"regexp"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/importer"
	"github.com/amends-ledger/amends/internal/sheet"
	"github.com/amends-ledger/amends/internal/sheet/bank"
	"github.com/amends-ledger/amends/internal/sheet/cell"
	"github.com/amends-ledger/amends/internal/sheet/columns"
)

// ExcerptLine is a row of a statement file, as the file has it.
type ExcerptLine struct {
	Line  int           `json:"line"`
	Cells []ExcerptCell `json:"cells"`
}

// ExcerptCell is a value with its column's heading.
type ExcerptCell struct {
	Column string `json:"column"`
	Value  string `json:"value"`
}

// maxExcerptLines is more than a payment, its fee, a duplicate and their returns take.
const maxExcerptLines = 20

var (
	// balanceHeading matches the account's balance, which is the platform's and not the payout's.
	balanceHeading = regexp.MustCompile(`(?i)余额|餘額|结余|結餘|balance|saldo|solde|kontostand`)
	// dataValue matches what a transaction has and a header does not: an amount, a date or a number.
	dataValue = regexp.MustCompile(`[0-9][.,/-]?[0-9]`)
)

// Excerpt returns the rows of a statement file that are about one payout, without the account's
// balance. It needs no mapping, since the one that the file was imported with may not have been saved.
// page is the encoding of a text that is not Unicode.
func Excerpt(file io.Reader, payout, page string) (lines []ExcerptLine, err error) {
	t, err := sheet.Open(file, sheet.Options{Fields: Form.Fields, Layouts: importer.LayoutsFor(columns.Statement, nil), CodePage: func() (string, error) { return page, nil }})
	defer func() { err = errors.Join(err, t.Close()) }()
	recognized := err == nil
	if _, invalid := errors.AsType[sheet.Mistakes](err); err != nil && !invalid {
		return nil, err
	}
	var header cell.Row
	if recognized {
		header, t.Continued = t.Header, "reference"
	}
	err = t.EachRaw(func(cells cell.Row) {
		r := Row{importer.Row{Row: &sheet.Row{Table: t, Cells: cells}}}
		text := r.allText()
		named := payoutsIn(text)
		if len(named) > 1 && recognized { // a note may mention another payout
			named = payoutsIn(r.Text("reference"))
		}
		switch {
		case slices.Equal(named, []string{payout}) && header != nil && len(lines) < maxExcerptLines:
			lines = append(lines, excerptOf(header, cells))
		case !recognized && len(named) == 0 && filled(cells) > filled(header) && !dataValue.MatchString(text):
			header = slices.Clone(cells)
		}
	})
	if _, invalid := errors.AsType[sheet.Mistakes](err); invalid { // such as a footer; the import has judged the file
		err = nil
	}
	return lines, err
}

// payoutsIn returns the payouts that a text names, each once.
func payoutsIn(text string) (all []string) {
	for _, c := range candidates(text) {
		if no, _ := domain.ParseReference(c.no); !slices.Contains(all, no) {
			all = append(all, no)
		}
	}
	return all
}

func filled(row cell.Row) (n int) {
	for i := range row {
		if !row[i : i+1].Empty() {
			n++
		}
	}
	return n
}

func excerptOf(header, cells cell.Row) ExcerptLine {
	line := ExcerptLine{Line: cells[0].Line}
	for i, c := range cells[:min(len(cells), len(header))] {
		if column, value := columns.OneLine(header[i].Text), strings.TrimSpace(c.Text); value != "" && !balanceHeading.MatchString(column) && column != bank.AccountColumn {
			line.Cells = append(line.Cells, ExcerptCell{column, value})
		}
	}
	return line
}
