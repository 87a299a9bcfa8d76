package route

import (
	"net/url"
	"slices"
	"strings"

	"github.com/danielgtaylor/huma/v2"
)

const minPosition = "min_position"

// noWaitHint ends the hint of a failed wait for a view, if the caller can follow it.
const noWaitHint = ", or pass " + minPosition + "=0 to read possibly stale data"

func takesMinPosition(op *huma.Operation) bool {
	return slices.ContainsFunc(op.Parameters, func(p *huma.Param) bool { return p.Name == minPosition })
}

// dropUnusedNoWait removes min_position=0 for a route that reads no view and would reject it.
// Programs may pass client.MinPosition(0) to any call.
func dropUnusedNoWait(u *url.URL, op *huma.Operation) {
	const noWait = minPosition + "=0"
	if !strings.Contains(u.RawQuery, noWait) || takesMinPosition(op) {
		return
	}
	u.RawQuery = strings.Join(slices.DeleteFunc(strings.Split(u.RawQuery, "&"), func(pair string) bool { return pair == noWait }), "&")
}
