package exports

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"io"
	"maps"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"sync/atomic"
	"time"

	"github.com/danielgtaylor/huma/v2"
	"github.com/danielgtaylor/huma/v2/adapters/humago"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/api/journal"
	"github.com/amends-ledger/amends/internal/api/query"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/auth/access"
	"github.com/amends-ledger/amends/internal/network/deadline"
	"github.com/amends-ledger/amends/internal/report/export"
	"github.com/amends-ledger/amends/internal/report/period"
	"github.com/amends-ledger/amends/internal/storage/jobs"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/quota"
	"github.com/amends-ledger/amends/projections/records"
	"github.com/amends-ledger/amends/projections/wallet"
)

// contentTypes of the formats.
var contentTypes = map[string]string{
	"csv": "text/csv; charset=utf-8", "jsonl": "application/jsonl", journal.Hledger: "text/plain; charset=utf-8",
	"xlsx": "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet", "parquet": "application/vnd.apache.parquet",
}

// OfExport is the part of every route below an export.
type OfExport struct {
	route.OfMerchant
	Export string `path:"export" maxLength:"64" example:"ex_4q2v7k9m"`
}

// exportRoutes are files of records: asked for, looked after, and fetched.
func (s *Handlers) exportRoutes() {
	const path = "/v1/merchants/{merchant}/exports"
	tags := []string{"exports"}
	route.Add(s.router, huma.Operation{
		OperationID: "create-export", Method: http.MethodPost, Path: path, DefaultStatus: http.StatusAccepted,
		Summary: "Start an export", Tags: tags, Errors: []int{http.StatusConflict},
		Description: "Poll the export until it is done; the file is then available for 24 hours. For incremental exports, pass the manifest's position as after: " +
			"the export has each row that an event or an erasure has changed since. The nodes of a cluster share exports; a single server loses them on restart.",
	}, s.createExport)
	route.Add(s.router, huma.Operation{
		OperationID: "list-exports", Method: http.MethodGet, Path: path, Summary: "List exports, newest first", Tags: tags,
	}, func(ctx context.Context, c *route.Call, _ *route.OfMerchant) (*route.Body[types.Exports], error) {
		all, err := s.exportsOf(ctx, c)
		body := types.Exports{Exports: []types.Export{}}
		for _, j := range all {
			if s.mayExport(c, j.Data.What) == nil {
				body.Exports = append(body.Exports, exportOf(&j))
			}
		}
		return route.OK(body), err
	})
	route.Add(s.router, huma.Operation{
		OperationID: "get-export", Method: http.MethodGet, Path: path + "/{export}", Summary: "Retrieve an export", Tags: tags,
	}, func(ctx context.Context, c *route.Call, in *OfExport) (*route.Body[types.Export], error) {
		j, _, err := s.findExport(ctx, c, in.Export)
		if err != nil {
			return nil, err
		}
		return route.OK(exportOf(j)), nil
	})
	s.router.Stream(path + "/{export}/file")
	file := map[string]*huma.MediaType{}
	for _, t := range contentTypes {
		file[t] = &huma.MediaType{Schema: &huma.Schema{Type: huma.TypeString, Format: "binary"}}
	}
	route.Add(s.router, huma.Operation{
		OperationID: "get-export-file", Method: http.MethodGet, Path: path + "/{export}/file", Summary: "Download an export file", Tags: tags,
		Description: "Supports Range requests. The ETag is the SHA-256 given in the manifest. Each download of a payouts export is recorded as a PersonalDataExported event.", Errors: []int{http.StatusConflict},
		Responses: map[string]*huma.Response{
			"200": {Description: "The export file", Content: file}, "206": {Description: "The requested range", Content: file},
			"416": {Description: "The requested range is outside the file", Content: map[string]*huma.MediaType{"text/plain": {Schema: &huma.Schema{Type: huma.TypeString}}}},
		},
	}, s.exportFile)
}

// mayExport: agents see neither a merchant's events nor its books, so they get no file of them.
func (s *Handlers) mayExport(c *route.Call, what string) error {
	if (what == "events" || isJournal(what)) && c.Actor.Role == domain.RoleAgent {
		return route.Denied(&access.Denial{Status: http.StatusForbidden, Code: string(domain.RuleRoleForbidden), Why: "agents cannot export " + what})
	}
	if denial := access.NeedsAbility(c.Principal, "an export of events", access.ReadEvents); denial != nil && what == "events" {
		return route.Denied(denial)
	}
	return nil
}

