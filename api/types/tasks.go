package types

import "time"

// Tasks is what waits for somebody, the most urgent first.
type Tasks struct {
	Tasks    []Task `json:"tasks" doc:"Tasks, starting with those that the caller can act on" maxItems:"1000"`
	Yours    int    `json:"yours" doc:"Number of tasks that the caller can act on"`
	Total    int    `json:"total" doc:"Total number of tasks, including any that are not listed"`
	Unpaid   int    `json:"unpaid" required:"false" doc:"Number of tasks whose customer is still unpaid, including any that are not listed"`
	Reviews  int    `json:"reviews" required:"false" doc:"Number of reviews among the tasks, including any that are not listed"`
	Revision int64  `json:"revision" doc:"Revision of the merchant's stream"`
}

// Task is something that waits for somebody, or that somebody should know.
type Task struct {
	Kind        string     `json:"kind" enum:"approval,code,held_back,claim,customer,unknown,failed,expired,rejected,review,dispute,refund,break,finding,low_balance,arrears,owed,returned,cancelled,pending,refused,misdirected,approved,bank_return,dismissed,agreement,phone,upheld,empty_wallet,replacement"`
	Yours       bool       `json:"yours" doc:"Whether the caller can act on this task"`
	ID          string     `json:"id,omitempty" doc:"ID of the break or finding"`
	PayoutNo    string     `json:"payout_no,omitempty"`
	OrderNo     string     `json:"order_no,omitempty"`
	Money       *Money     `json:"money,omitempty" doc:"Payout amount, total refunded, amount owed or remaining balance, depending on the task"`
	By          string     `json:"requested_by,omitempty" doc:"Requester of the payout" example:"agent/amy"`
	Payee       string     `json:"payee,omitempty" doc:"For an approval or a review, the masked payee account"`
	PayeeOrigin string     `json:"payee_origin,omitempty" enum:"order,replaced,added,claimed" doc:"For an approval or a review, the payout's payee_origin"`
	OpenedBy    string     `json:"opened_by,omitempty" doc:"For a dispute, who opened it" example:"customer"`
	Detail      string     `json:"detail,omitempty" doc:"Break kind, finding description, reason of a failure or rejection, or the status in which a payout expired. For the review of a typed order, how the real one differs: order_missing, order_customer, order_stopped or order_total"`
	Since       *time.Time `json:"since,omitempty"`
	Until       *time.Time `json:"until,omitempty" doc:"Expiry time, the time by which the customer must use a link, or the response deadline of a dispute"`

	Customer    string `json:"customer_account,omitempty" doc:"For an approval, a review, a claim, a dispute, or an unpaid or decided payout, the masked customer"`
	Item        string `json:"item,omitempty" doc:"Likewise, the chosen article, or else what the order was for"`
	RefundOpen  bool   `json:"refund_open,omitempty" doc:"For an approval or a claim, whether a refund of the order is in progress"`
	Reason      string `json:"reason,omitempty" doc:"The payout's reason, wherever the task has customer_account"`
	ReasonLabel string `json:"reason_label,omitempty"`
	SameAccount int    `json:"same_account,omitempty" doc:"Number of other customers with a recent payout to this account, if the order does not name it"`
	SameHolder  int    `json:"same_holder,omitempty" doc:"The same for any account under this holder's name"`

	DisputeKind string `json:"dispute_kind,omitempty" enum:"not_received,underpaid,wrong_payee,other" doc:"For an open dispute, the kind of complaint"`
	Complaint   string `json:"complaint,omitempty" doc:"For an open dispute, the complaint's text"`
	Resend      string `json:"resend_payout_no,omitempty" doc:"For an open dispute, the payout that awaits approval in place of the disputed one. It has no task of its own until the dispute is resolved"`
	ResendMoney *Money `json:"resend_money,omitempty" doc:"Amount of resend_payout_no"`

	ExpiredResend *Money `json:"expired_resend_money,omitempty" doc:"For an open dispute, the amount of a resend that has expired. It has no task of its own until the dispute is resolved"`

	TypedOrder *TypedOrderCheck `json:"typed_order,omitempty" doc:"For an approval, or a review with a detail, how an order that its agent typed compares with the one uploaded since"`

	Batch    string `json:"batch,omitempty" doc:"For an approval, the key of the batch that requested the payout with the entry batch"`
	BatchRow int    `json:"batch_row,omitempty" doc:"Its row in that batch, from 1"`

	EarlierMoney *Money `json:"earlier_money,omitempty" doc:"For the review of a replacement, the amount of a replaced payout, if that differs and was not cancelled"`
	EarlierPayee string `json:"earlier_payee,omitempty" doc:"For the review of a replacement, the masked account of a replaced payout, if that has another holder"`
	OtherOrders  int    `json:"other_orders,omitempty" doc:"For a review whose customer was only typed, the number of other orders with a recent payout to this account"`
	SameAmount   string `json:"same_amount_payout_no,omitempty" doc:"For a review, an earlier paid or open payout of the same amount on the order"`
	SameExternal string `json:"same_external_payout_no,omitempty" doc:"For a review, an earlier payout on the order with the same external number"`

	Compensated *Money `json:"compensated,omitempty" doc:"For a refund, the total of the order's payouts at that time, or now if that is less, without those from an allowance. An approval has it if its order has such a refund to review"`

	CustomerLabel string `json:"customer_label,omitempty" doc:"For an approval or a review, the payout's customer_label"`

	Status      string     `json:"status,omitempty" doc:"Current status of the payout"`
	Unpaid      bool       `json:"unpaid,omitempty" doc:"Whether the payout's customer is still unpaid. The task stays until the payout is paid, replaced or closed. For the kind dispute, a rest is owed: pay a follow-up, or close it by its id"`
	StoppedBy   string     `json:"stopped_by,omitempty" doc:"For an expired payout, the rule that kept it from going on, if one did"`
	Simulated   bool       `json:"simulated,omitempty" doc:"For an unpaid payout, whether it was only simulated. Pay it again only if a real customer was meant"`
	Replaceable string     `json:"replaceable,omitempty" enum:"yes,at_risk" doc:"Same as a payout's replaceable"`
	Replaces    string     `json:"replaces,omitempty" doc:"For an approval or a review, the payout that this one replaces. For the kind replacement, the payout whose transfer it waits for"`
	OtherPayout string     `json:"other_payout_no,omitempty" doc:"For a PAID_TWICE break, the other payout"`
	DecidedBy   string     `json:"decided_by,omitempty" doc:"For a payout that a person rejected or cancelled, who did" example:"owner/boss"`
	Blocked     bool       `json:"blocked,omitempty" doc:"For an approval, whether it would be refused now by a rule that no approver lifts, judging by the stored order"`
	Figures     string     `json:"figures,omitempty" doc:"For an approval, the payout's waiting.figures"`
	Over        *[]Failure `json:"over,omitempty" doc:"For an approval, the limits and risks that approving accepts" maxItems:"100"`

	AdditionalTo *[]string `json:"additional_to,omitempty" doc:"For an approval, the payouts that its request comes on top of" maxItems:"101"`
	Upheld       bool      `json:"upheld,omitempty" doc:"For an approval, whether it pays no more than an upheld case has left owed"`

	Attachments int `json:"attachments,omitempty" doc:"For an approval, the number of files attached to the payout"`

	OrderTotal    *Money `json:"order_total,omitempty" doc:"For an approval, a claim or a refund, what the customer paid for the order"`
	OrderRefunded *Money `json:"order_refunded,omitempty" doc:"For an approval or a claim, how much of that has been refunded, if any"`
	OtherPayouts  *Money `json:"order_other_payouts,omitempty" doc:"For an approval or a claim, the total of the order's other paid and open payouts, if any"`

	PaidElsewhere *[]PaidElsewhere `json:"paid_elsewhere,omitempty" doc:"For an approval, a claim, a review, an unpaid payout or a rest, the order's compensations that the ledger did not pay" maxItems:"1000"`

	InternalNote string `json:"internal_note,omitempty" doc:"The requester's note, wherever the task has reason"`
	ApprovalPays bool   `json:"approval_pays,omitempty" doc:"For an approval, whether approving pays without a further code"`

	ProviderError *ProviderError `json:"provider_error,omitempty" doc:"For a refused, failed or returned payout, the provider's reason"`

	Due           *Money `json:"due,omitempty" doc:"For an unpaid payout, the amount that is owed, if that is not its own"`
	LoweredTo     *Money `json:"lowered_to,omitempty" doc:"For a rejected payout, the smaller amount that the owner requested in its place"`
	LoweredPayout string `json:"lowered_payout_no,omitempty" doc:"Number of the payout of lowered_to"`
	LoweredStatus string `json:"lowered_status,omitempty" doc:"Status of the payout of lowered_to"`

	AllowanceLeft *Money `json:"allowance_left,omitempty" doc:"Same as a payout's allowance_left"`

	PaidLater string `json:"paid_later_payout_no,omitempty" doc:"For an unpaid payout, a paid one on the same order that was requested after it and does not replace it. Likewise for the approval of its replacement"`

	RequesterRemoved bool `json:"requester_removed,omitempty" doc:"For an approval or a code, whether its agent was removed. To take it over, cancel the payout and replace it"`
}

// TypedOrderCheck compares a typed order with the uploaded one.
type TypedOrderCheck struct {
	Agrees        bool   `json:"agrees" doc:"Whether the customer and the total are the same, and the state allows a payout. False if the upload names no customer"`
	TypedTotal    Money  `json:"typed_total"`
	UploadedTotal Money  `json:"uploaded_total"`
	OtherCustomer string `json:"other_customer_account,omitempty" doc:"The uploaded order's masked customer, if that is not the typed one"`
	Stopped       bool   `json:"stopped,omitempty" doc:"Whether the customer fits, but the uploaded order's state allows no payout"`
}
