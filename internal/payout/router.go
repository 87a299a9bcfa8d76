package payout

import (
	"cmp"
	"context"
	"errors"
	"fmt"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/orders/orderno"
	"github.com/amends-ledger/amends/internal/workflow"
	"github.com/amends-ledger/amends/ledger"
	"github.com/amends-ledger/amends/rails"
)

// Router takes the last two steps of a request, which depend on what a node has connected.
type Router struct {
	Ledger  *ledger.Ledger
	RailsOf func(merchant string) Rails
	// ReadAccount returns the account behind a pseudonym, or what is wrong with it. Both are zero
	// for a value that is no account at all.
	ReadAccount func(ctx context.Context, pseudonym string) (account rails.Account, wrong, err error)
	// GoLive records the node's rails, unless the log has them. A request from before that would be voided as
	// a test. It may be nil.
	GoLive      func(context.Context) error
	SandboxName string
	Claims      bool // claim links can be issued
	ClaimPage   bool // the operator has given the claim page an address, so every payout can have a link
}

// Rails are the rails that may spend one merchant's wallet.
type Rails interface {
	InSandbox() bool
	// SandboxBarred returns why the sandbox must not pay for the merchant, or nil.
	SandboxBarred() error
	// Choose returns the real rail for a kind of account. If there is none, name and why say which one is missing.
	Choose(kind string) (rail rails.Rail, name, why string)
	// AwaitsSettings reports whether the rail for a kind is open, but cannot be used on this node.
	AwaitsSettings(kind string) bool
	// PayAccounts reports whether a real rail takes payouts that already have their account.
	PayAccounts() bool
	// PayClaims reports whether a customer who claims a payout has a rail to choose.
	PayClaims() bool
}

var errRefusedAccount = errors.New("is required, because a provider has refused the order's account, or a dispute says that it is somebody else's")

// payment is a request with what its claim link and its rail depend on.
type payment struct {
	*Router
	merchant string
	terms    *domain.PayoutTerms
	rails    Rails
	source   string // the policy's payee_source
	account  rails.Account
	wrong    error // why the stored text is no account
	absent   error // why the order's account, which the request relies on, cannot be paid
	byClaim  bool  // the customer supplies the account, which is checked then
}

// Route takes both steps for terms that already have their order, customer and account.
func (r *Router) Route(ctx context.Context, merchant string, t *domain.PayoutTerms) error {
	p, err := r.chooseClaim(ctx, merchant, t)
	if err != nil {
		return err
	}
	return p.checkRail(t.Money)
}

// chooseClaim sets the kind of the request's claim link. An order's account that cannot be paid
// counts as absent, so the customer may be asked for another.
func (r *Router) chooseClaim(ctx context.Context, merchant string, t *domain.PayoutTerms) (p payment, err error) {
	p = payment{Router: r, merchant: merchant, terms: t, rails: r.RailsOf(merchant), source: domain.PayeeSourceNone}
	if r.GoLive != nil && !p.rails.InSandbox() {
		if err := r.GoLive(ctx); err != nil {
			return p, err
		}
	}
	history := t.Entry == domain.EntryBackfill && p.rails.InSandbox() // it was paid long ago
	if t.Entry == domain.EntryBackfill && !history {
		t.Mode = "live"
	}
	if !history {
		p.source, err = r.Ledger.PayeeSource(ctx, merchant)
		if err != nil {
			return p, err
		}
	}
	wantsLinks := r.ClaimPage || p.source != domain.PayeeSourceNone
	links := r.Claims && wantsLinks && !history
	readsAccount := links || p.needsAccount()
	if readsAccount && t.PaidTo() != "" {
		p.account, p.wrong, err = r.ReadAccount(ctx, t.PaidTo())
		if err != nil {
			return p, err
		}
	}
	p.absent, err = p.whyAbsent(ctx)
	if err != nil || !links {
		return p, err
	}
	t.Claim = p.claimKind(ctx)
	p.byClaim = t.Claim == domain.ClaimAccount && p.rails.PayClaims()
	if p.byClaim {
		t.Account = nil
	}
	return p, nil
}

// needsAccount is false in a sandbox without a payee_source. With one, trying the sandbox is no easier
// than paying on a real rail.
func (p *payment) needsAccount() bool {
	return !p.rails.InSandbox() || p.source != domain.PayeeSourceNone
}

