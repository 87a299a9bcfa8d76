package api

import (
	"errors"
	"fmt"
	"net/http"
	"slices"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/eventlog/follow"
	"github.com/amends-ledger/amends/rails"
)

// channel brings one piece of evidence to a payout.
type channel struct {
	name       string
	needsOrder bool // only a submitted payout gets it
	deliver    func(b *fixture, p *fixturePayout) (refused bool)
}

// report is what a provider says, changed from the order in at most one respect.
type report struct {
	state    rails.State // zero: no response
	railID   string
	returned bool
	waiting  bool
	money    func(*domain.Money)
	record   func(*rails.Record)
}

func (r report) script(b *fixture, p *fixturePayout) rails.Result {
	result := rails.Result{State: r.state, RailID: r.railID, Money: p.money, Record: fixtureRecord, Confirming: r.waiting, Returned: r.returned}
	if r.money != nil {
		r.money(&result.Money)
	}
	if r.record != nil {
		r.record(&result.Record)
	}
	*b.provider = scriptedProvider{result: result}
	if r.state == 0 {
		b.provider.err = errors.New("timeout")
	}
	return result
}

func (r report) dispatched() (all []channel) {
	for name, fresh := range map[string]bool{"response": true, "query": false} {
		all = append(all, channel{name, true, func(b *fixture, p *fixturePayout) bool {
			r.script(b, p)
			if _, err := b.dispatcher.Handle(b.t.Context(), follow.Work{Key: p.no, Event: p.submitted, Fresh: fresh}); err != nil {
				b.t.Fatal(err)
			}
			return false
		}})
	}
	return all
}

// signed is a provider's own message. Where it only says that there is news, the provider is queried.
func (r report) signed(news bool) channel {
	return channel{fmt.Sprint("signed callback, news only: ", news), false, func(b *fixture, p *fixturePayout) bool {
		is := r.script(b, p)
		b.provider.notice = rails.Notice{Reference: p.no, State: is.State, Returned: r.returned, RailID: is.RailID, Money: is.Money, Record: is.Record}
		if news {
			b.provider.notice = rails.Notice{Reference: p.no, State: rails.Pending}
		}
		b.want(b.send("", "POST", "/v1/rails/bank/callbacks", "signed"), http.StatusNoContent, nil)
		return false
	}}
}

func (r report) withToken() channel {
	return channel{"callback with a token", false, func(b *fixture, p *fixturePayout) bool {
		is := r.script(b, p)
		body := types.RailCallback{
			Reference: p.no, Outcome: is.State.String(), RailID: is.RailID, Money: route.Money(is.Money.Minor, string(is.Money.Currency)),
			Payee: "bank:" + is.Record.Account + ", " + is.Record.Name,
		}
		if r.returned {
			body.Outcome = domain.LineReturned
		}
		if got := b.send("processor::bank", "POST", "/v1/rails/bank/callbacks", body, "Idempotency-Key", b.key()); !slices.Contains([]int{200, 404, 422}, got.StatusCode) {
			b.t.Fatalf("callback: %d %s", got.StatusCode, got.body)
		}
		return false
	}}
}

func (r report) everywhere() []channel {
	return append(r.dispatched(), r.signed(false), r.signed(true), r.withToken())
}

// differing is a record with a change, in each state that a provider can report.
func differing(money func(*domain.Money), record func(*rails.Record), token bool) (all []channel) {
	for _, state := range []rails.State{rails.Paid, rails.Failed, rails.Pending} {
		r := report{state: state, railID: "R1", waiting: true, money: money, record: record}
		if all = append(all, r.dispatched()...); state != rails.Pending {
			all = append(all, r.signed(false), r.signed(true))
		}
		if token && state == rails.Paid {
			all = append(all, r.withToken())
		}
	}
	return all
}

// statementWith has lines such as "paid R1". A third word makes the amount differ.
func statementWith(lines ...string) channel {
	return channel{"statement", false, func(b *fixture, p *fixturePayout) bool {
		var now time.Time
		b.view(func(m *domain.Merchant) { now = m.At })
		body := types.StatementImport{Statement: b.key(), Rail: "bank", From: now.Add(-time.Hour), To: now.Add(time.Hour), Lines: []types.StatementLine{}, Expected: &[]string{p.no}}
		if len(lines) == 0 {
			body.To = now.AddDate(0, 0, 8)
		}
		for _, text := range lines {
			l, off := types.StatementLine{Reference: p.no}, int64(0)
			_, _ = fmt.Sscan(text, &l.Outcome, &l.RailID, &off)
			l.Money = route.Money(p.money.Minor+off, "CNY")
			body.Lines = append(body.Lines, l)
		}
		b.want(b.send(asPlatform, "POST", "/v1/merchants/m1/statements", body, "Idempotency-Key", b.key()), http.StatusCreated, nil)
		return false
	}}
}

