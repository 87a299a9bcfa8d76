package types

import (
	"encoding/json"
	"time"
)

// ExportRequest asks for a file of records.
type ExportRequest struct {
	What        string     `json:"what" doc:"Type of records to export. Agents cannot export events" enum:"payouts,wallet,quota,events,journal,trial-balance" example:"payouts"`
	Format      string     `json:"format,omitempty" doc:"File format. Defaults to csv; xlsx and parquet are available if the server supports them, and hledger for a journal" enum:"csv,jsonl,xlsx,parquet,hledger" example:"csv"`
	BOM         bool       `json:"bom,omitempty" doc:"Start a CSV file with a byte order mark, which some spreadsheet programs require"`
	Language    string     `json:"language,omitempty" doc:"Language of CSV and XLSX headings, and of a journal's summaries and default accounts. Defaults to the column names and English" enum:"en,zh-Hans,zh-Hant"`
	From        *time.Time `json:"from,omitempty" doc:"Start time, inclusive. Compared with a payout's request time or a wallet entry's effective time"`
	To          *time.Time `json:"to,omitempty" doc:"End time, exclusive"`
	Month       string     `json:"month,omitempty" doc:"Month in the merchant's time zone. Alternative to from and to" pattern:"^[0-9]{4}-[0-9]{2}$" maxLength:"7" example:"2026-12"`
	Day         string     `json:"day,omitempty" doc:"Day in the merchant's time zone. Alternative to from and to" pattern:"^[0-9]{4}-[0-9]{2}-[0-9]{2}$" maxLength:"10" example:"2026-12-19"`
	Status      []string   `json:"status,omitempty" doc:"Filter for payouts exports" maxItems:"13"`
	Reason      []string   `json:"reason,omitempty" doc:"Filter for payouts exports" maxItems:"50"`
	Agent       string     `json:"agent,omitempty" doc:"Filter payouts or quota usage by agent" maxLength:"128"`
	FailureCode []string   `json:"failure_code,omitempty" doc:"Filter payouts by the first failed rule or the rail's failure code" maxItems:"50"`
	OrderNo     string     `json:"order_no,omitempty" doc:"Filter for payouts exports" maxLength:"128"`
	Search      string     `json:"search,omitempty" doc:"Search payouts by payout number, order number, customer account, provider reference or your external number" maxLength:"128"`
	Customer    string     `json:"customer_account,omitempty" doc:"Filter payouts by customer account, in any equivalent format" maxLength:"256"`
	Currency    string     `json:"currency,omitempty" doc:"Filter by currency. Required with min_amount and max_amount" maxLength:"3"`
	MinAmount   string     `json:"min_amount,omitempty" doc:"Filter payouts by decimal amount, inclusive" maxLength:"17"`
	MaxAmount   string     `json:"max_amount,omitempty" doc:"Filter payouts by decimal amount, inclusive" maxLength:"17"`
	After       int64      `json:"after,omitempty" doc:"Export only changes after this position. Use the position in the previous export's manifest" minimum:"0"`

	LocalFrom string   `json:"local_from,omitempty" doc:"Alternative to from, in the merchant's time zone: a date with an optional time. For quota exports, a day or month" maxLength:"32" example:"2026-12-19"`
	LocalTo   string   `json:"local_to,omitempty" doc:"Alternative to to, in the merchant's time zone. A date without a time is refused: use through or before. For quota exports, the last day or month" maxLength:"32"`
	Through   string   `json:"through,omitempty" doc:"Last day in the merchant's time zone, inclusive. Not for quota exports" maxLength:"10"`
	Before    string   `json:"before,omitempty" doc:"First day or time that is left out, in the merchant's time zone. Not for quota exports" maxLength:"64"`
	Entry     []string `json:"entry,omitempty" doc:"Filter payouts by entry point" maxItems:"50"`
	PayoutNo  string   `json:"payout_no,omitempty" doc:"Filter wallet entries by payout number" maxLength:"64"`
	Kind      []string `json:"kind,omitempty" doc:"Filter wallet entries by kind, such as credit or pay. For quota exports, either day or month" maxItems:"10"`
	Type      []string `json:"type,omitempty" doc:"Filter events by type, such as PayoutPaid" maxItems:"100"`
	// ReasonLabels name reasons for people.
	ReasonLabels map[string]string `json:"reason_labels,omitempty" doc:"Labels for reason codes, used for payouts that have no stored label" maxProperties:"100"`
	Since        *ExportBefore     `json:"since,omitempty" doc:"An earlier export to continue from. Alternative to after; rejected if the two exports would not form a complete set"`
	AfterEvent   string            `json:"after_event,omitempty" doc:"ID of the event at position after, given as event in the manifest. Lets the server translate a position from before an event store migration" maxLength:"36"`

	Translate bool `json:"translate,omitempty" doc:"Write statuses, reasons and other codes as labels in the chosen language, for people to read. Applies to CSV and XLSX. Labels can change between releases; programs should leave this off"`

	ByDay bool   `json:"by_day,omitempty" doc:"Sum a journal's vouchers by day, merchant and category. Not for hledger"`
	Chart string `json:"chart,omitempty" doc:"Chart of accounts in YAML, for journal and trial-balance exports. Defaults to the server's" maxLength:"16384"`

	Item          string `json:"item,omitempty" maxLength:"512" doc:"Filter payouts by the exact name of an article that they are for, or by the whole item of their order"`
	ItemContains  string `json:"item_contains,omitempty" maxLength:"512" doc:"Filter payouts by a part of an article's name, in either case"`
	DecidingRule  string `json:"deciding_rule,omitempty" maxLength:"64" doc:"Select the refused requests that this rule decided"`
	CustomerLabel string `json:"customer_label,omitempty" maxLength:"16" doc:"Filter payouts by customer label"`
	CustomerOf    string `json:"customer_of,omitempty" maxLength:"128" doc:"Filter payouts by the customer of the stored order with this number"`
	Without       string `json:"without,omitempty" enum:"item,customer" doc:"Select the payouts that lack this"`
	RequestedBy   string `json:"requested_by,omitempty" maxLength:"140" doc:"Filter payouts by requester, as role/account"`
	Booked        bool   `json:"booked,omitempty" doc:"Select the payouts that were paid, returned or recovered in the period, whenever they were requested. The period must be whole local days. Adds the columns booked_paid, booked_returned, booked_recovered and booked_net, which add up to the period's figures"`

	Unpaid bool `json:"unpaid,omitempty" doc:"Export only payouts whose customer is still unpaid or is owed a rest, and add the columns still_owed and rest_dispute. Not with after or since"`
}

