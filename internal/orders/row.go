package orders

import (
	"encoding/binary"
	"encoding/json"
	"errors"
	"hash/crc32"
	"strings"
	"time"

	"github.com/amends-ledger/amends/domain"
)

var (
	castagnoli  = crc32.MakeTable(crc32.Castagnoli)
	errChecksum = errors.New("checksum mismatch: import the order again")
)

// damaged is a checksum that no row has. It marks one that was unreadable when it was migrated.
const damaged = -1

// row is an order in the columns of a file: see schema.
type row struct {
	no, merchant, customer, payee, state, version, item, currency, refundCurrency string
	total, refunded, placed                                                       int64
	times                                                                         [4]string // see record.times
	rare                                                                          string
	sum                                                                           int64
}

const rowColumns = 18

// insertRow has OR FAIL, which needs no journal of the statement: any error undoes the whole transaction.
var insertRow = `INSERT OR FAIL INTO orders VALUES (?` + strings.Repeat(", ?", rowColumns-1) + `)`

// fields are in the order of the table's columns.
func (r *row) fields() []any {
	return []any{
		&r.no, &r.merchant, &r.customer, &r.payee, &r.state, &r.version, &r.item, &r.currency, &r.total, &r.refundCurrency, &r.refunded,
		&r.placed, &r.times[0], &r.times[1], &r.times[2], &r.times[3], &r.rare, &r.sum,
	}
}

func (r *record) times() [4]*time.Time {
	return [...]*time.Time{&r.PlacedAt, &r.CompletedAt, &r.ChangedAt, &r.FetchedAt}
}

// rareFacts are nested, and few orders have any.
type rareFacts struct {
	Supplied domain.OrderSupply `json:"supplied,omitzero"`
	Refunds  map[string]int64   `json:"refund_rows,omitempty"`
	Platform *record            `json:"platform,omitempty"`

	Numbers   numbers   `json:"numbers,omitzero"`
	FirstSeen time.Time `json:"first_seen,omitzero"`
	Digest    string    `json:"digest,omitempty"`

	Uncorrected *correctable `json:"uncorrected,omitempty"`
	Shipped     bool         `json:"shipped,omitempty"`
	Block       *block       `json:"block,omitempty"`

	CustomerNamespace string    `json:"customer_namespace,omitempty"`
	Reported          time.Time `json:"reported,omitzero"`
	Reports           *reports  `json:"reports,omitempty"`
	OwnSale           bool      `json:"own_sale,omitempty"`
	Taken             bool      `json:"taken,omitempty"`
}

func newRow(merchant string, o *record) (row, error) {
	r := row{
		no: o.ID, merchant: merchant, customer: o.Customer, payee: o.Payee, state: o.State, version: o.Version, item: o.Item,
		currency: string(o.Total.Currency), total: o.Total.Minor, refundCurrency: string(o.Refunded.Currency), refunded: o.Refunded.Minor,
		placed: o.PlacedAt.UnixMicro(),
	}
	if o.onlyReported() {
		r.placed = placedNever
	}
	for i, t := range o.times() {
		if t.IsZero() {
			continue
		}
		text, err := t.MarshalText()
		if err != nil {
			return r, err
		}
		r.times[i] = string(text)
	}
	if o.fromStaff() || len(o.Refunds) > 0 || o.Platform != nil || !o.Numbers.none() || !o.FirstSeen.IsZero() || o.Digest != "" || o.Uncorrected != nil || o.Shipped || o.Block != nil || o.CustomerNamespace != "" || !o.Reported.IsZero() || o.Reports != nil || o.OwnSale || o.Taken {
		text, err := json.Marshal(rareFacts{o.Supplied, o.Refunds, o.Platform, o.Numbers, o.FirstSeen, o.Digest, o.Uncorrected, o.Shipped, o.Block, o.CustomerNamespace, o.Reported, o.Reports, o.OwnSale, o.Taken})
		if err != nil {
			return r, err
		}
		r.rare = string(text)
	}
	r.sum = r.checksum()
	return r, nil
}

// checksum covers all other columns: SQLite has none of its own, and what an order says decides how
// much may be paid.
func (r *row) checksum() int64 {
	b := make([]byte, 0, 128)
	for _, field := range r.fields()[:rowColumns-1] {
		switch v := field.(type) {
		case *string:
			b = append(binary.AppendUvarint(b, uint64(len(*v))), *v...)
		case *int64:
			b = binary.AppendVarint(b, *v)
		}
	}
	return int64(crc32.Checksum(b, castagnoli))
}

// record returns the order, if the row is as it was stored.
func (r *row) record() (*record, error) {
	if r.sum != r.checksum() {
		return nil, errChecksum
	}
	var rare rareFacts
	if r.rare != "" {
		if err := json.Unmarshal([]byte(r.rare), &rare); err != nil {
			return nil, err
		}
	}
	o := &record{Item: r.item, Refunds: rare.Refunds, Platform: rare.Platform, Numbers: rare.Numbers, FirstSeen: rare.FirstSeen, OrderFacts: domain.OrderFacts{
		ID: r.no, Customer: r.customer, Payee: r.payee, State: r.state, Version: r.version, Supplied: rare.Supplied,
		Total:    domain.Money{Minor: r.total, Currency: domain.Currency(r.currency)},
		Refunded: domain.Money{Minor: r.refunded, Currency: domain.Currency(r.refundCurrency)},
	}}
	o.Digest, o.Uncorrected, o.Taken = rare.Digest, rare.Uncorrected, rare.Taken
	o.Shipped, o.Block = rare.Shipped, rare.Block
	o.CustomerNamespace, o.Reported, o.Reports, o.OwnSale = rare.CustomerNamespace, rare.Reported, rare.Reports, rare.OwnSale
	for i, t := range o.times() {
		if r.times[i] == "" {
			continue
		}
		if err := t.UnmarshalText([]byte(r.times[i])); err != nil {
			return nil, err
		}
	}
	return o, nil
}

// checksum is that of a JSON row, as in PostgreSQL and in the files of earlier releases. It is never 0,
// which stands for the first release's lack of one.
func checksum(orderNo, merchant, facts string) int64 {
	return max(1, int64(crc32.Checksum([]byte(orderNo+"\x00"+merchant+"\x00"+facts), castagnoli)))
}

// readRow returns the order of a JSON row, if that is as it was stored.
func readRow(orderNo, merchant, text string, sum int64) (*record, error) {
	if sum != 0 && sum != checksum(orderNo, merchant, text) {
		return nil, errChecksum
	}
	var facts record
	if err := json.Unmarshal([]byte(text), &facts); err != nil {
		return nil, err
	}
	return &facts, nil
}
