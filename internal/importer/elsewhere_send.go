package importer

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/sheet/columns"
	"github.com/amends-ledger/amends/internal/text/yamlnode"
	"github.com/amends-ledger/amends/internal/workflow"
)

// elsewhereAtOnce is the API's limit.
const elsewhereAtOnce = 500

// ElsewhereAction says what to do with the rows.
type ElsewhereAction struct {
	Withdraw bool
	// Unsourced is the user's word that no other table and no person stands for the records without a source.
	Unsourced bool
	DryRun    bool
	Only      func(index int) bool // of Elsewhere.Records; nil takes all
}

func (a ElsewhereAction) takes(row *attempt) bool { return a.Only == nil || a.Only(row.index) }

// ElsewhereResult is what became of a table, or would.
type ElsewhereResult struct {
	Rows      int `json:"rows"`
	Changed   int `json:"changed"`   // recorded, or withdrawn
	Unchanged int `json:"unchanged"` // they were already
	Orders    int `json:"orders"`    // that have a row's record, or had one withdrawn
	Unpaid    int `json:"unpaid"`    // left out by a value or a tick
	Failed    int `json:"failed"`
	Partial   int `json:"partial,omitempty"`   // recorded without an optional cell, or with a note that was cut
	Kept      int `json:"kept,omitempty"`      // of Unchanged: not withdrawn, since another upload or a person stands for the record
	Unsourced int `json:"unsourced,omitempty"` // rows whose record has no source, so that only ElsewhereAction.Unsourced withdraws it
	Own       int `json:"-"`                   // records that the table stood for before, or may have

	// What a person should know about rows. A doubt is about one that may be a typo, known money, or another payment than its record.
	Failures, LeftOut, Doubts []yamlnode.Mistake `json:"-"`

	Indexes []int `json:"-"` // of the rows whose records were changed, if only in their sources
}

// look pairs the rows with the ledger's records, and holds back those that may be its payouts.
func (e *Elsewhere) look(ctx context.Context, m client.Merchant) error {
	e.source = sourceOf(e.offered, false)
	misread, heading := e.withDetectedAmounts()
	all := slices.Concat(e.offered, e.denied, misread)
	for _, a := range all {
		a.sent = a.Record
		a.sent.Source = e.source
	}
	if err := submit(ctx, m, all, types.PaidElsewhereBatch{SkipAlike: true}, true); err != nil {
		return err
	}
	pairAll(e.offered, all[len(e.offered):], e.terms.Zone)
	for _, a := range misread {
		if a.record != nil {
			a.Remarks = append(a.Remarks, a.Say("elsewhere.row.misread", "money", a.Record.Money.Amount, "heading", heading))
		}
	}
	matches := map[string]int{} // by payout: it is at most one of its rows, and only a person knows which
	for _, a := range e.offered {
		if a.record == nil {
			matches[a.result.PayoutNo]++
		}
	}
	for _, a := range e.offered {
		switch {
		case a.record != nil:
			a.Recorded, a.overdue, a.Remarks = true, a.Remarks, nil
		case a.result.PayoutNo != "":
			e.notePayout(ctx, m, a, matches[a.result.PayoutNo] == 1)
		}
	}
	return nil
}

// notePayout holds back a row with the amount of a payout. It needs no answer only if that payout moved money, has no
// other row, and differs neither in day nor in reason.
func (e *Elsewhere) notePayout(ctx context.Context, m client.Merchant, a *attempt, isOnlyRow bool) {
	p, err := m.Payout(ctx, a.result.PayoutNo) // one that cannot be read is asked about
	isOn := func(at *time.Time) bool { return a.traits.fit(traitsOf(p.Reason, "", "", at, e.terms.Zone, false)) }
	fits := err == nil && slices.ContainsFunc([]*time.Time{p.RequestedAt, cmp.Or(p.PaidAt, p.RequestedAt)}, isOn)
	isTest, message := p.Rail == types.SandboxRail, "elsewhere.row.payout"
	if isTest {
		if !fits || !a.traits.isDated() {
			return
		}
		message = "elsewhere.row.test"
	}
	a.isPayout = fits && !isTest && isOnlyRow && a.Remarks == nil
	a.Remarks = append(a.Remarks, a.Say(message, "payout", a.result.PayoutNo))
	if !a.isPayout {
		a.ownRemarks++
	}
}

