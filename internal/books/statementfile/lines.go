package statementfile

import (
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/books/bankwords"
	"github.com/amends-ledger/amends/internal/importer"
	"github.com/amends-ledger/amends/internal/sheet/fault"
	"github.com/amends-ledger/amends/internal/text/explain"
)

// Row is a row of a statement file.
type Row struct{ importer.Row }

// StatementRow is a row of a statement that is about a payout.
type StatementRow struct {
	Row
	reference string
	outcome   string
	amount    string // the field that has it
	step      *step  // in an account statement
	undone    bool   // see movement
	account   string // its number, if the file has it
}

// Read finds the rows that are about payouts, and all errors that show without the ledger. It does
// its work only once.
func (b *Statement) Read() error {
	if b.skipped != nil {
		return b.File.Err(noStatement)
	}
	b.chosen = b.Accounts
	return b.read()
}

func (b *Statement) read() error {
	if b.File.Mistakes.Count() > 0 {
		return b.File.Err(noStatement)
	}
	b.Rows, b.unsure, b.skipped = nil, map[string]bool{}, map[skipReason][]string{}
	read := b.readOutcomes
	if IsAccount(b.File) {
		read = b.readAccount
	}
	if err := read(); err != nil {
		return err
	}
	b.checkTransactionIDs()
	return b.File.Err(noStatement)
}

// checkTransactionIDs rejects IDs that a spreadsheet has rounded, which no longer tell one payment
// from another. Fetched files, camt and MT940 have not been through a spreadsheet.
func (b *Statement) checkTransactionIDs() {
	if b.fetched() || b.isStandard() {
		return
	}
	for _, r := range b.Rows {
		if r.transactionID() != "" {
			_, err := r.Reference("rail_id")
			r.Fault("rail_id", err)
		}
	}
}

// readOutcomes reads a table of payouts and their outcomes.
func (b *Statement) readOutcomes() error {
	rows, err := b.hold(b.fetched(), nil)
	constant, negative := !slices.Contains(b.File.Named(), "outcome"), map[bool]bool{}
	for _, r := range rows {
		line := StatementRow{Row: r, reference: r.ownReference(), outcome: r.outcome(), amount: "amount"}
		if found := candidates(line.reference); len(found) == 1 {
			line.reference = found[0].no
		}
		if a, err := r.Amount("amount", "", 2); err == nil && constant && len(negative) < 2 {
			if negative[a.Negative] = true; len(negative) == 2 { // a return would count as a second payment
				r.Fault("amount", fault.New("statement.signs"))
			}
		}
		b.Rows = append(b.Rows, line)
	}
	return err
}

// ownReference is what a row of our own layout names.
func (r Row) ownReference() string {
	if r.Text("reference") == "" {
		r.Fault("reference", fault.New("cell.empty", "field", "reference"))
	}
	return r.ID("reference")
}

// outcome is what a row of our own layout says became of a payout.
func (r Row) outcome() string {
	said := r.Text("outcome")
	code, known := importer.Coded(explain.LineOutcome, said, domain.LinePaid, domain.LineFailed, domain.LineReturned)
	if !known {
		code, known = importer.Coded(explain.State, said, string(domain.Paid), string(domain.Failed), string(domain.Returned))
		code = strings.ToLower(code)
	}
	if !known {
		r.Fault("outcome", fault.New("statement.outcome", "text", strconv.Quote(said)))
	}
	return code
}

// isCalledReturn reports whether the bank says that a credit is a return. A customer may write 退回,
// "returned" or "refund" under a repayment, so such words count only as the row's status.
func (r StatementRow) isCalledReturn() bool {
	return bankwords.Return.In(r.allText()) || sentBack.In(r.Text("status"))
}

// Parse reads the rest of a row; mistakes are noted.
func (r StatementRow) Parse(currency domain.Currency, zone *time.Location) domain.StatementLine {
	l := domain.StatementLine{Reference: r.reference, Outcome: r.outcome, RailID: r.transactionID(), Code: r.Text("code")}
	var ok bool
	if l.Money, _, ok = r.Signed(r.amount, r.Currency(currency, r.amount)); ok && l.Money.Minor == 0 {
		r.Fault(r.amount, fault.New("amount.zero", "text", strconv.Quote(r.Text(r.amount))))
	}
	for _, c := range []struct{ column, text string }{{"reference", l.Reference}, {"rail_id", l.RailID}, {"code", l.Code}} {
		if len(c.text) > domain.MaxReferenceBytes {
			r.TooLong(c.column)
		}
	}
	l.SettledAt = r.Moment("settled_at", zone)
	l.Confirmed = r.step != nil && r.outcome == domain.LineReturned && r.isCalledReturn()
	return l
}

// bankDate is the date that the file shows, if the merchant's calendar has another.
func (r StatementRow) bankDate(file, merchant *time.Location) string {
	at, wall, err := r.Time("settled_at", file)
	if date := wall.Format(time.DateOnly); err == nil && date != at.In(merchant).Format(time.DateOnly) {
		return date
	}
	return ""
}
