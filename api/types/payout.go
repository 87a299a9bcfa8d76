package types

import (
	"encoding/json"
	"time"
)

// PayoutRequest asks for a payout.
type PayoutRequest struct {
	Money        Money  `json:"money"`
	Reason       string `json:"reason" doc:"A reason code defined in the policy" minLength:"1" maxLength:"64" example:"shipping"`
	Entry        string `json:"entry,omitempty" doc:"Where the payout was requested: order_detail, after_sales_detail, app_order_detail, app_after_sales_detail, batch, cli, api, backfill or console. Defaults to api" maxLength:"64" example:"order_detail"`
	OrderNo      string `json:"order_no,omitempty" maxLength:"128" example:"2026030100017"`
	Customer     string `json:"customer_account,omitempty" doc:"Customer account. Defaults to the order's customer. Never stored in the event log in plaintext" maxLength:"256" example:"buyer-1775"`
	Payee        string `json:"payee,omitempty" doc:"Account to pay, for rails that require one: wechat:OPENID, alipay:2088…, alipay:PHONE, NAME or bank:NUMBER, NAME. Defaults to the order's payee, or to customer_account if that has one of these formats" maxLength:"240" example:"wechat:o-MYE42l80oelYMDE34nYD456Xoy"`
	PayeeOf      string `json:"payee_of,omitempty" doc:"In place of payee: the number of an earlier payout for the same order and customer: your own, the replaced one, or a paid one to a typed account, which may be for another order with the same customer_namespace. Its account counts as entered again" maxLength:"64"`
	Article      string `json:"article,omitempty" doc:"Which of the stored order's articles the payout is for. If omitted, they share it in statistics. The name is never logged" maxLength:"200"`
	Earlier      string `json:"earlier_payout_no,omitempty" doc:"Number of an earlier payout that this one intentionally repeats" maxLength:"64"`
	External     string `json:"external,omitempty" doc:"Your own reference number for this request" maxLength:"128"`
	BuyerNote    string `json:"buyer_note,omitempty" doc:"Note shown to the buyer, at most 60 characters" maxLength:"240"`
	RailNote     string `json:"rail_note,omitempty" doc:"Note shown on the transfer, at most 32 characters" maxLength:"128"`
	InternalNote string `json:"internal_note,omitempty" doc:"Internal note, at most 200 characters" maxLength:"800"`

	Replaces     string    `json:"replaces,omitempty" doc:"Number of the unpaid payout that this one replaces. It must be for the same order and customer. If omitted, a request that repeats an unpaid payout's order, amount and reason replaces that payout" maxLength:"64"`
	Because      string    `json:"because,omitempty" enum:"mistake,lowered,not_received" doc:"Lets replaces name a payout that is waiting or paid. mistake cancels it; lowered rejects it, for an owner who pays less; not_received opens a case if it is paid, and the new payout needs an approval. If the request is refused, that payout stays as it is"`
	NewAccount   bool      `json:"new_account,omitempty" doc:"Confirms that a replacement goes to the order's account although the replaced payout had another one. Not needed with payee or payee_of"`
	AdditionalTo *[]string `json:"additional_to,omitempty" doc:"Numbers of payouts that this one knowingly comes on top of. It does not replace them and is not their duplicate. Any other payout is still checked" maxItems:"100"`

	// Order may be given by a platform only: facts never come from who asks.
	Order *OrderFacts `json:"order,omitempty" doc:"Current order details. The platform role can set this field. Under the policy key typed_orders, so can an agent, with only the total and customer_account of an unknown order; the payout then needs approval. The platform's copy never stores or updates an order: the stricter of the two counts, and another customer or account gets 422 ORDER_CONFLICT. A refund or a state that stops payouts also counts for later requests. If you store orders, send put-order first and omit this field"`
}