// withDetectedAmounts returns the rows with the amounts that are read unless a mapping names another column, as it does
// here. An earlier import of the file may have recorded those.
func (e *Elsewhere) withDetectedAmounts() (all []*attempt, heading string) {
	detected := map[*Table][]int{}
	for _, t := range e.tables {
		found, _ := (&columns.Matcher{Fields: t.Form.Fields}).Find(t.Header)
		detected[t] = slices.DeleteFunc(found.Index["amount"], func(i int) bool { return slices.Contains(t.Columns("amount"), i) })
	}
	for _, a := range e.offered {
		for _, i := range detected[a.of] {
			amount, err := a.of.AmountOf(a.Cells[i])
			if money, invalid := domain.ParseMoney(amount.Text, e.terms.Currency); err == nil && invalid == nil {
				other := *a.ElsewhereRow
				other.Record.Money = *workflow.WireMoney(money)
				all, heading = append(all, &attempt{ElsewhereRow: &other}), a.HeadingAt(i)
			}
		}
	}
	return all, heading
}

// Decide is Sheet.Ask. A row that is evidently a payout of Amends is left out without a question. An undo has none if
// the ledger knows the table.
func (e *Elsewhere) Decide(action ElsewhereAction) error {
	isKnown := e.knownSource() != ""
	for _, a := range e.offered {
		if a.isPayout || a.result.Problem != nil || action.Withdraw {
			a.Ticked = new(!a.isPayout)
		}
	}
	if !action.Withdraw || !isKnown {
		e.Ask()
	}
	return e.in.Err("the file has errors or open questions; nothing was recorded")
}

// Send records the rows that are taken and have no record yet, and adds the table to the sources of the other rows'
// records. To withdraw is to take it out of them again. After an error, the result has what was done until then. Call it once.
func (e *Elsewhere) Send(ctx context.Context, m client.Merchant, action ElsewhereAction) (_ ElsewhereResult, err error) {
	e.source = cmp.Or(e.knownSource(), e.source)
	findUnsourced(e.offered, action.Withdraw && action.Unsourced)
	findOwn(e.offered, e.source)
	var rest []*attempt
	for _, a := range e.offered {
		if action.Withdraw && a.result.OrderNo != "" { // what would stop its recording does not matter
			a.result.Problem = nil
		}
		isPreviewed := action.DryRun && !action.Withdraw && !a.result.Skipped
		if a.result.Problem != nil || isPreviewed {
			continue
		}
		a.result.Changed, a.result.SourceChanged, a.isAnswered, a.sent.Source = false, false, false, e.source
		if a.record != nil {
			a.sent.External = a.record.reference
		}
		isListed := a.record != nil && slices.Contains(a.record.sources, e.source)
		if !isListed && a.IsTaken() {
			rest = append(rest, a)
		}
	}
	if action.Withdraw {
		err = undo(ctx, m, e.offered, e.source, action)
	} else {
		err = submit(ctx, m, rest, types.PaidElsewhereBatch{}, action.DryRun)
	}
	return e.resultOf(action), err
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
			some[i].result, some[i].isAnswered = result, true
		}
	}
	return nil
}

// unsent adds the rows that the ledger was not asked to change.
func (e *Elsewhere) unsent(r *ElsewhereResult, withdraws bool) {
	for i := range e.Records {
		row := &e.Records[i]
		isUnticked := !row.IsTaken() && !withdraws
		if flaws := *row.flaws; !row.IsOffered() || isUnticked {
			r.LeftOut = append(r.LeftOut, row.finding("order_no", row.Say("elsewhere.row.left_out", "order", columns.OneLine(row.Text("order_no")), "why", row.WhyLeftOut())))
		} else if len(flaws) > 0 {
			r.fail(row, flaws[0].field, flaws[0].What)
		}
	}
	r.Unpaid, r.Rows = len(r.LeftOut), len(r.LeftOut)+len(r.Failures)
	for _, a := range slices.Concat(e.offered, e.denied) {
		why := strings.Join(a.overdue, "; ")
		if !a.IsTaken() {
			why = cmp.Or(why, a.WhyLeftOut())
		}
		r.doubt(a, a.record != nil && why != "" && !withdraws, "order_no", "unpaid", "why", why)
	}
}

