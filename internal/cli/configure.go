package cli

import (
	"cmp"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/amends-ledger/amends/internal/config/settings"
	"github.com/amends-ledger/amends/internal/demo"
	"github.com/amends-ledger/amends/internal/problem"
	"github.com/amends-ledger/amends/internal/text/explain"
	"github.com/amends-ledger/amends/internal/text/texts"
)

// noConfig are verbs that help where settings are wrong.
var noConfig = []string{"help", "version", "completion", "man", "__complete", "__completeNoDesc"}

// configure takes the settings from the file, the environment and the flags, and gives
// what no flag says to the flags' variables.
func (a *app) configure(cmd *cobra.Command) (err error) {
	flags := cmd.Flags()
	flags.Visit(func(f *pflag.Flag) { a.Flags = append(a.Flags, f.Name) })
	var file settings.File
	if !slices.Contains(noConfig, topVerb(cmd)) {
		a.warnOfEnvironment(cmd)
		if file, err = a.readConfigFile(cmd); err != nil {
			return err
		}
	}
	a.Settings, err = settings.New(file, a.Env, func(name string) (string, bool) {
		f := flags.Lookup(name)
		if f == nil || !f.Changed {
			return "", false
		}
		return f.Value.String(), true
	})
	if err != nil {
		return err
	}
	for _, s := range settings.All {
		flag := flags.Lookup(strings.TrimPrefix(s.Flag, "--"))
		if a.Settings.Source[s.Name] == "" || s.Flag == "" || flag == nil || flag.Changed || s.Name == "home" {
			continue
		}
		if err := flags.Set(flag.Name, a.Settings.Text(s.Name)); err != nil {
			return problem.Usage("%s: %v", a.Settings.Source[s.Name], err)
		}
	}
	return a.chooseLanguage()
}

// warnOfEnvironment names misspelled variables, which would otherwise leave a setting at its
// default without a sign. serve logs them, and config check fails on them.
func (a *app) warnOfEnvironment(cmd *cobra.Command) {
	if verb := topVerb(cmd); verb == "serve" || verb == "config" && cmd.Name() == "check" {
		return
	}
	for _, line := range settings.EnvWarnings(os.Environ()) {
		a.Note("! %s", problem.OneLine(line))
	}
}

// readConfigFile reads the file that is named, or that of the ledger if it has one.
func (a *app) readConfigFile(cmd *cobra.Command) (file settings.File, err error) {
	name := cmp.Or(a.config, a.Env("AMENDS_CONFIG"))
	named := name != ""
	if !named {
		folder, err := a.HomeFolder()
		if topVerb(cmd) == "demo" && a.Home == "" {
			folder, err = demo.Home, nil
		}
		if err != nil {
			return file, nil //nolint:nilerr // a verb that needs the folder says so
		}
		name = filepath.Join(folder, settings.NodeFile)
		if _, err := os.Lstat(name); err != nil {
			return file, nil //nolint:nilerr // there is none
		}
	}
	return settings.Read(name, named, a.WallClock())
}

func (a *app) chooseLanguage() error {
	if a.Language == "" {
		a.Language = string(explain.Match(cmp.Or(a.Env("LC_ALL"), a.Env("LC_MESSAGES"), a.Env("LANG"))))
	} else {
		lang, ok := explain.Parse(a.Language)
		if !ok {
			return problem.Usage("unsupported --lang %s: supported languages are %s", a.Language, settings.Spoken())
		}
		a.Language = string(lang)
	}
	a.Words = texts.In(a.Language)
	return nil
}
