package witness

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"path"
	"sync"
	"time"

	"golang.org/x/mod/sumdb/note"

	"github.com/amends-ledger/amends/internal/audit"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/clock/backoff"
	"github.com/amends-ledger/amends/internal/storage/safefile"
	"github.com/amends-ledger/amends/internal/storage/vfs"
)

// File is the newest checkpoint that a witness has countersigned, beside audit.LatestFile.
const File = "witnessed"

const (
	// lookEvery is how often a new checkpoint is looked for: it costs nothing.
	lookEvery = time.Second
	// firstPause and longestPause are between two questions to a witness that is away.
	firstPause   = 10 * time.Second
	longestPause = 5 * time.Minute
)

// Checkpoints are what a ledger signs, such as *audit.Checkpoints.
type Checkpoints interface {
	Latest() (audit.Checkpoint, bool)
	Key() *audit.Key
	Tree() *audit.Tree
}

// PanelOptions of a Panel. All but Log and FS are required.
type PanelOptions struct {
	Checkpoints Checkpoints
	Witnesses   []*Asker
	FS          vfs.FS // default the machine's files
	Dir         string // of the checkpoints
	Log         *slog.Logger
}

// Panel is the witnesses of a ledger. Nothing waits for them: while one is away, the ledger
// goes on, and State tells.
type Panel struct {
	o    PanelOptions
	file *safefile.File

	round sync.Mutex // one at a time

	mu     sync.Mutex
	states []State
}

// State is how a witness stands.
type State struct {
	Name      string
	Size      int64     // events that the last checkpoint covers which it countersigned; 0: none since the start
	At        time.Time // when, by its own clock
	Why       string    // why the last question had no signature, "" if it had
	Disagrees bool      // it knows another history: see ErrDisagrees

	next  time.Time // when it is asked again, after a failure
	pause time.Duration
}

// NewPanel asks nobody yet: see Run.
func NewPanel(o PanelOptions) *Panel {
	if o.Log == nil {
		o.Log = slog.New(slog.DiscardHandler)
	}
	if o.FS == nil {
		o.FS = vfs.OS
	}
	p := &Panel{o: o, file: safefile.New(o.FS, path.Join(o.Dir, File)), states: make([]State, len(o.Witnesses))}
	for i, w := range o.Witnesses {
		p.states[i].Name = w.Key.Name()
	}
	return p
}

// States are how the witnesses stand, in the order of the options.
func (p *Panel) States() []State {
	p.mu.Lock()
	defer p.mu.Unlock()
	return append([]State(nil), p.states...)
}

// Run offers each new checkpoint to the witnesses, until ctx ends. It has no other error.
func (p *Panel) Run(ctx context.Context) error {
	for range clock.Ticks(ctx, lookEvery) {
		if err := p.Offer(ctx, false); err != nil && ctx.Err() == nil {
			p.o.Log.Warn("witness: cannot save the countersigned checkpoint", "error", err)
		}
	}
	return ctx.Err()
}

// Offer offers the newest checkpoint to the witnesses that have not signed it, and keeps it
// with what they sign. Those that were away a moment ago are asked if all is true.
func (p *Panel) Offer(ctx context.Context, all bool) error {
	p.round.Lock()
	defer p.round.Unlock()
	c, ok := p.o.Checkpoints.Latest()
	if !ok {
		return nil
	}
	signatures := make([]*note.Signature, len(p.o.Witnesses))
	var asked sync.WaitGroup
	for i, w := range p.o.Witnesses {
		if !p.due(i, c, all) {
			continue
		}
		asked.Go(func() {
			signed, err := w.Ask(ctx, c, p.o.Checkpoints.Tree())
			if err == nil {
				signatures[i] = &signed
			}
			if ctx.Err() == nil || err == nil {
				p.heard(i, c, signed, err)
			}
		})
	}
	asked.Wait()
	var fresh []note.Signature
	for _, s := range signatures {
		if s != nil {
			fresh = append(fresh, *s)
		}
	}
	if len(fresh) == 0 {
		return nil
	}
	return p.keep(ctx, c, fresh)
}

func (p *Panel) due(i int, c audit.Checkpoint, all bool) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	s := &p.states[i]
	return (s.Size != c.Size || s.Why != "") && (all || !time.Now().Before(s.next))
}

// heard notes what came of a question, and says once when that changes.
func (p *Panel) heard(i int, c audit.Checkpoint, signed note.Signature, err error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	s := &p.states[i]
	if err == nil {
		if s.Why != "" {
			p.o.Log.Info("witness: countersigning resumed", "witness", s.Name)
		}
		s.At, _ = SignedAt(signed) // it was checked
		s.Size, s.Why, s.Disagrees, s.next, s.pause = c.Size, "", false, time.Time{}, 0
		return
	}
	s.pause = backoff.Next(s.pause, firstPause, longestPause)
	s.next = time.Now().Add(s.pause)
	was := *s
	s.Why, s.Disagrees = err.Error(), errors.Is(err, ErrDisagrees)
	switch {
	case s.Disagrees && !was.Disagrees:
		p.o.Log.Error("witness: conflicting history of this ledger", "witness", s.Name, "error", err)
	case was.Why == "":
		p.o.Log.Warn("witness: countersigning failed; the ledger keeps running", "witness", s.Name, "error", err)
	}
}

// keep puts signatures beside those that the same checkpoint has, or in the place of an
// older one.
func (p *Panel) keep(ctx context.Context, c audit.Checkpoint, fresh []note.Signature) error {
	public := p.o.Checkpoints.Key().Public
	n, err := note.Open(c.Signed, note.VerifierList(public.Verifier()))
	if err != nil {
		return fmt.Errorf("countersigned checkpoint: %w", err)
	}
	return p.file.Change(ctx, func(old []byte) ([]byte, error) {
		known := note.VerifierList(append(p.keys(), public.Verifier())...)
		if was, err := note.Open(old, known); err == nil && was.Text == n.Text {
			for _, s := range was.Sigs {
				if s.Name != public.Origin() && !has(fresh, s) {
					n.Sigs = append(n.Sigs, s)
				}
			}
		}
		n.Sigs = append(n.Sigs, fresh...)
		return note.Sign(n)
	})
}

func has(all []note.Signature, s note.Signature) bool {
	for _, other := range all {
		if other.Name == s.Name && other.Hash == s.Hash {
			return true
		}
	}
	return false
}

func (p *Panel) keys() (all []note.Verifier) {
	for _, w := range p.o.Witnesses {
		all = append(all, w.Key)
	}
	return all
}

// Read is the newest checkpoint in dir that was countersigned; false if there is none.
// fsys is the machine's if it is nil.
func Read(fsys vfs.FS, dir string, public audit.Public) (audit.Checkpoint, bool, error) {
	if fsys == nil {
		fsys = vfs.OS
	}
	b, err := safefile.New(fsys, path.Join(dir, File)).Read()
	if errors.Is(err, fs.ErrNotExist) {
		return audit.Checkpoint{}, false, nil
	}
	if err != nil {
		return audit.Checkpoint{}, false, err
	}
	c, err := public.Checkpoint(b)
	return c, err == nil, err
}
