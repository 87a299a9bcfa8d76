package operate

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/cli/call"
	"github.com/amends-ledger/amends/internal/cluster/replication"
	"github.com/amends-ledger/amends/internal/config/connection"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/config/settings"
	"github.com/amends-ledger/amends/internal/problem"
)

// connecting is how something is connected.
type connecting struct {
	kinds []connection.Kind
	open  func(*connection.Connection) (warnings []string, err error) // calls nobody: a key that is none is better known now
	after func(datadir.Home)                                          // optional: runs when the file is written
	try   string                                                      // the verb that tries it
}

// connect writes the file of a connection with the settings that were typed.
func (a *App) connect(ctx context.Context, c connection.Connection, typed []string, how connecting) error {
	folder, err := a.HomeFolder()
	if err != nil {
		return err
	}
	h := datadir.Home(folder)
	if there, err := h.Exists(); err != nil {
		return err
	} else if !there {
		return h.None(datadir.CreateLedger)
	}
	c.Name = cmp.Or(c.Name, c.Kind)
	if err := given(&c, how.kinds, typed); err != nil {
		return err
	}
	var warnings []string
	err = settings.Save(ctx, &c, settings.Change{
		Dir: folder, Sync: func(ctx context.Context) error { return replication.SyncDirectory(ctx, h) },
		Prepare: func(*connection.Connection) (err error) {
			warnings, err = how.open(&c)
			return err
		},
		Record: func(id string) error { return a.recordSaved(ctx, id) },
	})
	if errors.As(err, new(settings.Refused)) {
		return problem.Usage("%v", err)
	} else if err != nil {
		return err
	}
	_, err = fmt.Fprintf(a.Out, "%s %s\n", a.Painter(a.Out).Good("✓"), c.File)
	for _, text := range warnings {
		a.warn(text)
	}
	if how.after != nil {
		how.after(h)
	}
	a.Note("%s", a.Hint(strings.ReplaceAll(how.try, "NAME", c.Name)))
	return err
}

// merchantsOf returns the merchants of a connection, or none for all. named are those of --for.
func (a *App) merchantsOf(ctx context.Context, named []string) ([]string, error) {
	if named != nil {
		if a.Given("merchant") && !slices.Contains(named, a.Merchant) {
			return nil, problem.Usage("--merchant %s conflicts with --for: name every merchant with --for", problem.OneLine(a.Merchant))
		}
		return named, nil
	}
	merchant, err := a.Meant(ctx, a.HomeHasSeveral)
	if merchant == "" {
		return nil, err
	}
	return []string{merchant}, nil
}

// recordSaved only warns if the log is unavailable: the operator may be repairing the ledger, and could write the file anyway.
func (a *App) recordSaved(ctx context.Context, id string) error {
	ctx, cancel := a.Bounded(ctx)
	defer cancel()
	if err := a.record(ctx, types.AccessRecord{Action: string(domain.AccessConnectionSaved), ID: id}); err != nil {
		fmt.Fprintf(a.Err, "warning: the change is not in the event log: %s\n", problem.OneLine(err.Error()))
	}
	return nil
}

func (a *App) warn(text string) { a.Note("%s %s", a.Painter(a.Err).Bad("!"), text) }

// notifyService makes a running service look at a new provider's file, and warns that it needs a
// restart. meanwhile describes what happens until then. The file is written,
// so a service that does not answer is no error.
func (a *App) notifyService(ctx context.Context, h datadir.Home, meanwhile string) {
	ctx, cancel := a.Bounded(ctx)
	defer cancel()
	served, err := a.DialServed(ctx, h, func(ctx context.Context, s *call.Session) error {
		_, err := s.Rails(ctx, false) // the service compares its settings for this list
		if err == nil {
			_, err = s.Sandbox(ctx) // a release that lacks this route goes on using the sandbox
		}
		return err
	})
	switch {
	case err != nil:
		a.warn(a.Words.Say("connect.restart") + " " + a.Words.Say("connect.unreached"))
	case served:
		a.warn(a.Words.Say("connect.restart") + " " + meanwhile)
	}
}

// kindsOf are the names of kinds as the usage shows them.
func kindsOf(kinds []connection.Kind) string {
	var names []string
	for _, k := range kinds {
		names = append(names, k.Name)
	}
	return strings.Join(names, "|")
}

// settingsOf explains the settings of kinds.
func settingsOf(kinds []connection.Kind) string {
	var b strings.Builder
	for _, k := range kinds {
		fmt.Fprintf(&b, "\n\n%s: %s", k.Name, k.Short)
		for _, s := range k.Settings {
			mark, need := " ", ""
			if s.Secret {
				mark = "*"
			}
			if s.Required {
				need = "required; "
			}
			fmt.Fprintf(&b, "\n  %-14s%s %s%s", s.Name, mark, need, s.Meaning)
		}
	}
	return b.String()
}

// given puts the settings that were typed into a connection and checks it.
func given(c *connection.Connection, kinds []connection.Kind, settings []string) error {
	if !slices.ContainsFunc(kinds, func(k connection.Kind) bool { return k.Name == c.Kind }) {
		return problem.Usage("unknown provider %q: use %s", c.Kind, kindsOf(kinds))
	}
	c.Settings = map[string]string{}
	for _, s := range settings {
		key, value, ok := strings.Cut(s, "=")
		if !ok || value == "" {
			return problem.Usage("invalid --set %s: use name=value", key)
		}
		if path, is := strings.CutPrefix(value, "file:"); is {
			path, err := filepath.Abs(path)
			if err != nil {
				return err
			}
			value = "file:" + path
		}
		if err := c.Set(key, value); err != nil {
			return problem.Usage("%v", err)
		}
	}
	if err := c.Check(); err != nil {
		return problem.Usage("%v", err)
	}
	return nil
}
