package books

import (
	"cmp"
	"context"
	"net/http"
	"slices"
	"strconv"
	"strings"

	"github.com/danielgtaylor/huma/v2"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/books/reconcile"
	"github.com/amends-ledger/amends/ledger"
	"github.com/amends-ledger/amends/projections/wallet"
)

const (
	// maxStatementBytes leaves each line of the longest statement some 340 bytes.
	maxStatementBytes = 1 << 20
	// maxStatements bounds the list of those that were imported: a year of days of
	// some rails.
	maxStatements = 1_000
)

// statementRoutes are what rails say of payouts: line by line, and one by one.
func (s *Handlers) statementRoutes() {
	const path = "/v1/merchants/{merchant}/statements"
	tags := []string{"statements"}
	route.Add(s.router, huma.Operation{
		OperationID: "import-statement", Method: http.MethodPost, Path: path, DefaultStatus: http.StatusCreated, MaxBodyBytes: maxStatementBytes,
		Summary: "Import and reconcile a rail's statement", Tags: tags, Errors: route.CommandErrors,
		Description: "All lines for a payout are evaluated together. If they show that the money was sent, the payout becomes paid, even if it was recorded as failed. " +
			"Each discrepancy opens one break, however many statements contain the line. A payout that was paid in the period but has no line also opens a break.",
	}, s.importStatement)
	route.Add(s.router, huma.Operation{
		OperationID: "list-statements", Method: http.MethodGet, Path: path, Summary: "List imported statements, newest first", Tags: tags,
	}, s.listStatements)
	const breaks = "/v1/merchants/{merchant}/breaks"
	route.Add(s.router, huma.Operation{
		OperationID: "list-breaks", Method: http.MethodGet, Path: breaks, Summary: "List open reconciliation breaks", Tags: tags,
	}, func(ctx context.Context, c *route.Call, _ *route.OfMerchant) (*route.Body[types.Breaks], error) {
		body := types.Breaks{Breaks: []types.Break{}}
		err := s.View(ctx, c, func(m *domain.Merchant) {
			body.Revision = m.Rev
			for id, b := range m.Breaks {
				body.Breaks = append(body.Breaks, types.Break{Break: id, Kind: b.Kind, PayoutNo: b.Payout, OtherPayout: b.Other})
			}
		})
		slices.SortFunc(body.Breaks, func(x, y types.Break) int { return cmp.Compare(x.Break, y.Break) })
		return route.OK(body), err
	})
	route.Add(s.router, huma.Operation{
		OperationID: "close-break", Method: http.MethodPost, Path: breaks + "/{break}:close",
		Summary: "Close a break with an explanation", Tags: tags, Errors: route.CommandErrors, Description: "Does not change any balance. Make corrections with a separate request.",
	}, func(ctx context.Context, c *route.Call, in *struct {
		route.OfMerchant
		route.Keyed
		Break string `path:"break" maxLength:"128"`
		Body  types.BreakClose
	},
	) (*route.Written[types.Changed], error) {
		return s.Change(ctx, c, in.Key, domain.CloseBreak{Break: in.Break, Resolution: in.Body.Resolution, Note: in.Body.Note})
	})
}

func (s *Handlers) importStatement(ctx context.Context, c *route.Call, in *struct {
	route.OfMerchant
	route.Keyed
	DryRun bool `query:"dry_run" doc:"Report the result without recording anything"`
	Body   types.StatementImport
},
) (*route.Written[types.StatementResult], error) {
	if in.Key == "" || len(in.Key) > reconcile.MaxKeyBytes {
		return nil, ledger.ErrKeyMissing
	}
	b := &in.Body
	lines, err := statementLines(b.Lines)
	if err != nil {
		return nil, err
	}
	parts, err := s.Books.Import(ctx, reconcile.Import{
		Request: c.Request(in.Key, nil), Expected: b.Expected, DryRun: in.DryRun,
		Statement: domain.ImportStatement{Statement: b.Statement, Rail: b.Rail, From: b.From.UTC(), To: b.To.UTC(), Account: b.Account, Lines: lines},
	})
	body := types.StatementResult{Lines: len(lines), Parts: len(parts), Breaks: []types.BreakLine{}, Events: []types.Event{}}
	var last ledger.Receipt
	for _, last = range parts {
		if !in.DryRun {
			s.countUnknown(last)
		}
		body.Repeated = in.DryRun && last.Repeated
		statementResult(&body, last.Events)
		body.Events = append(body.Events, route.Events(last)...)
		body.Position = max(body.Position, int64(last.Position))
	}
	return route.Respond(http.StatusCreated, last, body), err
}

func statementLines(in []types.StatementLine) ([]domain.StatementLine, error) {
	out := make([]domain.StatementLine, len(in))
	for i, l := range in {
		m, err := route.ParseMoney("lines["+strconv.Itoa(i)+"].money", l.Money)
		if err != nil {
			return nil, err
		}
		out[i] = domain.StatementLine{Reference: strings.ToUpper(l.Reference), Money: m, Outcome: l.Outcome, RailID: l.RailID, Code: l.Code, Confirmed: l.Confirmed, BankDate: l.BankDate}
		if l.SettledAt != nil {
			out[i].SettledAt = l.SettledAt.UTC()
		}
	}
	return out, nil
}

// statementResult adds what a part came to.
func statementResult(out *types.StatementResult, events []domain.Event) {
	for _, e := range events {
		switch e := e.(type) {
		case domain.StatementImported:
			out.Resolved += e.Resolved
		case domain.BreakOpened:
			out.Breaks = append(out.Breaks, reconcile.BreakLine(&e))
		}
	}
}

func (s *Handlers) listStatements(ctx context.Context, c *route.Call, _ *route.OfMerchant) (*route.Body[types.Statements], error) {
	if err := s.WaitForTail(ctx, wallet.Name); err != nil {
		return nil, err
	}
	imports, err := wallet.Statements(ctx, s.Views, c.Merchant, maxStatements)
	if err != nil {
		return nil, err
	}
	all := make([]types.Statement, len(imports))
	for i, b := range imports {
		st := &b.Event
		all[i] = types.Statement{
			Statement: st.Statement, Rail: st.Rail, From: st.From, To: st.To, Lines: st.Lines, Paid: route.Money(st.Paid.Minor, string(st.Paid.Currency)),
			Returned: route.Money(st.Returned.Minor, string(st.Returned.Currency)), Resolved: st.Resolved, Breaks: st.Breaks,
			ImportedAt: b.EffectiveAt.Time(), Hash: st.Hash, Position: b.Position,
		}
	}
	return route.OK(types.Statements{Statements: all}), nil
}