type createInput struct {
	route.OfMerchant
	query.Fresh
	Body types.ExportRequest
}

func (s *Handlers) createExport(ctx context.Context, c *route.Call, in *createInput) (*route.Body[types.Export], error) {
	q := in.Body
	if q.Format == "" {
		q.Format = "csv"
	}
	if s.ExportFormats[q.Format] == nil && (q.Format != journal.Hledger || q.What != journal.Journal) {
		return nil, route.BadRequest("body.format", "unsupported format; use one of: "+strings.Join(slices.Sorted(maps.Keys(s.ExportFormats)), ", "))
	}
	if err := s.mayExport(c, q.What); err != nil {
		return nil, err
	}
	if err := s.awaitView(ctx, c, in); err != nil {
		return nil, err
	}
	who := query.ResumerOf(c, "export "+q.What)
	if _, err := s.exporter(ctx, c, &q, who); err != nil { // the node that runs the job makes its own
		return nil, err
	}
	all, err := s.Restores.List(ctx)
	if err != nil {
		return nil, err
	}
	j, err := s.exportQueue(c).Submit(ctx, c.Merchant, "", exportData{
		Merchant: c.Merchant, What: q.What, Format: q.Format, By: c.Actor.String(), Owned: c.Owned, Request: &q,
		Reader: who.Name, Epoch: query.EpochHeader(all),
	})
	if errors.Is(err, jobs.ErrBusy) {
		return nil, route.NewProblem(http.StatusServiceUnavailable, "BUSY", "too many exports are queued", "retry after an export has finished").Retry(route.JobRetrySeconds)
	}
	return route.OK(exportOf(&j)), err
}

// exportViews are those that an export reads; events come from the log.
var exportViews = map[string]string{
	"payouts": records.Name, "wallet": wallet.Name, "quota": quota.Name, journal.Journal: wallet.Name, journal.TrialBalance: wallet.Name,
}

// awaitView keeps an export from silently lacking rows, as it would during a rebuild.
func (s *Handlers) awaitView(ctx context.Context, c *route.Call, in *createInput) error {
	view, readsView := exportViews[in.Body.What]
	switch {
	case !readsView:
		return nil
	case c.Owned: // the operator's command waits for as long as it takes
		return s.WaitForTail(ctx, view)
	}
	return s.Wait(ctx, in.Fresh, view)
}

// exporter makes what writes the rows of an export.
func (s *Handlers) exporter(ctx context.Context, c *route.Call, q *types.ExportRequest, who query.Resumer) (func(context.Context, io.Writer, *atomic.Int64) (export.Manifest, error), error) {
	if err := exportChoice(q); err != nil {
		return nil, err
	}
	span, err := exportSpan(q)
	if err != nil {
		return nil, err
	}
	var books journal.Request
	if isJournal(q.What) {
		if books, err = s.journalRequest(c, q, span); err != nil {
			return nil, err
		}
	}
	payouts, err := s.ResolveFilter(ctx, c, &query.RecordFilter{
		Status: q.Status, Reason: q.Reason, Failure: q.FailureCode, Order: q.OrderNo, Search: q.Search, Customer: q.Customer, Currency: q.Currency,
		MinAmount: q.MinAmount, MaxAmount: q.MaxAmount, Entry: q.Entry, Agent: q.Agent, Unpaid: q.Unpaid,
	})
	if err != nil {
		return nil, err
	}
	payouts.During(span)
	if err := s.NarrowToOwed(ctx, &payouts); err != nil {
		return nil, err
	}
	figure, err := s.Narrow(ctx, &payouts, reportFilter(q))
	if err != nil {
		return nil, err
	}
	movements := wallet.EntryFilter{Merchant: c.Merchant, Currency: q.Currency, Payout: q.PayoutNo, Kinds: q.Kind}
	movements.During(span)
	uses := quota.UseFilter{Merchant: c.Merchant, Account: q.Agent, Kind: strings.Join(q.Kind, ","), From: q.LocalFrom, To: q.LocalTo}
	uses.During(q.Month, q.Day)
	events := export.EventFilter{Merchant: c.Merchant, Types: q.Type}
	filter := map[string]any{"payouts": payouts, "wallet": movements, "quota": uses, "events": events}[q.What]
	origin, err := projections.Origin(ctx, s.Store)
	if err != nil {
		return nil, err
	}
	after, err := s.exportBegins(ctx, who, q, origin, filter)
	if err != nil {
		return nil, err
	}
	payouts.After, movements.After, uses.After, events.After = after, after, after, after
	return func(ctx context.Context, w io.Writer, rows *atomic.Int64) (export.Manifest, error) {
		o, failed := s.exportOptions(ctx, q, rows)
		o.Ledger = origin
		if figure != nil {
			o.Booked = figure.ByRecord()
		}
		var m export.Manifest
		var err error
		switch q.What {
		case "payouts":
			m, err = s.writePayouts(ctx, w, payouts, o)
		case "wallet":
			m, err = export.Wallet(ctx, s.Views, w, movements, o)
		case "quota":
			m, err = export.Quota(ctx, s.Views, w, uses, o)
		case journal.Journal, journal.TrialBalance:
			books.Options = o
			m, err = s.writeJournal(ctx, books, w)
		default:
			m, err = export.Events(ctx, s.Store, w, events, o)
		}
		if err == nil && m.Position > 0 {
			var last eventstore.Recorded
			last, err = eventstore.EventAt(ctx, s.Store, m.Position)
			m.Event = last.ID.String()
		}
		if err == nil {
			err = s.NoteReturned(ctx, who.Name, m.Position, m.Position)
		}
		return m, errors.Join(err, *failed)
	}, nil
}

