package types

import "time"

// StatementFileInfo describes the original file of a statement.
type StatementFileInfo struct {
	Name       string              `json:"name" doc:"Name of the file when it was imported" minLength:"1" maxLength:"255" example:"bill.csv"`
	Rail       string              `json:"rail" minLength:"1" maxLength:"128" example:"sandbox"`
	Encoding   string              `json:"encoding,omitempty" doc:"Character encoding that the file was read in, if somebody had to name it" maxLength:"64"`
	Statements []string            `json:"statements" doc:"IDs of the statements that were read from the file" maxItems:"1000"`
	Totals     []StatementTotals   `json:"totals" doc:"Totals of an account statement, by currency" maxItems:"200"`
	Movements  []StatementMovement `json:"movements,omitempty" doc:"All transactions of an account statement with a closing balance, oldest first, for the bank reconciliation. Not returned" maxItems:"200000"`
	Period     *StatementPeriod    `json:"period,omitempty" doc:"What the movements cover. Default: their days, and the closing balances in the totals"`
}

// StatementPeriod is the period over which a file replaces older files of its accounts.
type StatementPeriod struct {
	FirstDay  string             `json:"first_day" format:"date" maxLength:"10" example:"2026-03-01"`
	LastDay   string             `json:"last_day" format:"date" maxLength:"10" example:"2026-03-31"`
	WholeDays bool               `json:"whole_days,omitempty" doc:"If false, the file may begin and end within a day"`
	Balances  []StatementBalance `json:"balances" maxItems:"1000"`
}

// StatementBalance has an account's balances around a period, as decimals.
type StatementBalance struct {
	Account  string `json:"account,omitempty" doc:"Last four characters of the account number, if the file has it" maxLength:"4"`
	Currency string `json:"currency,omitempty" maxLength:"3"`
	Opening  string `json:"opening" maxLength:"64"`
	Closing  string `json:"closing" maxLength:"64"`
}

// StatementMovement is a change of an account's balance.
type StatementMovement struct {
	Day       string `json:"day" doc:"Date in the bank's calendar" maxLength:"10" example:"2026-03-02"`
	Amount    string `json:"amount" doc:"Decimal, negative for money out" maxLength:"64" example:"-12.30"`
	Currency  string `json:"currency,omitempty" doc:"As in the totals" maxLength:"3"`
	Reference string `json:"reference,omitempty" doc:"The payout number that the row contains" maxLength:"128"`
	Fee       bool   `json:"fee,omitempty"`
	Reversal  bool   `json:"reversal,omitempty" doc:"The bank reverses an earlier row"`
	Account   string `json:"account,omitempty" doc:"As in the period's balances" maxLength:"4"`
	Text      string `json:"text,omitempty" doc:"The row's type and remarks" maxLength:"60"`
	FeeOf     string `json:"fee_of,omitempty" doc:"The payout number that a fee's row contains" maxLength:"128"`
	Return    bool   `json:"return,omitempty" doc:"The bank calls the credit a return"`

	Counterparty string `json:"counterparty,omitempty" doc:"Account and name of the other side, for a row without a payout number. Only a masked form is stored" maxLength:"128" example:"****0152, 孙**"`
}

// StatementTotals adds up all transactions of an account statement in one currency. Amounts are decimals.
type StatementTotals struct {
	Currency       string `json:"currency" doc:"Empty if the file names none" maxLength:"3"`
	Debits         string `json:"debits" maxLength:"64"`
	Credits        string `json:"credits" maxLength:"64"`
	Fees           string `json:"fees" doc:"Fees that the file marks as such, less their refunds" maxLength:"64"`
	ClosingBalance string `json:"closing_balance,omitempty" maxLength:"64"`
}

// StatementFileUpload stores a file whose chunks were uploaded.
type StatementFileUpload struct {
	StatementFileInfo
	SHA256 string   `json:"sha256" doc:"SHA-256 of the file, in hexadecimal" minLength:"64" maxLength:"64"`
	Chunks []string `json:"chunks" doc:"SHA-256 of each chunk, in order" minItems:"1" maxItems:"4096"`
}

// StatementFile is a stored original.
type StatementFile struct {
	StatementFileUpload
	Bytes     int64     `json:"bytes"`
	StoredAt  time.Time `json:"stored_at"`
	ID        string    `json:"id,omitempty" doc:"Identifies this import of the file"`
	Withdrawn bool      `json:"withdrawn,omitempty" doc:"The file does not count in the bank reconciliation"`
}

// StatementFiles lists the stored originals, the newest first.
type StatementFiles struct {
	Files []StatementFile `json:"files" maxItems:"100000"`
}

// StatementChunk is a piece of a statement file.
type StatementChunk struct {
	Content []byte `json:"content" doc:"At most 1 MiB, in base64" maxLength:"1398104"`
}

// StatementChunkHash identifies a stored chunk.
type StatementChunkHash struct {
	SHA256 string `json:"sha256"`
}
