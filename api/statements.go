package api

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
	"github.com/amends-ledger/amends/eventstore"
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
func (s *Server) statementRoutes() {
	const path = "/v1/merchants/{merchant}/statements"
	tags := []string{"statements"}
	register(s, huma.Operation{
		OperationID: "import-statement", Method: http.MethodPost, Path: path, DefaultStatus: http.StatusCreated, MaxBodyBytes: maxStatementBytes,
		Summary: "Import and reconcile a rail's statement", Tags: tags, Errors: commandErrors,
		Description: "All lines for a payout are evaluated together. If they show that the money was sent, the payout becomes paid, even if it was recorded as failed. " +
			"Each discrepancy opens one break, however many statements contain the line. A payout that was paid in the period but has no line also opens a break.",
	}, s.importStatement)
	register(s, huma.Operation{
		OperationID: "list-statements", Method: http.MethodGet, Path: path, Summary: "List imported statements, newest first", Tags: tags,
	}, s.listStatements)
	const breaks = "/v1/merchants/{merchant}/breaks"
	register(s, huma.Operation{
		OperationID: "list-breaks", Method: http.MethodGet, Path: breaks, Summary: "List open reconciliation breaks", Tags: tags,
	}, func(ctx context.Context, c *call, _ *OfMerchant) (*bodyOf[types.Breaks], error) {
		body := types.Breaks{Breaks: []types.Break{}}
		err := s.see(ctx, c, func(m *domain.Merchant) {
			body.Revision = m.Rev
			for id, b := range m.Breaks {
				body.Breaks = append(body.Breaks, types.Break{Break: id, Kind: b.Kind, PayoutNo: b.Payout})
			}
		})
		slices.SortFunc(body.Breaks, func(x, y types.Break) int { return cmp.Compare(x.Break, y.Break) })
		return &bodyOf[types.Breaks]{body}, err
	})
	register(s, huma.Operation{
		OperationID: "close-break", Method: http.MethodPost, Path: breaks + "/{break}:close",
		Summary: "Close a break with an explanation", Tags: tags, Errors: commandErrors, Description: "Does not change any balance. Make corrections with a separate request.",
	}, func(ctx context.Context, c *call, in *struct {
		OfMerchant
		Keyed
		Break string `path:"break" maxLength:"128"`
		Body  types.BreakClose
	},
	) (*written[types.Changed], error) {
		return s.change(ctx, c, in.Key, domain.CloseBreak{Break: in.Break, Resolution: in.Body.Resolution, Note: in.Body.Note})
	})
}

func (s *Server) importStatement(ctx context.Context, c *call, in *struct {
	OfMerchant
	Keyed
	DryRun bool `query:"dry_run" doc:"Report the result without recording anything"`
	Body   types.StatementImport
},
) (*written[types.StatementResult], error) {
	if in.Key == "" || len(in.Key) > ledger.MaxKeyBytes-partKeyBytes {
		return nil, ledger.ErrKeyMissing
	}
	whole := domain.ImportStatement{Rail: in.Body.Rail, From: in.Body.From.UTC(), To: in.Body.To.UTC(), Account: in.Body.Account}
	if err := s.see(ctx, c, func(m *domain.Merchant) { whole.Currency = m.Profile.Currency }); err != nil {
		return nil, err
	}
	lines, err := statementLines(in.Body.Lines)
	if err != nil {
		return nil, err
	}
	var parts []domain.StatementPart
	if in.Body.Expected != nil { // then it is a part already
		parts = []domain.StatementPart{{Expected: *in.Body.Expected}}
		for i := range lines {
			parts[0].Lines = append(parts[0].Lines, i)
		}
	} else {
		expected, err := s.paidBetween(ctx, c.merchant, in.Key, &whole)
		if err != nil {
			return nil, err
		}
		parts = domain.StatementParts(lines, expected)
	}
	decide := s.do
	if in.DryRun {
		decide = s.dry
	}
	body := types.StatementResult{Lines: len(lines), Breaks: []types.BreakLine{}, Events: []types.Event{}}
	var last ledger.Receipt
	for n, p := range parts {
		command, key := whole, in.Key
		command.Statement, command.Lines, command.Expected = in.Body.Statement, make([]domain.StatementLine, len(p.Lines)), p.Expected
		for i, at := range p.Lines {
			command.Lines[i] = lines[at]
		}
		if n > 0 { // the first part keeps the names of a statement that has only one
			command.Statement += "/" + strconv.Itoa(n+1)
			key += "/" + strconv.Itoa(n+1)
		}
		if last, err = decide(ctx, c, key, command); err != nil {
			return nil, err
		}
		if no := last.Refusal(); no != nil { // a dry run recalled it
			return nil, s.refused(ctx, c, c.request(key, command), last, no)
		}
		if !in.DryRun {
			s.countUnknown(last)
		}
		body.Repeated = in.DryRun && last.Repeated
		body.Parts++
		statementResult(&body, last.Events)
		body.Events = append(body.Events, events(last)...)
		body.Position = max(body.Position, int64(last.Position))
	}
	return answered(http.StatusCreated, last, body), nil
}

