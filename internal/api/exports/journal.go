package exports

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/api/journal"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/report/export"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/records"
	"github.com/amends-ledger/amends/projections/wallet"
)

func isJournal(what string) bool { return what == journal.Journal || what == journal.TrialBalance }

// journalRequest validates the request for a journal or a trial balance.
func (s *Handlers) journalRequest(c *route.Call, q *types.ExportRequest, span projections.Span) (r journal.Request, err error) {
	r = journal.Request{What: q.What, Filter: journal.Filter{Merchant: c.Merchant, Currency: q.Currency}, Language: q.Language, ByDay: q.ByDay, Preparer: cmp.Or(c.Actor.ID, string(c.Actor.Role))}
	switch {
	case !r.Filter.During(span):
		return r, route.BadRequest("body.from", "a journal or trial balance covers whole days: give a month, a day, or dates without a time")
	case span.IsEmpty():
		return r, route.BadRequest("body.local_to", "must be after local_from")
	case q.After != 0 || q.Since != nil:
		return r, route.BadRequest("body.after", "a journal or trial balance cannot be incremental: export a month or a day")
	}
	name, chart := "chart", []byte(q.Chart)
	if q.Chart == "" && s.Chart != "" {
		name = filepath.Base(s.Chart)
		if chart, err = readChart(s.Chart); err != nil {
			return r, err
		}
	}
	if r.Chart, err = journal.ParseChart(name, chart, q.Language); err != nil {
		return r, route.BadRequest("body.chart", err.Error())
	}
	return r, nil
}

// writeJournal waits until both views that a journal joins have the same events.
func (s *Handlers) writeJournal(ctx context.Context, r journal.Request, w io.Writer) (export.Manifest, error) {
	tail, err := s.Store.Tail(ctx)
	if err == nil {
		err = s.WaitForTail(ctx, wallet.Name, records.Name)
	}
	if err != nil {
		return export.Manifest{}, err
	}
	return r.Write(ctx, s.Views, tail, w)
}

// readChart returns nothing for a file that does not exist, and enough of a large one to reject it.
func readChart(name string) ([]byte, error) {
	f, err := os.Open(name)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	if err != nil {
		return nil, fmt.Errorf("read the chart of accounts: %w", err)
	}
	defer f.Close()
	return io.ReadAll(io.LimitReader(f, journal.MaxChartBytes+1))
}
