package cli

import (
	"encoding/json"
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"testing"

	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/network/port"
)

var quickstartPages = []string{"docs/quickstart.md", "docs/zh/quickstart.md"}

// TestQuickstart pastes the quickstart into one shell. Only the ports differ from the page.
func TestQuickstart(t *testing.T) {
	if testing.Short() {
		t.Skip("long: several processes")
	}
	t.Parallel()
	check := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	if !slices.Equal(guideCommands(t, quickstartPages[0]), guideCommands(t, quickstartPages[1])) {
		t.Error("the translation has other commands")
	}
	for _, program := range []string{"sh", "curl", "jq", "python3"} {
		if _, err := exec.LookPath(program); err != nil {
			t.Skip("skipped: there is no " + program)
		}
	}
	page, err := os.ReadFile(filepath.Join(guidesRoot, quickstartPages[0]))
	check(err)
	server := port.Of(t).Address()
	ports := strings.NewReplacer("127.0.0.1:8787", server, "8080", strconv.Itoa(port.Of(t).Port))
	var steps []string
	for _, block := range regexp.MustCompile("(?s)```sh\n(.*?)```").FindAllStringSubmatch(string(page), -1) {
		steps = append(steps, ports.Replace(block[1]))
	}
	if len(steps) == 0 || len(steps) > 8 {
		t.Fatalf("the quickstart has %d steps, want at most 8", len(steps))
	}
	if calls := strings.Count(strings.Join(steps, ""), "api "); calls > 15 {
		t.Errorf("the quickstart makes %d API calls, want at most 15", calls)
	}

	dir := t.TempDir()
	binary, err := exec.LookPath("amends")
	check(err)
	deploy, err := filepath.Abs(filepath.Join(guidesRoot, "deploy"))
	check(err)
	check(os.Mkdir(filepath.Join(dir, "bin"), 0o700))
	check(os.Symlink(binary, filepath.Join(dir, "bin", "amends")))
	check(os.Symlink(deploy, filepath.Join(dir, "deploy")))
	var out output
	sh := exec.Command("sh", "-e")
	sh.Dir, sh.Stdout, sh.Stderr, sh.SysProcAttr = dir, &out, &out, &syscall.SysProcAttr{Setpgid: true}
	sh.Env = append(os.Environ(), "AMENDS_SERVE_LISTEN="+server, "AMENDS_NATS=off", "XDG_CONFIG_HOME="+dir)
	terminal, err := sh.StdinPipe()
	check(err)
	check(sh.Start())
	defer func() {
		_ = syscall.Kill(-sh.Process.Pid, syscall.SIGKILL) // the shell and what it started
		_ = sh.Wait()
	}()
	paste := func(step string) string {
		before := len(out.String())
		fmt.Fprintln(terminal, "trap 'echo STEP-FAILED' EXIT\n"+step+"echo STEP-DONE")
		poll.Until(t, step, func() bool { return strings.Contains(out.String()[before:], "STEP-") })
		if strings.Contains(out.String(), "STEP-FAILED") {
			t.Fatalf("%s\n%s", step, out.String())
		}
		return out.String()[before:]
	}
	for _, step := range steps[:len(steps)-1] {
		paste(step)
	}
	if len(outputBlocks(string(page))) == 0 {
		t.Fatal("the quickstart shows no output")
	}
	poll.For(t, func() error {
		return checkOutput(string(page), paste(steps[len(steps)-1]))
	})

	// /docs starts with the page's operations, and its examples are the requests that just worked.
	var doc struct {
		Tags  []struct{ Name string }
		Paths map[string]map[string]struct {
			OperationID, Description string
			Tags                     []string
		}
	}
	response, err := http.Get("http://" + server + "/openapi.json")
	check(err)
	defer response.Body.Close()
	check(json.NewDecoder(response.Body).Decode(&doc))
	local := strings.NewReplacer("https://shop.example", "http://127.0.0.1:8080", "123456", `'"$CODE"'`)
	// A fixed example cannot have today's date.
	undated := strings.Replace(string(page), "\n  "+`"placed_at":"'"$(date -u +%FT%TZ)"'",`, "", 1)
	common := 0
	for _, path := range doc.Paths {
		for _, op := range path {
			if !slices.Contains(op.Tags, doc.Tags[0].Name) {
				continue
			}
			common++
			body := regexp.MustCompile(`--json '.*'`).FindString(op.Description)
			if !strings.Contains(op.Description, "curl ") || !strings.Contains(undated, local.Replace(body)) {
				t.Errorf("%s differs from the quickstart: %s", op.OperationID, op.Description)
			}
		}
	}
	if common != 14 {
		t.Errorf("the first tag has %d operations, want 14", common)
	}
}
