package api

import (
	"cmp"
	"maps"
	"math"
	"slices"

	"github.com/amends-ledger/amends/api/types"
)

// maxTotaled limits the rows that a list adds up, so that it stays fast on a large ledger.
const maxTotaled = 10_000

// totalsOf adds up the rows that scan reads: at most limit of them.
func totalsOf(scan func(limit int, each func(group, currency string, minor int64)) error) (*types.Totals, error) {
	type key struct{ group, currency string }
	type tally struct{ count, minor int64 }
	tallies, out := map[key]tally{}, &types.Totals{Groups: []types.TotalGroup{}}
	err := scan(maxTotaled+1, func(group, currency string, minor int64) {
		t := tallies[key{group, currency}]
		tallies[key{group, currency}] = tally{t.count + 1, min(t.minor, math.MaxInt64-minor) + minor} // refused requests can be of any amount
		out.Count++
	})
	if out.Count > maxTotaled { // a partial sum would be mistaken for the whole
		out.Count, out.Truncated = maxTotaled, true
		return out, err
	}
	inOrder := func(a, b key) int { return cmp.Or(cmp.Compare(a.currency, b.currency), cmp.Compare(a.group, b.group)) }
	for _, k := range slices.SortedFunc(maps.Keys(tallies), inOrder) {
		t := tallies[k]
		out.Groups = append(out.Groups, types.TotalGroup{Group: k.group, Tally: types.Tally{Count: t.count, Sum: types.Sum(money(t.minor, k.currency))}})
	}
	return out, err
}
