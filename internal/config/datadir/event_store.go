package datadir

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"time"

	"github.com/google/uuid"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/eventstore/jetstream"
	"github.com/amends-ledger/amends/eventstore/kurrent"
	"github.com/amends-ledger/amends/eventstore/segment"
	"github.com/amends-ledger/amends/internal/audit"
	"github.com/amends-ledger/amends/internal/eventlog/fanout"
	"github.com/amends-ledger/amends/internal/eventlog/remotelog"
	"github.com/amends-ledger/amends/internal/eventlog/spool"
	"github.com/amends-ledger/amends/internal/problem"
	"github.com/amends-ledger/amends/internal/storage/jsonfile"
	"github.com/amends-ledger/amends/internal/storage/vfs"
)

// Log is a ledger's log, as the node needs it.
type Log interface {
	eventstore.Store
	// Err is why the log takes nothing any more, until the process ends; nil: it works, or may
	// again.
	Err() error
	// Failed is closed when Err has something to say.
	Failed() <-chan struct{}
}

// Engine says where a ledger's log is.
type Engine struct {
	// Address is nats://… or esdb://…; OwnFolder is the ledger's folder, and "" wherever it was.
	Address     string `json:"address"`
	Credentials string `json:"credentials,omitempty"` // a file, of NATS
	CA          string `json:"ca,omitempty"`          // a file with the authorities that count
}

// credentials matches the user and password before a server's name.
var credentials = regexp.MustCompile(`(://|,)[^/?@,]*@`)

// servers is the address without credentials. A new password does not make it another log.
func (e Engine) servers() string { return credentials.ReplaceAllString(e.Address, "$1") }

// OwnFolder is the address of the log in a ledger's folder.
const OwnFolder = "folder"

// engineFile remembers where the log is, if it is not in the folder: verbs find it there. It
// may have a password, as amends.yaml.
const engineFile = "store.json"

// engineLock keeps other processes out of a folder whose log is elsewhere.
const engineLock = engineFile + ".lock"

// engineNote is what engineFile has.
type engineNote struct {
	Engine
	// Seen is an event that the log had. What is derived from a log names positions, and those
	// are of one copy of it.
	Position eventstore.Position `json:"position,omitempty"`
	Event    uuid.UUID           `json:"event"`
}

func (h Home) readEngine() (engineNote, error) {
	return jsonfile.Read[engineNote](h.Path(engineFile), "the event store location")
}

func (h Home) writeEngine(n engineNote) error {
	if n.Address == "" {
		return os.RemoveAll(h.Path(engineFile))
	}
	return jsonfile.Write(h.Path(engineFile), n)
}

// engine is where the log is: what is asked for, or else what the folder remembers.
func (h Home) engine(asked Engine) (is Engine, was engineNote, err error) {
	if was, err = h.readEngine(); err != nil {
		return is, was, err
	}
	switch asked.Address {
	case "":
		return was.Engine, was, nil
	case OwnFolder:
		return Engine{}, was, nil
	}
	return asked, was, nil
}

// OpenEngine opens a log that is not in a ledger's folder, or begins one.
func OpenEngine(ctx context.Context, e Engine, mustExist bool) (remotelog.Engine, error) {
	var s remotelog.Engine
	var err error
	if kurrent.IsAddress(e.Address) {
		s, err = kurrent.Open(ctx, kurrent.Options{Address: e.Address, CA: e.CA})
	} else {
		s, err = jetstream.Open(ctx, jetstream.Options{Address: e.Address, Credentials: e.Credentials, CA: e.CA, MustExist: mustExist})
	}
	switch {
	case err == nil:
		return s, nil
	case errors.Is(err, fs.ErrNotExist):
		return nil, err
	case errors.Is(err, jetstream.ErrUnfit) && errors.Is(err, errors.ErrUnsupported): // no other stream would help
		return nil, &problem.Problem{Exit: problem.ExitConflict, Code: "STORE_UNFIT", Message: err.Error(), Try: "install the newest release of nats-server"}
	case errors.Is(err, jetstream.ErrUnfit):
		return nil, &problem.Problem{Exit: problem.ExitConflict, Code: "STORE_UNFIT", Message: err.Error(), Try: "correct the server's configuration; if the stream itself is unsuitable, name one that does not exist yet, which Amends then creates"}
	case errors.Is(err, eventstore.ErrDenied):
		return nil, &problem.Problem{Exit: problem.ExitNotAllowed, Code: "STORE_DENIED", Message: err.Error(), Try: "check the user in --store, or the credentials"}
	case errors.Is(err, eventstore.ErrInvalid):
		return nil, problem.Usage("--store: %v", err)
	case errors.Is(err, eventstore.ErrUnavailable):
		return nil, &problem.Problem{Exit: problem.ExitUnavailable, Code: "STORE_UNREACHABLE", Message: err.Error(), Try: "retry when the store's servers are reachable"}
	}
	return nil, err
}

// elsewhere is a log that servers keep. It never fails for good.
type elsewhere struct {
	*fanout.Store
	remote remotelog.Engine
	lock   io.Closer
}

func (*elsewhere) Err() error              { return nil }
func (*elsewhere) Failed() <-chan struct{} { return nil }

// Remote is the adapter behind the shared subscription and download.
func (l *elsewhere) Remote() remotelog.Engine { return l.remote }

// Close lets the next process in.
func (l *elsewhere) Close() error { return errors.Join(l.Store.Close(), l.lock.Close()) }

