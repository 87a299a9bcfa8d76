package raildispatch_test

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"net/http"
	"regexp"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/dev/test/ledgertest"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/dev/test/torture"
	"github.com/amends-ledger/amends/ledger"
	"github.com/amends-ledger/amends/rails/railtest"
)

// fate is what one order meets.
type fate int

const (
	accepted     fate = iota
	lacksFunds        // refused, and may be sent again
	wrongScene        // refused for good
	keptUnfunded      // refused like lacksFunds, but the provider keeps the transfer and pays it later
	requestLost       // it never arrives
	responseLost      // it is accepted
	arrivesLate       // it is accepted at the next restart, long after its sender gave up
)

// faults are drawn with equal chance.
var faults = []fate{lacksFunds, lacksFunds, lacksFunds, lacksFunds, keptUnfunded, keptUnfunded, wrongScene, requestLost, responseLost, arrivesLate}

var seededRefusals = map[string]map[fate]refusal{
	"Alipay": {lacksFunds: {code: "PAYER_BALANCE_NOT_ENOUGH"}, wrongScene: {code: "TRANSFER_SCENE_NAME_BLANK"}},
	"WeChat": {lacksFunds: {403, "NOT_ENOUGH", "资金不足"}, wrongScene: {400, "INVALID_REQUEST", "你尚未获取该转账场景"}},
}

// weather is the network between the adapter and the fake, and the fate of each payout's orders.
type weather struct {
	network http.RoundTripper
	mu      sync.Mutex
	fates   map[string][]fate // by payout; orders after these are accepted
	current map[string]fate   // of the order that is on its way
	lost    map[string]bool   // the payout had a request whose answer did not reach the log
	blind   map[string]int    // how many of the payout's next queries fail
	late    []*http.Request
}

var (
	errLost     = errors.New("lost")
	orderNumber = regexp.MustCompile(`out[_-]bi(?:z|ll)[_-]no(?:":"|%22%3A%22|/)(\w+)`)
)

// RoundTrip implements http.RoundTripper.
func (s *weather) RoundTrip(r *http.Request) (*http.Response, error) {
	var body []byte
	if r.Body != nil {
		body, _ = io.ReadAll(r.Body) // it is in memory
	}
	again := func() *http.Request {
		clone := r.Clone(context.WithoutCancel(r.Context()))
		clone.Body = io.NopCloser(bytes.NewReader(body))
		return clone
	}
	number := orderNumber.FindStringSubmatch(r.URL.Path + string(body))
	if number == nil {
		return s.network.RoundTrip(again())
	}
	no := number[1]
	if r.Method == http.MethodGet || bytes.Contains(body, []byte("common.query")) {
		if s.failsQuery(no) {
			return nil, errLost
		}
		return s.network.RoundTrip(again())
	}
	next := s.draw(no, again())
	if next == keptUnfunded { // the fake accepts the order, and its sender sees the refusal of a copy
		response, err := s.network.RoundTrip(again())
		if err != nil {
			return nil, err
		}
		response.Body.Close()
		s.refuse(no, lacksFunds)
	}
	if next == requestLost || next == arrivesLate {
		return nil, errLost
	}
	response, err := s.network.RoundTrip(again())
	if err == nil && next == responseLost {
		return nil, errors.Join(errLost, response.Body.Close())
	}
	return response, err
}

func (s *weather) draw(no string, r *http.Request) (next fate) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if fates := s.fates[no]; len(fates) > 0 {
		next, s.fates[no] = fates[0], fates[1:]
	}
	s.current[no], s.lost[no] = next, s.lost[no] || next >= requestLost
	if next == arrivesLate {
		s.late = append(s.late, r)
	}
	return next
}

func (s *weather) refuse(no string, as fate) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.current[no] = as
}

func (s *weather) failsQuery(no string) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.blind[no] == 0 {
		return false
	}
	s.blind[no]--
	s.lost[no] = true
	return true
}

// deliverLate lets the late orders arrive, while no dispatcher runs.
func (s *weather) deliverLate(t *testing.T) {
	s.mu.Lock()
	late := s.late
	s.late, s.current = nil, map[string]fate{}
	s.mu.Unlock()
	for _, r := range late {
		response, err := s.network.RoundTrip(r)
		if err != nil {
			t.Fatal(err)
		}
		response.Body.Close()
	}
}

// process is a dispatcher's way to the ledger. It crashes after a number of commands: the last one is
// stored or not, and its receipt is lost.
type process struct {
	*ledger.Ledger
	left       atomic.Int64
	storesLast bool
}

func (p *process) Do(ctx context.Context, r ledger.Request) (receipt ledger.Receipt, err error) {
	left := p.left.Add(-1)
	if left > 0 || left == 0 && p.storesLast {
		receipt, err = p.Ledger.Do(ctx, r)
	}
	if left <= 0 {
		return ledger.Receipt{}, errLost
	}
	return receipt, err
}

// seeded is one run on one provider.
type seeded struct {
	*world
	*weather
	t        *testing.T
	r        *rand.Rand
	provider fakeProvider
	client   *http.Client
	payouts  []string
	byHand   int // commands so far
}

