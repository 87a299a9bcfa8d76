package types

import "time"

// StatementImport hands in a rail's statement of account, to be compared with our
// book.
type StatementImport struct {
	Statement string          `json:"statement" doc:"The rail's statement ID. Each ID is imported only once" minLength:"1" maxLength:"90" example:"2026-03-02"`
	Rail      string          `json:"rail" minLength:"1" maxLength:"128" example:"sandbox"`
	From      time.Time       `json:"from" doc:"Start of the period, inclusive"`
	To        time.Time       `json:"to" doc:"End of the period, exclusive"`
	Lines     []StatementLine `json:"lines" doc:"All lines, in statement order" maxItems:"3000"`
	// Expected is for who cuts a long statement himself.
	Expected *[]string `json:"expected,omitempty" doc:"Payouts that must have a line: at most 300, with at most 300 lines. Defaults to the payouts that the rail paid in the period" maxItems:"300"`
	Account  bool      `json:"account,omitempty" doc:"Set for a bank's account statement, whose serial numbers are not the provider's transaction IDs. Its lines are identified by their dates"`
}

// StatementLine is a line of a statement.
type StatementLine struct {
	Reference string     `json:"reference" doc:"Reference submitted to the rail, which is the payout number" minLength:"1" maxLength:"128"`
	Money     Money      `json:"money"`
	Outcome   string     `json:"outcome" enum:"paid,failed,returned"`
	RailID    string     `json:"rail_id,omitempty" doc:"The rail's transaction ID" maxLength:"128"`
	Code      string     `json:"code,omitempty" doc:"The rail's code for a failure or return" maxLength:"128"`
	SettledAt *time.Time `json:"settled_at,omitempty"`
	BankDate  string     `json:"bank_date,omitempty" doc:"Date of the line in the bank's calendar. Defaults to the merchant's day at settled_at" maxLength:"10" example:"2026-03-02"`
	Confirmed bool       `json:"confirmed,omitempty" doc:"Whether an account statement calls this credit a return. Otherwise, and without a code, the customer may have sent it, so paying again needs an approval"`
}

// StatementResult tells what a statement came to.
type StatementResult struct {
	Lines    int         `json:"lines"`
	Resolved int         `json:"resolved" doc:"Payouts whose outcome the statement resolved"`
	Breaks   []BreakLine `json:"breaks" doc:"Discrepancies found" maxItems:"100000"`
	Position int64       `json:"position" doc:"Position of the last event; 0 if the statement was already imported with another key"`
	Parts    int         `json:"parts" doc:"Number of parts that the statement was imported in. Each part is atomic"`
	Events   []Event     `json:"events" doc:"Events that the import produced" maxItems:"100000"`
	Repeated bool        `json:"repeated,omitempty" doc:"Set by a dry run whose idempotency key was used for an import. The result is that import's"`
}

// BreakLine is a difference that a statement showed.
type BreakLine struct {
	Break     string `json:"break" example:"2026-03-02-B1"`
	Kind      string `json:"kind" example:"AMOUNT_DIFFERS"`
	Reference string `json:"reference"`
	PayoutNo  string `json:"payout_no,omitempty" doc:"Matching payout number, if any"`
	Ours      *Money `json:"ours,omitempty"`
	Theirs    *Money `json:"theirs,omitempty"`
	Outcome   string `json:"outcome,omitempty" doc:"Outcome according to the rail"`
	Status    string `json:"status,omitempty" doc:"Status according to the ledger"`

	OtherPayout string `json:"other_payout_no,omitempty" doc:"For PAID_TWICE, the other payout"`
}

// Statement is one that was imported, or a part of it.
type Statement struct {
	Statement  string    `json:"statement"`
	Rail       string    `json:"rail"`
	From       time.Time `json:"from"`
	To         time.Time `json:"to" doc:"End of the period, exclusive"`
	Lines      int       `json:"lines"`
	Paid       Money     `json:"paid" doc:"Sum of the paid lines"`
	Returned   Money     `json:"returned" doc:"Sum of the returned lines"`
	Resolved   int       `json:"resolved"`
	Breaks     int       `json:"breaks" doc:"Number of breaks that the statement opened"`
	ImportedAt time.Time `json:"imported_at"`
	Hash       string    `json:"hash" doc:"SHA-256 of the lines, base64url"`
	Position   int64     `json:"position"`
}

// Statements lists the statements that were imported, the latest first.
type Statements struct {
	Statements []Statement `json:"statements" maxItems:"1000"`
}

// Seals are the days that were sealed, as events of the log.
type Seals struct {
	Seals []Event `json:"seals" maxItems:"100000"`
}

// Break is an open difference between a statement and our book.
type Break struct {
	Break    string `json:"break"`
	Kind     string `json:"kind"`
	PayoutNo string `json:"payout_no,omitempty"`

	OtherPayout string `json:"other_payout_no,omitempty" doc:"For PAID_TWICE, the other payout"`
}

// Breaks lists the breaks that are open.
type Breaks struct {
	Breaks   []Break `json:"breaks" maxItems:"10000"`
	Revision int64   `json:"revision" doc:"Revision of the merchant's stream"`
}

// BreakClose explains a break.
type BreakClose struct {
	Resolution string `json:"resolution" doc:"matched_later, rail_corrected, our_error, written_off or a custom value" minLength:"1" maxLength:"64" example:"rail_corrected"`
	Note       string `json:"note,omitempty" maxLength:"800"`
}

// Outcome tells what became of a payout whose rail has not told.
type Outcome struct {
	Outcome  string `json:"outcome" enum:"paid,failed,returned,not_returned,arrived" doc:"not_returned takes back a return, so that the payout is paid again. arrived takes back a dispute's finding that a paid payout did not reach its customer"`
	Evidence string `json:"evidence" doc:"Supporting evidence, such as a letter, ticket or bank statement line" minLength:"1" maxLength:"512" example:"letter of the bank, 2026-03-09"`
	Code     string `json:"code,omitempty" doc:"The rail's code for a failure or return. Defaults to BY_HAND" maxLength:"128"`
	RailID   string `json:"rail_id,omitempty" doc:"The rail's transaction ID for a payment or return" maxLength:"128"`
	BankDate string `json:"bank_date,omitempty" doc:"Date on which the bank returned the money. Only with returned. The return is booked on the current day" maxLength:"10" example:"2026-03-02"`
}

// RailCallback is a rail's word on a payout that it was given.
type RailCallback struct {
	Reference string `json:"reference" doc:"Reference submitted to the rail, which is the payout number" minLength:"1" maxLength:"128"`
	Outcome   string `json:"outcome" enum:"paid,failed,returned"`
	Money     Money  `json:"money" doc:"Must match the submitted amount and currency"`
	Payee     string `json:"payee,omitempty" doc:"Account that was paid. If given, it must match the payout's payee" maxLength:"256"`
	RailID    string `json:"rail_id,omitempty" doc:"The rail's transaction ID" maxLength:"128"`
	Code      string `json:"code,omitempty" doc:"The rail's code for a failure or return" maxLength:"128"`
	Cause     string `json:"cause,omitempty" enum:"payee,payee_limit,amount,funds,settings,limit,unconfirmed,stopped" doc:"Cause of a failure or return, as in a payout's provider_error. After payee, unconfirmed or none, a customer who claimed the payout may try another account"`
}
