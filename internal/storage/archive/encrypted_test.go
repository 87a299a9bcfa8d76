package archive

import (
	"bytes"
	"errors"
	"os"
	"testing"
)

func TestEncryptAllKeepsPlainChunksReadable(t *testing.T) {
	dir, content := Dir(t.TempDir()), []byte("6222020200112233445,Wang Ming")
	hash, err := dir.PutChunk(content)
	if err != nil {
		t.Fatal(err)
	}
	store := dir.Encrypted([]byte("secret"))
	for _, plain := range []bool{true, false} {
		raw, _ := os.ReadFile(dir.path(hash))
		got, err := store.Chunk(hash)
		size, sizeErr := store.Size(hash)
		if err := errors.Join(err, sizeErr, dir.Check(hash), store.EncryptAll()); err != nil {
			t.Fatal(err)
		}
		if !bytes.Equal(got, content) || size != int64(len(content)) || bytes.Contains(raw, []byte("Wang")) != plain {
			t.Errorf("plain %v: read %q of %d bytes from %q", plain, got, size, raw)
		}
	}
	if _, err := dir.Encrypted([]byte("other")).Chunk(hash); err == nil {
		t.Error("another secret decrypts the chunk")
	}
	raw, _ := os.ReadFile(dir.path(hash))
	raw[len(raw)-1]++
	if err := errors.Join(os.WriteFile(dir.path(hash), raw, 0o600), dir.Check(hash)); !errors.Is(err, ErrCorrupt) {
		t.Errorf("a changed chunk: %v", err)
	}
}
