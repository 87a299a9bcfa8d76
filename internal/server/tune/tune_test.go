package tune

import (
	"os"
	"path/filepath"
	"runtime"
	"testing"
)

func nobody(string) string { return "" }

// only is the environment of somebody who has set one variable.
func only(name string) func(string) string {
	return func(asked string) string {
		if asked == name {
			return "1"
		}
		return ""
	}
}

// tree is a folder with these files.
func tree(t *testing.T, files map[string]string) string {
	t.Helper()
	root := t.TempDir()
	for name, text := range files {
		file := filepath.Join(root, name)
		if err := os.MkdirAll(filepath.Dir(file), 0o700); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(file, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	return root
}

func TestProcessors(t *testing.T) {
	before := runtime.GOMAXPROCS(0)
	defer func() {
		runtime.GOMAXPROCS(before)
		more = 0
	}()
	processors(only("GOMAXPROCS"))
	if got := runtime.GOMAXPROCS(0); got != before {
		t.Errorf("who has decided on %d got %d", before, got)
	}
	processors(nobody)
	if got := runtime.GOMAXPROCS(0); got != before+waiting {
		t.Errorf("%d may run at once, want %d and %d that wait", got, before, waiting)
	}
	if got := Processors(); got != before {
		t.Errorf("there are %d processors now, not %d", got, before)
	}
}
