package statementfile

import (
	"context"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/text/explain"
	"github.com/amends-ledger/amends/internal/workflow"
)

// unassignedRow is a statement row whose reference no merchant has.
type unassignedRow struct {
	row  StatementRow
	line domain.StatementLine
}

// RowDefaults returns the currency and time zone for rows that have no merchant and state neither:
// those of the given merchant, or else of the first one.
func (b *Statement) RowDefaults(ctx context.Context, s *Session, merchant string) (domain.Currency, *time.Location, error) {
	if merchant == "" {
		page, err := s.MerchantsPage(ctx, client.Page{Limit: 1}, s.Fresh)
		if err != nil {
			return "", nil, err
		}
		if len(page.Merchants) == 0 {
			return "", nil, ErrNoMerchant
		}
		merchant = page.Merchants[0].Merchant
	}
	m, err := s.profile(ctx, merchant)
	if err != nil {
		return "", nil, err
	}
	zone, err := b.File.Zone(m.zone)
	if err != nil {
		return "", nil, zoneError(err)
	}
	return m.currency, zone, nil
}

// readUnassigned parses the rows that no merchant has, so that their errors are found before anything is imported.
func (b *Statement) readUnassigned(ctx context.Context, s *Session) error {
	if len(b.unassigned) == 0 {
		return nil
	}
	currency, zone, err := b.RowDefaults(ctx, s, "")
	if err != nil {
		return err
	}
	for i := range b.unassigned {
		b.unassigned[i].line = b.unassigned[i].row.Parse(currency, zone)
	}
	return nil
}

// openUnassigned opens a break for each row that moved money and that no merchant has.
func (b *Statement) openUnassigned(ctx context.Context, s *Session, dry bool) (all []LineResult, err error) {
	var known types.Recovery // lists the breaks that are still open
	if dry && len(b.unassigned) > 0 {
		if known, err = s.Recovery(ctx); err != nil {
			return nil, err
		}
	}
	open := map[string]bool{}
	for _, opened := range known.Breaks {
		open[opened.Break] = true
	}
	for _, u := range b.unassigned {
		l := u.line
		r := LineResult{
			Row: u.row.Number, Line: u.row.Line, Reference: l.Reference, Money: l.Money,
			Outcome: l.Outcome, Result: LineAgrees, Words: b.File.Say("line.agrees"), DryRun: dry,
		}
		if l.Outcome != domain.LineFailed {
			r.Result, r.Kind, r.Break = LineBreaks, domain.BreakMissingHere, domain.OpenUnassignedBreak{Rail: b.Rail, Line: l}.Break()
			r.Words = explain.Label(b.File.Lang, explain.BreakKind, r.Kind)
			r.Repeated = open[r.Break]
			open[r.Break] = true
		}
		if r.Result == LineBreaks && !dry {
			out, err := s.OpenUnassignedBreak(ctx, types.UnassignedBreak{Rail: b.Rail, Line: WireLine(l)})
			if err != nil {
				return nil, err
			}
			r.Repeated = out.Replayed
		}
		all = append(all, r)
	}
	return all, nil
}

// WireLine converts a line for the API.
func WireLine(l domain.StatementLine) types.StatementLine {
	wire := types.StatementLine{
		Reference: l.Reference, Money: *workflow.WireMoney(l.Money), Outcome: l.Outcome, RailID: l.RailID, Code: l.Code,
		BankDate: l.BankDate, Confirmed: l.Confirmed,
	}
	if !l.SettledAt.IsZero() {
		wire.SettledAt = &l.SettledAt
	}
	return wire
}
