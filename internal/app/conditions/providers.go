package conditions

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/app/funds"
	"github.com/amends-ledger/amends/internal/app/live"
	"github.com/amends-ledger/amends/internal/app/node"
	"github.com/amends-ledger/amends/internal/app/problem"
)

// missing lists the providers that a live ledger cannot use here.
func (s *Source) missing(ctx context.Context) ([]live.Missing, error) {
	if s.Node == nil {
		if s.Store == nil {
			return nil, nil
		}
		return live.MissingProviders(ctx, s.Home, s.Store)
	}
	all := s.Node.Missing()
	for _, u := range s.Node.Settings.LastUnapplied() {
		if !u.New {
			continue
		}
		late := live.Missing{What: u.What, Fix: u.Fix}
		if u.Rail != nil {
			late.Rail, late.Merchants = u.Rail.Name, u.Rail.Merchants
		}
		all = append(all, late)
	}
	return all, nil
}

func (s *Source) railMissing(ctx context.Context) (all []Finding, _ error) {
	missing, err := s.missing(ctx)
	for _, m := range missing {
		if m.Rail != "" {
			all = append(all, Finding{Rail: m.Rail, Merchants: m.Merchants, Detail: m.What, Try: m.Fix})
		}
	}
	return all, err
}

func (s *Source) smsMissing(ctx context.Context) (all []Finding, _ error) {
	missing, _ := s.missing(ctx) // railMissing reports it
	for _, m := range missing {
		if m.Rail == "" {
			all = append(all, Finding{Detail: m.What, Try: m.Fix})
		}
	}
	return all, nil
}

// ofOnePayout are the codes of a rails.Trouble that keeps no other payout from being paid.
var ofOnePayout = []string{
	"OTHER_AMOUNT", "OTHER_RECORD", "OTHER_ACCOUNT", "OTHER_CREDENTIALS", "OTHER_CONTENT", "UNKNOWN_STATE",
	"TOO_OLD", "PAYEE_FORGOTTEN", "CANT_BE_PAID", "NOT_CONNECTED",
}

// railBlocked adds what the dispatcher does not know: a probe's refusal, and one from before a restart.
func (s *Source) railBlocked(context.Context) ([]Finding, error) {
	all, refusals := s.troubles(false), s.Calls.Refusals()
	for _, rail := range slices.Sorted(maps.Keys(refusals)) {
		r := refusals[rail]
		known := slices.ContainsFunc(all, func(f Finding) bool { return f.Rail == rail })
		if known || slices.Contains(ofOnePayout, strings.ToUpper(r.Code)) || s.railIsMissing(rail) || s.Node.Connected.IsClosed(rail) {
			continue
		}
		all = append(all, Finding{
			Rail: rail, Merchants: s.Node.MerchantsOf(rail), Value: r.Code, Cause: r.Cause,
			Detail: fmt.Sprintf("rail %s: %s: %s", rail, r.Code, r.Why),
		})
	}
	return all, nil
}

func (s *Source) payoutStuck(context.Context) ([]Finding, error) { return s.troubles(true), nil }

func (s *Source) troubles(onePayout bool) (all []Finding) {
	if s.Node.Payer == nil {
		return nil
	}
	for _, rail := range s.Node.Payer.Troubled() {
		t := s.Node.Payer.Trouble(rail)
		if t == nil || slices.Contains(ofOnePayout, strings.ToUpper(t.Code)) != onePayout || s.railIsMissing(rail) {
			continue
		}
		all = append(all, Finding{
			Rail: rail, Merchants: s.Node.MerchantsOf(rail), Value: t.Code, Cause: t.Cause,
			Detail: fmt.Sprintf("rail %s: %s: %s", rail, t.Code, t.Do),
		})
	}
	return all
}

func (s *Source) railIsMissing(rail string) bool {
	return slices.ContainsFunc(s.Node.Missing(), func(m live.Missing) bool { return m.Rail == rail })
}

