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
var exportsHandler = Handler{
	Of: &ExportsPage,
	Get: func(v *Visit) (any, error) {
		list, err := Covered(v).Exports(v.Context())
		view := &exportsView{Self: InScope(v, ExportsPath)}
		for _, e := range list.Exports {
			row := exportRow{Export: e, Made: v.At(&e.CreatedAt), Until: v.At(e.ExpiresAt), By: Who(v, e.By)}
			if e.State == "done" {
				row.Href = InScope(v, ExportsPath+"/"+Escape(e.ID))
			}
			if HasText("problem." + e.Code) {
				row.Why = v.Say("problem." + e.Code)
			}
			view.Exports = append(view.Exports, row)
			view.Working = view.Working || e.State == "waiting" || e.State == "running"
		}
		return view, err
	},
	Post: makeExport,
}

// exportHandler is one of these files.
var exportHandler = Handler{
	Of: &ExportPage,
	Get: func(v *Visit) (any, error) {
		e, err := Covered(v).Export(v.Context(), v.PathValue("export"))
		if err != nil {
			return nil, err
		}
		if e.State != "done" {
			return Redirect(InScope(v, ExportsPath)), nil
		}
		return sendExport(v, e)
	},
}

// ExportsPath is the address of the list.
const ExportsPath = Root + "/exports"

// ExportFormats are those for people. The workbook is first, because a spreadsheet rounds the long
// numbers of a CSV file.
var ExportFormats = []string{"xlsx", "csv"}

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
	Made, Until *Moment
	By          string
	Href        string
}

// makeExport writes the file that a form of another page asks for.
func makeExport(v *Visit) (any, error) {
	var q types.ExportRequest
	var err error
	format := v.PostFormValue("format")
	if !slices.Contains(ExportFormats, format) && format != "hledger" {
		return nil, v.Wrong("problem.action")
	}
	switch what := v.PostFormValue("what"); what {
	case "payouts":
		f := NewRecordFilter(v)
		if v.CoversCurrency() { // for the amounts of the filter
			v.About.Profile.Currency = f.Currency
		}
		q, err = exportOf(&f, v, format)
	default:
		q = types.ExportRequest{What: what, Format: format, BOM: format == "csv", Language: string(v.Lang), Month: v.PostFormValue("month")}
		q.LocalFrom = v.PostFormValue("from")
		if last := v.PostFormValue("to"); what == "quota" {
			q.LocalTo = last
		} else if q.Before, err = DayAfter(last); err != nil {
			return nil, v.Wrong("records.day", "day", last)
		}
		q.ByDay = v.PostFormValue("by_day") != ""
		q.Kind = strings.Fields(v.PostFormValue("kind"))
	}
	if err != nil {
		return nil, err
	}
	q.Translate = v.Lang != explain.English && format != "hledger"
	e, err := Covered(v).CreateExport(v.Context(), q)
	if err != nil {
		return nil, err
	}
	soon, cancel := context.WithTimeout(v.Context(), v.Console.ExportSoon)
	defer cancel()
	e, err = Covered(v).AwaitExport(soon, e.ID)
	if err != nil || e.State != "done" {
		if err != nil && !errors.Is(err, context.DeadlineExceeded) {
			return nil, err
		}
		return Redirect(InScope(v, ExportsPath)), nil
	}
	return sendExport(v, e)
}

// Answered is what a handler answers that has written to the browser itself.
type Answered struct{}

// sendExport sends a file for as long as the browser takes it.
func sendExport(v *Visit, e types.Export) (any, error) {
	types := map[string]string{"csv": "text/csv; charset=utf-8", "xlsx": "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet"}
	name := fmt.Sprintf("%s-%s-%s.%s", cmp.Or(v.Merchant.ID(), "all"), e.What, e.CreatedAt.In(v.Zone).Format("20060102-1504"), e.Format)
	h := v.Writer.Header()
	h.Set("Content-Type", types[e.Format])
	if types[e.Format] == "" {
		h.Set("Content-Type", "application/octet-stream")
	}
	h.Set("Content-Disposition", mime.FormatMediaType("attachment", map[string]string{"filename": strings.ReplaceAll(name, "/", "-")}))
	sent, err := Covered(v).ExportFile(v.Context(), e, LongResponse(v))
	if err != nil && sent == 0 {
		h.Del("Content-Disposition")
		h.Del("Content-Type")
		return nil, err
	}
	if err != nil {
		v.Console.Options.Log.InfoContext(v.Context(), "send an export to a browser", "export", e.ID, "error", err)
		panic(http.ErrAbortHandler) // a broken download is one that the browser tells of
	}
	return Answered{}, nil
}

// SendFile makes the browser save a file. It never renders it, whatever the file contains.
func SendFile(v *Visit, name, contentType string, content []byte) (any, error) {
	h := v.Writer.Header()
	h.Set("Content-Type", contentType)
	h.Set("Content-Disposition", mime.FormatMediaType("attachment", map[string]string{"filename": name}))
	h.Set("Content-Security-Policy", "default-src 'none'; sandbox")
	_, _ = LongResponse(v).Write(content) // the browser reports a broken download
	return Answered{}, nil
}

// LongResponse is for a body that may take any time, as long as the browser keeps reading.
func LongResponse(v *Visit) io.Writer {
	return deadline.Writer{ResponseWriter: v.Writer, Timeout: LiveWrite}
}
