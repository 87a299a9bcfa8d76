package bank

import (
	"cmp"
	"encoding/xml"
	"errors"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/amends-ledger/amends/internal/sheet/cell"
	"github.com/amends-ledger/amends/internal/sheet/delimited"
	"github.com/amends-ledger/amends/internal/sheet/fault"
	"github.com/amends-ledger/amends/internal/sheet/pack"
)

// entry is Ntry: one line of the account, of which a batch has many transactions.
type entry struct {
	Amount    money  `xml:"Amt"`
	Direction string `xml:"CdtDbtInd"`
	Reversal  string `xml:"RvslInd"`
	Status    struct {
		Text        string `xml:",chardata"`
		Code        string `xml:"Cd"` // since version 8
		Proprietary string `xml:"Prtry"`
	} `xml:"Sts"`
	Booked     day             `xml:"BookgDt"`
	Valued     day             `xml:"ValDt"`
	Bank       string          `xml:"AcctSvcrRef"`
	Reference  string          `xml:"NtryRef"`
	Code       transactionCode `xml:"BkTxCd"`
	Instructed money           `xml:"AmtDtls>InstdAmt>Amt"`
	Charges    []charge        `xml:"Chrgs"`
	Batch      string          `xml:"NtryDtls>Btch>PmtInfId"`
	Details    transactions    `xml:"NtryDtls>TxDtls"`
	Info       string          `xml:"AddtlNtryInf"`
}

type day struct {
	Date string `xml:"Dt"`
	Time string `xml:"DtTm"`
}

// text drops the offset that an xs:date may have.
func (d day) text() string {
	date := strings.TrimSpace(d.Date)
	return cmp.Or(strings.TrimSpace(d.Time), date[:min(len(date), len(time.DateOnly))])
}

type transaction struct {
	EndToEnd   string          `xml:"Refs>EndToEndId"`
	Instr      string          `xml:"Refs>InstrId"`
	Payment    string          `xml:"Refs>PmtInfId"`
	ID         string          `xml:"Refs>TxId"`
	Own        []string        `xml:"Refs>Prtry>Ref"`
	Bank       string          `xml:"Refs>AcctSvcrRef"`
	Amount     money           `xml:"Amt"`
	Paid       money           `xml:"AmtDtls>TxAmt>Amt"` // before version 3
	Instructed money           `xml:"AmtDtls>InstdAmt>Amt"`
	Direction  string          `xml:"CdtDbtInd"`
	Code       transactionCode `xml:"BkTxCd"`
	Charges    []charge        `xml:"Chrgs"`
	Texts      []string        `xml:"RmtInf>Ustrd"`
	Reference  []string        `xml:"RmtInf>Strd>CdtrRefInf>Ref"`
	Remarks    []string        `xml:"RmtInf>Strd>AddtlRmtInf"`
	Info       string          `xml:"AddtlTxInf"`
	Returned   string          `xml:"RtrInf>Rsn>Cd"`
	ReturnInfo []string        `xml:"RtrInf>AddtlInf"`

	Debtor          holder  `xml:"RltdPties>Dbtr"`
	DebtorAccount   account `xml:"RltdPties>DbtrAcct"`
	Creditor        holder  `xml:"RltdPties>Cdtr"`
	CreditorAccount account `xml:"RltdPties>CdtrAcct"`
}

type holder struct {
	Name      string `xml:"Nm"`
	PartyName string `xml:"Pty>Nm"` // in later versions
}

// otherSide is the party that is not the account's holder. A return may keep the roles of its payment.
func (t *transaction) otherSide(l *line, own account) party {
	debtor := party{t.DebtorAccount.number(), t.Debtor.Name + t.Debtor.PartyName}
	creditor := party{t.CreditorAccount.number(), t.Creditor.Name + t.Creditor.PartyName}
	switch {
	case creditor.account != "" && creditor.account == own.number():
		return debtor
	case debtor.account != "" && debtor.account == own.number(), l.direction == debit, t.Returned != "", l.kind == reversalKind:
		return creditor
	}
	return debtor
}