func (p *payment) claimKind(ctx context.Context) domain.ClaimKind {
	named := p.terms.PayeeOrigin() != "" || p.account != rails.Account{}
	known := named && p.absent == nil
	byPolicy := p.source == domain.PayeeSourceClaim
	hasReceipt := p.ClaimPage || byPolicy || p.account.Kind == rails.KindWechat  // WeChat's customers confirm through the link
	staffTypeIt := p.source != domain.PayeeSourceNone && workflow.InConsole(ctx) // a program delivers its own links
	switch {
	case known && hasReceipt:
		return domain.ClaimReceipt
	case byPolicy, p.ClaimPage && !staffTypeIt:
		return domain.ClaimAccount
	}
	return ""
}

// whyAbsent is nil unless the request relies on its order's account, and that cannot be paid. An
// account that the request names is never absent, so staff can try it again with a corrected name.
func (p *payment) whyAbsent(ctx context.Context) (why, err error) {
	t := p.terms
	if !p.reliesOnOrder() || p.account == (rails.Account{}) || !p.needsAccount() {
		return nil, nil
	}
	unpayable := p.askRail(t.Money, "")
	if unpayable != nil {
		unpayable = p.askRail(oneUnit(t.Money.Currency), "")
	}
	if _, noRail := errors.AsType[workflow.NoRail](unpayable); noRail {
		othersPay := p.rails.PayAccounts() || p.rails.PayClaims()
		if !othersPay || p.rails.AwaitsSettings(p.account.Kind) {
			return nil, nil
		}
	}
	if invalid, ok := errors.AsType[*domain.Invalid](unpayable); ok {
		return errors.New(invalid.Why), nil
	}
	refused, err := p.Ledger.AccountRefused(ctx, p.merchant, cmp.Or(t.OrderNo, t.Order.ID), t.PaidTo())
	if refused {
		return errRefusedAccount, err
	}
	return nil, err
}

func (p *payment) reliesOnOrder() bool {
	t := p.terms
	if t.Payee != "" || t.Order == nil {
		return false
	}
	ordersCustomer := t.Customer != nil && t.Customer.Is(t.Order.Customer)
	return t.Order.Payee != "" || ordersCustomer
}

// oneUnit is an amount that every rail can pay, so a rail that rejects it rejects the account.
func oneUnit(currency domain.Currency) domain.Money {
	unit, _ := domain.ParseMoney("1", currency) // the ledger reports an unknown currency
	return unit
}

// checkRail returns why no rail could pay the request with this amount: a workflow.NoRail or a *domain.Invalid.
func (p *payment) checkRail(money domain.Money) error {
	switch {
	case orderno.IsSample(p.terms.OrderNo) && !p.rails.InSandbox():
		return &domain.Invalid{Field: "order_no", Why: "is a sample order of the sandbox, which no real rail pays; use one of the shop's own orders"}
	case p.byClaim:
		return nil
	case p.absent != nil:
		return &domain.Invalid{Field: "payee", Why: p.absent.Error() + "; name the account to pay, or correct the order"}
	case p.rails.InSandbox():
		if err := p.rails.SandboxBarred(); err != nil {
			return workflow.NoRail{Why: "can't be paid: " + err.Error()}
		}
	}
	return p.askRail(money, p.terms.NoteOnRail())
}

// askRail asks the rail that would pay.
func (p *payment) askRail(money domain.Money, note string) error {
	refusal := func(rail, why string) string { return "can't be paid by the rail " + rail + ": " + why }
	if p.rails.InSandbox() {
		if !p.needsAccount() {
			return nil
		}
		if err := cmp.Or(p.wrong, rails.CheckAccount(p.account, rails.Kinds)); err != nil {
			return &domain.Invalid{Field: "payee", Why: refusal(p.SandboxName, err.Error())}
		}
		return nil
	}
	rail, missing, why := p.rails.Choose(p.account.Kind)
	if rail == nil {
		return workflow.NoRail{Why: refusal(missing, why)}
	}
	if closed, ok := rails.As[rails.Closed](rail); ok {
		return workflow.NoRail{Why: refusal(rail.Name(), closed.Closed().Error())}
	}
	checker, ok := rails.As[rails.Checker](rail)
	if !ok {
		return nil
	}
	err := checker.Check(rails.Payment{Merchant: p.merchant, Money: money, Payee: p.terms.PaidTo(), Note: note, Account: p.account})
	switch {
	case err == nil:
		return nil
	case len(checker.Accounts()) == 0:
	case p.wrong != nil: // the rail only knows that there is none
		err = p.wrong
	case p.terms.Claim == "" && p.account == (rails.Account{}):
		err = fmt.Errorf("%w; with the setting claims.url, customers supply their own", err)
	}
	return &domain.Invalid{Field: "payee", Why: refusal(rail.Name(), err.Error())}
}
