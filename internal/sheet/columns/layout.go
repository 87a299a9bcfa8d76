// Package columns knows what the columns of a table say: by the names that the product
// gives them itself, by the headings of exports of marketplaces and payment services, and
// by mappings that people write.
//
// The layouts that are built in stand in layouts/, in the form that people's own mappings
// have. Their headings are those that public programs read these exports by.
package columns

import (
	"embed"
	"path"
	"slices"
	"strings"
	"sync"
	"unicode"

	"golang.org/x/text/width"

	"github.com/amends-ledger/amends/internal/sheet/cell"
)

// What tables are about.
const (
	Orders    = "orders"
	Payouts   = "payouts"
	Statement = "statement"
	Elsewhere = "paid_elsewhere"
)

// Layout is how the files of one source are read.
type Layout struct {
	Name  string
	Title string // for people
	For   string // Orders, Payouts, Statement or Elsewhere

	Marks    []string            // headings that tell these files from all others; "a|b" is either
	Columns  map[string][]string // headings by field; of several the first that says something counts
	Fixed    map[string]string   // what every row says that the file does not, by field
	Ignored  []string            // headings of columns that are deliberately not read
	Remarks  []string            // those of a hand-kept table's unread columns that had a value in only some rows
	Pay      []string            // the values with which its rows are taken: HEADING:VALUE, or a status
	Seen     []string            // the values that those answers were given for: HEADING:HASH
	Reasons  map[string]string   // the code for each of its own words, or for Any; Skip leaves the rows out
	Rows     string              // how rows of one order belong together; see the constants
	Totals   string              // BeforeRefunds or AfterRefunds; "" is BeforeRefunds
	Negative string              // Refund, or "" if a negative total is an error
	Zone     string              // of times without an offset: an IANA name; "" is the merchant's
	Dates    string              // DayFirst, MonthFirst or YearFirst, where a file does not show it
	Decimal  string              // Point or Comma, likewise
	Ends     []string            // beginnings of rows behind which no more rows of the table come
}

// What the answers about a hand-kept table may name besides headings and cells.
const (
	Empty  = "(empty)"  // an empty cell
	Number = "(number)" // any number, code or date
	Sheet  = "(sheet)"  // as a heading: the name of a row's sheet
	Any    = "*"        // every word that has no answer of its own
	Skip   = "-"
)

// How several rows of one order belong together.
const (
	Add  = "add"  // each has a part of the amounts
	Same = "same" // each repeats the amounts of the whole
)

// How a file of orders shows refunds.
const (
	BeforeRefunds = "before_refunds" // the total is what the customer paid at first
	AfterRefunds  = "after_refunds"  // refunds are already deducted from it
	Refund        = "refund"         // a row with a negative total is a refund of its order
)

// How a file writes what could be read in two ways.
const (
	DayFirst   = "dmy"
	MonthFirst = "mdy"
	YearFirst  = "ymd"
	Point      = "point"
	Comma      = "comma"
)

//go:embed layouts
var files embed.FS

// BuiltIn are the layouts that the product knows, by name. Who gets them may change the
// slice, and nothing in it.
func BuiltIn() []*Layout { return slices.Clone(builtIn()) }

var builtIn = sync.OnceValue(func() (all []*Layout) {
	entries, err := files.ReadDir("layouts")
	if err != nil {
		panic("columns: " + err.Error()) // they are a part of the program
	}
	for _, e := range entries {
		text, err := files.ReadFile(path.Join("layouts", e.Name()))
		if err != nil {
			panic("columns: " + err.Error())
		}
		l, err := Parse(e.Name(), text)
		if err != nil {
			panic("columns: " + err.Error())
		}
		all = append(all, l)
	}
	return all
})

// Field is something that a table may say.
type Field struct {
	Name         string
	Need         bool
	UnlessMapped bool // Need does not apply where a mapping names columns
	Descriptive  bool // it decides nothing, so of columns that disagree the first counts
	Once         bool // like an amount, a merged cell counts only in its first row
	Kind         Kind
	Headings     []string // that say it, beside its name
	// Fallbacks are headings, in order of preference, for a table that has none of the others.
	// Those of an optional field apply only if an earlier, required field needed its own: in a
	// table with our headings, "status" may mean something else.
	Fallbacks []string
	// Synonyms are the last resort: the first of them that the table has is read, and no other.
	Synonyms []string
	// WithUnit comes after even those: this heading before any parentheses, as in "Amount ($)". The reader checks the unit.
	WithUnit string
}

// Kind is how the cells of a field are read.
type Kind uint8

const (
	// Text is any text.
	Text Kind = iota
	// Reference names something by its digits and letters.
	Reference
	// Amount is money.
	Amount
	// Time is a time or a date.
	Time
)

// Fold normalizes a heading, ignoring case, width, spaces, line breaks and punctuation between words:
// "Order No." is order_no, and "金额（元）" is "金额(元)".
func Fold(heading string) string {
	said, _ := cell.Cell{Text: heading}.Said()
	if strings.ContainsFunc(said, func(r rune) bool { return r > unicode.MaxASCII }) { // it allocates, and ASCII has one width
		said = width.Fold.String(said)
	}
	return strings.Map(func(r rune) rune {
		switch r {
		case ' ', '\t', '\n', '\r', '\v', '\u2028', '_', '.', '-':
			return -1
		case '賬': // Traditional Chinese writes "account" in two ways
			return '帳'
		}
		return r
	}, strings.ToLower(said))
}
