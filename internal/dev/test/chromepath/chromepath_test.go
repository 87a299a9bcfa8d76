package chromepath

import (
	"os"
	"path/filepath"
	"testing"
)

func TestFindPrefersTheHeadlessShell(t *testing.T) {
	dir := t.TempDir()
	t.Setenv("PATH", dir)
	if path, err := Find(); err == nil {
		t.Fatalf("found %s in an empty directory", path)
	}
	for _, name := range []string{"chromium", "chromium-headless-shell"} {
		want := filepath.Join(dir, name)
		if err := os.WriteFile(want, nil, 0o700); err != nil {
			t.Fatal(err)
		}
		if path, err := Find(); path != want {
			t.Errorf("found %q, %v; want %s", path, err, want)
		}
	}
}
