package importer

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/text/yamlnode"
)

// elsewhereAtOnce is the API's limit.
const elsewhereAtOnce = 500

// ElsewhereAction says what to do with the rows.
type ElsewhereAction struct {
	Withdraw bool
	// Unsourced is the user's word that no other table and no person stands for the records without a source.
	Unsourced bool
	DryRun    bool
	Only      func(index int) bool // of Elsewhere.Rows; nil takes all
}

func (a ElsewhereAction) takes(index int) bool { return a.Only == nil || a.Only(index) }

// ElsewhereResult is what became of a table, or would.
type ElsewhereResult struct {
	Rows      int `json:"rows"`
	Changed   int `json:"changed"`   // recorded, or withdrawn
	Unchanged int `json:"unchanged"` // they were already
	Orders    int `json:"orders"`    // that have a row's record, or had one withdrawn
	Unpaid    int `json:"unpaid"`    // skipped for their status
	Failed    int `json:"failed"`
	Partial   int `json:"partial,omitempty"`   // recorded without an optional cell, or with a note that was cut
	Kept      int `json:"kept,omitempty"`      // of Unchanged: not withdrawn, since another upload or a person stands for the record
	Unsourced int `json:"unsourced,omitempty"` // rows whose record has no source, so that only ElsewhereAction.Unsourced withdraws it
	Own       int `json:"-"`                   // records that the table stood for before, or may have

	Failures []Finding `json:"-"` // by sheet and line
	Doubts   []Finding `json:"-"` // changed rows that may be a typo or known money, and rows whose record may be another payment's
	Indexes  []int     `json:"-"` // of the rows whose records were changed, if only in their sources
}

// Finding is what a person should know about a row.
type Finding struct {
	yamlnode.Mistake
	Sheet string // if several are read
	Cause string // the field at fault, or copy, other, unpaid or doubt
}

// Send records the rows that have no record yet, and adds the table to the sources of the other rows' records. To
// withdraw is to take it out of them again. After an error, the result has what was done until then.
func (e *Elsewhere) Send(ctx context.Context, m client.Merchant, action ElsewhereAction) (ElsewhereResult, error) {
	source := e.source()
	paid, unpaid := attemptsOf(e.Rows, source), attemptsOf(e.denied, source)
	if action.Only != nil {
		unpaid = nil
	}
	// Most rows are the first of their order and amount, and are recorded by the request that finds that out.
	onlyLooks := action.Withdraw || action.Only != nil
	look := types.PaidElsewhereBatch{SkipAlike: true, Withdraw: action.Withdraw}
	err := submit(ctx, m, paid, look, action.DryRun || onlyLooks)
	if err == nil {
		err = submit(ctx, m, unpaid, look, true)
	}
	pairAll(paid, unpaid, e.merchantZone)
	findUnsourced(paid, action.Withdraw && action.Unsourced)
	findOwn(paid, source)
	var rest []*attempt
	for i, a := range paid {
		isOpen := a.result.Skipped || onlyLooks
		if !isOpen || a.result.Problem != nil {
			continue
		}
		a.result.Changed, a.result.SourceChanged = false, false
		if a.record != nil {
			a.sent.External = a.record.reference
		}
		isListed := a.record != nil && slices.Contains(a.record.sources, source)
		if !isListed && action.takes(i) {
			rest = append(rest, a)
		}
	}
	switch {
	case err != nil:
	case action.Withdraw:
		err = undo(ctx, m, paid, source, action)
	default:
		err = submit(ctx, m, rest, types.PaidElsewhereBatch{}, action.DryRun)
	}
	return e.resultOf(paid, unpaid, action), err
}

func attemptsOf(rows []ElsewhereRow, source string) (all []*attempt) {
	for i := range rows {
		a := &attempt{ElsewhereRow: &rows[i], sent: rows[i].PaidElsewhereRow}
		a.sent.Source = source
		all = append(all, a)
	}
	return all
}

// submit sends rows with a batch's options, and notes their results.
func submit(ctx context.Context, m client.Merchant, all []*attempt, batch types.PaidElsewhereBatch, dryRun bool) error {
	send := m.BatchPaidElsewhere
	if dryRun {
		send = m.CheckPaidElsewhere
	}
	for some := range slices.Chunk(all, elsewhereAtOnce) {
		batch.Rows = make([]types.PaidElsewhereRow, len(some))
		for i, a := range some {
			batch.Rows[i] = a.sent
		}
		results, err := send(ctx, batch)
		if err != nil {
			return err
		}
		for i, result := range results.Rows {
			some[i].result = result
		}
	}
	return nil
}