// ExportBefore is what the manifest of an earlier export says.
type ExportBefore struct {
	What     string          `json:"export" maxLength:"64" example:"payouts"`
	Ledger   string          `json:"ledger,omitempty" maxLength:"128"`
	Filter   json.RawMessage `json:"filter,omitempty"`
	Position int64           `json:"position" minimum:"0"`
	Event    string          `json:"event,omitempty" maxLength:"36"`
}

// Export is a file of records: one that is being written, or is there to be fetched.
type Export struct {
	ID        string          `json:"id" example:"ex_4q2v7k9m"`
	What      string          `json:"what"`
	Format    string          `json:"format"`
	State     string          `json:"state" enum:"waiting,running,done,failed"`
	Rows      int64           `json:"rows" doc:"Number of rows written so far"`
	CreatedAt time.Time       `json:"created_at"`
	EndedAt   *time.Time      `json:"ended_at,omitempty"`
	ExpiresAt *time.Time      `json:"expires_at,omitempty" doc:"Time at which the file is deleted"`
	By        string          `json:"requested_by" example:"agent/amy"`
	File      string          `json:"file,omitempty" doc:"Download path of the file. Present when the export is done"`
	Manifest  *ExportManifest `json:"manifest,omitempty" doc:"Summary of the file. Present when the export is done"`
	Why       string          `json:"why,omitempty" doc:"Reason for the failure, if the export failed"`
	Code      string          `json:"code,omitempty" doc:"DISK_FULL if the export failed for lack of space on the server, BUSY if an erasure did not end in time"`
}

// ExportManifest says what is in an export.
type ExportManifest struct {
	Columns  []string          `json:"columns" maxItems:"100"`
	Rows     int64             `json:"rows"`
	Sum      map[string]string `json:"sum" doc:"Total amount of the rows, by currency"`
	Paid     map[string]string `json:"paid,omitempty" doc:"For payouts, the total that was paid and not returned"`
	Position int64             `json:"position" doc:"The rows include all events up to this position. Pass it as after in the next export"`
	Bytes    int64             `json:"bytes" doc:"File size in bytes"`
	SHA256   string            `json:"sha256" doc:"File size in bytes"`

	Ledger   string                 `json:"ledger,omitempty" doc:"Identifies the ledger that produced the export"`
	Filter   json.RawMessage        `json:"filter,omitempty" doc:"Filters of the export request. Omitted if they identify a customer"`
	Statuses map[string]ExportShare `json:"statuses,omitempty" doc:"Payout totals by status"`
	At       *time.Time             `json:"created_at,omitempty"`
	Event    string                 `json:"event,omitempty" doc:"ID of the event at position. Pass it as after_event in the next export"`

	FirstDay string `json:"first_day,omitempty" doc:"First local day that the rows cover, if the request has a start" example:"2026-03-01"`
	LastDay  string `json:"last_day,omitempty" doc:"Last local day that the rows cover, if the request has an end" example:"2026-03-31"`
}

// ExportShare is part of an export's rows.
type ExportShare struct {
	Rows int64             `json:"rows"`
	Sum  map[string]string `json:"sum" doc:"Total amount, by currency"`
}

// Exports lists exports, the latest first.
type Exports struct {
	Exports []Export `json:"exports" maxItems:"1000"`
}
