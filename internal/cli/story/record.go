package story

import (
	"cmp"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/cli/call"
	"github.com/amends-ledger/amends/internal/cli/print"
	"github.com/amends-ledger/amends/internal/text/explain"
	"github.com/amends-ledger/amends/internal/text/texts"
)

// Record is a payout record as scripts read it. Amounts are decimal strings, the
// customer's account and the payee are masked, what does not apply is empty.
type Record struct {
	Payout        string `json:"payout_no" col:"payout no."`
	Merchant      string `json:"merchant" col:"merchant"`
	Status        string `json:"status"`
	FailureCode   string `json:"failure_code" col:"error"`
	Amount        string `json:"amount" col:"amount,right"`
	Currency      string `json:"currency" col:""`
	Reason        string `json:"reason"`
	OrderNo       string `json:"order_no" col:"order no."`
	Customer      string `json:"customer_account" col:"customer"`
	RequestedAt   string `json:"requested_at" col:"requested"`
	ConfirmedAt   string `json:"confirmed_at" col:"confirmed,wide"`
	PaidAt        string `json:"paid_at" col:"paid,wide"`
	RequestedBy   string `json:"requested_by" col:"by"`
	Entry         string `json:"entry" col:"entry,wide"`
	ConfirmMethod string `json:"confirm_method" col:"confirmed by,wide"`
	Rail          string `json:"rail" col:"rail,wide"`
	RailRef       string `json:"rail_ref" col:"reference,wide"`
	External      string `json:"external" col:"external"`
	OrderTotal    string `json:"order_total" col:"order total,right,wide"`
	OrderRefunded string `json:"order_refunded" col:"refunded,right,wide"`
	Revision      int64  `json:"revision" col:"revision,right,wide"`
	EventID       string `json:"event_id" col:"event,wide"`
	Position      int64  `json:"position" col:"position,right,wide"`
	ReasonLabel   string `json:"reason_label" col:"reason label,wide"` // what the customer was told then, else today's name
	BuyerNote     string `json:"buyer_note" col:"buyer note,wide"`
	RailNote      string `json:"rail_note" col:"rail note,wide"`
	InternalNote  string `json:"internal_note" col:"internal note,wide"`
	Payee         string `json:"payee" col:"payee"`
	PayeeOrigin   string `json:"payee_origin" col:"payee origin,kind=payee_origin"`
	PayeeID       string `json:"payee_id" col:"payee ID,wide"`
	Replaces      string `json:"replaces" col:"replaces,wide"`
	ReplacedBy    string `json:"replaced_by" col:"replaced by,wide"`
	UnpaidSince   string `json:"unpaid_since" col:"unpaid since,wide"`
	Voided        bool   `json:"voided" col:"voided,wide"`
	StillOwed     string `json:"still_owed"`
	RestDispute   string `json:"rest_dispute"`

	simulated string // in tables: the status, marked as simulated; "" for any other payout
	ownLabel  string // in tables: the reason's label, if the policy has its own wording
}

// RecordOf is a payout as scripts read it.
func RecordOf(c *call.Call, r *types.Payout) Record {
	label := r.ReasonLabel
	if label == "" {
		label = print.Reason(c.Words, r.Reason)
	}
	simulated := ""
	movedNothing := r.Simulated || r.Voided
	if movedNothing && c.Format == print.AsTable {
		mark := "named.simulated"
		if r.Imported && !r.Voided {
			mark = "named.imported"
		}
		simulated = c.Words.Say(mark, "status", c.Label(explain.State, r.Status))
	}
	ownLabel := ""
	if c.Format == print.AsTable && explain.ReasonLabel(c.Lang(), r.Reason, r.ReasonLabel) != explain.Label(c.Lang(), explain.Reason, r.Reason) {
		ownLabel = r.ReasonLabel
	}
	stillOwed, restDispute := "", ""
	if r.Owed != nil {
		restDispute = r.Owed.Dispute
		if r.Owed.Rest != nil || r.UnpaidSince != nil { // else nobody has named the amount
			stillOwed = r.Owed.Money.Amount
		}
	}
	return Record{
		Payout: r.PayoutNo, Merchant: r.Merchant, Status: r.Status, FailureCode: r.FailureCode, Amount: r.Money.Amount, Currency: r.Money.Currency,
		Reason: r.Reason, ReasonLabel: label, OrderNo: r.OrderNo, Customer: r.Customer, RequestedAt: c.MomentOn(r.Merchant, r.RequestedAt, r.RequestedDay), ConfirmedAt: print.MomentAt(r.ConfirmedAt),
		PaidAt: print.MomentAt(r.PaidAt), RequestedBy: r.RequestedBy, Entry: r.Entry, ConfirmMethod: r.ConfirmMethod, Rail: r.Rail, RailRef: r.RailRef,
		External: r.External, OrderTotal: call.AmountAt(r.OrderTotal), OrderRefunded: call.AmountAt(r.OrderRefunded),
		Revision: r.Revision, EventID: r.EventID, Position: r.Position,
		BuyerNote: r.BuyerNote, RailNote: r.RailNote, InternalNote: r.InternalNote,
		Payee: r.Payee, PayeeOrigin: r.PayeeOrigin, PayeeID: r.PayeeID, Voided: r.Voided, simulated: simulated, ownLabel: ownLabel,
		Replaces: r.Replaces, ReplacedBy: r.ReplacedBy, UnpaidSince: print.MomentAt(r.UnpaidSince), StillOwed: stillOwed, RestDispute: restDispute,
	}
}

// Records is how records are listed; the rows are the caller's.
func Records(words *texts.Language) print.Listing[Record] { return recordListing(words, false) }

// UnpaidRecords is Records with what is owed in its table too.
func UnpaidRecords(words *texts.Language) print.Listing[Record] { return recordListing(words, true) }

func recordListing(words *texts.Language, unpaid bool) print.Listing[Record] {
	return print.Listing[Record]{
		Name: "payouts", Empty: words.Say("none.payouts"),
		Columns: []print.Column[Record]{
			{Key: "status", Title: "status", Kind: explain.State, After: "merchant", Value: func(r Record) string { return cmp.Or(r.simulated, r.Status) }},
			{Key: "reason", Title: "reason", Kind: explain.Reason, After: "currency", Value: func(r Record) string { return cmp.Or(r.ownLabel, r.Reason) }},
			{Key: "still_owed", Title: "still owed", Right: true, Wide: !unpaid, Main: unpaid, After: "voided", Value: func(r Record) string { return r.StillOwed }},
			{Key: "rest_dispute", Title: "rest of dispute", Wide: !unpaid, After: "still_owed", Value: func(r Record) string { return r.RestDispute }},
		},
	}
}
