package node

import (
	"cmp"
	"context"
	"errors"
	"fmt"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/workflow"
	"github.com/amends-ledger/amends/rails"
	"github.com/amends-ledger/amends/rails/sandbox"
)

var errRefusedAccount = errors.New("is required, because a provider has refused the order's account, or a dispute says that it is somebody else's")

// payment is a request with what choosing its account and rail needs.
type payment struct {
	merchant string
	terms    *domain.PayoutTerms
	route    route
	source   string // the policy's payee_source
	account  rails.Account
	wrong    error // why the stored text is no account
}

// routeRequest chooses a request's account and the kind of its claim link, and reports why no rail
// could pay it. An order's account that cannot be paid counts as absent. hasPage means that the
// operator has given the claim page an address, and then every payout can have a link.
func (m *Node) routeRequest(ctx context.Context, merchant string, t *domain.PayoutTerms, hasPage bool) (_ domain.ClaimKind, err error) {
	p := payment{merchant: merchant, terms: t, route: m.route(merchant), source: domain.PayeeSourceNone}
	t.Claim = ""
	history := t.Entry == domain.EntryBackfill // it was paid long ago
	if !history {
		if p.source, err = m.Ledger.PayeeSource(ctx, merchant); err != nil {
			return "", err
		}
	}
	links := m.Claims != nil && !history && (hasPage || p.source != domain.PayeeSourceNone)
	if t.PaidTo() != "" && (links || p.needsAccount()) {
		if p.account, p.wrong, err = m.payees().read(ctx, t.PaidTo()); err != nil {
			return "", err
		}
	}
	absent, err := m.whyAbsent(ctx, &p)
	if err != nil {
		return "", err
	}
	if links {
		known := absent == nil && (t.PayeeOrigin() != "" || p.account != rails.Account{})
		t.Claim = p.claimKind(ctx, known, hasPage)
	}
	switch {
	case t.Claim == domain.ClaimAccount && len(m.offeredRails(merchant)) > 0:
		t.Account = nil // the customer's is checked when it is supplied
		return t.Claim, nil
	case absent != nil:
		return "", &domain.Invalid{Field: "payee", Why: absent.Error() + "; name the account to pay, or correct the order"}
	case p.route.inSandbox():
		if err := m.Live.SandboxBarred(merchant); err != nil {
			return "", workflow.NoRail{Why: "can't be paid: " + err.Error()}
		}
	}
	return t.Claim, p.check(t.Money, t.NoteOnRail())
}

// needsAccount is false in a sandbox without a payee_source. With one, trying the sandbox is no easier
// than paying on a real rail.
func (p *payment) needsAccount() bool {
	return !p.route.inSandbox() || p.source != domain.PayeeSourceNone
}

func (p *payment) claimKind(ctx context.Context, known, hasPage bool) domain.ClaimKind {
	byClaim := p.source == domain.PayeeSourceClaim
	switch {
	case known && (hasPage || byClaim || p.account.Kind == rails.KindWechat): // WeChat's customers confirm through the link
		return domain.ClaimReceipt
	case byClaim, hasPage && (p.source == domain.PayeeSourceNone || !workflow.InConsole(ctx)): // a program delivers its own links
		return domain.ClaimAccount
	}
	return ""
}

// whyAbsent is nil unless the request relies on its order's account, and that cannot be paid. An
// account that the request names is never absent, so staff can try it again with a corrected name.
func (m *Node) whyAbsent(ctx context.Context, p *payment) (why, err error) {
	t := p.terms
	ofOrder := t.Payee == "" && t.Order != nil && (t.Order.Payee != "" || t.Customer != nil && t.Customer.Is(t.Order.Customer))
	if !ofOrder || p.account == (rails.Account{}) || !p.needsAccount() {
		return nil, nil
	}
	unpayable := p.check(t.Money, "")
	if unpayable != nil {
		unit, _ := domain.ParseMoney("1", t.Money.Currency) // every rail can pay it, so the amount is not the cause
		unpayable = p.check(unit, "")
	}
	if _, noRail := errors.AsType[workflow.NoRail](unpayable); noRail {
		othersPay := p.route.open() || len(m.offeredRails(p.merchant)) > 0
		if !othersPay || p.route.awaitsSettings(p.account.Kind) {
			return nil, nil
		}
	}
	if invalid, ok := errors.AsType[*domain.Invalid](unpayable); ok {
		return errors.New(invalid.Why), nil
	}
	refused, err := m.Ledger.AccountRefused(ctx, p.merchant, cmp.Or(t.OrderNo, t.Order.ID), t.PaidTo())
	if refused {
		return errRefusedAccount, err
	}
	return nil, err
}

// awaitsSettings reports whether the rail for a kind is open, but cannot be used on this node.
func (r route) awaitsSettings(kind string) bool {
	rail, _ := r.choose(kind, "")
	_, missing := rail.(unconnected)
	return missing
}

// check asks the rail that would pay. The error is a workflow.NoRail or a *domain.Invalid.
func (p *payment) check(money domain.Money, note string) error {
	refusal := func(rail, why string) string { return "can't be paid by the rail " + rail + ": " + why }
	if p.route.inSandbox() {
		if !p.needsAccount() {
			return nil
		}
		if err := cmp.Or(p.wrong, rails.CheckAccount(p.account, rails.Kinds)); err != nil {
			return &domain.Invalid{Field: "payee", Why: refusal(sandbox.Name, err.Error())}
		}
		return nil
	}
	rail, waits := p.route.choose(p.account.Kind, "")
	if waits != nil {
		return workflow.NoRail{Why: refusal(waits.rail, waits.why)}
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
