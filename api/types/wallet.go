package types

import "time"

// Movement is money in or out of a wallet, other than by a payout.
type Movement struct {
	Money     Money  `json:"money"`
	Reference string `json:"reference" doc:"Unique reference for the transfer, such as a bank statement line. A repeat returns the original booking, whatever its Idempotency-Key; a different amount is refused with REFERENCE_BOOKED. References never expire" minLength:"1" maxLength:"128" example:"bank-2026-0302-17"`
}

// Reversal identifies the top-up to reverse.
type Reversal struct {
	Money     Money  `json:"money" doc:"The amount that was booked. A different amount is refused with REFERENCE_BOOKED"`
	Reference string `json:"reference" doc:"The top-up's reference. After the reversal it can be credited with a different amount" minLength:"1" maxLength:"128" example:"bank-2026-0302-17"`
	Why       string `json:"why,omitempty" maxLength:"512"`
}

// Adjustment is a fee, a payment difference or a write-off.
type Adjustment struct {
	Category  string     `json:"category" doc:"fee, overpayment and loss debit the wallet; fee_refund, repayment and surplus credit it; write_off gives up an overpayment" enum:"fee,fee_refund,overpayment,repayment,write_off,loss,surplus" example:"fee"`
	Money     Money      `json:"money"`
	Reference string     `json:"reference" doc:"Booked once per category. A break's ID takes one debit and one credit of any category" minLength:"1" maxLength:"128" example:"fees-2026-03"`
	Settles   bool       `json:"settles,omitempty" doc:"The reference is an open break that offers this settlement. Closes the break"`
	Rows      *BankItems `json:"rows,omitempty" doc:"Statement rows that the entry books, and is paired with. They must be open and add up to its amount"`
	Reverse   bool       `json:"reverse,omitempty" doc:"Cancel the adjustment with this category, amount and reference by an opposite entry. Its rows are open again"`
}

// Balance is a wallet.
type Balance struct {
	Merchant  string     `json:"merchant"`
	Available Money      `json:"available" doc:"Amount available for payouts"`
	Held      Money      `json:"held" doc:"Amount on hold for open payouts"`
	Credited  Money      `json:"credited" doc:"Top-ups, recoveries and adjustments that add money"`
	Debited   Money      `json:"debited" doc:"Withdrawals, reversals and adjustments that deduct money"`
	Paid      Money      `json:"paid" doc:"All payments, including those returned or recovered later"`
	Returned  Money      `json:"returned"`
	Owed      *Money     `json:"owed,omitempty" doc:"Amount spent beyond the balance, settled by the next incoming funds. Excludes arrears. Omitted if zero"`
	Entries   int64      `json:"entries"`
	ChangedAt *time.Time `json:"changed_at,omitempty"`
	Position  int64      `json:"position"`
	Name      string     `json:"name,omitempty" doc:"Merchant name. Returned only in merchant lists"`
	Service   string     `json:"service,omitempty" doc:"Service state. Returned only in merchant lists" enum:"none,open,suspended,closed"`
	Policy    string     `json:"policy,omitempty" doc:"Policy name. Returned only in merchant lists"`

	ToppedUp  Sum `json:"topped_up" doc:"All top-ups, including those reversed later"`
	Reversed  Sum `json:"reversed" doc:"Reversed top-ups"`
	Recovered Sum `json:"recovered" doc:"Recovered from customers through disputes, less corrections"`
	Net       Sum `json:"net" doc:"Paid minus returned minus recovered"`
	Arrears   Sum `json:"arrears" doc:"Recorded arrears that are not yet cleared"`
	TotalOwed Sum `json:"total_owed" doc:"All that the merchant owes: owed plus arrears"`
}

// Wallet is the balances of a merchant, and what it owes.
type Wallet struct {
	Balances []Balance `json:"balances" maxItems:"1000"`
	Paging
}

