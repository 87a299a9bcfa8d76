package bank

import (
	"bufio"
	"cmp"
	"errors"
	"io"
	"regexp"
	"strconv"
	"strings"
	"time"

	"github.com/amends-ledger/amends/internal/sheet/cell"
	"github.com/amends-ledger/amends/internal/sheet/delimited"
	"github.com/amends-ledger/amends/internal/sheet/fault"
)

var (
	// movement is field 61: value date, entry date, direction, funds code, amount, type,
	// customer reference, bank reference. Banks omit the amount's comma, and pad with blanks.
	movement = regexp.MustCompile(`^([0-9]{6})([0-9]{4}| {4})?\s*([RE]?[DC])([A-Z])?\s*([0-9]{1,15}(?:[,.][0-9]*)?|,[0-9]+)\s*(?:([A-Z][A-Z0-9 ]{0,3})(.*?))?(?://(.*))?$`)
	// balanceField is field 60 or 62: direction, date, currency, amount. Some banks omit the currency in 62.
	balanceField = regexp.MustCompile(`^([DC])([0-9]{6})([A-Z]{3})?\s*([0-9,.]*)`)
	// feeType matches the types of field 61 for charges and commissions.
	feeType = regexp.MustCompile(`^[NF]?(CHG|COM)$`)
	// subfield numbers the parts of field 86, as banks in Germany (?), Poland (~, <) and Austria write it.
	subfield = regexp.MustCompile(`\n?[?~<>]\n?[0-9]\n?[0-9]\n?`)
	// The other side in a structured field 86: the subfields ?31 and ?32, or the codes IBAN and NAME.
	partyAccount = regexp.MustCompile(`(?:\?31|/IBAN/)([0-9A-Z]+)`)
	partyName    = regexp.MustCompile(`(?:\?32|/NAME/)([^?/]+)`)
	// statedAmount is the original amount or the charges, within field 61 or 86.
	statedAmount = regexp.MustCompile(`/(OCMT|CHGS)/([A-Z]{3})([0-9]+,[0-9]*)`)
	// tag has only the fields that exist, since a wrapped text may continue with ":15:07".
	tag = regexp.MustCompile(`^:(2[0158][A-Z]?|13[DC]?|34F|6[0-5][FM]?|86|90[CD]|NS):`)
)

type mt940Rows struct {
	in       *bufio.Reader
	begun    bool
	number   int // of the line that is read next
	next     string
	ended    bool
	currency string
	account  string
	balances balances
	running  *sum   // of the current statement
	left     []line // balances that follow the last entry
}

func newMT940(r io.Reader) *mt940Rows {
	return &mt940Rows{in: bufio.NewReaderSize(r, cell.MaxText), balances: balances{}, running: &sum{}}
}

// field reads one field with the lines that continue it.
func (m *mt940Rows) field() (name, text string, at int, err error) {
	for {
		if m.next == "" {
			if err := m.line(); err != nil {
				return "", "", 0, err
			}
			continue
		}
		p := tag.FindStringSubmatch(m.next)
		if p == nil { // heads and ends of messages
			m.next = ""
			continue
		}
		name, text, at = p[1], m.next[len(p[0]):], m.number
		for m.next = ""; ; {
			if err := m.line(); errors.Is(err, io.EOF) {
				return name, text, at, nil
			} else if err != nil {
				return "", "", 0, err
			}
			if tag.MatchString(m.next) || m.next == "-" || strings.HasPrefix(m.next, "-}") || strings.HasPrefix(m.next, "{") {
				return name, text, at, nil
			}
			text += "\n" + m.next
			if m.next = ""; len(text) > cell.MaxText {
				return "", "", 0, long(at)
			}
		}
	}
}

func long(line int) error {
	return &delimited.Problem{Line: line, Col: 1, Err: fault.New("text.cell", "most", strconv.Itoa(cell.MaxText))}
}

func (m *mt940Rows) line() error {
	if m.ended {
		return io.EOF
	}
	text, err := m.in.ReadSlice('\n')
	if errors.Is(err, io.EOF) {
		m.ended = true
	} else if errors.Is(err, bufio.ErrBufferFull) {
		return long(m.number + 1)
	} else if err != nil {
		return err
	}
	m.number++
	m.next = strings.Trim(string(text), "\r\n \t\x00\x01\x03\x1a") // SWIFT frames messages with SOH and ETX
	if m.ended && m.next == "" {
		return io.EOF
	}
	return nil
}