// OrderFacts is what a trusted source says of an order.
type OrderFacts struct {
	State       string     `json:"state,omitempty" doc:"State of the order in the marketplace. If omitted, a stored state stays, and so do placed_at and completed_at" maxLength:"64" example:"completed"`
	Customer    string     `json:"customer_account,omitempty" doc:"Customer account of the order" maxLength:"256"`
	Payee       string     `json:"payee,omitempty" doc:"Account to pay, in the same format as in a payout request" maxLength:"240"`
	Total       Money      `json:"total" doc:"Amount that the customer paid"`
	Refunded    *Money     `json:"refunded,omitempty" doc:"Total refunded so far. If omitted, a stored refund stays; send 0.00 with a newer version or changed_at to correct it"`
	PlacedAt    *time.Time `json:"placed_at,omitempty"`
	CompletedAt *time.Time `json:"completed_at,omitempty"`
	Version     string     `json:"version,omitempty" doc:"Version of these details in the source system" maxLength:"64"`
	ChangedAt   *time.Time `json:"changed_at,omitempty" doc:"Time of the last change in the source system"`
	Item        string     `json:"item,omitempty" doc:"What was bought; a semicolon and a space separate articles. It is stored with the order, with personal values masked, and never logged. If omitted, a stored item stays. A payout request ignores it" maxLength:"200"`

	Articles        *[]string `json:"articles,omitempty" doc:"Names of the articles, without quantities, in place of item. Each is cut to 200 characters" maxItems:"100"`
	OtherNumbers    *[]string `json:"other_numbers,omitempty" doc:"Numbers of the order's sub-orders and of the parts of a split. Each finds the order, and payouts on any of them count against its limits. If omitted, the stored ones stay. Those of a payout request join them" maxItems:"200"`
	TrackingNumbers *[]string `json:"tracking_numbers,omitempty" doc:"Numbers of the order's parcels. Each finds the order. If omitted, the stored ones stay. A payout request ignores them" maxItems:"200"`

	CustomerNamespace string `json:"customer_namespace,omitempty" doc:"Name of the system in which customer_account belongs to one person only, such as taobao. Omit it for a nickname. payee_of works across stored orders that have the same customer in the same namespace. A payout request ignores it" maxLength:"32"`
}

// PayoutReceipt answers a command about a payout. It is made from the command's own
// events, so a repeat of the same Idempotency-Key gets the same one.
type PayoutReceipt struct {
	PayoutNo    string       `json:"payout_no" example:"P2V7K9M4X1QRT8WY6ZJ3N"`
	Status      string       `json:"status,omitempty" doc:"Payout status immediately after this command" example:"AWAITING_SMS"`
	Money       *Money       `json:"money,omitempty"`
	OrderNo     string       `json:"order_no,omitempty"`
	Reason      string       `json:"reason,omitempty"`
	Phone       string       `json:"phone,omitempty" doc:"Masked phone number that receives the verification code"`
	ExpiresAt   *time.Time   `json:"expires_at,omitempty" doc:"Time at which the verification code or approval request expires"`
	EffectiveAt time.Time    `json:"effective_at"`
	Position    int64        `json:"position" doc:"Position of the last event; 0 for a dry run"`
	Revision    int64        `json:"revision" doc:"Revision of the merchant's stream"`
	Livemode    *bool        `json:"livemode,omitempty" doc:"Whether the payout moves real money; false in the sandbox, and for a merchant without a rail"`
	DryRun      bool         `json:"dry_run,omitempty" doc:"Whether this was a dry run, which records nothing"`
	Payee       string       `json:"payee,omitempty" doc:"Masked account that would be paid. Dry runs only"`
	PayeeOrigin string       `json:"payee_origin,omitempty" enum:"order,replaced,added" doc:"Same as a payout's payee_origin. Dry runs only"`
	Range       *AmountRange `json:"range,omitempty" doc:"How large this request could be. Only in dry runs that ask for it"`
	Warnings    []string     `json:"warnings,omitempty" doc:"CODE_NOT_SENT if no verification code is on its way: see unsent" maxItems:"100"`
	Payouts     []string     `json:"payouts,omitempty" doc:"All payouts that share the verification code. If present, money is their total" maxItems:"200"`
	Unsent      *Unsent      `json:"unsent,omitempty" doc:"Why no verification code was sent, when one can be requested, and what else to try. The payout still awaits a code"`
	Clearance   *Clearance   `json:"clearance,omitempty" doc:"Present if a cover, a code before the approval or a review applies"`
	RefundOpen  bool         `json:"refund_open,omitempty" doc:"Whether a refund of the order is in progress. Requests only"`
	Events      []Event      `json:"events" doc:"Events that the command produced" maxItems:"1000"`

	EarlierPayouts []EarlierPayout `json:"earlier_payouts,omitempty" doc:"Payouts that the request may relate to, and has said nothing about. Dry runs only"`

	OtherCustomers int `json:"other_customers,omitempty" doc:"Number of other customers that count against the account's payee_customers_max. Only in dry runs that ask for the range"`
}

