package purchase_test

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/dev/test/testpolicy"
	"github.com/amends-ledger/amends/internal/orders"
	"github.com/amends-ledger/amends/internal/orders/purchase"
	"github.com/amends-ledger/amends/internal/orders/shop"
	"github.com/amends-ledger/amends/internal/privacy"
	"github.com/amends-ledger/amends/internal/privacy/vault"
	"github.com/amends-ledger/amends/internal/workflow"
)

// seller calls a Registry directly, for one merchant of a world.
type seller struct {
	*purchase.Registry
	w        *world
	merchant string
	log      strings.Builder

	mu    sync.Mutex
	asked []string // of its source
}

var today = yesterday.Add(24 * time.Hour)

func (w *world) seller(merchant string) *seller {
	o, s := &w.options, &seller{w: w, merchant: merchant}
	views := workflow.Reader{Store: o.Store, Views: o.Views, Runner: o.Runner}
	s.Registry = &purchase.Registry{
		Finder: purchase.Finder{Orders: w.file(), Ledger: o.Ledger}, Reader: views, Vault: o.Vault,
		Privacy: privacy.New(privacy.Options{Reader: views, Ledger: o.Ledger, Vault: o.Vault, Orders: w.file(), Clock: clock.NewManual(today), Log: o.Log}),
		Clock:   clock.NewManual(today), Log: slog.New(slog.NewTextHandler(&s.log, nil)),
		SourceOf: func(string) (purchase.Source, error) { return purchase.Source{}, nil },
	}
	return s
}

// newSeller is not registered, and has only these orders. It lets the cases of a table share a world.
func (w *world) newSeller(stored ...types.OrderPut) *seller {
	w.t.Helper()
	w.sellers++
	s := w.seller(fmt.Sprint("seller", w.sellers))
	s.store(stored...)
	return s
}

// feed is the platform's program.
func (s *seller) feed() purchase.Caller {
	return purchase.Caller{Merchant: s.merchant, Actor: domain.Actor{Role: domain.RolePlatform, ID: "market"}, IsProgram: true}
}

var boss = domain.Actor{Role: domain.RoleOwner, ID: "boss"}

func (s *seller) store(all ...types.OrderPut) purchase.Stored {
	s.w.t.Helper()
	done, err := s.PutAll(s.w.ctx, s.feed(), all)
	s.w.check(err)
	return done
}

// openSeller returns m1 of a new world, after the platform and then the owner have stored some orders one by one.
func openSeller(t *testing.T, stored, uploaded puts) *seller {
	w := open(t)
	w.must(w.platform.SetOrderUploads(w.ctx, true))
	s := w.seller("m1")
	for _, o := range stored {
		s.store(o)
	}
	for _, o := range uploaded {
		w.must(w.owner.PutOrders(w.ctx, puts{o}))
	}
	return s
}

func (s *seller) stored(no string) *domain.OrderFacts {
	s.w.t.Helper()
	facts, err := s.Orders.Order(s.w.ctx, s.merchant, no)
	s.w.check(err)
	return facts
}

func (s *seller) reveal(pseudonym string) string {
	s.w.t.Helper()
	if pseudonym == "" {
		return ""
	}
	value, err := s.Privacy.Value(s.w.ctx, s.merchant, pseudonym)
	s.w.check(err)
	return value
}

func (s *seller) pseudonym(customer string) string {
	s.w.t.Helper()
	issued, err := s.Vault.At(s.merchant).Issue(s.w.ctx, vault.Customer, "", customer)
	s.w.check(err)
	return issued[0].Subject.Pseudonym
}

func (s *seller) eraseCustomerOf(no string) {
	s.w.t.Helper()
	s.w.check(s.Vault.At(s.merchant).Erase(s.w.ctx, today, s.stored(no).Customer))
}

func (w *world) file() *orders.File { return w.options.Orders }

