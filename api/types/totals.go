package types

// Totals summarize all pages of a list.
type Totals struct {
	Count     int64        `json:"count" doc:"Number of matching rows"`
	Truncated bool         `json:"truncated,omitempty" doc:"Whether more than 10,000 rows match. The count is then 10,000 and there are no groups: narrow the filter"`
	Groups    []TotalGroup `json:"groups" doc:"One for each currency and payout status, or kind of wallet entry" maxItems:"10000"`
	Booked    []Booked     `json:"booked,omitempty" doc:"Of payouts: the money that they moved, for each currency. With the booked filter it is that of the period, equals the statistics, and is never truncated" maxItems:"1000"`
}

// TotalGroup is the rows of a list that have one status or kind, in one currency.
type TotalGroup struct {
	Group string `json:"group" example:"PAID"`
	Tally
}
