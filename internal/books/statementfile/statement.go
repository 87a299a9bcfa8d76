package statementfile

import (
	"context"
	"errors"
	"net/http"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/importer"
	"github.com/amends-ledger/amends/internal/sheet/columns"
)

// slashedDate is how spreadsheets write a date in Chinese: with the year first, so that
// it can't be taken for another one.
const slashedDate = "2006/1/2"

// parseTime reads a time of a flag or a file: RFC 3339, or a date, which is midnight UTC.
func parseTime(s string) (time.Time, error) {
	for _, layout := range []string{time.RFC3339, time.DateOnly, slashedDate} {
		if t, err := time.Parse(layout, s); err == nil {
			return t, nil
		}
	}
	return time.Time{}, usage("time", "invalid time %q: use a format such as 2011-03-27 or 2011-03-27T09:41:00Z", s)
}

const (
	// MaxStatementRows bounds the lines about payouts, which are held in memory: a marketplace's month.
	MaxStatementRows = 200_000
	// maxBillRows bounds a statement file. Alipay's has each sale of the account too, and its fee.
	maxBillRows = 5_000_000
)

// Form describes a statement.
var Form = importer.Form{
	About: columns.Statement, Most: MaxStatementRows, Among: maxBillRows, Hint: "statement.bank",
	Fields: []columns.Field{
		importer.Field("reference", columns.Reference, true, "payout_no"),
		unlessMapped(importer.Field("outcome", columns.Text, true, "lines.outcome", "status")),
		unlessMapped(importer.Field("amount", columns.Amount, true)),
		importer.Field("currency", columns.Text, false),
		importer.Field("merchant", columns.Text, false),
		importer.Field("rail_id", columns.Reference, false, "rail_ref"),
		importer.Field("code", columns.Text, false),
		importer.Field("settled_at", columns.Time, false),
		// Of accounts' statements, whose rows are movements of money.
		{Name: "out", Kind: columns.Amount},
		{Name: "in", Kind: columns.Amount},
		{Name: "direction"},
		{Name: "kind"},
		{Name: "status"},
		{Name: "fee", Kind: columns.Amount},
		{Name: "balance", Kind: columns.Amount},
		{Name: "balance_change", Kind: columns.Amount}, // the signed change of the balance, where it differs from amount
		{Name: "balance_impact"},                       // "Memo" if the row moves no money
		{Name: "own_account"},                          // where a file has the balances of several
		{Name: "counterparty_account", Descriptive: true, Synonyms: []string{"对方账号", "对方账户", "對方帳號"}},
		{Name: "counterparty_name", Descriptive: true, Synonyms: []string{"对方户名", "对方名称", "對方戶名", "Counterparty"}},
	},
}

// unlessMapped makes a field optional in a mapping: an account statement has no outcomes, and may
// have its amounts in out and in.
func unlessMapped(f columns.Field) columns.Field {
	f.UnlessMapped = true
	return f
}

// Statement is a statement file with its import options.
type Statement struct {
	File       *importer.Table
	Rail       string
	ID         string    // optional: derived from the rail and the content
	From, To   string    // optional period, as dates or RFC 3339 times; To is exclusive
	Begin, End time.Time // of the provider's day, where the file was fetched: all of the account's
	Accounts   []string  // last digits of the accounts that pay, for a file with several; optional
	AsIs       bool      // a person has checked a file that looks like the wrong one

	Rows []StatementRow // about payouts; set by Read and narrowed by Examine
	// Incomplete is set if the import was interrupted after it had begun to record. Another one resumes it.
	Incomplete bool

	// ToPair counts the payouts of the period that no row names, and that are left to the bank reconciliation.
	ToPair int

	Question Question // that a refused file raises

	payouts      map[string]payout       // of the rows, by number; set by Examine
	chosen       []string                // last digits of the accounts that are read; nil: all
	totals       *totals                 // of an account statement; else nil
	unsure       map[string]bool         // numbers whose rows can only be judged with the ledger; see Resolve
	known        map[string]domain.Money // the payouts among those
	skipped      map[skipReason][]string // the skipped rows that name a payout, for a message
	unassigned   []unassignedRow
	after, until string // see findNeighbours
	gapAfter     string // the last day of the stored file before, if its balance is not where this one begins
	day          string // of the provider, where the file was fetched
}

func (b *Statement) fetched() bool { return !b.End.IsZero() }

// isEmpty reports whether the file is an account's statement without transactions.
func (b *Statement) isEmpty() bool {
	return b.totals != nil && b.totals.steps == 0 && len(b.Rows) == 0 && !b.IsTradeBill()
}

// isStandard reports whether the file is camt or MT940.
func (b *Statement) isStandard() bool {
	return b.File.Layout != nil && b.File.Layout.Name == "bank-statement"
}

const noStatement = "the statement has errors; nothing was imported"

// OnlyTrades reports whether the file is a bill of sales and refunds that names no payout.
// Transfers never appear in such a bill, so comparing it with the ledger would report every payout
// as missing.
func (b *Statement) OnlyTrades() bool { return b.IsTradeBill() && len(b.Rows) == 0 }

// withoutNumbers reports whether the file names no payout, but counts in the bank reconciliation, which
// pairs its rows with payouts.
func (b *Statement) withoutNumbers() bool { return len(b.Rows) == 0 && b.coverage("") != nil }

// StoreOriginal stores the file. It precedes every booking, so that no statement lacks its evidence.
func (b *Statement) StoreOriginal(ctx context.Context, s *Session, parts []Part) error {
	about := types.StatementFileInfo{Name: strings.ToValidUTF8(filepath.Base(b.File.Name), "?"), Rail: b.Rail, Statements: []string{}, Totals: b.Totals()}
	for _, p := range parts {
		if id := p.whole; !slices.Contains(about.Statements, id) {
			about.Statements = append(about.Statements, id)
		}
	}
	if b.File.Options.Encoding != "" {
		about.Encoding = b.File.Table.Encoding
	}
	implied := ""
	if len(parts) > 0 {
		implied = string(parts[0].Currency)
	}
	if about.Period = b.coverage(implied); about.Period != nil {
		about.Movements = b.totals.movements(implied)
	}
	if b.day != "" && about.Period != nil {
		about.Name = fetchedName(b.Rail, b.day, about.Name)
	}
	if b.day != "" && about.Period == nil && b.isEmpty() {
		if err := noteQuietDay(ctx, s, b.Rail, b.day); err != nil {
			return err
		}
	}
	_, err := s.StoreStatementFile(ctx, about, b.File.Original(), s.As...)
	if about.Period != nil && rejectsMovements(err) {
		about.Period, about.Movements = nil, nil
		_, err = s.StoreStatementFile(ctx, about, b.File.Original(), s.As...)
	}
	if said, ok := errors.AsType[*client.Problem](err); ok && len(parts) > 0 && !s.Own && said.Status == http.StatusForbidden {
		return nil // the ledger refuses the import too, and records that
	}
	return err
}
