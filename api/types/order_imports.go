package types

// OrderSchedule says when a merchant's orders will be sent again.
type OrderSchedule struct {
	NextWithin int `json:"next_within_seconds" doc:"Seconds after which the next complete update is overdue. 0 expects none" minimum:"0" maximum:"2678400" example:"1800"`
}

// OrderDigests are the digests of orders that a source is about to send.
type OrderDigests struct {
	OrderNos []string `json:"order_nos" minItems:"1" maxItems:"5000" example:"2026030100017"`
	Digests  []string `json:"digests" doc:"One for each order number" minItems:"1" maxItems:"5000" example:"n4bQgYhMfWWaL-qgxVrQ"`
}

// ChangedOrders are those that must be sent.
type ChangedOrders struct {
	Changed []string `json:"changed" doc:"Numbers of the orders that are not stored with their digest" maxItems:"5000"`
}