// Period is what became of a wallet in a time. Opening, what was topped up and what came
// back, less what was taken out and paid, is closing: each with what is held, and less what
// is owed.
type Period struct {
	Opening  Stand `json:"opening" doc:"Balances before the first entry"`
	Closing  Stand `json:"closing" doc:"Balances after the last entry"`
	Credited Sum   `json:"credited" doc:"Top-ups, recoveries and adjustments that add money"`
	Debited  Sum   `json:"debited" doc:"Withdrawals, reversals and adjustments that deduct money"`
	Returned Sum   `json:"returned"`
	Paid     Sum   `json:"paid"`
	Position int64 `json:"as_of_position" doc:"The view includes all events up to this position"`

	ToppedUp  Sum `json:"topped_up"`
	Reversed  Sum `json:"reversed" doc:"Top-ups reversed in the period, whenever they were booked"`
	Withdrawn Sum `json:"withdrawn"`
	Recovered Sum `json:"recovered" doc:"Recovered from customers through disputes, less corrections"`
	Net       Sum `json:"net" doc:"Paid minus returned minus recovered. Can be negative"`

	Fees        Sum `json:"fees" doc:"Fees minus their refunds"`
	Differences Sum `json:"differences" doc:"Overpayments and losses, minus repayments and surpluses"`
	Arrears     Sum `json:"arrears" doc:"Arrears that were not cleared at the end of the period"`
}

// Stand is a wallet at one moment.
type Stand struct {
	Available Sum `json:"available"`
	Held      Sum `json:"held"`
	Owed      Sum `json:"owed"`
	Total     Sum `json:"total" doc:"Available plus held, minus owed"`
}

// Entry is a movement of a wallet.
type Entry struct {
	Merchant    string     `json:"merchant,omitempty"`
	Kind        string     `json:"kind" enum:"credit,debit,hold,release,pay,retake,return"`
	Money       Money      `json:"money"`
	Available   Money      `json:"available" doc:"Balance after this entry"`
	Held        Money      `json:"held" doc:"Balance after this entry"`
	Owed        *Money     `json:"owed,omitempty" doc:"Amount owed after this entry. Omitted if zero"`
	PayoutNo    string     `json:"payout_no,omitempty"`
	Reference   string     `json:"reference,omitempty"`
	EffectiveAt *time.Time `json:"effective_at"`
	RecordedAt  *time.Time `json:"recorded_at"`
	Position    int64      `json:"position"`
	Revision    int64      `json:"revision"`

	Day      string `json:"day" doc:"The merchant's day on which the entry was booked. It never changes" example:"2026-03-02"`
	Category string `json:"category" doc:"What the entry means in the books; kind is its effect on the balance" enum:"top_up,reversal,withdrawal,paid,returned,recovered,recovery_reversal,hold,release,fee,fee_refund,overpayment,repayment,loss,surplus,return_reversal,fee_reversal,fee_refund_reversal,overpayment_reversal,repayment_reversal,loss_reversal,surplus_reversal"`
	Rail     string `json:"rail,omitempty" doc:"Rail of a payment or return"`
	BankDate string `json:"bank_date,omitempty" doc:"Date of a return as the bank reported it" example:"2026-03-02"`
}

// Entries is a page of entries.
type Entries struct {
	Entries []Entry `json:"entries" maxItems:"1000"`
	Totals  *Totals `json:"totals,omitempty" doc:"Returned if the request sets totals"`
	Paging
}

// OrdersPut states the facts of many orders.
type OrdersPut struct {
	Orders []OrderPut `json:"orders" minItems:"1" maxItems:"5000"`
}

// OrderPut is one of them.
type OrderPut struct {
	OrderNo string `json:"order_no" minLength:"1" maxLength:"128" example:"2026030100017"`
	OrderFacts
	Merge  *OrderMerge `json:"merge,omitempty" doc:"How to combine these details with the stored order. Without it, they replace the order"`
	Digest string      `json:"digest,omitempty" doc:"Identifies these details, so that compare-orders can tell whether they need to be sent again" maxLength:"64"`
}

