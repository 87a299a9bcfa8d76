package fileset

import (
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"time"
)

const (
	manifestFile  = "manifest.json"
	signatureFile = "manifest.sig"
	lockFile      = "lock"
	partialPrefix = ".partial-"

	manifestVersion = 1
	// maxManifestBytes bounds what is read as a manifest: files are of 64 MB each,
	// so it would be that of a petabyte.
	maxManifestBytes = 1 << 30
)

// ErrDamaged says that a set is not as it was made.
var ErrDamaged = errors.New("the backup is damaged")

// Manifest tells what is in a set.
type Manifest struct {
	Version  int       `json:"version"`
	Ledger   string    `json:"ledger"` // id of whose files they are
	Key      string    `json:"key"`    // public, that the manifest is signed with
	MadeAt   time.Time `json:"made_at"`
	Position uint64    `json:"position"` // of the last event in the log
	Events   int64     `json:"events"`
	Secrets  bool      `json:"secrets"` // whether the keys are in the set
	Files    []File    `json:"files"`
	// SigningKey is the private half of Key, encrypted with the ledger's secrets.
	SigningKey []byte `json:"signing_key,omitempty"`
}

// File is one file of a set.
type File struct {
	Name   string `json:"name"` // slash-separated, below the set's folder
	Size   int64  `json:"size"`
	SHA256 string `json:"sha256"`
	// Tag names content that never changes: the same name and tag are the same
	// bytes. Empty for what is another in each set.
	Tag string `json:"tag,omitempty"`
}

// Bytes is the size of all files.
func (m *Manifest) Bytes() (n int64) {
	for _, f := range m.Files {
		n += f.Size
	}
	return n
}

// statement is the text that is signed.
func statement(manifest []byte) string {
	sum := sha256.Sum256(manifest)
	return "amends backup manifest\nsha256 " + hex.EncodeToString(sum[:]) + "\n"
}

// Set is a complete set on disk.
type Set struct {
	Dir string // its folder
	Manifest
	Wrong  error  // why the manifest can't be read: then it is empty
	stated string // the text that must be signed
	signed []byte
}

// Name is that of its folder.
func (s *Set) Name() string { return filepath.Base(s.Dir) }

// Path is where a file of the set is.
func (s *Set) Path(f File) string { return filepath.Join(s.Dir, filepath.FromSlash(f.Name)) }

// Signed checks the manifest's signature: open returns the text of a signed note.
func (s *Set) Signed(open func(signed []byte) (string, error)) error {
	text, err := open(s.signed)
	if err == nil && text != s.stated {
		err = errors.New("the signature belongs to a different manifest")
	}
	if err != nil {
		return fmt.Errorf("%s of backup %s: %w: %w", manifestFile, s.Name(), ErrDamaged, err)
	}
	return nil
}

// Sets lists the complete sets in dest, the oldest first. A destination that does
// not exist has none. One that is damaged has Wrong set: the others are as good as ever.
func Sets(dest string) (all []*Set, err error) {
	entries, err := os.ReadDir(dest)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	if err != nil {
		return nil, fmt.Errorf("list backups: %w", err)
	}
	for _, e := range entries { // names sort by time
		if !e.IsDir() || strings.HasPrefix(e.Name(), ".") {
			continue
		}
		dir := filepath.Join(dest, e.Name())
		s, err := Read(dir)
		if errors.Is(err, fs.ErrNotExist) && !errors.Is(err, ErrDamaged) {
			if !wasSet(dir) {
				continue // somebody else's folder
			}
			err = fmt.Errorf("read backup %s: %w: %s is missing", e.Name(), ErrDamaged, manifestFile)
		}
		if errors.Is(err, ErrDamaged) {
			s = &Set{Dir: dir, Wrong: err}
		} else if err != nil {
			return nil, err
		}
		all = append(all, s)
	}
	return all, nil
}

// setName is how Write names a set: when it was made, and the position.
var setName = regexp.MustCompile(`^\d{8}T\d{6}\.\d{3}Z-\d+(-\d+)?$`)

// wasSet tells whether a folder without a valid manifest is a set that lost it: to pass it over
// would make an older one the newest.
func wasSet(dir string) bool {
	if setName.MatchString(filepath.Base(dir)) {
		return true
	}
	_, err := os.Lstat(filepath.Join(dir, signatureFile))
	return err == nil
}

// isManifest tells a backup's manifest, of any version, from another program's file of that name.
func isManifest(text []byte) bool {
	var fields map[string]json.RawMessage
	err := json.Unmarshal(text, &fields)
	return err == nil && fields["ledger"] != nil && fields["made_at"] != nil
}

// Read reads the manifest of a set. A folder without one is fs.ErrNotExist, and so is a folder
// with another program's manifest.json.
func Read(dir string) (*Set, error) {
	text, err := readSmall(filepath.Join(dir, manifestFile))
	if err != nil {
		return nil, fmt.Errorf("read backup: %w", err)
	}
	if !wasSet(dir) && !isManifest(text) {
		return nil, fmt.Errorf("read backup: %s has no backup manifest: %w", dir, fs.ErrNotExist)
	}
	s := &Set{Dir: dir, stated: statement(text)}
	damaged := func(err error) error {
		return fmt.Errorf("read %s: %w: %w", filepath.Join(dir, manifestFile), ErrDamaged, err)
	}
	if err := json.Unmarshal(text, &s.Manifest); err != nil {
		return nil, damaged(err)
	}
	if s.Version != manifestVersion {
		return nil, damaged(fmt.Errorf("the manifest has version %d, but this release supports %d", s.Version, manifestVersion))
	}
	for _, f := range s.Files {
		if !filepath.IsLocal(filepath.FromSlash(f.Name)) || f.Size < 0 || len(f.SHA256) != 2*sha256.Size {
			return nil, damaged(fmt.Errorf("invalid entry: file %q of %d bytes with SHA-256 %q", f.Name, f.Size, f.SHA256))
		}
	}
	if s.signed, err = readSmall(filepath.Join(dir, signatureFile)); err != nil {
		return nil, damaged(err)
	}
	return s, nil
}

func readSmall(name string) ([]byte, error) {
	info, err := os.Stat(name)
	if err != nil {
		return nil, err
	}
	if info.Size() > maxManifestBytes {
		return nil, fmt.Errorf("%s has %d bytes: %w", name, info.Size(), ErrDamaged)
	}
	return os.ReadFile(name)
}
