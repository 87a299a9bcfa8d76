// Package connection declares what a ledger can be connected to: rails, an SMS provider,
// notification channels, shops and a backup bucket. Each has a settings file in the data directory.
// A secret in it is either encrypted or a reference to a file or an environment variable.
package connection

import (
	"errors"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"github.com/amends-ledger/amends/internal/network/callout"
	"github.com/amends-ledger/amends/internal/text/yamlnode"
	"github.com/amends-ledger/amends/rails"
	"github.com/amends-ledger/amends/rails/sandbox"
	"github.com/amends-ledger/amends/rails/workers"
)

// Connection is a rail and for whom it pays, or another thing that is connected.
type Connection struct {
	Name string // the rail's in events
	Kind string // one of Kinds, SenderKinds or NoticeKinds
	// Merchants whose payouts it pays or tells of; none: those of everybody who has none of their own.
	Merchants []string
	// Closed: it gets no new payouts, and finishes those that it has.
	Closed bool
	// ClaimsOnly: it pays only customers who choose it on the claim page, so a merchant can have it
	// beside another rail for the same kind of account.
	ClaimsOnly bool
	// KeepTopUps says that the top-ups which its merchants recorded in the sandbox are real money.
	KeepTopUps bool
	// Limits are what its provider takes of one process.
	Limits workers.Limits
	// Settings are those of its kind. file:PATH and env:NAME stand for what is there.
	Settings map[string]string
	File     string // where it stands
	// SavedAt is when the console saved it; "" if it never did.
	SavedAt string
	// Networks is set if an address was entered in the console. It lists the networks that calls
	// may reach: public, and the private ones that the operator allowed at the time.
	Networks string
}

// Setting is a setting of a kind.
type Setting struct {
	Name     string
	Meaning  string
	Required bool
	Secret   bool // it is stored encrypted, or named by file: or env:
	Document bool // a key or a certificate
	Usual    bool // not required, but most connections need it
	outgoing bool // an address that the ledger calls
	account  bool // it tells whose money a rail pays
}

// What files have beside the settings of their kind.
const (
	ofMerchants = "merchants"
	isClosed    = "closed"
	claimsOnly  = "claims_only"
	keepTopUps  = "keep_top_ups"
	atOnce      = "at_once"
	perSecond   = "per_second"
	savedAt     = "saved_at"
	networks    = "networks"
)

const (
	mostCalls = callout.MaxCalls // at once, or in a second, of one process
	suffix    = ".yaml"
	maxFile   = 64 << 10 // of a connection, and of what it names: keys and certificates have some KB
	fromFile  = "file:"
	fromEnv   = "env:"
)

// Read reads the rails in a folder, by name; none if there is no such folder.
func Read(folder string) ([]Connection, error) {
	all, err := readFolder(folder, Kinds, ofMerchants, isClosed, claimsOnly, keepTopUps, atOnce, perSecond)
	if err != nil {
		return nil, err
	}
	return all, agree(all)
}

// readFolder reads all connections in a folder.
func readFolder(folder string, kinds []Kind, keys ...string) (all []Connection, err error) {
	names, err := filepath.Glob(filepath.Join(folder, "*"+suffix))
	if err != nil {
		return nil, err
	}
	mistakes := &yamlnode.Mistakes{}
	for _, name := range names {
		data, err := readBounded(name)
		if err != nil {
			return nil, fmt.Errorf("read a connection: %w", err)
		}
		if c, ok := parse(name, data, mistakes, kinds, keys...); ok {
			all = append(all, c)
		}
	}
	if mistakes.Count() > 0 {
		return nil, mistakes
	}
	return all, nil
}

// agree reports an error if two rails would pay the same kind of account for a merchant.
func agree(all []Connection) error {
	whose := map[[2]string]string{}
	for _, c := range all {
		if c.Closed || c.ClaimsOnly {
			continue
		}
		of := c.Merchants
		if len(of) == 0 {
			of = []string{""}
		}
		for _, merchant := range of {
			for _, kind := range c.AccountKinds() {
				if other := whose[[2]string{merchant, kind}]; other != "" && other != c.Name {
					who := "merchant " + merchant
					if merchant == "" {
						who = "the default route (merchants without their own rail)"
					}
					return fmt.Errorf("%s has two rails, %s and %s, for %s accounts: set closed: true in the file of one of them", who, other, c.Name, kind)
				}
				whose[[2]string{merchant, kind}] = c.Name
			}
		}
	}
	return nil
}