// OrderMerge describes order details from a source that does not have all of them.
type OrderMerge struct {
	Keep              []string `json:"keep,omitempty" doc:"Details that keep their stored value. With total, an order that is not stored is skipped, unless refunds are listed: they wait for it, and it cannot be paid meanwhile. With a list of numbers, the given ones join the stored ones" enum:"total,currency,refunded,state,customer,payee,placed_at,completed_at,version,changed_at,other_numbers,tracking_numbers" maxItems:"12"`
	TotalAfterRefunds bool     `json:"total_after_refunds,omitempty" doc:"Whether the order's refunds are already deducted from total. If refunded is kept and no refunds are listed, a stored total is kept too, and a lower one blocks the order until an update gives the refund"`
	Refunds           []Refund `json:"refunds,omitempty" doc:"Refunds that the source lists one by one. They join those of earlier updates; each reference counts once" maxItems:"1000"`
	ClosedItems       *Money   `json:"closed_items,omitempty" doc:"Part of refunded that is for closed items. Other refunds, which are recorded or stated for sub-orders, come on top of it"`
	Correction        bool     `json:"correction,omitempty" doc:"Whether a person made this change by hand. What it changes outlasts updates that repeat the earlier value. It cannot leave a refund above the total"`
	Unreadable        []string `json:"unreadable,omitempty" doc:"Details that the source has but that could not be read. They keep their stored value. The order has the state import_unreadable, and cannot be paid, until an update that is not older gives them" enum:"total,refunded,state,customer,payee,placed_at,completed_at,version,changed_at" maxItems:"9"`
}

// OrdersStored is what became of them.
type OrdersStored struct {
	Added    int `json:"added"`
	Replaced int `json:"replaced"`
	Older    int `json:"older" doc:"Number of orders skipped because a newer version is stored"`

	Unknown            int    `json:"unknown,omitempty" doc:"Number of updates skipped because they keep the total of an order that is not stored"`
	FirstUnknown       string `json:"first_unknown,omitempty" doc:"Order number of the first such update"`
	OverRefunded       int    `json:"over_refunded,omitempty" doc:"Number of orders stored with refunds above their total"`
	FirstOverRefunded  string `json:"first_over_refunded,omitempty" doc:"Number of the first such order"`
	Hidden             int    `json:"hidden,omitempty" doc:"Number of orders for all merchants whose number a merchant has for an order of its own, which was not updated"`
	FirstHidden        string `json:"first_hidden,omitempty" doc:"Number of the first such order"`
	RefundMissing      int    `json:"refund_missing,omitempty" doc:"Number of orders that are blocked, because a total after refunds came without its refunds and is below what the stored ones leave"`
	FirstRefundMissing string `json:"first_refund_missing,omitempty" doc:"Number of the first such order"`
	Protected          int    `json:"protected,omitempty" doc:"Number of orders that kept a stored refund, total or state, because the update is not newer or comes from staff"`
	FirstProtected     string `json:"first_protected,omitempty" doc:"Number of the first such order"`

	OtherCurrency      int    `json:"other_currency,omitempty" doc:"Number of orders that cannot be paid because they are not in the merchant's currency"`
	FirstOtherCurrency string `json:"first_other_currency,omitempty" doc:"Number of the first such order"`
	Erased             int    `json:"erased,omitempty" doc:"Number of orders from before their customer's or payee's erasure, which were stored without those accounts"`
	Returned           int    `json:"returned,omitempty" doc:"Number of orders placed after their customer's or payee's erasure, which store that person again"`

	Raised      int             `json:"raised,omitempty" doc:"Number of paid orders whose total has risen"`
	FirstRaised string          `json:"first_raised,omitempty" doc:"Number of the first such order"`
	Preview     *[]OrderPreview `json:"preview,omitempty" doc:"In a dry run, the first orders as they would be stored. An account that the request does not give is masked" maxItems:"5"`
}

// OrderPreview is an order as a dry run would leave it.
type OrderPreview struct {
	OrderNo string `json:"order_no"`
	OrderFacts
}