// partKeyBytes is the room that the number of a part takes in a key.
const partKeyBytes = 8

func statementLines(in []types.StatementLine) ([]domain.StatementLine, error) {
	out := make([]domain.StatementLine, len(in))
	for i, l := range in {
		m, err := amount("lines["+strconv.Itoa(i)+"].money", l.Money)
		if err != nil {
			return nil, err
		}
		out[i] = domain.StatementLine{Reference: strings.ToUpper(l.Reference), Money: m, Outcome: l.Outcome, RailID: l.RailID, Code: l.Code, BankDate: l.BankDate}
		if l.SettledAt != nil {
			out[i].SettledAt = l.SettledAt.UTC()
		}
	}
	return out, nil
}

// paidBetween are the merchant's payouts that the rail paid in the statement's period: the
// statement must list each. For a key that was used they are those of that time, so that a retry
// is split into the same parts.
func (s *Server) paidBetween(ctx context.Context, merchant, key string, c *domain.ImportStatement) (payouts []string, err error) {
	first, err := s.o.Ledger.Lookup(ctx, domain.MerchantStream(merchant), key)
	if err != nil {
		return nil, err
	}
	err = s.eachOf(ctx, merchant, func(e domain.Event, rec *eventstore.Recorded, meta domain.Meta) {
		paid, later := e.(domain.PayoutPaid), first.Repeated && rec.Revision >= first.First
		if paid.Rail == c.Rail && !later && !meta.EffectiveAt.Before(c.From) && meta.EffectiveAt.Before(c.To) {
			payouts = append(payouts, paid.Payout)
		}
	}, domain.PayoutPaid{})
	return payouts, err
}

// eachOf calls fn with every event of some types of a merchant, in order.
func (s *Server) eachOf(ctx context.Context, merchant string, fn func(domain.Event, *eventstore.Recorded, domain.Meta), of ...domain.Event) error {
	names := make([]string, len(of))
	for i, e := range of {
		names[i] = domain.TypeName(e)
	}
	for rec, err := range s.o.Store.ReadStream(ctx, domain.MerchantStream(merchant), 0, eventstore.ReadOptions{}) {
		if err != nil {
			return err
		}
		if !slices.Contains(names, rec.Type) {
			continue
		}
		meta, _, err := domain.DecodeMeta(rec.Meta)
		if err != nil {
			return err
		}
		e, err := domain.Decode(rec.Type, rec.Version, rec.Data)
		if err != nil {
			return err
		}
		fn(e, &rec, meta)
	}
	return nil
}

// statementResult adds what a part came to.
func statementResult(out *types.StatementResult, events []domain.Event) {
	for _, e := range events {
		switch e := e.(type) {
		case domain.StatementImported:
			out.Resolved += e.Resolved
		case domain.BreakOpened:
			out.Breaks = append(out.Breaks, breakLine(&e))
		}
	}
}

func breakLine(e *domain.BreakOpened) types.BreakLine {
	side := func(m domain.Money) *types.Money {
		if m.Currency == "" {
			return nil
		}
		amount := money(m.Minor, string(m.Currency))
		return &amount
	}
	return types.BreakLine{
		Break: e.Break, Kind: e.Kind, Reference: e.Reference, PayoutNo: e.Payout, Outcome: e.Outcome, Status: string(e.State), Ours: side(e.Ours), Theirs: side(e.Theirs),
	}
}

func (s *Server) listStatements(ctx context.Context, c *call, _ *OfMerchant) (*bodyOf[types.Statements], error) {
	if err := s.waitForTail(ctx, wallet.Name); err != nil {
		return nil, err
	}
	imports, err := wallet.Statements(ctx, s.o.Views, c.merchant, maxStatements)
	if err != nil {
		return nil, err
	}
	all := make([]types.Statement, len(imports))
	for i, b := range imports {
		st := &b.Event
		all[i] = types.Statement{
			Statement: st.Statement, Rail: st.Rail, From: st.From, To: st.To, Lines: st.Lines, Paid: money(st.Paid.Minor, string(st.Paid.Currency)),
			Returned: money(st.Returned.Minor, string(st.Returned.Currency)), Resolved: st.Resolved, Breaks: st.Breaks,
			ImportedAt: b.EffectiveAt.Time(), Hash: st.Hash, Position: b.Position,
		}
	}
	return &bodyOf[types.Statements]{types.Statements{Statements: all}}, nil
}
