package console

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"mime"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/network/deadline"
	"github.com/amends-ledger/amends/internal/text/explain"
)

// exportsHandler lists the files that were asked for, and makes new ones. A file that is
// written at once is the answer itself.
var exportsHandler = handler{
	of: &exportsPage,
	get: func(v *visit) (any, error) {
		list, err := covered(v).Exports(v.Context())
		view := &exportsView{Self: inScope(v, exportsPath)}
		for _, e := range list.Exports {
			row := exportRow{Export: e, Made: v.at(&e.CreatedAt), Until: v.at(e.ExpiresAt), By: who(v, e.By)}
			if e.State == "done" {
				row.Href = inScope(v, exportsPath+"/"+escape(e.ID))
			}
			if hasText("problem." + e.Code) {
				row.Why = v.say("problem." + e.Code)
			}
			view.Exports = append(view.Exports, row)
			view.Working = view.Working || e.State == "waiting" || e.State == "running"
		}
		return view, err
	},
	post: makeExport,
}

// exportHandler is one of these files.
var exportHandler = handler{
	of: &exportPage,
	get: func(v *visit) (any, error) {
		e, err := covered(v).Export(v.Context(), v.PathValue("export"))
		if err != nil {
			return nil, err
		}
		if e.State != "done" {
			return redirect(inScope(v, exportsPath)), nil
		}
		return sendExport(v, e)
	},
}

// exportsPath is the address of the list.
const exportsPath = Root + "/exports"

// exportFormats are those for people. The workbook is first, because a spreadsheet rounds the long
// numbers of a CSV file.
var exportFormats = []string{"xlsx", "csv"}

// exportSoon is how long the browser waits for a file. One that takes longer is fetched
// from the list.
const exportSoon = 8 * time.Second

type exportsView struct {
	Exports []exportRow
	Working bool
	Self    string // the page's address
}

type exportRow struct {
	types.Export
	Made, Until *moment
	By          string
	Href        string
}

// makeExport writes the file that a form of another page asks for.
func makeExport(v *visit) (any, error) {
	var q types.ExportRequest
	var err error
	format := v.PostFormValue("format")
	if !slices.Contains(exportFormats, format) && format != "hledger" {
		return nil, v.wrong("problem.action")
	}
	switch what := v.PostFormValue("what"); what {
	case "payouts":
		f := newRecordFilter(v)
		if v.coversCurrency() { // for the amounts of the filter
			v.about.Profile.Currency = f.Currency
		}
		q, err = exportOf(&f, v, format)
	default:
		q = types.ExportRequest{What: what, Format: format, BOM: format == "csv", Language: string(v.lang), Month: v.PostFormValue("month")}
		q.LocalFrom = v.PostFormValue("from")
		if last := v.PostFormValue("to"); what == "quota" {
			q.LocalTo = last
		} else if q.Before, err = dayAfter(last); err != nil {
			return nil, v.wrong("records.day", "day", last)
		}
		q.ByDay = v.PostFormValue("by_day") != ""
		q.Kind = strings.Fields(v.PostFormValue("kind"))
	}
	if err != nil {
		return nil, err
	}
	q.Translate = v.lang != explain.English && format != "hledger"
	e, err := covered(v).CreateExport(v.Context(), q)
	if err != nil {
		return nil, err
	}
	soon, cancel := context.WithTimeout(v.Context(), v.c.exportSoon)
	defer cancel()
	e, err = covered(v).AwaitExport(soon, e.ID)
	if err != nil || e.State != "done" {
		if err != nil && !errors.Is(err, context.DeadlineExceeded) {
			return nil, err
		}
		return redirect(inScope(v, exportsPath)), nil
	}
	return sendExport(v, e)
}

// answered is what a handler answers that has written to the browser itself.
type answered struct{}

// sendExport sends a file for as long as the browser takes it.
func sendExport(v *visit, e types.Export) (any, error) {
	types := map[string]string{"csv": "text/csv; charset=utf-8", "xlsx": "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet"}
	name := fmt.Sprintf("%s-%s-%s.%s", cmp.Or(v.merchant.ID(), "all"), e.What, e.CreatedAt.In(v.zone).Format("20060102-1504"), e.Format)
	h := v.w.Header()
	h.Set("Content-Type", types[e.Format])
	if types[e.Format] == "" {
		h.Set("Content-Type", "application/octet-stream")
	}
	h.Set("Content-Disposition", mime.FormatMediaType("attachment", map[string]string{"filename": strings.ReplaceAll(name, "/", "-")}))
	sent, err := covered(v).ExportFile(v.Context(), e, longResponse(v))
	if err != nil && sent == 0 {
		h.Del("Content-Disposition")
		h.Del("Content-Type")
		return nil, err
	}
	if err != nil {
		v.c.o.Log.InfoContext(v.Context(), "send an export to a browser", "export", e.ID, "error", err)
		panic(http.ErrAbortHandler) // a broken download is one that the browser tells of
	}
	return answered{}, nil
}

// sendFile makes the browser save a file. It never renders it, whatever the file contains.
func sendFile(v *visit, name, contentType string, content []byte) (any, error) {
	h := v.w.Header()
	h.Set("Content-Type", contentType)
	h.Set("Content-Disposition", mime.FormatMediaType("attachment", map[string]string{"filename": name}))
	h.Set("Content-Security-Policy", "default-src 'none'; sandbox")
	_, _ = longResponse(v).Write(content) // the browser reports a broken download
	return answered{}, nil
}

// longResponse is for a body that may take any time, as long as the browser keeps reading.
func longResponse(v *visit) io.Writer {
	return deadline.Writer{ResponseWriter: v.w, Timeout: liveWrite}
}
