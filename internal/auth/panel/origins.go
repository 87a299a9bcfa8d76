package panel

import (
	"errors"
	"fmt"
	"regexp"
	"strings"
)

// originSyntax is what both frame-ancestors and postMessage read as exactly one origin.
var originSyntax = regexp.MustCompile(`^https?://[a-z0-9-]+(\.[a-z0-9-]+)*(:[1-9][0-9]{0,4})?$`)

// ParseOrigin returns an origin as browsers write it: in lower case and without the default port.
func ParseOrigin(text string) (string, error) {
	origin := strings.ToLower(strings.TrimSuffix(strings.TrimSpace(text), "/"))
	if strings.Contains(origin, "@") {
		return "", errors.New("an origin must not contain a user name or password")
	}
	if !originSyntax.MatchString(origin) {
		return "", fmt.Errorf("%q must be a scheme and an ASCII host name without a path or wildcard, such as https://desk.shop.example", text)
	}
	if strings.HasPrefix(origin, "https:") {
		return strings.TrimSuffix(origin, ":443"), nil
	}
	return strings.TrimSuffix(origin, ":80"), nil
}

// ParseOrigins reads a comma-separated list.
func ParseOrigins(list string) (origins []string, _ error) {
	for text := range strings.FieldsSeq(strings.ReplaceAll(list, ",", " ")) {
		origin, err := ParseOrigin(text)
		if err != nil {
			return nil, err
		}
		origins = append(origins, origin)
	}
	return origins, nil
}
