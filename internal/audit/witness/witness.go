package witness

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"log/slog"
	"net/http"
	"path"
	"strings"
	"sync"

	"golang.org/x/mod/sumdb/note"
	"golang.org/x/mod/sumdb/tlog"

	"github.com/amends-ledger/amends/internal/audit"
	"github.com/amends-ledger/amends/internal/storage/safefile"
	"github.com/amends-ledger/amends/internal/storage/vfs"
)

const (
	// maxRequest bounds a request: a checkpoint with the losses that it tells of, and a proof.
	maxRequest = 128 << 10
	// maxProof is how many hashes a proof may have, by the protocol.
	maxProof = 63
)

// Options of a Witness. All but Log are required.
type Options struct {
	FS     vfs.FS
	Dir    string // keeps the last checkpoint of each ledger; it must be there
	Signer *Signer
	Logs   []audit.Public // the ledgers that it watches
	Log    *slog.Logger
}

// Witness countersigns the checkpoints of some ledgers, each only if it goes on from the
// last one. It is an http.Handler with the two calls of the protocol.
type Witness struct {
	o    Options
	logs map[string]*watched // by origin
	mux  *http.ServeMux
}

// watched is a ledger that a witness watches.
type watched struct {
	public audit.Public
	file   *safefile.File

	mu   sync.Mutex
	last audit.Checkpoint // Signed is nil: none yet
}

// New makes a witness that goes on from what is in its folder. One process at a time may use
// it.
func New(o Options) (*Witness, error) {
	if o.Log == nil {
		o.Log = slog.New(slog.DiscardHandler)
	}
	w := &Witness{o: o, logs: map[string]*watched{}, mux: http.NewServeMux()}
	for _, p := range o.Logs {
		of := &watched{public: p, file: safefile.New(o.FS, path.Join(o.Dir, hashOf(p.Origin())+".checkpoint"))}
		b, err := of.file.Read()
		if err == nil {
			of.last, err = p.Checkpoint(b)
		}
		if err != nil && !errors.Is(err, fs.ErrNotExist) {
			return nil, fmt.Errorf("read the last signed checkpoint of %s: %w", p.Origin(), err)
		}
		w.logs[p.Origin()] = of
	}
	w.mux.HandleFunc("POST /add-checkpoint", w.add)
	w.mux.HandleFunc("GET /{hash}/checkpoint", w.show)
	return w, nil
}

// ServeHTTP implements http.Handler.
func (w *Witness) ServeHTTP(out http.ResponseWriter, r *http.Request) { w.mux.ServeHTTP(out, r) }

func hashOf(origin string) string {
	sum := sha256.Sum256([]byte(origin))
	return hex.EncodeToString(sum[:])
}

// refusal is an answer that signs nothing.
type refusal struct {
	status int
	why    string
	size   int64 // with 409: where the witness is
}

func (r *refusal) Error() string { return r.why }

func (w *Witness) add(out http.ResponseWriter, r *http.Request) {
	body, err := io.ReadAll(http.MaxBytesReader(out, r.Body, maxRequest))
	if err != nil {
		http.Error(out, "cannot read the request", http.StatusBadRequest)
		return
	}
	lines, err := w.sign(r.Context(), body)
	var no *refusal
	switch {
	case err == nil:
		out.Header().Set("Content-Type", "text/plain; charset=utf-8")
		_, _ = out.Write(lines) // who is gone asks again
	case !errors.As(err, &no):
		w.o.Log.Error("witness: cannot save the checkpoint; not signing it", "error", err)
		http.Error(out, "cannot save the checkpoint", http.StatusInternalServerError)
	case no.status == http.StatusConflict:
		out.Header().Set("Content-Type", sizeType)
		out.WriteHeader(no.status)
		fmt.Fprintln(out, no.size)
	default:
		http.Error(out, no.why, no.status)
	}
}

// offered is a request to sign.
type offered struct {
	old   int64
	proof tlog.TreeProof
	note  []byte
}

