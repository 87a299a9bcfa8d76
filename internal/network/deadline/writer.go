// Package deadline limits how long a download may stall, instead of how long it may take.
package deadline

import (
	"net/http"
	"time"
)

// Chunk is how many bytes a reader must take within one timeout.
const Chunk = 64 << 10

// Writer renews the write deadline of a response for each chunk.
type Writer struct {
	http.ResponseWriter
	Timeout time.Duration
}

func (w Writer) Write(b []byte) (written int, err error) {
	control := http.NewResponseController(w.ResponseWriter)
	for {
		_ = control.SetWriteDeadline(time.Now().Add(w.Timeout)) // unsupported where there is no connection
		n, err := w.ResponseWriter.Write(b[written:min(written+Chunk, len(b))])
		if written += n; err != nil || written == len(b) {
			return written, err
		}
	}
}

// Unwrap is for http.ResponseController.
func (w Writer) Unwrap() http.ResponseWriter { return w.ResponseWriter }
