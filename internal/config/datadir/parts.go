package datadir

import (
	"context"
	"os"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/eventstore"
)

// Class says what a part of the data directory is to the ledger.
type Class string

const (
	SourceOfTruth Class = "source of truth" // nothing can rebuild it
	Secret        Class = "secret"          // backed up only on request
	Configuration Class = "configuration"   // written by the operator
	Derived       Class = "derived"         // rebuilt from the log
	Temporary     Class = "temporary"       // concerns only this machine or process
)

// Fate is what going live does with a part. Every part states one.
type Fate string

const (
	Kept     Fate = "kept"
	Deleted  Fate = "deleted"  // it describes the sandbox's log or payouts
	Replaced Fate = "replaced" // by the one that live.Prepare builds
	Applied  Fate = "applied"  // it moves out of Home.Staged
)

// Part declares a file or a directory of the data directory; see Home.Parts.
type Part struct {
	Name     string // relative to the data directory; may be a pattern of path.Match
	Class    Class
	Live     Fate
	About    string // for docs/reference/data-directory.md
	Private  bool   // doctor checks that only its owner can read it
	Excluded string // why backups omit it, if its class is backed up

	SQLite     *sqlitePart // nil: it is not a SQLite database
	BeforeLog  bool        // records progress, so a backup reads it before the log
	preserved  bool        // restore keeps an existing copy, which may be newer
	positional bool        // holds positions of one copy of the log

	// Lost reports whether the ledger had the part and it is gone; nil if that cannot be known.
	Lost     func(context.Context, eventstore.Store) (bool, error)
	ErrLost  error
	Optional bool // a backup is still made when it is lost

	// Check is the name under which fsck reports it. Verify returns a summary, or the damage as
	// an error. It is nil for a part that fsck compares with the events or with other parts.
	Check  string
	Verify func(context.Context, Verification) (string, error)
	Repair string // what to do when Verify fails

	Reset Reset

	Shared  bool                                    // several nodes use a copy in PostgreSQL instead
	migrate func(*migration, context.Context) error // moves it there at startup

	Replicated bool         // in a cluster, every node has a copy of the files in PostgreSQL; see shared_files.go
	Validate   func() error // of replicated files that make up one configuration; invalid ones are not shared
}

// BackedUp reports whether a backup includes the part.
func (p Part) BackedUp(withSecrets bool) bool {
	return p.Excluded == "" && (p.Class == SourceOfTruth || p.Class == Configuration || p.Class == Secret && withSecrets)
}

// top is the entry of the data directory that is the part or contains it.
func (p Part) top() string {
	top, _, _ := strings.Cut(p.Name, "/")
	return top
}

// Preserves reports whether restore keeps the named file or directory, or something in it.
func (h Home) Preserves(name string) bool {
	return slices.ContainsFunc(h.Parts(), func(p Part) bool {
		return (p.Name == name || p.top() == name) && (p.preserved || p.Class == Secret || p.Class == Configuration)
	})
}

// SidecarSuffixes are the suffixes of the files that SQLite, locks and atomic writes put beside a file.
var SidecarSuffixes = []string{"", "-wal", "-shm", "-journal", ".lock", ".new", ".tmp"}

// Strangers are the names in the folder that are no part of it.
func (h Home) Strangers() (names []string, err error) {
	known := map[string]bool{}
	for _, p := range h.Parts() {
		for _, suffix := range SidecarSuffixes {
			known[p.top()+suffix] = true
		}
	}
	entries, err := os.ReadDir(string(h))
	for _, e := range entries {
		if !known[e.Name()] && !strings.HasPrefix(e.Name(), FrozenPrefix) {
			names = append(names, e.Name())
		}
	}
	return names, err
}

// SecretsThere are the secret files that the folder has.
func (h Home) SecretsThere() (names []string) {
	for _, p := range h.Parts() {
		if p.Class != Secret {
			continue
		}
		if _, err := os.Stat(h.Path(p.Name)); err == nil {
			names = append(names, p.Name)
		}
	}
	slices.Sort(names)
	return names
}
