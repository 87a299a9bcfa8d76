package wallet

import (
	"context"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/projections"
)

// OpenBreak is a reconciliation break that has not been closed.
type OpenBreak struct {
	Merchant, ID string
	Kind, Payout string
	Currency     string
	Amount       int64 // the ledger's amount, or the rail's if the ledger has none
	OpenedAt     projections.Instant
	Position     int64
}

type breakKey struct{ merchant, id string }

var openBreaks = &projections.Schema{
	Name: "wallet_open_breaks",
	Columns: []projections.Column{
		{Name: "merchant", Type: projections.Text},
		{Name: "break_id", Type: projections.Text},
		{Name: "kind", Type: projections.Text},
		{Name: "payout_no", Type: projections.Text},
		{Name: "currency", Type: projections.Text},
		{Name: "amount", Type: projections.Amount},
		{Name: "opened_at", Type: projections.Moment, Nullable: true},
		{Name: "position", Type: projections.Integer},
	},
	Key: []string{"merchant", "break_id"},
}

func (b *OpenBreak) fields() []any {
	return []any{&b.Merchant, &b.ID, &b.Kind, &b.Payout, &b.Currency, &b.Amount, &b.OpenedAt, &b.Position}
}

func (w *writer) applyBreak(e *projections.Event) {
	switch b := e.Body.(type) {
	case domain.BreakOpened:
		money := b.Ours
		if money.Currency == "" {
			money = b.Theirs
		}
		*w.breaks.Ensure(breakKey{e.Merchant, b.Break}, OpenBreak{}) = OpenBreak{
			Merchant: e.Merchant, ID: b.Break, Kind: b.Kind, Payout: b.Payout, Currency: string(money.Currency), Amount: money.Minor,
			OpenedAt: projections.InstantOf(e.EffectiveAt), Position: int64(e.Position),
		}
	case domain.BreakClosed:
		w.breaks.Delete(breakKey{e.Merchant, b.Break})
	}
}

var breakList = projections.List[OpenBreak]{View: Name, Table: openBreaks, Fields: (*OpenBreak).fields, Sort: []string{"position"}, Descending: true}

// OpenBreaks lists the open breaks of all merchants, the newest first.
func OpenBreaks(ctx context.Context, db *projections.DB, o projections.PageOptions) (projections.Page[OpenBreak], error) {
	return breakList.Page(ctx, db, projections.Where{}, o)
}
