// Package settings declares every setting in one table, and loads, merges, watches and saves them.
package settings

import (
	"fmt"
	"slices"
	"strings"
	"sync"

	"github.com/amends-ledger/amends/internal/problem"
	"github.com/amends-ledger/amends/internal/text/explain"
)

// EnvPrefix begins every name in the surroundings that is ours.
const EnvPrefix = "AMENDS_"

// TokenEnv is where context add finds a token that is in no file.
const TokenEnv = EnvPrefix + "TOKEN"

// Config is what the settings are in this invocation, and who says so.
type Config struct {
	mu     sync.RWMutex // of values, which a reopening changes while requests are served
	values map[string]string
	Source map[string]string // by name; none: the default
	File   File
	own    map[string]given // what this node itself sets of the ledger's settings
}

// Text is a setting's value.
func (c *Config) Text(name string) string {
	c.mu.RLock()
	defer c.mu.RUnlock()
	return c.values[name]
}

// New puts the settings together: of default, file, environment and flag the
// last one that says something counts. flag tells what a flag was given.
func New(file File, env func(string) string, flag func(name string) (value string, given bool)) (*Config, error) {
	c := &Config{values: map[string]string{}, own: map[string]given{}, Source: map[string]string{}, File: file}
	for _, s := range All {
		c.values[s.Name] = s.Default
		if v, ok := file.Values[s.Name]; ok {
			c.give(s, v.Value, fmt.Sprintf("%s:%d", v.File, v.Line))
		}
		if value := env(s.Env); value != "" {
			if err := s.verify(value); err != nil {
				return nil, problem.Usage("%s: %v", s.Env, err)
			}
			c.give(s, value, s.Env)
		}
		if value, ok := flag(strings.TrimPrefix(s.Flag, "--")); ok && s.Flag != "" {
			if err := s.verify(value); err != nil {
				return nil, problem.Usage("%s: %v", s.Flag, err)
			}
			c.give(s, value, "flag")
		}
	}
	return c, nil
}

// Set overrules what was said of a setting.
func (c *Config) Set(name, value string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.values[name] = value
}

// give sets a value of the node's own configuration.
func (c *Config) give(s Setting, value, source string) {
	c.values[s.Name], c.Source[s.Name] = value, source
	if s.Scope == Ledger && value != "" {
		c.own[s.Name] = given{value, c.File.Values[s.Name].Value == value}
	}
}

func (s *Setting) verify(value string) error {
	if s.check == nil || value == "" {
		return nil
	}
	return s.check(value)
}

func checkLang(text string) error {
	if _, ok := explain.Parse(text); !ok {
		return fmt.Errorf("unsupported language %s; this release supports %s", text, Spoken())
	}
	return nil
}

// Spoken are the languages that this release knows.
func Spoken() string {
	var all []string
	for _, l := range explain.Langs() {
		all = append(all, string(l))
	}
	return strings.Join(all, ", ")
}

// Unknown are names in the surroundings that begin like ours and are none.
func Unknown(environ []string) (names []string) {
	for _, line := range environ {
		name, _, _ := strings.Cut(line, "=")
		if strings.HasPrefix(name, EnvPrefix) && name != TokenEnv && !slices.ContainsFunc(All, func(s Setting) bool { return s.Env == name }) {
			names = append(names, name)
		}
	}
	slices.Sort(names)
	return names
}

// testEnvPrefix begins the variables of the test suite, which the programs that it starts inherit.
const testEnvPrefix = EnvPrefix + "TEST_"

// EnvWarnings has a line for each unknown environment variable. If one spells a setting's name in
// the settings file, as AMENDS_STORE_URL does, the line names the right variable.
func EnvWarnings(environ []string) (lines []string) {
	for _, name := range Unknown(environ) {
		if strings.HasPrefix(name, testEnvPrefix) {
			continue
		}
		line := "environment variable " + name + " is not a setting"
		for _, s := range All {
			if name == EnvPrefix+strings.ToUpper(strings.ReplaceAll(s.Name, ".", "_")) {
				line += "; " + s.Name + " is set by " + s.Env
			}
		}
		lines = append(lines, line)
	}
	return lines
}
