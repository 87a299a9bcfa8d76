package domain

// PayoutTerms is what was asked for, as the request and both of its answers have it.
type PayoutTerms struct {
	Money    Money       `json:"money"`
	Reason   string      `json:"reason"`
	Entry    string      `json:"entry"` // where it was asked: one of Entries, or EntryAutomated
	OrderNo  string      `json:"order_no,omitempty"`
	Order    *OrderFacts `json:"order,omitempty"` // from the trusted source; nil: it has no such order
	Customer *Subject    `json:"customer,omitempty"`
	// Payee is the pseudonym of the account to pay. It defaults to the order's
	// (OrderFacts.Payee), and then to the customer account itself.
	Payee string `json:"payee,omitempty"`
	// Account describes the payee account. It is nil if there is none, or if the order's
	// customer account itself is paid, in which case Customer commits to it.
	Account *PayeeAccount `json:"payee_account,omitempty"`
	// Earlier names the payout that a suspected duplicate may repeat, or the disputed payout that
	// this one follows up.
	Earlier string `json:"earlier,omitempty"`
	// Replaces names the unpaid payout that this one takes the place of. A request that repeats an
	// unpaid payout's order, amount and reason gets it without asking. The event names the newest
	// payout of that chain.
	Replaces string `json:"replaces,omitempty"`
	// Because lets the request replace a payout that is waiting or paid, in one step: mistake cancels it, lowered
	// rejects it for a smaller amount, and not_received opens a case about it.
	Because Because `json:"because,omitempty"`
	// Unproven names a replaced payout of which only staff say that it has not arrived. It still counts
	// against every limit. The ledger sets it; it is not part of the request.
	Unproven string `json:"unproven,omitempty"`
	// Upheld names a disputed payout if the request pays no more than an upheld case has left owed for it. An
	// approver can then lift the order's count and age. The ledger sets it; it is not part of the request.
	Upheld string `json:"upheld,omitempty"`
	// UpheldBy is merchant if nobody else has upheld that case. Only the platform can then lift those limits. The
	// ledger sets it; it is not part of the request.
	UpheldBy string `json:"upheld_by,omitempty"`
	// NewAccount is why a replacement may go to the order's account although the replaced payout had
	// another one: confirmed by the requester, or repeated by a program that has corrected the order.
	NewAccount AccountChoice `json:"new_account,omitempty"`
	// AdditionalTo names the payouts that this one knowingly comes on top of. It neither replaces
	// nor duplicates them.
	AdditionalTo *[]string `json:"additional_to,omitempty"`
	// InDoubt names the order's other payouts that a person ended although their provider may still pay
	// them. They count as duplicates and against the order's limits. The ledger sets it; it is not part
	// of the request.
	InDoubt *[]string `json:"in_doubt,omitempty"`
	// Uncounted names the payouts that do not count against the limits of the order and the customer: they did
	// not reach the customer, or their promise is counted with another payout. The ledger sets it; it is not
	// part of the request.
	Uncounted *[]string `json:"uncounted,omitempty"`
	// Notes: for the buyer (≤ 60 characters), on the rail (≤ 32), internal (≤ 200).
	BuyerNote    string `json:"buyer_note,omitempty"`
	RailNote     string `json:"rail_note,omitempty"`
	InternalNote string `json:"internal_note,omitempty"`
	// External is the caller's own number for this request, e.g. a claim number.
	External string `json:"external,omitempty"`
	// Article is the tag of the order's article that the payout is for; 0 is the whole order. The
	// article's name stays with the order, where it can be erased.
	Article int `json:"article,omitempty"`
	// Claim is what the payout's claim link is for: account or receipt. It is absent if there is no
	// link. The ledger sets it; it is not part of the request.
	Claim ClaimKind `json:"claim,omitempty"`
	// Session stands for the session that sent the request. It is recorded only while the
	// owner allows covers. The edge sets it; it is not part of the request.
	Session string `json:"session,omitempty"`
	// Administrator is set if the requester also administers the ledger: sole if they own all its
	// merchants, otherwise shared. It is recorded only where owner_self_approval applies. The edge
	// sets it; it is not part of the request.
	Administrator string `json:"administrator,omitempty"`
	// Mode is live if the entry is backfill although a real rail is to pay. The edge sets it; it is not
	// part of the request.
	Mode string `json:"mode,omitempty"`
}

// PaidTo is whom a rail pays, by pseudonym: an account that was named, or else the customer;
// "" for nobody.
func (t *PayoutTerms) PaidTo() string {
	switch {
	case t.Payee != "":
		return t.Payee
	case t.orderedPayee() != "":
		return t.Order.Payee
	case t.Customer != nil:
		return t.Customer.Pseudonym
	}
	return ""
}

// orderNo is the number under which payouts on the order are counted.
func (t *PayoutTerms) orderNo() string {
	if t.OrderNo == "" && t.Order != nil {
		return t.Order.ID
	}
	return t.OrderNo
}
