package domain

import (
	"crypto/sha256"
	"encoding/base64"
	"encoding/binary"
	"slices"
	"strconv"
	"time"
)

// ImportStatement imports a rail or bank statement (對賬單) for a merchant and reconciles
// each line with its payout. A line resolves a payout whose outcome is unknown; any other
// discrepancy opens a break.
//
// A long statement is imported in parts. Each part has its own ID, and all lines for a
// payout must be in the same part.
type ImportStatement struct {
	Statement string    `json:"statement"` // the rail's statement ID; imported only once per merchant, unless it is withdrawn
	Rail      string    `json:"rail"`
	From      time.Time `json:"from"` // start of the period, inclusive
	To        time.Time `json:"to"`   // end of the period, exclusive
	Currency  Currency  `json:"currency"`
	// At most 300 lines (MaxStatementLines), in statement order.
	Lines []StatementLine `json:"lines,omitempty"`
	// At most 300 payouts of this part that the records list as paid in the period. Each one
	// that was paid in the period and has no line opens a break. The list may contain extra
	// payouts but must not omit any.
	Expected []string `json:"expected,omitempty"`
	// Account marks a bank's account statement. Its serial numbers are not the provider's
	// transaction IDs, so its lines are identified by their dates.
	Account bool `json:"account,omitempty"`
}

// StatementLine is one line of a statement.
type StatementLine struct {
	Reference string    `json:"reference"` // reference submitted to the rail: the payout number
	Money     Money     `json:"money"`
	Outcome   string    `json:"outcome"` // paid, failed or returned
	RailID    string    `json:"rail_id,omitempty"`
	Code      string    `json:"code,omitempty"` // why it failed or came back
	SettledAt time.Time `json:"settled_at,omitzero"`
	// BankDate is the line's date in the bank's calendar. Default: the merchant's day at SettledAt.
	BankDate string `json:"bank_date,omitempty"`
	// Confirmed is set if an account statement calls a credit a return. Otherwise the customer may have sent it.
	Confirmed bool `json:"confirmed,omitempty"`
}

// What a line can say. Returned is money that went out and came back.
const (
	LinePaid     = "paid"
	LineFailed   = "failed"
	LineReturned = "returned"
)

// StatementImported summarises an imported statement. The resulting outcomes and breaks
// follow it.
type StatementImported struct {
	Statement string    `json:"statement"`
	Rail      string    `json:"rail"`
	From      time.Time `json:"from"`
	To        time.Time `json:"to"`
	Lines     int       `json:"lines,omitempty"`
	Paid      Money     `json:"paid"`               // sum of the paid lines in the statement's currency
	Returned  Money     `json:"returned"`           // sum of the returned lines
	Hash      string    `json:"hash"`               // SHA-256 of the lines, base64url
	Resolved  int       `json:"resolved,omitempty"` // payouts whose outcome the statement resolved
	Breaks    int       `json:"breaks,omitempty"`   // number of breaks opened
	Expected  int       `json:"expected,omitempty"` // payouts that were expected to have a line
	// Payouts are those with a matching line that shows the payment.
	Payouts []string `json:"payouts,omitempty"`
	// Marks identify, by payout, the transaction IDs first seen in this statement; a different
	// ID means a different payment. Each is the first 9 bytes of the ID's SHA-256, base64url.
	Marks map[string]string `json:"marks,omitempty"`
	// Entries are the payments that an account statement shows, and the credits that match a
	// recovery.
	Entries []MatchedEntry `json:"entries,omitempty"`
	// Repeats are the lines that show a known break or return. These remain while any statement shows them.
	Repeats []RepeatedLine `json:"repeats,omitempty"`
	// StillMissing are the payouts with an open MISSING_THERE break that this statement lacks too.
	StillMissing []string `json:"still_missing,omitempty"`
}

// Statement is one that was imported.
type Statement struct {
	Hash      string
	Breaks    int  `json:",omitempty"` // opened under its ID, also before a withdrawal
	Withdrawn bool `json:",omitempty"`
	resident       // cache bookkeeping
}

