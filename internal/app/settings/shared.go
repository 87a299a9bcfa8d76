package settings

import (
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"

	"github.com/amends-ledger/amends/internal/app/problem"
	"github.com/amends-ledger/amends/internal/clock"
)

// sharedSections describe the ledger and not a machine, so all nodes of a cluster have the same.
var sharedSections = []string{"audit", "backup", "identity", "limits", "nats", "panel", "webhooks"}

// isShared reports whether a setting applies to all nodes.
func isShared(name string) bool {
	section, _, _ := strings.Cut(name, ".")
	return slices.Contains(sharedSections, section) && name != "nats.listen"
}

// ReadShared reads the file with the settings of all nodes. It need not exist.
func ReadShared(name string, c clock.Clock) (File, error) {
	if _, err := os.Stat(name); errors.Is(err, fs.ErrNotExist) {
		return File{}, nil
	}
	f, err := Read(name, false, c)
	if err != nil {
		return f, err
	}
	for _, setting := range slices.Sorted(maps.Keys(f.Values)) {
		if !isShared(setting) {
			return File{}, problem.Usage("%s:%d: %s applies to one node; set it in that node's own configuration", name, f.Values[setting].Line, setting)
		}
	}
	return f, nil
}

// Inherit applies the cluster's settings wherever the node's file, environment and flags set none.
func (c *Config) Inherit(cluster File) error {
	for name, v := range cluster.Values {
		if c.Source[name] != "" {
			continue
		}
		if err := c.Set(name, v.Value); err != nil {
			return err
		}
		c.Source[name] = fmt.Sprintf("%s:%d", v.File, v.Line)
	}
	if len(c.File.Routes) == 0 {
		c.File.Routes = cluster.Routes
	}
	if len(c.File.Providers) == 0 {
		c.File.Providers, c.File.Logins = cluster.Providers, cluster.Logins
	}
	return nil
}

// Shared are the cluster-wide settings that a file has, by name. Values are strings, or lists and
// maps of values, so they compare equal whatever the file's layout and comments.
type Shared map[string]any

// ExtractShared returns those of a valid settings file; nil if the file does not exist.
func ExtractShared(name string) (Shared, error) {
	data, _, err := readConfig(name)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	var document yaml.Node
	if err == nil {
		err = yaml.Unmarshal(data, &document)
	}
	if err != nil {
		return nil, fmt.Errorf("read %s: %w", name, err)
	}
	all := Shared{}
	for _, root := range document.Content {
		top, _ := plainValue(root).(map[string]any)
		for section, content := range top {
			settings, _ := content.(map[string]any)
			for key, value := range settings {
				if isShared(section+"."+key) && value != nil {
					all[section+"."+key] = value
				}
			}
		}
	}
	return all, nil
}

// plainValue keeps scalars as they are written: an ID such as 007 is no number.
func plainValue(n *yaml.Node) any {
	switch {
	case n.Kind == yaml.AliasNode:
		return plainValue(n.Alias)
	case n.Kind == yaml.MappingNode:
		m := map[string]any{}
		for pair := range slices.Chunk(n.Content, 2) {
			m[pair[0].Value] = plainValue(pair[1])
		}
		return m
	case n.Kind == yaml.SequenceNode:
		list := []any{}
		for _, item := range n.Content {
			list = append(list, plainValue(item))
		}
		return list
	case n.ShortTag() == "!!null":
		return nil
	}
	return n.Value
}

// Format returns the settings as a settings file.
func (s Shared) Format() ([]byte, error) {
	top := map[string]map[string]any{}
	for name, value := range s {
		section, key, _ := strings.Cut(name, ".")
		if top[section] == nil {
			top[section] = map[string]any{}
		}
		top[section][key] = value
	}
	text, err := yaml.Marshal(top)
	return append([]byte("# Settings of all nodes: see docs/operating/configure.md.\n"), text...), err
}
