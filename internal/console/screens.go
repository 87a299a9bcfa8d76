package console

import (
	"cmp"
	"embed"
	"fmt"
	"html/template"
	"io/fs"
	"net/url"
	"path"
	"regexp"
	"slices"
	"strings"
	"sync"
	"unicode"
	"unicode/utf8"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/text/explain"
	"github.com/amends-ledger/amends/internal/text/railtext"
	"github.com/amends-ledger/amends/internal/text/texts"
)

//go:embed templates/*.html
var TemplateFiles embed.FS

// pageTemplate returns the template of a page with the shell and the parts, in one language.
type pageTemplate = func() (*template.Template, error)

// ParseTemplates prepares every page once for each language: its functions know the language, so
// that no part needs to be told. A page is parsed when it is first shown, because each holds
// its own copy of all parts, and most are never shown in most languages.
func (c *Console) ParseTemplates(frame, shared fs.FS, screens []Screen) error {
	const parts = "templates/parts*.html"
	c.Templates = map[string]pageTemplate{}
	for _, lang := range explain.Langs() {
		base, err := template.New("shell.html").Funcs(Functions(lang, c.assets.address)).Option("missingkey=error").ParseFS(frame, "templates/shell.html", parts)
		if err == nil {
			_, err = base.ParseFS(shared, parts)
		}
		if err != nil {
			return err
		}
		for _, s := range append([]Screen{{Templates: frame}, {Templates: shared}}, screens...) {
			names, _ := fs.Glob(s.Templates, "templates/*.html") // only a malformed pattern fails
			own, _ := fs.Glob(s.Templates, parts)
			for _, name := range names {
				page := strings.TrimSuffix(path.Base(name), ".html")
				if page == "shell" || slices.Contains(own, name) {
					continue
				}
				c.Templates[string(lang)+"/"+page] = sync.OnceValues(func() (*template.Template, error) {
					t, err := base.Clone()
					if err != nil {
						return nil, err
					}
					return t.ParseFS(s.Templates, append([]string{name}, own...)...)
				})
			}
		}
	}
	return nil
}

// Functions are what templates can call. assets are the addresses of the static files, by name.
func Functions(lang explain.Lang, assets map[string]string) template.FuncMap {
	return template.FuncMap{
		"t":          func(name string, pairs ...any) string { return Say(lang, name, pairs...) },
		"label":      func(kind, code string) string { return Capital(lang, explain.Label(lang, explain.Kind(kind), code)) },
		"isZeroSum":  func(s types.Sum) bool { return MinorOf(s) == 0 },
		"head":       func(listing, key string) string { return explain.Header(lang, listing, key) },
		"account":    func(payee string) string { return AccountText(lang, payee) },
		"customer":   func(account string) string { return CustomerText(lang, account) },
		"stateLabel": func(code string) string { return StateLabel(lang, code) },
		"rail":       func(name string) string { return railtext.Name(string(lang), name) },
		"cause":      func(cause string) string { return railtext.Cause(string(lang), cause) },
		"trouble":    func(text string) string { return troubleText(lang, text) },
		"lack":       func(text string) string { return railtext.ExplainLack(string(lang), text) },
		"expiry":     func(text string) string { return railtext.ExplainExpiry(string(lang), text) },
		"unverified": unverified,
		"trialName":  trialName,
		"split":      strings.Split,
		"languages":  explain.Langs,
		"money":      ShowMoney,
		"rows":       PageHead,
		"tone":       tone,
		"icon":       icon,
		"asset":      func(name string) string { return assets[name] },
		"field":      newField,
		"lang":       func() explain.Lang { return lang },
		"seg":        Escape,
		"actor":      func(who string) string { return explain.Actor(lang, domain.ParseActor(who)) },
		"parseActor": domain.ParseActor,
		"state":      func(service string) string { return strings.TrimPrefix(service, "none") },
		"sign":       func(m *types.Money) string { return SignOf(m) },
		"reason": func(code, label string) string {
			return ReasonLabel(lang, code, label)
		},
		"orderTail": func(no string) string { return orderTail(lang, no) },
		"duration":  func(minutes int) string { return duration(lang, minutes) },
		"isZero":    IsZero,
		"states": func() []string {
			return slices.Concat(StateGroups[1].States, StateGroups[2].States, StateGroups[3].States, StateGroups[4].States)
		},
		"resolutions": func() []string { return []string{"matched_later", "rail_corrected", "our_error", "written_off"} },
		"dict":        dict,
		"columns":     func() []string { return recordColumns },
		"codes":       func(kind string) []string { return KnownCodes[kind] },
	}
}

// dict is several things for a part that takes one: pairs of names and values.
func dict(pairs ...any) (map[string]any, error) {
	all := map[string]any{}
	for i := 0; i+1 < len(pairs); i += 2 {
		name, ok := pairs[i].(string)
		if !ok {
			return nil, fmt.Errorf("a name that is a %T", pairs[i])
		}
		all[name] = pairs[i+1]
	}
	return all, nil
}

