package todo

import (
	"errors"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/policy/provisional"
	"github.com/amends-ledger/amends/internal/privacy/vault"
)

func TestFindingsAndArrearsAreNotForAgents(t *testing.T) {
	t.Parallel()
	s := openShop(t)
	s.do(auditor, domain.RaiseFinding{Finding: "f1", About: "quotas", Why: "too high"})
	s.do(platform, domain.RecordArrears{Money: yuan(35), Reference: "fee"})
	s.equal("arrears", figure(s.sees(owner, noPayout, "your arrears", "finding").Money), "35.00")
	s.equal("finding", s.sees(auditor, noPayout, "your finding", "arrears").Detail, "too high")
	s.sees(amy, noPayout)
}

func TestBreakShowsWhatMovedOrElseItsPayoutsAmount(t *testing.T) {
	t.Parallel()
	s := openShop(t)
	s.debited("stranger", 9)
	s.equal("unknown transfer", figure(s.sees(platform, noPayout, "your break").Money), "9.00")

	no := s.pay(s.request(amy, exempt))
	s.attempt(processor, domain.RecordFailed{Payout: no, Code: "CLOSED"})
	task := s.sees(owner, no, "break")
	s.equal("contradicted payment", []string{figure(task.Money), task.Status}, []string{"20.00", "PAID"})
}

func TestLowBalance(t *testing.T) {
	t.Parallel()
	s := openShop(t)
	s.isLive = true
	debit := func(major int64) { s.do(platform, domain.DebitWallet{Money: yuan(major), Reference: s.unique()}) }
	debit(1_000_000)
	s.sees(owner, noPayout) // it has never paid

	s.do(platform, domain.CreditWallet{Money: yuan(100), Reference: "top-up"})
	s.pay(s.request(amy, 70))
	s.sees(owner, noPayout) // 30.00 last for three days at 70.00 a week
	debit(1)
	s.equal("balance", figure(s.sees(owner, noPayout, "your low_balance").Money), "29.00")
	s.Clock.Advance(paceDays * day)
	s.sees(owner, noPayout)

	debit(29)
	s.sees(platform, noPayout, "low_balance") // empty, whatever the pace
	s.isLive = false
	s.sees(owner, noPayout)
	s.isLive = true
	s.do(owner, domain.CloseService{Why: "moved"})
	s.sees(owner, noPayout)
}

func TestLiveShopMustReplaceWhatAnImportMadeUp(t *testing.T) {
	t.Parallel()
	s := openShop(t)
	s.do(owner, domain.CloseService{Why: "import"})
	s.Give("", s.unique(), platform, s.Clock.Now(), domain.PublishPolicy{Name: "test", Policy: domain.Policy{AgreementVersion: provisional.Agreement}})
	s.do(owner, domain.OpenService{Agreement: provisional.Agreement})
	s.do(platform, domain.ChangeOwner{Owner: domain.Operator{ID: "heir", Phone: s.subject(vault.Phone, vault.MadeUp+"heir")}})
	heir := domain.Actor{Role: domain.RoleOwner, ID: "heir"}
	s.sees(heir, noPayout)
	s.isLive = true
	s.sees(heir, noPayout, "your agreement", "your phone")
	s.sees(platform, noPayout, "agreement", "phone")
}

func TestBankReturn(t *testing.T) {
	t.Parallel()
	s := openShop(t)
	s.request(amy, needsApproval)
	c := s.caller(platform)
	c.HasOpenReturn = func(currency string) (bool, error) { return currency == "CNY", nil }
	s.equal("tasks", about(s.list(c), noPayout), []types.Task{{Kind: BankReturn, Yours: true}})
	s.equal("log", s.Log.String(), "")

	c.HasOpenReturn = func(string) (bool, error) { return false, errors.New("damaged file") }
	s.equal("other tasks", s.list(c).Total, 1)
	s.equal("failure is logged", strings.Contains(s.Log.String(), "damaged file"), true)
}