func (ImportStatement) spec() spec { return spec{name: "ImportStatement", kind: ordinary} }

func (c ImportStatement) needsMore(m *Merchant) (keys []ColdKey) {
	for i := range c.Lines {
		no := payoutOfReference(c.Lines[i].Reference)
		if c.Lines[i].Outcome == LineFailed {
			keys = m.appendPromiseOf(keys, no)
		} else {
			keys = m.appendMissing(keys, no)
		}
	}
	return keys
}

// stable also omits Account, the bank dates and Confirmed, which earlier releases did not send for the same file.
func (c ImportStatement) stable() Command {
	c.Expected, c.Account, c.Lines = nil, false, slices.Clone(c.Lines)
	for i := range c.Lines {
		c.Lines[i].BankDate, c.Lines[i].Confirmed = "", false
	}
	return c
}

func (c ImportStatement) decide(m *Merchant, meta Meta) ([]Event, error) {
	if err := c.check(m.Profile.Currency); err != nil {
		return nil, err
	}
	if failures := m.only(meta, RolePlatform, RoleFinance); failures != nil {
		return refuse(c, "", failures...), nil
	}
	hash := c.hash()
	if known := m.findStatement(c.Statement); known.stands() {
		if known.Hash == hash || known.Hash == c.exactHash() {
			return nil, nil
		}
		return refuse(c, "", Failure{Rule: RuleStatementExists, Name: c.Statement}), nil
	}
	return reconcile(m, &c, hash, meta)
}

func (c *ImportStatement) check(currency Currency) error {
	if err := checkID("statement", c.Statement, MaxStatementBytes); err != nil {
		return err
	}
	if err := checkID("rail", c.Rail, MaxIDBytes); err != nil {
		return err
	}
	if err := checkMoney("currency", Money{0, c.Currency}, currency); err != nil {
		return err
	}
	if !c.From.Before(c.To) {
		return &Invalid{"to", "must be later than from"}
	}
	if n := max(len(c.Lines), len(c.Expected)); n > MaxStatementLines {
		return &Invalid{"lines", "has " + itoa(n) + " entries; one part can have at most " + itoa(MaxStatementLines)}
	}
	for i := range c.Lines {
		if err := c.Lines[i].check(c, "lines["+strconv.Itoa(i)+"]."); err != nil {
			return err
		}
	}
	for _, no := range c.Expected {
		if err := checkID("expected", no, MaxReferenceBytes); err != nil {
			return err
		}
	}
	return nil
}

func (l *StatementLine) check(c *ImportStatement, at string) error {
	if err := checkID(at+"reference", l.Reference, MaxReferenceBytes); err != nil {
		return err
	}
	if err := checkPositive(at+"money", l.Money, ""); err != nil {
		return err
	}
	if err := checkOptionalID(at+"rail_id", l.RailID, MaxReferenceBytes); err != nil {
		return err
	}
	if err := checkOptionalID(at+"code", l.Code, MaxReferenceBytes); err != nil {
		return err
	}
	if l.Outcome != LinePaid && l.Outcome != LineFailed && l.Outcome != LineReturned {
		return &Invalid{at + "outcome", "must be " + LinePaid + ", " + LineFailed + " or " + LineReturned}
	}
	if _, err := time.Parse(time.DateOnly, l.BankDate); l.BankDate != "" && err != nil {
		return &Invalid{at + "bank_date", "is not a date, such as 2026-03-02"}
	}
	if !l.SettledAt.IsZero() && (l.SettledAt.Before(c.From) || !l.SettledAt.Before(c.To)) {
		return &Invalid{at + "settled_at", "must be within the statement's period"}
	}
	return nil
}

