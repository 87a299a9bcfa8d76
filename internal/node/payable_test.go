package node_test

import (
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/claims"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/dev/test/ledgertest"
	"github.com/amends-ledger/amends/internal/node"
	"github.com/amends-ledger/amends/internal/privacy/vault"
	"github.com/amends-ledger/amends/ledger"
)

// requestOnOrder asks for 5.00 on order o1 of m1, which names an account. typed may be empty.
func (s *served) requestOnOrder(key, ordered, typed string) (ledger.Receipt, error) {
	t := s.World.T.(*testing.T)
	pseudonym := func(account string) string {
		if account == "" {
			return ""
		}
		issued, err := s.Vault.IssuePayee(t.Context(), "", account)
		check(t, err)
		return issued
	}
	customer, err := s.Vault.IssueIn(t.Context(), vault.Customer, "", "bea")
	check(t, err)
	order := &domain.OrderFacts{ID: "o1", State: "completed", Total: ledgertest.CNY(80_00), Customer: customer[0].Pseudonym, Payee: pseudonym(ordered), PlacedAt: time.Now()}
	terms := domain.PayoutTerms{
		Money: ledgertest.CNY(500), Reason: "shipping", Entry: "api", OrderNo: "o1", Order: order, Customer: &customer[0], Payee: pseudonym(typed),
	}
	if typed != "" {
		terms.NewAccount = domain.AccountConfirmed
	}
	return s.requestRouted("m1", key, terms)
}

// requestRouted requests a payout as the owner, after the last two steps of preparing it.
func (s *served) requestRouted(merchant, key string, terms domain.PayoutTerms) (ledger.Receipt, error) {
	ctx := s.World.T.Context()
	veto := s.PayoutRouter().Route(ctx, merchant, &terms)
	return s.Node.Ledger.Do(ctx, ledger.Request{Merchant: merchant, Key: key, Actor: ledgertest.Owner, Command: domain.RequestPayout{PayoutTerms: terms}, Veto: veto})
}

func (s *served) claimAndWait(no string, bank *claimBank) {
	t := s.World.T.(*testing.T)
	t.Helper()
	url, err := s.Claims.Link(t.Context(), "m1", no)
	check(t, err)
	token := strings.TrimPrefix(url, claimURL+claims.PathPrefix)
	s.until(token, claims.Open)
	_, err = s.Claims.Claim(t.Context(), token, "bank", card("6222****0128"))
	if _, refused := errors.AsType[*claims.AccountError](err); !refused {
		t.Errorf("a claim with a masked number: %v", err)
	}
	_, err = s.Claims.Claim(t.Context(), token, "bank", card("62221234"))
	check(t, err)
	s.until(token, claims.Paid)
	if paid := bank.paid(); len(paid) != 1 || paid[no] != "62221234" {
		t.Errorf("the bank has paid %v", paid)
	}
	s.settled(1)
}

func wantPayeeError(t *testing.T, err error, cause string) {
	t.Helper()
	if invalid, ok := errors.AsType[*domain.Invalid](err); !ok || invalid.Field != "payee" || !strings.Contains(invalid.Why, cause) {
		t.Errorf("got %v, want an error of the payee that says %q", err, cause)
	}
}

func TestUnpayableOrderAccountCountsAsAbsent(t *testing.T) {
	for account, cause := range map[string]string{
		"wechat:o-MYE42l80oelYMDE34nYD456Xoy": "not wechat accounts",
		"bank:6.22202E+18, Bea Li":            "spreadsheet",
		"bank:6222****0128, Bea Li":           "masked",
	} {
		t.Run(cause, func(t *testing.T) {
			t.Parallel()
			h := datadir.Home(t.TempDir())
			bank := connectClaimBank(t, h, "bank", "")
			s := open(t, h, node.Options{Serves: true})
			s.openShop()
			_, err := s.requestOnOrder("without claims", account, "")
			wantPayeeError(t, err, cause)
			check(t, s.Node.Close())

			s = serveClaims(t, h)
			_, err = s.requestOnOrder("typed", "", account)
			wantPayeeError(t, err, cause)
			receipt, err := s.requestOnOrder("with claims", account, "")
			check(t, err)
			s.claimAndWait(receipt.Payout(), bank)
		})
	}
}

func TestRefusedOrderAccountCountsAsAbsent(t *testing.T) {
	const refused = "bank:" + closedAccount + ", Bea Li"
	h := datadir.Home(t.TempDir())
	bank := connectClaimBank(t, h, "bank", "")
	s := open(t, h, node.Options{Serves: true})
	s.openShop()
	first, err := s.requestOnOrder("first", refused, "")
	check(t, err)
	s.Wait("m1", first.Payout(), "PayoutFailed")
	_, err = s.requestOnOrder("again", refused, "")
	wantPayeeError(t, err, "has refused")
	if again, err := s.requestOnOrder("first", refused, ""); err != nil || !again.Repeated {
		t.Errorf("the first request's retry: %+v, %v", again, err)
	}
	corrected, err := s.requestOnOrder("corrected", refused, "bank:"+closedAccount+", Bea Lee")
	check(t, err)
	s.Wait("m1", corrected.Payout(), "PayoutFailed")
	check(t, s.Node.Close())

	s = serveClaims(t, h)
	claimed, err := s.requestOnOrder("by link", refused, "")
	check(t, err)
	s.claimAndWait(claimed.Payout(), bank)
}
