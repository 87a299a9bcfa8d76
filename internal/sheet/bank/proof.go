package bank

import (
	"cmp"
	"math/big"
	"slices"
)

// Difference is the status of a row that follows a statement or a camt entry whose transactions do
// not add up. Its NtryAmt is the amount that the file states, and its Amt the computed one.
const Difference = "DIFF"

// sum adds up the amounts in one currency.
type sum struct {
	currency string // "" until there is an opening balance
	value    big.Rat
}

func sumOf(m money, direction string) *sum {
	s := &sum{}
	if m.value() != nil {
		s.currency = m.Currency
		s.add(m, direction)
	}
	return s
}

func (s *sum) add(m money, direction string) {
	switch v := m.value(); {
	case v == nil || m.Currency != s.currency:
	case direction == debit:
		s.value.Sub(&s.value, v)
	default:
		s.value.Add(&s.value, v)
	}
}

func (s *sum) String() string {
	digits, _ := s.value.FloatPrec()
	return s.value.FloatString(max(digits, 2)) + " " + s.currency
}

// compare returns a Difference, unless the sums are equal or one is unknown.
func (s *sum) compare(stated *sum) []line {
	if s.currency == "" || s.currency != stated.currency || s.value.Cmp(&stated.value) == 0 {
		return nil
	}
	return []line{{status: Difference, amount: s.String(), change: stated.String()}}
}

// isBooked reports whether the line counts towards the booked balance.
func (l *line) isBooked() bool { return !slices.Contains([]string{"PDNG", "INFO", "FUTR"}, l.status) }

// compareDetails checks that an entry's lines add up to its amount, apart from the charges that it
// states. Transactions without an amount in the entry's currency cannot be checked.
func (e *entry) compareDetails(lines []line) []line {
	total, stated := &sum{currency: e.Amount.Currency}, sumOf(e.Amount, e.Direction)
	charges, included := money{total.currency, "0"}, money{}
	for i, l := range lines {
		paid := money{l.currency, l.amount}
		if paid.Currency != total.currency || paid.value() == nil {
			return nil
		}
		total.add(paid, l.direction)
		addCharges(e.Details[i].Charges, &charges, &included)
	}
	gap := new(big.Rat).Sub(&total.value, &stated.value)
	if gap.Abs(gap).Cmp(cmp.Or(charges.value(), gap)) <= 0 {
		return nil
	}
	return total.compare(stated)
}
