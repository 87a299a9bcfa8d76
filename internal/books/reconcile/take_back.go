package reconcile

import (
	"context"
	"maps"
	"slices"
	"strconv"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/workflow"
	"github.com/amends-ledger/amends/ledger"
	"github.com/amends-ledger/amends/projections/wallet"
)

// takeBack reverses what the files or the decisions that d names have booked.
func (b Books) takeBack(ctx context.Context, files Originals, q BankQuery, r ledger.Request, d domain.DecideReconciliation) error {
	decided, err := b.Decisions(ctx)
	if err != nil {
		return err
	}
	if d.Action == domain.ReconcileUndo {
		return b.undo(ctx, r, decided, d.Items)
	}
	stored, err := files.List(ctx, decided)
	if err != nil {
		return err
	}
	named := map[statementKey]bool{}
	for _, id := range d.Items {
		i := slices.IndexFunc(stored, func(f types.StatementFile) bool { return f.ID == id })
		if i < 0 {
			return &workflow.NotFound{Message: "statement file " + id + " not found"}
		}
		stored[i].Withdrawn = true
		for _, statement := range stored[i].Statements {
			named[statementKey{stored[i].Rail, statement}] = true
		}
	}
	q.decided = decided
	if err := b.undoOrphans(ctx, files, q, r, d.Items); err != nil {
		return err
	}
	withdrawn := withdrawnStatements(stored)
	maps.DeleteFunc(withdrawn, func(k statementKey, _ bool) bool { return !named[k] })
	imports, err := b.importsOf(ctx, withdrawn)
	if err != nil {
		return err
	}
	for _, in := range slices.Backward(imports) {
		if err := b.withdraw(ctx, r, in, d.Why); err != nil {
			return err
		}
	}
	return nil
}

// withdraw issues the withdrawal of one import, with every payout that its events name.
func (b Books) withdraw(ctx context.Context, r ledger.Request, in *storedImport, why string) error {
	if in.withdrawn {
		return nil
	}
	payouts, err := b.payoutsOf(ctx, in)
	if err != nil {
		return err
	}
	r.Merchant, r.Key = in.merchant, withdrawalKey(in.Statement, in.earlier)
	r.Command = domain.WithdrawStatement{Statement: in.Statement, Payouts: payouts, Why: why}
	_, err = workflow.Do(ctx, b.Ledger, r)
	return err
}

func (b Books) payoutsOf(ctx context.Context, in *storedImport) ([]string, error) {
	results, err := b.resultsOf(ctx, in)
	if err != nil {
		return nil, err
	}
	payouts := slices.Clone(in.Payouts)
	for _, e := range in.Entries {
		payouts = append(payouts, e.Payout)
	}
	for _, l := range in.Repeats {
		payouts = append(payouts, l.Payout)
	}
	for _, rec := range results {
		no, _ := domain.PayoutOf(rec.Data) // the break of an unknown reference names none
		payouts = append(payouts, no)
	}
	slices.Sort(payouts)
	return slices.DeleteFunc(slices.Compact(payouts), func(no string) bool { return no == "" }), nil
}

// withdrawalKey is the idempotency key that withdraws a statement after so many earlier withdrawals.
func withdrawalKey(statement string, earlier int) string {
	return "withdraw:" + newID(statement) + ":" + strconv.Itoa(earlier)
}

// importKey gives an import a new key after each withdrawal of its statement. Otherwise the same
// file would get the stored answer, and book nothing.
func (b Books) importKey(ctx context.Context, r ledger.Request, statement string) (string, error) {
	key := r.Key
	for n := 0; ; n++ {
		withdrawal, err := b.Ledger.Lookup(ctx, domain.MerchantStream(r.Merchant), withdrawalKey(statement, n))
		if err != nil || !withdrawal.Repeated {
			return key, err
		}
		key = "import:" + newID(r.Key, n)
	}
}

// undo reverses the entries and the returns that decisions booked. An entry that a person only paired stays.
func (b Books) undo(ctx context.Context, r ledger.Request, decided Decisions, ids []string) error {
	bookedBy := map[string][]string{} // item → the decisions that have it
	for _, id := range ids {
		if !slices.ContainsFunc(decided.inForce, func(d decision) bool { return d.ID == id }) {
			return &workflow.NotFound{Message: "decision " + id + " not found"}
		}
	}
	for _, d := range decided.inForce {
		if d.Booked && slices.Contains(ids, d.ID) {
			entry := d.items[len(d.items)-1]
			bookedBy[entry] = append(bookedBy[entry], d.ID)
		}
	}
	if err := b.withdrawLines(ctx, r, ids); err != nil {
		return err
	}
	entries, err := b.adjustments(ctx, bookedBy)
	if err != nil {
		return err
	}
	for _, e := range slices.Backward(entries) { // a refund before its fee
		r.Merchant, r.Key = e.Merchant, workflow.KeyOrNew("")
		r.Command = domain.ReverseAdjustment{Category: e.Category, Money: domain.Money{Minor: e.Amount, Currency: domain.Currency(e.Currency)}, Reference: e.Reference}
		if _, err := workflow.Do(ctx, b.Ledger, r); err != nil {
			return err
		}
	}
	return nil
}

// adjustments returns the entries that are those items, and that the request of such a decision booked.
func (b Books) adjustments(ctx context.Context, bookedBy map[string][]string) (booked []wallet.Entry, err error) {
	if err := b.Reader.WaitForTail(ctx, wallet.Name); err != nil {
		return nil, err
	}
	_, err = wallet.EachEntry(ctx, b.Reader.Views, wallet.EntryFilter{Categories: domain.AdjustmentCategories}, func(e wallet.Entry) error {
		it := entryItem(e)
		decisions := bookedBy[BankQuery{Currency: domain.Currency(e.Currency)}.itemID(it.id, it.minor, 0)]
		if decisions == nil {
			return nil
		}
		key, err := b.keyOf(ctx, e)
		if slices.Contains(decisions, decisionID(e.Merchant+key)) {
			booked = append(booked, e)
		}
		return err
	})
	return booked, err
}

// keyOf returns the idempotency key of the request that booked an entry.
func (b Books) keyOf(ctx context.Context, e wallet.Entry) (string, error) {
	for rec, err := range b.Reader.Store.ReadStream(ctx, domain.MerchantStream(e.Merchant), e.Revision, eventstore.ReadOptions{Limit: 1}) {
		if err != nil {
			return "", err
		}
		meta, _, err := domain.DecodeMeta(rec.Meta)
		return meta.Key, err
	}
	return "", nil
}
