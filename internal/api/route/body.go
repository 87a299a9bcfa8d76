package route

import (
	"bytes"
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
	if _, held := r.Body.(heldBody); held || r.ContentLength == 0 {
		return
	}
	ctl, until := http.NewResponseController(w), time.Now().Add(s.bodyTime(r))
	_ = ctl.SetReadDeadline(until)              // a writer of a test has none
	size := min(max(r.ContentLength, 0), limit) // as far as it is said
	held := bodyPool.Get().(*bytes.Buffer)
	held.Grow(int(min(size, firstRoom)) + bytes.MinRead)
	_, err := io.Copy(held, io.LimitReader(r.Body, min(limit, firstRoom)))
	if err == nil && limit > firstRoom && held.Len() == firstRoom {
		held.Grow(int(max(size-firstRoom, 0)) + bytes.MinRead) // once, instead of by doubling
		_, err = io.Copy(held, io.LimitReader(r.Body, limit-firstRoom))
	}
	if err == nil && int64(held.Len()) < limit {
		// The connection is listened to from now on, and who misses a deadline then would
		// be taken for gone.
		until = time.Time{}
		_ = ctl.SetReadDeadline(until)
	}
	GiveBack(w, r, held, err, until, sync.OnceFunc(func() { recycleBody(held) }))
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

// GiveBack makes the body of a request what was read of it, and how that ended. For what
// has not come net/http waits until then, after the answer. closed is called when nobody
// will read it any more, as often as it is closed.
func GiveBack(w http.ResponseWriter, r *http.Request, read io.Reader, err error, until time.Time, closed func()) {
	if err != nil {
		read = io.MultiReader(read, failedReader{err})
	}
	r.Body = heldBody{read, func() error {
		closed()
		return http.NewResponseController(w).SetReadDeadline(until)
	}}
}

// heldBody is a body that was read already. Its reader closes it, as huma does, which
// has lifted the deadline before.
type heldBody struct {
	io.Reader
	close func() error
}

func (b heldBody) Close() error { return b.close() }

// failedReader says again how reading ended.
type failedReader struct{ err error }

func (f failedReader) Read([]byte) (int, error) { return 0, f.err }
