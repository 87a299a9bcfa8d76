package importer

import (
	"errors"
	"slices"
	"strings"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/sheet"
	"github.com/amends-ledger/amends/internal/sheet/columns"
	"github.com/amends-ledger/amends/internal/text/explain"
)

// previewRows is how many rows are shown before anything is done with a file.
const previewRows = 5

// PreviewCell is a cell as it was understood, beside what the file says.
type PreviewCell struct {
	Row    int    `json:"row"`
	Line   int    `json:"line"`
	Column string `json:"name"` // in the file; "" for what every row says
	Said   string `json:"value"`
	Field  string `json:"field"`
	Taken  string `json:"taken"`
}

// Preview returns the first rows as they are parsed. currency applies to amounts that name none.
func (in *Table) Preview(zone *time.Location, currency domain.Currency) (all []PreviewCell, err error) {
	enough := errors.New("enough rows")
	err = in.Each(func(r *sheet.Row) error {
		if r.Number > previewRows {
			return enough
		}
		all = append(all, in.RowOf(r).understood(zone, currency)...)
		return nil
	}, func(sheet.Mistake) {})
	if errors.Is(err, enough) {
		err = nil
	}
	return all, err
}

func (r Row) understood(zone *time.Location, currency domain.Currency) (all []PreviewCell) {
	if own, err := r.of.Zone(zone); err == nil {
		zone = own
	}
	for _, f := range r.of.Form.Fields {
		if !r.of.Has(f.Name) || r.Text(f.Name) == "" {
			continue
		}
		c := r.Cell(f.Name)
		u := PreviewCell{Row: r.Number, Line: r.Line, Said: strings.TrimSpace(c.Text), Field: f.Name, Taken: r.Text(f.Name)}
		for i := range r.Cells {
			if slices.Contains(r.of.Named(), f.Name) && r.Cells[i].Col == c.Col && r.Cells[i].Line == c.Line {
				u.Column = columns.OneLine(r.of.Header[i].Text)
				break
			}
		}
		switch f.Kind {
		case columns.Reference:
			if said, err := r.Reference(f.Name); err == nil {
				u.Taken = said
			}
		case columns.Amount:
			own := r.Currency(currency, f.Name)
			if a, err := r.Amount(f.Name, string(own), 2); err == nil {
				if m, err := domain.ParseMoney(a.Text, own); err == nil {
					a.Text = m.Amount()
				}
				u.Taken = strings.TrimSpace(map[bool]string{true: "-"}[a.Negative] + a.Text + " " + string(own))
			}
		case columns.Time:
			if at, _, err := r.Time(f.Name, zone); err == nil {
				u.Taken = at.In(zone).Format(time.RFC3339)
			}
		case columns.Text:
			switch f.Name {
			case "currency":
				u.Taken = c.Currency()
			case "customer":
				u.Taken = r.customer()
			case "reason":
				u.Taken, _ = Coded(explain.Reason, u.Taken, Reasons...)
			}
		}
		all = append(all, u)
	}
	return all
}
