package exports

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"math"
	"net/url"
	"slices"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/journal"
	"github.com/amends-ledger/amends/internal/api/query"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/clock/patience"
	"github.com/amends-ledger/amends/internal/report/export"
	"github.com/amends-ledger/amends/internal/storage/jobs"
	"github.com/amends-ledger/amends/internal/storage/pgsql"
	"github.com/amends-ledger/amends/ledger"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/records"
)

const (
	// exportsAtOnce is how many files a server writes at a time: each takes a core.
	exportsAtOnce = 2
	// exportsWaiting limits those that wait; further callers are asked to come back.
	exportsWaiting = 16
	// exportsKept limits the files that can be fetched, and exportsKeptEach those of one
	// merchant, whose oldest is dropped for a new one.
	exportsKept, ExportsKeptEach = 64, 8
	// exportStall ends an export that writes nothing for so long. Otherwise only its size limits it.
	exportStall = 15 * time.Minute
	// exportLife is how long a file can be fetched.
	exportLife = 24 * time.Hour
	// maxExportBytes limits one file, and with exportsKept the disk space of all.
	maxExportBytes = 1 << 30
	// maxSharedExportBytes limits all files in the shared database, which payouts depend on.
	maxSharedExportBytes = 4 << 30

	exportPrefix = "ex_"
)

// exportData is an export in its queue, whose scope is the merchant.
type exportData struct {
	Merchant string `json:"merchant"`
	What     string `json:"what"`
	Format   string `json:"format"`
	By       string `json:"by"`
	Owned    bool   `json:"owned,omitempty"` // requested over the socket: no limits on size and time
	// Reader names the caller's readerRecord, and Epoch is the one in which its position was accepted.
	Reader string `json:"reader,omitempty"`
	Epoch  string `json:"epoch,omitempty"`
	// Request is dropped when the export ends, because it may name a customer.
	Request *types.ExportRequest `json:"request,omitempty"`

	Manifest *types.ExportManifest `json:"manifest,omitempty"`
	Why      string                `json:"why,omitempty"`
	Code     string                `json:"code,omitempty"`
}

type exportJob = jobs.Job[exportData]

// Start opens the queues. It keeps exports in the cluster, if there is one. Those that are requested over the
// socket stay on this node: their caller talks to no other, and they may be of any size.
func (s *Handlers) Start() {
	o := jobs.Options[exportData]{
		Store: jobs.Local(s.Exports, exportPrefix), Prefix: exportPrefix, Work: s.runExport, Now: s.Clock.Now, Log: s.Log,
		Limits: jobs.Limits{
			Running: exportsAtOnce, Unfinished: exportsAtOnce + exportsWaiting, Kept: exportsKept, KeptPerScope: ExportsKeptEach, Retention: exportLife,
		},
		Abandon: func(e exportData) exportData {
			e.Request, e.Why = nil, "the nodes that wrote the export stopped responding: request it again, with fewer rows"
			return e
		},
	}
	q := route.Queues[exportData]{Local: jobs.New(o)}
	if s.Shared != nil {
		o.Store, o.Limits.Bytes = s.Shared, maxSharedExportBytes
		q.Shared = jobs.New(o)
	}
	s.Queues = q
}

// exportQueue is where a caller's exports go.
func (s *Handlers) exportQueue(c *route.Call) *jobs.Queue[exportData] {
	if c.Owned {
		return s.Queues.Local
	}
	return s.Queues.Public()
}

// runExport writes the file of an export.
func (s *Handlers) runExport(ctx context.Context, run *jobs.Run, e exportData) (exportData, error) {
	limit := int64(math.MaxInt64)
	progressed := func() {}
	if !e.Owned {
		var stop func()
		ctx, progressed, stop = patience.UntilStalled(ctx, exportStall)
		defer stop()
		limit = maxExportBytes
	}
	var manifest export.Manifest
	write, err := s.exporter(ctx, &route.Call{Merchant: e.Merchant, Owned: e.Owned, Actor: domain.ParseActor(e.By)}, e.Request, query.Resumer{Name: e.Reader, Epoch: e.Epoch})
	if err == nil {
		err = run.WriteFile(ctx, func(w io.Writer) (err error) {
			manifest, err = write(ctx, &boundedWriter{patience.Writer{To: w, Progressed: progressed}, limit}, &run.Done)
			return err
		})
	}
	request := e.Request
	e.Request = nil
	switch {
	case err == nil:
		days := s.daysOf(ctx, e.Merchant, request)
		manifest.FirstDay, manifest.LastDay = days.First, days.Last
		e.Manifest = manifestOf(&manifest)
	case projections.IsFull(err):
		e.Code, e.Why = "DISK_FULL", "the server's disk has no space for the export"
		if e.Owned { // the path says which disk
			e.Why = err.Error()
		}
		s.Log.Error("export: disk full", "merchant", e.Merchant, "what", e.What, "error", route.SafeDetail(err.Error()))
	case errors.Is(err, pgsql.ErrBusy):
		e.Code, e.Why = "BUSY", "an erasure is still running: request the export again"
	case e.Owned, errors.Is(err, journal.ErrAccountClash):
		e.Why = err.Error()
	case errors.Is(err, errExportTooLong):
		e.Why = errExportTooLong.Error()
	case ctx.Err() != nil:
		e.Why = "the export took too long: request fewer rows at a time"
	default:
		e.Why = "the export failed: the server's log has the cause"
		s.Log.Error("export", "merchant", e.Merchant, "what", e.What, "error", route.SafeDetail(err.Error()))
	}
	return e, err
}

