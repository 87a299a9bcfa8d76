package api

import (
	"net/url"
	"reflect"
	"strings"
)

// listParameters returns the query parameters of an input type that take several values.
func listParameters(input reflect.Type) (names []string) {
	for _, f := range reflect.VisibleFields(input) {
		if name, _, _ := strings.Cut(f.Tag.Get("query"), ","); name != "" && f.Type.Kind() == reflect.Slice {
			names = append(names, name)
		}
	}
	return names
}

// joinRepeated rewrites status=A&status=B as status=A,B for the given parameters, since
// generated clients send either form. readableQuery refuses any other repeated parameter.
func joinRepeated(u *url.URL, lists []string) {
	if len(lists) == 0 || !strings.Contains(u.RawQuery, "&") {
		return
	}
	query, err := url.ParseQuery(u.RawQuery)
	if err != nil {
		return // readableQuery reports it
	}
	for _, name := range lists {
		if values := query[name]; len(values) > 1 {
			query.Set(name, strings.Join(values, ","))
			u.RawQuery = query.Encode()
		}
	}
}
