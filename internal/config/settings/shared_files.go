package settings

import (
	"errors"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"go.yaml.in/yaml/v4"

	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/config/connection"
	"github.com/amends-ledger/amends/internal/problem"
	"github.com/amends-ledger/amends/internal/storage/safefile"
	"github.com/amends-ledger/amends/internal/storage/vfs"
)

// readShared reads the file of a rule, which need not exist and may only have that rule's settings.
func readShared(dir string, r Rule, c clock.Clock) (File, error) {
	name := filepath.Join(dir, r.File)
	if _, err := os.Stat(name); errors.Is(err, fs.ErrNotExist) {
		return File{}, nil
	}
	f, err := Read(name, false, c)
	for _, setting := range slices.Sorted(maps.Keys(f.plain)) {
		if Named(setting).Scope != r.Scope {
			return File{}, problem.Usage("%s: %s is not a setting of the %s; set it in the node's own configuration", name, setting, r.Scope)
		}
	}
	return f, err
}

// Validate reports what is wrong with the shared file, or files, that hold the setting.
func (s Setting) Validate(dir string) (err error) {
	if s.Applies == OnSave {
		_, err = connection.GroupNamed(s.Name).Read(dir)
	} else {
		_, err = readShared(dir, s.Rule, nil)
	}
	return err
}

// plainSettings returns a file's settings by name. Values are strings, or lists and maps of values,
// so they compare equal whatever the file's layout and comments.
func plainSettings(root *yaml.Node) map[string]any {
	all := map[string]any{}
	top, _ := plainValue(root).(map[string]any)
	for name, content := range top {
		section, nested := content.(map[string]any)
		if !nested {
			all[name] = content
		}
		for key, value := range section {
			all[name+"."+key] = value
		}
	}
	maps.DeleteFunc(all, func(_ string, value any) bool { return value == nil })
	return all
}

// plainValue keeps scalars as they are written: an ID such as 007 is no number.
func plainValue(n *yaml.Node) any {
	switch {
	case n == nil || n.ShortTag() == "!!null":
		return nil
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

	}
	return n.Value
}

func writeShared(file string, values map[string]given) error {
	top := map[string]map[string]any{}
	for name, v := range values {
		section, key, _ := strings.Cut(name, ".")
		if top[section] == nil {
			top[section] = map[string]any{}
		}
		top[section][key] = v.Value
	}
	text, err := yaml.Marshal(top)
	if err != nil {
		return err
	}
	return safefile.Write(vfs.OS, file, append([]byte("# Settings of all nodes: see docs/operating/configure.md.\n"), text...))
}
