// Package bankwords says what the words on a bank's statement mean. Both the reader of statement
// files and the bank reconciliation ask it, so they cannot disagree.
package bankwords

import (
	"regexp"
	"strings"
	"sync"
)

// Meaning is a set of things that a word can say.
type Meaning uint32

// What words say about money that comes back.
const (
	Return   Meaning = 1 << iota // only a bank writes it, and only on a return
	SentBack                     // a customer may write it too
	Reversal                     // the bank takes back an earlier row
	Refund                       // of a sale, or a payout's own note
	SaleRefund
	Repaid   // a customer's hint
	Cause    // why a bank could not deliver
	ShopsOwn // it comes back from others than customers
	Deduction
	Summed

	Unsettled // as a status
	Settled
	Undone // as the status of a credit: it is no return, but was itself taken back

	Sale
	TopUp
	Total        // as a heading
	Intermediary // as a counterparty: not the person behind the transfer

	FeeType       // as a transaction type
	FeeRefundType // as the type of a credit. On a debit, 退费 is a refund to a customer
	ReturnedType  // overrules FeeRefundType: 退费退汇 is a customer's refund that came back
	FeeMention    // a payout's own note may have it too
	Fee           // as a remark: a bank's fee, or somebody's invoice
	BankFee       // as a remark: no invoice
	FeeIncluded
	OfAccount // what a fee is for
	OfSales
	OfTransfers
)

// CameBack has the meanings with which a status says that a transfer did not stay.
const CameBack = Return | SentBack

var compiled sync.Map // of *regexp.Regexp, by Meaning

func (m Meaning) pattern() *regexp.Regexp {
	known, _ := compiled.Load(m)
	if pattern, ok := known.(*regexp.Regexp); ok {
		return pattern
	}
	var words []string
	for _, row := range table {
		if row.meaning&m != 0 {
			words = append(words, row.words)
		}
	}
	pattern := regexp.MustCompile("(?i)" + strings.Join(words, "|"))
	compiled.Store(m, pattern)
	return pattern
}

// In reports whether a text has a word with any of the meanings.
func (m Meaning) In(text string) bool { return m.pattern().MatchString(text) }

// Strip returns a text without the words that have any of the meanings.
func (m Meaning) Strip(text string) string { return m.pattern().ReplaceAllString(text, "") }

var causes = sync.OnceValue(func() map[string]*regexp.Regexp {
	byCode := map[string]*regexp.Regexp{}
	for _, row := range table {
		if row.code != "" {
			byCode[row.code] = regexp.MustCompile("(?i)" + row.words)
		}
	}
	return byCode
})

// CauseCode returns the usual code for the cause that a return's text gives, such as account_closed, or "".
func CauseCode(text string) string {
	for _, row := range table {
		if row.code != "" && causes()[row.code].MatchString(text) {
			return row.code
		}
	}
	return ""
}