// parse reads a connection of one of some kinds, whose files may have some keys beside its settings.
func parse(file string, data []byte, mistakes *yamlnode.Mistakes, kinds []Kind, keys ...string) (c Connection, ok bool) {
	before := mistakes.Count()
	r := yamlnode.Reader{File: file, Whole: "the connection", Mistakes: mistakes}
	root := r.Parse(data)
	if root == nil {
		return c, false
	}
	at := yamlnode.Place{File: file, Line: 1, Col: 1}
	m, ok := r.Mapping(root, at, "", nil)
	if !ok {
		return c, false
	}
	m.Need("kind")
	kind := kindOf(kinds, m.Text("kind").Value)
	if kind == nil {
		if m.Has("kind") {
			mistakes.Add(m.Place("kind"), "unknown kind; use one of: %s", strings.Join(namesOf(kinds), ", "))
		}
		return c, false
	}
	keys = append(slices.Clip(keys), "kind", savedAt, networks)
	for _, s := range kind.Settings {
		keys = append(keys, s.Name)
	}
	m, _ = r.Mapping(root, at, "", keys)
	c = Connection{Name: strings.TrimSuffix(filepath.Base(file), suffix), Kind: kind.Name, File: file, Settings: map[string]string{}}
	c.SavedAt, c.Networks = m.Text(savedAt).Value, m.Text(networks).Value
	for _, t := range m.List(ofMerchants) {
		c.Merchants = append(c.Merchants, t.Value)
	}
	flag := func(name string) bool {
		t := m.Text(name)
		if t.Given() && t.Kind != yamlnode.Bool {
			mistakes.Add(t.Place, "%s must be true or false", name)
		}
		return t.Value == "true"
	}
	c.Closed, c.ClaimsOnly, c.KeepTopUps = flag(isClosed), flag(claimsOnly), flag(keepTopUps)
	limit := func(name string) (n int) {
		if t := m.Text(name); t.Given() {
			var err error
			if n, err = parseLimit(name, t.Value); err != nil {
				mistakes.Add(t.Place, "%v", err)
			}
		}
		return n
	}
	c.Limits = workers.Limits{AtOnce: limit(atOnce), PerSecond: limit(perSecond)}
	for _, s := range kind.Settings {
		if t := m.Text(s.Name); t.Given() {
			c.Settings[s.Name] = t.Value
		}
	}
	if err := c.Check(); err != nil {
		mistakes.Add(at, "%v", err)
	}
	return c, mistakes.Count() == before
}

// Check tells whether the connection is one that can be written down. Whether its values are
// right, Open says.
func (c *Connection) Check() error {
	kind := KindOf(c.Kind)
	switch {
	case kind == nil:
		return fmt.Errorf("unknown kind %q", c.Kind)
	case c.Name == sandbox.Name && kind.open != nil:
		return errors.New("the name sandbox is reserved for the sandbox rail")
	case c.Name == "" || len(c.Name) > 64 || strings.Trim(c.Name, "abcdefghijklmnopqrstuvwxyz0123456789-") != "":
		return errors.New("invalid name: use 1 to 64 lowercase letters, digits and hyphens; a rail's name is stored in events permanently")
	}
	for name := range c.Settings {
		if !slices.ContainsFunc(kind.Settings, func(s Setting) bool { return s.Name == name }) {
			return fmt.Errorf("%s has no setting %s", c.Kind, name)
		}
	}
	for _, s := range kind.Settings {
		value := c.Settings[s.Name]
		if s.Required && value == "" {
			return fmt.Errorf("%s is missing: %s", s.Name, s.Meaning)
		}
		if s.Secret && value != "" && !isReference(value) && !strings.HasPrefix(value, encrypted) {
			return fmt.Errorf("%s is a secret: give its source as %sPATH or %sNAME", s.Name, fromFile, fromEnv)
		}
	}
	return nil
}

// Create writes the connection's file, unless it exists.
func (c *Connection) Create() error {
	if err := errors.Join(c.Check(), os.MkdirAll(filepath.Dir(c.File), 0o700)); err != nil {
		return err
	}
	f, err := os.OpenFile(c.File, os.O_CREATE|os.O_EXCL|os.O_WRONLY, 0o600)
	if err != nil {
		return err
	}
	_, err = f.WriteString(c.text())
	if err = errors.Join(err, f.Sync(), f.Close()); err != nil {
		err = errors.Join(err, os.Remove(c.File)) // half of it would keep the service from its next start
	}
	return err
}

func (c *Connection) text() string {
	var b strings.Builder
	fmt.Fprintf(&b, "kind: %s\n", c.Kind)
	if len(c.Merchants) > 0 {
		quoted := make([]string, len(c.Merchants))
		for i, m := range c.Merchants {
			quoted[i] = strconv.Quote(m)
		}
		fmt.Fprintf(&b, "merchants: [%s]\n", strings.Join(quoted, ", "))
	}
	if c.SavedAt != "" {
		fmt.Fprintf(&b, "%s: %q\n", savedAt, c.SavedAt)
	}
	if c.Networks != "" {
		fmt.Fprintf(&b, "%s: %q\n", networks, c.Networks)
	}
	if c.Closed {
		fmt.Fprintf(&b, "%s: true\n", isClosed)
	}
	if c.ClaimsOnly {
		fmt.Fprintf(&b, "%s: true\n", claimsOnly)
	}
	if c.KeepTopUps {
		fmt.Fprintf(&b, "%s: true\n", keepTopUps)
	}
	if c.Limits.AtOnce > 0 {
		fmt.Fprintf(&b, "at_once: %d\n", c.Limits.AtOnce)
	}
	if c.Limits.PerSecond > 0 {
		fmt.Fprintf(&b, "per_second: %d\n", c.Limits.PerSecond)
	}
	for _, s := range KindOf(c.Kind).Settings {
		if value := c.Settings[s.Name]; value != "" {
			fmt.Fprintf(&b, "%s: %s\n", s.Name, strconv.Quote(value))
		}
	}
	return b.String()
}

// Open makes the rail. Nobody is called. client is nil but for tests.
func (c *Connection) Open(client *http.Client) (rails.Rail, error) {
	kind, values, err := c.values()
	if err != nil {
		return nil, fmt.Errorf("connect rail %s: %w", c.Name, err)
	}
	return kind.open(c.Name, values, c.client(client))
}

// SameAccount tells whether two rails pay from one account, which then has one statement for both.
func (c *Connection) SameAccount(other *Connection) bool {
	if c.Kind != other.Kind {
		return false
	}
	for _, s := range KindOf(c.Kind).Settings {
		if !s.account {
			continue
		}
		one, err := c.read(s)
		two, lost := other.read(s)
		if err != nil || lost != nil || one != two {
			return false
		}
	}
	return true
}
