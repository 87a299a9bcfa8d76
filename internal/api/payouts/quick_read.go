package payouts

import (
	"encoding/json/jsontext"
	"time"
	"unicode/utf8"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/sheet/cell"
)

// ReadPayout reads a plain request for a payout: one JSON object, each member at most
// once and known by its exact name, texts within their bounds.
// It reports false at anything else, also where a more patient reader would go on;
// q is then of no use. key, if not nil, takes the member that only a row of a batch
// has. The rare because, new_account and additional_to are left to that reader. room is empty and
// takes the facts of the order, to which q points then. The bounds are those of the tags in
// package types, which a test compares.
func ReadPayout(body []byte, q *types.PayoutRequest, key *string, room *OrderRoom) bool {
	r := quickReader{b: body}
	var money, reason bool
	r.object(func(name []byte) bool {
		switch string(name) {
		case "money":
			money = true
			return r.once(0) && r.money(&q.Money)
		case "reason":
			reason = true
			return r.once(1) && r.text(&q.Reason, 64) && q.Reason != ""
		case "entry":
			return r.once(2) && r.text(&q.Entry, 64)
		case "order_no":
			return r.once(3) && r.text(&q.OrderNo, 128)
		case "customer_account":
			return r.once(4) && r.text(&q.Customer, 256)
		case "earlier_payout_no":
			return r.once(5) && r.text(&q.Earlier, 64)
		case "external":
			return r.once(6) && r.text(&q.External, 128)
		case "buyer_note":
			return r.once(7) && r.text(&q.BuyerNote, 240)
		case "rail_note":
			return r.once(8) && r.text(&q.RailNote, 128)
		case "internal_note":
			return r.once(9) && r.text(&q.InternalNote, 800)
		case "order":
			q.Order = &room.facts
			return r.once(10) && r.order(room)
		case "idempotency_key":
			return key != nil && r.once(11) && r.text(key, 128)
		case "payee":
			return r.once(12) && r.text(&q.Payee, 240)
		case "payee_of":
			return r.once(13) && r.text(&q.PayeeOf, 64)
		case "replaces":
			return r.once(14) && r.text(&q.Replaces, 64)
		case "article":
			return r.once(15) && r.text(&q.Article, 200)
		}
		return false
	})
	return r.end() && money && reason
}

// quickReader walks through a JSON text. After the first surprise it stands still,
// and bad is true.
type quickReader struct {
	b    []byte
	at   int
	seen uint32 // members of the outermost object, or of an order
	bad  bool
}

func (r *quickReader) fail() bool {
	r.bad = true
	return false
}

// once is false for a member that was there before.
func (r *quickReader) once(n uint) bool {
	if r.seen&(1<<n) != 0 {
		return false
	}
	r.seen |= 1 << n
	return true
}

// token skips white space and takes c, if it is next.
func (r *quickReader) token(c byte) bool {
	r.skip()
	if r.at == len(r.b) || r.b[r.at] != c {
		return false
	}
	r.at++
	return true
}

// skip goes to the next byte that is not white space.
func (r *quickReader) skip() {
	for r.at < len(r.b) {
		switch r.b[r.at] {
		case ' ', '\t', '\r', '\n':
			r.at++
		default:
			return
		}
	}
}

// end tells whether all of the text was read.
func (r *quickReader) end() bool {
	r.skip()
	return !r.bad && r.at == len(r.b)
}

// object calls member with each name; it reads the value.
func (r *quickReader) object(member func(name []byte) bool) bool {
	if !r.token('{') {
		return r.fail()
	}
	if r.token('}') {
		return true
	}
	for {
		name, ok := r.raw()
		if !ok || !r.token(':') || !member(name) {
			return r.fail()
		}
		if r.token('}') {
			return true
		}
		if !r.token(',') {
			return r.fail()
		}
	}
}

// raw is a text that stands between its quotes as it is.
func (r *quickReader) raw() ([]byte, bool) {
	if !r.token('"') {
		return nil, r.fail()
	}
	begin, or := r.at, byte(0)
	for i := begin; i < len(r.b); i++ {
		c := r.b[i]
		if c == '"' {
			r.at = i + 1
			text := r.b[begin:i]
			if or >= utf8.RuneSelf && !utf8.Valid(text) {
				return nil, r.fail()
			}
			return text, true
		}
		if c < ' ' || c == '\\' {
			break
		}
		or |= c
	}
	return nil, r.fail()
}