// Values of PayoutReceipt.Warnings.
const WarningCodeNotSent = "CODE_NOT_SENT"

// Unsent says why a code can't go out now, and what to do.
type Unsent struct {
	Code    string     `json:"code" doc:"The rule that blocked or invalidated the code, SMS_NOT_SENT if no provider accepted the message, or SMS_NOT_DELIVERED if the provider reported a delivery failure" example:"SMS_LIMIT_EXCEEDED"`
	Detail  string     `json:"detail"`
	Hint    string     `json:"hint"`
	RetryAt *time.Time `json:"retry_at,omitempty" doc:"Earliest time at which a new code can be requested"`
}

// PayoutsCode is about several payouts that share a code.
type PayoutsCode struct {
	Payouts []string `json:"payouts" doc:"Payout numbers. All must be confirmed through the same phone" minItems:"1" maxItems:"200"`
	Code    string   `json:"code,omitempty" doc:"The verification code or the full SMS text. Used only to confirm" maxLength:"1000" example:"123456"`
}

// Event is an event of the log.
type Event struct {
	Position    int64           `json:"position,omitempty"`
	Stream      string          `json:"stream,omitempty"`
	Revision    int64           `json:"revision"`
	ID          string          `json:"id" format:"uuid"`
	Type        string          `json:"type" example:"PayoutRequested"`
	Version     int             `json:"version,omitempty"`
	EffectiveAt *time.Time      `json:"effective_at,omitempty"`
	RecordedAt  *time.Time      `json:"recorded_at,omitempty"`
	Actor       string          `json:"actor,omitempty" example:"agent/amy"`
	Via         string          `json:"via,omitempty" example:"platform/back-office" doc:"Platform account that sent the command on behalf of the actor, with Amends-Actor"`
	Person      string          `json:"person,omitempty" example:"login:k3v7q2m5x4c6b2n7d5f3h6j2" doc:"Stable ID of the human or credential behind the actor: login:ID, idp:ID, token:ID, job:NAME or operator"`
	Credential  string          `json:"credential,omitempty" example:"token operator platform" doc:"Present if somebody else gave the actor this access: the kind (reset, reinvited or token), their person ID and their actor, separated by spaces"`
	Data        json.RawMessage `json:"data" doc:"Event payload, as stored"`
	Payout      *EventPayout    `json:"payout,omitempty" doc:"The payout that the event is about. Present in event feeds"`
	Livemode    *bool           `json:"livemode,omitempty" doc:"Whether the event concerns real money; false in the sandbox. Present in event feeds"`
	Status      string          `json:"status,omitempty" doc:"Payout status after this event. Present when listing one payout's events"`
	Phone       string          `json:"phone,omitempty" doc:"Masked phone number that the event's verification code is sent to. Present when listing one payout's events"`
	Meta        json.RawMessage `json:"meta,omitempty" doc:"Other stored metadata. Returned only to callers with access to the data directory"`
}

