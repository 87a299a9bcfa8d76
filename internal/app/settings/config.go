// Package settings declares every setting in one table, and loads, merges, watches and saves them.
package settings

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/knadh/koanf/maps"
	"github.com/knadh/koanf/v2"

	"github.com/amends-ledger/amends/explain"
	"github.com/amends-ledger/amends/internal/app/problem"
)

// Setting is something that the settings file, the surroundings or a flag can say; of
// several the last one counts.
type Setting struct {
	Name    string `json:"name"` // also its key in the file, with a dot between levels
	Flag    string `json:"flag"`
	Env     string `json:"env"`
	Default string `json:"default"`
	Meaning string `json:"meaning"`

	check func(string) error // what is wrong with a value; nil takes any
}

// All lists them all: those of every verb here, those of serve beside what they
// are for.
var All = slices.Concat([]Setting{
	{Name: "config", Flag: "--config", Env: "AMENDS_CONFIG", Meaning: "configuration file; defaults to amends.yaml in the data directory, if it exists"},
	{Name: "home", Flag: "--home", Env: "AMENDS_HOME", Meaning: "data directory; amends demo ignores the environment variable"},
	{Name: "context", Flag: "--context", Env: "AMENDS_CONTEXT", Meaning: "remote server to run commands against, as named in amends context add; defaults to the selected context. '' means the local ledger; --home overrides it"},
	{Name: "merchant", Flag: "--merchant", Env: "AMENDS_MERCHANT", Meaning: "merchant to act on; if unset, lists cover all merchants and other commands use the only merchant"},
	{Name: "lang", Flag: "--lang", Env: "AMENDS_LANG", Meaning: "language: en, zh-Hans or zh-Hant; defaults to LC_ALL, LC_MESSAGES or LANG", check: checkLang},
	{Name: "output", Flag: "--output", Env: "AMENDS_OUTPUT", Default: "table", Meaning: "output format: table, json, jsonl or csv", check: oneOf("table", "json", "jsonl", "csv")},
	{Name: "color", Flag: "--color", Env: "AMENDS_COLOR", Default: "auto", Meaning: "colored output: auto, always or never; respects NO_COLOR", check: oneOf("auto", "always", "never")},
	{Name: "views", Flag: "--views", Env: "AMENDS_VIEWS", Meaning: "database for views: postgres://USER@HOST/DATABASE (PostgreSQL 15 or later, one schema per ledger); defaults to views.db in the data directory. With a remote event store, nodes also share the vault, orders, webhooks, tokens and second factors there", check: CheckViewsAddress},
	{Name: "store.url", Flag: "--store", Env: "AMENDS_STORE", Meaning: "event store: nats://HOST:PORT/STREAM (NATS JetStream), kurrentdb://USER:PASSWORD@HOST:2113 or esdb://… (KurrentDB), or folder; defaults to the store last used, or the data directory for a new ledger", check: CheckStore},
	{Name: "store.credentials", Env: "AMENDS_STORE_CREDENTIALS", Meaning: "credentials file for a NATS event store, in nsc format"},
	{Name: "store.ca", Env: "AMENDS_STORE_CA", Meaning: "PEM file with the CA certificates for the event store; defaults to the system roots"},
	{Name: "timeout", Flag: "--timeout", Env: "AMENDS_TIMEOUT", Default: "0s", Meaning: "command timeout; 0s means none, but a command waits at most 30s for work that it started", check: checkDuration},
}, Serving)

// EnvPrefix begins every name in the surroundings that is ours.
const EnvPrefix = "AMENDS_"

// TokenEnv is where context add finds a token that is in no file.
const TokenEnv = EnvPrefix + "TOKEN"

// Config is what the settings are in this invocation, and who says so.
type Config struct {
	values *koanf.Koanf
	Source map[string]string // by name; none: the default
	File   File
	Own    map[string]Given // what this node itself sets of the ledger's settings
}

// layer is what one source says, by name.
type layer map[string]any

// ReadBytes implements koanf.Provider, which asks for one of two.
func (l layer) ReadBytes() ([]byte, error) { return nil, errors.ErrUnsupported }

// Read implements koanf.Provider.
func (l layer) Read() (map[string]any, error) { return maps.Unflatten(l, "."), nil }

// Text is a setting's value.
func (c *Config) Text(name string) string { return c.values.String(name) }

// New puts the settings together: of default, file, environment and flag the
// last one that says something counts. flag tells what a flag was given.
func New(file File, env func(string) string, flag func(name string) (value string, given bool)) (*Config, error) {
	c := &Config{values: koanf.New("."), Source: map[string]string{}, File: file}
	defaults, written, around, given := layer{}, layer{}, layer{}, layer{}
	for _, s := range All {
		defaults[s.Name] = s.Default
	}
	for name, v := range file.Values {
		written[name], c.Source[name] = v.Value, fmt.Sprintf("%s:%d", v.File, v.Line)
	}
	for _, s := range All {
		if value := env(s.Env); value != "" {
			if err := s.verify(value); err != nil {
				return nil, problem.Usage("%s: %v", s.Env, err)
			}
			around[s.Name], c.Source[s.Name] = value, s.Env
		}
		if s.Flag == "" {
			continue
		}
		if value, ok := flag(strings.TrimPrefix(s.Flag, "--")); ok {
			if err := s.verify(value); err != nil {
				return nil, problem.Usage("%s: %v", s.Flag, err)
			}
			given[s.Name], c.Source[s.Name] = value, "flag"
		}
	}
	for _, l := range []layer{defaults, written, around, given} {
		if err := c.values.Load(l, nil); err != nil {
			return nil, fmt.Errorf("load configuration: %w", err)
		}
	}
	c.Own = c.givenLedger()
	return c, nil
}

// Set overrules what was said of a setting.
func (c *Config) Set(name, value string) error { return c.values.Set(name, value) }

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
