package domain

import (
	"cmp"
	"slices"
	"strings"
)

// Categories of an adjustment.
const (
	AdjustFee         = "fee"         // a provider or bank charged the account
	AdjustFeeRefund   = "fee_refund"  // a fee came back, or was booked too high
	AdjustOverpayment = "overpayment" // a customer received too much, and owes it
	AdjustRepayment   = "repayment"   // of an overpayment
	AdjustWriteOff    = "write_off"   // of an overpayment that will not be repaid; it moves no money
	AdjustLoss        = "loss"        // money left the account, and nobody owes it
	AdjustSurplus     = "surplus"     // the account has more than the books, such as after an underpayment
)

// AdjustmentCategories lists them.
var AdjustmentCategories = []string{AdjustFee, AdjustFeeRefund, AdjustOverpayment, AdjustRepayment, AdjustWriteOff, AdjustLoss, AdjustSurplus}

// adjustmentSigns is the effect of each category on the wallet.
var adjustmentSigns = map[string]int64{
	AdjustFee: -1, AdjustOverpayment: -1, AdjustLoss: -1, AdjustWriteOff: 0, AdjustFeeRefund: 1, AdjustRepayment: 1, AdjustSurplus: 1,
}

// AdjustWallet books a fee, a payment difference or a write-off. The money has already moved, so
// the wallet owes what it cannot cover.
type AdjustWallet struct {
	Category  string `json:"category"` // fee, fee_refund, overpayment, repayment, write_off, loss or surplus
	Money     Money  `json:"money"`
	Reference string `json:"reference"`         // booked only once
	Settles   bool   `json:"settles,omitempty"` // the reference is an open break that offers this entry, and is closed with it
}

// WalletAdjusted is the result of AdjustWallet or ReverseAdjustment.
type WalletAdjusted struct {
	Category  string `json:"category"` // fee, overpayment and loss debit the wallet; fee_refund, repayment and surplus credit it; write_off does neither
	Money     Money  `json:"money"`
	Reference string `json:"reference"`
	// Reverses is the category of the adjustment with this reference that the entry cancels.
	// Category is then the opposite one; a write-off is its own opposite.
	Reverses string `json:"reverses,omitempty"`
}

// Change is what the adjustment adds to the wallet, in minor units; negative for a debit.
func (e WalletAdjusted) Change() int64 { return adjustmentSigns[e.Category] * e.Money.Minor }

// adjustmentKind is the kind of an adjustment's booking. A break's ID takes one debit and one
// credit, whichever command or category books it.
func adjustmentKind(category, reference string) string {
	switch sign := adjustmentSigns[category]; {
	case sign == 0 || !isBreakID(reference):
		return category
	case sign < 0:
		return bookedDebit
	}
	return bookedCredit
}

func (AdjustWallet) spec() spec { return spec{name: "AdjustWallet", kind: ordinary} }

func (c AdjustWallet) event() WalletAdjusted {
	return WalletAdjusted{Category: c.Category, Money: c.Money, Reference: c.Reference}
}

func (c AdjustWallet) booking() (id, reference string, money Money) {
	return c.event().booked(), c.Reference, c.Money
}

func (c AdjustWallet) needsMore(m *Merchant) []ColdKey {
	return appendAffected(nil, m.payoutUnder(c.Reference), "")
}

func (c AdjustWallet) check(currency Currency) error {
	if !slices.Contains(AdjustmentCategories, c.Category) {
		return &Invalid{"category", "must be one of " + strings.Join(AdjustmentCategories, ", ")}
	}
	return cmp.Or(checkPositive("money", c.Money, currency), checkID("reference", c.Reference, MaxReferenceBytes))
}

func (c AdjustWallet) decide(m *Merchant, meta Meta) ([]Event, error) {
	if err := c.check(m.Profile.Currency); err != nil {
		return nil, err
	}
	if failures := m.only(meta, RolePlatform, RoleFinance); failures != nil {
		return refuse(c, "", failures...), nil
	}
	if m.findBooking(c.event().booked()).reversed() {
		return nil, &Invalid{"reference", c.Reference + " was booked and reversed; use another reference"}
	}
	if events, known := m.booked(c); known {
		return events, nil
	}
	if _, ok := addMinor(max(m.Wallet.Credited, m.Wallet.Debited), c.Money.Minor); !ok {
		return nil, &Invalid{"money", "the wallet's totals would exceed the maximum amount"}
	}
	if failures := c.failures(m, meta); failures != nil {
		return refuse(c, "", failures...), nil
	}
	if !c.Settles {
		return []Event{c.event()}, nil
	}
	if money, categories := m.Settlement(c.Reference); money != c.Money || !slices.Contains(categories, c.Category) {
		return nil, &Invalid{"settles", "break " + c.Reference + " does not offer this entry; retrieve the break again"}
	}
	return []Event{c.event(), BreakClosed{Payout: m.Breaks[c.Reference].Payout, Break: c.Reference, Resolution: ResolvedAdjusted}}, nil
}

func (c AdjustWallet) failures(m *Merchant, meta Meta) []Failure {
	b, open := m.Breaks[c.Reference]
	if c.Settles && !open {
		return []Failure{{Rule: RuleBreakMissing, Name: c.Reference}}
	}
	limit := c.Money
	switch c.Category {
	case AdjustFeeRefund:
		limit.Minor = m.Fees
	case AdjustRepayment, AdjustWriteOff:
		limit.Minor = m.Overpaid
	case AdjustSurplus: // unless a payout limits it, it creates money like a top-up
		if p := m.findPayout(b.Payout); !c.Settles || p == nil || c.Money.Minor > p.Money.Minor {
			return m.only(meta, RolePlatform)
		}
	}
	if c.Money.Minor > limit.Minor {
		return []Failure{{Rule: RuleAdjustmentExceeded, Unit: string(limit.Currency), Limit: limit.Amount(), Asked: c.Money.Amount()}}
	}
	return nil
}

func (WalletAdjusted) spec() eventSpec { return eventSpec{"WalletAdjusted", 1, "", none} }

func (e WalletAdjusted) kind() string {
	if e.Reverses != "" {
		return bookedReversal + " of " + e.Reverses
	}
	return adjustmentKind(e.Category, e.Reference)
}

func (e WalletAdjusted) booked() string { return bookingID(e.kind(), e.Reference) }

// reversedBooking names the booking that the event cancels; "" for none.
func (e WalletAdjusted) reversedBooking() string {
	if e.Reverses == "" {
		return ""
	}
	return WalletAdjusted{Category: e.Reverses, Reference: e.Reference}.booked()
}

func (e WalletAdjusted) apply(m *Merchant, _ Meta) {
	minor, sign := e.Money.Minor, adjustmentSigns[e.Category]
	if sign > 0 {
		m.Wallet.credit(minor)
	} else if sign < 0 {
		m.Wallet.debit(minor)
	}
	switch {
	case e.Category == AdjustFee, e.Category == AdjustFeeRefund:
		m.Fees -= sign * minor
	case e.Category == AdjustOverpayment, e.Reverses == AdjustWriteOff:
		m.Overpaid += minor
	case e.Category == AdjustRepayment, e.Category == AdjustWriteOff:
		m.Overpaid -= minor
	}
	if e.Reverses == "" {
		m.noteDifference(e.Reference, sign*minor, e.Category)
	} else {
		m.forgetDifference(e.reversedBooking(), e.Reference, sign < 0)
	}
	m.book(e.kind(), e.Reference, minor)
	if b := m.findBooking(e.booked()); b != nil {
		b.Category = e.Category
	}
	m.rebook(e.reversedBooking(), 0)
}
