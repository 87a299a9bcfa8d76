package sqlbaseline

import (
	"context"
	"crypto/sha256"
	_ "embed"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/google/uuid"
	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/auth/identity"
	"github.com/amends-ledger/amends/internal/bench"
	"github.com/amends-ledger/amends/rails"
	"github.com/amends-ledger/amends/rails/sandbox"
)

// sqlService is the whole service as somebody who knows PostgreSQL would write it by hand:
// a handler that checks the token and calls a function of the database, one transaction for
// each request, and beside it a loop that pays what was accepted by the same demo bank.
type sqlService struct {
	pool   *pgxpool.Pool // of requests
	paying *pgxpool.Pool // of the loop that pays, which must not wait behind them
	bank   *sandbox.Bank
	tokens *identity.Verifier
	token  string
	server *httptest.Server

	more  chan struct{} // has something when there may be some to submit
	stop  context.CancelFunc
	loops sync.WaitGroup
	fault atomic.Pointer[error] // that ended paying
}

//go:embed service.sql
var serviceTables string

const (
	dropService = `DROP SCHEMA IF EXISTS bench_service CASCADE`
	// A hot wallet is fastest with few connections: more of them wait for its row, and
	// whoever waits is woken in vain.
	serviceConnections = 8
	// payTogether bounds the payouts of one transaction of the loop that pays.
	payTogether = 512
	// payEvery lets payments gather: each transaction that pays has the wallet to itself
	// until it is synced.
	payEvery = 100 * time.Millisecond
	// payAhead is how many such transactions may wait for the next step.
	payAhead = 4
	// dailyCount is an agent's quota, which no run reaches.
	dailyCount = 2_000_000
	// patience limits the wait for the last payments, and for dropping the tables.
	patience = time.Minute
)

// accepted is the response to a request.
type accepted struct {
	PayoutNo string `json:"payout_no"`
	Status   string `json:"status"`
}

// openSQLService makes the tables anew, merchants who may pay as ours may, and serves.
func openSQLService(ctx context.Context, url, dir string, merchants int) (_ *sqlService, err error) {
	s := &sqlService{more: make(chan struct{}, 1)}
	defer func() {
		if err != nil {
			s.close()
		}
	}()
	config, err := pgxpool.ParseConfig(url)
	if err != nil {
		return nil, err
	}
	config.MaxConns = serviceConnections
	config.ConnConfig.RuntimeParams["search_path"] = "bench_service"
	if s.pool, err = pgxpool.NewWithConfig(ctx, config); err != nil {
		return nil, err
	}
	if s.paying, err = pgxpool.NewWithConfig(ctx, config.Copy()); err != nil {
		return nil, err
	}
	if err := s.prepare(ctx, merchants); err != nil {
		return nil, err
	}
	if s.bank, err = sandbox.Open(filepath.Join(dir, "bank.db")); err != nil {
		return nil, err
	}
	ring, err := identity.OpenRing(ctx, identity.RingOptions{Path: filepath.Join(dir, "ring")})
	if err != nil {
		return nil, err
	}
	if s.token, _, err = ring.Issue(ctx, identity.Grant{Subject: "market", Role: domain.RolePlatform}); err != nil {
		return nil, err
	}
	if s.tokens, err = identity.NewVerifier(identity.Options{Ring: ring}); err != nil {
		return nil, err
	}
	s.pay()
	mux := http.NewServeMux()
	mux.HandleFunc("POST /v1/merchants/{merchant}/payouts", s.handle)
	s.server = httptest.NewServer(mux)
	return s, nil
}

func (s *sqlService) prepare(ctx context.Context, merchants int) error {
	const high = domain.MaxMinor / 4
	for _, step := range []struct {
		sql  string
		args []any
	}{
		{dropService, nil},
		{serviceTables, nil},
		{`INSERT INTO merchants SELECT 'b' || n, 'Asia/Shanghai', true FROM generate_series(0, $1::bigint - 1) n`, []any{merchants}},
		{`INSERT INTO wallets (merchant, currency, available, credited) SELECT merchant, $1, $2::bigint, $2 FROM merchants`, []any{"CNY", high}},
		{`INSERT INTO quotas SELECT merchant, $3, $1::bigint, $1, $2, $1 FROM merchants`, []any{high, dailyCount, bench.AgentName(0)}},
	} {
		if _, err := s.pool.Exec(ctx, step.sql, step.args...); err != nil {
			return err
		}
	}
	return nil
}

// close stops serving and paying, and removes the tables.
func (s *sqlService) close() {
	if s.server != nil {
		s.server.Close()
	}
	if s.stop != nil {
		s.stop()
		s.loops.Wait()
	}
	if s.bank != nil {
		_ = s.bank.Close() // its book goes with the folder
	}
	if s.paying != nil {
		s.paying.Close()
	}
	if s.pool != nil {
		ctx, cancel := context.WithTimeout(context.Background(), patience)
		defer cancel()
		_, _ = s.pool.Exec(ctx, dropService) // of a private server nothing is left anyway
		s.pool.Close()
	}
}

func (s *sqlService) handle(w http.ResponseWriter, r *http.Request) {
	code, answer := s.request(r)
	b, err := json.Marshal(answer)
	if err != nil {
		http.Error(w, err.Error(), http.StatusInternalServerError)
		return
	}
	w.Header().Set("Content-Type", "application/json")
	w.WriteHeader(code)
	_, _ = w.Write(b) // who is gone needs no answer
}