// responses are a source's order or error for each number.
type responses map[string]any

const (
	sourceHost = "shop.example"
	maxAge     = time.Hour
)

var (
	errOutage  = &shop.Error{Cause: "status 503", Temporary: true}
	errGarbled = &shop.Error{Cause: "no JSON"}
)

func (s *seller) connect(source responses) {
	s.asked = nil
	respond := func(_ context.Context, _, no string) (*types.OrderPut, error) {
		s.mu.Lock()
		defer s.mu.Unlock()
		s.asked = append(s.asked, no)
		if o, ok := source[no].(types.OrderPut); ok {
			return &o, nil
		}
		err, _ := source[no].(error)
		return nil, err
	}
	s.SourceOf = func(string) (purchase.Source, error) {
		return purchase.Source{Order: respond, MaxAge: maxAge, Host: sourceHost}, nil
	}
}

func (s *seller) calls() string { return strings.Join(s.asked, " ") }

func (s *seller) lookUp(text string) string { return outcome(s.LookUp(s.w.ctx, s.merchant, text)) }

// outcome is an order's number with its parts, such as "A+B", the kind of an error, or "" for neither.
func outcome(facts *domain.OrderFacts, err error) string {
	if err != nil || facts == nil {
		return kindOf(err)
	}
	return strings.Join(append([]string{facts.ID}, domain.Each(facts.Parts)...), "+")
}

// kindOf names an error without its wording. That of a validation error is its field.
func kindOf(err error) string {
	if e, ok := errors.AsType[*purchase.SourceError](err); ok {
		return [...]string{purchase.SourceUnavailable: "unavailable", purchase.SourceInvalid: "invalid", purchase.SourceLacksOrder: "missing"}[e.Kind]
	}
	if e, ok := errors.AsType[*domain.Invalid](err); ok {
		return e.Field
	}
	switch {
	case err == nil:
		return ""
	case errors.As(err, new(*purchase.Ambiguous)):
		return "ambiguous"
	case errors.As(err, new(*purchase.Conflict)):
		return conflict
	}
	return err.Error()
}

func expect[T comparable](t *testing.T, what string, got, want T) {
	t.Helper()
	if got != want {
		t.Errorf("%s: got %#v, want %#v", what, got, want)
	}
}

// publish replaces the policy of m1.
func (w *world) publish(p domain.Policy) {
	w.t.Helper()
	p.AgreementVersion = "1"
	w.must(w.As(apitest.Platform).PublishPolicy(w.ctx, "standard", testpolicy.JSON(p)))
}

// hold requests a payout, which then waits for its code.
func (w *world) hold(no string, amount int) {
	w.t.Helper()
	w.must(w.owner.RequestPayout(w.ctx, types.PayoutRequest{OrderNo: no, Money: yuan(amount), Reason: "quality"}))
}

type (
	puts   = []types.OrderPut
	change = func(*types.OrderFacts)
)

const account, otherAccount = "alipay:13812340001, Li Lei", "alipay:13912349999, Li Lei"

// order is a sale to buyer-a.
func order(no string, changes ...change) types.OrderPut {
	return types.OrderPut{OrderNo: no, OrderFacts: sale("a", changes...)}
}

func merging(o types.OrderPut, how types.OrderMerge) types.OrderPut {
	o.Merge = &how
	return o
}

func soldTo(customer string) change { return func(o *types.OrderFacts) { o.Customer = customer } }

func paidTo(payee string) change { return func(o *types.OrderFacts) { o.Payee = payee } }

func costing(n int) change { return func(o *types.OrderFacts) { o.Total = yuan(n) } }

func shippedAs(parcels ...string) change {
	return func(o *types.OrderFacts) { o.TrackingNumbers = &parcels }
}

func inDollars(o *types.OrderFacts) {
	o.Total.Currency = "USD"
	if o.Refunded != nil {
		o.Refunded.Currency = "USD"
	}
}