// exportsOf returns the exports of the call's merchant, the latest first.
func (s *Handlers) exportsOf(ctx context.Context, c *route.Call) ([]exportJob, error) {
	all, err := s.Queues.List(ctx, c)
	slices.Reverse(all)
	return slices.DeleteFunc(all, func(j exportJob) bool { return j.Scope != c.Merchant }), err
}

// findExport returns an export that the caller may see, and its queue.
func (s *Handlers) findExport(ctx context.Context, c *route.Call, id string) (*exportJob, *jobs.Queue[exportData], error) {
	j, q, err := s.Queues.Get(ctx, c, id)
	if errors.Is(err, jobs.ErrNotFound) || err == nil && j.Scope != c.Merchant {
		return nil, nil, route.NotFound("export " + id + " not found")
	}
	if err != nil {
		return nil, nil, err
	}
	return &j, q, s.mayExport(c, j.Data.What)
}

// exportOf is a job as the API shows it.
func exportOf(j *exportJob) types.Export {
	e := &j.Data
	out := types.Export{
		ID: j.ID, What: e.What, Format: e.Format, State: string(j.State), Rows: j.Done, CreatedAt: j.CreatedAt, EndedAt: route.OptionalTime(j.EndedAt),
		By: e.By, Why: e.Why, Code: e.Code, Manifest: e.Manifest,
	}
	if j.State == jobs.Done {
		out.ExpiresAt = route.OptionalTime(j.EndedAt.Add(exportLife))
		out.File = "/v1/merchants/" + url.PathEscape(cmp.Or(e.Merchant, route.EveryMerchant)) + "/exports/" + j.ID + "/file"
	}
	return out
}

func manifestOf(m *export.Manifest) *types.ExportManifest {
	out := &types.ExportManifest{
		Columns: m.Columns, Rows: m.Rows, Sum: m.Sum, Paid: m.Paid, Position: int64(m.Position), Bytes: m.Bytes, SHA256: m.SHA256,
		Ledger: m.Ledger, At: route.OptionalTime(m.CreatedAt), Event: m.Event, FirstDay: m.FirstDay, LastDay: m.LastDay,
	}
	if f, ok := m.Filter.(records.Filter); !ok || len(f.Customers)+len(f.SearchCustomers)+len(f.SearchPayees) == 0 { // whose pseudonyms are not for everybody
		out.Filter, _ = json.Marshal(m.Filter) // plain values
	}
	for status, share := range m.Statuses {
		if out.Statuses == nil {
			out.Statuses = map[string]types.ExportShare{}
		}
		out.Statuses[status] = types.ExportShare(share)
	}
	return out
}

// errExportTooLong says that a file would be longer than is kept.
var errExportTooLong = fmt.Errorf("the export file would exceed %d MiB: request fewer rows at a time", int64(maxExportBytes)>>20)

// boundedWriter writes so many bytes and no more.
type boundedWriter struct {
	w    io.Writer
	left int64
}

func (b *boundedWriter) Write(p []byte) (int, error) {
	if int64(len(p)) > b.left {
		return 0, errExportTooLong
	}
	b.left -= int64(len(p))
	return b.w.Write(p)
}

// DropExports deletes the finished exports that show the merchants' masked accounts.
func (s *Handlers) DropExports(ctx context.Context, receipts []ledger.Receipt) error {
	for _, queue := range []*jobs.Queue[exportData]{s.Queues.Local, s.Queues.Public()} {
		all, err := queue.List(ctx)
		for i := 0; err == nil && i < len(all); i++ {
			j := &all[i]
			affected := slices.ContainsFunc(receipts, func(r ledger.Receipt) bool { return j.Scope == "" || j.Scope == r.Merchant })
			if affected && j.Data.What == "payouts" && !j.Data.Owned {
				err = queue.Remove(ctx, j.ID)
			}
		}
		if err != nil {
			return fmt.Errorf("delete saved exports: %w", err)
		}
	}
	return nil
}
