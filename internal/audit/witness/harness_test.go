package witness_test

import (
	"context"
	"crypto/rand"
	"fmt"
	"iter"
	"net/http/httptest"
	"testing"
	"time"

	"github.com/google/uuid"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/audit"
	"github.com/amends-ledger/amends/internal/audit/witness"
	"github.com/amends-ledger/amends/internal/storage/vfs"
)

// events is a log that tests write as they like.
type events struct {
	eventstore.Store // nil: the rest is not asked for
	all              []eventstore.Recorded
}

func (s *events) add(n int, what string) *events {
	for range n {
		i := len(s.all)
		s.all = append(s.all, eventstore.Recorded{
			Event:  eventstore.Event{ID: uuid.UUID{0: 1, 14: byte(i >> 8), 15: byte(i)}, Type: "T", Version: 1, RecordedAt: time.Unix(int64(i), 0), Data: fmt.Appendf(nil, "%q", what)},
			Stream: "s", Revision: int64(i), Position: eventstore.Position(i + 1),
		})
	}
	return s
}

func (s *events) Tail(context.Context) (eventstore.Position, error) {
	return eventstore.Position(len(s.all)), nil
}

func (s *events) ReadAll(_ context.Context, after eventstore.Position, _ eventstore.Filter, limit int) iter.Seq2[eventstore.Recorded, error] {
	return func(yield func(eventstore.Recorded, error) bool) {
		if int(after) > len(s.all) {
			yield(eventstore.Recorded{}, eventstore.ErrCorrupt)
			return
		}
		for i, e := range s.all[after:] {
			if limit > 0 && i == limit || !yield(e, nil) {
				return
			}
		}
	}
}

// ledger signs a log with one key, whatever log it is given.
type ledger struct {
	fs  *vfs.Mem
	key *audit.Key
}

func newLedger(t *testing.T) *ledger {
	t.Helper()
	text, err := audit.NewKey(rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	key, err := audit.ParseKey(text)
	if err != nil {
		t.Fatal(err)
	}
	return &ledger{vfs.NewMem(), key}
}

// sign is the ledger with a log, in a folder of its own, and its newest checkpoint.
func (l *ledger) sign(t *testing.T, dir string, log *events) (*audit.Checkpoints, audit.Checkpoint) {
	t.Helper()
	all, err := audit.Open(t.Context(), audit.Options{Store: log, FS: l.fs, Dir: dir, Tree: dir + "/merkle", Key: l.key})
	if err != nil {
		t.Fatal(err)
	}
	c, err := all.Sign(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	return all, c
}

func newSigner(t *testing.T, name string) *witness.Signer {
	t.Helper()
	secret, err := witness.NewSecret(rand.Reader, name)
	if err != nil {
		t.Fatal(err)
	}
	s, err := witness.NewSigner(secret, nil)
	if err != nil {
		t.Fatal(err)
	}
	return s
}

// serve is a witness of ledgers at an address of this machine.
func serve(t *testing.T, o witness.Options) (*witness.Witness, *httptest.Server) {
	t.Helper()
	if o.FS == nil {
		o.FS, o.Dir = vfs.NewMem(), "/"
	}
	w, err := witness.New(o)
	if err != nil {
		t.Fatal(err)
	}
	server := httptest.NewServer(w)
	t.Cleanup(server.Close)
	return w, server
}

func asker(t *testing.T, address string, key *witness.Key) *witness.Asker {
	t.Helper()
	a, err := witness.NewAsker(address, key)
	if err != nil {
		t.Fatal(err)
	}
	return a
}
