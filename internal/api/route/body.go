package route

import (
	"bytes"
	"cmp"
	"io"
	"net/http"
	"strings"
	"sync"
	"time"

	"github.com/amends-ledger/amends/domain"
)

// bodyTimeout bounds how long a request's body may take to arrive, also one that
// nobody reads: net/http looks for it before it answers, and would wait for ever.
const bodyTimeout = 10 * time.Second

// bodyTime is how long the body of r may take. An attachment, which may come from a phone, gets the
// usual time once more for each uploadStep of its size.
func (s *Router) bodyTime(r *http.Request) time.Duration {
	const uploadStep = 512 << 10
	if r.Method != http.MethodPost || !strings.HasSuffix(r.URL.Path, "/attachments") || r.ContentLength > domain.MaxAttachmentBytes {
		return s.BodyTimeout
	}
	size := r.ContentLength
	if size < 0 { // not declared
		size = domain.MaxAttachmentBytes
	}
	return s.BodyTimeout * time.Duration(1+size/uploadStep)
}

// HoldBody reads a request's body into memory, limit bytes at most, and gives it back
// for somebody else to read. While a sender takes its time it has no place in the gate
// and holds no lock: else a few callers with bodies that never end keep all others out.
func (s *Router) HoldBody(w http.ResponseWriter, r *http.Request, limit int64) {
	if _, held := r.Body.(*heldBody); held || r.ContentLength == 0 {
		return
	}
	b := &heldBody{read: bodyPool.Get().(*bytes.Buffer), conn: *http.NewResponseController(w), until: time.Now().Add(s.bodyTime(r))}
	_ = b.conn.SetReadDeadline(b.until)         // a writer of a test has none
	size := min(max(r.ContentLength, 0), limit) // as far as it is said
	b.read.Grow(int(min(size, firstRoom)) + bytes.MinRead)
	_, b.err = b.read.ReadFrom(io.LimitReader(r.Body, min(limit, firstRoom)))
	if b.err == nil && limit > firstRoom && b.read.Len() == firstRoom {
		b.read.Grow(int(max(size-firstRoom, 0)) + bytes.MinRead) // once, instead of by doubling
		_, b.err = b.read.ReadFrom(io.LimitReader(r.Body, limit-firstRoom))
	}
	if b.err == nil && int64(b.read.Len()) < limit {
		// The connection is listened to from now on, and who misses a deadline then would
		// be taken for gone.
		b.until = time.Time{}
		_ = b.conn.SetReadDeadline(b.until)
	}
	r.Body = b
}

// HeldBody returns what HoldBody has read, or nil if the body is incomplete or reaches the limit.
func HeldBody(r *http.Request, limit int64) []byte {
	b, held := r.Body.(*heldBody)
	if !held || b.err != nil || b.read == nil || int64(b.read.Len()) >= limit {
		return nil
	}
	return b.read.Bytes()
}

// bodyPool has room for bodies. Who closes one gives its room to the next.
var bodyPool = sync.Pool{New: func() any { return new(bytes.Buffer) }}

// pooledBody bounds the room that is kept: a full batch of plain rows takes a third.
const pooledBody = 1 << 20

func recycleBody(b *bytes.Buffer) {
	if b.Cap() <= pooledBody {
		b.Reset()
		bodyPool.Put(b)
	}
}

// firstRoom bounds the memory that a request gets for what it says is to come, until so
// much of it is there.
const firstRoom = 64 << 10

// heldBody is a body that was read already.
type heldBody struct {
	read  *bytes.Buffer // nil once it is closed
	err   error         // with which reading ended
	conn  http.ResponseController
	until time.Time // net/http waits for the rest until then, after the response; zero if nothing is left
}

func (b *heldBody) Read(p []byte) (int, error) {
	if b.read == nil || b.read.Len() == 0 {
		return 0, cmp.Or(b.err, io.EOF)
	}
	return b.read.Read(p)
}

// Close frees the memory, and sets the deadline again, which huma has lifted.
func (b *heldBody) Close() error {
	if b.read != nil {
		recycleBody(b.read)
		b.read = nil
	}
	if b.until.IsZero() {
		return nil
	}
	return b.conn.SetReadDeadline(b.until)
}
