package settings

import (
	"strings"
	"testing"
)

func TestNoErrorShowsPartOfAPassword(t *testing.T) {
	t.Parallel()
	checks := map[string]func(string) error{"kurrentdb": CheckStore, "nats": CheckStore, "tls": checkNATS, "postgres": CheckViewsAddress}
	for scheme, check := range checks {
		for _, password := range []string{"qz/qz", "12/qz-x?qz", "qz?qz", "12?qz=qz", "qz#qz", "qz%qz", "qz qz"} {
			err := check(scheme + "://amends:" + password + "@host:1")
			if err == nil || strings.Contains(err.Error(), "qz") || !strings.Contains(err.Error(), "%2F") {
				t.Errorf("%s with %q: %v", scheme, password, err)
			}
		}
	}
}

func TestEscapedPasswordsPass(t *testing.T) {
	t.Parallel()
	for _, address := range []string{
		"nats://u:a%2Fb@n1,n2/STREAM", "nats://u:p@n1, nats://u:p@n2", "nats://u:p@n1, u:p@n2", "kurrentdb://u:p@n1:2113/name?tlsCaFile=/etc/a@b/ca.pem",
		"postgres://pg/ledger?user=me@corp&password=p@ss", "postgres://amends@/postgres?host=%2Ftmp", "nats://u:p@ss@n1",
	} {
		if err := checkEscaped(address); err != nil {
			t.Errorf("%s: %v", address, err)
		}
	}
}

func TestNoSettingShowsPartOfAPassword(t *testing.T) {
	t.Parallel()
	web := []string{"https://u:qz@host", "https://u:qz/qz@host", "https://u:12/qz@host"}
	for name, values := range map[string][]string{
		"views":           {"postgres://u:a@qz@pg/db", "postgres://u@pg/db?password=a#qz", "postgres://u@pg/db?password=a&qz"},
		"nats.url":        {"nats://u:qz%2Cqz@n1:1,n2:1", "nats://n1:1,u:qz@n2:1", "nats://u:qz,qz@n1"},
		"audit.witnesses": web, "claims.url": web, "claims.webhook": web, "panel.origins": web,
		"serve.acme_url": web, "serve.peer": web, "serve.url": web, "trace.endpoint": web,
	} {
		setting := Named(name)
		for _, shown := range values {
			var err error
			if setting.check != nil {
				err = setting.check(shown)
			}
			if err != nil {
				shown = err.Error()
			} else if setting.Redact != nil {
				shown = setting.Redact(shown)
			}
			if strings.Contains(shown, "qz") {
				t.Errorf("%s shows %s", name, shown)
			}
		}
	}
}

func TestWrongAddressNamesItsFlagOnce(t *testing.T) {
	t.Parallel()
	for flag, scheme := range map[string]string{"store": "kurrentdb", "views": "postgres"} {
		for _, address := range []string{scheme + "://u:a/b@host", "ftp://host"} {
			_, err := New(File{}, func(string) string { return "" }, func(name string) (string, bool) { return address, name == flag })
			if err == nil || strings.Count(err.Error(), "--"+flag) != 1 {
				t.Errorf("--%s %s: %v", flag, address, err)
			}
		}
	}
}