// unescaped is raw for a text that may have escapes, as Python writes Chinese.
func (r *quickReader) unescaped() ([]byte, bool) {
	r.skip()
	begin := r.at
	if text, ok := r.raw(); ok {
		return text, true
	}
	end := begin + 1
	for ; end < len(r.b) && r.b[end] != '"'; end++ {
		if r.b[end] == '\\' {
			end++
		}
	}
	if end >= len(r.b) {
		return nil, false
	}
	text, err := jsontext.AppendUnquote(nil, r.b[begin:end+1])
	r.at, r.bad = end+1, err != nil
	return text, err == nil
}

// text reads a text of at most so many bytes: a bound of characters is kept too then.
func (r *quickReader) text(to *string, most int) bool {
	raw, ok := r.unescaped()
	if !ok || len(raw) > most || !cell.Tidied(raw) {
		return r.fail()
	}
	if known, ok := common[string(raw)]; ok { // no garbage
		*to = known
	} else {
		*to = string(raw)
	}
	return true
}

// common are texts that most requests have.
var common = func() map[string]string {
	m := map[string]string{"": ""}
	for _, s := range domain.Entries {
		m[s] = s
	}
	for _, s := range []string{
		"CNY", "USD", "EUR", "completed", "shipped", "paid", defaultEntry, domain.ReasonShipping,
	} {
		m[s] = s
	}
	return m
}()

// money reads an amount: the patterns of types.Money.
func (r *quickReader) money(to *types.Money) bool {
	var amount, currency bool
	return r.object(func(name []byte) bool {
		switch string(name) {
		case "amount":
			twice := amount
			amount = true
			return !twice && r.text(&to.Amount, 17) && plainAmount(to.Amount)
		case "currency":
			twice := currency
			currency = true
			return !twice && r.text(&to.Currency, 3) && plainCurrency(to.Currency)
		}
		return false
	}) && (amount && currency || r.fail())
}

// plainAmount is ^[0-9]{1,13}(\.[0-9]{1,3})?$.
func plainAmount(s string) bool {
	whole, fraction, point := len(s), 0, false
	for i := 0; i < len(s); i++ {
		switch c := s[i]; {
		case c >= '0' && c <= '9':
		case c == '.' && !point:
			whole, fraction, point = i, len(s)-i-1, true
		default:
			return false
		}
	}
	return whole >= 1 && whole <= 13 && (!point || fraction >= 1 && fraction <= 3)
}

func plainCurrency(s string) bool {
	for i := 0; i < len(s); i++ {
		if s[i] < 'A' || s[i] > 'Z' {
			return false
		}
	}
	return len(s) == 3
}

// OrderRoom is memory for the facts of an order.
type OrderRoom struct {
	facts                      types.OrderFacts
	refunded                   types.Money
	placed, completed, changed time.Time
}

// order reads what a platform says of an order.
func (r *quickReader) order(room *OrderRoom) bool {
	f, outside := &room.facts, r.seen
	r.seen = 0
	defer func() { r.seen = outside }()
	var total bool
	return r.object(func(name []byte) bool {
		switch string(name) {
		case "state":
			return r.once(0) && r.text(&f.State, 64)
		case "customer_account":
			return r.once(1) && r.text(&f.Customer, 256)
		case "total":
			total = true
			return r.once(2) && r.money(&f.Total)
		case "refunded":
			f.Refunded = &room.refunded
			return r.once(3) && r.money(f.Refunded)
		case "placed_at":
			f.PlacedAt = &room.placed
			return r.once(4) && r.instant(f.PlacedAt)
		case "completed_at":
			f.CompletedAt = &room.completed
			return r.once(5) && r.instant(f.CompletedAt)
		case "version":
			return r.once(6) && r.text(&f.Version, 64)
		case "changed_at":
			f.ChangedAt = &room.changed
			return r.once(7) && r.instant(f.ChangedAt)
		case "payee":
			return r.once(8) && r.text(&f.Payee, 240)
		case "item":
			return r.once(9) && r.text(&f.Item, 200)
		}
		return false
	}) && (total || r.fail())
}

// instant reads a time as time.Time unmarshals itself.
func (r *quickReader) instant(to *time.Time) bool {
	raw, ok := r.raw()
	return ok && to.UnmarshalText(raw) == nil || r.fail()
}
