package console

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/internal/importer"
)

// elsewhereUploadPage records a table of past compensations as paid elsewhere, and undoes that.
var elsewhereUploadPage = page{
	name: "elsewhere_upload", path: "/upload/paid-elsewhere", under: "orders", needs: []string{"batch-paid-elsewhere", "get-merchant"},
	actions: []string{"preview", "import", "undo"},
	get:     showElsewhereUpload, post: showElsewhereUpload,
}

// Limits of the lists on that page.
const elsewherePreviewed, elsewhereExamples, elsewhereListed = 5, 3, 200

type elsewhereUploadView struct {
	upload
	Preview      [][]string
	Result       importer.ElsewhereResult
	Done, Undone bool
	Unread       []string // names the sheets that are not read
	Failures     []findingGroup
	Doubts       []findingGroup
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
		view.ask(in.Asked)
		return view, view.explain(v, err)
	}
	view.Ready, view.Unread = true, in.Unread()
	view.Notes = slices.DeleteFunc(in.Notes(), func(note string) bool { return slices.Contains(view.Unread, note) })
	view.preview(v, table)
	return view, view.send(v, table)
}

// ask presents the importer's doubts about columns as a question, with those columns first.
func (u *elsewhereUploadView) ask(headings []string) {
	var asked, others []columnQuestion
	for _, q := range u.Columns {
		if slices.Contains(headings, q.Label) {
			asked, u.Asks = append(asked, q), true
		} else {
			others = append(others, q)
		}
	}
	u.Columns = append(asked, others...)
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
	action.Unsourced = v.PostFormValue("unsourced") != ""
	action.DryRun, u.Changed = !done && !action.Withdraw, u.Changed || v.action() == "undo" && !action.Withdraw
	if added := v.PostFormValue("added"); action.Withdraw && added != "" {
		action.Only = inRanges(added, len(table.Rows))
	}
	u.Result, err = table.Send(v.Context(), v.merchant, action)
	if err != nil {
		if !action.DryRun {
			u.Mistakes = []string{v.say("elsewhere.stopped", "n", u.Result.Changed)}
		}
		return err
	}
	if done {
		u.rememberMapping(v)
	}
	u.Done, u.Undone, u.Added = done, action.Withdraw, rangesOf(u.Result.Indexes)
	u.Failures, u.Doubts = v.findingGroups(u.Result.Failures), v.findingGroups(u.Result.Doubts)
	return nil
}

// findingGroup has the rows of one cause.
type findingGroup struct {
	Cause          string
	Count          int
	Examples, Rest []string
	Unlisted       int
}

func (v *visit) findingGroups(all []importer.Finding) (groups []findingGroup) {
	for _, f := range all {
		i := slices.IndexFunc(groups, func(g findingGroup) bool { return g.Cause == f.Cause })
		if i < 0 {
			i, groups = len(groups), append(groups, findingGroup{Cause: f.Cause})
		}
		g := &groups[i]
		g.Count++
		if g.Count > elsewhereListed {
			g.Unlisted++
			continue
		}
		line := v.say("upload.mistake", "line", f.Line, "column", f.Column, "what", f.What)
		if f.Sheet != "" {
			line = f.Sheet + " · " + line
		}
		if g.Count > elsewhereExamples {
			g.Rest = append(g.Rest, line)
		} else {
			g.Examples = append(g.Examples, line)
		}
	}
	return groups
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
