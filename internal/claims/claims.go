package claims

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/google/uuid"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/account/accountcheck"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/dispute/attachment"
	"github.com/amends-ledger/amends/internal/privacy/vault"
	"github.com/amends-ledger/amends/ledger"
	"github.com/amends-ledger/amends/projections/records"
	"github.com/amends-ledger/amends/rails"
	"github.com/amends-ledger/amends/rails/sandbox"
)

var (
	// ErrNotFound is the error for every link that does not work, whatever the cause.
	ErrNotFound = errors.New("claim link not found")
	// ErrSandbox is the ErrNotFound of a link that the sandbox issued.
	ErrSandbox = fmt.Errorf("%w: it is from the sandbox", ErrNotFound)
	// ErrTaken says that the payout is not in a state for the action: another account has claimed
	// it, it needs no account, it cannot be disputed, or its dispute is resolved.
	ErrTaken = errors.New("the payout is not waiting for this action")
	// ErrUnavailable says that nothing was done and that the customer can try again later.
	ErrUnavailable = errors.New("claims are temporarily unavailable")
)

// AccountError says why a rail cannot pay an account. It contains no personal data.
type AccountError struct{ Why string }

func (e *AccountError) Error() string { return "invalid account: " + e.Why }

// Options are the parts of a Service. All are required.
type Options struct {
	URL    string // public base URL of the claim pages
	Secret []byte // of the ledger, the same on all nodes
	Ledger *ledger.Ledger
	Vault  *vault.Vault
	Clock  clock.Clock
	// Offered lists the rails that a merchant's customers can choose from. Used lists all that may
	// have transfers of the merchant, closed ones too.
	Offered, Used func(merchant string) []rails.Rail
	// StagedKinds lists the kinds of account that a sandbox's rails will pay after going live.
	StagedKinds func(merchant string) []string
	// Case is records.CustomerCase, with all events so far.
	Case func(ctx context.Context, merchant, payout string) (records.Case, error)
	// History is attachment.ReadHistory; it is called after Case. Files is nil if no files are stored.
	History func(ctx context.Context, merchant, payout string) (*attachment.History, error)
	Files   *attachment.Store
	// Live reports whether links differ from those of a sandbox that the log replaced. KeepsLink
	// reports whether the live log issued a payout's current link before that was so.
	Live      func() bool
	KeepsLink func(ctx context.Context, merchant, payout string) (bool, error)
}

// Service serves claim links. Its methods may be called concurrently.
type Service struct {
	o           Options
	first, live signer // before and after Options.Live
}

// New returns a Service.
func New(o Options) *Service {
	o.URL = strings.TrimRight(o.URL, "/")
	return &Service{o, newSigner(o.Secret), newSigner(slices.Concat(o.Secret, []byte("live")))}
}

// BaseURL is the public base URL, without a trailing slash.
func (s *Service) BaseURL() string { return s.o.URL }

// URL derives the link with this number, whether or not it is valid.
func (s *Service) URL(merchant, payout string, number int) string {
	signer := s.first
	if s.o.Live() {
		signer = s.live
	}
	return s.o.URL + PathPrefix + signer.token(link{merchant, payout, number})
}

// verify returns ErrNotFound unless this log issued the token.
func (s *Service) verify(ctx context.Context, token string) (link, error) {
	if l, ok := s.live.verify(token); ok {
		return l, nil
	}
	l, ok := s.first.verify(token)
	if !ok {
		return l, ErrNotFound
	}
	if s.o.Live() {
		if kept, err := s.o.KeepsLink(ctx, l.merchant, l.payout); !kept {
			return l, cmp.Or(err, ErrSandbox)
		}
	}
	return l, nil
}

// Link returns a payout's current link, or ErrNotFound.
func (s *Service) Link(ctx context.Context, merchant, payout string) (url string, err error) {
	number := 0
	err = s.o.Ledger.ViewPayouts(ctx, merchant, []string{payout}, func(m *domain.Merchant) {
		if p := m.Payouts[payout]; p != nil && p.Claim != nil && m.LinkWorks(p, p.Claim.Link, s.o.Clock.Now()) {
			number = p.Claim.Link
		}
	})
	if err != nil {
		return "", err
	}
	if number == 0 {
		return "", ErrNotFound
	}
	return s.URL(merchant, payout, number), nil
}

// Lookup describes the payout of a link.
func (s *Service) Lookup(ctx context.Context, token string) (View, error) {
	f, err := s.find(ctx, token)
	if err != nil {
		return View{}, err
	}
	return s.describe(ctx, f)
}

