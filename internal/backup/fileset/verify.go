package fileset

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"github.com/amends-ledger/amends/internal/storage/vfs"
)

// Damage says what is wrong with a file of a set. It unwraps to ErrDamaged.
type Damage struct {
	Set, File string
	What      string
}

func (d *Damage) Error() string {
	return fmt.Sprintf("%s of backup %s: %s: %v", d.File, d.Set, d.What, ErrDamaged)
}

// Unwrap is ErrDamaged.
func (d *Damage) Unwrap() error { return ErrDamaged }

// Verifier compares sets with their manifests. A file that several sets share is
// read once.
type Verifier struct {
	// Progress, unless nil, is told how many bytes are done.
	Progress func(bytes int64)

	done int64
	seen map[string]os.FileInfo // by SHA-256
}

// Verify reads every file of a set, and returns everything that is wrong: a *Damage
// for each file, or an error of reading.
func (v *Verifier) Verify(ctx context.Context, s *Set) (wrong []error) {
	if v.seen == nil {
		v.seen = map[string]os.FileInfo{}
	}
	known := map[string]bool{manifestFile: true, signatureFile: true}
	for _, f := range s.Files {
		known[f.Name] = true
		if err := v.file(ctx, s, f); err != nil {
			wrong = append(wrong, err)
		}
		if ctx.Err() != nil {
			return append(wrong, ctx.Err())
		}
	}
	err := filepath.WalkDir(s.Dir, func(path string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() {
			return err
		}
		name := filepath.ToSlash(strings.TrimPrefix(strings.TrimPrefix(path, s.Dir), string(filepath.Separator)))
		if !known[name] {
			wrong = append(wrong, &Damage{s.Name(), name, "not listed in the manifest"})
		}
		return nil
	})
	if err != nil {
		wrong = append(wrong, err)
	}
	return wrong
}

func (v *Verifier) file(ctx context.Context, s *Set, f File) error {
	info, err := os.Lstat(s.Path(f))
	if errors.Is(err, fs.ErrNotExist) {
		return &Damage{s.Name(), f.Name, "the file is missing"}
	}
	if err != nil {
		return err
	}
	if !info.Mode().IsRegular() || info.Size() != f.Size {
		return &Damage{s.Name(), f.Name, fmt.Sprintf("the file has %d bytes, but the manifest lists %d", info.Size(), f.Size)}
	}
	if before := v.seen[f.SHA256]; before != nil && os.SameFile(before, info) {
		v.tell(f.Size)
		return nil
	}
	sum, err := hashFile(ctx, s.Path(f), v.tell)
	if err != nil {
		return err
	}
	if sum != f.SHA256 {
		return &Damage{s.Name(), f.Name, "SHA-256 is " + sum + ", but the manifest lists " + f.SHA256}
	}
	v.seen[f.SHA256] = info
	return nil
}

func (v *Verifier) tell(n int64) {
	v.done += n
	if v.Progress != nil {
		v.Progress(v.done)
	}
}

func hashFile(ctx context.Context, name string, tell func(int64)) (string, error) {
	f, err := os.Open(name)
	if err != nil {
		return "", err
	}
	defer f.Close()
	_, sum, err := copyHashed(ctx, io.Discard, f, tell)
	return sum, err
}

// Copy copies the files of a set to a folder, which is made if need be, and checks
// them on the way: what does not fit its hash is an error. Everything is durable
// when it returns. progress, unless nil, is told how many bytes are done.
func Copy(ctx context.Context, s *Set, to string, progress func(bytes int64)) error {
	var done int64
	tell := func(n int64) {
		done += n
		if progress != nil {
			progress(done)
		}
	}
	folders := map[string]bool{}
	for _, f := range s.Files {
		name := filepath.Join(to, filepath.FromSlash(f.Name))
		for folder := filepath.Dir(name); !folders[folder] && len(folder) >= len(to); folder = filepath.Dir(folder) {
			if err := os.MkdirAll(folder, 0o700); err != nil {
				return fmt.Errorf("restore %s: %w", f.Name, err)
			}
			folders[folder] = true
		}
		if err := copyFile(ctx, s, f, name, tell); err != nil {
			return fmt.Errorf("restore %s: %w", f.Name, err)
		}
	}
	for folder := range folders {
		if err := vfs.SyncDir(folder); err != nil {
			return fmt.Errorf("restore: %w", err)
		}
	}
	return nil
}

func copyFile(ctx context.Context, s *Set, f File, to string, tell func(int64)) error {
	from, err := os.Open(s.Path(f))
	if errors.Is(err, fs.ErrNotExist) {
		return &Damage{s.Name(), f.Name, "the file is missing"}
	}
	if err != nil {
		return err
	}
	defer from.Close()
	size, sum, err := copyTo(ctx, to, from, tell)
	if err != nil {
		return err
	}
	if size != f.Size || sum != f.SHA256 {
		return &Damage{s.Name(), f.Name, fmt.Sprintf("the file has %d bytes with SHA-256 %s, but the manifest lists %d with %s", size, sum, f.Size, f.SHA256)}
	}
	return nil
}
