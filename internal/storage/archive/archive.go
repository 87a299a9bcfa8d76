// Package archive stores files as evidence: written once, and named by their SHA-256.
//
// A file is a list of chunks, which a record describes. Nothing is ever changed, so backups and
// replication only have to copy the names that they lack.
package archive

import (
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/amends-ledger/amends/internal/storage/safefile"
	"github.com/amends-ledger/amends/internal/storage/vfs"
)

// ChunkBytes is the size of all chunks but a file's last. One fits in a request on a slow link.
const ChunkBytes = 1 << 20

// ErrCorrupt is the error for content that does not match the hash in its name.
var ErrCorrupt = errors.New("the content does not match its hash")

// Dir is the directory of an archive. It is created by the first write.
type Dir string

var (
	chunkName = regexp.MustCompile(`^[0-9a-f]{64}$`)
	// A record's name has its time, so that two nodes never write different content under one name.
	recordName = regexp.MustCompile(`^([0-9]{1,18})-([0-9a-f]{64})\.json$`)

	writing sync.Mutex // safefile.Write needs one writer at a time
)

// Hash is the SHA-256 of content, in hexadecimal.
func Hash(content []byte) string {
	sum := sha256.Sum256(content)
	return hex.EncodeToString(sum[:])
}

// PutChunk durably stores a chunk and returns its hash. It repairs a corrupt copy.
func (d Dir) PutChunk(content []byte) (string, error) {
	writing.Lock()
	defer writing.Unlock()
	hash := Hash(content)
	if _, err := d.Chunk(hash); err == nil {
		return hash, nil
	}
	return hash, d.write(hash, content)
}

// Chunk returns a chunk, or fs.ErrNotExist.
func (d Dir) Chunk(hash string) ([]byte, error) {
	if !chunkName.MatchString(hash) {
		return nil, fs.ErrNotExist
	}
	return d.read(hash, hash)
}

// Size is the size of a chunk in bytes, or fs.ErrNotExist.
func (d Dir) Size(hash string) (int64, error) {
	if !chunkName.MatchString(hash) {
		return 0, fs.ErrNotExist
	}
	info, err := os.Stat(filepath.Join(string(d), hash))
	if err != nil {
		return 0, err
	}
	return info.Size(), nil
}

// Record describes a file, in JSON of the caller's choice.
type Record struct {
	Content  []byte
	StoredAt time.Time
}

// PutRecord durably stores a record. If the same content is stored already, it returns that record.
func (d Dir) PutRecord(content []byte, now time.Time) (Record, error) {
	writing.Lock()
	defer writing.Unlock()
	hash := Hash(content)
	names, err := d.names(recordName)
	if err != nil {
		return Record{}, err
	}
	name := fmt.Sprintf("%d-%s.json", now.UnixMicro(), hash)
	if i := slices.IndexFunc(names, func(n string) bool { return strings.Contains(n, hash) }); i >= 0 {
		name = names[i]
	}
	if r, err := d.record(name); err == nil {
		return r, nil
	}
	if err := d.write(name, content); err != nil {
		return Record{}, err
	}
	return d.record(name)
}

// Records returns all records, the newest first.
func (d Dir) Records() ([]Record, error) {
	names, err := d.names(recordName)
	all := make([]Record, 0, len(names))
	for _, name := range names {
		r, err := d.record(name)
		if err != nil {
			return nil, err
		}
		all = append(all, r)
	}
	slices.SortStableFunc(all, func(a, b Record) int { return b.StoredAt.Compare(a.StoredAt) })
	return all, err
}

func (d Dir) record(name string) (Record, error) {
	p := recordName.FindStringSubmatch(name)
	if p == nil {
		return Record{}, fmt.Errorf("invalid record name %s: check the clock", name)
	}
	micros, _ := strconv.ParseInt(p[1], 10, 64) // 18 digits fit
	content, err := d.read(name, p[2])
	return Record{content, time.UnixMicro(micros).UTC()}, err
}

func (d Dir) names(pattern *regexp.Regexp) (names []string, err error) {
	entries, err := os.ReadDir(string(d))
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	for _, e := range entries {
		if pattern.MatchString(e.Name()) {
			names = append(names, e.Name())
		}
	}
	return names, err
}

func (d Dir) read(name, hash string) ([]byte, error) {
	path := filepath.Join(string(d), name)
	content, err := os.ReadFile(path)
	if err == nil && Hash(content) != hash {
		return nil, fmt.Errorf("%s: %w", path, ErrCorrupt)
	}
	return content, err
}

func (d Dir) write(name string, content []byte) error {
	if err := os.MkdirAll(string(d), 0o700); err != nil {
		return err
	}
	if err := safefile.Write(vfs.OS, filepath.Join(string(d), name), content); err != nil {
		return err
	}
	return vfs.SyncDir(filepath.Dir(string(d))) // the directory may be new
}
