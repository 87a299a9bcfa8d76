package eventtypes

import (
	"regexp"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/domain"
)

// Ended is the name by which a filter selects every way that a payout can end.
const Ended = "PayoutEnded"

// releasedEnds is what Ended selected in release 0.5.0.
var releasedEnds = Of(
	domain.PayoutPaid{}, domain.PayoutFailed{}, domain.PayoutCancelled{}, domain.PayoutRejected{}, domain.PayoutExpired{}, domain.PayoutReturned{},
)

// Without ReturnReversed, a consumer would keep a payout as returned.
var ends = slices.Concat(releasedEnds, Of(domain.ReturnReversed{}))

// CompleteEnds adds today's ends of a payout to sorted types that have all of release 0.5.0. A
// subscription stores the types that Ended selected, not that name.
func CompleteEnds(types []string) []string {
	for _, end := range releasedEnds {
		if !slices.Contains(types, end) {
			return types
		}
	}
	all := slices.Concat(types, ends)
	slices.Sort(all)
	return slices.Compact(all)
}

// delivered matches a type as CloudEvents have it, such as io.amends.PayoutPaid.v1.
var delivered = regexp.MustCompile(`^io\.amends\.(\w+)(?:\.v\d+)?$`)

// Parse returns the stored types that a filter's names select, sorted, and the names that this
// release does not know.
func Parse(names []string) (types, unknown []string) {
	known := domain.EventNames()
	for _, given := range names {
		name := delivered.ReplaceAllString(strings.TrimSpace(given), "$1")
		switch i := slices.IndexFunc(known, func(k string) bool { return strings.EqualFold(k, name) }); {
		case i >= 0:
			types = append(types, known[i])
		case strings.EqualFold(name, Ended):
			types = append(types, ends...)
		default:
			unknown = append(unknown, given)
		}
	}
	slices.Sort(types)
	return slices.Compact(types), unknown
}
