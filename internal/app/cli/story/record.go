package story

import (
	"cmp"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/explain"
	"github.com/amends-ledger/amends/internal/app/cli/call"
	"github.com/amends-ledger/amends/internal/app/cli/print"
	"github.com/amends-ledger/amends/internal/format/texts"
)

// Record is a payout record as scripts read it. Amounts are decimal strings, the
// customer's account and the payee are masked, what does not apply is empty.
type Record struct {
	Payout        string `json:"payout_no"`
	Merchant      string `json:"merchant"`
	Status        string `json:"status"`
	FailureCode   string `json:"failure_code"`
	Amount        string `json:"amount"`
	Currency      string `json:"currency"`
	Reason        string `json:"reason"`
	OrderNo       string `json:"order_no"`
	Customer      string `json:"customer_account"`
	RequestedAt   string `json:"requested_at"`
	ConfirmedAt   string `json:"confirmed_at"`
	PaidAt        string `json:"paid_at"`
	RequestedBy   string `json:"requested_by"`
	Entry         string `json:"entry"`
	ConfirmMethod string `json:"confirm_method"`
	Rail          string `json:"rail"`
	RailRef       string `json:"rail_ref"`
	External      string `json:"external"`
	OrderTotal    string `json:"order_total"`
	OrderRefunded string `json:"order_refunded"`
	Revision      int64  `json:"revision"`
	EventID       string `json:"event_id"`
	Position      int64  `json:"position"`
	ReasonLabel   string `json:"reason_label"` // what the customer was told then, else today's name
	BuyerNote     string `json:"buyer_note"`
	RailNote      string `json:"rail_note"`
	InternalNote  string `json:"internal_note"`
	Payee         string `json:"payee"`
	PayeeOrigin   string `json:"payee_origin"`
	PayeeID       string `json:"payee_id"`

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
	if r.Simulated && c.Format == print.AsTable {
		simulated = c.Words.Say("named.simulated", "status", c.Label(explain.State, r.Status))
	}
	ownLabel := ""
	if c.Format == print.AsTable && explain.ReasonLabel(c.Lang(), r.Reason, r.ReasonLabel) != explain.Label(c.Lang(), explain.Reason, r.Reason) {
		ownLabel = r.ReasonLabel
	}
	return Record{
		Payout: r.PayoutNo, Merchant: r.Merchant, Status: r.Status, FailureCode: r.FailureCode, Amount: r.Money.Amount, Currency: r.Money.Currency,
		Reason: r.Reason, ReasonLabel: label, OrderNo: r.OrderNo, Customer: r.Customer, RequestedAt: print.MomentAt(r.RequestedAt), ConfirmedAt: print.MomentAt(r.ConfirmedAt),
		PaidAt: print.MomentAt(r.PaidAt), RequestedBy: r.RequestedBy, Entry: r.Entry, ConfirmMethod: r.ConfirmMethod, Rail: r.Rail, RailRef: r.RailRef,
		External: r.External, OrderTotal: call.AmountAt(r.OrderTotal), OrderRefunded: call.AmountAt(r.OrderRefunded),
		Revision: r.Revision, EventID: r.EventID, Position: r.Position,
		BuyerNote: r.BuyerNote, RailNote: r.RailNote, InternalNote: r.InternalNote,
		Payee: r.Payee, PayeeOrigin: r.PayeeOrigin, PayeeID: r.PayeeID, simulated: simulated, ownLabel: ownLabel,
	}
}

var recordColumns = []print.Column{
	{Key: "payout_no", Title: "payout no."},
	{Key: "merchant", Title: "merchant"},
	{Key: "status", Title: "status", Kind: explain.State},
	{Key: "failure_code", Title: "error"},
	{Key: "amount", Title: "amount", Right: true},
	{Key: "currency", Title: ""},
	{Key: "reason", Title: "reason", Kind: explain.Reason},
	{Key: "order_no", Title: "order no."},
	{Key: "customer_account", Title: "customer"},
	{Key: "requested_at", Title: "requested"},
	{Key: "confirmed_at", Title: "confirmed", Wide: true},
	{Key: "paid_at", Title: "paid", Wide: true},
	{Key: "requested_by", Title: "by"},
	{Key: "entry", Title: "entry", Wide: true},
	{Key: "confirm_method", Title: "confirmed by", Wide: true},
	{Key: "rail", Title: "rail", Wide: true},
	{Key: "rail_ref", Title: "reference", Wide: true},
	{Key: "external", Title: "external"},
	{Key: "order_total", Title: "order total", Right: true, Wide: true},
	{Key: "order_refunded", Title: "refunded", Right: true, Wide: true},
	{Key: "revision", Title: "revision", Right: true, Wide: true},
	{Key: "event_id", Title: "event", Wide: true},
	{Key: "position", Title: "position", Right: true, Wide: true},
	{Key: "reason_label", Title: "reason label", Wide: true},
	{Key: "buyer_note", Title: "buyer note", Wide: true},
	{Key: "rail_note", Title: "rail note", Wide: true},
	{Key: "internal_note", Title: "internal note", Wide: true},
	{Key: "payee", Title: "payee"},
	{Key: "payee_origin", Title: "payee origin", Kind: explain.PayeeOrigin},
	{Key: "payee_id", Title: "payee ID", Wide: true},
}

func (r Record) cells() []string {
	return []string{
		r.Payout, r.Merchant, cmp.Or(r.simulated, r.Status), r.FailureCode, r.Amount, r.Currency, cmp.Or(r.ownLabel, r.Reason), r.OrderNo, r.Customer,
		r.RequestedAt, r.ConfirmedAt, r.PaidAt, r.RequestedBy, r.Entry, r.ConfirmMethod, r.Rail, r.RailRef, r.External,
		r.OrderTotal, r.OrderRefunded, print.Number(r.Revision), r.EventID, print.Number(r.Position), r.ReasonLabel,
		r.BuyerNote, r.RailNote, r.InternalNote, r.Payee, r.PayeeOrigin, r.PayeeID,
	}
}

// Records is how records are listed; the rows are the caller's.
func Records(words *texts.Language) print.Listing[Record] {
	return print.Listing[Record]{Name: "payouts", Columns: recordColumns, Cells: Record.cells, Empty: words.Say("none.payouts")}
}
