package node_test

import (
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/audit"
	"github.com/amends-ledger/amends/internal/claims"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/dev/test/ledgertest"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/node"
	"github.com/amends-ledger/amends/internal/privacy/vault"
	"github.com/amends-ledger/amends/rails"
)

const (
	claimURL      = "https://pay.example"
	closedAccount = "62220000"
)

func card(number string) rails.Account {
	return rails.Account{Kind: rails.KindBank, ID: number, Name: "Bea Li"}
}

// claimBank is a bank behind the rail http (docs/operating/bank.md). It pays every account but
// closedAccount, and refuses a reference that comes again with another account.
type claimBank struct {
	t    *testing.T
	mu   sync.Mutex
	book map[string]string // accounts by reference
	// at is called before and after an order is booked. If it returns false the request ends there.
	at func(step string) bool
}

func connectClaimBank(t *testing.T, h datadir.Home, name, more string) *claimBank {
	t.Helper()
	b := &claimBank{t: t, book: map[string]string{}, at: func(string) bool { return true }}
	server := httptest.NewServer(b)
	t.Cleanup(server.Close)
	write(t, h, name+".token", "t0ken")
	write(t, h, "rails/"+name+".yaml", "kind: http\naddress: "+server.URL+"\ntoken: file:"+filepath.Join(string(h), name+".token")+"\n"+realTopUps+more)
	return b
}

func (b *claimBank) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	b.mu.Lock()
	defer b.mu.Unlock()
	reference := strings.TrimPrefix(r.URL.Path, "/payments/")
	if r.Method == http.MethodPost {
		var o struct {
			Reference string
			Payee     struct{ Account string }
		}
		if json.NewDecoder(r.Body).Decode(&o) != nil || !b.at("ordered "+o.Payee.Account) {
			return
		}
		if reference = o.Reference; b.book[reference] != "" && b.book[reference] != o.Payee.Account {
			b.t.Errorf("reference %s is used for a second account", reference)
			w.WriteHeader(http.StatusConflict)
			return
		}
		if b.book[reference] = o.Payee.Account; !b.at("booked " + o.Payee.Account) {
			return
		}
	}
	state := map[string]string{"": "", closedAccount: "failed"}
	switch outcome, known := state[b.book[reference]]; {
	case known && outcome == "":
		w.WriteHeader(http.StatusNotFound)
		io.WriteString(w, `{"code":"payment_not_found"}`)
	case known:
		fmt.Fprintf(w, `{"reference":%q,"amount":"5.00","currency":"CNY","state":"failed","code":"ACCOUNT_CLOSED"}`, reference)
	default:
		fmt.Fprintf(w, `{"reference":%q,"amount":"5.00","currency":"CNY","state":"paid","id":"B-1"}`, reference)
	}
}

// paid are the accounts that got money, by reference.
func (b *claimBank) paid() map[string]string {
	b.mu.Lock()
	defer b.mu.Unlock()
	all := maps.Clone(b.book)
	maps.DeleteFunc(all, func(_, account string) bool { return account == closedAccount })
	return all
}

func serveClaims(t *testing.T, h datadir.Home) *served {
	t.Helper()
	return open(t, h, node.Options{Serves: true, ClaimURL: claimURL})
}

// openShop opens merchant m1, whose payouts need no code.
func (s *served) openShop() {
	limit := ledgertest.CNY(100_00)
	s.World.Open("m1", "ph_m1", domain.Policy{SMSExemptMax: &limit})
	s.Give("m1", "exempt", ledgertest.Owner, time.Time{}, domain.SetSMSExemption{Max: limit})
}

// offer requests a payout for a customer who has only a nickname. It returns the link's token.
func (s *served) offer(nickname string) (no, token string) {
	t := s.World.T.(*testing.T)
	customer, err := s.Vault.IssueIn(t.Context(), vault.Customer, "", nickname)
	check(t, err)
	terms := domain.PayoutTerms{Money: ledgertest.CNY(500), Reason: "shipping", Entry: "api", Customer: &customer[0], BuyerNote: "sorry"}
	check(t, s.PayoutRouter().Route(t.Context(), "m1", &terms))
	no = s.Give("m1", nickname, ledgertest.Owner, time.Time{}, domain.RequestPayout{PayoutTerms: terms}).Payout()
	url, err := s.Claims.Link(t.Context(), "m1", no)
	check(t, err)
	return no, strings.TrimPrefix(url, claimURL+claims.PathPrefix)
}

// until waits for a status of a link.
func (s *served) until(token string, want claims.Status) (view claims.View) {
	s.World.T.Helper()
	poll.For(s.World.T, func() (err error) {
		if view, err = s.Claims.Lookup(s.World.T.Context(), token); err == nil && view.Status != want {
			err = fmt.Errorf("the link is %s, want %s", view.Status, want)
		}
		return err
	})
	return view
}

// settled checks that nothing is reserved, that so many payouts are paid, and that the audit agrees.
func (s *served) settled(payouts int) {
	t := s.World.T
	t.Helper()
	if w := s.State("m1").Wallet; w.Held != 0 || w.Paid != int64(payouts)*500 {
		t.Errorf("the wallet holds %d and has paid %d, want 0 and %d", w.Held, w.Paid, payouts*500)
	}
	if found, err := audit.Check(t.Context(), s.Node.Store, audit.CheckOptions{}); err != nil || len(found.First) > 0 {
		t.Errorf("the audit finds %+v, %v", found.First, err)
	}
}
