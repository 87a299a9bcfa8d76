package sqlbaseline

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"

	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
)

// sqlShop is what somebody would write in a week instead of a ledger: a table of
// wallets, a table of payouts, one statement.
type sqlShop struct {
	pool   *pgxpool.Pool
	server *httptest.Server
}

const sqlSchema = `
CREATE TABLE bench_wallets (merchant text PRIMARY KEY, balance bigint NOT NULL CHECK (balance >= 0));
CREATE TABLE bench_payouts (
	reference text PRIMARY KEY,
	merchant  text NOT NULL REFERENCES bench_wallets,
	amount    bigint NOT NULL,
	currency  text NOT NULL,
	reason    text NOT NULL,
	entry     text NOT NULL,
	order_no  text NOT NULL,
	customer  text NOT NULL,
	facts     jsonb NOT NULL,
	status    text NOT NULL,
	requested timestamptz NOT NULL DEFAULT now()
);
INSERT INTO bench_wallets VALUES ('b0', 9000000000000000)`

// One statement is one trip and one lock of the wallet's row; a transaction of two
// was 1.7 times slower. A reference that is there already undoes all of it.
const sqlPay = `
WITH paid AS (UPDATE bench_wallets SET balance = balance - $3 WHERE merchant = $2 AND balance >= $3 RETURNING merchant)
INSERT INTO bench_payouts (reference, merchant, amount, currency, reason, entry, order_no, customer, facts, status)
SELECT $1, merchant, $3, $4, $5, $6, $7, $8, $9, 'AUTHORIZED' FROM paid`

// sqlConnections is where one hot row is fastest: more of them wait for its lock.
const sqlConnections = 16

// openSQLShop makes the tables anew and serves.
func openSQLShop(ctx context.Context, url string) (*sqlShop, error) {
	config, err := pgxpool.ParseConfig(url)
	if err != nil {
		return nil, err
	}
	config.MaxConns = sqlConnections
	s := &sqlShop{}
	if s.pool, err = pgxpool.NewWithConfig(ctx, config); err != nil {
		return nil, err
	}
	if err := s.prepare(ctx); err != nil {
		s.pool.Close()
		return nil, err
	}
	mux := http.NewServeMux()
	mux.HandleFunc("POST /v1/merchants/{merchant}/payouts", s.handle)
	s.server = httptest.NewServer(mux)
	return s, nil
}

const sqlDrop = `DROP TABLE IF EXISTS bench_payouts, bench_wallets`

func (s *sqlShop) prepare(ctx context.Context) error {
	for _, statement := range append([]string{sqlDrop}, strings.Split(sqlSchema, ";\n")...) {
		if _, err := s.pool.Exec(ctx, statement); err != nil {
			return err
		}
	}
	return nil
}

func (s *sqlShop) close() {
	s.server.Close()
	ctx, cancel := context.WithTimeout(context.Background(), patience)
	defer cancel()
	_, _ = s.pool.Exec(ctx, sqlDrop) // of a private server nothing is left anyway
	s.pool.Close()
}

func (s *sqlShop) handle(w http.ResponseWriter, r *http.Request) {
	var q types.PayoutRequest
	body, err := io.ReadAll(r.Body)
	if err == nil {
		err = json.Unmarshal(body, &q)
	}
	if err == nil && q.Order == nil {
		err = fmt.Errorf("order is missing")
	}
	if err != nil {
		http.Error(w, err.Error(), http.StatusBadRequest)
		return
	}
	m, err := domain.ParseMoney(q.Money.Amount, domain.Currency(q.Money.Currency))
	if err != nil {
		http.Error(w, err.Error(), http.StatusBadRequest)
		return
	}
	facts, err := json.Marshal(q.Order)
	if err != nil {
		http.Error(w, err.Error(), http.StatusBadRequest)
		return
	}
	reference := r.Header.Get("Idempotency-Key")
	done, err := s.pool.Exec(r.Context(), sqlPay, reference, r.PathValue("merchant"), m.Minor, q.Money.Currency, q.Reason, q.Entry, q.OrderNo, q.Order.Customer, facts)
	if err == nil && done.RowsAffected() != 1 {
		err = fmt.Errorf("insufficient wallet balance")
	}
	if err != nil {
		http.Error(w, err.Error(), http.StatusInternalServerError)
		return
	}
	answer, err := json.Marshal(accepted{PayoutNo: reference, Status: string(domain.Authorized)})
	if err != nil {
		http.Error(w, err.Error(), http.StatusInternalServerError)
		return
	}
	w.Header().Set("Content-Type", "application/json")
	w.WriteHeader(http.StatusCreated)
	_, _ = w.Write(answer) // who is gone needs no answer
}
