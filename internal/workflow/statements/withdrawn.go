package statements

import (
	"context"
	"strings"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/projections/wallet"
)

// withdrawnOutcomes returns the payments and returns that were booked from files that are now withdrawn.
func (b Books) withdrawnOutcomes(ctx context.Context, files Originals, q BankQuery) (all []wallet.Entry, err error) {
	withdrawn, err := files.withdrawnStatements(ctx, q.decided)
	if err != nil || len(withdrawn) == 0 {
		return nil, err
	}
	if err := b.Reader.WaitForTail(ctx, wallet.Name); err != nil {
		return nil, err
	}
	for rec, err := range b.Reader.Store.ReadAll(ctx, 0, eventstore.Filter{Types: []string{domain.TypeName(domain.StatementImported{})}}, 0) {
		if err != nil {
			return nil, err
		}
		event, err := domain.Decode(rec.Type, rec.Version, rec.Data)
		if err != nil {
			return nil, err
		}
		s, _ := event.(domain.StatementImported)
		whole := s.Statement[:max(strings.LastIndex(s.Statement, "/"), 0)] // a long one is imported as ID/1, ID/2, …
		if s.Resolved > 0 && (withdrawn[s.Statement] || withdrawn[whole]) {
			entries, err := b.entriesOfImport(ctx, rec, q.Currency)
			if err != nil {
				return nil, err
			}
			all = append(all, entries...)
		}
	}
	return all, nil
}

// withdrawnStatements returns the IDs of the statements that only withdrawn files have.
func (o Originals) withdrawnStatements(ctx context.Context, decided Decisions) (map[string]bool, error) {
	if len(decided.withdrawn) == 0 {
		return nil, nil
	}
	stored, err := o.List(ctx, decided)
	withdrawn := map[string]bool{}
	for _, f := range stored {
		for _, id := range f.Statements {
			before, seen := withdrawn[id]
			withdrawn[id] = f.Withdrawn && (before || !seen)
		}
	}
	return withdrawn, err
}

// entriesOfImport returns the wallet entries of the outcomes that follow an import in its stream.
func (b Books) entriesOfImport(ctx context.Context, imported eventstore.Recorded, currency domain.Currency) (all []wallet.Entry, err error) {
	last := imported.Position
	for rec, err := range b.Reader.Store.ReadStream(ctx, imported.Stream, imported.Revision+1, eventstore.ReadOptions{}) {
		if err != nil {
			return nil, err
		}
		if domain.FirstOfCommand(rec.Meta) {
			break
		}
		last = rec.Position
	}
	filter := wallet.EntryFilter{Currency: string(currency), Categories: []string{wallet.CategoryPaid, wallet.CategoryReturned}, After: imported.Position, AsOf: last}
	filter.Merchant, _ = domain.MerchantOfStream(imported.Stream)
	_, err = wallet.EachEntry(ctx, b.Reader.Views, filter, func(e wallet.Entry) error {
		all = append(all, e)
		return nil
	})
	return all, err
}
