package domain

import "slices"

// RevealPersonalData requests the value behind a pseudonym. The ledger stores no personal
// values: it records who asked and why, and the vault then returns the value.
type RevealPersonalData struct {
	Pseudonym string `json:"pseudonym"`
	Why       string `json:"why"`
}

// ErasePersonalData requests the erasure of a person's data at one merchant. It is refused while
// the person has an open case or payout. Limits and duplicate checks still apply because they use
// the pseudonym.
type ErasePersonalData struct {
	Pseudonym string `json:"pseudonym"`
	Why       string `json:"why"`
	// Others are further pseudonyms of the same account at this merchant, at most 1,000.
	Others *[]string `json:"others,omitempty"`
	// Payouts are the person's payouts and refused requests, which the caller looks up.
	Payouts *[]string `json:"-"`
}

// maxErasedPseudonyms keeps the event well under the store's limit.
const maxErasedPseudonyms = 1_000

// PersonalDataRevealed records who saw a personal value, and why.
type PersonalDataRevealed RevealPersonalData

// PersonalDataErased is the result of ErasePersonalData.
type PersonalDataErased ErasePersonalData

func (RevealPersonalData) spec() spec { return spec{name: "RevealPersonalData", kind: ordinary} }
func (ErasePersonalData) spec() spec  { return spec{name: "ErasePersonalData", kind: ordinary} }

func (c RevealPersonalData) decide(m *Merchant, meta Meta) ([]Event, error) {
	if err := checkPersonal(c.Pseudonym, c.Why); err != nil {
		return nil, err
	}
	if failures := m.only(meta, RoleAuditor, RoleOwner); failures != nil {
		return refuse(c, "", failures...), nil
	}
	return []Event{PersonalDataRevealed(c)}, nil
}

func (c ErasePersonalData) withLookup(Subject) Command { c.Pseudonym = ""; return c }
func (c ErasePersonalData) stable() Command            { c.Others = nil; return c }

func (c ErasePersonalData) pseudonyms() []string {
	return append([]string{c.Pseudonym}, Each(c.Others)...)
}

func (c ErasePersonalData) needs() (keys []ColdKey) {
	for _, no := range Each(c.Payouts) {
		keys = append(keys, ColdKey{ColdPayout, no}, ColdKey{ColdDisputes, no})
	}
	return keys
}

func (c ErasePersonalData) decide(m *Merchant, meta Meta) ([]Event, error) {
	if len(Each(c.Others)) > maxErasedPseudonyms {
		return nil, &Invalid{"others", "must have at most " + itoa(maxErasedPseudonyms) + " pseudonyms"}
	}
	for _, pseudonym := range c.pseudonyms() {
		if err := checkPersonal(pseudonym, c.Why); err != nil {
			return nil, err
		}
	}
	if meta.Actor.Role != RoleClock || !m.Registered { // the clock applies the retention period
		if failures := m.only(meta, RoleAuditor); failures != nil {
			return refuse(c, "", failures...), nil
		}
	}
	if holds := c.holds(m); holds != nil {
		return refuse(c, "", holds...), nil
	}
	c.Payouts = nil // not stored, so the event equals what a replay reads
	return []Event{PersonalDataErased(c)}, nil
}

// maxHolds is the number of holds that a refusal lists.
const maxHolds = 20

// holds lists the open cases and payouts of the person, and the staff accounts that use the phone.
func (c ErasePersonalData) holds(m *Merchant) (failures []Failure) {
	var names []string
	for _, no := range Each(c.Payouts) {
		if m.openPayout(no) != nil {
			names = append(names, no)
		}
		if d := m.findDisputes(no); d != nil && d.Open != nil {
			names = append(names, d.Open.ID)
		}
	}
	for _, pseudonym := range c.pseudonyms() {
		// A payout may have been requested since the caller looked.
		if customer := m.findCustomer(pseudonym); customer != nil && customer.Open > 0 {
			for p := range m.openPayouts() {
				if p.Customer.Pseudonym == pseudonym {
					names = append(names, p.No)
				}
			}
		}
		if m.Owner.Phone.Is(pseudonym) && m.Service != ServiceIsClosed {
			names = append(names, string(RoleOwner))
		}
		for id, a := range m.Agents {
			if !a.Removed && a.Phone.Is(pseudonym) && m.Service != ServiceIsClosed {
				names = append(names, Actor{RoleAgent, id}.String())
			}
		}
	}
	slices.Sort(names)
	names = slices.Compact(names)
	for _, name := range names[:min(len(names), maxHolds)] {
		failures = append(failures, Failure{Rule: RuleErasureHeld, Name: name})
	}
	return failures
}

// checkPersonal wants a reason: looking at and erasing what is somebody's own is
// never done just so.
func checkPersonal(pseudonym, why string) error {
	if err := checkID("pseudonym", pseudonym, MaxReferenceBytes); err != nil {
		return err
	}
	if why == "" {
		return &Invalid{"why", "must not be empty"}
	}
	return checkText("why", why, MaxWhyChars)
}

func (PersonalDataRevealed) spec() eventSpec { return eventSpec{"PersonalDataRevealed", 1, "", none} }
func (PersonalDataErased) spec() eventSpec   { return eventSpec{"PersonalDataErased", 1, "", none} }

func (e PersonalDataRevealed) apply(*Merchant, Meta) {}
func (e PersonalDataErased) apply(*Merchant, Meta)   {}
