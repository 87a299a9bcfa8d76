package domain

// SetOrderUploads allows or forbids the merchant's owner to store orders. Orders are trusted facts
// that set payout limits and name payees, so by default only the platform stores them.
type SetOrderUploads struct {
	Allowed bool `json:"allowed"` // whether the owner may store orders
}

// OrderUploadsSet is the result of SetOrderUploads.
type OrderUploadsSet SetOrderUploads

func (SetOrderUploads) spec() spec { return spec{name: "SetOrderUploads", kind: ordinary} }

func (c SetOrderUploads) decide(m *Merchant, meta Meta) ([]Event, error) {
	if failures := m.only(meta, RolePlatform); failures != nil {
		return refuse(c, "", failures...), nil
	}
	if m.OrderUploads == c.Allowed {
		return nil, nil
	}
	return []Event{OrderUploadsSet(c)}, nil
}

func (OrderUploadsSet) spec() eventSpec { return eventSpec{"OrderUploadsSet", 1, "", none} }

func (e OrderUploadsSet) apply(m *Merchant, _ Meta) { m.OrderUploads = e.Allowed }
