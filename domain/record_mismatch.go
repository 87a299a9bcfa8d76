package domain

// RecordMismatch reports that a provider's record for a payout's reference differs from
// the submitted payment. It proves no outcome: a break opens, and a payout at its rail
// becomes UNKNOWN.
type RecordMismatch struct {
	Payout  string `json:"payout_no"`
	Rail    string `json:"rail,omitempty"` // required only if the payout was never submitted to a rail
	RailID  string `json:"rail_id,omitempty"`
	Outcome string `json:"outcome"`        // outcome in the provider's record: paid, failed, returned or pending
	Money   Money  `json:"money,omitzero"` // the provider's amount, if it differs
	// Fields are the comma-separated names of other fields that differ. Their values may be
	// personal data and are not recorded.
	Fields   string `json:"fields,omitempty"`
	Transfer int    `json:"transfer,omitempty"` // same as in RecordPaid
}

func (c RecordMismatch) spec() spec {
	return spec{name: "RecordMismatch", kind: outcome, payout: c.Payout}
}

func (c RecordMismatch) decide(m *Merchant, meta Meta) ([]Event, error) {
	if err := c.check(); err != nil {
		return nil, err
	}
	p, failures := m.outcomeOf(c.Payout, meta)
	if failures != nil {
		return refuse(c, c.Payout, failures...), nil
	}
	b := BreakOpened{Kind: BreakRecordDiffers, Rail: c.Rail, RailID: c.RailID, Outcome: c.Outcome, Fields: c.Fields}
	switch {
	case c.Money != (Money{}) && c.Money != p.Money:
		b.Kind, b.Theirs = differenceOf(c.Money, p), c.Money
	case c.Fields == "":
		return nil, &Invalid{"fields", "must not be empty when the amount matches the payout"}
	}
	return m.mismatch(p, p.otherTransfer(c.Transfer, ""), b), nil
}

func (c RecordMismatch) check() error {
	switch c.Outcome {
	case LinePaid, LineFailed, LineReturned, string(ProviderPending):
	default:
		return &Invalid{"outcome", "must be paid, failed, returned or pending"}
	}
	if err := checkTransfer(c.Transfer); err != nil {
		return err
	}
	if err := checkOptionalID("rail", c.Rail, MaxIDBytes); err != nil {
		return err
	}
	if err := checkOptionalID("rail_id", c.RailID, MaxReferenceBytes); err != nil {
		return err
	}
	if err := checkOptionalID("fields", c.Fields, MaxReferenceBytes); err != nil || c.Money == (Money{}) {
		return err
	}
	return checkPositive("money", c.Money, "")
}

// mismatch opens the break b, and puts a submitted payout before a person. other is as
// otherTransfer returns it.
func (m *Merchant) mismatch(p *Payout, other int, b BreakOpened) []Event {
	if other > 0 {
		return m.reportedOther(p, other, b)
	}
	events := m.reported(p, b)
	if p.State == Submitted {
		events = append(events, PayoutOutcomeUnknown{Payout: p.No, Rail: p.Rail, Why: "the provider's record differs from the order"})
	}
	return events
}
