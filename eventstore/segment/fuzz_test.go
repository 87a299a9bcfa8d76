package segment

import (
	"context"
	"encoding/binary"
	"errors"
	"os"
	"testing"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/storage/vfs"
)

// FuzzFrame puts any bytes into a frame, and any counts into its header, with all
// checksums right: what no rot makes, but a bug or a forger may. Open must not panic.
// What it accepts must be readable in order.
func FuzzFrame(f *testing.F) {
	hdr := fileHeader{sector: 512, number: 1, salt: 1, log: 2, full: minSegmentBytes}
	golden, err := os.ReadFile("testdata/v1/00000001.seg")
	if err != nil {
		f.Fatal(err)
	}
	old, wrong := parseFileHeader(golden)
	if wrong != "" {
		f.Fatal(wrong)
	}
	for off := old.framesStart(); ; {
		h, wrong := parseFrameHeader(golden[off:], commitMagic, old)
		if wrong != "" {
			break
		}
		f.Add(golden[off+frameHeaderBytes:][:h.payload], uint16(h.count), h.first, h.durable, true)
		off += int64(h.length)
	}
	f.Add([]byte{}, uint16(0), uint64(1), uint64(0), false)
	f.Add(make([]byte, recordHeader), uint16(1), uint64(1), uint64(9), true)
	f.Fuzz(func(t *testing.T, payload []byte, count uint16, first, durable uint64, mend bool) {
		if mend {
			sealRecords(payload, first)
		}
		frame := append(make([]byte, frameHeaderBytes), payload...)
		frame = appendPadding(frame, 0, hdr.sector)
		frameHeader{magic: commitMagic, payload: len(payload), count: int(count), first: first, durable: durable, salt: hdr.salt}.put(frame)
		content := make([]byte, hdr.framesStart())
		copy(content, hdr.encode())
		fs := vfs.NewMem()
		if err := errors.Join(fs.MkdirAll("log"), writeFile(fs, "log/00000001.seg", append(content, frame...))); err != nil {
			t.Fatal(err)
		}
		l, _, err := openLog(context.Background(), Options{Dir: "log", FS: fs, Foreground: true})
		if err != nil {
			if !errors.Is(err, eventstore.ErrCorrupt) {
				t.Errorf("got %v, want ErrCorrupt", err)
			}
			return
		}
		defer l.files.close()
		n := eventstore.Position(0)
		for e, err := range l.ReadAll(context.Background(), 0, eventstore.Filter{}, 0) {
			if err != nil {
				t.Fatalf("open accepted what can't be read: %v", err)
			}
			if n++; e.Position != n {
				t.Fatalf("position %d where %d was expected", e.Position, n)
			}
		}
	})
}

// sealRecords makes checksums and positions of records right, as far as records can be
// told apart.
func sealRecords(payload []byte, first uint64) {
	for pos := first; len(payload) >= recordHeader; pos++ {
		n, ok := recordLength(payload)
		if !ok || n > len(payload) {
			return
		}
		binary.BigEndian.PutUint64(payload[8:], pos)
		binary.BigEndian.PutUint32(payload, checksum(payload[4:n]))
		payload = payload[n:]
	}
}
