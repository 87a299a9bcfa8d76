package console

import (
	"errors"
	"fmt"
	"strings"

	"github.com/amends-ledger/amends/internal/workflow/importer"
	"github.com/amends-ledger/amends/internal/yamlnode"
)

// elsewhereUploadPage records a table of past compensations as paid elsewhere, and undoes that.
var elsewhereUploadPage = page{
	name: "elsewhere_upload", path: "/upload/paid-elsewhere", under: "orders", needs: []string{"batch-paid-elsewhere", "get-merchant"},
	actions: []string{"preview", "import", "undo"},
	get:     showElsewhereUpload, post: showElsewhereUpload,
}

// Limits of the lists on that page.
const elsewherePreviewed, elsewhereListed = 5, 200

type elsewhereUploadView struct {
	upload
	Preview      [][]string
	Result       importer.ElsewhereResult
	Done, Undone bool
	Failures     []string
	Doubts       []string
	Added        string // the rows that Undo withdraws: see rangesOf
}

// Settings are the answers that the file was read with.
func (u *elsewhereUploadView) Settings() []selectField {
	return append(listsOf(u.Columns), u.Options...)
}

func showElsewhereUpload(v *visit) (_ any, err error) {
	view := &elsewhereUploadView{upload: v.newUpload()}
	if !v.hasUpload() {
		return view, nil
	}
	in, err := view.open(v, importer.ElsewhereForm)
	defer func() { err = errors.Join(err, in.Close()) }()
	if err != nil {
		return view, err
	}
	table, err := importer.ReadElsewhere(v.Context(), v.api, v.merchant, in)
	if err != nil {
		return view, view.explain(v, err)
	}
	view.Ready, view.Notes = true, in.Notes()
	view.preview(v, table)
	return view, view.send(v, table)
}

func (u *elsewhereUploadView) preview(v *visit, table *importer.Elsewhere) {
	for _, row := range table.Rows[:min(len(table.Rows), elsewherePreviewed)] {
		money, _ := showMoney(row.Money) // the importer wrote it
		reason, paid := v.say("paid_elsewhere.reason.any"), ""
		if row.Reason != "" {
			reason = v.reason(row.Reason)
		}
		if at := v.at(row.PaidAt); at != nil {
			paid = at.Text
		}
		u.Preview = append(u.Preview, []string{row.OrderNo, money, reason, paid, row.Note})
	}
}

// send is a dry run unless the person has confirmed what the preview showed.
func (u *elsewhereUploadView) send(v *visit, table *importer.Elsewhere) (err error) {
	done := u.confirmed(v)
	action := importer.ElsewhereAction{Withdraw: v.action() == "undo" && v.PostFormValue("previewed") == u.Digest}
	action.DryRun, u.Changed = !done && !action.Withdraw, u.Changed || v.action() == "undo" && !action.Withdraw
	if added := v.PostFormValue("added"); action.Withdraw && added != "" {
		action.Only = inRanges(added, len(table.Rows))
	}
	u.Result, err = table.Send(v.Context(), v.merchant, action)
	if err != nil {
		return err
	}
	if done {
		u.rememberMapping(v)
	}
	u.Done, u.Undone, u.Added = done, action.Withdraw, rangesOf(u.Result.Indexes)
	u.Failures, u.Doubts = v.rowMessages(u.Result.Failures), v.rowMessages(u.Result.Doubts)
	return nil
}

func (v *visit) rowMessages(all []yamlnode.Mistake) (lines []string) {
	for _, m := range all[:min(len(all), elsewhereListed)] {
		lines = append(lines, v.say("upload.mistake", "line", m.Line, "column", m.Column, "what", m.What))
	}
	if len(all) > elsewhereListed {
		lines = append(lines, v.say("upload.more", "n", len(all)-elsewhereListed))
	}
	return lines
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
