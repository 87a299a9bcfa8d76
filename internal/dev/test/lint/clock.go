package lint

import (
	"slices"
	"strings"
)

// clockedSuites are the test packages whose harness runs on clocktest's clock, besides those of the console.
var clockedSuites = []string{"api", "api_test", "client_test", "mcp_test"}

// checkTestClock finds tests that mix the machine's time with the harness's.
func checkTestClock(t *Tree) (out []Finding) {
	for _, f := range t.Files {
		if f.Go == nil || !f.Test() {
			continue
		}
		if !slices.Contains(clockedSuites, f.Go.Name.Name) && !under("internal/console", f.Dir()) {
			continue
		}
		for i, line := range strings.Split(string(f.Text), "\n") {
			if strings.Contains(line, "time.Now()") && !strings.Contains(strings.ToLower(line), "deadline") {
				out = append(out, Finding{f.Name, i + 1, "the harness has its own clock: use clocktest.Now, and time.Now only for a deadline"})
			}
		}
	}
	return out
}