// Payout is a payout record.
type Payout struct {
	PayoutNo      string          `json:"payout_no"`
	Merchant      string          `json:"merchant"`
	Status        string          `json:"status"`
	FailureCode   string          `json:"failure_code,omitempty"`
	Money         Money           `json:"money"`
	Reason        string          `json:"reason"`
	Label         string          `json:"label,omitempty" doc:"What the policy called payouts at the time of the request"`
	ReasonLabel   string          `json:"reason_label,omitempty" doc:"Label of the reason at the time of the request"`
	OrderNo       string          `json:"order_no,omitempty"`
	Customer      string          `json:"customer_account,omitempty" doc:"Masked phone number"`
	Payee         string          `json:"payee,omitempty" doc:"Masked payee account, or the word erased. Omitted if the customer account itself is paid, or if a restore lost the request" example:"bank:****9876, 王**"`
	PayeeID       string          `json:"payee_id,omitempty" doc:"Stable ID of the payee account within a merchant, independent of the customer, formatting and holder name" example:"ac_7K9M4X1QRT8WY6ZJ"`
	PayeeOrigin   string          `json:"payee_origin,omitempty" enum:"order,replaced,added,claimed" doc:"Source of the payee account. order: it matches the order. replaced: the order has a different account. added: there is no order, or the order has no account, or staff have seen the claim link. An account that staff uploaded with the order is added, or replaced if the platform had named another. claimed: the customer supplied it"`
	Claim         string          `json:"claim,omitempty" enum:"required,claimed,receipt" doc:"required: the customer has to supply an account, and an AUTHORIZED payout waits for that. claimed: they have. receipt: the account was known, and the link serves as the receipt. Omitted if the payout has no claim link"`
	ClaimLink     *ClaimLinkState `json:"claim_link,omitempty" doc:"State of the claim link. Returned only by get-payout"`
	OrderPayee    string          `json:"order_payee,omitempty" doc:"If payee_origin is replaced, the masked account that the order had when the payout was requested. Returned only by get-payout"`
	RequestedAt   *time.Time      `json:"requested_at,omitempty"`
	ConfirmedAt   *time.Time      `json:"confirmed_at,omitempty"`
	PaidAt        *time.Time      `json:"paid_at,omitempty"`
	RequestedBy   string          `json:"requested_by"`
	Entry         string          `json:"entry" doc:"Where the payout was requested; automated if an automated agent requested it"`
	ConfirmMethod string          `json:"confirm_method,omitempty"`
	Rail          string          `json:"rail,omitempty"`
	RailRef       string          `json:"rail_ref,omitempty"`
	Livemode      bool            `json:"livemode" required:"false" doc:"Whether the payout moves real money; false in the sandbox"`
	Imported      bool            `json:"imported,omitempty" doc:"Whether it is a past payout that was imported"`
	Voided        bool            `json:"voided,omitempty" doc:"Whether it was a test, which going live has voided. It counts for nothing"`
	Simulated     bool            `json:"simulated,omitempty" doc:"Whether the payout went to the sandbox rail, so no money moved. Omitted while the whole ledger is a sandbox"`
	External      string          `json:"external,omitempty"`
	OrderTotal    *Money          `json:"order_total,omitempty"`
	OrderRefunded *Money          `json:"order_refunded,omitempty"`
	Revision      int64           `json:"revision"`
	EventID       string          `json:"event_id"`
	Position      int64           `json:"position" doc:"Position of the last event that changed the payout. What it waits for can change without one"`
	BuyerNote     string          `json:"buyer_note,omitempty" doc:"Note shown to the buyer"`
	RailNote      string          `json:"rail_note,omitempty" doc:"Note shown on the transfer"`
	InternalNote  string          `json:"internal_note,omitempty" doc:"Internal note"`
	Waiting       *Waiting        `json:"waits_for,omitempty" doc:"Action required before the payout can be paid. Returned only by get-payout"`
	Rejection     string          `json:"rejection,omitempty" doc:"Reason that the approver gave for a rejection. Returned only by get-payout"`
	PaidAgain     string          `json:"paid_again_as,omitempty" doc:"For a payout that ended unpaid, the open or paid payout that took its place. Returned only when retrieving a single payout"`
	HeldBack      *[]Failure      `json:"held_back,omitempty" doc:"Why a confirmed payout has not been submitted to its rail. It resumes automatically when the cause is resolved. Returned only by get-payout" maxItems:"10"`

	RequestedDay string `json:"requested_day,omitempty" doc:"The merchant's day of the request, by which periods select it. A change of time zone leaves it as it is. Returned only by list-payouts" example:"2026-03-02"`
	Item         string `json:"item,omitempty" doc:"What was bought, if the stored order says so. Returned only by list-payouts"`
	Article      string `json:"article,omitempty" doc:"The article that the request named, while the stored order has it"`
	DecidingRule string `json:"deciding_rule,omitempty" doc:"For a refused request, the rule that decided it. failure_code is the first rule that failed" example:"ORDER_AMOUNT_EXCEEDED"`

	CustomerLabel string `json:"customer_label,omitempty" doc:"Short, stable label that tells customers apart and reveals nothing about them" example:"7K9M-4X1Q"`

	Promise *Promise `json:"promise,omitempty" doc:"What the customer was promised and has received, over all payouts that were to pay it. Absent for a refused request"`

	Replaces      string         `json:"replaces,omitempty" doc:"Number of the payout that this one replaces"`
	Recovered     *Money         `json:"recovered,omitempty" doc:"Amount that was paid back, less corrections"`
	ReplacedBy    string         `json:"replaced_by,omitempty" doc:"Number of the payout that replaces this one"`
	UnpaidSince   *time.Time     `json:"unpaid_since,omitempty" doc:"Present while the customer is still unpaid: the payout failed, was returned, expired, was rejected automatically, did not reach the customer or has been at its provider for over a day, and nobody has replaced or closed it"`
	Owed          *Owed          `json:"owed,omitempty" doc:"Present while the payout is on the list of what customers are owed, which the filter unpaid selects"`
	Closed        *UnpaidClosing `json:"closed,omitempty" doc:"Present if a person decided that the customer will not be paid, and nothing has overtaken that"`
	Chain         *[]ChainPayout `json:"chain,omitempty" doc:"The original payout and its replacements, oldest first and including this one. Omitted if there is no replacement. Returned only by get-payout" maxItems:"50"`
	Replaceable   string         `json:"replaceable,omitempty" enum:"yes,at_risk" doc:"Present if the payout has ended without payment or is unpaid, and no payout of its chain is paid or waiting. Absent for a rejected or cancelled one that was requested anew. at_risk: an approver must accept that the customer may be paid twice. Returned only by get-payout"`
	InDoubt       bool           `json:"in_doubt,omitempty" doc:"Whether its provider may have paid it or may still do so: a person ended the payout, or the statement that showed its failure was withdrawn"`
	Misdirected   bool           `json:"misdirected,omitempty" doc:"Whether the payout is PAID, but a dispute found that it did not reach the customer"`
	MaybePaidBack bool           `json:"maybe_paid_back,omitempty" doc:"Whether its money came back, and it is unclear whether the customer is still owed it. Paying again needs an approval"`
	NotKept       bool           `json:"not_kept,omitempty" doc:"Whether the payout is PAID, but the customer does not have its money: it was misdirected, came back, or was paid back in full"`

	Earlier     string `json:"earlier_payout_no,omitempty" doc:"The payout that the request named as its earlier one. Returned only by get-payout"`
	OpenDispute string `json:"open_dispute,omitempty" doc:"ID of the dispute about the payout that awaits its ruling. Returned only by get-payout"`

	PlatformDecides bool `json:"platform_decides,omitempty" doc:"For an owner, whether to approve or reject it as the platform, if they have that role too. Returned only to the console, by get-payout"`

	AllowanceLeft *Money `json:"allowance_left,omitempty" doc:"What is left of the order's allowance, if the payout is replaceable but its amount no longer fits. Returned only by get-payout"`
	PaidLater     string `json:"paid_later_payout_no,omitempty" doc:"If the payout is replaceable, a paid one on the same order that was requested after its chain began. Returned only by get-payout"`

	ProviderError *ProviderError `json:"provider_error,omitempty" doc:"Why the provider refused or failed the latest transfer"`
}

