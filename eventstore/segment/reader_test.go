package segment

import (
	"bytes"
	"math/rand/v2"
	"testing"

	"github.com/google/go-cmp/cmp"
)

// notedReads notes the start and the end of each read.
type notedReads struct {
	*bytes.Reader
	spans [][2]int64
}

func (r *notedReads) ReadAt(b []byte, off int64) (int, error) {
	r.spans = append(r.spans, [2]int64{off, off + int64(len(b))})
	return r.Reader.ReadAt(b, off)
}

func TestWindowReadsEachBlockOnce(t *testing.T) {
	const start, step, size = 500, 1000, 600_500
	content := make([]byte, size)
	_, _ = rand.NewChaCha8([32]byte{}).Read(content)
	file := &notedReads{Reader: bytes.NewReader(content)}
	w := window{f: file, limit: size, ahead: readAhead}
	for off := int64(start); off < size; off += step {
		got, err := w.bytes(off, step)
		if err != nil || !bytes.Equal(got, content[off:off+step]) {
			t.Fatalf("wrong bytes at %d, or %v", off, err)
		}
	}
	want := [][2]int64{{500, 256 << 10}, {256 << 10, 448 << 10}, {448 << 10, size}}
	if diff := cmp.Diff(want, file.spans); diff != "" {
		t.Errorf("reads (-want +got):\n%s", diff)
	}
}

func TestWalkerBeginsWithShortReads(t *testing.T) {
	const step, size = 1000, 2 << 20
	content := make([]byte, size)
	_, _ = rand.NewChaCha8([32]byte{}).Read(content)
	file := &notedReads{Reader: bytes.NewReader(content)}
	w := newWalker(file, &segment{}, 0, 1, size).win
	for off := int64(0); off+step <= size; off += step {
		got, err := w.bytes(off, step)
		if err != nil || !bytes.Equal(got, content[off:off+step]) {
			t.Fatalf("wrong bytes at %d, or %v", off, err)
		}
		if off == 0 && cap(w.buf) > shortRead {
			t.Errorf("the first event took a buffer of %d bytes", cap(w.buf))
		}
	}
	if most := shortReads + 2*size/readAhead; len(file.spans) > most {
		t.Errorf("the whole file took %d reads, want at most %d", len(file.spans), most)
	}
}
