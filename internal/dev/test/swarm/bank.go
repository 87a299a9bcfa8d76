package swarm

import (
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"
)

// The first digits of a payee's account decide what a bank does with a transfer.
const (
	ordinaryAccount = "62"
	closedAccount   = "00"
	slowAccount     = "99" // pending until an action ends it
)

type transferState string

const (
	statePending  transferState = "pending"
	statePaid     transferState = "paid"
	stateFailed   transferState = "failed"
	stateReturned transferState = "returned"
)

// instruction is what a bank is asked to pay.
type instruction struct {
	Reference string `json:"reference"`
	Amount    cents  `json:"amount"`
	Currency  string `json:"currency"`
	Payee     struct {
		Kind    string `json:"kind"`
		Account string `json:"account"`
		Name    string `json:"name,omitempty"`
	} `json:"payee"`
	Note string `json:"note,omitempty"`
}

// payment is a line of a bank's book. A transfer has one for each state that it took.
type payment struct {
	instruction
	State transferState `json:"state"`
	ID    string        `json:"id"`
	Code  string        `json:"code,omitempty"`
	at    time.Time
	from  *bankAccount
}

// bank is the provider behind one rail. It follows rails/bank/openapi.yaml, on the swarm's calendar.
type bank struct {
	rail, url string
	merchants []string // none for the default rail
	calendar  *calendar
	closed    bool // its rail takes no new payouts

	mu          sync.Mutex
	accounts    []*bankAccount
	book        []payment
	judged      int      // lines of the book
	prompt      bool     // no new transfer stays pending
	ignored     []string // payouts whose orders no longer reach it
	unfunded    cents    // an order that it refuses for lack of funds
	dropsOrders bool     // no new order does
	failsWith   int      // the status of every response, unless 0
	unpublished bool     // it has no statement of today

	// accountDays are days with an account statement instead of payouts' lines. An empty one is not available.
	accountDays map[string]string
}

// bankAccount is a paying account, which a request chooses by its token.
type bankAccount struct {
	bank           *bank
	token          string
	losesResponses atomic.Bool
}

const openingBalance cents = 100_000_00

func (b *bank) account() *bankAccount { return b.accounts[len(b.accounts)-1] }

func (b *bank) update(change func()) {
	b.mu.Lock()
	defer b.mu.Unlock()
	change()
}

func (b *bank) serve(out http.ResponseWriter, r *http.Request, body []byte) {
	status, content := b.respond(r, body)
	if table, ok := content.(string); ok {
		out.Header().Set("Content-Type", "text/csv")
		fmt.Fprint(out, table)
		return
	}
	out.Header().Set("Content-Type", "application/json")
	out.WriteHeader(status)
	_ = json.NewEncoder(out).Encode(content) // the caller may be gone
}

func (b *bank) respond(r *http.Request, body []byte) (status int, content any) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.failsWith != 0 {
		return b.failsWith, nil
	}
	i := slices.IndexFunc(b.accounts, func(a *bankAccount) bool { return r.Header.Get("Authorization") == "Bearer "+a.token })
	if i < 0 {
		return http.StatusUnauthorized, object{"code": "unauthorized"}
	}
	a := b.accounts[i]
	resource, name, _ := strings.Cut(r.URL.Path[1:], "/")
	switch r.Method + " " + resource {
	case "POST payments":
		status, content = a.pay(r.Header.Get("Idempotency-Key"), body)
	case "GET payments":
		status, content = http.StatusNotFound, object{"code": "payment_not_found"}
		if p, known := a.find(name); known {
			status, content = http.StatusOK, p
		}
	case "GET balances":
		return http.StatusOK, object{"balances": []object{{"available": a.balance(), "currency": "CNY"}}}
	case "GET statements":
		if table, has := b.accountDays[name]; has && table == "" {
			return http.StatusServiceUnavailable, nil
		} else if has {
			return http.StatusOK, table
		}
		withheld := b.unpublished && name == b.calendar.now().UTC().Format(time.DateOnly)
		if table := a.statement(name); table != "" && !withheld {
			return http.StatusOK, table
		}
		return http.StatusNotFound, object{"code": "no_statement"}
	default:
		return http.StatusNotFound, object{"code": "not_found"}
	}
	if a.losesResponses.Load() {
		return http.StatusGatewayTimeout, nil
	}
	return status, content
}

// The methods of an account need its bank's lock.

func (a *bankAccount) pay(key string, body []byte) (status int, content any) {
	var asked instruction
	err := json.Unmarshal(body, &asked)
	earlier, known := a.find(key)
	switch {
	case err != nil, key != asked.Reference, key == "", len(key) > 32, asked.Payee.Kind != "bank":
		return http.StatusBadRequest, object{"code": "bad_request"}
	case asked.Amount <= 0, asked.Currency != "CNY":
		return http.StatusUnprocessableEntity, object{"code": "bad_amount"}
	case known && earlier.instruction != asked:
		return http.StatusConflict, object{"code": "other_content"}
	case known:
		return http.StatusOK, earlier
	case asked.Amount > a.balance(), asked.Amount == a.bank.unfunded:
		return http.StatusUnprocessableEntity, object{"code": "insufficient_funds"}
	case a.bank.dropsOrders, slices.ContainsFunc(a.bank.ignored, func(no string) bool { return strings.HasPrefix(key, no) }):
		return http.StatusGatewayTimeout, nil
	}
	state := statePaid
	if strings.HasPrefix(asked.Payee.Account, closedAccount) {
		state = stateFailed
	} else if strings.HasPrefix(asked.Payee.Account, slowAccount) && !a.bank.prompt {
		state = statePending
	}
	return http.StatusCreated, a.enter(payment{instruction: asked, ID: fmt.Sprint(a.bank.rail, "-", len(a.bank.book)), from: a}, state)
}

// enter books a transfer's next state.
func (a *bankAccount) enter(p payment, state transferState) payment {
	p.State, p.Code, p.at = state, "", a.bank.calendar.now()
	if state == stateFailed || state == stateReturned {
		p.Code = "account_closed"
	}
	a.bank.book = append(a.bank.book, p)
	return p
}

func (a *bankAccount) find(reference string) (payment, bool) {
	for _, p := range slices.Backward(a.bank.book) {
		if p.from == a && p.Reference == reference {
			return p, true
		}
	}
	return payment{}, false
}

func (a *bankAccount) balance() cents {
	left := openingBalance
	for _, p := range a.bank.book {
		if p.from == a && p.State == statePaid {
			left -= p.Amount
		} else if p.from == a && p.State == stateReturned {
			left += p.Amount
		}
	}
	return left
}

const allDays = ""

// statement lists what was settled on a day in UTC. It is empty if nothing was.
func (a *bankAccount) statement(day string) string {
	var rows strings.Builder
	for _, p := range a.bank.book {
		at := p.at.UTC().Format(time.RFC3339)
		if p.from == a && p.State != statePending && strings.HasPrefix(at, day) {
			fmt.Fprintf(&rows, "%s,%s,%s,CNY,%s,%s,%s\n", p.Reference, p.State, p.Amount, p.ID, p.Code, at)
		}
	}
	if rows.Len() == 0 {
		return ""
	}
	return "reference,outcome,amount,currency,rail_id,code,settled_at\n" + rows.String()
}
