package datadir

import (
	"os"
	"path/filepath"
	"testing"
)

func TestContains(t *testing.T) {
	dir := t.TempDir()
	folder, link := filepath.Join(dir, "home"), filepath.Join(dir, "link")
	for _, err := range []error{os.MkdirAll(filepath.Join(folder, "log"), 0o700), os.Symlink(filepath.Join(folder, "log"), link)} {
		if err != nil {
			t.Fatal(err)
		}
	}
	for path, want := range map[string]bool{
		folder: true, filepath.Join(folder, "new", "er"): true, link: true, filepath.Join(link, "new"): true,
		dir: false, folder + "-backups": false, filepath.Join(folder, "..", "sets"): false,
	} {
		if got := Home(folder).Contains(path); got != want {
			t.Errorf("%s is in %s: %v, not %v", path, folder, got, want)
		}
	}
}