// PayeeErased stands in place of a masked account that was erased with its customer.
const PayeeErased = "erased"

// Waiting is what a payout waits for.
type Waiting struct {
	For       string     `json:"for" enum:"code,approval,customer,claim" doc:"customer: the customer has to confirm the transfer. claim: the customer has to supply an account"`
	Link      string     `json:"link,omitempty" doc:"URL or QR code content that the customer uses to confirm"`
	Until     *time.Time `json:"until,omitempty" doc:"Time at which the payout expires, or until which the provider waits for the customer"`
	CodeUntil *time.Time `json:"code_until,omitempty" doc:"Time at which the verification code expires. Omitted if there is no valid code"`
	ResendAt  *time.Time `json:"resend_at,omitempty" doc:"Earliest time at which a new code can be requested. Omitted if no wait applies"`
	Digits    int        `json:"digits,omitempty" doc:"Number of digits in the verification code"`
	Phone     string     `json:"phone,omitempty" doc:"Masked phone number that receives the verification code"`
	Payouts   []string   `json:"payouts,omitempty" doc:"All payouts that share the verification code" maxItems:"200"`
	Unsent    *Unsent    `json:"unsent,omitempty" doc:"Why the verification code was not sent, was not delivered or is no longer valid"`
	Over      []Failure  `json:"over,omitempty" doc:"Limits that the payout will exceed if approved" maxItems:"100"`
	// BlockedBy and RequesterRemoved are set for a code or an approval.
	BlockedBy        []Failure  `json:"blocked_by,omitempty" doc:"Why none of the merchant's payouts can be confirmed now, such as a suspension" maxItems:"100"`
	RequesterRemoved bool       `json:"requester_removed,omitempty" doc:"Whether the agent who requested the payout was removed, so that it cannot be confirmed"`
	Clearance        *Clearance `json:"clearance,omitempty" doc:"For a code, what it covers and what follows it"`
	ApprovalPays     bool       `json:"approval_pays,omitempty" doc:"Whether the code was entered already, so that approving pays"`
	SelfApproval     bool       `json:"self_approval,omitempty" doc:"Whether the caller, as owner and administrator, may approve their own request"`
	Approver         string     `json:"approver,omitempty" doc:"For a payout of an automated agent, who approves it and receives its code" example:"owner/boss"`
	CountsAsOwners   bool       `json:"counts_as_owners,omitempty" doc:"Whether an automated agent's payout needs another approver than the owner, who holds its key"`
	RefundOpen       bool       `json:"refund_open,omitempty" doc:"For a code or an approval, whether a refund of the order is in progress now"`
	// OtherCustomers is set for an approval.
	OtherCustomers int `json:"other_customers,omitempty" doc:"If the payee account is not the order's, the number of other customers whose payouts it received in the past year"`
	// These are set for an approval too.
	Figures       string `json:"figures,omitempty" doc:"Digest of what an approval would accept. Send it with the approval, which is then refused if that has changed" example:"3f9a1c0b7d2e4a65"`
	NeedsPlatform bool   `json:"needs_platform,omitempty" doc:"Whether only the platform can approve the payout"`
	MayApprove    bool   `json:"may_approve,omitempty" doc:"Whether the caller is somebody who can approve the payout"`
	MayReject     bool   `json:"may_reject,omitempty" doc:"Whether the caller can reject the payout"`

	StatedOrder *StatedOrder `json:"stated_order,omitempty" doc:"For an approval, the figures that limit the payout, if its request's copy has a lower total or a larger refund than the stored order"`
}