// hash tells two statements apart that claim the same id: by the period, and by what
// the lines say, in any order. When each was settled is not in it, since a file that is
// saved again may write that otherwise.
func (c *ImportStatement) hash() string {
	lines := make([]string, len(c.Lines))
	for i := range c.Lines {
		l := &c.Lines[i]
		b := appendField(nil, l.Reference)
		b = binary.BigEndian.AppendUint64(b, uint64(l.Money.Minor))
		b = appendField(b, string(l.Money.Currency))
		b = appendField(b, l.Outcome)
		lines[i] = string(appendField(b, l.RailID))
	}
	slices.Sort(lines)
	b := c.hashed()
	for _, l := range lines {
		b = append(b, l...)
	}
	return textOf(b)
}

// hashed begins with what both hashes cover. Each field has its length before it, so
// no two lists of lines have the same bytes.
func (c *ImportStatement) hashed() []byte {
	b := appendField(nil, c.Rail)
	b = binary.BigEndian.AppendUint64(b, uint64(c.From.UnixNano()))
	return binary.BigEndian.AppendUint64(b, uint64(c.To.UnixNano()))
}

// exactHash covers every member of every line, in their order. Logs have it of
// statements that were imported before hash was what it is.
func (c *ImportStatement) exactHash() string {
	b := c.hashed()
	for i := range c.Lines {
		l := &c.Lines[i]
		b = appendField(b, l.Reference)
		b = binary.BigEndian.AppendUint64(b, uint64(l.Money.Minor))
		b = appendField(b, string(l.Money.Currency))
		b = appendField(b, l.Outcome)
		b = appendField(b, l.RailID)
		b = appendField(b, l.Code)
		settled := int64(0)
		if !l.SettledAt.IsZero() {
			settled = l.SettledAt.UnixNano()
		}
		b = binary.BigEndian.AppendUint64(b, uint64(settled))
	}
	return textOf(b)
}

// markOf stands for a number: a statement has many, and each may be long.
func markOf(railID string) string {
	if railID == "" {
		return ""
	}
	sum := sha256.Sum256([]byte(railID))
	return base64.RawURLEncoding.EncodeToString(sum[:9])
}

func textOf(b []byte) string {
	sum := sha256.Sum256(b)
	return base64.RawURLEncoding.EncodeToString(sum[:])
}

// needs are the payouts that the lines name and those that are looked for.
func (c ImportStatement) needs() []ColdKey {
	var keys []ColdKey
	if c.Statement != "" {
		keys = append(keys, ColdKey{ColdStatement, c.Statement})
	}
	seen := make(map[string]bool, len(c.Lines)+len(c.Expected))
	add := func(no string) {
		if no != "" && !seen[no] {
			seen[no] = true
			keys = append(keys, ColdKey{ColdPayout, no})
		}
	}
	for i := range c.Lines {
		add(payoutOfReference(c.Lines[i].Reference))
	}
	for _, no := range c.Expected {
		add(no)
	}
	return keys
}

func (StatementImported) spec() eventSpec { return eventSpec{"StatementImported", 1, "", none} }

func (e StatementImported) apply(m *Merchant, _ Meta) {
	s := m.findStatement(e.Statement)
	if s == nil {
		s = new(Statement)
		m.addStatement(e.Statement, s)
	}
	s.Hash, s.Withdrawn = e.Hash, false
	s.Breaks += e.Breaks
	m.idle(ColdStatement, e.Statement, &s.resident)
	e.addSources(m)
	for _, entry := range e.Entries {
		p := m.findPayout(entry.Payout)
		if minor := entry.Recovered.Minor; minor > 0 {
			p.addTransfer(Transfer{Channel: matched, RailID: entry.Mark, Entry: entry.Entry, Recovered: minor, Statements: &[]string{e.Statement}})
		} else {
			p.addDebit(entry, e.Statement)
		}
		if !p.IsOpen() {
			m.idle(ColdPayout, p.No, &p.resident)
		}
	}
	for _, no := range e.Payouts {
		p := m.findPayout(no)
		p.addStatement(e.Statement)
		if mark := e.Marks[no]; mark != "" {
			p.Mark = mark
		}
		if !p.IsOpen() {
			m.idle(ColdPayout, no, &p.resident)
		}
	}
}
