package cli

import (
	"encoding/json"
	"net/http"
	"net/http/cookiejar"
	"net/http/httptest"
	"net/url"
	"slices"
	"strings"
	"syscall"
	"testing"

	"golang.org/x/net/html"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/dev/test/htmlpage"
)

func offeredSettings(t *testing.T, home string, args ...string) (names []string) {
	t.Helper()
	var all []types.RecommendedSetting
	check(t, json.Unmarshal([]byte(succeeds(t, home, append([]string{"config", "recommended", "-o", "json"}, args...)...)), &all))
	for _, s := range all {
		names = append(names, s.Name)
	}
	return names
}

func TestRecommendedSettingsInTheCLI(t *testing.T) {
	t.Parallel()
	home := released(t, "f5abda11", "home")
	protects := func() bool {
		return strings.Contains(succeeds(t, home, "policy", "show", "standard"), "name_unsettled: true")
	}
	if left := offeredSettings(t, home, "--decline", "name_unsettled"); !slices.Equal(left, []string{"backup.strict", "supervisor_approval_max"}) {
		t.Errorf("after declining one: %v", left)
	}
	if left := offeredSettings(t, home, "--accept"); left != nil || protects() {
		t.Errorf("after accepting the rest: %v are left, and the declined one is %t", left, protects())
	}
	offeredSettings(t, home, "--accept", "name_unsettled")
	if !protects() {
		t.Error("a declined setting cannot be accepted by its name")
	}
}

// The ledger that 0.6.0 wrote gets a real rail, and the review limit of that release's set-up.
func TestUpgradeInOneStep(t *testing.T) {
	if testing.Short() {
		t.Skip("long: several processes")
	}
	t.Setenv(testClock, afterReleases)
	l := &bankedLedger{t: t, dir: t.TempDir(), home: released(t, "f5abda11", "home")}
	bank := httptest.NewServer(http.NotFoundHandler())
	t.Cleanup(bank.Close)
	l.run(0, "rails", "add", "http", "--keep-top-ups", "--set", "address="+bank.URL, "--set", "token=file:"+l.write("token", "0123456789abcdef"))
	l.run(0, "policy", "publish", l.write("policy.yaml", l.run(0, "policy", "show", "standard")+"\npayee_review_max: \"50.00\"\n"))
	s := l.serve("--backup-to", t.TempDir())
	if got := offeredSettings(t, l.home); !slices.Equal(got, []string{"backup.strict", "name_unsettled", "supervisor_approval_max", "payee_review_max"}) {
		t.Fatalf("offered: %v", got)
	}

	browser, api := logInAdministrator(l, s)
	address := s.url + "/console/platform/health"
	response, err := browser.Get(address)
	check(t, err)
	page, err := html.Parse(response.Body)
	check(t, err, response.Body.Close())
	forms := slices.DeleteFunc(htmlpage.Elements(page, "form"), func(n *html.Node) bool { return htmlpage.Attribute(n, "id") != "recommended" })
	if len(forms) != 1 {
		t.Fatalf("Health has no form: %s", htmlpage.Text(page))
	}
	values := htmlpage.Defaults(forms[0])
	values.Set("do", "recommended")
	response, err = browser.PostForm(address, values)
	check(t, err)
	check(t, response.Body.Close())

	s.until("the backup is strict, and nothing is recommended", func() bool {
		health, err := api.Health(t.Context())
		offers := slices.ContainsFunc(health.Conditions, func(c types.Condition) bool { return c.Name == "settings_recommended" })
		return err == nil && health.BackupStrict && !offers
	})
	s.stop(syscall.SIGTERM)
	l.run(0, "backup", l.path("sets"), "--with-secrets")
	l.home = l.path("restored")
	l.run(0, "restore", l.path("sets"))
	policy := l.run(0, "policy", "show", "standard")
	changed := strings.Contains(policy, "name_unsettled: true") && strings.Contains(policy, `payee_review_max: "200.00"`)
	if left := offeredSettings(t, l.home); left != nil || !changed {
		t.Errorf("after a restore, %v are offered, and the policy is:\n%s", left, policy)
	}
}

func logInAdministrator(l *bankedLedger, s *running) (*http.Client, *client.Client) {
	const password = "a long administrator phrase"
	t := l.t
	anonymous, err := client.New(s.url, client.Options{})
	check(t, err)
	_, code, _ := strings.Cut(l.run(0, "user", "invite", "platform", "it"), "code=")
	session, err := anonymous.AcceptInvitation(t.Context(), types.InvitationAccept{Code: code, Name: "itadmin", Password: password})
	check(t, err)
	api, err := client.New(s.url, client.Options{Tokens: client.Token(session.Token)})
	check(t, err)
	jar, err := cookiejar.New(nil)
	check(t, err)
	browser := &http.Client{Jar: jar}
	response, err := browser.PostForm(s.url+"/console/login", url.Values{"name": {"itadmin"}, "password": {password}})
	check(t, err)
	check(t, response.Body.Close())
	return browser, api
}