func (m *mt940Rows) Read() (cell.Row, error) {
	if !m.begun {
		m.begun = true
		return headerRow(), nil
	}
	for len(m.left) == 0 {
		name, text, at, err := m.field()
		if errors.Is(err, io.EOF) {
			if m.left = m.balances.take(); len(m.left) > 0 {
				break
			}
		}
		if err != nil {
			return nil, err
		}
		switch p := balanceField.FindStringSubmatch(text); {
		case name == "61":
			return m.entry(text, at)
		case name == "25":
			m.account = strings.TrimSpace(text)
		case name == "34F" && len(text) >= len("EUR"): // MT942 has no balances
			m.currency = text[:len("EUR")]
		case p != nil && strings.HasPrefix(name, "60"):
			m.currency = cmp.Or(p[3], m.currency)
			m.running = sumOf(swiftMoney(m.currency, p[4]), directions[p[1]])
		case p != nil && strings.HasPrefix(name, "62"):
			closing := swiftMoney(cmp.Or(p[3], m.currency), p[4])
			m.balances.set(m.account, bookingDate(p[2], ""), directions[p[1]], closing)
			differences := m.running.compare(sumOf(closing, directions[p[1]]))
			m.running = &sum{}
			if len(differences) > 0 {
				differences[0].account = m.account
				return differences[0].row(at), nil
			}
		}
	}
	next := m.left[0]
	m.left = m.left[1:]
	return next.row(m.number), nil
}

// directions are by the mark of field 61. R reverses an entry, and E expects one.
var directions = map[string]string{"D": debit, "C": credit, "RD": credit, "RC": debit, "ED": debit, "EC": credit}

func swiftMoney(currency, amount string) money {
	return money{currency, strings.Replace(amount, ",", ".", 1)}
}

// entry reads field 61 and the fields 86 that follow it.
func (m *mt940Rows) entry(text string, at int) (cell.Row, error) {
	first, details, _ := strings.Cut(text, "\n")
	p := movement.FindStringSubmatch(first)
	if p == nil { // some banks wrap the field before its amount
		first, details, _ = strings.Cut(strings.Replace(text, "\n", "", 1), "\n")
		p = movement.FindStringSubmatch(first)
	}
	if p == nil {
		return nil, &delimited.Problem{Line: at, Col: 1, Err: fault.New("file.other", "what", "MT940 (:61:"+first+")")}
	}
	paid := swiftMoney(m.currency, p[5])
	l := line{
		reference: strings.TrimSpace(p[7]), id: strings.TrimSpace(p[8]), currency: m.currency, direction: directions[p[3]],
		account: m.account, status: "BOOK", booked: bookingDate(p[1], p[2]),
	}
	l.change = paid.signed(l.direction)
	if p[3][0] == 'E' {
		l.status = "PDNG"
	} else {
		m.running.add(paid, l.direction)
	}
	if feeType.MatchString(p[6]) {
		l.kind = feeKind
	} else if p[3][0] == 'R' {
		l.kind = reversalKind
	}
	if details != "" { // the reference has room for 16 characters, and may continue there
		l.reference += "\n" + details
	}
	for strings.HasPrefix(m.next, ":86:") || strings.HasPrefix(m.next, ":NS:") {
		_, info, _, err := m.field()
		if err != nil {
			return nil, err
		}
		l.party = cmp.Or(l.party, partyIn(strings.ReplaceAll(info, "\n", "")))
		if l.text = strings.TrimSpace(l.text + "\n" + subfield.ReplaceAllString(info, "\n")); len(l.text) > cell.MaxText {
			return nil, long(at)
		}
	}
	stated := map[string]money{}
	for _, found := range statedAmount.FindAllStringSubmatch(strings.ReplaceAll(details+l.text, "\n", ""), -1) {
		stated[found[1]] = swiftMoney(found[2], found[3])
	}
	if paid.beforeCharges(stated["CHGS"], l.direction).equal(stated["OCMT"]) {
		paid, l.charges = stated["OCMT"], stated["CHGS"].signed(credit)
	}
	l.amount = paid.decimal()
	return l.row(at), nil
}

func partyIn(info string) (p party) {
	if found := partyAccount.FindStringSubmatch(info); found != nil {
		p.account = found[1]
	}
	if found := partyName.FindStringSubmatch(info); found != nil {
		p.name = found[1]
	}
	return p
}

// bookingDate is the entry date (MMDD) in the year nearest to the value date (YYMMDD), or else the
// value date. A return is often valued on the day of its payment, so the two differ.
func bookingDate(value, entry string) string {
	valued, err := time.Parse("060102", value)
	if err != nil { // interest is valued on February 30
		month, err := time.Parse("0601", value[:4])
		if err != nil || value[4:] < "29" || value[4:] > "31" {
			return value
		}
		valued = month.AddDate(0, 1, -1)
	}
	const halfYear = 183 * 24 * time.Hour
	for year := valued.Year() - 1; year <= valued.Year()+1; year++ {
		if booked, err := time.Parse("20060102", strconv.Itoa(year)+entry); err == nil && booked.Sub(valued).Abs() < halfYear {
			return booked.Format(time.DateOnly)
		}
	}
	return valued.Format(time.DateOnly)
}
