package export

import (
	"encoding/hex"
	"hash"
	"io"
	"math/big"
	"sync/atomic"
	"time"

	"github.com/shopspring/decimal"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/projections/records"
	"github.com/amends-ledger/amends/projections/statistics"
	"github.com/amends-ledger/amends/projections/wallet"
)

// Manifest says what is in an export. It is the JSON beside the file.
type Manifest struct {
	File      string              `json:"file,omitempty"`
	Export    string              `json:"export"` // what: "payouts", …
	Format    string              `json:"format"`
	Columns   []string            `json:"columns"`
	Ledger    string              `json:"ledger,omitempty"` // Options.Ledger
	Filter    any                 `json:"filter"`
	Rows      int64               `json:"rows"`
	Sum       map[string]string   `json:"sum"`                 // of all rows' amounts, by currency: a checksum, since it mixes kinds
	Paid      map[string]string   `json:"paid,omitempty"`      // of payouts: what of it was paid and not returned
	Statuses  map[string]Subtotal `json:"statuses,omitempty"`  // the same by status
	Position  eventstore.Position `json:"position"`            // the rows hold every event up to here
	Bytes     int64               `json:"bytes"`               // of the file
	SHA256    string              `json:"sha256"`              // of the file
	CreatedAt time.Time           `json:"created_at,omitzero"` // Options.Now
	Event     string              `json:"event,omitempty"`     // the ID of the event at Position, which outlasts a move of the log; set by the API

	// FirstDay and LastDay are the local days that the rows cover, both included. The API sets those that
	// the request has.
	FirstDay string `json:"first_day,omitempty"`
	LastDay  string `json:"last_day,omitempty"`
}

// Subtotal is part of a manifest's rows.
type Subtotal struct {
	Rows int64             `json:"rows"`
	Sum  map[string]string `json:"sum"`
}

// totals adds up rows. Sums are exact however many rows there are.
type totals struct {
	rows int64
	sums map[domain.Currency]*big.Int
}

func (t *totals) add(c Cell) {
	t.rows++
	if c.None {
		return
	}
	if t.sums == nil {
		t.sums = map[domain.Currency]*big.Int{}
	}
	sum := t.sums[c.Currency]
	if sum == nil {
		sum = new(big.Int)
		t.sums[c.Currency] = sum
	}
	sum.Add(sum, big.NewInt(c.Int))
}

// share is a part of t, with a sum in each currency that t has.
func (t *totals) share(part *totals) *totals {
	all := &totals{sums: map[domain.Currency]*big.Int{}}
	for c := range t.sums {
		all.sums[c] = new(big.Int)
		if part != nil && part.sums[c] != nil {
			all.sums[c] = part.sums[c]
		}
	}
	return all
}

func (t *totals) texts() map[string]string {
	out := map[string]string{}
	for c, sum := range t.sums {
		scale, _ := c.Scale()
		out[string(c)] = decimal.NewFromBigInt(sum, -int32(scale)).StringFixed(int32(scale))
	}
	return out
}

// meter passes bytes on, counts them and takes their hash.
type meter struct {
	w     io.Writer
	hash  hash.Hash
	bytes int64
}

func (m *meter) Write(p []byte) (int, error) {
	n, err := m.w.Write(p)
	m.hash.Write(p[:n])
	m.bytes += int64(n)
	return n, err
}

func (m *meter) sum() string { return hex.EncodeToString(m.hash.Sum(nil)) }

// Options of an export; the zero value is good.
type Options struct {
	// Format opens a writer and names it; nil is CSV.
	Format Format
	// Customer says what stands for a customer's pseudonym, such as a masked
	// account; nil leaves the pseudonym.
	Customer func(pseudonym string) string
	// CustomerAt overrides Customer where that depends on the merchant, as after an erasure.
	CustomerAt func(merchant, pseudonym string) string
	// Payee returns what stands for the pseudonym of an account, such as the masked account,
	// and its ID within the merchant; nil leaves the pseudonym and no ID.
	Payee func(merchant, pseudonym string) (account, id string)
	// Prefetch, if set, gets each batch of payouts before CustomerAt and Payee are called for them, on
	// the same goroutine, so that it can look their values up together. Its error ends the export.
	Prefetch func([]records.Record) error
	// Items returns the item of each payout's order; nil leaves the column empty.
	Items func([]records.Record) ([]string, error)
	// Goods overrides Items, and also fills the columns of articles and tracking numbers.
	Goods func([]records.Record) ([]Goods, error)
	// Booked returns the money that a payout moved in the period that the rows were chosen by. If it is
	// set, payouts get the columns booked_paid, booked_returned, booked_recovered and booked_net.
	Booked func(*records.Record) statistics.Day
	// Owed returns what is owed under the numbers of a batch of payouts. If it is set, payouts get the columns
	// still_owed and rest_dispute.
	Owed func([]records.Record) (map[string]Owed, error)
	// Promises returns the promise of each payout, by payout number; nil leaves its columns empty.
	Promises func([]records.Record) (map[string]domain.PromiseSummary, error)
	// Failure returns what stands for a payout's failure code; nil leaves the code.
	Failure func(*records.Record) string
	// Requests returns the requests of the payouts of wallet entries, by payout number; nil leaves
	// the columns reason and requested_by empty.
	Requests func([]wallet.Entry) (map[string]statistics.Request, error)
	// Owner returns the ID of a merchant's first owner. The log has some of her commands without it; with Owner,
	// every export calls her owner/ID. nil leaves the names as they are stored.
	Owner func(merchant string) string
	// LaterOwners returns the IDs of those who have succeeded that owner. It may be nil.
	LaterOwners func(merchant string) []string
	// ReasonLabel is a reason's name for people, for payouts that do not carry the
	// one that was in force when they were requested; nil is the reason's code.
	ReasonLabel func(reason string) string
	// Headers translates a column's name; nil leaves the names. Formats for
	// programs do not ask.
	Headers func(column string) string
	// Zone is the clock of a merchant, on which formats for people show times; nil is UTC.
	// Formats for programs do not ask.
	Zone func(merchant string) *time.Location
	// Now is written into the manifest; zero leaves it out. It also tells whether a payout at its
	// provider has an unpaid_since.
	Now time.Time
	// Ledger is written into the manifest, and tells exports of several ledgers apart.
	Ledger string
	// Rows, if set, counts the rows as they are written, for who shows progress.
	Rows *atomic.Int64
}

// Format makes a Writer to a file. It is a value, so that other packages add
// formats without being known here.
type Format struct {
	Name string
	Open func(w io.Writer) Writer
}

// CSVFormat is CSV, with a byte order mark if bom is set.
func CSVFormat(bom bool) Format {
	return Format{Name: "csv", Open: func(w io.Writer) Writer { return NewCSV(w, bom) }}
}

// JSONLFormat is JSON Lines.
func JSONLFormat() Format {
	return Format{Name: "jsonl", Open: func(w io.Writer) Writer { return NewJSONL(w) }}
}
