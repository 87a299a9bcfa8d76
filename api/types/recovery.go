package types

import "time"

// Recovery is the state of a ledger after a restore.
type Recovery struct {
	Active    bool                    `json:"active" doc:"True in recovery mode: payout requests are rejected, and nothing is sent"`
	Since     *time.Time              `json:"since,omitempty" doc:"Events after this time may be lost. Omitted if the ledger was never restored"`
	StartedAt *time.Time              `json:"started_at,omitempty" doc:"Time of the latest restore"`
	Complete  bool                    `json:"complete,omitempty" doc:"True if the latest restore is known to have lost no payment and no confirmed closing. Otherwise paying an earlier promise needs an approval"`
	Breaks    []UnassignedBreakOpened `json:"breaks" doc:"Open breaks that belong to no merchant" maxItems:"100000"`
}

// UnassignedBreak reports a transaction whose reference matches no merchant's payout.
type UnassignedBreak struct {
	Rail string        `json:"rail" minLength:"1" maxLength:"128" example:"http"`
	Line StatementLine `json:"line"`
}

// UnassignedBreakOpened is an open break that belongs to no merchant.
type UnassignedBreakOpened struct {
	Break     string `json:"break" example:"U-5d41402abc4b2a76"`
	Rail      string `json:"rail"`
	Reference string `json:"reference"`
	Outcome   string `json:"outcome" enum:"paid,returned"`
	Money     *Money `json:"money,omitempty" doc:"Omitted if the rail reported no amount"`
}

// Resumption ends recovery mode. StatementsRead and Checked also apply to a ledger that has resumed.
type Resumption struct {
	Note       string `json:"note,omitempty" doc:"What was left unresolved; recorded in the log" maxLength:"200"`
	VoidAccess bool   `json:"void_access,omitempty" doc:"Lock every login until its password is reset, and stop every restored webhook endpoint until it is replayed"`
	Complete   bool   `json:"complete,omitempty" doc:"The restore left no gap. Otherwise paying an earlier promise needs an approval"`

	StatementsRead bool `json:"statements_read,omitempty" doc:"Every payment in the gap's statements is booked. Until then, a request for an order from before the restore needs an approval. It counts only from 96 hours after the restore, because a lost transfer may be pending that long"`
	Checked        bool `json:"checked,omitempty" doc:"An administrator has checked the gap's payments at the provider. This ends that approval, also for the amounts of lost payouts without an order"`
}

// LostPayout is a payment that a rail made and that the log lost.
type LostPayout struct {
	Money       Money  `json:"money"`
	Rail        string `json:"rail" minLength:"1" maxLength:"128" example:"http"`
	RailID      string `json:"rail_id,omitempty" doc:"The rail's transaction ID" maxLength:"128"`
	Evidence    string `json:"evidence" doc:"What proves the payment" minLength:"1" maxLength:"200" example:"statement of 2026-03-02"`
	OrderNo     string `json:"order_no,omitempty" doc:"Order that the payout counts for, with its customer" maxLength:"128"`
	Reason      string `json:"reason,omitempty" doc:"Defaults to unknown" maxLength:"64"`
	RequestedBy string `json:"requested_by,omitempty" doc:"Account whose quota the payout counts for, such as agent/amy" maxLength:"128"`

	Replaces     string    `json:"replaces,omitempty" doc:"Payout that the lost request replaced" maxLength:"64"`
	AdditionalTo *[]string `json:"additional_to,omitempty" doc:"Payouts that the lost request came on top of" maxItems:"100"`
}