// request answers one: with the payout, or with what is wrong.
func (s *sqlService) request(r *http.Request) (code int, answer any) {
	token, err := identity.Bearer(r.Header)
	if err != nil {
		return http.StatusUnauthorized, err.Error()
	}
	who, err := s.tokens.Verify(r.Context(), token)
	if err != nil {
		return http.StatusUnauthorized, err.Error()
	}
	agent, ok := strings.CutPrefix(r.Header.Get("Amends-Actor"), "agent/")
	if !ok || who.Role != domain.RolePlatform {
		return http.StatusForbidden, "only the platform may make this request, on behalf of an agent"
	}
	body, err := io.ReadAll(r.Body)
	if err != nil {
		return http.StatusBadRequest, err.Error()
	}
	var q types.PayoutRequest
	if err := json.Unmarshal(body, &q); err != nil {
		return http.StatusBadRequest, err.Error()
	}
	if q.Order == nil {
		return http.StatusBadRequest, "order is missing"
	}
	m, err := domain.ParseMoney(q.Money.Amount, domain.Currency(q.Money.Currency))
	if err != nil {
		return http.StatusBadRequest, err.Error()
	}
	total, err := domain.ParseMoney(q.Order.Total.Amount, domain.Currency(q.Order.Total.Currency))
	if err != nil {
		return http.StatusBadRequest, err.Error()
	}
	merchant := r.PathValue("merchant")
	id := sha256.Sum256([]byte(merchant + "/" + r.Header.Get("Idempotency-Key"))) // a repeat has the same number
	answered := accepted{PayoutNo: domain.PayoutNo(uuid.UUID(id[:16]))}
	if err := s.pool.QueryRow(r.Context(), `SELECT request($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, 0)`,
		answered.PayoutNo, merchant, agent, m.Minor, q.Money.Currency, q.Reason, q.Entry, q.OrderNo, q.Order.Customer, total.Minor).Scan(&answered.Status); err != nil {
		return http.StatusUnprocessableEntity, err.Error()
	}
	select {
	case s.more <- struct{}{}:
	default: // the loop will look anyway
	}
	return http.StatusCreated, answered
}

// due is a payout that was submitted.
type due struct {
	id int64
	rails.Payment
	paid rails.Result
}

// pay begins to pay what is accepted, in three steps at work at the same time: submitted,
// which is durable before the bank hears of it; paid by the bank; recorded.
func (s *sqlService) pay() {
	ctx, stop := context.WithCancel(context.Background())
	s.stop = stop
	submitted, paid := make(chan []due, payAhead), make(chan []due, payAhead)
	loop := func(run func() error) {
		s.loops.Go(func() {
			if err := run(); err != nil && ctx.Err() == nil {
				err = fmt.Errorf("pay the payouts pending in PostgreSQL: %w", err)
				s.fault.CompareAndSwap(nil, &err)
				stop()
			}
		})
	}
	loop(func() error { return s.submit(ctx, submitted) })
	loop(func() error {
		return each(ctx, submitted, func(all []due) error {
			if err := s.transfer(ctx, all); err != nil {
				return err
			}
			return send(ctx, paid, all)
		})
	})
	loop(func() error { return each(ctx, paid, func(all []due) error { return s.settle(ctx, all) }) })
}

// send hands on, each takes what comes, until ctx ends.
func send(ctx context.Context, to chan<- []due, all []due) error {
	select {
	case to <- all:
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}

func each(ctx context.Context, from <-chan []due, do func([]due) error) error {
	for {
		select {
		case all := <-from:
			if err := do(all); err != nil {
				return err
			}
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}

func (s *sqlService) submit(ctx context.Context, to chan<- []due) error {
	for {
		rows, err := s.paying.Query(ctx, `SELECT id, payout_no, merchant, amount, currency, customer FROM submit($1)`, payTogether)
		if err != nil {
			return err
		}
		all, err := pgx.CollectRows(rows, func(row pgx.CollectableRow) (d due, err error) {
			err = row.Scan(&d.id, &d.Reference, &d.Merchant, &d.Money.Minor, &d.Money.Currency, &d.Payee)
			return d, err
		})
		if err != nil {
			return err
		}
		if len(all) > 0 {
			if err := send(ctx, to, all); err != nil {
				return err
			}
		}
		if len(all) == payTogether {
			continue
		}
		select {
		case <-s.more:
		case <-ctx.Done():
			return ctx.Err()
		}
		select {
		case <-time.After(payEvery):
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}

// transfer has the bank pay them all at once: its book takes many in one transaction.
func (s *sqlService) transfer(ctx context.Context, all []due) error {
	errs := make([]error, len(all))
	var calls sync.WaitGroup
	for i := range all {
		calls.Go(func() { all[i].paid, errs[i] = s.bank.Pay(ctx, all[i].Payment) })
	}
	calls.Wait()
	return errors.Join(errs...)
}

func (s *sqlService) settle(ctx context.Context, all []due) error {
	ids, numbers := make([]int64, len(all)), make([]string, len(all))
	for i, d := range all {
		ids[i], numbers[i] = d.id, d.paid.RailID
	}
	_, err := s.paying.Exec(ctx, `SELECT settle($1, $2)`, ids, numbers)
	return err
}

// run is bench.Service.Run: the elapsed time includes the wait until all payouts are paid.
func (s *sqlService) run(ctx context.Context, d time.Duration, shops int) (bench.Result, error) {
	began := time.Now()
	r, err := bench.Request(s.server.Listener.Addr().String(), s.token, shops, d)
	ctx, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	for paid := false; err == nil && !paid; time.Sleep(payEvery / 10) {
		if fault := s.fault.Load(); fault != nil {
			return r, *fault
		}
		err = s.paying.QueryRow(ctx, `SELECT NOT EXISTS (SELECT FROM payouts WHERE status <> 'PAID')`).Scan(&paid)
	}
	r.Elapsed = time.Since(began)
	return r, err
}
