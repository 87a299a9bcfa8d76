package route

import (
	"net/url"
	"slices"
	"strings"

	"github.com/danielgtaylor/huma/v2"
)

// dropUnusedNoWait removes min_position=0 for a route that reads no view and would reject it.
// Programs may pass client.MinPosition(0) to any call.
func dropUnusedNoWait(u *url.URL, op *huma.Operation) {
	const name = "min_position"
	if !strings.Contains(u.RawQuery, name+"=0") || slices.ContainsFunc(op.Parameters, func(p *huma.Param) bool { return p.Name == name }) {
		return
	}
	u.RawQuery = strings.Join(slices.DeleteFunc(strings.Split(u.RawQuery, "&"), func(pair string) bool { return pair == name+"=0" }), "&")
}
