package cli

import (
	"context"
	"fmt"
	"time"

	"github.com/spf13/cobra"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/cli/call"
	"github.com/amends-ledger/amends/internal/cli/print"
	"github.com/amends-ledger/amends/internal/problem"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/exposure"
)

// paging is what the flags of a list say of its size and place.
type paging struct {
	limit       int
	cursor      string
	paged       bool // --cursor was given, if empty: one page, and where the next one begins
	asOf        uint64
	minPosition uint64
	options     []client.Option // of every page
}

// flags adds the flags of a list of things; fixed says that its rows never change
// their place in the log, so that it can be cut off at a position.
func (p *paging) flags(cmd *cobra.Command, things string, fixed bool) {
	f := cmd.Flags()
	f.IntVar(&p.limit, "limit", 0, "maximum number of `"+things+"`, 0 for all (default 100 in tables, 50 with --cursor)")
	f.StringVar(&p.cursor, "cursor", "", "return one page from this `cursor`: '' for the first page, then the cursor printed with each page")
	f.Uint64Var(&p.minPosition, "min-position", 0, "require the view to have reached this log `position`, else exit with code 7")
	if fixed {
		f.Uint64Var(&p.asOf, "as-of-position", 0, "only rows up to this log `position`, for a repeatable list")
	}
}

// list calls fn with the merchant that a list is about, or all of them, when the flags are good
// and the log is long enough.
func (a *app) list(cmd *cobra.Command, p *paging, view string, fn func(context.Context, *call.Session, client.Merchant) error) error {
	p.paged = cmd.Flags().Changed("cursor")
	switch {
	case p.limit < 0:
		return problem.Usage("invalid --limit %d: must not be negative", p.limit)
	case p.paged && p.limit > projections.MaxPage:
		return problem.Usage("invalid --limit %d: a page has at most %d rows", p.limit, projections.MaxPage)
	case p.paged && a.Format == print.AsJSONL:
		return problem.Usage("--cursor cannot be used with -o jsonl, which has no field for the next cursor: use -o json")
	case !p.paged && !cmd.Flags().Changed("limit") && a.Format == print.AsTable:
		p.limit = tableRows
	}
	orders := view == exposure.Name || cmd.Flags().Changed("order") // which may be any number of a stored order
	return a.Dial(cmd.Context(), call.Needs{Views: []string{view}, Orders: orders}, func(ctx context.Context, s *call.Session) error {
		m, err := s.Chosen(ctx)
		if err == nil {
			err = reached(ctx, s, view, int64(p.minPosition))
		}
		if err != nil {
			return err
		}
		p.options = []client.Option{s.Fresh}
		if p.minPosition > 0 {
			p.options = append(p.options, client.MinPosition(int64(p.minPosition)))
		}
		if p.asOf > 0 {
			p.options = append(p.options, client.AsOf(int64(p.asOf)))
		}
		return fn(ctx, s, m)
	})
}

// minPositionWait is how long a list waits for a position that the log does not have
// yet, where another process may still write it: longer than any write takes, and
// short for somebody at a shell.
const minPositionWait = 5 * time.Second

// reached tells how much the log is short of a position. A server says so itself.
func reached(ctx context.Context, s *call.Session, view string, want int64) error {
	if !s.Own || want == 0 {
		return nil
	}
	var last int64
	short, cancel := context.WithTimeout(ctx, minPositionWait)
	defer cancel()
	err := s.Poll(short, func() (bool, error) {
		who, err := s.Caller(ctx)
		last = who.Position
		return last >= want || s.Node != nil, err // where nobody else writes, nothing comes
	})
	if err != nil && !call.Interrupted(err) || last >= want {
		return err
	}
	return &problem.Problem{
		Exit: problem.ExitUnavailable, Code: "VIEW_BEHIND", Message: fmt.Sprintf("view %s is at position %d, %d behind %d", view, last, want-last, want),
		Why: "the view is up to date, but the log has not reached that position", Try: "retry later, or omit --min-position",
	}
}

// pageOf is a page as scripts read it.
type pageOf[S any] struct {
	Rows []S    `json:"rows"`
	Next string `json:"next"` // --cursor of the next page; "" on the last
	AsOf int64  `json:"as_of_position"`
}

// fetching reads a page of a list.
type fetching[R any] func(client.Page, ...client.Option) ([]R, types.Paging, error)

// show writes a list, or one page of it. tell makes of a row what people and scripts see.
func show[R, S any](a *app, p *paging, l print.Listing[S], tell func(R) S, fetch fetching[R]) error {
	if p.paged {
		return showPage(a, p, l, tell, fetch)
	}
	next := ""
	l.Rows = func(yield func(S, error) bool) {
		shown, of := 0, client.Page{}
		for {
			of.Limit = projections.MaxPage
			if p.limit > 0 {
				of.Limit = min(p.limit-shown, projections.MaxPage)
			}
			rows, page, err := fetch(of, p.options...)
			if err != nil {
				var none S
				yield(none, err)
				return
			}
			for _, row := range rows {
				if !yield(tell(row), nil) {
					return
				}
			}
			shown, of.Cursor = shown+len(rows), page.Next
			if page.Next == "" {
				return
			}
			if p.limit > 0 && shown >= p.limit {
				next = page.Next
				return
			}
		}
	}
	err := l.Show(&a.Printer)
	if err == nil && next != "" && a.Format == print.AsTable {
		a.Note("%s", a.Words.Say("list.more", "cursor", next))
	}
	return err
}

func showPage[R, S any](a *app, p *paging, l print.Listing[S], tell func(R) S, fetch fetching[R]) error {
	rows, page, err := fetch(client.Page{Limit: p.limit, Cursor: p.cursor}, p.options...)
	if err != nil {
		return err
	}
	out := pageOf[S]{Rows: []S{}, Next: page.Next, AsOf: page.Position}
	for _, row := range rows {
		out.Rows = append(out.Rows, tell(row))
	}
	if a.Format == print.AsJSON {
		return a.Object(out)
	}
	l.Rows = print.Each(out.Rows)
	if err := l.Show(&a.Printer); err != nil {
		return err
	}
	if page.Next != "" { // beside the output, which may be a script's
		a.Note("%s", a.Words.Say("list.next", "cursor", page.Next))
	}
	return nil
}

// currencyOf is the currency that flags are in where none is named: the merchant's, or the only
// one that there is.
func currencyOf(ctx context.Context, s *call.Session, m client.Merchant, flag string) (only string, err error) {
	if s.Call.Merchant != "" {
		about, err := m.Get(ctx)
		return about.Profile.Currency, err
	}
	for b, err := range s.Merchants(ctx, s.Fresh) {
		if err != nil {
			return "", err
		}
		if only != "" && only != b.Available.Currency {
			return "", problem.Usage("%s requires --currency because the ledger has several currencies", flag)
		}
		only = b.Available.Currency
	}
	if only == "" {
		return "", problem.Usage("%s requires --currency because the ledger has no merchants yet", flag)
	}
	return only, nil
}
