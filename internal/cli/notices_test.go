package cli

import (
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/internal/problem"
)

// A group is connected by a file, and gets a first message.
func TestNoticesVerbs(t *testing.T) {
	t.Parallel()
	posts := make(chan string, 10)
	robot := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		body, _ := io.ReadAll(r.Body)
		posts <- r.URL.RawQuery + " " + string(body)
		fmt.Fprint(w, `{"errcode":0}`)
	}))
	defer robot.Close()
	home := shopHome(t)
	address := filepath.Join(t.TempDir(), "address")
	if err := os.WriteFile(address, []byte(robot.URL+"/send?key=693a91f6\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	verb := func(want int, args ...string) string {
		t.Helper()
		return must(t, want, append([]string{"notices"}, append(args, "--home", string(home))...)...)
	}

	verb(problem.ExitNotFound, "test")
	for _, wrong := range [][]string{
		{"wecom"},
		{"pager"},
		{"wecom", "--set", "address=" + robot.URL},
		{"wecom", "--set", "address=file:" + address, "--set", "about=weather"},
		{"wecom", "--set", "address=file:" + address, "--set", "low=500"},
		{"wecom", "--set", "address=file:" + address, "--set", "console=ledger.example/console"}, // a link that nobody can click
		{"mail", "--set", "server=mail.example", "--set", "from=a@b.example", "--set", "to=nobody"},
	} {
		verb(problem.ExitUsage, append([]string{"add"}, wrong...)...)
	}
	verb(problem.ExitOK, "add", "wecom", "--set", "address=file:"+address, "--set", "low=500 CNY", "--set", "about=approval,failed", "--for", "m1", "--lang", "zh-Hans")
	if out := verb(problem.ExitOK, "ls", "-o", "csv"); !strings.Contains(out, `wecom,wecom,"approval,failed",m1,`) {
		t.Errorf("it lists %s", out)
	}
	verb(problem.ExitOK, "test", "wecom")
	if got := <-posts; !strings.HasPrefix(got, "key=693a91f6 ") || !strings.Contains(got, "测试") {
		t.Errorf("the robot got %s", got)
	}
}