// transactionCode is BkTxCd.
type transactionCode struct {
	SubFamily   string `xml:"Domn>Fmly>SubFmlyCd"`
	Proprietary string `xml:"Prtry>Cd"` // often the type of MT940, such as NCHG+808
}

func (c transactionCode) isFee() bool {
	own, _, _ := strings.Cut(strings.TrimSpace(c.Proprietary), "+")
	return slices.Contains([]string{"CHRG", "FEES", "COMM", "COMT", "COME", "COMI"}, strings.TrimSpace(c.SubFamily)) || feeType.MatchString(own)
}

// charge is Chrgs: one charge up to version 2, later a list of records.
type charge struct {
	Amount    money    `xml:"Amt"`
	Direction string   `xml:"CdtDbtInd"`
	Included  string   `xml:"ChrgInclInd"`
	Records   []charge `xml:"Rcrd"`
}

// addCharges sums the charges, and those that the bank marks as included in the entry's amount.
func addCharges(charges []charge, all, included *money) {
	for _, c := range charges {
		addCharges(c.Records, all, included)
		if c.Amount.Currency != all.Currency || c.Amount.value() == nil {
			continue
		}
		*all = all.plus(c.Amount, c.Direction == credit)
		if c.Included == "true" || c.Included == "1" {
			*included = included.plus(c.Amount, c.Direction == credit)
		}
	}
}

// account is Acct, and balance is Bal.
type (
	account struct {
		IBAN  string `xml:"Id>IBAN"`
		Other string `xml:"Id>Othr>Id"`
	}
	balance struct {
		Type      string `xml:"Tp>CdOrPrtry>Cd"`
		Amount    money  `xml:"Amt"`
		Direction string `xml:"CdtDbtInd"`
		Day       day    `xml:"Dt"`
	}
)

// granted is what one entry may have of a document: some ten thousand transactions.
const granted = 32 << 20

// transactions are as many as a statement may have rows.
type transactions []transaction

const maxTransactions = 30_000

// UnmarshalXML adds one.
func (t *transactions) UnmarshalXML(d *xml.Decoder, start xml.StartElement) error {
	if len(*t) == maxTransactions {
		return pack.ErrPart
	}
	*t = append(*t, transaction{})
	return d.DecodeElement(&(*t)[len(*t)-1], &start)
}

func (a account) number() string { return strings.TrimSpace(a.IBAN + a.Other) }

type camtRows struct {
	in    *pack.XML
	d     *xml.Decoder
	begun bool
	left  []line
	at    int // line of the document where the entry begins

	account  account
	balances balances

	running, closing *sum // of the current statement
	closingAt        int  // line
}

func newCamt(r io.Reader) *camtRows {
	in := pack.NewXML(r)
	return &camtRows{in: in, d: xml.NewTokenDecoder(in), balances: balances{}, running: &sum{}, closing: &sum{}}
}

func (c *camtRows) Read() (cell.Row, error) {
	if !c.begun {
		c.begun = true
		return headerRow(), nil
	}
	c.in.Grant(granted)
	for len(c.left) == 0 {
		token, err := c.d.Token()
		if errors.Is(err, io.EOF) {
			if c.left = c.balances.take(); len(c.left) > 0 {
				break
			}
			return nil, io.EOF
		}
		if start, ok := token.(xml.StartElement); ok {
			err = c.element(start)
		}
		if end, ok := token.(xml.EndElement); ok && (end.Name.Local == "Stmt" || end.Name.Local == "Rpt") {
			c.left, c.at = c.running.compare(c.closing), cmp.Or(c.closingAt, c.at)
			c.running, c.closing = &sum{}, &sum{}
		}
		if err != nil {
			return nil, c.broken(err)
		}
	}
	next := c.left[0]
	c.left = c.left[1:]
	if next.status != ClosingBalance {
		next.account = c.account.number()
	}
	return next.row(c.at), nil
}

