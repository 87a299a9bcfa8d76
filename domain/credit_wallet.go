package domain

// CreditWallet records a top-up (充值) reported by the platform.
type CreditWallet struct {
	Money     Money  `json:"money"`
	Reference string `json:"reference"` // unique reference of the transfer, e.g. a bank statement line; booked only once
}

// WalletCredited adds to the available balance.
type WalletCredited CreditWallet

// DebitWallet deducts from the available balance for something other than a payout. Under
// the ID of a dispute whose payout has recoveries, it corrects a recovery that was too high.
type DebitWallet struct {
	Money     Money  `json:"money"`
	Reference string `json:"reference"`
	Payout    string `json:"-"` // must be empty; it keeps the command convertible to its event
}

// WalletDebited is the result of DebitWallet. Its payout is not stored as payout_no, because
// readers treat such events as steps of a payment and not as movements of the wallet.
type WalletDebited struct {
	Money     Money  `json:"money"`
	Reference string `json:"reference"`
	Payout    string `json:"recovered_from,omitempty"` // the payout whose recovered amount the debit reduces; absent in a withdrawal
}

func (CreditWallet) spec() spec { return spec{name: "CreditWallet", kind: ordinary} }

func (c CreditWallet) booking() (id, reference string, money Money) {
	return bookingID(bookedCredit, c.Reference), c.Reference, c.Money
}

func (c CreditWallet) needs() []ColdKey {
	if c.Reference == "" {
		return nil
	}
	return []ColdKey{{ColdBooking, bookingID(bookedCredit, c.Reference)}, {ColdBooking, reversalID(c.Reference, c.Money)}}
}

func (c CreditWallet) needsMore(m *Merchant) []ColdKey {
	return CloseBreak{Break: c.Reference}.needsMore(m)
}

func (DebitWallet) spec() spec { return spec{name: "DebitWallet", kind: ordinary} }

func (c DebitWallet) booking() (id, reference string, money Money) {
	return bookingID(bookedDebit, c.Reference), c.Reference, c.Money
}

func (c DebitWallet) needs() []ColdKey {
	if c.Reference == "" {
		return nil
	}
	keys := []ColdKey{{ColdBooking, bookingID(bookedDebit, c.Reference)}}
	if no, _ := parseDisputeID(c.Reference); no != "" {
		keys = append(keys, ColdKey{ColdPayout, no})
	}
	return keys
}

func (c DebitWallet) needsMore(m *Merchant) []ColdKey {
	if p := m.disputedPayout(c.Reference); p != nil {
		return m.appendMissing(nil, p.No)
	}
	return CloseBreak{Break: c.Reference}.needsMore(m)
}

func (c CreditWallet) decide(m *Merchant, meta Meta) ([]Event, error) {
	if err := checkPositive("money", c.Money, m.Profile.Currency); err != nil {
		return nil, err
	}
	if err := checkOptionalID("reference", c.Reference, MaxReferenceBytes); err != nil {
		return nil, err
	}
	if failures := m.only(meta, RolePlatform); failures != nil {
		return refuse(c, "", failures...), nil
	}
	// A feed that reports the reversed top-up again must not credit it again.
	if m.findBooking(reversalID(c.Reference, c.Money)) != nil {
		return refuse(c, "", Failure{Rule: RuleTopUpReversed, Name: c.Reference}), nil
	}
	if events, known := m.booked(c); known && !m.findBooking(bookingID(bookedCredit, c.Reference)).reversed() {
		return events, nil
	}
	if _, ok := addMinor(m.Wallet.Credited, c.Money.Minor); !ok {
		return nil, &Invalid{"money", "the wallet's total credits would exceed the maximum amount"}
	}
	return []Event{WalletCredited(c)}, nil
}

// decide: what payouts hold can't be taken.
func (c DebitWallet) decide(m *Merchant, meta Meta) ([]Event, error) {
	if c.Payout != "" {
		return nil, &Invalid{"payout", "must be empty: the reference determines it"}
	}
	if err := checkPositive("money", c.Money, m.Profile.Currency); err != nil {
		return nil, err
	}
	if err := checkOptionalID("reference", c.Reference, MaxReferenceBytes); err != nil {
		return nil, err
	}
	if failures := m.only(meta, RolePlatform); failures != nil {
		return refuse(c, "", failures...), nil
	}
	if events, known := m.booked(c); known {
		return events, nil
	}
	debited := WalletDebited{Money: c.Money, Reference: c.Reference}
	var breaks []Event
	if p := m.disputedPayout(c.Reference); p != nil && p.Recovered > 0 {
		if c.Money.Minor > p.Recovered {
			return nil, &Invalid{"money", "exceeds the " + Money{p.Recovered, c.Money.Currency}.String() + " recovered from payout " + p.No}
		}
		if err := m.recalledOrder(p); err != nil {
			return nil, err
		}
		debited.Payout = p.No
		breaks = m.rematchCredits(p, c.Money.Minor)
	}
	if available := m.Wallet.Available; c.Money.Minor > available {
		currency := m.Profile.Currency
		return refuse(c, "", Failure{
			Rule: RuleInsufficientBalance, Name: "available", Unit: string(currency),
			Limit: Money{available, currency}.Amount(), Asked: c.Money.Amount(),
		}), nil
	}
	return append([]Event{debited}, breaks...), nil
}

func (WalletCredited) spec() eventSpec  { return eventSpec{"WalletCredited", 1, "", none} }
func (e WalletCredited) booked() string { return bookingID(bookedCredit, e.Reference) }
func (e WalletDebited) spec() eventSpec {
	return eventSpec{"WalletDebited", 1, e.Payout, declare(e, EffectCorrection)}
}
func (e WalletDebited) booked() string { return bookingID(bookedDebit, e.Reference) }

func (e WalletCredited) apply(m *Merchant, _ Meta) {
	m.Wallet.credit(e.Money.Minor)
	m.noteDifference(e.Reference, e.Money.Minor, AdjustSurplus)
	if id := e.booked(); m.findBooking(id).reversed() {
		m.rebook(id, e.Money.Minor)
		return
	}
	m.book(bookedCredit, e.Reference, e.Money.Minor)
}

func (e WalletDebited) effect() Effect {
	if e.Payout == "" { // a withdrawal
		return Effect{}
	}
	return Effect{Category: CategoryRecoveryReversal, Net: e.Money}
}

func (e WalletDebited) apply(m *Merchant, meta Meta) {
	m.Wallet.debit(e.Money.Minor)
	m.noteDifference(e.Reference, -e.Money.Minor, AdjustLoss)
	m.book(bookedDebit, e.Reference, e.Money.Minor)
	if p := m.findPayout(e.Payout); p != nil {
		p.ChangedAt = meta.EffectiveAt
		m.noteRepaymentLowered(p, e.Reference, e.Money.Minor)
	}
}
