package settings

import (
	"maps"
	"os"
	"slices"

	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/problem"
)

// Embedded returns the settings of a ledger inside another program: those of a file, which need not
// exist, overridden by the program's. The environment belongs to that program, and is not read.
func Embedded(fileName string, overrides map[string]string) (c *Config, err error) {
	var file File
	if _, absent := os.Lstat(fileName); absent == nil {
		if file, err = Read(fileName, false, clock.Real{}); err != nil {
			return nil, err
		}
	}
	if c, err = New(file, func(string) string { return "" }, func(string) (string, bool) { return "", false }); err != nil {
		return nil, err
	}
	for _, name := range slices.Sorted(maps.Keys(overrides)) {
		i := slices.IndexFunc(All, func(s Setting) bool { return s.Name == name })
		if i < 0 {
			return nil, problem.Usage("unknown setting %q: amends config reference lists them", name)
		}
		if overrides[name] == "" { // as with an empty environment variable
			continue
		}
		if err := All[i].verify(overrides[name]); err != nil {
			return nil, problem.Usage("setting %s: %v", name, err)
		}
		c.give(All[i], overrides[name], "Options.Settings")
	}
	if c.Source["nats.url"] == "" { // a library opens no port unasked
		c.Set("nats.url", NATSOff)
	}
	return c, nil
}