// element reads an element that is needed, and enters any other.
func (c *camtRows) element(start xml.StartElement) (err error) {
	switch start.Name.Local {
	case "Acct":
		c.account = account{}
		err = c.d.DecodeElement(&c.account, &start)
	case "Bal":
		var b balance
		at, _ := c.in.At()
		if err = c.d.DecodeElement(&b, &start); b.Type == ClosingBalance {
			c.balances.set(c.account.number(), b.Day.text(), b.Direction, b.Amount)
		}
		switch stated := sumOf(b.Amount, strings.TrimSpace(b.Direction)); {
		case (b.Type == "OPBD" || b.Type == "PRCD") && c.running.currency == "":
			c.running = stated
		case b.Type == ClosingBalance && (c.closing.currency == "" || stated.currency == c.running.currency):
			c.closing, c.closingAt = stated, at
		}
	case "Ntry":
		c.at, _ = c.in.At()
		var e entry
		err = c.d.DecodeElement(&e, &start)
		c.left = e.lines(c.account)
		if c.left[0].isBooked() {
			c.running.add(e.Amount, e.Direction)
			c.left = append(c.left, e.compareDetails(c.left)...)
		}
	}
	return err
}

func (c *camtRows) broken(err error) error {
	line, col := c.in.At()
	return &delimited.Problem{Line: line, Col: col, Err: fault.New("file.other", "what", "XML ("+err.Error()+")")}
}

// lines are the movements of an entry: its transactions, or itself where it names none. The
// direction of a reversal is that of the reversal itself.
func (e *entry) lines(own account) []line {
	if len(e.Details) == 0 {
		e.Details = transactions{{}}
	}
	e.Direction = strings.TrimSpace(e.Direction)
	all := make([]line, len(e.Details))
	for i := range e.Details {
		t := &e.Details[i]
		l := line{
			reference: t.EndToEnd, id: cmp.Or(t.Bank, e.Bank), code: t.Returned, direction: cmp.Or(strings.TrimSpace(t.Direction), e.Direction),
			status: strings.TrimSpace(e.Status.Text + e.Status.Code + e.Status.Proprietary), booked: cmp.Or(e.Booked.text(), e.Valued.text()),
			change: money{e.Amount.Currency, "0"}.signed(credit),
		}
		if i == 0 {
			l.change = e.Amount.signed(e.Direction)
		}
		if cmp.Or(t.Code, e.Code).isFee() {
			l.kind = feeKind
		} else if flag := strings.TrimSpace(e.Reversal); flag == "true" || flag == "1" {
			l.kind = reversalKind
		}
		// Banks cut a remittance text into elements of a fixed length, also within a number.
		texts := slices.Concat([]string{strings.Join(t.Texts, "\n"), t.Instr, t.ID}, t.Own, t.Reference, t.Remarks, t.ReturnInfo, []string{t.Info})
		if len(e.Details) == 1 { // a batch's texts and amounts say nothing of one payment
			texts = append(texts, t.Payment, e.Batch, e.Reference, e.Info)
			t.Instructed = cmp.Or(t.Instructed, e.Instructed)
			if stated := cmp.Or(t.Amount, t.Paid).value(); stated == nil || stated.Sign() == 0 {
				t.Amount = e.Amount
			}
		}
		if len(t.Charges) == 0 && i == 0 {
			t.Charges = e.Charges
		}
		l.text = strings.Join(slices.DeleteFunc(texts, func(s string) bool { return s == "" }), "; ")
		l.party = t.otherSide(&l, own)
		e.setAmounts(&l, t)
		all[i] = l
	}
	return all
}

// setAmounts separates a transaction's payment from the charges that its amount includes.
func (e *entry) setAmounts(l *line, t *transaction) {
	paid := cmp.Or(t.Amount, t.Paid, t.Instructed)
	charges, included := money{e.Amount.Currency, "0"}, money{e.Amount.Currency, "0"}
	addCharges(t.Charges, &charges, &included)
	switch net := paid.beforeCharges(included, l.direction); {
	case charges.Text == "0" || l.kind == feeKind:
		charges = money{}
	case paid.beforeCharges(charges, l.direction).equal(t.Instructed):
		paid = t.Instructed
	case paid.equal(e.Amount) && !paid.equal(t.Instructed) && net.value() != nil:
		paid = net
	}
	l.amount, l.currency, l.charges = paid.decimal(), paid.Currency, charges.signed(credit)
}
