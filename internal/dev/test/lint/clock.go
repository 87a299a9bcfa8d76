package lint

import (
	"slices"
	"strings"
)

// clockedSuites are the test packages whose harness runs on clocktest's clock.
var clockedSuites = []string{"api", "api_test", "client_test", "console", "mcp_test"}

// checkTestClock finds tests that mix the machine's time with the harness's.
func checkTestClock(t *Tree) (out []Finding) {
	for _, f := range t.Files {
		if f.Go == nil || !f.Test() || !slices.Contains(clockedSuites, f.Go.Name.Name) {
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
