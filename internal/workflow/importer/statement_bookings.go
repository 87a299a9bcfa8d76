package importer

import (
	"cmp"
	"errors"
	"math/big"
	"net/http"
	"slices"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
)

// maxMovements is the API's limit. A longer file is left out of the bank reconciliation.
const maxMovements = 100_000

// bookedRow is a change of the balance, as the bank reconciliation needs it.
type bookedRow struct {
	types.StatementMovement
	number int // of the row; 0 for a fee within another row's amount
	totals *currencyTotals
}

// keep records that a row changed the balance.
func (t *totals) keep(r Row, m movement, of *currencyTotals, change *big.Rat) {
	if len(t.booked) > maxMovements {
		return
	}
	day := ""
	if _, wall, err := r.Time("settled_at", time.UTC); err == nil {
		day = wall.Format(time.DateOnly)
	} else if len(t.booked) > 0 && r.Text("settled_at") == "" { // some banks write each date only once
		day = t.booked[len(t.booked)-1].Day
	}
	add := func(v *big.Rat, number int, fee bool) {
		if digits, _ := v.FloatPrec(); v.Sign() != 0 {
			t.booked = append(t.booked, bookedRow{types.StatementMovement{Day: day, Amount: v.FloatString(digits), Fee: fee}, number, of})
		}
	}
	if !r.blank("fee") {
		m.amount.Negative = m.outcome == domain.LinePaid
		add(new(big.Rat).Sub(change, decimal(m.amount)), 0, true)
		change = decimal(m.amount)
	}
	add(change, r.Number, m.fee || change.Sign() < 0 && feeText.MatchString(r.allText()))
}

// movements are those of the currencies with a closing balance, oldest first; none if a row has no date.
func (b *Statement) movements(parts []Part) (all []types.StatementMovement) {
	if b.totals == nil || len(b.totals.booked) > maxMovements {
		return nil
	}
	payouts, currencies, implied := map[int]string{}, map[*currencyTotals]string{}, ""
	for _, r := range b.Rows {
		payouts[r.Number] = r.reference
	}
	if len(parts) > 0 {
		implied = string(parts[0].Currency)
	}
	for _, t := range b.Totals() {
		if t.ClosingBalance != "" {
			currencies[b.totals.byCurrency[t.Currency]] = cmp.Or(t.Currency, implied)
		}
	}
	for _, r := range b.totals.booked {
		if r.Day == "" {
			return nil
		}
		if currency, ok := currencies[r.totals]; ok {
			r.Currency, r.Reference = currency, payouts[r.number]
			all = append(all, r.StatementMovement)
		}
	}
	if b.totals.newestFirst {
		slices.Reverse(all)
	}
	return all
}

// rejectsMovements recognizes a server of an earlier release, which does not know the field.
func rejectsMovements(err error) bool {
	p, ok := errors.AsType[*client.Problem](err)
	return ok && (p.Code == "INVALID_REQUEST" || p.Status == http.StatusRequestEntityTooLarge)
}
