package columns

import (
	"fmt"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/internal/text/yamlnode"
)

// keys of a mapping file, as Format writes them.
var keys = []string{"name", "title", "for", "marks", "columns", "fixed", "ignore", "remarks", "pay", "seen", "reasons", "rows", "totals", "negative", "zone", "dates", "decimal", "ends"}

// choices of the keys that take one of a few words.
var choices = map[string][]string{
	"for":      {Orders, Payouts, Statement, Elsewhere},
	"rows":     {Add, Same},
	"totals":   {BeforeRefunds, AfterRefunds},
	"negative": {Refund},
	"dates":    {DayFirst, MonthFirst, YearFirst},
	"decimal":  {Point, Comma},
}

// Parse reads a mapping file. Its faults are a *yamlnode.Mistakes.
func Parse(file string, text []byte) (*Layout, error) {
	mistakes := &yamlnode.Mistakes{}
	r := &yamlnode.Reader{File: file, Whole: "the mapping", Mistakes: mistakes}
	root := r.Parse(text)
	if root == nil {
		return nil, mistakes
	}
	m, ok := r.Mapping(root, yamlnode.Place{File: file, Line: 1, Col: 1}, "", keys)
	if !ok {
		return nil, mistakes
	}
	m.Need("name", "for", "columns")
	l := New()
	for key, to := range l.words() {
		t := m.Text(key)
		if *to = t.Value; t.Given() && choices[key] != nil && !slices.Contains(choices[key], t.Value) {
			mistakes.Add(t.Place, "%s: %q is none of %s", key, t.Value, strings.Join(choices[key], ", "))
		}
	}
	for key, to := range l.lists() {
		for _, t := range m.List(key) {
			*to = append(*to, t.Value)
		}
	}
	if columns, ok := m.In("columns", nil); ok {
		for _, key := range columns.Keys {
			if n := columns.Value(key.Value); len(n.Content) > 0 {
				for _, t := range columns.List(key.Value) {
					l.Columns[key.Value] = append(l.Columns[key.Value], t.Value)
				}
			} else if t := columns.Text(key.Value); t.Given() {
				l.Columns[key.Value] = []string{t.Value}
			}
		}
	}
	for name, to := range map[string]map[string]string{"fixed": l.Fixed, "reasons": l.Reasons} {
		if texts, ok := m.In(name, nil); ok {
			for _, key := range texts.Keys {
				to[key.Value] = texts.Text(key.Value).Value
			}
		}
	}
	if mistakes.Count() > 0 {
		return nil, mistakes
	}
	return l, nil
}

// New returns an empty mapping.
func New() *Layout {
	return &Layout{Columns: map[string][]string{}, Fixed: map[string]string{}, Reasons: map[string]string{}}
}

// lists are the members that are lists, by their keys.
func (l *Layout) lists() map[string]*[]string {
	return map[string]*[]string{"marks": &l.Marks, "ignore": &l.Ignored, "remarks": &l.Remarks, "pay": &l.Pay, "seen": &l.Seen, "ends": &l.Ends}
}

// words are the members that are one word each, by their keys.
func (l *Layout) words() map[string]*string {
	return map[string]*string{
		"name": &l.Name, "title": &l.Title, "for": &l.For, "rows": &l.Rows, "zone": &l.Zone, "dates": &l.Dates, "decimal": &l.Decimal,
		"totals": &l.Totals, "negative": &l.Negative,
	}
}

// ParseFlag reads what --columns says: order_no=订单编号,total=实付款,decimal=comma. A heading
// with a comma stands in quotes, a value for every row behind two equals signs:
// currency==CNY. known are the fields that there are.
func ParseFlag(text string, known []Field) (*Layout, error) {
	l := New()
	inQuotes := false
	parts := strings.FieldsFunc(text, func(r rune) bool {
		if r == '"' {
			inQuotes = !inQuotes
		}
		return r == ',' && !inQuotes
	})
	for _, part := range parts {
		if err := l.Add(part, known); err != nil {
			return nil, err
		}
	}
	return l, nil
}

