package settings

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/amends-ledger/amends/internal/config/connection"
)

// Refused is why a connection is not saved, as opposed to a failure to save it.
type Refused struct{ error }

func (r Refused) Unwrap() error { return r.error }

// Change says how Save stores a connection.
type Change struct {
	Dir     string
	Console bool // it sees staged connections, and every node applies the change without a restart
	Staged  bool // the connection waits for going live
	Replace bool // it may replace the connection of its name

	Sync    func(context.Context) error            // exchanges files with the cluster
	Prepare func(old *connection.Connection) error // completes and checks the connection, without a request
	Test    func() error                           // nil: the provider is not called
	Record  func(id string) error                  // appends the change to the log
}

// Save checks a connection against the others, records it and writes it. It writes nothing if Record fails.
func Save(ctx context.Context, c *connection.Connection, ch Change) error {
	if err := ch.Sync(ctx); err != nil { // another node may have changed the same
		return err
	}
	g := connection.GroupOf(c.Kind)
	c.Name = g.NameOf(c.Kind, c.Name)
	if c.File = g.File(ch.Dir, c.Name); ch.Staged {
		c.File = g.File(filepath.Join(ch.Dir, StagedDir), c.Name)
	}
	others, err := g.Read(ch.Dir)
	write := c.Create
	if ch.Console {
		c.SavedAt, write = time.Now().UTC().Format(time.RFC3339Nano), c.Replace
		others, err = WithStaged(ch.Dir, g)
	}
	old := Find(others, c.Name)
	if err == nil {
		err = ch.check(c, old, others)
	}
	if err != nil {
		return Refused{err}
	}
	if err := ch.Record(c.RecordID()); err != nil {
		return err
	}
	if err := write(); err != nil {
		return err
	}
	if old != nil && !ch.Staged && old.File != c.File { // the ledger went live without it
		err = os.Remove(old.File)
	}
	if err = errors.Join(err, ch.Sync(ctx)); err != nil {
		return fmt.Errorf("%s is saved, but other nodes may not have it yet: %w", c.File, err)
	}
	return nil
}

func (ch Change) check(c, old *connection.Connection, others []connection.Connection) error {
	g := connection.GroupOf(c.Kind)
	switch {
	case strings.ContainsAny(c.Name, `/\.`):
		return errors.New("invalid name: use lowercase letters, digits and hyphens")
	case old != nil && !ch.Replace && ch.Console:
		return fmt.Errorf("the name %s is in use: choose another", c.Name)
	case old != nil && !ch.Replace && g.Several:
		return fmt.Errorf("the connection %s already exists: give a further one its own --name, or edit %s", old.Name, old.File)
	case old != nil && !ch.Replace:
		return fmt.Errorf("the connection already exists: edit %s, or remove it with amends config rm", old.File)
	}
	err := ch.Prepare(old)
	if err == nil && g.Name == connection.Rails {
		err = c.CheckBeside(others, old != nil && old.File == g.File(ch.Dir, old.Name))
	} else if err == nil && g.Name == connection.Shops {
		err = c.CheckShopBeside(others)
	}
	if err != nil || ch.Test == nil || c.Closed { // a provider that fails must not prevent its own closing
		return err
	}
	return ch.Test()
}

// WithStaged returns a group's connections. A staged one hides the one in use that it will replace.
func WithStaged(dir string, g connection.Group) ([]connection.Connection, error) {
	staged, err := g.Read(filepath.Join(dir, StagedDir))
	inUse, unreadable := g.Read(dir)
	inUse = slices.DeleteFunc(inUse, func(c connection.Connection) bool { return Find(staged, c.Name) != nil })
	return append(staged, inUse...), errors.Join(err, unreadable)
}

// RecordID is the Connection.RecordID of a file in a data directory; "" if it is no connection's.
func RecordID(dir, file string) string {
	for _, s := range Connections {
		if matches, _ := path.Match(s.File, file); matches { // the patterns are constants
			if c := Find(Load(dir).groups[s.Name], strings.TrimSuffix(path.Base(file), ".yaml")); c != nil {
				return c.RecordID()
			}
			return file // it is invalid
		}
	}
	return ""
}

// Find returns the connection with a name, or nil.
func Find(all []connection.Connection, name string) *connection.Connection {
	if i := slices.IndexFunc(all, func(c connection.Connection) bool { return c.Name == name }); i >= 0 {
		return &all[i]
	}
	return nil
}