// cancellable is a pending transfer that the provider cancels when asked to.
const cancellable rails.State = 99

func manual(outcome string, provider ...rails.State) (all []channel) {
	for _, state := range provider {
		all = append(all, channel{fmt.Sprintf("a person, provider state %d", state), false, func(b *fixture, p *fixturePayout) bool {
			report{state: state}.script(b, p)
			if state == cancellable {
				b.provider.result.State, b.provider.cancels = rails.Pending, true
			}
			got := b.send(asPlatform, "POST", "/v1/merchants/m1/payouts/"+p.no+":resolve", types.Outcome{Outcome: outcome, Evidence: "a letter"}, "Idempotency-Key", b.key())
			if got.StatusCode != http.StatusOK && got.StatusCode != http.StatusUnprocessableEntity {
				b.t.Fatalf("resolve: %d %s", got.StatusCode, got.body)
			}
			return got.StatusCode != http.StatusOK
		}})
	}
	return all
}

var returned = report{state: rails.Paid, railID: "R1", returned: true}

var channelsOf = map[string][]channel{
	"Provider: paid":                      report{state: rails.Paid, railID: "R1"}.everywhere(),
	"Provider: failed":                    report{state: rails.Failed}.everywhere(),
	"Provider: returned":                  append(returned.dispatched(), returned.withToken()),
	"Provider: paid, then returned":       {returned.signed(false), returned.signed(true)},
	"Provider: paid under another number": report{state: rails.Paid, railID: "R3"}.everywhere(),
	"Provider: in progress":               append(report{state: rails.Pending}.dispatched(), report{state: rails.Pending}.signed(true)),
	"Provider: waiting for the customer":  report{state: rails.Pending, waiting: true}.dispatched(),
	"Provider: no response":               report{}.dispatched(),
	"Provider: another amount":            differing(func(m *domain.Money) { m.Minor++ }, nil, true),
	"Provider: another currency":          differing(func(m *domain.Money) { m.Currency = "USD" }, nil, true),
	"Provider: another payer, account, name or note": slices.Concat(
		differing(nil, func(r *rails.Record) { r.Payer = "other" }, false),
		differing(nil, func(r *rails.Record) { r.Account = "6222021111222239876" }, true),
		differing(nil, func(r *rails.Record) { r.Name = "Fu Friend" }, true),
		differing(nil, func(r *rails.Record) { r.Note = "salary" }, false),
	),

	"Statement: money out":            {statementWith("paid R1")},
	"Statement: money back":           {statementWith("returned B1"), statementWith("returned")},
	"Statement: out and back":         {statementWith("paid R1", "returned B1"), statementWith("returned B1", "paid R1")},
	"Statement: out twice":            {statementWith("paid R1", "paid R2")},
	"Statement: out twice, back once": {statementWith("paid R1", "paid R2", "returned B1"), statementWith("returned", "paid R1", "paid R2")},
	"Statement: failed":               {statementWith("failed")},
	"Statement: another amount":       {statementWith("paid R1 1"), statementWith("returned B1 -1"), statementWith("failed R1 1")},
	"Statement: no line for a week":   {statementWith()},

	"Manual paid; provider: paid":                           manual("paid", rails.Paid),
	"Manual paid; provider: not found":                      manual("paid", rails.NotFound),
	"Manual paid; provider: failed":                         manual("paid", rails.Failed),
	"Manual paid; provider: in progress":                    manual("paid", rails.Pending, cancellable),
	"Manual paid; provider: no response":                    manual("paid", 0),
	"Manual failed; provider: cancels, failed or not found": manual("failed", cancellable, rails.Failed, rails.NotFound),
	"Manual failed; provider: paid":                         manual("failed", rails.Paid),
	"Manual failed; provider: cannot cancel":                manual("failed", rails.Pending),
	"Manual failed; provider: no response":                  manual("failed", 0),
	"Manual returned; provider: paid or failed":             manual("returned", rails.Paid, rails.Failed),
	"Manual returned; provider: not found":                  manual("returned", rails.NotFound),
	"Manual returned; provider: in progress":                manual("returned", rails.Pending, cancellable),
	"Manual returned; provider: no response":                manual("returned", 0),
	"Manual paid":                                           manual("paid", 0),
	"Manual failed":                                         manual("failed", 0),
	"Manual returned":                                       manual("returned", 0),
}