// Capital is a word that stands alone, with a capital where the language has them.
func Capital(lang explain.Lang, word string) string {
	if lang != explain.English || word == "" {
		return word
	}
	first, size := utf8.DecodeRuneInString(word)
	return string(unicode.ToUpper(first)) + word[size:]
}

// Escape is a text as one part of an address.
func Escape(text string) string { return url.PathEscape(text) }

// signs are what amounts of a currency begin with; others begin with their code.
var signs = map[string]string{"CNY": "¥", "USD": "$", "EUR": "€", "GBP": "£", "JPY": "¥", "HKD": "HK$", "TWD": "NT$", "SGD": "S$"}

// SignOf is what stands before an amount that is typed.
func SignOf(m *types.Money) string {
	if m == nil {
		return ""
	}
	return cmp.Or(signs[m.Currency], m.Currency)
}

// written are amounts as package explain writes them into sentences.
var written = regexp.MustCompile(`\b([A-Z]{3}) ([0-9]+(?:\.[0-9]+)?)\b`)

// Amounts makes those of a sentence look like all others on the page.
func Amounts(text string) string {
	return written.ReplaceAllStringFunc(text, func(found string) string {
		currency, amount, _ := strings.Cut(found, " ")
		if signs[currency] == "" {
			return found
		}
		shown, _ := ShowMoney(types.Money{Amount: amount, Currency: currency}) // it takes one
		return shown
	})
}

// ShowMoney is an amount as people write it: ¥1,234.50. It takes a types.Money or
// types.Sum, or a pointer to one; nil is a dash.
func ShowMoney(v any) (string, error) {
	var m types.Sum
	switch v := v.(type) {
	case types.Money:
		m = types.Sum(v)
	case types.Sum:
		m = v
	case *types.Money:
		if v == nil {
			return "–", nil
		}
		m = types.Sum(*v)
	case *types.Sum:
		if v == nil {
			return "–", nil
		}
		m = *v
	default:
		return "", fmt.Errorf("money of a %T", v)
	}
	amount, minus := strings.CutPrefix(m.Amount, "-")
	whole, part, broken := strings.Cut(amount, ".")
	var b strings.Builder
	if minus {
		b.WriteString("−")
	}
	if sign, ok := signs[m.Currency]; ok {
		b.WriteString(sign)
	} else if m.Currency != "" {
		b.WriteString(m.Currency + "\u00a0")
	}
	for i, digit := range whole {
		if i > 0 && (len(whole)-i)%3 == 0 {
			b.WriteByte(',')
		}
		b.WriteRune(digit)
	}
	if broken {
		b.WriteString("." + part)
	}
	return b.String(), nil
}

// tone is the colour of a state: good, bad, wait or none.
func tone(state string) string {
	switch state {
	case "PAID", "open", "enabled", "done":
		return "good"
	case "FAILED", "RETURNED", "REFUSED", "REJECTED", "UNKNOWN", "suspended", "failed":
		return "bad"
	case "AWAITING_SMS", "AWAITING_APPROVAL", "AUTHORIZED", "SUBMITTED", "REQUESTED", "waiting", "running":
		return "wait"
	}
	return "none"
}

// field is a labelled control of a form, for the template "field".
type field struct {
	Name, Label, Value string
	Type, Help, Error  string
	Mode               string // of the keyboard on a phone: decimal, numeric
	Complete           string // autocomplete
	Placeholder        string // what the empty field means
	Prefix             string // before what is typed, such as a currency
	Rows               int    // more than none: several lines
	Max                int    // characters
	Required, Focus    bool
}

// newField makes one from its name, label and value, and pairs of what else it has.
func newField(name, label, value string, more ...any) (field, error) {
	f := field{Name: name, Label: label, Value: value, Type: "text", Complete: "off"}
	for i := 0; i+1 < len(more); i += 2 {
		key, _ := more[i].(string) // another type is none of the names
		var ok bool
		switch v := more[i+1].(type) {
		case string:
			to, known := map[string]*string{
				"type": &f.Type, "help": &f.Help, "error": &f.Error, "mode": &f.Mode, "complete": &f.Complete, "prefix": &f.Prefix, "placeholder": &f.Placeholder,
			}[key]
			if ok = known; ok {
				*to = v
			}
		case int:
			to, known := map[string]*int{"rows": &f.Rows, "max": &f.Max}[key]
			if ok = known; ok {
				*to = v
			}
		case bool:
			to, known := map[string]*bool{"required": &f.Required, "focus": &f.Focus}[key]
			if ok = known; ok {
				*to = v
			}
		}
		if !ok {
			return f, fmt.Errorf("a field has no %v that is a %T", more[i], more[i+1])
		}
	}
	return f, nil
}

// StateLabel is a payout's state as pages name it.
func StateLabel(lang explain.Lang, code string) string {
	short, _ := texts.In(string(lang)).Text("short.label.state." + code) // exports must keep their label
	return cmp.Or(short, Capital(lang, explain.Label(lang, "state", code)))
}
