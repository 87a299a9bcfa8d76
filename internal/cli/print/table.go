package print

import (
	"bufio"
	"cmp"
	"encoding/json"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/jedib0t/go-pretty/v6/table"
	"github.com/jedib0t/go-pretty/v6/text"

	"github.com/amends-ledger/amends/domain"
)

func (l listing) show(p *Printer) error {
	w := bufio.NewWriter(p.Out)
	var err error
	switch columns := l.columns(p); {
	case p.Format == AsJSON:
		err = l.json(w)
	case p.Format == AsJSONL || p.Format == AsCSV || columns[0].Width > 0:
		return l.stream(p)
	default:
		err = l.table(p, w, columns)
	}
	return cmp.Or(err, w.Flush())
}

func (l listing) json(w io.Writer) error {
	before := "[\n"
	for row, err := range l.Rows {
		if err != nil {
			return err
		}
		b, err := json.Marshal(row)
		if err != nil {
			return err
		}
		if _, err := fmt.Fprintf(w, "%s%s", before, b); err != nil {
			return err
		}
		before = ",\n"
	}
	if before == "[\n" {
		_, err := io.WriteString(w, "[]\n")
		return err
	}
	_, err := io.WriteString(w, "\n]\n")
	return err
}

func (l listing) table(p *Printer, w io.Writer, columns []column) error {
	shown := narrow(columns)
	var rows [][]string
	for row, err := range l.Rows {
		if err != nil {
			return err
		}
		merchant := merchantOf(columns, row)
		rows = append(rows, cells(shown, func(c column) string { return c.Cell(p, merchant, row) }))
	}
	if len(rows) == 0 && l.Empty != "" {
		_, err := fmt.Fprintln(w, l.Empty)
		return err
	}
	titles := cells(shown, func(c column) string { return c.Heading(p, l.Name) })
	parts, hidden := fit(shown, append(rows, titles), p.LineWidth())
	var tables []string
	for _, part := range parts {
		t := NewTable(p.Painter(p.Out))
		t.AppendHeader(tableRow(pick(titles, part)))
		var configs []table.ColumnConfig
		for n, c := range pick(shown, part) {
			if c.Right {
				configs = append(configs, table.ColumnConfig{Number: n + 1, Align: text.AlignRight, AlignHeader: text.AlignRight})
			}
		}
		t.SetColumnConfigs(configs)
		for _, row := range rows {
			t.AppendRow(tableRow(pick(row, part)))
		}
		tables = append(tables, t.Render())
	}
	if _, err := fmt.Fprintln(w, strings.Join(tables, "\n\n")); err != nil || len(hidden) == 0 {
		return err
	}
	left := slices.DeleteFunc(pick(titles, hidden), func(s string) bool { return s == "" })
	note := p.Words.Say("table.cut", "columns", strings.Join(left, ", "))
	_, err := fmt.Fprintln(w, p.Painter(p.Out).Quiet(note))
	return err
}

// between stands between the columns of a table.
const between = "  "

func tableRow(cells []string) table.Row {
	row := make(table.Row, len(cells))
	for i, c := range cells {
		row[i] = c
	}
	return row
}

// narrow returns the columns that tables show.
func narrow(columns []column) []column {
	return slices.DeleteFunc(slices.Clone(columns), func(c column) bool { return c.Wide })
}

func cells(columns []column, cell func(column) string) []string {
	all := make([]string, len(columns))
	for i, c := range columns {
		all[i] = cell(c)
	}
	return all
}

// merchantOf is whose row it is; "" if it does not say.
func merchantOf(columns []column, row any) string {
	for _, c := range columns {
		switch c.Key {
		case "merchant":
			return c.Value(row)
		case "stream":
			id, _ := domain.MerchantOfStream(c.Value(row))
			return id
		}
	}
	return ""
}

// NewTable is a table in the house style: a rule under the header, no boxes. Width
// is counted in terminal cells, of which a Chinese character takes two.
func NewTable(paint Painter) table.Writer {
	t := table.NewWriter()
	style := table.StyleLight
	style.Options = table.Options{SeparateHeader: true}
	style.Box.PaddingLeft, style.Box.PaddingRight = "", between
	style.Format.Header = text.FormatDefault
	if paint {
		style.Color.Header = text.Colors{text.Bold}
	}
	t.SetStyle(style)
	t.SuppressTrailingSpaces()
	return t
}