// Refund reports that an order was refunded.
type Refund struct {
	Money     Money  `json:"money"`
	Reference string `json:"reference" doc:"Refund reference, recorded once per order. The same reference with a different amount is refused with REFERENCE_BOOKED" minLength:"1" maxLength:"128"`
}

// RefundCorrection sets the amount of a refund that was reported.
type RefundCorrection struct {
	Money     Money  `json:"money" doc:"Amount that was really refunded. Zero reverses the refund"`
	Reference string `json:"reference" doc:"Reference of the refund" minLength:"1" maxLength:"128"`
}

// Order is what an order cost its merchant beyond the sale.
type Order struct {
	OrderNo     string        `json:"order_no"`
	Paid        *Money        `json:"paid,omitempty" doc:"Amount that the customer paid, if known"`
	Refunded    Money         `json:"refunded"`
	Compensated Money         `json:"compensated" doc:"Total of payouts, including those on hold, and of paid_elsewhere"`
	PaidOut     Money         `json:"paid_out" doc:"Part of compensated that has been paid"`
	AskedFor    Money         `json:"asked_for" doc:"Part of compensated that is requested but not yet paid"`
	Remaining   *Sum          `json:"remaining,omitempty" doc:"Paid minus refunded and compensated, if paid is known. Negative if the customer received more than they paid"`
	State       string        `json:"state,omitempty" doc:"Order state, as reported by the source system" example:"completed"`
	StateRead   string        `json:"state_read,omitempty" doc:"Order state, as interpreted by the merchant's policy" example:"completed"`
	Customer    string        `json:"customer_account,omitempty" doc:"Masked phone number"`
	Payee       string        `json:"payee,omitempty" doc:"Masked payee account of the order"`
	PayeeKinds  []string      `json:"payee_kinds,omitempty" doc:"Kinds of account that the merchant's rail pays. Omitted if it names none" maxItems:"16"`
	Item        string        `json:"item,omitempty" doc:"What was bought"`
	PlacedAt    *time.Time    `json:"placed_at,omitempty"`
	CompletedAt *time.Time    `json:"completed_at,omitempty"`
	Payouts     []string      `json:"payouts" doc:"Numbers of the payouts included in the total" maxItems:"1000"`
	Refunds     []OrderRefund `json:"refunds,omitempty" doc:"Refunds recorded one by one. The order's details may state a higher total" maxItems:"10000"`
	Suspicions  []Suspicion   `json:"suspicions" doc:"Suspected duplicates of a refund and a payout" maxItems:"1000"`
	Position    int64         `json:"as_of_position"`

	Articles        *[]string `json:"articles,omitempty" doc:"Names of all its articles. item has as many as fit" maxItems:"100"`
	OtherNumbers    *[]string `json:"other_numbers,omitempty" doc:"Numbers of its sub-orders and of the parts of a split. The totals include their payouts and refunds" maxItems:"400"`
	TrackingNumbers *[]string `json:"tracking_numbers,omitempty" maxItems:"200"`
	Parts           []string  `json:"parts,omitempty" doc:"Other numbers of the purchase that were orders of their own, and so may have payouts" maxItems:"500"`
	AlsoFits        []string  `json:"also_fits,omitempty" doc:"Further orders that have the requested number as an other or tracking number" maxItems:"20"`

	PaidElsewhere []PaidElsewhere `json:"paid_elsewhere,omitempty" doc:"Compensations that the ledger did not pay" maxItems:"1000"`
}

// Suspicion is a warning that a refund and payouts may be for the same thing.
type Suspicion struct {
	Reference   string     `json:"reference" doc:"Refund reference"`
	Refunded    Money      `json:"refunded"`
	Compensated Money      `json:"compensated"`
	Over        Money      `json:"over" doc:"Amount by which refunds and payouts together exceed what the customer paid"`
	At          *time.Time `json:"at,omitempty"`
	Position    int64      `json:"position"`
}
