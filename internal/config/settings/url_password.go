package settings

import (
	"errors"
	"net/url"
	"regexp"
	"strings"
)

var errUnescaped = errors.New("the user or password has a character that must be escaped: write / as %2F, ? as %3F, # as %23, % as %25, @ as %40, a comma as %2C and a space as %20")

var (
	// nextServer separates the servers of a list that each have a scheme.
	nextServer = regexp.MustCompile(`,\s*[a-z+]+://`)
	// parameterWithAt is a parameter of PostgreSQL's or KurrentDB's URLs whose value may have an @.
	parameterWithAt = regexp.MustCompile(`(?i)[?&](user|host|options|application_name|connectionName|\w*password|\w*file|ssl(root)?cert|sslkey)=[^&]*`)
)

// checkEscaped refuses a URL whose password would be taken apart. A parser then reads some of it as a
// host, a port or a name, and errors quote those.
func checkEscaped(address string) error {
	scheme, rest, _ := strings.Cut(address, "://")
	for _, server := range nextServer.Split(parameterWithAt.ReplaceAllString(rest, ""), -1) {
		credentials := server[:max(strings.LastIndexByte(server, '@'), 0)]
		if _, err := url.PathUnescape(credentials); err != nil || strings.ContainsAny(strings.ReplaceAll(credentials, ", ", ","), "/?# ") {
			return errUnescaped
		}
		if strings.HasPrefix(scheme, "postgres") && strings.Contains(credentials, "@") { // its driver splits at the first
			return errUnescaped
		}
	}
	return nil
}
