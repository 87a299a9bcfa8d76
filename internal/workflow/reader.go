package workflow

import (
	"context"
	"iter"
	"slices"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/eventlog/logindex"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/records"
	"github.com/amends-ledger/amends/projections/wallet"
)

// Reader reads the log and its views.
type Reader struct {
	Store  eventstore.Store
	Views  *projections.DB
	Runner *projections.Runner
}

// MaxWait limits the wait for a view. Views lag by a fraction of a second, so a longer lag has a
// cause that waiting does not fix.
const MaxWait = 5 * time.Second

// failoverWait replaces MaxWait on a remote store. There the views stand still while the store
// elects a leader, for up to 15 seconds, and while another node takes them over.
const failoverWait = 20 * time.Second

type (
	limitKey     struct{}
	unlimitedKey struct{}
)

// WithWaitLimit replaces MaxWait, for a caller in this process that has a time budget of its own.
func WithWaitLimit(ctx context.Context, limit time.Duration) context.Context {
	return context.WithValue(ctx, limitKey{}, limit)
}

// WaitLimit is how long a request waits for a view.
func (r Reader) WaitLimit(ctx context.Context) time.Duration {
	if limit, ok := ctx.Value(limitKey{}).(time.Duration); ok {
		return limit
	}
	if r.Store.Caps().Shared && !r.Runner.Rebuilding() {
		return failoverWait
	}
	return MaxWait
}

// WithUnlimitedWait lifts that limit, for an operator or a background job.
func WithUnlimitedWait(ctx context.Context) context.Context {
	return context.WithValue(ctx, unlimitedKey{}, true)
}

// WaitFor waits until views include a position.
func (r Reader) WaitFor(ctx context.Context, position eventstore.Position, views ...string) error {
	if ctx.Value(unlimitedKey{}) == nil {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, r.WaitLimit(ctx))
		defer cancel()
	}
	return r.Runner.WaitFor(ctx, position, views...)
}

// WaitForTail waits until views include all events so far.
func (r Reader) WaitForTail(ctx context.Context, views ...string) error {
	tail, err := r.Store.Tail(ctx)
	if err != nil || tail == 0 {
		return err
	}
	return r.WaitFor(ctx, tail, views...)
}

// PageSize is the number of rows that a workflow reads at once.
const PageSize = 500

// EachPayout visits the records that match a filter.
func (r Reader) EachPayout(ctx context.Context, f records.Filter, visit func(records.Record) error) error {
	return eachRow(func(o projections.PageOptions) (projections.Page[records.Record], error) {
		return records.Find(ctx, r.Views, f, o)
	}, visit)
}

// EachMerchant visits the merchants that the views have, in the order of their IDs.
func (r Reader) EachMerchant(ctx context.Context, visit func(merchant string) error) error {
	return eachRow(func(o projections.PageOptions) (projections.Page[wallet.Shop], error) {
		return wallet.Shops(ctx, r.Views, wallet.ShopFilter{}, o)
	}, func(shop wallet.Shop) error { return visit(shop.Merchant) })
}

// eachRow reads page by page, so that visit may use the views too.
func eachRow[R any](read func(projections.PageOptions) (projections.Page[R], error), visit func(R) error) error {
	for o := (projections.PageOptions{Limit: PageSize}); ; {
		page, err := read(o)
		for i := 0; err == nil && i < len(page.Rows); i++ {
			err = visit(page.Rows[i])
		}
		if o.Cursor = page.Next; err != nil || page.Next == "" {
			return err
		}
	}
}

// Merchants returns the one merchant, or for "" all that the log has now.
func (r Reader) Merchants(ctx context.Context, merchant string) (all []string, err error) {
	if merchant != "" {
		return []string{merchant}, nil
	}
	if err := r.WaitForTail(ctx, wallet.Name); err != nil {
		return nil, err
	}
	err = eachRow(func(o projections.PageOptions) (projections.Page[wallet.Balance], error) {
		return wallet.Balances(ctx, r.Views, "", o)
	}, func(b wallet.Balance) error { all = append(all, b.Merchant); return nil })
	return slices.Compact(all), err
}

