//go:build long

package cli

import (
	"net/http"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/internal/config/datadir"
)

// The set-up link creates the administrator, and the operator can let them back in from the shell.
func TestServeSetUpLink(t *testing.T) {
	if testing.Short() {
		t.Skip("long: starts a server")
	}
	s := serveHome(t, datadir.Home(filepath.Join(t.TempDir(), "ledger")), "--nats", "off")
	link := regexp.MustCompile(`/console/join\?code=(\S+)\n`)
	s.until("the link is printed", func() bool { return link.MatchString(s.errs.String()) })
	post := func(path, body string, want int) {
		t.Helper()
		if status, answer := s.ask("", http.MethodPost, path, "", body); status != want {
			t.Fatalf("%s: %d, want %d: %s", path, status, want, answer)
		}
	}
	code := link.FindStringSubmatch(s.errs.String())[1]
	accept := `{"code":"` + code + `","name":"wang","password":"correct horse battery"}`
	post("/v1/invitations:accept", accept, http.StatusCreated)
	post("/v1/invitations:accept", accept, http.StatusUnprocessableEntity)
	if n := strings.Count(s.errs.String()+s.out.String(), code); n != 1 {
		t.Errorf("the code is in the output %d times", n)
	}

	code = link.FindStringSubmatch(s.verb(0, "user", "reset", "wang"))[1]
	post("/v1/invitations:accept", `{"code":"`+code+`","password":"another long phrase"}`, http.StatusCreated)
	post("/v1/sessions", `{"name":"wang","password":"correct horse battery"}`, http.StatusUnprocessableEntity)
	post("/v1/sessions", `{"name":"wang","password":"another long phrase"}`, http.StatusCreated)
}
