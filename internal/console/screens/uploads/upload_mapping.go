package uploads

import (
	"maps"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/internal/books/statementfile"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/importer"
	"github.com/amends-ledger/amends/internal/sheet/columns"
)

// The fields of a mapping are named by these prefixes. An empty one leaves the choice to detection.
const (
	columnPrefix, optionPrefix = "column_", "option_"
	// unused is the choice not to read something.
	unused = "-"
	// sheetOption is the list of a workbook's sheets.
	sheetOption = optionPrefix + "sheet"
)

// uploadOptions are what a file cannot always show by itself.
var uploadOptions = []struct {
	name, about string // about is "" for every kind of table
	values      []string
}{
	{"rows", columns.Orders, []string{columns.Add, columns.Same}},
	{"totals", columns.Orders, []string{columns.BeforeRefunds, columns.AfterRefunds}},
	{"negative", columns.Orders, []string{columns.Refund}},
	{"dates", "", []string{columns.YearFirst, columns.DayFirst, columns.MonthFirst}},
	{"decimal", "", []string{columns.Point, columns.Comma}},
	{"encoding", "", []string{"utf-8", "gb18030", "big5", "windows-1252", "windows-1250", "windows-1251", "windows-1253", "windows-1257", "shift_jis", "euc-kr"}},
}

func optionFields(v *shell.Visit, in *importer.Table) (all []parts.SelectField) {
	about, automatic := in.Form.About, display.KeyValue{Key: "", Value: v.Say("upload.automatic")}
	if about == columns.Payouts && len(in.Sheets) > 1 {
		choices := []display.KeyValue{automatic}
		for _, name := range in.Sheets {
			choices = append(choices, display.KeyValue{Key: name, Value: name})
		}
		all = append(all, parts.Selected(v, sheetOption, v.Say("several.sheet"), choices))
	}
	for _, o := range uploadOptions {
		hasNoDates := o.name == "dates" && about == columns.Payouts
		if isForOthers := o.about != "" && o.about != about; isForOthers || hasNoDates {
			continue
		}
		choices := []display.KeyValue{automatic}
		for _, value := range o.values {
			label := strings.ToUpper(value)
			if o.name != "encoding" {
				label = v.Say("upload.option." + o.name + "." + value)
			}
			choices = append(choices, display.KeyValue{Key: value, Value: label})
		}
		all = append(all, parts.Selected(v, optionPrefix+o.name, v.Say("upload.option."+o.name), choices))
	}
	if about != columns.Statement {
		return all
	}
	return append(all,
		parts.Selected(v, optionPrefix+"direction", v.Say("upload.field.direction"), []display.KeyValue{automatic, {Key: "out", Value: v.Say("upload.direction.out")}, {Key: "signed", Value: v.Say("upload.direction.signed")}}),
		parts.Selected(v, optionPrefix+"balance", v.Say("upload.field.balance"), []display.KeyValue{automatic, {Key: unused, Value: v.Say("upload.unused")}}))
}

// mappingOf is the detected mapping with the person's changes; nil if there are none.
func mappingOf(detected *importer.Table, questions []columnQuestion, options []parts.SelectField) *columns.Layout {
	chosen := map[string]string{}
	for _, f := range options {
		chosen[strings.TrimPrefix(f.Name, optionPrefix)] = f.Value
	}
	answered := slices.ContainsFunc(questions, func(q columnQuestion) bool { return q.Value != "" })
	l, changed := &columns.Layout{}, answered || chosen["direction"] != "" || chosen["balance"] != ""
	if changed {
		l = detected.DetectedMapping()
	}
	for _, q := range questions {
		q.apply(l)
	}
	if len(detected.Further) > 0 { // their other columns are still detected
		l.Marks = nil
	}
	if chosen["direction"] != "" {
		delete(l.Columns, "direction")
		l.Fixed["direction"] = chosen["direction"]
	}
	if chosen["balance"] == unused {
		delete(l.Columns, "balance")
		l.Ignored = append(slices.Clip(l.Ignored), statementfile.BalanceCheck)
	}
	settings := map[string]*string{"rows": &l.Rows, "totals": &l.Totals, "negative": &l.Negative, "dates": &l.Dates, "decimal": &l.Decimal}
	for name, to := range settings {
		if chosen[name] != "" {
			*to, changed = chosen[name], true
		}
	}
	if !changed {
		return nil
	}
	return l
}

// mappingLife is how long, in seconds, a browser remembers a mapping after its last use.
const mappingLife, mappingCookie = 365 * 24 * 60 * 60, "amends_mapping_"

// recallMapping fills in the form of a newly chosen file as it was when this browser last imported
// one with the same headings for the merchant. A cookie holds it, so every node has it.
func (u *upload) recallMapping(v *shell.Visit, in *importer.Table) {
	u.Headings = shell.HashOf(v.Merchant.ID() + "\n" + columns.Headings(in.Header))
	if k, err := shell.CookieOf(v.Request, mappingCookie+u.Headings); err == nil {
		u.saved, _ = url.ParseQuery(k.Value) // whatever is left of it is checked against the choices
	}
	if v.PostFormValue("headings") == u.Headings {
		return
	}
	if v.PostForm.Has("headings") { // another table was pasted
		maps.DeleteFunc(v.PostForm, func(name string, _ []string) bool {
			return strings.HasPrefix(name, columnPrefix) || isAnswerField(name)
		})
	}
	for name := range u.saved {
		if strings.HasPrefix(name, columnPrefix) || strings.HasPrefix(name, optionPrefix) {
			v.PostForm.Set(name, u.saved.Get(name))
		}
		u.Recalled = true
	}
}

// lists are those of the columns and the options.
func (u *upload) lists() []parts.SelectField {
	all := slices.Clone(u.Options)
	for _, q := range u.Columns {
		all = append(all, q.SelectField)
	}
	return all
}

// rememberMapping saves the form's choices beside some further ones, or forgets earlier ones if there are none.
func (u *upload) rememberMapping(v *shell.Visit, chosen url.Values) {
	for _, f := range u.lists() {
		if f.Value != "" && f.Name != optionPrefix+"encoding" && f.Name != sheetOption { // the next file may have another
			chosen.Set(f.Name, f.Value)
		}
	}
	k := shell.Cookie(v.Request, mappingCookie+u.Headings, chosen.Encode())
	if k.Path, k.MaxAge = v.URL.Path, mappingLife; len(chosen) == 0 {
		k.MaxAge = -1
	}
	http.SetCookie(v.Writer, k)
}
