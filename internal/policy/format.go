package policy

import (
	"bytes"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"go.yaml.in/yaml/v4"

	"github.com/amends-ledger/amends/domain"
)

// Format writes a policy as a document without comments, its keys in the order of
// Keys. A key whose default it lacks is written as none, so Parse reads the same policy back.
func Format(name string, p domain.Policy) []byte {
	var b bytes.Buffer
	writeHead(&b, name, p.Currency())
	standard := Default(p.Currency())
	for _, k := range Keys() {
		if k.Given(&p) {
			k.write(&b, &p)
		} else if k.isLifted(&p, &standard) {
			fmt.Fprintf(&b, "%s: %s\n", k.Name, k.written(&p))
		}
	}
	return b.Bytes()
}

func writeHead(b *bytes.Buffer, name string, c domain.Currency) {
	fmt.Fprintf(b, "%s: %s\n", keyName, scalar(name))
	if c != "" {
		fmt.Fprintf(b, "%s: %s\n", keyCurrency, scalar(string(c)))
	}
}

// write adds the key's line, or its lines.
func (k Key) write(b *bytes.Buffer, p *domain.Policy) {
	labels, ok := k.field(p).(*map[string]string)
	if !ok {
		fmt.Fprintf(b, "%s: %s\n", k.Name, k.yaml(p))
		return
	}
	fmt.Fprintf(b, "%s:\n", k.Name)
	for _, code := range slices.Sorted(maps.Keys(*labels)) {
		fmt.Fprintf(b, "  %s: %s\n", scalar(code), scalar((*labels)[code]))
	}
}

// written is yaml also for a key that the policy does not give.
func (k Key) written(p *domain.Policy) string {
	labels, isMap := k.field(p).(*map[string]string)
	switch {
	case isMap && k.Given(p):
		var pairs []string
		for _, code := range slices.Sorted(maps.Keys(*labels)) {
			pairs = append(pairs, scalar(code)+": "+scalar((*labels)[code]))
		}
		return "{" + strings.Join(pairs, ", ") + "}"
	case k.Given(p), k.Kind() == Flag:
		return k.yaml(p)
	case k.BuiltIn > 0:
		return strconv.Itoa(k.BuiltIn)
	}
	return None
}

// yaml is the key's value as it stands in a document, on one line.
func (k Key) yaml(p *domain.Policy) string {
	switch f := k.field(p).(type) {
	case **domain.Money:
		return strconv.Quote((*f).Amount())
	case **domain.Percent:
		return strconv.Quote((*f).String())
	case *int:
		return strconv.Itoa(*f)
	case *bool:
		return strconv.FormatBool(*f)
	case *[]string:
		return flow(*f)
	case *[]domain.Rule:
		var words []string
		for _, r := range *f {
			words = append(words, string(r))
		}
		return flow(words)
	case *string:
		return scalar(*f)
	case *map[string]string:
		var pairs []string
		for _, code := range slices.Sorted(maps.Keys(*f)) {
			pairs = append(pairs, code+": "+(*f)[code])
		}
		return strings.Join(pairs, ", ")
	}
	panic("policy: key " + k.Name + " has no way to be written")
}

func flow(words []string) string {
	quoted := make([]string, len(words))
	for i, w := range words {
		quoted[i] = scalar(w)
	}
	return "[" + strings.Join(quoted, ", ") + "]"
}

// scalar is a text in YAML on one line: in quotes where it has to be, also within
// a list in brackets and as a key.
func scalar(s string) string {
	if plain(s) {
		return s
	}
	quoted, err := yaml.Marshal(&yaml.Node{Kind: yaml.ScalarNode, Tag: "!!str", Style: yaml.DoubleQuotedStyle, Value: s})
	if err != nil {
		panic(fmt.Sprintf("policy: the text %q does not encode: %v", s, err))
	}
	return string(bytes.TrimSpace(quoted))
}

// olderTruth are words that readers of YAML 1.1 take for true or false.
var olderTruth = []string{"y", "n", "yes", "no", "on", "off"}

// plain tells whether s reads back as itself without quotes wherever a text stands,
// by asking the reader: in a list in brackets, as a value, as a key. A dash, for
// instance, is a text in the first alone.
func plain(s string) bool {
	if slices.Contains(olderTruth, strings.ToLower(s)) || strings.ContainsAny(s, ":#&*!|>'\"%@`{}[],\n\t") {
		return false
	}
	for _, place := range [...]struct {
		text string
		kind yaml.Kind
		of   int // how many nodes it has
		at   int // which of them is s
	}{{"[" + s + "]", yaml.SequenceNode, 1, 0}, {"k: " + s, yaml.MappingNode, 2, 1}, {s + ": v", yaml.MappingNode, 2, 0}} {
		var n yaml.Node
		if err := yaml.Unmarshal([]byte(place.text), &n); err != nil || len(n.Content) != 1 {
			return false
		}
		in := n.Content[0]
		if in.Kind != place.kind || len(in.Content) != place.of {
			return false
		}
		if t := in.Content[place.at]; t.Kind != yaml.ScalarNode || t.ShortTag() != "!!str" || t.Value != s {
			return false
		}
	}
	return true
}
