package continuous

import (
	"context"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"path"
	"slices"

	"github.com/amends-ledger/amends/internal/backup/fileset"
)

type fileState struct {
	tag, hash string
}

// folder is the content of a folderRecord: the hash of each file, by name.
type folder map[string]string

func (f folder) encode() (text []byte, hash string) {
	text, err := json.Marshal(f)
	if err != nil {
		panic("amends: a map of strings is not JSON: " + err.Error())
	}
	return text, fmt.Sprintf("%.16x", sha256.Sum256(text))
}

// addFiles adds the files that have changed, and returns the hashes of all folders.
func (n *session) addFiles(ctx context.Context, items []fileset.Item) (map[string]string, error) {
	files, folders, byName := map[string]fileState{}, map[string]folder{}, map[string]fileset.Item{}
	for _, it := range items {
		state := n.files[it.Name]
		if it.Tag == "" || it.Tag != state.tag {
			hash, err := copyItem(it, io.Discard)
			if errors.Is(err, fs.ErrNotExist) { // deleted since it was listed
				continue
			}
			if err != nil {
				return nil, fmt.Errorf("read %s: %w", it.Name, err)
			}
			state = fileState{it.Tag, hash}
		}
		dir := path.Dir(it.Name)
		if folders[dir] == nil {
			folders[dir] = folder{}
		}
		files[it.Name], folders[dir][it.Name], byName[it.Name] = state, state.hash, it
	}
	hashes := map[string]string{}
	for _, dir := range slices.Sorted(maps.Keys(folders)) {
		f := folders[dir]
		if _, hashes[dir] = f.encode(); hashes[dir] == n.folders[dir] {
			continue
		}
		for _, name := range slices.Sorted(maps.Keys(f)) {
			if f[name] == n.files[name].hash {
				continue
			}
			hash, err := addFile(ctx, &n.data, byName[name])
			if err != nil {
				return nil, fmt.Errorf("back up %s: %w", name, err)
			}
			if hash != f[name] { // it has changed again
				f[name], files[name] = hash, fileState{hash: hash}
			}
		}
		text, hash := f.encode()
		if err := n.data.add(ctx, record{folderRecord, dir, text}); err != nil {
			return nil, err
		}
		hashes[dir] = hash
	}
	n.files, n.folders = files, hashes
	return hashes, nil
}

// copyItem writes a file's content to w, and returns its hash.
func copyItem(it fileset.Item, w io.Writer) (string, error) {
	r, err := it.Open()
	if err != nil {
		return "", err
	}
	hash := sha256.New()
	_, err = io.Copy(io.MultiWriter(hash, w), r)
	return fmt.Sprintf("%.16x", hash.Sum(nil)), errors.Join(err, r.Close())
}

// addFile adds a file to a stream, and returns its hash.
func addFile(ctx context.Context, w *streamWriter, it fileset.Item) (string, error) {
	if err := w.add(ctx, record{kind: fileStartRecord, name: it.Name}); err != nil {
		return "", err
	}
	return copyItem(it, writerFunc(func(p []byte) error { return w.add(ctx, record{fileBytesRecord, it.Name, p}) }))
}

type writerFunc func([]byte) error

func (f writerFunc) Write(p []byte) (int, error) {
	if err := f(p); err != nil {
		return 0, err
	}
	return len(p), nil
}
