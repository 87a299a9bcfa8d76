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
		"postgres://pg/ledger?user=me@corp&password=p@ss", "postgres://amends@/postgres?host=%2Ftmp", "postgres://u:p@ss@pg/ledger",
	} {
		if err := checkEscaped(address); err != nil {
			t.Errorf("%s: %v", address, err)
		}
	}
}