func parseOffer(body []byte) (o offered, ok bool) {
	head, signed, ok := bytes.Cut(body, []byte("\n\n"))
	if !ok {
		return o, false
	}
	lines := strings.Split(string(head), "\n")
	size, ok := strings.CutPrefix(lines[0], "old ")
	if !ok || len(lines)-1 > maxProof {
		return o, false
	}
	var err error
	if o.old, err = parseSize(size); err != nil {
		return o, false
	}
	for _, line := range lines[1:] {
		h, err := tlog.ParseHash(line)
		if err != nil || h.String() != line {
			return o, false
		}
		o.proof = append(o.proof, h)
	}
	o.note = signed
	return o, true
}

// sign checks a request in the order of the protocol, keeps the checkpoint, and then signs.
func (w *Witness) sign(ctx context.Context, body []byte) (lines []byte, err error) {
	o, ok := parseOffer(body)
	if !ok {
		return nil, &refusal{status: http.StatusBadRequest, why: "malformed request"}
	}
	origin, _, _ := strings.Cut(string(o.note), "\n")
	of := w.logs[origin]
	if of == nil {
		return nil, &refusal{status: http.StatusNotFound, why: "unknown ledger"}
	}
	c, err := of.public.Checkpoint(o.note)
	if err != nil {
		return nil, &refusal{status: http.StatusForbidden, why: "the checkpoint is not signed by the ledger's key"}
	}
	of.mu.Lock()
	defer of.mu.Unlock()
	if no := of.goesOn(c, o); no != nil {
		if no.status == http.StatusUnprocessableEntity || no.status == http.StatusConflict && c.Size < of.last.Size {
			w.o.Log.Warn("witness: ledger presented a conflicting history; not signing it", "ledger", origin, "events", c.Size, "before", of.last.Size, "why", no.why)
		}
		return nil, no
	}
	text, err := of.public.Open(c.Signed)
	if err != nil {
		return nil, err
	}
	signed, err := note.Sign(&note.Note{Text: text}, w.o.Signer)
	if err != nil {
		return nil, err
	}
	lines = signed[len(text)+1:]
	both, err := merge(of.public, c.Signed, lines, w.o.Signer.Key)
	if err != nil {
		return nil, err
	}
	if err := of.file.Change(ctx, func([]byte) ([]byte, error) { return both, nil }); err != nil {
		return nil, err
	}
	c.Signed = both
	of.last = c
	return lines, nil
}

// merge is a checkpoint with the ledger's signature and the witness's, without what others
// put there.
func merge(p audit.Public, signed, lines []byte, key *Key) ([]byte, error) {
	n, err := note.Open(append(bytes.Clone(signed), lines...), note.VerifierList(p.Verifier(), key))
	if err != nil {
		return nil, err
	}
	n.UnverifiedSigs = nil
	return note.Sign(n)
}

// goesOn is why a checkpoint does not go on from the last one; nil if it does.
func (of *watched) goesOn(c audit.Checkpoint, o offered) *refusal {
	differs := func(why string) *refusal { return &refusal{status: http.StatusUnprocessableEntity, why: why} }
	switch {
	case o.old > c.Size:
		return &refusal{status: http.StatusBadRequest, why: "the old size is larger than the checkpoint's"}
	case o.old != of.last.Size:
		return &refusal{status: http.StatusConflict, why: "the old size is not that of the last checkpoint", size: of.last.Size}
	case c.Size == 0 && c.Root != tlog.Hash(sha256.Sum256(nil)):
		return differs("wrong root hash for an empty log")
	case o.old == 0 && len(o.proof) > 0:
		return differs("the proof must be empty if the old size is 0")
	case o.old == 0:
		return nil
	case o.old == c.Size && (c.Root != of.last.Root || len(o.proof) > 0):
		return differs("the root hash differs from the last checkpoint of the same size")
	case o.old < c.Size && tlog.CheckTree(o.proof, c.Size, c.Root, o.old, of.last.Root) != nil:
		return differs("the checkpoint is not consistent with the last one")
	}
	return nil
}

// show is the last checkpoint of a ledger, for whoever watches it.
func (w *Witness) show(out http.ResponseWriter, r *http.Request) {
	for origin, of := range w.logs {
		if hashOf(origin) != r.PathValue("hash") {
			continue
		}
		of.mu.Lock()
		signed := of.last.Signed
		of.mu.Unlock()
		if signed != nil {
			out.Header().Set("Content-Type", "text/plain; charset=utf-8")
			_, _ = out.Write(signed)
			return
		}
	}
	http.Error(out, "this witness has signed no checkpoint of that ledger", http.StatusNotFound)
}
