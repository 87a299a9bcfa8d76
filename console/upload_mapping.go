package console

import (
	"slices"
	"strings"

	"github.com/amends-ledger/amends/internal/format/sheet/columns"
	"github.com/amends-ledger/amends/internal/workflow/importer"
)

// The fields of a mapping are named by these prefixes. An empty one leaves the choice to detection.
const (
	columnPrefix, optionPrefix = "column_", "option_"
	// Values of a column field start with one of these, since a heading may be any text.
	byHeading, byValue, unused = "h:", "v:", "-"
)

// selectField is a drop-down list.
type selectField struct {
	Name, Label, Value string
	Choices            []keyValue // value and label
}

// selected is a list whose value is the submitted one, if it is among the choices.
func (v *visit) selected(name, label string, choices []keyValue) selectField {
	f := selectField{Name: name, Label: label, Value: v.PostFormValue(name), Choices: choices}
	if !slices.ContainsFunc(choices, func(c keyValue) bool { return c.Key == f.Value }) {
		f.Value = ""
	}
	return f
}

// headingsOffered is more than the widest known export has.
const headingsOffered = 150

// columnFields offer the file's headings for each field; none if no row looks like a header.
func (v *visit) columnFields(in *importer.Table) (all []selectField) {
	var headings []keyValue
	for _, c := range in.Header[:min(len(in.Header), headingsOffered)] {
		text, _ := c.Said()
		if text = columns.OneLine(text); text != "" {
			headings = append(headings, keyValue{byHeading + text, text})
		}
	}
	if headings == nil {
		return nil
	}
	for _, f := range in.Form.Fields {
		choices := []keyValue{{"", v.say("upload.automatic")}}
		if in.Recognized() && in.Heading(f.Name) != "" {
			choices[0].Value = v.say("upload.detected", "heading", strings.Join(in.Headings(f.Name), ", "))
			if !f.Need {
				choices = append(choices, keyValue{unused, v.say("upload.unused")})
			}
		}
		if f.Name == "direction" {
			choices = append(choices, keyValue{byValue + "out", v.say("upload.direction.out")}, keyValue{byValue + "signed", v.say("upload.direction.signed")})
		}
		label := v.say("upload.field." + f.Name)
		if f.Need && !f.UnlessMapped {
			label = v.say("upload.required", "field", label)
		}
		all = append(all, v.selected(columnPrefix+f.Name, label, append(choices, headings...)))
	}
	return all
}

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
	{"encoding", "", []string{"utf-8", "gb18030", "big5", "windows-1252"}},
}

func (v *visit) optionFields(about string) (all []selectField) {
	for _, o := range uploadOptions {
		if o.about != "" && o.about != about {
			continue
		}
		choices := []keyValue{{"", v.say("upload.automatic")}}
		for _, value := range o.values {
			label := strings.ToUpper(value)
			if o.name != "encoding" {
				label = v.say("upload.option." + o.name + "." + value)
			}
			choices = append(choices, keyValue{value, label})
		}
		all = append(all, v.selected(optionPrefix+o.name, v.say("upload.option."+o.name), choices))
	}
	return all
}

// mappingOf is the detected mapping with the person's changes; nil if there are none.
func mappingOf(detected *importer.Table, columnFields, options []selectField) *columns.Layout {
	l, changed := &columns.Layout{}, slices.ContainsFunc(columnFields, func(f selectField) bool { return f.Value != "" })
	if changed {
		l = detected.DetectedMapping()
	}
	for _, f := range columnFields {
		if f.Value == "" {
			continue
		}
		field := strings.TrimPrefix(f.Name, columnPrefix)
		delete(l.Columns, field)
		delete(l.Fixed, field)
		if heading, ok := strings.CutPrefix(f.Value, byHeading); ok {
			l.Columns[field] = []string{heading}
		} else if value, ok := strings.CutPrefix(f.Value, byValue); ok {
			l.Fixed[field] = value
		}
		if field == "total" { // whether refunds are deducted was known of the other column
			l.Totals = ""
		}
	}
	settings := map[string]*string{"rows": &l.Rows, "totals": &l.Totals, "negative": &l.Negative, "dates": &l.Dates, "decimal": &l.Decimal}
	for _, f := range options {
		if to := settings[strings.TrimPrefix(f.Name, optionPrefix)]; to != nil && f.Value != "" {
			*to, changed = f.Value, true
		}
	}
	if !changed {
		return nil
	}
	return l
}
