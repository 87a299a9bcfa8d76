package operate

import (
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/amends-ledger/amends/internal/cli/call"
	"github.com/amends-ledger/amends/internal/cli/print"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/config/settings"
	"github.com/amends-ledger/amends/internal/problem"
)

// valueOf is a setting's value in this invocation and where it comes from. A password
// in it is not shown.
func (a *App) valueOf(s settings.Setting) (value, source string) {
	value, source = a.Settings.Text(s.Name), a.Settings.Source[s.Name]
	if source == "" {
		source = "default"
	}
	if s.Redact != nil {
		value = s.Redact(value)
	}
	switch s.Name {
	case "home":
		folder, err := a.HomeFolder()
		if err != nil {
			return "", source
		}
		return folder, source
	case backupStrict:
		if source == "default" && a.servedLeniently() {
			return "off", datadir.ContinuousBackupFile
		}
	case "config":
		return a.Settings.File.Name, source
	case "context":
		name, source, err := a.ContextInForce()
		if err != nil {
			return "", err.Error()
		}
		return name, source
	case "lang":
		if source != "default" {
			return a.Language, source
		}
		for _, locale := range []string{"LC_ALL", "LC_MESSAGES", "LANG"} {
			if a.Env(locale) != "" {
				return a.Language, locale
			}
		}
		return a.Language, source
	}
	return value, source
}

// inForce is a setting with its value.
type inForce struct {
	settings.Setting
	Value  string `json:"value"`
	Source string `json:"source,omitempty"`
}

// ConfigCommand tells what the settings are, and where from.
func (a *App) ConfigCommand() *cobra.Command {
	return call.Group("config", "Show, validate and share the configuration", a.configShow(), a.configCheck(), a.configReference(), a.configPush(), a.configRemove())
}

func (a *App) configShow() *cobra.Command {
	var source bool
	cmd := &cobra.Command{
		Use: "show", Short: "List settings and their values", Args: cobra.NoArgs,
		Long: "List settings and their values. Flags override environment variables, which override the\n" +
			"configuration file (--config, or " + settings.NodeFile + " in the data directory), which overrides the defaults.",
	}
	cmd.Flags().BoolVar(&source, "source", false, "show where each value comes from")
	cmd.RunE = func(cmd *cobra.Command, _ []string) error {
		if folder, err := a.HomeFolder(); err == nil {
			cluster, _ := datadir.Home(folder).Shares()
			if err := a.Settings.Inherit(settings.Load(folder), cluster, a.Clock); err != nil {
				return err
			}
		}
		var all []inForce
		for _, s := range settings.All {
			one := inForce{Setting: s}
			value, from := a.valueOf(s)
			if one.Value = value; source {
				one.Source = from
			}
			all = append(all, one)
		}
		for _, s := range moreOf(&a.Settings.File) {
			if !source {
				s.Source = ""
			}
			all = append(all, s)
		}
		return print.Listing[inForce]{
			Name: "config", Rows: print.Each(all),
			Columns: []print.Column[inForce]{
				{Key: "name", Title: "setting", Value: func(s inForce) string { return s.Name }},
				{Key: "value", Title: "value", Value: func(s inForce) string { return s.Value }},
				{Key: "source", Title: "source", Wide: !source, Value: func(s inForce) string { return s.Source }},
				{Key: "flag", Title: "flag", Wide: true, Value: func(s inForce) string { return s.Flag }},
				{Key: "env", Title: "environment variable", Wide: true, Value: func(s inForce) string { return s.Env }},
				{Key: "default", Title: "default", Wide: true, Value: func(s inForce) string { return s.Default }},
				{Key: "meaning", Title: "description", Wide: true, Value: func(s inForce) string { return s.Meaning }},
			},
		}.Show(&a.Printer)
	}
	return cmd
}

// moreOf are the settings that a file alone can have.
func moreOf(f *settings.File) (all []inForce) {
	for _, operation := range slices.Sorted(maps.Keys(f.Routes)) {
		all = append(all, inForce{Setting: settings.Setting{Name: "limits.routes." + operation}, Value: settings.RateText(f.Routes[operation]), Source: f.Name})
	}
	var names []string
	for _, p := range f.Providers {
		names = append(names, p.Name())
	}
	if len(names) > 0 {
		all = append(all, inForce{Setting: settings.Setting{Name: "identity.providers"}, Value: strings.Join(names, ", "), Source: f.Name})
	}
	return all
}

func (a *App) configCheck() *cobra.Command {
	return &cobra.Command{
		Use: "check", Short: "Validate the configuration", Args: cobra.NoArgs,
		Long: "Validate the configuration: every key in the file, every " + settings.EnvPrefix + " environment variable and the TLS\n" +
			"certificate. Errors in the file are reported as FILE:LINE:COL. If an earlier release has written the\n" +
			"ledger, also list what the upgrade will change. Nothing is started or changed.",
		RunE: func(cmd *cobra.Command, _ []string) error {
			if unknown := settings.Unknown(os.Environ()); len(unknown) > 0 {
				return problem.Usage("unknown environment variables: %s", strings.Join(unknown, ", "))
			}
			s := a.serving()
			if err := s.Check(); err != nil {
				return err
			}
			where := "no configuration file"
			if a.Settings.File.Name != "" {
				where = fmt.Sprintf("%s has %d settings", a.Settings.File.Name, len(a.Settings.File.Values)+len(a.Settings.File.Routes)+len(a.Settings.File.Providers))
			}
			ctx, cancel := a.Bounded(cmd.Context())
			defer cancel()
			changes, err := a.upgradeChanges(ctx)
			if err != nil { // the configuration is valid nevertheless, and the package then restarts the service
				changes = []string{a.Words.Say("upgrade.unknown", "why", err.Error())}
			}
			for _, change := range changes {
				a.Note("%s", problem.OneLine(change))
			}
			return a.Done("the configuration is valid; %s", where)
		},
	}
}

func (a *App) configReference() *cobra.Command {
	return &cobra.Command{
		Use: "reference", Short: "Describe every setting", Args: cobra.NoArgs,
		RunE: func(_ *cobra.Command, _ []string) error {
			all := append(append([]settings.Setting{}, settings.All...), settings.FileOnly...)
			return print.Listing[settings.Setting]{
				Name: "config", Rows: print.Each(all),
				Columns: []print.Column[settings.Setting]{
					{Key: "name", Title: "setting", Value: func(s settings.Setting) string { return s.Name }},
					{Key: "flag", Title: "flag", Value: func(s settings.Setting) string { return s.Flag }},
					{Key: "env", Title: "environment variable", Value: func(s settings.Setting) string { return s.Env }},
					{Key: "default", Title: "default", Value: func(s settings.Setting) string { return s.Default }},
					{Key: "meaning", Title: "description", Value: func(s settings.Setting) string { return s.Meaning }},
				},
			}.Show(&a.Printer)
		},
	}
}
