package follow

import (
	"errors"
	"fmt"
	"io"
	"io/fs"

	"github.com/amends-ledger/amends/internal/storage/vfs"
)

// FSFile is File on any vfs.FS: for processes whose disk is simulated. The format
// of the file is the same, and its directory must be there.
type FSFile struct {
	FS   vfs.FS
	Name string
}

// Load implements Keeper.
func (f FSFile) Load() ([]byte, error) {
	file, err := f.FS.Open(f.Name)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	if err != nil {
		return nil, fmt.Errorf("read checkpoint: %w", err)
	}
	defer file.Close()
	size, err := file.Size()
	if err != nil {
		return nil, fmt.Errorf("read checkpoint: %w", err)
	}
	b := make([]byte, size)
	if _, err := file.ReadAt(b, 0); err != nil && !errors.Is(err, io.EOF) {
		return nil, fmt.Errorf("read checkpoint %s: %w", f.Name, err)
	}
	if len(b) < fileHeader || string(b[:fileHeader]) != header(b[fileHeader:]) {
		return nil, fmt.Errorf("read checkpoint %s: %w", f.Name, ErrDamaged)
	}
	return b[fileHeader:], nil
}

// Save implements Keeper. The new file is synced before it takes the old one's
// place; the directory is not, see File.
func (f FSFile) Save(data []byte) error {
	if err := f.save(data); err != nil {
		return fmt.Errorf("save checkpoint: %w", err)
	}
	return nil
}

func (f FSFile) save(data []byte) error {
	temp := f.Name + ".tmp"
	// One that a crash has left.
	if err := f.FS.Remove(temp); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	file, err := f.FS.Create(temp)
	if err != nil {
		return err
	}
	_, err = file.WriteAt(append([]byte(header(data)), data...), 0)
	if err == nil {
		err = file.Sync()
	}
	if err = errors.Join(err, file.Close()); err != nil {
		return err
	}
	return f.FS.Rename(temp, f.Name)
}
