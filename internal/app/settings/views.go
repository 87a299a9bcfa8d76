package settings

import (
	"net/url"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/internal/app/problem"
)

// viewsSchemes are how an address of --views may begin.
var viewsSchemes = []string{"postgres://", "postgresql://"}

// CheckViewsAddress is about the address alone: whether there is a server is found
// out when the views are opened.
func CheckViewsAddress(address string) error {
	known := func(scheme string) bool { return strings.HasPrefix(address, scheme) }
	if address == "" || slices.ContainsFunc(viewsSchemes, known) {
		return nil
	}
	return problem.Usage("--views: must be postgres://USER@HOST/DATABASE, or empty for a file in the data directory")
}

// ViewsShown is an address as it may be shown: without its password.
func ViewsShown(address string) string {
	u, err := url.Parse(address)
	if err != nil {
		return "(invalid URL)"
	}
	q := u.Query()
	for _, key := range []string{"password", "sslpassword"} {
		if q.Has(key) {
			q.Set(key, "xxxxx")
			u.RawQuery = q.Encode()
		}
	}
	return u.Redacted()
}
