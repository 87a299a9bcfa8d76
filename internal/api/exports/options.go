package exports

import (
	"cmp"
	"context"
	"sync/atomic"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/privacy"
	"github.com/amends-ledger/amends/internal/privacy/vault"
	"github.com/amends-ledger/amends/internal/report/export"
	"github.com/amends-ledger/amends/internal/text/explain"
	"github.com/amends-ledger/amends/projections/records"
	"github.com/amends-ledger/amends/projections/statistics"
	"github.com/amends-ledger/amends/projections/wallet"
)

// exportOptions masks customers and accounts. An export can't stop at an owner who can't be
// looked up; failed keeps why, and the export must not be called good.
func (s *Handlers) exportOptions(ctx context.Context, q *types.ExportRequest, rows *atomic.Int64) (o export.Options, failed *error) {
	failed = new(error)
	var people privacy.Batch
	o = export.Options{
		Format: export.Format{Name: q.Format}, Now: s.Clock.Now().UTC(), Rows: rows,
		Goods:    func(of []records.Record) ([]export.Goods, error) { return s.Reports.Goods(ctx, of) },
		Promises: func(of []records.Record) (map[string]domain.PromiseSummary, error) { return s.Promises(ctx, of) },
		Requests: func(of []wallet.Entry) (map[string]statistics.Request, error) { return s.requestsOf(ctx, of) },
		Prefetch: func(of []records.Record) (err error) {
			people, err = s.Privacy.ReadPayouts(ctx, of)
			return err
		},
		CustomerAt: func(merchant, pseudonym string) string { return people.Masked(merchant, vault.Customer, pseudonym) },
		Payee:      func(merchant, pseudonym string) (account, id string) { return people.MaskedPayee(merchant, pseudonym) },
	}
	s.nameOwners(ctx, &o, failed)
	if format := s.ExportFormats[q.Format]; format != nil { // hledger text is not a table
		o.Format = format(q.BOM)
	}
	if q.Format == "xlsx" || q.Format == "csv" && q.Translate { // people read it
		known := map[string]*time.Location{}
		o.Zone = func(merchant string) *time.Location {
			if known[merchant] == nil {
				known[merchant] = s.Zone(ctx, merchant)
			}
			return known[merchant]
		}
	}
	if len(q.ReasonLabels) > 0 {
		o.ReasonLabel = func(reason string) string { return cmp.Or(q.ReasonLabels[reason], reason) }
	}
	if q.Language != "" {
		o.Headers = export.Headers(q.Language)
	}
	if q.Translate && (q.Format == "csv" || q.Format == "xlsx") {
		o.Format, o.Failure = translated(o.Format, explain.Lang(q.Language)), failureLabels(explain.Lang(q.Language))
	}
	return o, failed
}
