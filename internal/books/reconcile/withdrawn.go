package reconcile

import (
	"context"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/derive/eventtypes"
	"github.com/amends-ledger/amends/projections/wallet"
)

// withdrawnOutcomes returns the payments that were booked from files that are now withdrawn, and the
// returns of those that an earlier release withdrew without reversing anything.
func (b Books) withdrawnOutcomes(ctx context.Context, files Originals, q BankQuery) (all []wallet.Entry, err error) {
	if len(q.decided.withdrawn) == 0 {
		return nil, nil
	}
	stored, err := files.List(ctx, q.decided)
	if err != nil {
		return nil, err
	}
	imports, err := b.importsOf(ctx, withdrawnStatements(stored))
	if err != nil {
		return nil, err
	}
	if err := b.Reader.WaitForTail(ctx, wallet.Name); err != nil {
		return nil, err
	}
	for _, in := range imports {
		if in.Resolved == 0 {
			continue
		}
		entries, err := b.entriesOfImport(ctx, in, q.Currency)
		if err != nil {
			return nil, err
		}
		all = append(all, entries...)
	}
	return all, nil
}

// statementKey names a statement. Different merchants may use one ID for different rails.
type statementKey struct{ rail, id string }

// withdrawnStatements returns the statements that only withdrawn files have.
func withdrawnStatements(files []types.StatementFile) map[statementKey]bool {
	withdrawn := map[statementKey]bool{}
	for _, f := range files {
		for _, id := range f.Statements {
			before, seen := withdrawn[statementKey{f.Rail, id}]
			withdrawn[statementKey{f.Rail, id}] = f.Withdrawn && (before || !seen)
		}
	}
	return withdrawn
}

// storedImport is a StatementImported in the log.
type storedImport struct {
	domain.StatementImported
	merchant  string
	revision  int64
	position  eventstore.Position
	earlier   int // imports of its ID
	withdrawn bool
}

// importsOf returns all imports of some statements, oldest first.
func (b Books) importsOf(ctx context.Context, statements map[statementKey]bool) ([]*storedImport, error) {
	return b.findImports(ctx, func(k statementKey) bool { return statements[k] })
}

func (b Books) findImports(ctx context.Context, wanted func(statementKey) bool) (all []*storedImport, err error) {
	counts, latest := map[[2]string]int{}, map[[2]string]*storedImport{} // by merchant and ID
	filter := eventstore.Filter{Types: eventtypes.Of(domain.StatementImported{}, domain.StatementWithdrawn{})}
	for rec, err := range b.Reader.Store.ReadAll(ctx, 0, filter, 0) {
		if err != nil {
			return nil, err
		}
		event, err := domain.Decode(rec.Type, rec.Version, rec.Data)
		if err != nil {
			return nil, err
		}
		merchant, _ := domain.MerchantOfStream(rec.Stream)
		switch e := event.(type) {
		case domain.StatementImported:
			key := [2]string{merchant, e.Statement}
			whole := e.Statement[:max(strings.LastIndex(e.Statement, "/"), 0)] // a long one is imported as ID/1, ID/2, …
			if wanted(statementKey{e.Rail, e.Statement}) || wanted(statementKey{e.Rail, whole}) {
				latest[key] = &storedImport{StatementImported: e, merchant: merchant, revision: rec.Revision, position: rec.Position, earlier: counts[key]}
				all = append(all, latest[key])
			}
			counts[key]++
		case domain.StatementWithdrawn:
			if in := latest[[2]string{merchant, e.Statement}]; in != nil {
				in.withdrawn = true
			}
		}
	}
	return all, nil
}

// resultsOf returns the events that an import's command recorded after it.
func (b Books) resultsOf(ctx context.Context, in *storedImport) (all []eventstore.Recorded, err error) {
	for rec, err := range b.Reader.Store.ReadStream(ctx, domain.MerchantStream(in.merchant), in.revision+1, eventstore.ReadOptions{}) {
		if err != nil {
			return nil, err
		}
		if domain.FirstOfCommand(rec.Meta) {
			break
		}
		rec.Data = slices.Clone(rec.Data)
		all = append(all, rec)
	}
	return all, nil
}

// entriesOfImport returns the wallet entries of an import's outcomes that no withdrawal has reconsidered.
func (b Books) entriesOfImport(ctx context.Context, in *storedImport, currency domain.Currency) (all []wallet.Entry, err error) {
	results, err := b.resultsOf(ctx, in)
	if err != nil || len(results) == 0 {
		return nil, err
	}
	filter := wallet.EntryFilter{
		Merchant: in.merchant, Currency: string(currency), Categories: []string{wallet.CategoryPaid}, After: in.position, AsOf: results[len(results)-1].Position,
	}
	if !in.withdrawn {
		filter.Categories = append(filter.Categories, wallet.CategoryReturned)
	}
	_, err = wallet.EachEntry(ctx, b.Reader.Views, filter, func(e wallet.Entry) error {
		all = append(all, e)
		return nil
	})
	return all, err
}