func (e *Elsewhere) resultOf(action ElsewhereAction) (r ElsewhereResult) {
	if action.Only == nil {
		e.unsent(&r, action.Withdraw)
	}
	orders, withdrawn := map[string]bool{}, map[[2]string]bool{}
	for _, a := range e.offered {
		if action.Withdraw && a.result.Changed {
			withdrawn[[2]string{a.result.OrderNo, a.sent.External}] = true
		}
	}
	for _, a := range e.offered {
		if a.own != nil || a.unsourced != nil {
			r.Own++
		}
		if !action.takes(a) || !a.IsTaken() && !action.Withdraw {
			continue
		}
		r.Rows++
		// Undoing only the rows that an upload added says nothing about the older records.
		staysUnsourced := a.unsourced != nil && !a.ownsUnsourced() && action.Only == nil
		if staysUnsourced {
			r.Unsourced++
		}
		switch {
		case a.result.Problem != nil:
			field, what := a.explain(a.result.Problem)
			r.fail(a.ElsewhereRow, field, what)
		case a.result.Changed:
			r.Changed, r.Indexes, orders[a.result.OrderNo] = r.Changed+1, append(r.Indexes, a.index), true
			if action.Withdraw {
				continue
			}
			r.doubt(a, a.result.AboveTotal, "amount", "above", "text", a.Record.Money.Amount)
			r.doubt(a, a.result.BeforeOrder, "paid_at", "early", "text", a.Text("paid_at"))
			r.doubt(a, a.result.Similar && a.result.PayoutNo == "", "amount", "similar") // else a person has ticked it all the same
			if a.partial {
				r.Partial++
			}
		case a.isAnswered, a.record != nil, action.Withdraw: // or else the import stopped before it
			r.Unchanged++
			if a.result.SourceChanged {
				r.Indexes = append(r.Indexes, a.index)
			}
			if action.Withdraw {
				isOthers := a.record != nil && !withdrawn[[2]string{a.result.OrderNo, a.record.reference}]
				if isKept := a.result.SourceChanged || isOthers; isKept && !staysUnsourced {
					r.Kept++
				}
				continue
			}
			orders[a.result.OrderNo] = true
			r.doubt(a, a.record != nil && a.traits.mayBeAnother(a.record.traits), "amount", "matched")
		}
	}
	slices.SortStableFunc(r.Failures, func(a, b yamlnode.Mistake) int {
		return cmp.Or(cmp.Compare(a.File, b.File), cmp.Compare(a.Line, b.Line))
	})
	r.Orders, r.Failed = len(orders), len(r.Failures)
	return r
}

func (r *ElsewhereResult) fail(row *ElsewhereRow, field, what string) {
	row.Failure, r.Failures = what, append(r.Failures, row.finding(field, what))
}

func (r *ElsewhereResult) doubt(a *attempt, applies bool, field, message string, pairs ...any) {
	if applies {
		what := a.Say("elsewhere.row."+message, append(pairs, "order", a.result.OrderNo)...)
		a.Doubts, r.Doubts = append(a.Doubts, what), append(r.Doubts, a.finding(field, what))
	}
}

// explain puts the API's problem at the cell that causes it, in the words of the file.
func (r Row) explain(p *types.Problem) (field, what string) {
	switch {
	case p.Code == "NOT_FOUND":
		return "order_no", r.Say("elsewhere.row.order", "text", r.Text("order_no"))
	case p.Code == "ORDER_AMBIGUOUS":
		return "order_no", r.Say("elsewhere.row.ambiguous", "text", r.Text("order_no"))
	case slices.ContainsFunc(p.Errors, func(e types.Mistake) bool { return strings.HasSuffix(e.Location, "paid_at") }):
		return "paid_at", r.Say("elsewhere.row.future", "text", r.Text("paid_at"))
	}
	return "order_no", p.Detail
}

func (r Row) finding(field, what string) yamlnode.Mistake {
	return r.of.describe(r.Wrong(field, errors.New(what)))
}
