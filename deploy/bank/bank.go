package main

import (
	"crypto/subtle"
	"encoding/csv"
	"encoding/json"
	"fmt"
	"net/http"
	"net/url"
	"strings"
	"sync"
	"time"
)

// order is what somebody asks for; payment is that and what became of it. Both are as
// rails/bank/openapi.yaml has them.
type order struct {
	Reference string `json:"reference"`
	Amount    string `json:"amount"`
	Currency  string `json:"currency"`
	Payee     struct {
		Kind    string `json:"kind"`
		Account string `json:"account"`
		Name    string `json:"name,omitempty"`
	} `json:"payee"`
	Note string `json:"note,omitempty"`
}

type payment struct {
	order
	Merchant string `json:"merchant,omitempty"` // who paid; a bank with an account for each would debit that one
	State    string `json:"state"`
	ID       string `json:"id"`
	Code     string `json:"code,omitempty"`
	Reason   string `json:"reason,omitempty"`
	// SettledAt is when it was paid, or failed.
	SettledAt time.Time `json:"settled_at,omitzero"`
	// ReturnedAt is when a paid one came back.
	ReturnedAt time.Time `json:"returned_at,omitzero"`
}

// bank answers the ledger. What it has answered is in its book before.
type bank struct {
	token string
	book  *book
	tell  func(payment) // sends a message; nil: nobody wants any

	mu sync.Mutex // one order at a time: two of the same reference must not both be new
}

func (b *bank) handler() http.Handler {
	mux := http.NewServeMux()
	mux.HandleFunc("POST /payments", b.pay)
	mux.HandleFunc("GET /payments/{reference}", b.query)
	mux.HandleFunc("POST /payments/{reference}/return", b.giveBack)
	mux.HandleFunc("GET /balances", b.balances)
	mux.HandleFunc("GET /statements/{date}", b.statement)
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if subtle.ConstantTimeCompare([]byte(r.Header.Get("Authorization")), []byte("Bearer "+b.token)) != 1 {
			problem(w, http.StatusUnauthorized, "unauthorized", "invalid token")
			return
		}
		mux.ServeHTTP(w, r)
	})
}

func (b *bank) pay(w http.ResponseWriter, r *http.Request) {
	var o order
	if err := json.NewDecoder(http.MaxBytesReader(w, r.Body, 64<<10)).Decode(&o); err != nil {
		problem(w, http.StatusBadRequest, "bad_request", "the body is no order")
		return
	}
	cents, err := cents(o.Amount)
	switch {
	case r.Header.Get("Idempotency-Key") != o.Reference || o.Reference == "" || len(o.Reference) > 32:
		problem(w, http.StatusBadRequest, "bad_request", "Idempotency-Key is not the reference")
		return
	case err != nil || cents <= 0 || o.Currency != b.book.currency:
		problem(w, http.StatusUnprocessableEntity, "bad_amount", "this account pays amounts in "+b.book.currency)
		return
	}
	b.mu.Lock()
	defer b.mu.Unlock()
	if known, ok := b.book.find(o.Reference); ok {
		if known.order != o {
			problem(w, http.StatusConflict, "other_content", "the reference has another payment")
			return
		}
		answer(w, http.StatusOK, known)
		return
	}
	if cents > b.book.available() {
		problem(w, http.StatusUnprocessableEntity, "insufficient_funds", "insufficient funds")
		return
	}
	p := b.decide(o)
	if p.Merchant, err = url.PathUnescape(r.Header.Get("Amends-Merchant")); err != nil {
		problem(w, http.StatusBadRequest, "bad_request", "Amends-Merchant is not percent-encoded")
		return
	}
	if err := b.book.write(p); err != nil {
		problem(w, http.StatusInternalServerError, "internal", "the book can't be written")
		return
	}
	answer(w, http.StatusCreated, p)
}