// Add reads one entry of --columns into a mapping that New has made.
func (l *Layout) Add(entry string, known []Field) error {
	key, value, ok := strings.Cut(entry, "=")
	key, value = strings.TrimSpace(key), strings.Trim(strings.TrimSpace(value), `"`)
	word, isReason := strings.CutPrefix(key, "reason:")
	isOption := l.words()[key] != nil && !slices.Contains([]string{"name", "title", "for"}, key)
	switch {
	case !ok || key == "" || value == "":
		return fmt.Errorf("%q is not FIELD=HEADING", entry)
	case key == "ignore", key == "pay":
		*l.lists()[key] = append(*l.lists()[key], value)
	case isReason:
		l.Reasons[word] = value
	case isOption && choices[key] != nil && !slices.Contains(choices[key], value):
		return fmt.Errorf("%s=%s: the value must be one of %s", key, value, strings.Join(choices[key], ", "))
	case isOption:
		*l.words()[key] = value
	case !slices.ContainsFunc(known, func(f Field) bool { return f.Name == key }):
		var names []string
		for _, f := range known {
			names = append(names, f.Name)
		}
		return fmt.Errorf("unknown field %q; use one of %s, or the options ignore, pay, reason:WORD, rows, totals, negative, zone, dates, decimal", key, strings.Join(names, ", "))
	case strings.HasPrefix(value, "="):
		l.Fixed[key] = value[1:]
	default:
		l.Columns[key] = append(l.Columns[key], value)
	}
	return nil
}

// Format writes a layout as a mapping file, which Parse reads.
func (l *Layout) Format() []byte {
	var b strings.Builder
	word := func(key, value string) {
		if value != "" {
			fmt.Fprintf(&b, "%s: %s\n", key, quoted(value))
		}
	}
	list := func(all []string) string {
		said := make([]string, len(all))
		for i, v := range all {
			said[i] = quoted(v)
		}
		return "[" + strings.Join(said, ", ") + "]"
	}
	word("name", l.Name)
	word("title", l.Title)
	word("for", l.For)
	if len(l.Marks) > 0 {
		fmt.Fprintf(&b, "marks: %s\n", list(l.Marks))
	}
	b.WriteString("columns:")
	if len(l.Columns) == 0 {
		b.WriteString(" {}")
	}
	b.WriteString("\n")
	for _, field := range sorted(l.Columns) {
		if one := l.Columns[field]; len(one) == 1 {
			fmt.Fprintf(&b, "  %s: %s\n", field, quoted(one[0]))
		} else {
			fmt.Fprintf(&b, "  %s: %s\n", field, list(one))
		}
	}
	if len(l.Fixed) > 0 {
		b.WriteString("fixed:\n")
		for _, field := range sorted(l.Fixed) {
			fmt.Fprintf(&b, "  %s: %s\n", field, quoted(l.Fixed[field]))
		}
	}
	for _, key := range []string{"rows", "totals", "negative", "zone", "dates", "decimal"} {
		word(key, *l.words()[key])
	}
	for _, key := range []string{"ignore", "remarks", "pay", "seen", "ends"} {
		if all := *l.lists()[key]; len(all) > 0 {
			fmt.Fprintf(&b, "%s: %s\n", key, list(all))
		}
	}
	if len(l.Reasons) > 0 {
		b.WriteString("reasons:\n")
		for _, word := range sorted(l.Reasons) {
			fmt.Fprintf(&b, "  %s: %s\n", quoted(word), quoted(l.Reasons[word]))
		}
	}
	return []byte(b.String())
}

// quoted is a text as YAML takes it for nothing else.
func quoted(s string) string {
	return `"` + strings.NewReplacer(`\`, `\\`, `"`, `\"`, "\n", `\n`, "\r", `\r`).Replace(s) + `"`
}

func sorted[V any](m map[string]V) []string {
	all := make([]string, 0, len(m))
	for k := range m {
		all = append(all, k)
	}
	slices.Sort(all)
	return all
}
