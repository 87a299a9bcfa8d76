package types

// Statistics is what became of payout requests, added up.
type Statistics struct {
	Groups   []StatisticsGroup `json:"groups" maxItems:"10000"`
	Position int64             `json:"as_of_position" doc:"The rows include all events up to this position"`

	From   string      `json:"from,omitempty" doc:"First day of the period, if it has one" example:"2026-03-01"`
	To     string      `json:"to,omitempty" doc:"Last day of the period, if it has one" example:"2026-03-31"`
	Before *Comparison `json:"before,omitempty" doc:"Returned if the request sets compare"`

	Rates       []ShopRate `json:"rates,omitempty" doc:"By item, for each currency whose orders are known" maxItems:"200"`
	SalesFailed bool       `json:"sales_failed,omitempty" doc:"The orders could not be added up, so sales or rates are missing. Try again"`
}

// Comparison is the period before. While a period is running, it has only as many days as that one has had.
type Comparison struct {
	From       string            `json:"from" doc:"First day" example:"2026-02-01"`
	To         string            `json:"to" doc:"Last day" example:"2026-02-09"`
	RunningDay int               `json:"running_day,omitempty" doc:"Which day of the requested period today is, from 1. Omitted before and after it"`
	Groups     []StatisticsGroup `json:"groups" maxItems:"10000"`
}

// StatisticsGroup is one day, reason or requester, in one currency. An outcome counts
// on the day of its request, so that the outcomes add up to the accepted requests.
type StatisticsGroup struct {
	Group     string `json:"group" doc:"By item, customer or rule, it is empty for what has none" example:"2026-03-02"`
	Accepted  Tally  `json:"accepted"`
	Refused   Tally  `json:"refused"`
	Open      Tally  `json:"open"`
	Paid      Tally  `json:"paid"`
	Failed    Tally  `json:"failed"`
	Cancelled Tally  `json:"cancelled"`
	Rejected  Tally  `json:"rejected"`
	Expired   Tally  `json:"expired"`
	Returned  Tally  `json:"returned"`
	Automated Tally  `json:"automated" doc:"Part of accepted that automated agents requested"`

	Booked Booked `json:"booked" doc:"Money that moved on the selected days, whenever it was requested. Equals the wallet's totals, and changes for a past day only if tests are voided, history is imported or a restore loses events. The other fields are the current status of the requests made on those days"`

	Others int    `json:"others,omitempty" doc:"Number of groups beyond the limit that this row adds up. Its group is empty"`
	Sales  *Tally `json:"sales,omitempty" doc:"With sales=true, the stored orders that were placed then, except those that never became sales. Omitted where they are no measure of sales"`

	Compensations *int64 `json:"compensations,omitempty" doc:"Only by item or customer: the payments booked in the period that have not come back. A payout and its replacements are one, also if the first went to somebody else"`

	Article *ArticleRate `json:"article,omitempty" doc:"Only by item. In the other fields, a payout's articles share its amount and the first counts it, so that the rows add up"`
}

// Booked is the money that moved in a period. A payment counts as paid even if it is returned later.
type Booked struct {
	Paid      Tally `json:"paid"`
	Returned  Tally `json:"returned"`
	Recovered Tally `json:"recovered"`
	Net       Sum   `json:"net" doc:"Paid minus returned minus recovered. Can be negative"`
}

// Tally is a number of payouts and their sum.
type Tally struct {
	Count int64 `json:"count"`
	Sum   Sum   `json:"sum"`
}

// Refusals is how often rules stood against commands, day by day.
type Refusals struct {
	Refusals []RefusalCount `json:"refusals" maxItems:"1000"`
	Totals   []RefusalTotal `json:"totals,omitempty" doc:"Totals by rule across all matching rows. Returned on the first page" maxItems:"10000"`
	Paging
}

// RefusalCount is how often a rule stood against somebody's commands on one day.
type RefusalCount struct {
	Merchant string `json:"merchant,omitempty"`
	Day      string `json:"day" doc:"Day in the merchant's time zone" example:"2026-03-02"`
	Command  string `json:"command" example:"RequestPayout"`
	Actor    string `json:"actor" example:"agent/amy"`
	Rule     string `json:"rule" example:"QUOTA_EXCEEDED"`
	Decided  int64  `json:"decided" doc:"Number of refusals in which this rule failed first"`
	Listed   int64  `json:"listed" doc:"Number of refusals in which this rule failed"`
	Asked    *Sum   `json:"asked,omitempty" doc:"Total amount of the requests in which this rule failed first"`
	Position int64  `json:"position" doc:"Reference of the last change"`
}

// RefusalTotal is how often a rule stood against commands in all.
type RefusalTotal struct {
	Rule    string `json:"rule"`
	Decided int64  `json:"decided"`
	Listed  int64  `json:"listed"`
	Asked   *Sum   `json:"asked,omitempty"`
}

// ArticleRate is how often an article is compensated. A payout that several articles share counts for each.
type ArticleRate struct {
	Payouts int64  `json:"payouts" doc:"Payments booked in the period that have not come back"`
	Refused int64  `json:"refused"`
	Orders  int64  `json:"orders,omitempty" doc:"Sales placed in the period. Omitted if there are none, or they are not known"`
	Rate    string `json:"payouts_per_100_orders,omitempty" example:"2.35"`
}

// ShopRate is how often orders with articles are compensated in one currency.
type ShopRate struct {
	Currency string           `json:"currency" example:"CNY"`
	Payouts  int64            `json:"payouts"`
	Orders   int64            `json:"orders"`
	Rate     string           `json:"payouts_per_100_orders" example:"2.35"`
	Unusual  []UnusualArticle `json:"unusual" doc:"Articles with at least 3 orders that were compensated in the period, and more than chance explains. The highest excess first" maxItems:"5"`
}

// UnusualArticle is compensated clearly more often than the shop's other articles.
type UnusualArticle struct {
	Name          string `json:"name"`
	Payouts       int64  `json:"payouts"`
	Orders        int64  `json:"orders"`
	Rate          string `json:"payouts_per_100_orders" doc:"Empty if the period has none of its orders" example:"11.20"`
	Excess        Sum    `json:"excess" doc:"The part of its net amount that it would not have cost at the shop's rate"`
	Reason        string `json:"reason" doc:"The most frequent reason of its payouts" example:"quality"`
	ReasonPayouts int64  `json:"reason_payouts" doc:"Number of its payouts with that reason"`
}
