package witness

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strconv"
	"strings"
	"sync"
	"time"

	"golang.org/x/mod/sumdb/note"
	"golang.org/x/mod/sumdb/tlog"

	"github.com/amends-ledger/amends/internal/audit"
	"github.com/amends-ledger/amends/internal/network/callout"
)

const (
	// AskTimeout bounds one question to a witness.
	AskTimeout = 10 * time.Second
	// maxAnswer bounds what a witness answers: a signature line has a hundred bytes, one of
	// later kinds 3,500, and there may be some of each.
	maxAnswer = 64 << 10
	// maxTries: a witness that does not know us says how far it is, and another of ours may
	// have asked between two tries.
	maxTries = 4
	sizeType = "text/x.tlog.size"
)

// Prover proves that the first size events begin with the first old ones, such as
// *audit.Tree.
type Prover interface {
	ProveTree(ctx context.Context, size, old int64) (tlog.TreeProof, error)
}

// Asker asks one witness. Its methods may be called concurrently.
type Asker struct {
	Key     *Key
	address string
	client  *http.Client

	mu   sync.Mutex
	size int64 // of the last checkpoint that it signed
}

// NewAsker asks the witness at an address, the submission prefix of its API.
func NewAsker(address string, key *Key) (*Asker, error) {
	address, err := callout.Address(address)
	if err != nil {
		return nil, fmt.Errorf("witness %s: %w", key.Name(), err)
	}
	return &Asker{Key: key, address: address, client: callout.New(callout.Options{Timeout: AskTimeout, Bytes: maxAnswer})}, nil
}

// ErrDisagrees is what a witness's knowledge is an error for: this is not the history that
// it signed. It is what witnesses are for, and never passes by itself.
var ErrDisagrees = errors.New("the witness has signed a conflicting history of this ledger")

// Ask lets the witness countersign a checkpoint. An error that is not ErrDisagrees may pass.
func (a *Asker) Ask(ctx context.Context, c audit.Checkpoint, of Prover) (note.Signature, error) {
	a.mu.Lock()
	defer a.mu.Unlock()
	for range maxTries {
		signed, size, err := a.offer(ctx, c, of, a.size)
		switch {
		case err != nil:
			return note.Signature{}, err
		case size < 0:
			a.size = c.Size
			return signed, nil
		case size > c.Size:
			return note.Signature{}, fmt.Errorf("the witness has seen %d events, but this ledger has signed %d: the log was truncated or replaced by an older copy: %w", size, c.Size, ErrDisagrees)
		}
		a.size = size
	}
	return note.Signature{}, errors.New("the witness reports a different log size on every attempt")
}

// offer sends a checkpoint as one that goes on from old events. size is where the witness
// is, if that is elsewhere, and else -1.
func (a *Asker) offer(ctx context.Context, c audit.Checkpoint, of Prover, old int64) (signed note.Signature, size int64, err error) {
	if old > c.Size { // it signed more since, or we forgot: it will say so
		old = 0
	}
	var proof tlog.TreeProof
	if old > 0 {
		if proof, err = of.ProveTree(ctx, c.Size, old); err != nil {
			return signed, 0, err
		}
	}
	body := fmt.Appendf(nil, "old %d\n", old)
	for _, h := range proof {
		body = fmt.Appendln(body, h)
	}
	body = append(append(body, '\n'), c.Signed...)
	r, err := http.NewRequestWithContext(ctx, http.MethodPost, a.address+"/add-checkpoint", bytes.NewReader(body))
	if err != nil {
		return signed, 0, err
	}
	r.Header.Set("Content-Type", "text/plain; charset=utf-8")
	answer, err := a.client.Do(r)
	if err != nil {
		return signed, 0, callout.Cause(err)
	}
	defer answer.Body.Close()
	text, err := io.ReadAll(answer.Body)
	if err != nil {
		return signed, 0, callout.Cause(err)
	}
	switch answer.StatusCode {
	case http.StatusOK:
		signed, err = a.read(c, text)
		return signed, -1, err
	case http.StatusConflict:
		if size, err = parseSize(strings.TrimSuffix(string(text), "\n")); err != nil {
			return signed, 0, errors.New("HTTP 409 response does not include the witness's log size")
		}
		return signed, size, nil
	case http.StatusUnprocessableEntity:
		return signed, 0, fmt.Errorf("the first %d events differ from those that the witness signed: %w", old, ErrDisagrees)
	case http.StatusNotFound:
		return signed, 0, errors.New("the witness does not know this ledger: give its operator the output of amends audit key")
	}
	return signed, 0, fmt.Errorf("unexpected response: %s", answer.Status)
}

// read takes the witness's own signature from its answer.
func (a *Asker) read(c audit.Checkpoint, lines []byte) (note.Signature, error) {
	text := c.Signed[:bytes.LastIndex(c.Signed, []byte("\n\n"))+2]
	n, err := note.Open(append(bytes.Clone(text), lines...), note.VerifierList(a.Key))
	if err != nil {
		return note.Signature{}, fmt.Errorf("the response has no signature by %s: %w", a.Key, err)
	}
	return n.Sigs[0], nil
}

// parseSize reads a number of events, without leading zeros.
func parseSize(text string) (int64, error) {
	n, err := strconv.ParseInt(text, 10, 64)
	if err != nil || n < 0 || strconv.FormatInt(n, 10) != text {
		return 0, fmt.Errorf("%q is not a number of events", text)
	}
	return n, nil
}
