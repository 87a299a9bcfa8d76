//go:build long

package cli

import (
	"io"
	"net/http"
	"net/http/cookiejar"
	"net/url"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
)

func TestRecoveryModeIsAnnounced(t *testing.T) {
	if testing.Short() {
		t.Skip("long: several processes")
	}
	l := newMessagingLedger(t)
	l.phase.Store(resumeBegun) // the receivers may be called
	s := l.serve()

	const password = "a long administrator phrase"
	anonymous, err := client.New(s.url, client.Options{})
	check(t, err)
	jar, err := cookiejar.New(nil)
	check(t, err)
	hasBanner := func(link string) bool {
		if !strings.HasPrefix(link, s.url+"/") {
			t.Errorf("the link %s does not lead to the running server, %s", link, s.url)
		}
		_, code, _ := strings.Cut(link, "code=")
		_, err := anonymous.AcceptInvitation(t.Context(), types.InvitationAccept{Code: code, Name: "boss", Password: password})
		check(t, err)
		response, err := (&http.Client{Jar: jar}).PostForm(s.url+"/console/login", url.Values{"name": {"boss"}, "password": {password}})
		check(t, err)
		page, err := io.ReadAll(response.Body)
		check(t, err, response.Body.Close())
		if response.StatusCode != http.StatusOK {
			t.Fatalf("logging in: %s", response.Status)
		}
		return strings.Contains(string(page), `data-condition="recovery"`)
	}
	if !hasBanner(l.run(0, "user", "invite", "owner", "--merchant", "m1")) {
		t.Error("the console has no banner in recovery mode")
	}
	l.resume()
	if hasBanner(l.run(0, "user", "reset", "boss")) {
		t.Error("the console has a banner after resuming")
	}
}