// decide is the demonstration: accounts that begin with 00 are closed, and payments to
// those that begin with 99 are decided a moment later.
func (b *bank) decide(o order) payment {
	p := payment{order: o, State: "paid", SettledAt: time.Now().UTC(), ID: fmt.Sprintf("EXB%010d", b.book.next())}
	switch {
	case strings.HasPrefix(o.Payee.Account, "00"):
		p.State, p.Code, p.Reason = "failed", "account_closed", "the payee's account is closed"
	case strings.HasPrefix(o.Payee.Account, "99"):
		p.State, p.SettledAt = "pending", time.Time{}
	}
	return p
}

// settle pays what is pending.
func (b *bank) settle() {
	b.mu.Lock()
	defer b.mu.Unlock()
	for _, p := range b.book.pending() {
		p.State, p.SettledAt = "paid", time.Now().UTC()
		if err := b.book.write(p); err != nil {
			return // the next round finds it again
		}
		if b.tell != nil {
			b.tell(p)
		}
	}
}

// giveBack plays the payee's bank, which returns a paid transfer. It is for rehearsals, and no part
// of the API that Amends calls. A repeat changes nothing.
func (b *bank) giveBack(w http.ResponseWriter, r *http.Request) {
	b.mu.Lock()
	defer b.mu.Unlock()
	p, ok := b.book.find(r.PathValue("reference"))
	switch {
	case !ok:
		problem(w, http.StatusNotFound, "payment_not_found", "there is no such payment")
		return
	case p.State == "returned":
		answer(w, http.StatusOK, p)
		return
	case p.State != "paid":
		problem(w, http.StatusConflict, "not_paid", "only a paid payment can be returned; this one is "+p.State)
		return
	}
	p.State, p.ReturnedAt = "returned", time.Now().UTC()
	p.Code, p.Reason = "account_closed", "the payee's account is closed"
	if err := b.book.write(p); err != nil {
		problem(w, http.StatusInternalServerError, "internal", "the book can't be written")
		return
	}
	if b.tell != nil {
		b.tell(p)
	}
	answer(w, http.StatusOK, p)
}

func (b *bank) query(w http.ResponseWriter, r *http.Request) {
	p, ok := b.book.find(r.PathValue("reference"))
	if !ok {
		problem(w, http.StatusNotFound, "payment_not_found", "there is no such payment")
		return
	}
	answer(w, http.StatusOK, p)
}

func (b *bank) balances(w http.ResponseWriter, _ *http.Request) {
	type balance struct {
		Available string `json:"available"`
		Currency  string `json:"currency"`
	}
	answer(w, http.StatusOK, map[string][]balance{"balances": {{text(b.book.available()), b.book.currency}}})
}

// statement is a table of what was settled or returned on a day.
func (b *bank) statement(w http.ResponseWriter, r *http.Request) {
	rows := [][]string{{"reference", "outcome", "amount", "currency", "rail_id", "code", "settled_at"}}
	for _, p := range b.book.settledOn(r.PathValue("date")) {
		rows = append(rows, []string{p.Reference, p.State, p.Amount, p.Currency, p.ID, p.Code, p.SettledAt.Format(time.RFC3339)})
	}
	if len(rows) == 1 {
		problem(w, http.StatusNotFound, "no_statement", "nothing happened that day")
		return
	}
	w.Header().Set("Content-Type", "text/csv; charset=utf-8")
	_ = csv.NewWriter(w).WriteAll(rows) // who is gone needs no answer
}

func answer(w http.ResponseWriter, status int, body any) {
	w.Header().Set("Content-Type", "application/json")
	w.WriteHeader(status)
	_ = json.NewEncoder(w).Encode(body) // who is gone asks again
}

func problem(w http.ResponseWriter, status int, code, detail string) {
	w.Header().Set("Content-Type", "application/problem+json")
	w.WriteHeader(status)
	_ = json.NewEncoder(w).Encode(map[string]any{"status": status, "code": code, "detail": detail})
}