// StatedOrder has the figures of an Order as they apply to one payout.
type StatedOrder struct {
	Paid      Money `json:"paid" doc:"Amount that the customer paid"`
	Refunded  Money `json:"refunded"`
	Remaining Sum   `json:"remaining" doc:"Paid minus refunded and compensated, including this payout"`
}

// Payouts is a page of records.
type Payouts struct {
	Payouts []Payout `json:"payouts" maxItems:"1000"`
	Totals  *Totals  `json:"totals,omitempty" doc:"Returned if the request sets totals"`
	Paging
}

// Paging goes with every list.
type Paging struct {
	Next     string `json:"next,omitempty" doc:"Cursor for the next page. Omitted on the last page"`
	Position int64  `json:"as_of_position" doc:"The rows include all events up to this position"`
}

// BatchRequest is a line of payouts:batch.
type BatchRequest struct {
	PayoutRequest
	Key string `json:"idempotency_key,omitempty" doc:"Idempotency key for this row. Defaults to the request's key, a slash and the row number" maxLength:"128"`
}

// RowSkipped is the status of a batch's row that was not requested.
const RowSkipped = "SKIPPED"

// BatchRow is the answer to one row of payouts:batch, one per line, in order.
type BatchRow struct {
	Row         int      `json:"row" doc:"Row number, starting at 1"`
	PayoutNo    string   `json:"payout_no,omitempty"`
	Status      string   `json:"status,omitempty" doc:"Payout status immediately after the request, or SKIPPED: see skip_doubtful"`
	Position    int64    `json:"position,omitempty"`
	Replayed    bool     `json:"replayed,omitempty" doc:"Whether this is the stored response to an earlier request with the same key"`
	Problem     *Problem `json:"problem,omitempty" doc:"Error, if the row was not accepted"`
	Payee       string   `json:"payee,omitempty" doc:"Masked account that would be paid. Dry runs only"`
	PayeeOrigin string   `json:"payee_origin,omitempty" enum:"order,replaced,added" doc:"Same as a payout's payee_origin. Dry runs only"`

	RepeatsPayout string `json:"repeats_payout,omitempty" doc:"A paid or open payout that this row may repeat: it has the entry batch or is a replacement, and has the same order and the same reason or amount. Dry runs and skipped rows only"`
	BouncedPayout string `json:"bounced_payout,omitempty" doc:"A payout that failed or was returned because of the account that this row would pay. Dry runs and skipped rows only"`

	// Challenge and Unsent are of rows that wait for a code.
	Challenge string    `json:"challenge,omitempty" doc:"ID of the payout's first SMS challenge. Rows with the same ID share a code, and confirming one confirms all"`
	Unsent    *Unsent   `json:"unsent,omitempty" doc:"Why no verification code was sent"`
	Warnings  *[]string `json:"warnings,omitempty" doc:"CODE_NOT_SENT if no verification code is on its way: see unsent" maxItems:"100"`

	NeedsApproval bool  `json:"needs_approval,omitempty" doc:"Whether the payout would wait for an approval, before or after its code. Dry runs only"`
	RefundOpen    bool  `json:"refund_open,omitempty" doc:"Whether a refund of the order is in progress"`
	Livemode      *bool `json:"livemode,omitempty" doc:"For an accepted row, whether its payout moves real money"`

	OtherPayouts *Money `json:"order_other_payouts,omitempty" doc:"Total of the paid and open payouts that the order has already, if any. Dry runs only"`

	RepeatsRow int `json:"repeats_row,omitempty" doc:"The earlier row that this one is suspected to repeat, if that decides its refusal. The payout number in the failure is not stored. Dry runs only"`

	Unpaid *[]string `json:"unpaid,omitempty" doc:"The order's unpaid payouts that additional_to does not name, if the row replaces no payout. They would stay unpaid. Dry runs only" maxItems:"100"`
}

// Deed is what a command about a payout may need.
type Deed struct {
	Code string `json:"code,omitempty" doc:"The verification code or the full SMS text. Used only to confirm" maxLength:"1000" example:"123456"`
	Why  string `json:"why,omitempty" doc:"Reason, recorded in the event log. Used to approve, reject and cancel" maxLength:"800"`

	Figures string `json:"figures,omitempty" doc:"The payout's waiting.figures as the approver saw it. If it has changed, the approval is refused with APPROVAL_OUTDATED. Used only to approve" maxLength:"64"`

	StillUnpaid bool `json:"still_unpaid,omitempty" doc:"Whether the customer is still owed the money, and so counts as unpaid. Used only to cancel"`

	Others *[]string `json:"others,omitempty" doc:"Further payouts, such as the rest of a batch. If one is refused, none is cancelled. Used only to cancel" maxItems:"200"`
}

// Why gives a reason for the record.
type Why struct {
	Why string `json:"why,omitempty" doc:"Reason, recorded in the event log" maxLength:"800"`
}

// VoidedTests is the result of voiding a merchant's tests.
type VoidedTests struct {
	Voided int `json:"voided" doc:"Number of tests that this call has voided"`
}
