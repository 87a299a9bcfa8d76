// Package query has what the routes that read share: waiting for views, positions, paging, periods,
// and records as the API shows them.
package query

import (
	"cmp"
	"context"
	"maps"
	"math"
	"slices"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/eventlog/moves"
	"github.com/amends-ledger/amends/internal/feed/published"
	"github.com/amends-ledger/amends/internal/orders/purchase"
	"github.com/amends-ledger/amends/internal/payout/outstanding"
	"github.com/amends-ledger/amends/internal/privacy"
	"github.com/amends-ledger/amends/internal/privacy/vault"
	"github.com/amends-ledger/amends/internal/report"
	"github.com/amends-ledger/amends/internal/workflow"
	"github.com/amends-ledger/amends/projections"
)

// Reader answers queries. A field named like one of api.Options has its meaning.
type Reader struct {
	workflow.Reader
	Vault    *vault.Vault
	Privacy  *privacy.Service
	Finder   purchase.Finder
	Reports  report.Source
	Owed     outstanding.Source
	Moves    *moves.Table
	Sandbox  func(merchant string) types.Sandbox
	Modes    *published.Describer // knows from which position the log is live
	Restores *Restores
	Remote   SubscribedStore // nil for a local log
	Now      func() time.Time

	ViewMerchant func(ctx context.Context, merchant string, look func(*domain.Merchant)) error // the ledger's View
	ViewPayouts  func(ctx context.Context, merchant string, payouts []string, look func(*domain.Merchant)) error
}

// PayoutInput is the request for something about one payout.
type PayoutInput struct {
	route.OfPayout
	Fresh
}

// Paged is the part of every request for a list.
type Paged struct {
	Fresh
	Limit  int    `query:"limit" minimum:"1" maximum:"1000" default:"50" doc:"Maximum number of rows to return"`
	Cursor string `query:"cursor" maxLength:"2048" doc:"Pagination cursor: the next value from the previous page"`
}

// Page selects the requested page of a view.
func (p Paged) Page() projections.PageOptions {
	return projections.PageOptions{Limit: p.Limit, Cursor: p.Cursor}
}

// Result is the answer to a query.
type Result[B any] struct {
	Position int64 `header:"Ledger-Position" doc:"The response includes all events up to this position"`
	Body     B
}

// AsOf keeps a list that is paged through for long the same list.
type AsOf struct {
	AsOfPosition int64 `query:"as_of_position" minimum:"0" doc:"Return only rows that existed at this position; pass as_of_position from the first page. The rows show their current values"`
}

// Paging tells where a page stands.
func Paging[R any](p projections.Page[R]) types.Paging {
	return types.Paging{Next: p.Next, Position: int64(p.AsOf)}
}

// time is a moment of the views.
func OptionalTime(i projections.Instant) *time.Time { return route.OptionalTime(i.Time()) }

// OptionalMoney is an amount of the views that may not be there.
func OptionalMoney(n projections.Null, currency string) *types.Money {
	if !n.Valid {
		return nil
	}
	m := route.Money(n.V, currency)
	return &m
}

// PageInput is the request for a list that nothing is chosen from.
type PageInput struct {
	route.OfMerchant
	Paged
}

func (in *PageInput) fresh() Fresh { return in.Fresh }

// List is the handler of a list: find reads a page of a view, tell makes of a row what the
// API shows, and body puts the rows together.
func List[In, R, T, B any](
	s *Reader, view string, find func(context.Context, *route.Call, *In) (projections.Page[R], error), tell func(*R) T, body func(types.Paging, []T) B,
) func(context.Context, *route.Call, *In) (*Result[B], error) {
	return func(ctx context.Context, c *route.Call, in *In) (*Result[B], error) {
		if err := s.Wait(ctx, any(in).(interface{ fresh() Fresh }).fresh(), view); err != nil {
			return nil, err
		}
		page, err := find(ctx, c, in)
		if err != nil {
			return nil, err
		}
		all := make([]T, len(page.Rows))
		for i := range page.Rows {
			all[i] = tell(&page.Rows[i])
		}
		return &Result[B]{Position: int64(page.AsOf), Body: body(Paging(page), all)}, nil
	}
}

// maxTotaled limits the rows that a list adds up, so that it stays fast on a large ledger.
const maxTotaled = 10_000

// TotalsOf adds up the rows that scan reads: at most limit of them.
func TotalsOf(scan func(limit int, each func(group, currency string, minor int64)) error) (*types.Totals, error) {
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
		out.Groups = append(out.Groups, types.TotalGroup{Group: k.group, Tally: types.Tally{Count: t.count, Sum: types.Sum(route.Money(t.minor, k.currency))}})
	}
	return out, err
}

// SandboxOf is what is simulated for a merchant, or in the whole ledger ("").
func (s *Reader) SandboxOf(merchant string) types.Sandbox {
	if s.Sandbox == nil {
		return types.Sandbox{Payouts: types.SandboxNone}
	}
	return s.Sandbox(merchant)
}

// PaysRealMoney reports whether a real rail is connected for a merchant.
func (s *Reader) PaysRealMoney(merchant string) bool {
	sandbox := s.SandboxOf(merchant)
	return sandbox.Payouts == types.SandboxNone && !sandbox.NoRail
}

// IsSimulated reports whether a payout on that rail could be mistaken for a real one: it went to
// the sandbox, and the ledger has gone live.
func (s *Reader) IsSimulated(rail string) bool {
	return rail == types.SandboxRail && s.Sandbox != nil && s.Sandbox("").Payouts != types.SandboxAll
}
