package importer

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/yamlnode"
)

// elsewhereAtOnce is the API's limit.
const elsewhereAtOnce = 500

// ElsewhereAction says what to do with the rows.
type ElsewhereAction struct {
	Withdraw bool
	DryRun   bool
	Only     func(index int) bool // of Elsewhere.Rows; nil takes all
}

// ElsewhereResult is what became of a table, or would.
type ElsewhereResult struct {
	Rows      int `json:"rows"`
	Changed   int `json:"changed"`   // recorded, or withdrawn
	Unchanged int `json:"unchanged"` // they were already
	Orders    int `json:"orders"`    // that have a row's record, or had one withdrawn
	Unpaid    int `json:"unpaid"`    // skipped for their status
	Failed    int `json:"failed"`

	Failures []yamlnode.Mistake `json:"-"` // by line
	Doubts   []yamlnode.Mistake `json:"-"` // changed rows that may be a typo, or a known payout, refund or record
	Indexes  []int              `json:"-"` // of the changed rows
}

// Send records or withdraws the rows. After an error, the result has what was done until then.
func (e *Elsewhere) Send(ctx context.Context, m client.Merchant, action ElsewhereAction) (ElsewhereResult, error) {
	var chosen []int
	for i := range e.Rows {
		if action.Only == nil || action.Only(i) {
			chosen = append(chosen, i)
		}
	}
	var r ElsewhereResult
	if action.Only == nil {
		r.Unpaid, r.Failures = e.unpaid, slices.Clone(e.unread)
	}
	r.Rows = len(chosen) + r.Unpaid + len(r.Failures)
	send, orders := m.BatchPaidElsewhere, map[string]bool{}
	if action.DryRun {
		send = m.CheckPaidElsewhere
	}
	for some := range slices.Chunk(chosen, elsewhereAtOnce) {
		batch := types.PaidElsewhereBatch{Withdraw: action.Withdraw}
		for _, i := range some {
			batch.Rows = append(batch.Rows, e.Rows[i].PaidElsewhereRow)
		}
		results, err := send(ctx, batch)
		if err != nil {
			return r, err
		}
		for n, result := range results.Rows {
			r.count(e, some[n], &result)
			isProtected := result.Problem == nil && !action.Withdraw
			if isProtected || result.Changed {
				orders[result.OrderNo] = true
			}
		}
	}
	slices.SortStableFunc(r.Failures, func(a, b yamlnode.Mistake) int { return cmp.Compare(a.Line, b.Line) })
	r.Orders, r.Failed = len(orders), len(r.Failures)
	return r, nil
}

func (r *ElsewhereResult) count(e *Elsewhere, index int, result *types.PaidElsewhereResult) {
	row := &e.Rows[index]
	switch {
	case result.Problem != nil:
		r.Failures = append(r.Failures, e.explain(row, result.Problem))
	case result.Changed:
		r.Changed, r.Indexes = r.Changed+1, append(r.Indexes, index)
	default:
		r.Unchanged++
	}
	if result.Changed && result.AboveTotal {
		r.Doubts = append(r.Doubts, row.at("amount", row.row.Say("elsewhere.row.above", "text", row.Money.Amount, "order", result.OrderNo)))
	}
	if result.Changed && result.BeforeOrder {
		r.Doubts = append(r.Doubts, row.at("paid_at", row.row.Say("elsewhere.row.early", "text", row.row.Text("paid_at"), "order", result.OrderNo)))
	}
	if result.Changed && result.Similar {
		r.Doubts = append(r.Doubts, row.at("amount", row.row.Say("elsewhere.row.similar", "order", result.OrderNo)))
	}
}

// explain puts the API's problem at the cell that causes it, in the words of the file.
func (e *Elsewhere) explain(r *ElsewhereRow, p *types.Problem) yamlnode.Mistake {
	names := func(field string) bool {
		return slices.ContainsFunc(p.Errors, func(e types.Mistake) bool { return strings.HasSuffix(e.Location, field) })
	}
	of := func(field, message string) yamlnode.Mistake {
		return r.at(field, r.row.Say(message, "text", r.row.Text(field)))
	}
	switch {
	case p.Code == "NOT_FOUND":
		return of("order_no", "elsewhere.row.order")
	case p.Code == "ORDER_AMBIGUOUS":
		return of("order_no", "elsewhere.row.ambiguous")
	case names("reason"):
		return r.at("reason", e.unknownReason(r.row))
	case names("paid_at"):
		return of("paid_at", "elsewhere.row.future")
	}
	return r.at("order_no", p.Detail)
}

func (r *ElsewhereRow) at(field, what string) yamlnode.Mistake {
	var flaws []flaw
	r.row.flaws = &flaws
	r.row.Errorf(field, "%s", what)
	return flaws[0].Mistake
}
