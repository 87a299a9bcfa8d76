package domain

// RecordArrears adds Money to the merchant's arrears (欠款). Payouts are blocked until
// ClearArrears.
type RecordArrears struct {
	Money     Money  `json:"money"`
	Reference string `json:"reference"`
}

// ClearArrears clears all of the merchant's arrears. Held-back payouts resume.
type ClearArrears struct {
	Reference string `json:"reference"`
}

// Results of the two commands.
type (
	ArrearsRecorded RecordArrears
	ArrearsCleared  ClearArrears
)

func (RecordArrears) spec() spec { return spec{name: "RecordArrears", kind: ordinary} }

func (c RecordArrears) booking() (id, reference string, money Money) {
	return bookingID(bookedArrears, c.Reference), c.Reference, c.Money
}

func (ClearArrears) spec() spec { return spec{name: "ClearArrears", kind: ordinary} }

func (c ClearArrears) booking() (id, reference string, money Money) {
	return bookingID(bookedPayment, c.Reference), c.Reference, Money{}
}

func (c RecordArrears) decide(m *Merchant, meta Meta) ([]Event, error) {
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
	if _, ok := addMinor(m.Arrears, c.Money.Minor); !ok {
		return nil, &Invalid{"money", "total arrears would exceed the maximum amount"}
	}
	return []Event{ArrearsRecorded(c)}, nil
}

func (c ClearArrears) decide(m *Merchant, meta Meta) ([]Event, error) {
	if err := checkOptionalID("reference", c.Reference, MaxReferenceBytes); err != nil {
		return nil, err
	}
	if failures := m.only(meta, RolePlatform); failures != nil {
		return refuse(c, "", failures...), nil
	}
	if events, known := m.booked(c); known {
		return events, nil
	}
	if m.Arrears == 0 {
		return nil, nil
	}
	return []Event{ArrearsCleared(c)}, nil
}

func (ArrearsRecorded) spec() eventSpec  { return eventSpec{"ArrearsRecorded", 1, "", none} }
func (e ArrearsRecorded) booked() string { return bookingID(bookedArrears, e.Reference) }
func (ArrearsCleared) spec() eventSpec   { return eventSpec{"ArrearsCleared", 1, "", none} }
func (e ArrearsCleared) booked() string  { return bookingID(bookedPayment, e.Reference) }

func (e ArrearsRecorded) apply(m *Merchant, _ Meta) {
	m.Arrears += e.Money.Minor
	m.book(bookedArrears, e.Reference, e.Money.Minor)
}

func (e ArrearsCleared) apply(m *Merchant, _ Meta) {
	m.Arrears = 0
	m.book(bookedPayment, e.Reference, 0)
}
