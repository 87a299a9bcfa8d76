package connection

import (
	"cmp"
	"errors"
	"fmt"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/internal/storage/safefile"
	"github.com/amends-ledger/amends/internal/storage/vfs"
	"github.com/amends-ledger/amends/internal/text/pasted"
)

// Entry is what an administrator entered in the console. An administrator is not the operator, and
// must not read the server's files or reach its networks through a connection.
type Entry struct {
	Settings map[string]string // an empty secret keeps the stored one
	Clear    []string          // stored secrets to delete
	// References are those that the operator allows: env:NAME, file:PATH, or file:DIRECTORY/ for
	// the files directly in it.
	References string
	Networks   string // the private networks that the operator allows
}

// Enter fills in the settings and encrypts the secrets. c needs its Kind and File. old is the
// connection that it replaces, or nil.
func (c *Connection) Enter(e Entry, old *Connection) error {
	if old == nil || old.Kind != c.Kind {
		old = &Connection{}
	}
	kind := KindOf(c.Kind)
	for name := range e.Settings {
		if !slices.ContainsFunc(kind.Settings, func(s Setting) bool { return s.Name == name }) {
			return fmt.Errorf("%s has no setting %s", c.Kind, name)
		}
	}
	moved := slices.ContainsFunc(kind.Settings, func(s Setting) bool {
		value := pasted.Text(e.Settings[s.Name])
		return s.outgoing && value != old.Settings[s.Name] && (value != "" || !s.Secret)
	})
	c.Settings, c.Limits, c.Networks = map[string]string{}, old.Limits, old.Networks
	if moved || c.Networks != "" {
		c.Networks = strings.TrimSpace(publicNetwork + " " + e.Networks)
	}
	for _, s := range kind.Settings {
		value, err := c.entered(s, &e, old.Settings[s.Name], moved)
		if err != nil {
			return fmt.Errorf("%s: %w", s.Name, err)
		}
		if value != "" {
			c.Settings[s.Name] = value
		}
	}
	if len(c.text()) > maxFile {
		return fmt.Errorf("the settings are longer than %d bytes", maxFile)
	}
	return c.Check()
}

// entered is the value to store. moved says that an address has changed.
func (c *Connection) entered(s Setting, e *Entry, stored string, moved bool) (string, error) {
	value := pasted.Text(e.Settings[s.Name])
	switch {
	case s.Secret && value == "" && slices.Contains(e.Clear, s.Name):
		return "", nil
	case s.Secret && stored != "" && value == "" && moved:
		return "", errors.New("enter this secret again: a stored secret is never sent to a new address")
	case s.Secret && value == "", value == stored && !(s.Secret && moved):
		return stored, nil
	case isReference(value):
		if !s.Secret && !s.Document || !allowed(value, e.References) {
			return "", errors.New("this reference is not allowed: paste the value, or have the operator list a secret's reference in the setting console.references")
		}
		return value, nil
	case s.Secret:
		return c.encrypt(s, value)
	case strings.Contains(value, "PRIVATE KEY"):
		return "", errors.New("this field is not stored encrypted and must not contain a private key")
	}
	return value, nil
}

// allowed does not look at the file system, so that a refusal reveals nothing about it.
func allowed(reference, listed string) bool {
	path, isFile := strings.CutPrefix(reference, fromFile)
	if isFile && (!filepath.IsAbs(path) || filepath.Clean(path) != path) {
		return false
	}
	return slices.ContainsFunc(list(listed), func(entry string) bool {
		return entry == reference || isFile && entry == fromFile+filepath.Dir(path)+"/"
	})
}

// Shown returns the settings that may be displayed, and the names of the secrets that are set.
func (c *Connection) Shown() (settings map[string]string, secrets []string) {
	settings = map[string]string{}
	for _, s := range KindOf(c.Kind).Settings {
		switch value := c.Settings[s.Name]; {
		case value == "":
		case s.Secret:
			secrets = append(secrets, s.Name)
		default:
			settings[s.Name] = value
		}
	}
	return settings, secrets
}

// Redact removes the connection's secrets from a text, such as a provider's error that repeats one.
func (c *Connection) Redact(text string) string {
	for _, s := range KindOf(c.Kind).Settings {
		if !s.Secret {
			continue
		}
		if value, err := c.read(s); err == nil && value != "" {
			text = strings.ReplaceAll(text, value, "…")
		}
	}
	return text
}

// CheckBeside reports why a rail cannot join the others, or replace the one of its name. A name that
// is in use stands for one account for good: its payouts are looked up there.
func (c *Connection) CheckBeside(others []Connection, inUse bool) error {
	account := func(c *Connection) string {
		return c.Kind + " " + cmp.Or(c.Settings["mchid"], c.Settings["app_id"], c.Settings["account"], c.Settings["address"])
	}
	all := []Connection{*c}
	for _, other := range others {
		if other.Name != c.Name {
			all = append(all, other)
		} else if inUse && account(&other) != account(c) {
			return fmt.Errorf("rail %s pays from another account: close it, and add a rail with a new name", c.Name)
		}
	}
	if err := agree(all); err != nil {
		return fmt.Errorf("%w; or offer this one only on the claim page", err)
	}
	return nil
}

// Replace creates or replaces the connection's file atomically.
func (c *Connection) Replace() error {
	if err := os.MkdirAll(filepath.Dir(c.File), 0o700); err != nil {
		return err
	}
	return safefile.Write(vfs.OS, c.File, []byte(c.text()))
}

// maxRecordedHost lets two hosts fit into the ID of an access change. The end of a name tells whose it is.
const maxRecordedHost = 88

// RecordID names the connection in the log: KIND/NAME, and @HOST for each address in its settings.
// The rest of an address may be secret.
func (c *Connection) RecordID() string {
	id := c.Kind + "/" + c.Name
	for _, s := range KindOf(c.Kind).Settings {
		address, _ := c.read(s) // an unresolved reference names no host
		if s.Name == "server" {
			address = "//" + address
		}
		if u, err := url.Parse(address); s.outgoing && err == nil && u.Host != "" {
			id += "@" + strings.ToValidUTF8(u.Host[max(0, len(u.Host)-maxRecordedHost):], "")
		}
	}
	return id
}
