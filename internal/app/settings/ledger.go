package settings

import (
	"errors"
	"io/fs"
	"maps"
	"os"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/internal/app/problem"
)

// ledgerSettings decide what the ledger does with payouts and people, so no node has values of its
// own for them. They are backed up, and therefore hold no secret and name no system that a restored
// copy must not write to.
var ledgerSettings = []string{"claims.url", "claims.webhook", "privacy.retention_days"}

// ReadLedger returns the values in the file of the ledger's settings, which need not exist.
func ReadLedger(file string) (map[string]string, error) {
	values := map[string]string{}
	if _, err := os.Stat(file); errors.Is(err, fs.ErrNotExist) {
		return values, nil
	}
	f, err := Read(file, false, nil)
	if err != nil {
		return nil, err
	}
	for name, v := range f.Values {
		values[name] = v.Value
	}
	if len(f.Routes)+len(f.Providers) > 0 || slices.ContainsFunc(slices.Collect(maps.Keys(values)), func(name string) bool { return !slices.Contains(ledgerSettings, name) }) {
		return nil, problem.Usage("%s may only set %s; move the other settings to amends.yaml", file, strings.Join(ledgerSettings, ", "))
	}
	return values, nil
}

// Given is a node's own value for a setting of the ledger.
type Given struct {
	Value  string `json:"value"`
	InFile bool   `json:"in_file"` // and not in the environment
}

// givenLedger must be called before UseLedger replaces the values.
func (c *Config) givenLedger() map[string]Given {
	all := map[string]Given{}
	for _, name := range ledgerSettings {
		if value := c.Text(name); c.Source[name] != "" && value != "" {
			all[name] = Given{value, c.File.Values[name].Value == value}
		}
	}
	return all
}

// UseLedger makes the values in file those in force, whatever the node itself sets.
func (c *Config) UseLedger(file string) error {
	stored, err := ReadLedger(file)
	for _, s := range All {
		if err != nil || !slices.Contains(ledgerSettings, s.Name) {
			continue
		}
		value, ok := stored[s.Name]
		if own, given := c.Own[s.Name]; ok && value != own.Value {
			c.Source[s.Name] = file
		} else if value = own.Value; !given {
			value = s.Default
			delete(c.Source, s.Name)
		}
		err = c.Set(s.Name, value)
	}
	return err
}
