package recovery

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/books/statementfile"
	"github.com/amends-ledger/amends/internal/importer"
	"github.com/amends-ledger/amends/internal/sheet/columns"
	"github.com/amends-ledger/amends/ledger"
)

// owner is who requested a lost payout, and for what.
type owner struct {
	merchant, orderNo, reason, requestedBy string

	additionalTo *[]string // as in its request
}

// or fills in what o lacks from another record of the same payout.
func (o owner) or(other owner) owner {
	return owner{
		cmp.Or(o.merchant, other.merchant), cmp.Or(o.orderNo, other.orderNo), cmp.Or(o.reason, other.reason), cmp.Or(o.requestedBy, other.requestedBy),
		cmp.Or(o.additionalTo, other.additionalTo),
	}
}

var ownersForm = importer.Form{
	About: "recovery", Most: statementfile.MaxStatementRows,
	Fields: []columns.Field{
		importer.Field("merchant", columns.Text, true),
		importer.Field("payout_no", columns.Reference, false),
		importer.Field("idempotency_key", columns.Text, false),
		importer.Field("order_no", columns.Reference, false),
		importer.Field("agent", columns.Text, false),
		importer.Field("reason", columns.Text, false),
	},
}

// readOwners reads --payouts, whose non-empty cells override what the events say.
func (r *run) readOwners(context.Context) (err error) {
	if r.request.Payouts == "" {
		return nil
	}
	file, err := r.o.OpenTable(r.request.Payouts, ownersForm)
	defer func() { err = errors.Join(err, file.Close()) }()
	if err != nil {
		return err
	}
	rows, err := file.Hold(true, nil)
	if err != nil {
		return err
	}
	r.typed = map[string]owner{}
	for _, row := range rows {
		o := owner{merchant: row.Text("merchant"), orderNo: row.ID("order_no"), reason: row.Text("reason")}
		if agent := row.Text("agent"); agent != "" {
			o.requestedBy = domain.Actor{Role: domain.RoleAgent, ID: agent}.String()
		}
		number := strings.ToUpper(row.Text("payout_no"))
		if key := row.Text("idempotency_key"); key != "" && number == "" {
			number = ledger.PayoutOfKey(o.merchant, key)
		}
		earlierOrder := r.typed[number].orderNo
		switch earlier := r.owners[number].merchant; {
		case !slices.Contains(r.merchants, o.merchant):
			row.Errorf("merchant", "merchant %q is not registered", o.merchant)
		case !domain.IsPayoutNo(number):
			row.Errorf("merchant", "the row needs a valid payout_no or an idempotency_key")
		case earlier != "" && earlier != o.merchant:
			row.Errorf("merchant", "payout %s belongs to merchant %s", number, earlier)
		case earlierOrder != "" && o.orderNo != "" && earlierOrder != o.orderNo:
			row.Errorf("order_no", "an earlier row gives payout %s the order %s", number, earlierOrder)
		}
		r.typed[number] = o.or(r.typed[number])
		r.owners[number] = o.or(r.owners[number])
		r.noteMaybeSent(number, o.merchant)
	}
	return file.Err("the file has errors; nothing was recovered")
}

// compareWithBooked reports an input that corrects a lost payout's merchant or order. A booking is final, so the
// rules do not protect the right order.
func (r *run) compareWithBooked(ctx context.Context) error {
	for _, no := range slices.Sorted(maps.Keys(r.owners)) {
		booked, err := r.session.FindPayout(ctx, no)
		if err != nil {
			return err
		}
		switch given := r.owners[no]; {
		case booked == nil || booked.Entry != entryRecovery:
		case given.merchant != booked.Merchant:
			r.check(r.say("recover.merchant.differs", "payout", no, "booked", booked.Merchant, "merchant", given.merchant))
		default:
			r.compareOrder(no, booked.OrderNo)
		}
	}
	return nil
}

func (r *run) compareOrder(no, booked string) {
	given := r.owners[no].orderNo
	if given != "" && booked != "" && given != booked {
		r.check(r.say("recover.order.differs", "payout", no, "booked", booked, "order", given))
	}
}

// ownerOf is what the operator's files say of the payout that a reference belongs to.
func (r *run) ownerOf(reference string) owner {
	no, _ := domain.ParseReference(reference)
	return r.owners[no]
}
