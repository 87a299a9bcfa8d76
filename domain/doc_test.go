package domain

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

func TestMapCoversEveryFile(t *testing.T) {
	t.Parallel()
	doc, err := os.ReadFile("doc.go")
	if err != nil {
		t.Fatal(err)
	}
	mapped := map[string]bool{"doc.go": true}
	for _, pattern := range regexp.MustCompile(`[a-z_*]+\.go\b`).FindAllString(string(doc), -1) {
		files, _ := filepath.Glob(pattern) // the expression admits only valid patterns
		if len(files) == 0 {
			t.Errorf("doc.go names %s, which matches no file", pattern)
		}
		for _, file := range files {
			mapped[file] = true
		}
	}
	files, _ := filepath.Glob("*.go")
	for _, file := range files {
		if !mapped[file] && !strings.HasSuffix(file, "_test.go") {
			t.Errorf("%s is missing from the map in doc.go", file)
		}
	}
}