func reportFilter(q *types.ExportRequest) query.ReportFilter {
	return query.ReportFilter{
		Item: q.Item, CustomerLabel: q.CustomerLabel, CustomerOf: q.CustomerOf, Without: q.Without, RequestedBy: q.RequestedBy, Booked: q.Booked,
		DecidingRule: q.DecidingRule, ItemContains: q.ItemContains,
	}
}

// exportChoice is the error of what does not choose rows of that kind.
func exportChoice(q *types.ExportRequest) error {
	of := map[string]bool{q.What: true}
	for _, choice := range []struct {
		given, fits bool
		field, why  string
	}{
		{
			len(q.Status)+len(q.Reason)+len(q.FailureCode)+len(q.Entry) > 0 || q.OrderNo+q.Search+q.Customer+q.MinAmount+q.MaxAmount != "", of["payouts"],
			"body", "filters by status, reason, amount, number or customer apply only to payouts",
		},
		{reportFilter(q) != query.ReportFilter{}, of["payouts"] && q.Since == nil && q.After == 0, "body", "the filters of a report apply only to payouts, and not with after or since"},
		{q.Unpaid, of["payouts"] && q.Since == nil && q.After == 0, "body.unpaid", "applies only to payouts exports, and not with after or since"},
		{q.Currency != "", of["payouts"] || of["wallet"] || isJournal(q.What), "body.currency", "does not apply to quota and events exports"},
		{q.Chart != "", isJournal(q.What), "body.chart", "applies only to journal and trial-balance exports"},
		{q.ByDay, of[journal.Journal] && q.Format != journal.Hledger, "body.by_day", "applies only to a journal's vouchers"},
		{q.PayoutNo != "", of["wallet"], "body.payout_no", "applies only to wallet exports"},
		{len(q.Kind) > 0, of["wallet"] || of["quota"] && len(q.Kind) == 1, "body.kind", "applies only to wallet exports, or with a single value to quota exports"},
		{len(q.Type) > 0, of["events"], "body.type", "applies only to events exports"},
		{q.Agent != "", of["payouts"] || of["quota"], "body.agent", "applies only to payouts and quota exports"},
		{
			q.From != nil || q.To != nil || q.Month+q.Day+q.LocalFrom+q.LocalTo+q.Through+q.Before != "", !of["events"],
			"body.from", "time filters do not apply to events exports",
		},
		{q.From != nil || q.To != nil, !of["quota"], "body.from", "from and to apply only to payouts and wallet exports"},
		{q.Through+q.Before != "", !of["quota"], "body.through", "a quota export takes its last day or month in local_to"},
		{q.Through+q.Before != "", q.To == nil, "body.to", "give only one of to, through and before"},
		{q.Since != nil, q.After == 0, "body.since", "after and since cannot be used together"},
	} {
		if choice.given && !choice.fits {
			return route.BadRequest(choice.field, choice.why)
		}
	}
	return nil
}

