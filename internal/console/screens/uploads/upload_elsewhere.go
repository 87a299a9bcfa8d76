package uploads

import (
	"fmt"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/htmlform"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/importer"
)

// elsewhereUploadHandler records a table of past compensations as paid elsewhere, and undoes that.
var elsewhereUploadHandler = shell.Handler{Of: &shell.ElsewhereUploadPage, Actions: []string{"preview", "import", "undo"}, Get: showElsewhereUpload, Post: showElsewhereUpload}

type elsewhereUploadView struct {
	upload
	Sheet *keptTable
	tablePage
	Rows    []*pastRow
	Plain   int                // rows that are only counted
	Remarks *parts.SelectField // whether the rows with remarks start ticked

	Result       importer.ElsewhereResult
	Done, Undone bool
	Undo         []display.Hidden // the form that undoes what was done
}

// pastRow is a line of past payouts as the preview shows it.
type pastRow struct {
	*tableRow
	Recorded bool
	Doubts   []string
	Money    types.Money
}

func showElsewhereUpload(v *shell.Visit) (any, error) {
	view := &elsewhereUploadView{upload: newUpload(v)}
	if !hasUpload(v) {
		return view, nil
	}
	content, err := view.receive(v)
	if err != nil {
		return view, err
	}
	var table *importer.Elsewhere
	view.Sheet, err = view.readTable(v, importer.ElsewhereForm, content, func(in *importer.Table, terms importer.Terms) (_ *importer.Sheet, err error) {
		table, err = importer.ReadElsewhere(v.Context(), v.Merchant, in, terms)
		return table.Sheet, err
	})
	view.Toggled = joinTicks(toggledTicks(v))
	switch {
	case err != nil:
		return view, view.explain(v, err)
	case view.Mistakes != nil:
		return view, v.Wrong("upload.mistakes")
	}
	rows := view.tick(v, table)
	view.Digest, view.Ready = view.Sheet.digest(), view.Sheet.Open() == 0
	if err := view.send(v, table); err != nil {
		return view, err
	}
	view.preview(v, rows, table)
	return view, nil
}

// tick applies the form's checkboxes to the table. Rows with remarks need an answer: a payment that is left out can be made again.
func (u *elsewhereUploadView) tick(v *shell.Visit, table *importer.Elsewhere) []*tableRow {
	rows, toggled, takesRemarks := u.Sheet.rows(v), toggledTicks(v), false
	if slices.ContainsFunc(table.Records, importer.ElsewhereRow.HasOnlyRemarks) {
		u.Remarks = new(parts.Selected(v, "remarks", v.Say("elsewhere_upload.held"), []display.KeyValue{
			{Key: "", Value: v.Say("several.choose")}, {Key: "tick", Value: v.Say("elsewhere_upload.held.tick")}, {Key: "some", Value: v.Say("elsewhere_upload.held.some")},
		}))
		takesRemarks, u.Sheet.remarksOpen = u.Remarks.Value == "tick", u.Remarks.Value == ""
	}
	for _, r := range rows {
		if r.isOffered() && !table.Records[r.index].Recorded {
			record := table.Records[r.index]
			r.setTick(r.Holds == nil || takesRemarks && record.HasOnlyRemarks(), toggled)
			record.Ticked = &r.Ticked
		}
	}
	return rows
}

// send is a dry run unless the person has confirmed the answers that the preview showed.
func (u *elsewhereUploadView) send(v *shell.Visit, table *importer.Elsewhere) (err error) {
	done := u.confirmed(v) && u.Ready
	action := importer.ElsewhereAction{Withdraw: v.Action() == "undo" && v.PostFormValue("previewed") == u.Digest}
	action.Unsourced = v.PostFormValue("unsourced") != ""
	action.DryRun, u.Changed = !done && !action.Withdraw, u.Changed || v.Action() == "undo" && !action.Withdraw
	if added := v.PostFormValue("added"); action.Withdraw && added != "" {
		action.Only = inRanges(added, len(table.Rows))
	}
	u.Result, err = table.Send(v.Context(), v.Merchant, action)
	if err != nil {
		if !action.DryRun {
			u.Mistakes = []string{v.Say("elsewhere.stopped", "n", u.Result.Changed)}
		}
		return err
	}
	u.Done, u.Undone = done, action.Withdraw
	if done {
		u.Sheet.remember(v)
	}
	if done && u.Result.Indexes != nil {
		u.Undo = append(v.Carried("do", "added", "key", "merchant", htmlform.FormField), display.Hidden{Name: "added", Value: rangesOf(u.Result.Indexes)})
	}
	return nil
}

// preview shows all rows of a short table. Of a long one, and after the import, it shows those that stand out.
func (u *elsewhereUploadView) preview(v *shell.Visit, rows []*tableRow, table *importer.Elsewhere) {
	for _, r := range rows {
		row := &pastRow{tableRow: r}
		if r.index >= 0 {
			record := &table.Records[r.index]
			row.Recorded, row.Doubts = record.Recorded, record.Doubts
			if record.Failure != "" {
				r.Faults, r.Tick = []string{record.Failure}, ""
			} else if r.isOffered() {
				row.Money = record.Record.Money
			}
		}
		if u.Done || u.Undone {
			r.Tick, r.Ask = "", nil
		}
		isPlain := r.isOffered() && r.Holds == nil && row.Doubts == nil && (r.Ticked || row.Recorded)
		if isPlain && (len(rows) > parts.RowsShown || u.Done || u.Undone) {
			u.Plain++
		} else if !u.Undone || r.Faults != nil {
			u.Rows = append(u.Rows, row)
		}
	}
	if len(u.Rows) > parts.RowsShown {
		slices.SortStableFunc(u.Rows, func(a, b *pastRow) int { return a.urgency() - b.urgency() })
	}
	from, to := u.choosePage(v, len(u.Rows))
	u.Rows = u.Rows[from:to]
	for _, r := range u.Rows {
		u.show(u.Sheet, r.tableRow)
	}
}

// urgency orders the rows of a long table.
func (r *pastRow) urgency() int {
	switch {
	case r.Ask != nil:
		return 0
	case r.Holds != nil && r.Skip == "":
		return 1
	}
	return 2
}

// rangesOf writes ascending indexes as "0-99 120-120". Undoing a longer file must leave the rows of the shorter one.
func rangesOf(indexes []int) string {
	var ranges []string
	for first, i := 0, 0; i < len(indexes); i++ {
		if i+1 == len(indexes) || indexes[i+1] != indexes[i]+1 {
			ranges, first = append(ranges, fmt.Sprintf("%d-%d", indexes[first], indexes[i])), i+1
		}
	}
	return strings.Join(ranges, " ")
}

// inRanges reads what rangesOf wrote, for indexes below n.
func inRanges(ranges string, n int) func(int) bool {
	chosen, next := make([]bool, n), 0
	for text := range strings.FieldsSeq(ranges) {
		var first, last int
		if _, err := fmt.Sscanf(text, "%d-%d", &first, &last); err != nil {
			break
		}
		for next = max(next, first); next <= last && next < n; next++ {
			chosen[next] = true
		}
	}
	return func(i int) bool { return chosen[i] }
}
