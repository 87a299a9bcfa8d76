package claims

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/privacy/vault"
	"github.com/amends-ledger/amends/rails"
	"github.com/amends-ledger/amends/rails/sandbox"
)

// Status is a payout's state as its customer sees it.
type Status string

// The statuses of a working link.
const (
	Open       Status = "open"       // the payout needs an account
	InReview   Status = "in_review"  // the claim awaits the merchant's approval
	Processing Status = "processing" // on its way, held back, or of unknown outcome
	Confirm    Status = "confirm"    // the provider waits for the customer
	Paid       Status = "paid"
	Failed     Status = "failed"   // failed, returned or paid to somebody else, for good
	Replaced   Status = "replaced" // another payout of its promise has taken its place
)

// Rail is a rail that the customer can choose.
type Rail struct {
	Name  string
	Kinds []string // of the accounts that it pays; none if it needs no account
}

// View is what the holder of a link may know.
type View struct {
	Status           Status
	Merchant, Payout string // IDs
	Shop, Zone       string // the merchant's name and time zone
	Money            domain.Money
	Promise          domain.PromiseSummary
	Reason           string // code
	ReasonLabel      string
	OrderNo          string
	Note             string // to the buyer
	Opened           bool   // the log has the link's first opening

	// Why the provider refused or failed the latest transfer, if it has.
	Cause domain.Cause
	Why   string

	// Only while the status is Open.
	ExpiresAt    time.Time
	Rails        []Rail
	Rejected     bool // the provider rejected the previous account
	AttemptsLeft int

	Rail                 string
	AccountKind, Account string // the account is masked
	Confirmation         string // what the provider needs to ask the customer; see rails.Result.Waits
	PaidAt               time.Time
	Reference            string // ours, as the provider has it
	ProviderReference    string
	CanDispute           bool
	Case                 *Case // nil unless the customer has complained
}

// found is a copy of the state behind a working link.
type found struct {
	link
	payout      domain.Payout
	promise     domain.PromiseSummary
	paidInstead bool // the customer has received another payout of the promise
	profile     domain.Profile
	reasonLabel string
	source      string // the policy's payee_source
}

// find returns ErrNotFound unless the link works.
func (s *Service) find(ctx context.Context, token string) (f *found, err error) {
	l, err := s.verify(ctx, token)
	if err != nil {
		return nil, err
	}
	// The log may have lost a claim or a revocation.
	if state, err := s.o.Ledger.Recovery(ctx); err != nil || state.Active {
		return nil, errors.Join(ErrUnavailable, err)
	}
	err = s.o.Ledger.ViewPayouts(ctx, l.merchant, []string{l.payout}, func(m *domain.Merchant) {
		if p := m.Payouts[l.payout]; p != nil && m.LinkWorks(p, l.number, s.o.Clock.Now()) {
			f = &found{link: l, payout: *p, profile: m.Profile, reasonLabel: m.Adopted.Policy.ReasonLabels[p.Reason], source: m.Adopted.Policy.PayeeSource}
			f.payout.Claim = new(*p.Claim)
			f.promise, f.paidInstead = m.PromiseOf(p).Summary(s.o.Clock.Now()), m.PaidByAnother(p)
		}
	})
	if err != nil {
		return nil, err
	}
	if f == nil {
		return nil, ErrNotFound
	}
	if customer := f.payout.Customer.Pseudonym; customer != "" {
		if erased, err := s.o.Vault.At(f.merchant).Forgotten(ctx, customer); err != nil {
			return nil, err
		} else if erased {
			return nil, ErrNotFound
		}
	}
	return f, nil
}

func statusOf(p *domain.Payout, promise domain.PromiseSummary, paidInstead bool) Status {
	own := slices.IndexFunc(promise.Payouts, func(other domain.PromisePayout) bool { return other.No == p.No })
	later := promise.Payouts[own+1:]
	switch {
	case p.AwaitsClaim():
		return Open
	case p.State == domain.AwaitingApproval:
		return InReview
	case p.IsOpen() && paidInstead:
		return Replaced
	case p.Confirming:
		return Confirm
	case p.IsOpen():
		return Processing
	case p.Reached():
		return Paid
	case len(later) > 0:
		return Replaced
	}
	return Failed
}

func (s *Service) describe(ctx context.Context, f *found) (View, error) {
	p := &f.payout
	v := View{
		Status: statusOf(p, f.promise, f.paidInstead), Merchant: f.merchant, Payout: p.No, Shop: f.profile.Name, Zone: f.profile.Zone,
		Money: p.Money, Promise: f.promise, OrderNo: p.Order, Reason: p.Reason, ReasonLabel: f.reasonLabel, Note: p.Claim.Note, Opened: p.Claim.Opened,
	}
	if a := p.AttemptsSoFar(); p.WaitsAfterRefusal() {
		v.Cause, v.Why = a.Cause, a.Why
	} else if v.Status == Open || v.Status == Failed && p.State == domain.Failed {
		v.Cause, v.Why = p.Claim.Cause, p.Claim.Why
	}
	if v.Status == Open {
		v.ExpiresAt, v.Rejected, v.AttemptsLeft = p.Deadline, p.Claim.Transfer > 1, domain.MaxTransfers+1-p.Claim.Transfer
		for _, r := range s.o.Offered(f.merchant) {
			offer := Rail{Name: r.Name()}
			if checker, ok := rails.As[rails.Checker](r); ok {
				offer.Kinds = checker.Accounts()
			} else if r.Name() == sandbox.Name && f.source != "" && f.source != domain.PayeeSourceNone { // rehearse the real form
				offer.Kinds = rehearsedKinds(s.o.StagedKinds(f.merchant))
			}
			v.Rails = append(v.Rails, offer)
		}
		return v, nil
	}
	v.Rail = p.Claim.Rail
	if p.Rail != "" {
		v.Rail, v.Reference = p.Rail, p.Reference()
	}
	if v.Status == Confirm {
		v.Confirmation = p.Asked
	}
	if v.Status == Paid {
		v.PaidAt, v.ProviderReference = p.ClosedAt, p.RailID
	}
	var err error
	if v.Case, err = s.caseOf(ctx, f); err != nil {
		return View{}, err
	}
	v.CanDispute = !p.IsOpen() && !p.Claim.Disputed && (v.Case == nil || v.Case.Outcome != "")
	account, err := s.account(ctx, f.merchant, p)
	if account != (rails.Account{}) {
		v.AccountKind, v.Account = account.Kind, vault.Mask(vault.Payee, account.Text())
	}
	return v, err
}

// account is the account that a payout goes to; the zero value if it has none or that was erased.
func (s *Service) account(ctx context.Context, merchant string, p *domain.Payout) (rails.Account, error) {
	pseudonym := p.Payee
	if pseudonym == "" {
		pseudonym = p.Customer.Pseudonym
	}
	if pseudonym == "" {
		return rails.Account{}, nil
	}
	text, _, err := s.o.Vault.At(merchant).Reveal(ctx, pseudonym)
	if errors.Is(err, vault.ErrErased) || errors.Is(err, vault.ErrUnknown) {
		err = nil
	}
	account, _ := rails.ReadAccount(text) // a nickname is no account
	return account, err
}

// rehearsedKinds are the staged kinds that a customer can type, or all such kinds if there are
// none: the sandbox cannot rehearse a WeChat login.
func rehearsedKinds(staged []string) []string {
	typed := []string{rails.KindAlipay, rails.KindBank}
	if kinds := slices.DeleteFunc(slices.Clone(typed), func(kind string) bool { return !slices.Contains(staged, kind) }); len(kinds) > 0 {
		return kinds
	}
	return typed
}