// exportBegins is the position behind which an export begins.
func (s *Handlers) exportBegins(ctx context.Context, who query.Resumer, q *types.ExportRequest, origin string, filter any) (eventstore.Position, error) {
	after, event := q.After, q.AfterEvent
	if q.Since != nil {
		after, event = q.Since.Position, cmp.Or(q.Since.Event, event)
		if len(q.Since.Filter) == 0 {
			q.Since.Filter = json.RawMessage("{}")
		}
		if err := (export.Manifest{Export: q.Since.What, Ledger: q.Since.Ledger, Filter: q.Since.Filter}).Before(q.What, origin, filter); err != nil {
			return 0, route.BadRequest("body.since", err.Error())
		}
	}
	return s.ResumeAt(ctx, who, after, event)
}

// exportSpan is the time that an export is about.
func exportSpan(q *types.ExportRequest) (projections.Span, error) {
	if q.What == "quota" { // its days and months are periods
		return projections.Span{}, nil
	}
	end, err := period.End{To: q.LocalTo, Through: q.Through, Before: q.Before}.Exclusive("")
	if err != nil {
		return projections.Span{}, route.BadRequest("body.local_to", err.Error())
	}
	text := projections.SpanText{From: q.LocalFrom, To: end, Month: q.Month, Day: q.Day}
	if q.From != nil {
		text.From = q.From.Format(time.RFC3339Nano)
	}
	if q.To != nil {
		text.To = q.To.Format(time.RFC3339Nano)
	}
	span, err := text.Read()
	if err != nil {
		return span, route.BadRequest("body.from", err.Error())
	}
	return span, nil
}

func (s *Handlers) exportFile(ctx context.Context, c *route.Call, in *OfExport) (*huma.StreamResponse, error) {
	job, queue, err := s.findExport(ctx, c, in.Export)
	if err != nil {
		return nil, err
	}
	if job.State != jobs.Done {
		return nil, route.NewProblem(http.StatusConflict, "EXPORT_NOT_DONE", "the export is still running or has failed", "retrieve the export to check its state")
	}
	reading := context.WithoutCancel(ctx) // a download has no deadline; each read and each write has one
	f, err := queue.Open(reading, job)
	if errors.Is(err, jobs.ErrNotFound) { // dropped just now
		err = route.NotFound("export " + in.Export + " not found")
	}
	if err != nil {
		return nil, err
	}
	// Only payouts name customers. An operator's export stays read-only, so that it works on a full
	// disk and between two imports of history; the operator can read the vault's file anyway.
	if e := &job.Data; e.What == "payouts" && e.Manifest.Rows > 0 && !c.Owned {
		export := domain.RecordExport{What: e.What, Format: e.Format, Rows: e.Manifest.Rows, Bytes: e.Manifest.Bytes, SHA256: e.Manifest.SHA256}
		if err := s.RecordExport(ctx, c, export); err != nil {
			return nil, errors.Join(err, f.Close())
		}
	}
	return &huma.StreamResponse{Body: func(hc huma.Context) {
		defer f.Close()
		r, w := humago.Unwrap(hc)
		s.sendFile(w, r, f, job)
		if job.Data.Owned { // the command has written the file to its destination
			if err := queue.Remove(reading, job.ID); err != nil {
				s.Log.Warn("export: cannot remove a fetched file", "export", job.ID, "error", err)
			}
		}
	}}, nil
}

// sendFile sends a file for as long as the reader takes it: each write has a
// deadline of its own.
func (s *Handlers) sendFile(w http.ResponseWriter, r *http.Request, f io.ReadSeeker, job *exportJob) {
	h, e := w.Header(), &job.Data
	h.Set("Content-Type", contentTypes[e.Format])
	h.Set("Content-Disposition", `attachment; filename="`+e.What+"-"+strconv.FormatInt(e.Manifest.Position, 10)+"."+e.Format+`"`)
	h.Set("ETag", `"`+e.Manifest.SHA256+`"`)
	h.Set("Cache-Control", "private, no-cache")
	http.ServeContent(deadline.Writer{ResponseWriter: w, Timeout: route.WriteTimeout}, r, "", job.EndedAt, f)
}
