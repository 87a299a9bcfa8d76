package importer

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"github.com/amends-ledger/amends/internal/sheet/columns"
	"github.com/amends-ledger/amends/internal/storage/namedfile"
)

// SavedMappings reads the mappings that people have saved in a folder, which need not exist.
func SavedMappings(folder string) (all []*columns.Layout, err error) {
	entries, err := os.ReadDir(folder)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	for _, e := range entries {
		if !strings.HasSuffix(e.Name(), ".yaml") {
			continue
		}
		l, err := ReadMapping(filepath.Join(folder, e.Name()))
		if err != nil {
			return nil, err
		}
		all = append(all, l)
	}
	return all, nil
}

// ReadMapping reads the file of a mapping.
func ReadMapping(name string) (*columns.Layout, error) {
	text, err := namedfile.Read(name, namedfile.Small)
	if err != nil {
		return nil, &UsageError{Code: "mapping", Message: fmt.Sprintf("read %s: %v", name, errors.Unwrap(err))}
	}
	return columns.Parse(name, text)
}
