package domain

import "cmp"

// Limits of each list of order numbers in OrdersChanged, which keep the event small.
const (
	maxListedOrders     = 200
	maxListedOrderBytes = 8 << 10
)

// RecordOrderChange records that stored orders are about to change. The API issues it before it
// stores them.
type RecordOrderChange struct {
	Upload   string `json:"upload"`   // identifies this change; the details of orders from staff refer to it
	Added    int    `json:"added"`    // number of new orders
	Replaced int    `json:"replaced"` // number of stored orders that change
	// SHA256 is the hash of the changed orders' new details as JSON lines, in the order of the
	// request and without their supplied field.
	SHA256           string    `json:"sha256"`
	AccountsAdded    OrderList `json:"accounts_added,omitzero"`    // orders that get a payee or customer where they had none
	AccountsReplaced OrderList `json:"accounts_replaced,omitzero"` // orders whose payee or customer is replaced or removed
	AllMerchants     bool      `json:"all_merchants,omitempty"`    // if true, the event is stored in the orders stream
	// Unregistered is the merchant, if the platform stores its orders before it is registered. The
	// event is then stored in the orders stream too.
	Unregistered string `json:"unregistered_merchant,omitempty"`
}

// OrderList counts orders and names the first of them.
type OrderList struct {
	Count  int      `json:"count"`            // number of orders, including those that are not listed
	Orders []string `json:"orders,omitempty"` // order numbers: at most 200, and 8 KiB in total
}

// Add counts an order, and lists it if the limits allow.
func (l *OrderList) Add(orderNo string) {
	if l.Count++; len(l.Orders) < maxListedOrders && l.size()+len(orderNo) <= maxListedOrderBytes {
		l.Orders = append(l.Orders, orderNo)
	}
}

func (l *OrderList) size() (n int) {
	for _, no := range l.Orders {
		n += len(no)
	}
	return n
}

func (l *OrderList) check(field string) error {
	if len(l.Orders) > min(l.Count, maxListedOrders) || l.size() > maxListedOrderBytes {
		return &Invalid{field, "lists more orders than its count or the limit allows"}
	}
	return nil
}

// OrdersChanged records who changed stored orders, and commits to the change.
type OrdersChanged RecordOrderChange

func (c RecordOrderChange) spec() spec {
	s := spec{name: "RecordOrderChange", kind: ordinary}
	if c.AllMerchants || c.Unregistered != "" {
		s.stream = toOrders
	}
	return s
}

func (c RecordOrderChange) decide(m *Merchant, meta Meta) ([]Event, error) {
	if err := cmp.Or(
		checkID("upload", c.Upload, MaxReferenceBytes),
		checkID("sha256", c.SHA256, MaxReferenceBytes),
		checkOptionalID("unregistered_merchant", c.Unregistered, MaxReferenceBytes),
		c.AccountsAdded.check("accounts_added"),
		c.AccountsReplaced.check("accounts_replaced"),
	); err != nil {
		return nil, err
	}
	if c.Added < 0 || c.Replaced < 0 {
		return nil, &Invalid{"added", "added and replaced must not be negative"}
	}
	role := meta.Actor.Role
	if role != RolePlatform && (role != RoleOwner || !m.OrderUploads) {
		return refuse(c, "", Failure{Rule: RuleRoleForbidden, Name: meta.Actor.String()}), nil
	}
	if c.spec().stream == toMerchant && !m.Registered {
		return refuse(c, "", Failure{Rule: RuleMerchantMissing}), nil
	}
	return []Event{OrdersChanged(c)}, nil
}

func (OrdersChanged) spec() eventSpec { return eventSpec{"OrdersChanged", 1, "", none} }

func (OrdersChanged) apply(*Merchant, Meta) {}