func (e *Elsewhere) resultOf(paid, unpaid []*attempt, action ElsewhereAction) (r ElsewhereResult) {
	if action.Only == nil {
		r.Unpaid, r.Failures = e.unpaid, slices.Clone(e.unread)
	}
	r.Rows = r.Unpaid + len(r.Failures)
	for _, a := range unpaid {
		switch {
		case a.record == nil:
		case a.misread:
			r.Doubts = append(r.Doubts, a.finding("doubt", "amount", a.row.Say("elsewhere.row.similar", "order", a.result.OrderNo)))
		default:
			r.Doubts = append(r.Doubts, a.finding("unpaid", "status", a.row.Say("elsewhere.row.unpaid", "text", cmp.Or(a.row.Text("status"), a.under, "—"), "order", a.result.OrderNo)))
		}
	}
	orders, withdrawn := map[string]bool{}, map[[2]string]bool{}
	for _, a := range paid {
		if action.Withdraw && a.result.Changed {
			withdrawn[[2]string{a.result.OrderNo, a.sent.External}] = true
		}
	}
	for i, a := range paid {
		if !action.takes(i) {
			continue
		}
		r.Rows++
		if a.own != nil || a.unsourced != nil {
			r.Own++
		}
		// Undoing only the rows that an upload added says nothing about the older records.
		staysUnsourced := a.unsourced != nil && !a.ownsUnsourced() && action.Only == nil
		if staysUnsourced {
			r.Unsourced++
		}
		switch {
		case a.result.Problem != nil:
			r.Failures = append(r.Failures, a.explain(a.result.Problem))
		case a.result.Changed:
			r.Changed, r.Indexes, r.Doubts = r.Changed+1, append(r.Indexes, i), append(r.Doubts, a.doubts()...)
			orders[a.result.OrderNo] = true
			if a.partial && !action.Withdraw {
				r.Partial++
			}
		case a.result.OrderNo != "": // or else the import stopped before it
			r.Unchanged++
			if a.result.SourceChanged {
				r.Indexes = append(r.Indexes, i)
			}
			if action.Withdraw {
				isOthers := a.record != nil && !withdrawn[[2]string{a.result.OrderNo, a.record.reference}]
				if isKept := a.result.SourceChanged || isOthers; isKept && !staysUnsourced {
					r.Kept++
				}
				continue
			}
			orders[a.result.OrderNo] = true
			if a.record != nil && a.traits.mayBeAnother(a.record.traits) {
				r.Doubts = append(r.Doubts, a.finding("doubt", "amount", a.row.Say("elsewhere.row.matched", "order", a.result.OrderNo)))
			}
		}
	}
	slices.SortStableFunc(r.Failures, func(a, b Finding) int { return cmp.Or(cmp.Compare(a.Sheet, b.Sheet), cmp.Compare(a.Line, b.Line)) })
	r.Orders, r.Failed = len(orders), len(r.Failures)
	return r
}

func (a *attempt) doubts() (all []Finding) {
	say, order := a.row.Say, a.result.OrderNo
	if a.result.AboveTotal {
		all = append(all, a.finding("doubt", "amount", say("elsewhere.row.above", "text", a.Money.Amount, "order", order)))
	}
	if a.result.BeforeOrder {
		all = append(all, a.finding("doubt", "paid_at", say("elsewhere.row.early", "text", a.row.Text("paid_at"), "order", order)))
	}
	if a.undated {
		all = append(all, a.finding("doubt", "paid_at", say("elsewhere.row.undated")))
	}
	if a.result.Similar {
		all = append(all, a.finding("doubt", "amount", say("elsewhere.row.similar", "order", order)))
	}
	return all
}

// explain puts the API's problem at the cell that causes it, in the words of the file.
func (r *ElsewhereRow) explain(p *types.Problem) Finding {
	switch {
	case p.Code == "NOT_FOUND":
		return r.cell("order_no", "elsewhere.row.order")
	case p.Code == "ORDER_AMBIGUOUS":
		return r.cell("order_no", "elsewhere.row.ambiguous")
	case slices.ContainsFunc(p.Errors, func(e types.Mistake) bool { return strings.HasSuffix(e.Location, "paid_at") }):
		return r.cell("paid_at", "elsewhere.row.future")
	}
	return r.finding("other", "order_no", p.Detail)
}

// cell is a finding whose message quotes the cell at fault.
func (r *ElsewhereRow) cell(field, message string) Finding {
	return r.finding(field, field, r.row.Say(message, "text", r.row.Text(field)))
}

func (r *ElsewhereRow) finding(cause, field, what string) Finding {
	return Finding{r.row.of.describe(r.row.Wrong(field, errors.New(what))), r.row.of.label, cause}
}
