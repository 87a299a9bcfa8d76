package print

import (
	"encoding/json"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/problem"
	"github.com/amends-ledger/amends/internal/text/explain"
)

// Fact is one member of something that is shown as a list of names and values.
type Fact struct {
	Name  string `json:"name" col:"name"`
	Value string `json:"value" col:"value"`
}

// Facts writes one thing: as its JSON, or a line for each of its members.
func (p *Printer) Facts(v any) error {
	if p.Format == AsJSON || p.Format == AsJSONL {
		return p.Object(v)
	}
	var all []Fact
	members, err := Members(v)
	if err != nil {
		return err
	}
	for _, m := range members {
		if p.Format == AsTable {
			m.Value = plainList(m.Value)
		}
		if p.Format == AsTable && (m.Value == "" || m.Value == "null") {
			continue
		}
		all = append(all, m)
	}
	if p.Format == AsCSV {
		return Listing[Fact]{Rows: Each(all)}.Show(p)
	}
	width := 0
	merchant := ""
	if i := slices.IndexFunc(all, func(f Fact) bool { return f.Name == "merchant" }); i >= 0 {
		merchant = all[i].Value
	}
	for i := range all {
		all[i].Value = p.factValue(merchant, all[i])
		all[i].Name = explain.Column(p.Lang(), "facts", all[i].Name)
		width = max(width, Width(all[i].Name))
	}
	for _, f := range all {
		fmt.Fprintf(p.Out, "%s%s  %s\n", f.Name, strings.Repeat(" ", width-Width(f.Name)), problem.OneLine(f.Value))
	}
	return nil
}

// plainList is a list of texts as people write one; any other value is as it is.
func plainList(value string) string {
	var texts []string
	if strings.HasPrefix(value, "[") && json.Unmarshal([]byte(value), &texts) == nil {
		return strings.Join(texts, ", ")
	}
	return value
}

// Label is a code for a cell of a listing: a word of the language in tables, where
// that is not English; the code for scripts.
func (p *Printer) Label(kind explain.Kind, code string) string {
	if p.Format != AsTable || p.Lang() == explain.English {
		return code
	}
	if kind == explain.ServiceState {
		code = strings.TrimPrefix(code, "none")
	}
	return explain.Label(p.Lang(), kind, code)
}

// TableLabel is like Label, but gives the label in English tables too.
func (p *Printer) TableLabel(kind explain.Kind, code string) string {
	if p.Format != AsTable {
		return code
	}
	return explain.Label(p.Lang(), kind, code)
}

// factValue is a value for people: what is a word of a program in the JSON is one
// Of their language, where that is not English.
func (p *Printer) factValue(merchant string, f Fact) string {
	if strings.HasSuffix(f.Name, "_at") {
		return p.Time(merchant, f.Value)
	}
	if p.Lang() == explain.English {
		return f.Value
	}
	switch f.Value {
	case "true":
		return p.Words.Say("yes")
	case "false":
		return p.Words.Say("no")
	}
	switch f.Name {
	case "service":
		return explain.Label(p.Lang(), explain.ServiceState, strings.TrimPrefix(f.Value, "none"))
	case "mode":
		return explain.Label(p.Lang(), explain.Mode, f.Value)
	case "entity_type":
		return explain.Label(p.Lang(), explain.EntityType, f.Value)
	case "state":
		return explain.Label(p.Lang(), explain.OrderState, f.Value)
	case "agreed_by", "suspended_by":
		return explain.Actor(p.Lang(), domain.ParseActor(f.Value))
	}
	return f.Value
}

// YesNo is for listings: words of the language in tables, yes and no for scripts.
func (p *Printer) YesNo(yes bool) string {
	word := "no"
	if yes {
		word = "yes"
	}
	if p.Format == AsTable {
		return p.Words.Say(word)
	}
	return word
}

// Bool is like YesNo, but gives scripts true and false.
func (p *Printer) Bool(is bool) string {
	if p.Format == AsTable {
		return p.YesNo(is)
	}
	return strconv.FormatBool(is)
}

// Members are the members of a struct as its JSON has them, in its order.
func Members(v any) (all []Fact, err error) {
	b, err := json.Marshal(v)
	if err != nil {
		return nil, err
	}
	dec := json.NewDecoder(strings.NewReader(string(b)))
	if _, err := dec.Token(); err != nil { // {
		return nil, err
	}
	for dec.More() {
		name, err := dec.Token()
		if err != nil {
			return nil, err
		}
		var value json.RawMessage
		if err := dec.Decode(&value); err != nil {
			return nil, err
		}
		var text string
		if json.Unmarshal(value, &text) != nil {
			text = string(value)
		}
		all = append(all, Fact{fmt.Sprint(name), text})
	}
	return all, nil
}
