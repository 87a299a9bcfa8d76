package overview

import (
	_ "embed"
	"fmt"
	"html/template"
	"slices"
	"strings"
)

// Headline is the totals and the warnings on one line. Without totals, it has the result of each row.
func (v *View) Headline() string {
	parts := []string{v.totals()}
	if v.Totals == nil {
		for _, r := range v.Rows {
			parts = append(parts, v.Say("replay.line", "name", r.Amount, "value", r.Result))
		}
	}
	return join(append(parts, v.Warnings...)...)
}

func (v *View) totals() string {
	var parts []string
	for _, t := range v.Totals {
		parts = append(parts, t.Name+" "+t.Value)
	}
	return join(parts...)
}

// Lines is the summary for a terminal, without its title. The lines may contain any text that users typed.
func (v *View) Lines() []string {
	lines := v.head(v.Notes)
	if len(v.Rows) == 1 {
		r := v.Rows[0]
		return append(lines, join(r.Payout, r.Amount, r.Result, r.Detail), "")
	}
	for _, r := range v.Rows {
		lines = append(lines, v.rowLine(r, join(r.Result, r.Detail, r.Payee, r.RailID)), "    "+join(r.What, r.By, r.Payout))
	}
	return append(lines, "")
}

// Brief is Lines with one line for each row. A history follows, which says who requested and approved some of the payouts.
func (v *View) Brief(inHistory func(payout string) bool) []string {
	lines := v.head(v.briefNotes)
	for _, r := range v.Rows {
		text := join(r.Result, r.Detail, r.Payee, r.What, r.By, r.Payout)
		if inHistory(r.Payout) {
			text = join(r.Result, r.briefDetail, r.Payee, r.What, r.Payout)
		}
		if len(v.Rows) == 1 {
			return append(lines, join(r.Amount, text), "")
		}
		lines = append(lines, v.rowLine(r, text))
	}
	return append(lines, "")
}

// head is what precedes the rows.
func (v *View) head(notes []string) (lines []string) {
	if v.Totals != nil {
		lines = append(lines, v.totals())
	}
	for _, warning := range v.Warnings {
		lines = append(lines, "! "+warning)
	}
	lines = append(append(lines, notes...), "")
	for _, k := range v.Cases {
		lines = append(append(lines, v.caseLines(k)...), "")
	}
	return lines
}

func (v *View) rowLine(r Row, text string) string {
	width, mark := 0, " "
	for _, other := range v.Rows {
		width = max(width, len(other.Amount))
	}
	if r.Own {
		mark = ">"
	}
	return fmt.Sprintf("%s%-2d %*s  %s", mark, r.N, width, r.Amount, text)
}

func (v *View) caseLines(k Case) (lines []string) {
	for _, s := range k.Statements {
		lines = append(lines, v.Say("replay.line", "name", s.Name, "value", join(s.What, s.Quote, s.By)))
	}
	return lines
}

// Beside is what the headline and a payout's own conclusion lack, one fact to a line.
func (v *View) Beside() []string {
	lines, own := slices.Clone(v.Notes), ""
	for _, r := range v.Rows {
		if r.Own {
			own = r.Payout
		}
		lines = append(lines, v.Say("overview.of_row", "row", r.N, "text", join(r.Payout, r.Amount, r.Result, r.Detail, r.Payee, r.RailID, r.What, r.By)))
	}
	for _, k := range v.Cases {
		if k.Payout != own {
			lines = append(lines, v.caseLines(k)...)
		}
	}
	return lines
}

// Figures are the texts with amounts, for a page that writes those in its own way.
func (v *View) Figures() (all []*string) {
	for i := range v.Totals {
		all = append(all, &v.Totals[i].Value)
	}
	for i := range v.Warnings {
		all = append(all, &v.Warnings[i])
	}
	for _, k := range v.Cases {
		for i := range k.Statements {
			all = append(all, &k.Statements[i].What)
		}
	}
	for i := range v.Rows {
		all = append(all, &v.Rows[i].Amount, &v.Rows[i].Detail)
	}
	return all
}

//go:embed overview.html
var source string

var parts = template.Must(template.New("").Parse(source))

// HTML renders a part: "totals", "cases", "rows", or "print" for all of them unfolded.
func (v *View) HTML(part string) (template.HTML, error) {
	var out strings.Builder
	err := parts.ExecuteTemplate(&out, part, v)
	return template.HTML(out.String()), err // html/template has escaped it
}

// PrintStyle is the CSS of the part "print".
const PrintStyle = `
dl.totals{display:flex;flex-wrap:wrap;gap:.5rem 2.5rem}.totals dd{font-size:1.4rem;font-weight:600}.judged{border-left:4px solid #b42318;padding-left:.6rem;font-weight:600}
.ruling div{display:contents}.ruling small,.compensations small{display:block}.compensations tbody th{font-weight:400}.compensations .amount{text-align:right;white-space:nowrap}.compensations .to{overflow-wrap:anywhere}
`
