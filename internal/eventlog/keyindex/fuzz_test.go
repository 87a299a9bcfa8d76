package keyindex

import (
	"encoding/binary"
	"hash/crc32"
	"testing"

	"github.com/amends-ledger/amends/internal/storage/vfs"
)

// FuzzRun gives Open a run of any bytes, its checksums made right or not. The index
// opens, without the run or with it, and every look-up has an answer or an error.
func FuzzRun(f *testing.F) {
	mem := vfs.NewMem()
	x := open(f, mem, 1_000)
	put(f, x, 0, 200)
	if err := x.Close(); err != nil {
		f.Fatal(err)
	}
	names, err := mem.List("keys")
	if err != nil || len(names) != 1 {
		f.Fatal(names, err)
	}
	whole := mem.Bytes("keys/" + names[0])
	file := "keys/" + names[0]
	for _, mend := range []bool{false, true} {
		f.Add(whole, mend)
		f.Add(whole[:pageSize], mend)
		f.Add(whole[:len(whole)-1], mend)
		f.Add([]byte{}, mend)
	}
	f.Fuzz(func(t *testing.T, content []byte, mend bool) {
		if mend && len(content) >= pageSize {
			mendRun(content)
		}
		fs := vfs.NewMem()
		if err := fs.MkdirAll("keys"); err != nil {
			t.Fatal(err)
		}
		w, err := fs.Create(file)
		if err == nil {
			_, err = w.WriteAt(content, 0)
		}
		if err != nil {
			t.Fatal(err)
		}
		x, err := Open(Options{FS: fs, Dir: "keys", MemEntries: 1_000, Inline: true})
		if err != nil {
			t.Fatalf("content that is bad is no reason not to open: %v", err)
		}
		for n := range 210 {
			_, _, _ = x.Get(key(n))
		}
		_ = x.Each(func(Entry) error { return nil })
		if err := x.Close(); err != nil {
			t.Fatal(err)
		}
	})
}

// mendRun makes the checksums of a run right, as far as its header tells where they are.
func mendRun(b []byte) {
	le, castagnoli := binary.LittleEndian, crc32.MakeTable(crc32.Castagnoli)
	sum := func(part []byte, place ...uint64) uint32 {
		var begin []byte
		for _, n := range append([]uint64{1, 1}, place...) {
			begin = le.AppendUint64(begin, n)
		}
		return crc32.Update(crc32.Checksum(begin, castagnoli), castagnoli, part)
	}
	copy(b, form.Magic)
	for at, n := range map[int]uint64{8: 1, 16: 1, 24: 0} {
		le.PutUint64(b[at:], n)
	}
	h := codec{}.Header([]uint64{0, 0, le.Uint64(b[40:]), 0, 0})
	if n := int64(len(b)); h.Index >= pageSize && h.Filter >= h.Index && h.Filter <= n {
		for page := int64(1); page < h.Index/pageSize; page++ {
			data := b[page*pageSize:][:pageSize]
			le.PutUint32(data[crcAt:], sum(data[:crcAt], uint64(page)))
		}
		le.PutUint64(b[48:], uint64(n-h.Filter))
		le.PutUint32(b[56:], sum(b[h.Index:]))
		le.PutUint32(b[60:], 0)
	}
	le.PutUint32(b[crcAt:], crc32.Checksum(b[:crcAt], castagnoli))
}
