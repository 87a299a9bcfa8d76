package cli

import (
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/audit/replay"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/cli/call"
	"github.com/amends-ledger/amends/internal/cli/print"
	"github.com/amends-ledger/amends/internal/policy"
)

// turned is a request that another policy decides otherwise.
type turned struct {
	Merchant string `json:"merchant"`
	replay.Turn
}

// whatIf asks what another policy would have decided.
func whatIf(ctx context.Context, s *call.Session, f *replayFlags) error {
	a := s.Call
	file, err := readPolicy(f.policy)
	if err != nil {
		return err
	}
	m, err := s.Chosen(ctx)
	if err != nil {
		return err
	}
	got, err := m.WhatIf(ctx, types.WhatIf{Policy: policy.JSON(file.limits), Payout: f.payout}, f.when.On())
	if err != nil {
		return err
	}
	if a.Format == print.AsJSON || a.Format == print.AsJSONL {
		return a.Object(got)
	}
	if got.Payout != nil {
		return whatIfPayout(s, got.Payout)
	}
	all := make([]replay.Comparison, len(got.Merchants))
	var rows []turned
	for i := range all {
		if err := json.Unmarshal(got.Merchants[i], &all[i]); err != nil {
			return err
		}
		for _, t := range all[i].Changes {
			rows = append(rows, turned{all[i].Merchant, t})
		}
	}
	turns := print.Listing[turned]{
		Rows: print.Each(rows), Empty: a.Words.Say("none.changes"),
		Columns: []print.Column[turned]{
			{Key: "merchant", Title: "merchant", Value: func(t turned) string { return t.Merchant }},
			{Key: "at", Title: "requested", Value: func(t turned) string { return t.At.In(a.Zones.Of(t.Merchant)).Format(time.DateTime) }},
			{Key: "payout_no", Title: "payout no.", Value: func(t turned) string { return t.Payout }},
			{Key: "amount", Title: "amount", Right: true, Value: func(t turned) string { return t.Amount }},
			{Key: "order_no", Title: "order no.", Value: func(t turned) string { return t.Order }},
			{Key: "before", Title: "before", Value: func(t turned) string { return t.Before }},
			{Key: "after", Title: "after", Value: func(t turned) string { return t.After }},
		},
	}
	if a.Format == print.AsCSV {
		return turns.Show(&a.Printer)
	}
	if err := (print.Listing[outcomeRow]{
		Rows: print.Each(outcomeRows(all)),
		Columns: []print.Column[outcomeRow]{
			{Key: "outcome", Title: "outcome", Value: func(r outcomeRow) string { return r.name }},
			{Key: "currency", Value: func(r outcomeRow) string { return r.currency }},
			{Key: "before", Title: "before", Right: true, Value: func(r outcomeRow) string { return r.before.String() }},
			{Key: "after", Title: "after", Right: true, Value: func(r outcomeRow) string { return r.after.String() }},
		},
	}).Show(&a.Printer); err != nil {
		return err
	}
	fmt.Fprintln(a.Out)
	return turns.Show(&a.Printer)
}

func whatIfPayout(s *call.Session, p *types.WhatIfPayout) error {
	var checks []domain.Check
	if err := json.Unmarshal(p.Checks, &checks); err != nil {
		return err
	}
	if s.Call.Format == print.AsTable {
		fmt.Fprintf(s.Call.Out, "%s  %s %s  %s → %s\n\n", p.PayoutNo, p.Money.Currency, p.Money.Amount, p.Before, p.After)
	}
	return print.Listing[domain.Check]{
		Rows: print.Each(checks),
		Columns: []print.Column[domain.Check]{
			{Key: "try", Value: func(c domain.Check) string { return checkMark(c.Holds) }},
			{Key: "rule", Title: "rule", Value: func(c domain.Check) string { return string(c.Rule) }},
			{Key: "name", Title: "name", Value: func(c domain.Check) string { return c.Name }},
			{Key: "limit", Title: "limit", Right: true, Value: func(c domain.Check) string { return c.Limit }},
			{Key: "used", Title: "used", Right: true, Value: func(c domain.Check) string { return c.Used }},
			{Key: "asked", Title: "requested", Right: true, Value: func(c domain.Check) string { return c.Asked }},
		},
	}.Show(&s.Call.Printer)
}

// outcomeRow is how many requests came to an outcome, before and after.
type outcomeRow struct {
	name, currency string
	before, after  counted
}

type counted struct {
	count int
	sum   domain.Money
}

func (t counted) String() string { return fmt.Sprintf("%d  %s", t.count, t.sum.Amount()) }

// outcomeRows adds up merchants, by currency.
func outcomeRows(all []replay.Comparison) []outcomeRow {
	rows := map[string]*outcomeRow{}
	add := func(currency string, from map[string]replay.Sum, to func(*outcomeRow) *counted) {
		for name, sum := range from {
			row := rows[currency+name]
			if row == nil {
				none := counted{sum: domain.Money{Currency: domain.Currency(currency)}}
				row = &outcomeRow{name, currency, none, none}
				rows[currency+name] = row
			}
			m, _ := domain.ParseMoney(sum.Amount, domain.Currency(currency)) // the ledger wrote it
			t := to(row)
			t.count, t.sum.Minor = t.count+sum.Count, t.sum.Minor+m.Minor
		}
	}
	for i := range all {
		add(all[i].Currency, all[i].Before, func(r *outcomeRow) *counted { return &r.before })
		add(all[i].Currency, all[i].After, func(r *outcomeRow) *counted { return &r.after })
	}
	out := make([]outcomeRow, 0, len(rows))
	for _, key := range slices.Sorted(maps.Keys(rows)) {
		out = append(out, *rows[key])
	}
	return out
}
