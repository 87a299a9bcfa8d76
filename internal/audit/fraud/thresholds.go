package fraud

import "time"

// Detectors, by name.
const (
	NearLimit     = "near-limit"     // amounts just below a limit
	Splitting     = "splitting"      // payouts without SMS that together are over the exemption
	Pair          = "pair"           // one agent pays one customer again and again
	ManyShops     = "many-shops"     // a customer is paid by many merchants
	SharedAccount = "shared-account" // one account collects for several customers
	AfterHours    = "after-hours"    // payouts at night
	RefundAfter   = "refund-after"   // a refund of an order that was compensated before
)

// Thresholds say from when on something is a hit. docs/audit.md says what each detector
// means and misses.
type Thresholds struct {
	NearLimitPercent int           `json:"near_limit_percent"` // so close below a limit
	NearLimitCount   int           `json:"near_limit_count"`   // so many payouts of one account
	NearLimitWithin  time.Duration `json:"near_limit_within"`

	SplittingCount  int           `json:"splitting_count"` // so many payouts to one customer, or on one order
	SplittingWithin time.Duration `json:"splitting_within"`

	PairCount  int           `json:"pair_count"` // so many payouts, and none by anybody else
	PairWithin time.Duration `json:"pair_within"`

	ManyShopsCount  int           `json:"many_shops_count"` // so many merchants
	ManyShopsWithin time.Duration `json:"many_shops_within"`

	AfterHoursFrom   int           `json:"after_hours_from"` // o'clock on the merchant's clock, included
	AfterHoursTo     int           `json:"after_hours_to"`   // not included
	AfterHoursCount  int           `json:"after_hours_count"`
	AfterHoursWithin time.Duration `json:"after_hours_within"`

	RefundAfterPercent int           `json:"refund_after_percent"` // of what the customer paid: payouts and refunds together
	RefundAfterWithin  time.Duration `json:"refund_after_within"`

	SharedAccountCount  int           `json:"shared_account_count"` // so many customers; 0 switches the detector off
	SharedAccountWithin time.Duration `json:"shared_account_within"`
}

const day = 24 * time.Hour

// Defaults are thresholds that a shop's own records seldom reach; the table in docs/audit.md
// has how often they did.
func Defaults() Thresholds {
	return Thresholds{
		NearLimitPercent: 3, NearLimitCount: 3, NearLimitWithin: 7 * day,
		SplittingCount: 3, SplittingWithin: 2 * time.Hour,
		PairCount: 5, PairWithin: 14 * day,
		ManyShopsCount: 3, ManyShopsWithin: 30 * day,
		AfterHoursFrom: 22, AfterHoursTo: 6, AfterHoursCount: 3, AfterHoursWithin: 7 * day,
		RefundAfterPercent: 100, RefundAfterWithin: 30 * day,
		SharedAccountCount: 3, SharedAccountWithin: 30 * day,
	}
}

// MaxSeries bounds what a Watch remembers besides the settings of merchants and their
// accounts: some 300 bytes each, 30 MB.
const MaxSeries = 100_000

// maxMarks bounds the payouts of one series: more than any threshold can count to.
const maxMarks = 16