// CountMerchants counts the merchants in the log, up to a limit. It needs no view.
func (r Reader) CountMerchants(ctx context.Context, limit int) (n int, err error) {
	for _, err := range r.Store.ReadAll(ctx, 0, eventstore.Filter{Types: []string{domain.TypeName(domain.MerchantRegistered{})}}, 0) {
		if err != nil {
			return 0, err
		}
		n++
		if n == limit { // a limit on the read would bypass the index, and scan the log for each request
			break
		}
	}
	return n, nil
}

// EventAt decodes the event with a revision in a merchant's stream. It is nil if there is none.
func (r Reader) EventAt(ctx context.Context, merchant string, revision int64) (domain.Event, error) {
	for rec, err := range r.Store.ReadStream(ctx, domain.MerchantStream(merchant), revision, eventstore.ReadOptions{Limit: 1}) {
		if err != nil {
			return nil, err
		}
		return domain.Decode(rec.Type, rec.Version, rec.Data)
	}
	return nil, nil
}

// EachStep visits the stored events of a payout.
func (r Reader) EachStep(ctx context.Context, story *records.Story, visit func(*records.Step, *eventstore.Recorded) error) error {
	for i, step := range story.Steps {
		for rec, err := range r.Store.ReadStream(ctx, domain.MerchantStream(story.Merchant), step.Revision, eventstore.ReadOptions{Limit: 1}) {
			if err == nil {
				err = visit(&story.Steps[i], &rec)
			}
			if err != nil {
				return err
			}
		}
	}
	return nil
}

// EachEvent visits a merchant's events of one type, in order. Unless the type is rare, it reads the whole stream.
func EachEvent[E domain.Event](ctx context.Context, store eventstore.Store, merchant string, visit func(e E, revision int64, effectiveAt time.Time)) error {
	return decodeEach(logindex.Read(ctx, store, domain.MerchantStream(merchant), 0, []string{domain.TypeName(*new(E))}), visit)
}

// EachEventBetween is EachEvent for the period [from, to), and reads only that part of the stream:
// effective times never decrease within it, unless they were corrected.
func EachEventBetween[E domain.Event](ctx context.Context, store eventstore.Store, merchant string, from, to time.Time, visit func(e E, revision int64, effectiveAt time.Time)) error {
	stream := domain.MerchantStream(merchant)
	corrected := false
	if err := EachEvent(ctx, store, merchant, func(domain.TimeCorrected, int64, time.Time) { corrected = true }); err != nil {
		return err
	}
	if corrected {
		return EachEvent(ctx, store, merchant, func(e E, revision int64, at time.Time) {
			if !at.Before(from) && at.Before(to) {
				visit(e, revision, at)
			}
		})
	}
	firstAt := func(t time.Time) (int64, error) {
		return logindex.Search(ctx, store, stream, func(e *eventstore.Recorded) (bool, error) {
			meta, _, err := domain.DecodeMeta(e.Meta)
			return !meta.EffectiveAt.Before(t), err
		})
	}
	end, err := firstAt(to) // first, so that an event that arrives between the searches is left out
	if err != nil {
		return err
	}
	start, err := firstAt(from)
	if err != nil || start >= end {
		return err
	}
	return decodeEach(store.ReadStream(ctx, stream, start, eventstore.ReadOptions{Limit: int(end - start)}), visit)
}

func decodeEach[E domain.Event](events iter.Seq2[eventstore.Recorded, error], visit func(E, int64, time.Time)) error {
	name := domain.TypeName(*new(E))
	for rec, err := range events {
		if err != nil {
			return err
		}
		if rec.Type != name {
			continue
		}
		meta, _, err := domain.DecodeMeta(rec.Meta)
		if err != nil {
			return err
		}
		e, err := domain.Decode(rec.Type, rec.Version, rec.Data)
		if err != nil {
			return err
		}
		visit(e.(E), rec.Revision, meta.EffectiveAt)
	}
	return nil
}

// Orders is where the facts of orders come from.
type Orders interface {
	Order(ctx context.Context, merchant, orderNo string) (*domain.OrderFacts, error)
}
