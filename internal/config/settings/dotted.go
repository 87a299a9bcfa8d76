package settings

import (
	"slices"
	"strings"

	"go.yaml.in/yaml/v4"
)

// nestDottedKeys moves a key such as backup.strict, as the manual spells it, into its section. A
// setting that is given in both forms becomes a duplicate key.
func nestDottedKeys(mapping *yaml.Node) {
	if mapping.Kind != yaml.MappingNode {
		return
	}
	var dotted [][]*yaml.Node
	var others []*yaml.Node
	for pair := range slices.Chunk(mapping.Content, 2) {
		if strings.Contains(pair[0].Value, ".") {
			dotted = append(dotted, pair)
		} else {
			others = append(others, pair...)
		}
	}
	mapping.Content = others
	for _, pair := range dotted {
		outer, inner := *pair[0], *pair[0]
		outer.Value, inner.Value, _ = strings.Cut(pair[0].Value, ".")
		section := sectionOf(mapping, &outer)
		section.Content = append(section.Content, &inner, pair[1])
		nestDottedKeys(section)
	}
}

// sectionOf returns the mapping under a key, which it adds if necessary.
func sectionOf(mapping, key *yaml.Node) *yaml.Node {
	empty := &yaml.Node{Kind: yaml.MappingNode, Tag: "!!map", Line: key.Line, Column: key.Column}
	for pair := range slices.Chunk(mapping.Content, 2) {
		if pair[0].Value != key.Value {
			continue
		}
		if pair[1].ShortTag() == "!!null" { // its settings are commented out
			pair[1] = empty
		}
		if pair[1].Kind == yaml.MappingNode {
			return pair[1]
		}
	}
	mapping.Content = append(mapping.Content, key, empty)
	return empty
}