// Claim binds a payout to an account on one of the merchant's rails, also after the provider has
// rejected an earlier one. A repeat with the same account is no error. account is the zero value
// for a rail that needs none.
func (s *Service) Claim(ctx context.Context, token, rail string, account rails.Account) (View, error) {
	f, err := s.find(ctx, token)
	if err != nil {
		return View{}, err
	}
	id := ""
	if account != (rails.Account{}) {
		account, err = rails.ReadAccount(account.Text())
		if err != nil { // as the dispatcher will read it
			return View{}, &AccountError{err.Error()}
		}
		if err := accountcheck.Check(account.Kind, account.ID, account.Name); err != nil {
			return View{}, &AccountError{err.Error()}
		}
		id = s.o.Vault.AccountID(f.merchant, account.Identity())
	}
	switch {
	case f.payout.ClaimedWith(rail, id):
		return s.describe(ctx, f)
	case !f.payout.AwaitsClaim():
		return View{}, ErrTaken
	case rail != sandbox.Name && slices.ContainsFunc(f.payout.Claim.Submitted, simulated):
		// Going live cancels the sandbox's links, but not one whose transfer is rejected afterwards.
		return View{}, ErrSandbox
	}
	if err := s.check(f, rail, account); err != nil {
		return View{}, err
	}
	claim := domain.ClaimPayout{Payout: f.payout.No, Link: f.number, Rail: rail}
	if claim.Transfer, err = s.unusedTransfer(ctx, f); err != nil {
		return View{}, err
	}
	if id != "" {
		if claim.Account, err = s.store(ctx, f, account, id); err != nil {
			return View{}, err
		}
	}
	return s.do(ctx, token, f, claim)
}

func simulated(t domain.SubmittedTransfer) bool { return t.Rail == sandbox.Name }

// check reports an *AccountError unless the rail is offered and can pay the account.
func (s *Service) check(f *found, name string, account rails.Account) error {
	offered := s.o.Offered(f.merchant)
	i := slices.IndexFunc(offered, func(r rails.Rail) bool { return r.Name() == name })
	if i < 0 {
		return &AccountError{"the merchant does not offer this rail"}
	}
	if checker, ok := rails.As[rails.Checker](offered[i]); ok {
		if err := checker.Check(rails.Payment{Merchant: f.merchant, Money: f.payout.Money, Note: f.payout.Note, Account: account}); err != nil {
			return &AccountError{account.Hide(err.Error())}
		}
	}
	return nil
}

// store puts an account into the vault as the customer's, so that it is erased with them.
func (s *Service) store(ctx context.Context, f *found, account rails.Account, id string) (*domain.PayeeAccount, error) {
	scope := s.o.Vault.At(f.merchant)
	issued, err := scope.IssuePayees(ctx, vault.Paid{Customer: f.payout.Customer.Pseudonym, Account: account.Text()})
	if err != nil {
		return nil, err
	}
	subject := issued[0].Subject
	if erased := issued[0].Erased; erased != nil { // the customer enters it on purpose
		subject, err = scope.Restore(ctx, erased)
	}
	return &domain.PayeeAccount{Pseudonym: subject.Pseudonym, Commitment: subject.Commitment, ID: id}, err
}

// Opened records that a link was opened, unless the log has that already.
func (s *Service) Opened(ctx context.Context, token string) error {
	f, err := s.find(ctx, token)
	if err == nil && !f.payout.Claim.Opened {
		_, err = s.send(ctx, f, domain.OpenClaimLink{Payout: f.payout.No, Link: f.number})
	}
	return err
}

// send issues a command as the holder of a link. The key is random: the domain recognizes repeats,
// and nobody can use a key up in advance.
func (s *Service) send(ctx context.Context, f *found, c domain.Command) (ledger.Receipt, error) {
	return s.o.Ledger.Do(ctx, ledger.Request{Merchant: f.merchant, Key: "customer:" + uuid.NewString(), Actor: f.payout.Claim.Holder(), Command: c})
}

// do sends a command, and describes the payout afterwards.
func (s *Service) do(ctx context.Context, token string, f *found, c domain.Command) (View, error) {
	receipt, err := s.send(ctx, f, c)
	if err != nil {
		return View{}, err
	}
	view, err := s.Lookup(ctx, token)
	switch refusal := receipt.Refusal(); {
	case err != nil || refusal == nil:
		return view, err
	case refusal.Outcome() == domain.RulePayeeNotOnOrder: // the policy forbids a link that staff have seen
		return View{}, ErrNotFound
	}
	return View{}, ErrTaken
}
