package report

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"mime"
	"net/http"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/text/explain"
)

// exportsHandler lists the files that were asked for, and makes new ones. A file that is
// written at once is the answer itself.
var exportsHandler = shell.Handler{
	Of: &shell.ExportsPage,
	Get: func(v *shell.Visit) (any, error) {
		list, err := parts.Covered(v).Exports(v.Context())
		view := &exportsView{Self: parts.InScope(v, parts.ExportsPath)}
		for _, e := range list.Exports {
			row := exportRow{Export: e, Made: v.At(&e.CreatedAt), Until: v.At(e.ExpiresAt), By: parts.Who(v, e.By)}
			if e.State == "done" {
				row.Href = parts.InScope(v, parts.ExportsPath+"/"+display.Escape(e.ID))
			}
			if display.HasText("problem." + e.Code) {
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
var exportHandler = shell.Handler{
	Of: &shell.ExportPage,
	Get: func(v *shell.Visit) (any, error) {
		e, err := parts.Covered(v).Export(v.Context(), v.PathValue("export"))
		if err != nil {
			return nil, err
		}
		if e.State != "done" {
			return shell.Redirect(parts.InScope(v, parts.ExportsPath)), nil
		}
		return sendExport(v, e)
	},
}

type exportsView struct {
	Exports []exportRow
	Working bool
	Self    string // the page's address
}

type exportRow struct {
	types.Export
	Made, Until *shell.Moment
	By          string
	Href        string
}

// makeExport writes the file that a form of another page asks for.
func makeExport(v *shell.Visit) (any, error) {
	var q types.ExportRequest
	var err error
	format := v.PostFormValue("format")
	if !slices.Contains(parts.ExportFormats, format) && format != "hledger" {
		return nil, v.Wrong("problem.action")
	}
	switch what := v.PostFormValue("what"); what {
	case "payouts":
		f := parts.NewRecordFilter(v)
		if v.CoversCurrency() { // for the amounts of the filter
			v.About.Profile.Currency = f.Currency
		}
		q, err = exportOf(&f, v, format)
	default:
		q = types.ExportRequest{What: what, Format: format, BOM: format == "csv", Language: string(v.Lang), Month: v.PostFormValue("month")}
		q.LocalFrom = v.PostFormValue("from")
		if last := v.PostFormValue("to"); what == "quota" {
			q.LocalTo = last
		} else if q.Before, err = parts.DayAfter(last); err != nil {
			return nil, v.Wrong("records.day", "day", last)
		}
		q.ByDay = v.PostFormValue("by_day") != ""
		q.Kind = strings.Fields(v.PostFormValue("kind"))
	}
	if err != nil {
		return nil, err
	}
	q.Translate = v.Lang != explain.English && format != "hledger"
	e, err := parts.Covered(v).CreateExport(v.Context(), q)
	if err != nil {
		return nil, err
	}
	soon, cancel := context.WithTimeout(v.Context(), v.Console.ExportSoon)
	defer cancel()
	e, err = parts.Covered(v).AwaitExport(soon, e.ID)
	if err != nil || e.State != "done" {
		if err != nil && !errors.Is(err, context.DeadlineExceeded) {
			return nil, err
		}
		return shell.Redirect(parts.InScope(v, parts.ExportsPath)), nil
	}
	return sendExport(v, e)
}

// sendExport sends a file for as long as the browser takes it.
func sendExport(v *shell.Visit, e types.Export) (any, error) {
	types := map[string]string{"csv": "text/csv; charset=utf-8", "xlsx": "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet"}
	name := fmt.Sprintf("%s-%s-%s.%s", cmp.Or(v.Merchant.ID(), "all"), e.What, e.CreatedAt.In(v.Zone).Format("20060102-1504"), e.Format)
	h := v.Writer.Header()
	h.Set("Content-Type", types[e.Format])
	if types[e.Format] == "" {
		h.Set("Content-Type", "application/octet-stream")
	}
	h.Set("Content-Disposition", mime.FormatMediaType("attachment", map[string]string{"filename": strings.ReplaceAll(name, "/", "-")}))
	sent, err := parts.Covered(v).ExportFile(v.Context(), e, parts.LongResponse(v))
	if err != nil && sent == 0 {
		h.Del("Content-Disposition")
		h.Del("Content-Type")
		return nil, err
	}
	if err != nil {
		v.Console.Options.Log.InfoContext(v.Context(), "send an export to a browser", "export", e.ID, "error", err)
		panic(http.ErrAbortHandler) // a broken download is one that the browser tells of
	}
	return shell.Answered{}, nil
}

// exportOf is the filter as exports take it.
func exportOf(f *parts.RecordFilter, v *shell.Visit, format string) (types.ExportRequest, error) {
	of, err := f.Ask(v)
	q := types.ExportRequest{
		What: "payouts", Format: format, BOM: format == "csv", Language: string(v.Lang), Month: of.On.Month, Status: of.Statuses, Reason: of.Reasons,
		Agent: of.Agent, Search: of.Search, Customer: of.Customer, Currency: of.Currency, MinAmount: of.MinAmount, MaxAmount: of.MaxAmount,
		LocalFrom: of.On.From, Before: of.On.Before, DecidingRule: of.DecidingRule,
		Item: of.Item, CustomerLabel: of.CustomerLabel, CustomerOf: of.CustomerOf, Without: of.Without, RequestedBy: of.RequestedBy, Booked: of.Booked,
		Unpaid: of.Unpaid, ItemContains: of.ItemContains,
	}
	return q, err
}
