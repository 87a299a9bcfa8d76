package statementfile

import (
	"errors"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/books/bankwords"
	"github.com/amends-ledger/amends/internal/importer"
	"github.com/amends-ledger/amends/internal/sheet"
	"github.com/amends-ledger/amends/internal/sheet/cell"
	"github.com/amends-ledger/amends/internal/sheet/columns"
	"github.com/amends-ledger/amends/internal/sheet/fault"
)

// movement is what a row of an account statement does to the account.
type movement struct {
	outcome   string      // LinePaid for a debit, LineReturned for a credit; "" if no money moved
	amount    cell.Amount // negative for a debit
	unsettled bool        // its status does not say that money moved
	memo      bool        // it never moves money, whatever its status
	fee       bool        // its transaction type says so
	reversal  bool        // the bank takes back an earlier row
	returned  bool        // it was sent back, or is a return
	undone    bool        // its status says that the row itself was taken back, so alone it proves nothing
	field     string      // that has the amount, or the error
	err       error       // why the row cannot be read, which matters only if it is about a payout
}

// Values of the direction field, as columns.Fold leaves them.
var (
	debitWords  = []string{"支出", "支", "借", "借方", "借dr", "出账", "转出", "付", "dbit", "debit", "dr", "d", "out", "s", "soll"}
	creditWords = []string{"收入", "收", "贷", "貸", "贷方", "貸方", "贷cr", "入账", "转入", "crdt", "credit", "cr", "c", "in", "h", "haben"}
)

const (
	// bySign is the direction of a file whose amounts are negative for debits, even if it has none.
	bySign = "signed"
	// Stripe's payout reports differ in the sign of these, so it is ignored.
	stripePayout, stripeReversal = "payout", "payoutreversal"
)

// sentBack has the words with which a row can offset another one.
const sentBack = bankwords.CameBack | bankwords.Refund

// memoKind matches PayPal's memo rows in a download without the column Balance Impact.
var memoKind = regexp.MustCompile(`^(?:Shopping Cart Item|(?:General |Void of )?Authori[sz]ation|(?:Invoice|Request) (?:Sent|Received))$`)

// signs is how a file uses signs, which single rows do not show.
type signs struct {
	signed bool // some amount has a sign
	// positiveDebits is true if debits have no minus sign. A negative one is then a reversal (红字).
	positiveDebits bool
}

func signsOf(file *importer.Table) (s signs, err error) {
	found := errors.New("found")
	err = file.Each(func(row *sheet.Row) error {
		r := Row{file.RowOf(row)}
		field, direction := r.side()
		if direction != "" && !slices.Contains(debitWords, direction) {
			return nil
		}
		a, err := r.Amount(field, "", 2)
		switch {
		case err != nil || isZero(a):
		case a.Sided && !a.Negative: // a bank that marks only credits leaves debits unsigned
		case direction == "":
			s.signed = a.Negative || strings.Contains(r.Text(field), "+")
		default:
			s.positiveDebits = !a.Negative
		}
		if s != (signs{}) {
			return found
		}
		return nil
	}, func(sheet.Mistake) {}) // reported when the rows are read
	if errors.Is(err, found) {
		err = nil
	}
	return s, err
}

// side is the field with a row's amount, and the direction that its column or the row states.
func (r Row) side() (field, direction string) {
	switch {
	case !r.blank("out"):
		return "out", "out"
	case !r.blank("in") || !r.Table.Has("amount"):
		return "in", "in"
	}
	return "amount", columns.Fold(r.Text("direction"))
}

// blank reports whether an amount is missing or zero.
func (r Row) blank(field string) bool {
	if r.Text(field) == "" {
		return true
	}
	a, err := r.Amount(field, "", 2)
	return err == nil && isZero(a)
}

func isZero(a cell.Amount) bool { return strings.Trim(a.Text, "0.") == "" }

// isReversal reports whether a bank's text marks a row as one. In a provider's bill, such words
// are an item's name or a note.
func (r Row) isReversal() bool {
	return !providerLayout.MatchString(r.Table.Layout.Name) && bankwords.Reversal.In(r.allText())
}

// scale is the number of decimals of the row's currency.
func (r Row) scale() int {
	if scale, known := domain.Currency(r.Cell("currency").Currency()).Scale(); known {
		return scale
	}
	return 2
}

// movement reads a row.
func (s signs) movement(r Row) movement {
	field, direction := r.side()
	m := movement{field: field, fee: bankwords.FeeType.In(r.Text("kind"))}
	if field == "in" && r.blank(field) {
		return m
	}
	if impact := r.Text("balance_impact"); strings.EqualFold(impact, "memo") || impact == "" && memoKind.MatchString(r.Text("kind")) {
		return movement{memo: true, unsettled: true}
	}
	if m.amount, m.err = r.Amount(field, "", r.scale()); m.err != nil || isZero(m.amount) {
		return m
	}
	debit := m.amount.Negative
	isStated := field != "amount" || len(r.Table.Columns("direction")) > 0 // by the row, and not for all rows
	switch {
	case m.amount.Sided && isStated && direction != "" && debit != slices.Contains(debitWords, direction):
		m.err = fault.New("statement.sides", "text", strconv.Quote(r.Text(field)))
	case m.amount.Sided:
		direction = bySign
	case direction == "" && !s.signed && !debit:
		m.err = fault.New("statement.unsigned")
	case direction == "" || direction == bySign:
	case direction == stripePayout || direction == stripeReversal:
		debit = direction == stripePayout
	case slices.Contains(debitWords, direction):
		debit = !m.amount.Negative || !s.positiveDebits && !r.isReversal()
	case !slices.Contains(creditWords, direction):
		m.field, m.err = "direction", fault.New("statement.direction", "text", strconv.Quote(r.Text("direction")))
	}
	m.amount.Negative = debit
	feeRefund := !debit && bankwords.FeeRefundType.In(r.Text("kind")) && !bankwords.ReturnedType.In(r.Text("kind"))
	m.fee = m.fee || feeRefund
	// A sender can type any remark, so that never marks a debit as a reversal.
	m.reversal = bankwords.Reversal.In(r.Text("kind")) || debit && slices.Contains(creditWords, direction) ||
		!debit && (slices.Contains(debitWords, direction) || r.isReversal())
	if status := r.Text("status"); status != "" && status != "BOOK" {
		inRemarks := !debit && sentBack.In(r.allText())
		said := sentBack.In(status) || inRemarks
		m.returned = said && !bankwords.Unsettled.In(sentBack.Strip(status))
	}
	if m.outcome = domain.LineReturned; debit {
		m.outcome = domain.LinePaid
	}
	switch status := r.Text("status"); {
	case status == "" || direction == stripeReversal: // whose status is that of the failed payout
	case direction == stripePayout && (strings.EqualFold(status, "failed") || strings.EqualFold(status, "canceled")):
		m.outcome, m.unsettled = domain.LineFailed, true
	case status == "BOOK":
	case m.returned && m.err == nil && bankwords.CameBack.In(status):
		m.undone = debit || bankwords.Undone.In(status)
		m.unsettled = m.undone && bankwords.Unsettled.In(status)
	case bankwords.Unsettled.In(status):
		m.outcome, m.unsettled, m.err = "", true, nil
	case !bankwords.Settled.In(status):
		m.unsettled = true
		m.field, m.err = "status", fault.New("statement.status", "text", strconv.Quote(status))
	}
	return m
}
