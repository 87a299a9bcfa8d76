package projtest_test

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/domain"
)

// TestViewsReadWhatTheyHandle fails for an event that a view's code names but its Types omit. The
// comparison with the evaluator cannot show that, because both receive only the listed events.
func TestViewsReadWhatTheyHandle(t *testing.T) {
	events, named := domain.EventNames(), regexp.MustCompile(`\bdomain\.(\w+)`)
	for _, v := range views() {
		files, err := filepath.Glob(filepath.Join("..", "..", "..", "..", "projections", v.Name, "*.go"))
		if err != nil || len(files) == 0 {
			t.Fatalf("no source of view %s: %v", v.Name, err)
		}
		for _, file := range files {
			if strings.HasSuffix(file, "_test.go") {
				continue
			}
			source, err := os.ReadFile(file)
			if err != nil {
				t.Fatal(err)
			}
			for _, m := range named.FindAllStringSubmatch(string(source), -1) {
				if slices.Contains(events, m[1]) && !slices.Contains(v.Types, m[1]) {
					t.Errorf("%s handles %s, which is missing from the view's Types", file, m[1])
				}
			}
		}
	}
}