// openElsewhere opens a log that servers keep, for this process alone among those of the
// folder.
func (h Home) openElsewhere(ctx context.Context, e Engine, mustExist bool) (Log, error) {
	host, err := os.Hostname()
	if err != nil {
		host = "unknown host"
	}
	lock, err := vfs.OS.Lock(filepath.Join(string(h), engineLock), fmt.Sprintf("pid %d on %s since %s", os.Getpid(), host, time.Now().UTC().Format(time.RFC3339)))
	if held := (*vfs.HeldError)(nil); errors.As(err, &held) {
		return nil, fmt.Errorf("open %s: %w by %s", h, eventstore.ErrLocked, held.Holder)
	}
	if err != nil {
		return nil, err
	}
	s, err := OpenEngine(ctx, e, mustExist)
	if err != nil {
		return nil, errors.Join(err, lock.Close())
	}
	return &elsewhere{fanout.New(spool.New(s, string(h))), s, lock}, nil
}

// OpenOrCreateLog opens the log for a node. The first event may be anywhere: a folder that is new joins
// a ledger only with that one's secrets, and who has no checkpoint of it is told so.
func (h Home) OpenOrCreateLog(ctx context.Context, asked Engine, had bool) (Log, error) {
	is, was, err := h.engine(asked)
	if err != nil {
		return nil, err
	}
	var l Log
	if is.Address == "" {
		l, err = OpenSegments(ctx, segment.Options{Dir: h.Log(), MustExist: had})
	} else {
		// A ledger that moves finds its copy; one that is new has secrets and no stream for a moment.
		l, err = h.openElsewhere(ctx, is, had && was.Event != uuid.Nil)
	}
	if err != nil || is.Address == "" && was.Address == "" {
		return l, err
	}
	if err := h.settle(ctx, l, is, was); err != nil {
		return nil, errors.Join(err, l.Close())
	}
	return l, nil
}

// settle remembers where the log is, and forgets what was derived from another copy of it.
func (h Home) settle(ctx context.Context, l Log, is Engine, was engineNote) error {
	moved := is.servers() != was.servers()
	renumbered := moved
	if was.Event != uuid.Nil {
		e, err := eventstore.EventAt(ctx, l, was.Position)
		if err != nil && !errors.Is(err, eventstore.ErrPosition) {
			return err
		}
		renumbered = err != nil || e.ID != was.Event
	}
	if renumbered || moved {
		if err := h.IsSigned(ctx, l); err != nil { // nothing is forgotten for a log that is another
			return h.explainMismatch(ctx, l, err)
		}
		if err := h.compareWithMark(ctx, l); err != nil { // nor for one that has lost events since the last signature
			return err
		}
		if renumbered && moved {
			h.recordMoveFrom(ctx, was.Engine, l)
		}
		if err := h.ForgetPositions(); err != nil {
			return err
		}
	}
	last, err := eventstore.Last(ctx, l)
	if err != nil {
		return err
	}
	return h.writeEngine(engineNote{Engine: is, Position: last.Position, Event: last.ID})
}

// IsSigned compares a log with the ledger's checkpoint, if there is one, without what is kept of
// the hashes.
func (h Home) IsSigned(ctx context.Context, l eventstore.Store) (err error) {
	s, err := h.ReadSecrets()
	if errors.Is(err, fs.ErrNotExist) || err == nil && s.Checkpoint == "" {
		return nil
	}
	if err != nil {
		return err
	}
	key, err := audit.ParseKey(s.Checkpoint)
	if err != nil {
		return err
	}
	c, signed, err := audit.ReadLatest(vfs.OS, h.Checkpoints(), key.Public)
	if err != nil || !signed {
		return err
	}
	tree := audit.NewTree(l)
	err = tree.Extend(ctx, c.Size)
	if err == nil {
		err = tree.Matches(ctx, c)
	}
	return errors.Join(err, tree.Close())
}

// OpenLog opens the log of a ledger that is there.
func (h Home) OpenLog(ctx context.Context) (Log, error) {
	if err := h.FinishGoingLive(ctx); err != nil {
		return nil, err
	}
	return h.OpenUnchecked(ctx, Engine{})
}

// LogElsewhere tells whether the log is not in the ledger's folder, but on servers.
func (h Home) LogElsewhere() (bool, error) {
	n, err := h.readEngine()
	return n.Address != "", err
}

// OpenUnchecked opens an existing log without comparing it with the data directory.
func (h Home) OpenUnchecked(ctx context.Context, asked Engine) (Log, error) {
	is, _, err := h.engine(asked)
	if err != nil {
		return nil, err
	}
	if is.Address != "" {
		return h.openElsewhere(ctx, is, true)
	}
	return OpenSegments(ctx, segment.Options{Dir: h.Log(), MustExist: true})
}

// OpenAnywhere opens a log by its address, or the one in the folder of a ledger.
func OpenAnywhere(ctx context.Context, e Engine, mustExist bool) (eventstore.Store, error) {
	if strings.Contains(e.Address, "://") {
		return OpenEngine(ctx, e, mustExist)
	}
	return OpenSegments(ctx, segment.Options{Dir: Home(e.Address).Log(), MustExist: mustExist})
}

// OpenSegments opens a log in files.
func OpenSegments(ctx context.Context, o segment.Options) (Log, error) {
	l, err := segment.Open(ctx, o)
	if err != nil {
		return nil, err
	}
	return l, nil
}
