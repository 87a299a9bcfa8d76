package conditions

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/books/funds"
	"github.com/amends-ledger/amends/internal/node"
	"github.com/amends-ledger/amends/internal/node/live"
	"github.com/amends-ledger/amends/internal/payout/raildispatch"
	"github.com/amends-ledger/amends/internal/problem"
	"github.com/amends-ledger/amends/internal/text/texts"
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
	if u := s.Node.Stray(); u != nil {
		all = append(all, live.Missing{Rail: u.Rail, What: u.What, Fix: u.Fix})
	}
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

func (s *Source) railIncomplete(context.Context) (all []Finding, _ error) {
	for _, lack := range s.Node.IncompleteRails(s.Home) {
		setting, _, _ := strings.Cut(lack.Tell, " ")
		all = append(all, Finding{
			Rail: lack.Rail, Merchants: s.Node.MerchantsOf(lack.Rail), Subject: setting,
			Detail: "rail " + lack.Rail + " lacks " + setting, Try: lack.Tell,
		})
	}
	return all, nil
}

// maxStuck limits the findings about single payouts. To do has all of them.
const maxStuck = 20

// obstacles leaves out the rails that railMissing reports.
func (s *Source) obstacles() []raildispatch.Obstacle {
	if s.Node.Payer == nil {
		return nil
	}
	return slices.DeleteFunc(s.Node.Payer.Obstacles(), func(o raildispatch.Obstacle) bool { return s.railIsMissing(o.Rail) })
}

func (s *Source) ofRail(rail, code string, cause domain.Cause, why string) Finding {
	return Finding{Rail: rail, Merchants: s.Node.MerchantsOf(rail), Value: code, Cause: cause, Detail: fmt.Sprintf("rail %s: %s: %s", rail, code, why)}
}

// railBlocked adds what the dispatcher does not know: a probe's refusal, and one from before a restart.
func (s *Source) railBlocked(context.Context) (all []Finding, _ error) {
	for _, o := range s.obstacles() {
		if o.Payout == "" {
			all = append(all, s.ofRail(o.Rail, o.Code, o.Cause, o.Do))
		}
	}
	refusals := s.Calls.Refusals()
	for _, rail := range slices.Sorted(maps.Keys(refusals)) {
		known := slices.ContainsFunc(all, func(f Finding) bool { return f.Rail == rail })
		if known || s.railIsMissing(rail) || s.Node.Connected.IsClosed(rail) {
			continue
		}
		r := refusals[rail]
		all = append(all, s.ofRail(rail, r.Code, r.Cause, r.Why))
	}
	return all, nil
}

func (s *Source) payoutStuck(context.Context) (all []Finding, _ error) {
	for _, o := range s.obstacles() {
		if o.Payout != "" && len(all) < maxStuck {
			f := s.ofRail(o.Rail, o.Code, o.Cause, o.Do)
			f.Subject, f.Detail = o.Payout, "payout "+o.Payout+" on "+f.Detail
			all = append(all, f)
		}
	}
	return all, nil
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
func FundsFigures(lang string, r *types.FundsAccount) string {
	if r.Balance == nil {
		return ""
	}
	return texts.In(lang).Say("doctor.funds.figures",
		"currency", r.Currency, "balance", r.Balance.Amount, "wallets", r.Wallets.Amount, "in_flight", r.InFlight.Amount, "time", r.CheckedAt.Format(time.RFC3339))
}

func (s *Source) fundsShort(context.Context) (all []Finding, _ error) {
	results, err := s.FundsResults()
	for _, r := range results {
		if r.Status != types.FundsShortfall {
			continue
		}
		f := Finding{
			Rail: r.Rail, Subject: r.Currency, Value: "-" + r.Shortfall.Amount,
			Detail: fmt.Sprintf("the account of %s is short by %s %s: %s", r.Rail, r.Currency, r.Shortfall.Amount, FundsFigures("en", &r)),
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
			Try:    fmt.Sprintf("amends statement fetch --rail %s --day %s, or download it and run amends statement import", b.Rail, b.Date()),
		}
		if b.Rail == program.Rail {
			f.Try = fmt.Sprintf("download it and run amends statement import --rail %s", b.Rail)
		}
		if s.Node != nil {
			f.Merchants = s.Node.MerchantsOf(b.Rail)
		}
		all = append(all, f)
	}
	return all, err
}
