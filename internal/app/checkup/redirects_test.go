package checkup

import (
	"context"
	"fmt"
	"iter"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/workflow/recommended"
)

// step is an event and its author. Steps are a second apart.
type step struct {
	stream string
	by     domain.Actor
	event  domain.Event
}

var (
	program = domain.Actor{Role: domain.RolePlatform, ID: "shop"}
	source  = domain.Actor{Role: domain.RolePlatform, ID: "order-source"}
	owner   = domain.Actor{Role: domain.RoleOwner, ID: "boss"}
	stream  = domain.MerchantStream("m1")
)

func level(n int) step {
	return step{domain.PlatformStream, program, domain.NewerReleaseRequired{Level: n}}
}

func change(by domain.Actor, orders ...string) step {
	return step{stream, by, domain.OrdersChanged{Replaced: len(orders), AccountsReplaced: domain.OrderList{Count: len(orders), Orders: orders}}}
}

func terms(order string, parts ...string) domain.PayoutTerms {
	money := domain.Money{Minor: 100, Currency: "CNY"}
	return domain.PayoutTerms{Money: money, OrderNo: order, Order: &domain.OrderFacts{ID: order, Total: money, Parts: domain.Several(parts)}}
}

func request(by domain.Actor, payout, order string, parts ...string) step {
	return step{stream, by, domain.PayoutRequested{Payout: payout, PayoutTerms: terms(order, parts...)}}
}

// fixedLog counts the events that ReadAll passes.
type fixedLog struct {
	eventstore.Store
	events  []eventstore.Recorded
	scanned int
}

func logOf(t *testing.T, steps ...step) *fixedLog {
	t.Helper()
	log := &fixedLog{}
	for i, s := range steps {
		at := time.Date(2027, 1, 3, 0, 0, i, 0, time.UTC)
		stored, err := domain.Encode(s.event, domain.Meta{Actor: s.by, Person: "token:" + s.by.ID, EffectiveAt: at}, 0, 1)
		if err != nil {
			t.Fatal(err)
		}
		event := eventstore.Event{Type: stored.Type, Version: stored.Version, RecordedAt: at, Data: stored.Data, Meta: stored.Meta}
		log.events = append(log.events, eventstore.Recorded{Event: event, Stream: s.stream, Position: eventstore.Position(i + 1)})
	}
	return log
}

func (l *fixedLog) ReadStream(_ context.Context, stream string, _ int64, _ eventstore.ReadOptions) iter.Seq2[eventstore.Recorded, error] {
	return func(yield func(eventstore.Recorded, error) bool) {
		for _, e := range l.events {
			if e.Stream == stream && !yield(e, nil) {
				return
			}
		}
	}
}

func (l *fixedLog) ReadAll(ctx context.Context, after eventstore.Position, f eventstore.Filter, _ int) iter.Seq2[eventstore.Recorded, error] {
	return func(yield func(eventstore.Recorded, error) bool) {
		for _, e := range l.events[after:] {
			l.scanned++
			if slices.Contains(f.Types, e.Type) && !yield(e, ctx.Err()) {
				return
			}
		}
	}
}

func TestFindRedirects(t *testing.T) {
	t.Parallel()
	a, own, other := change(program, "A"), request(program, "P1", "A"), request(owner, "P9", "Z")
	refused := step{stream, program, domain.PayoutRefused{PayoutTerms: terms("A")}}
	ofAnotherShop := step{domain.MerchantStream("m2"), owner, a.event}
	commands, err := new(recommended.Choices).Decide(t.Context(), logOf(t), nil, []string{recommended.RedirectedOrders}, "cli")
	if err != nil {
		t.Fatal(err)
	}
	declined := step{domain.AccessStream, program, domain.AccessChanged(commands[0].(domain.RecordAccess))}
	for name, c := range map[string]struct {
		steps   []step
		want    string // probable orders, possible orders and payouts
		scanned int
	}{
		"accepted request":   {[]step{level(8), a, own, level(9)}, "[A] [] []", 3},
		"refused request":    {[]step{level(8), a, refused}, "[A] [] []", 2},
		"no request":         {[]step{level(8), a, other}, "[] [A] []", 2},
		"late request":       {[]step{level(8), a, other, other, own}, "[] [A] [P1]", 4},
		"another's request":  {[]step{level(8), a, request(owner, "P2", "M", "A")}, "[] [A] [P2]", 2},
		"never ran 0.10.0":   {[]step{level(7), a, own, level(9), a, own}, "", 0},
		"before and after":   {[]step{level(7), a, level(8), level(9), a, own}, "", 1},
		"no request's work":  {[]step{level(8), change(program, "A", "B"), change(owner, "A"), change(source, "A"), own}, "", 4},
		"resent":             {[]step{level(8), a, own, level(9), a, other}, "[] [] []", 4},
		"paid, then resent":  {[]step{level(8), a, refused, own, change(program, "A", "B"), request(owner, "P2", "A")}, "[] [] [P1]", 5},
		"another shop's fix": {[]step{level(8), a, ofAnotherShop}, "[] [A] []", 2},
		"declined":           {[]step{level(8), a, own, level(9), declined}, "", 0},
	} {
		log, got := logOf(t, c.steps...), ""
		found, err := findRedirects(t.Context(), log)
		if s := found["m1"]; s != nil {
			probable, possible := s.numbers()
			got = fmt.Sprint(probable, possible, s.payouts)
		}
		if err != nil || got != c.want || log.scanned != c.scanned {
			t.Errorf("%s: found %q in %d events, want %q in %d: %v", name, got, log.scanned, c.want, c.scanned, err)
		}
	}
}

func TestRedirectsAreOnlyWarnings(t *testing.T) {
	t.Parallel()
	steps := []step{level(8)}
	for i := range maxNamed + 1 {
		steps = append(steps, change(program, fmt.Sprint("no-", i)))
	}
	interrupted, cancel := context.WithCancel(t.Context())
	cancel()
	for ctx, named := range map[context.Context]int{t.Context(): maxNamed, interrupted: 0} {
		lines := Language("en").redirectedOrders(ctx, logOf(t, steps...))
		if len(lines) != 1 || !lines[0].OK || !lines[0].Warning || lines[0].Try == "" || strings.Count(lines[0].What, "no-") != named {
			t.Errorf("want one warning that names %d orders: %+v", named, lines)
		}
	}
}