func (s *Source) railUnreachable(context.Context) (all []Finding, _ error) {
	for _, rail := range s.Calls.Rails() {
		all = append(all, Finding{Rail: rail, Merchants: s.Node.MerchantsOf(rail), Detail: "rail " + rail + " gave no usable response to its latest calls"})
	}
	return all, nil
}

func (s *Source) smsFailing(ctx context.Context) ([]Finding, error) {
	why, failing := s.Calls.SMS()
	missing, _ := s.smsMissing(ctx)
	if !failing || len(missing) > 0 {
		return nil, nil
	}
	return []Finding{{Detail: "the latest codes were not sent: " + why}}, nil
}

func (s *Source) limitExceeds(ctx context.Context) (all []Finding, _ error) {
	limits, err := s.Node.ExcessLimits(ctx, s.Home)
	for _, l := range limits {
		allowed := l.Allowed.Currency + " " + l.Allowed.Amount
		all = append(all, Finding{
			Rail: l.Rail, Subject: l.Policy + " " + l.Key, Value: allowed,
			Detail: fmt.Sprintf("%s of policy %s is above %s, the default limit of rail %s", l.Key, problem.Quoted(l.Policy), allowed, l.Rail),
		})
	}
	return all, err
}

// FundsResults returns the last funds check.
func (s *Source) FundsResults() ([]types.FundsAccount, error) {
	if s.Node == nil {
		return node.LastFundsCheck(s.Home, s.Now())
	}
	return s.Node.Funds(s.Home).Last()
}

// FundsFigures describes an account whose balance is known.
func FundsFigures(r *types.FundsAccount) string {
	if r.Balance == nil {
		return ""
	}
	return fmt.Sprintf("balance %s %s, wallets %s, in flight %s, as of %s",
		r.Currency, r.Balance.Amount, r.Wallets.Amount, r.InFlight.Amount, r.CheckedAt.Format(time.RFC3339))
}

func (s *Source) fundsShort(context.Context) (all []Finding, _ error) {
	results, err := s.FundsResults()
	for _, r := range results {
		if r.Status != types.FundsShortfall {
			continue
		}
		f := Finding{
			Rail: r.Rail, Subject: r.Currency, Value: "-" + r.Shortfall.Amount,
			Detail: fmt.Sprintf("the account of %s is short by %s %s: %s", r.Rail, r.Currency, r.Shortfall.Amount, FundsFigures(&r)),
		}
		if s.Node != nil {
			f.Merchants = soleMerchant(s.Node.Funds(s.Home).Accounts, r.Rail)
		}
		all = append(all, f)
	}
	return all, err
}

// soleMerchant is empty for a shared account, whose figures no merchant may learn.
func soleMerchant(accounts []funds.Account, name string) []string {
	for _, a := range accounts {
		if a.Name() == name && !a.Default && len(a.Merchants) == 1 {
			return a.Merchants
		}
	}
	return nil
}

func (s *Source) statementMissing(context.Context) (all []Finding, _ error) {
	missing, err := node.MissingStatements(s.Home, s.Node)
	program, _ := s.Home.Program() // err has that failure
	for _, b := range missing {
		if !b.Overdue {
			continue
		}
		f := Finding{
			Rail: b.Rail, Subject: b.Date(),
			Detail: fmt.Sprintf("the statement of %s for %s is missing: %s", b.Rail, b.Date(), b.Reason),
			Try:    fmt.Sprintf("amends statement fetch --rail %s --day %s, or download it and run amends statement import; the next retry then clears this", b.Rail, b.Date()),
		}
		if b.Rail == program.Rail {
			f.Try = fmt.Sprintf("download it and run amends statement import --rail %s; the program's next retry then clears this", b.Rail)
		}
		if s.Node != nil {
			f.Merchants = s.Node.MerchantsOf(b.Rail)
		}
		all = append(all, f)
	}
	return all, err
}