func TestSeededRefusalsLossesAndRestarts(t *testing.T) {
	seeds := uint64(torture.Of(5, 20))
	if testing.Short() {
		seeds = 2
	}
	for name, start := range fakeProviders {
		for seed := range seeds {
			t.Run(fmt.Sprint(name, "/", seed), func(t *testing.T) {
				s := &seeded{world: newWorld(t), t: t, r: rand.New(rand.NewPCG(seed, 0))}
				s.weather = &weather{fates: map[string][]fate{}, current: map[string]fate{}, lost: map[string]bool{}, blind: map[string]int{}}
				s.provider = start(t, func(no string) refusal {
					s.mu.Lock()
					defer s.mu.Unlock()
					return seededRefusals[name][s.current[no]]
				})
				if s.provider.delay != nil && seed%2 == 0 {
					s.provider.delay()
				}
				s.network, s.client = railtest.Client(t, s.provider.url).Transport, &http.Client{Transport: s.weather}
				s.merchant("m1")
				for range 6 {
					s.live(s.r.IntN(3) > 0, s.r.IntN(2) == 0)
				}
				s.finish()
			})
		}
	}
}

// live requests payouts, and runs a dispatcher until it crashes, or is stopped with work left.
func (s *seeded) live(rightKey, crashes bool) {
	for range 3 {
		no := s.requestNow(fmt.Sprint(len(s.payouts)))
		s.payouts = append(s.payouts, no)
		for range s.r.IntN(5) {
			s.fates[no] = append(s.fates[no], faults[s.r.IntN(len(faults))])
		}
		s.blind[no] = []int{0, 0, 1, 100}[s.r.IntN(4)]
	}
	p := &process{Ledger: s.Ledger, storesLast: s.r.IntN(2) == 0}
	if p.left.Store(1 << 40); crashes {
		p.left.Store(1 + s.r.Int64N(12))
	}
	o := s.optionsFor(s.provider, s.client, rightKey)
	o.Ledger, o.Later = p, nil
	_, stop := s.dispatch(o)
	poll.Until(s.t, "a crash, or an answer to each first order", func() bool {
		return p.left.Load() <= 0 || s.all(func(p *domain.Payout) bool {
			return p.State != domain.Authorized && (p.State != domain.Submitted || p.Attempts != nil || s.booked(p.No))
		})
	})
	s.failByHand(s.payouts[s.r.IntN(len(s.payouts))])
	stop()
	s.failByHand(s.payouts[len(s.payouts)-1-s.r.IntN(3)])
	for no, payout := range s.State("m1").Payouts {
		s.lost[no] = s.lost[no] || p.left.Load() <= 0 && payout.MayStillBePaid() && !payout.AllRefused()
	}
	clear(s.blind)
	s.deliverLate(s.t)
	s.check()
}

// failByHand fails a payout without an answer from its provider, and requests it again. It may race with
// the dispatcher, so the ledger may refuse either. Nobody approves the replacement.
func (s *seeded) failByHand(no string) {
	p := s.State("m1").Payouts[no]
	if p.State != domain.Submitted && p.State != domain.Unknown {
		return
	}
	s.try(ledgertest.Platform, domain.RecordFailed{Payout: no, Code: "BY_HAND", Evidence: "the customer gave up"})
	s.try(ledgertest.Owner, domain.RequestPayout{PayoutTerms: domain.PayoutTerms{
		Money: p.Money, Reason: p.Reason, Entry: "cli", OrderNo: p.Order, Customer: &p.Customer, Replaces: no,
	}})
}

func (s *seeded) try(actor domain.Actor, c domain.Command) {
	s.byHand++
	_, err := s.Ledger.Do(s.t.Context(), ledger.Request{Merchant: "m1", Key: fmt.Sprint("by hand ", s.byHand), Actor: actor, Command: c})
	if err != nil {
		s.t.Fatal(err)
	}
}

// finish lets every payout end: the key is right, and each has a limited number of faults.
func (s *seeded) finish() {
	for no, p := range s.State("m1").Payouts {
		if p.State == domain.AwaitingApproval { // it holds up the payout that it replaces
			s.try(ledgertest.Owner, domain.CancelPayout{Payout: no})
		}
	}
	_, stop := s.dispatch(s.optionsFor(s.provider, s.client, true))
	poll.Until(s.t, "the end of every payout", func() bool {
		return s.all(func(p *domain.Payout) bool { return !p.IsOpen() || p.State == domain.AwaitingApproval })
	})
	stop()
	s.deliverLate(s.t)
	s.check()
}

func (s *seeded) all(holds func(*domain.Payout) bool) bool {
	for _, p := range s.State("m1").Payouts {
		if !holds(p) {
			return false
		}
	}
	return true
}

func (s *seeded) booked(no string) bool {
	state, _ := s.provider.book(no)
	return state != ""
}

func (s *seeded) check() {
	ours, transferOf := 0, map[string]string{}
	for no, p := range s.State("m1").Payouts {
		theirs, _ := s.provider.book(no)
		if theirs != "" {
			ours++
			if other := transferOf[p.Order]; other != "" {
				s.t.Errorf("order %s is paid by both %s and %s, and nobody approved that", p.Order, other, no)
			}
			transferOf[p.Order] = no
		}
		switch {
		case p.State == domain.Paid && theirs != "SUCCESS", p.State == domain.Failed && p.Delivery != domain.DeliveryUnconfirmed && theirs != "", p.AllRefused() && theirs != "":
			s.t.Errorf("payout %s is %s with attempts %+v, and the provider has %q", no, p.State, p.Attempts, theirs)
		case p.State == domain.Unknown && !s.lost[no] && theirs == "": // else a wrong key may hide an accepted transfer
			s.t.Errorf("payout %s is UNKNOWN, and no response was lost", no)
		}
	}
	// A fake pays a reference once, so a second payment would have another one.
	if _, transfers := s.provider.book(""); transfers != ours {
		s.t.Errorf("the provider has %d transfers for %d payouts", transfers, ours)
	}
}
