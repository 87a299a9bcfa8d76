package types

import "time"

// Kinds of accounts in a PersonQuery.
const (
	PersonCustomer = "customer"
	PersonPayee    = "payee"
	PersonPhone    = "phone"
)

// PersonQuery names a person by an account. It is sent in a body, because URLs end up in logs.
type PersonQuery struct {
	Account string `json:"account" minLength:"1" maxLength:"256" doc:"The account, in any equivalent format" example:"bea@example.com"`
	Kind    string `json:"kind,omitempty" enum:"customer,payee,phone" doc:"customer (default): a customer account, with all accounts that the customer was paid to. payee: one such account alone, with or without its type and holder. phone: a staff member's phone"`
}

// PersonRequest asks for the export or the erasure of a person's data.
type PersonRequest struct {
	PersonQuery
	Why string `json:"why" minLength:"1" maxLength:"500" doc:"Reason, which is recorded in the log"`
}

// PersonRecords counts what is stored about a person.
type PersonRecords struct {
	Pseudonyms   []string `json:"pseudonyms" doc:"Pseudonyms of the account, as they appear in events"`
	Orders       int      `json:"orders" doc:"Number of stored orders"`
	SharedOrders int      `json:"shared_orders" doc:"How many of those are available to all merchants. They keep the account stored until every merchant has erased it"`
	Payouts      int      `json:"payouts" doc:"Number of payouts and refused requests"`
	Attachments  int      `json:"attachments" doc:"Number of files attached to those payouts"`

	Unpaid []string `json:"unpaid,omitempty" doc:"Numbers of those payouts whose customer is still unpaid. After an erasure on request they can only be closed"`
}

// Person summarizes what a merchant stores about a person.
type Person struct {
	Found bool `json:"found" doc:"Whether the merchant stores the account"`
	PersonRecords
	LastActivity *time.Time    `json:"last_activity,omitempty" doc:"Latest change of an order or payout"`
	ErasedAt     *time.Time    `json:"erased_at,omitempty" doc:"When the merchant last erased the account. Together with found, a later order brought it back"`
	Holds        []ErasureHold `json:"holds" doc:"What would prevent an erasure now"`
}

// ErasureHold is something that prevents an erasure.
type ErasureHold struct {
	Merchant string `json:"merchant" doc:"Merchant ID"`
	Kind     string `json:"kind" enum:"case,payout,phone" doc:"An open case, an open payout, or a phone that is in use"`
	ID       string `json:"id" doc:"Case ID, payout number or staff account"`
}

// PersonErased is the result of an erasure.
type PersonErased struct {
	PersonRecords
	Position int64 `json:"position" doc:"Log position of the last event that records the erasure"`
}

// PersonExport is a copy of a person's data, to be handed to that person. It has no internal notes.
type PersonExport struct {
	ExportedAt time.Time       `json:"exported_at" doc:"Time of the export"`
	Pseudonyms []string        `json:"pseudonyms" doc:"Pseudonyms of the account"`
	Accounts   []PersonAccount `json:"accounts" doc:"The account and the accounts that it was paid to, unmasked"`
	Orders     []StoredOrder   `json:"orders" doc:"Stored orders"`
	Payouts    []Payout        `json:"payouts" doc:"Payouts and refused requests"`
	Cases      []PersonCase    `json:"cases" doc:"Disputes about those payouts"`
	Files      []PersonFile    `json:"files" doc:"Attachments of those payouts"`
}

// PersonAccount is a personal value in an export.
type PersonAccount struct {
	Kind         string `json:"kind" enum:"customer,payee,phone" doc:"Kind of account"`
	Pseudonym    string `json:"pseudonym" doc:"Its pseudonym"`
	Value        string `json:"value" doc:"The account, as it was first entered; masked if staff named it in place of the order's"`
	NamedByStaff bool   `json:"named_by_staff,omitempty" doc:"Only staff have named this account, so it may be somebody else's"`
}

// PersonCase is the customer's side of a dispute.
type PersonCase struct {
	Dispute    string   `json:"dispute" doc:"Case ID"`
	PayoutNo   string   `json:"payout_no" doc:"Payout number"`
	Statements []string `json:"statements" doc:"Complaints and replies that are not internal, oldest first"`
	Outcome    string   `json:"outcome,omitempty" doc:"Outcome; absent while the case is open"`
	Reason     string   `json:"reason,omitempty" doc:"Reason for the outcome"`
}

// PersonFile is an attachment in an export.
type PersonFile struct {
	PayoutNo  string `json:"payout_no" doc:"Payout number"`
	SHA256    string `json:"sha256" doc:"SHA-256 of the content"`
	MediaType string `json:"media_type" doc:"Media type"`
	Content   []byte `json:"content,omitempty" doc:"The file, if the customer may see it, up to 32 MiB for the whole export"`
}
