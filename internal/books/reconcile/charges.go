package reconcile

import "github.com/amends-ledger/amends/internal/books/bankwords"

// Where a bank lists a fee's transaction, as an offset from the fee's row.
const (
	rowAbove = -1
	rowBelow = 1
)

// noteCharges gives each fee of a day the row that it was split from, or else the row that only it is beside.
func noteCharges(rows []item) {
	var lone []int
	for i := range rows {
		fee := &rows[i]
		if !fee.mayBeFee() || fee.charge.quoted {
			continue
		}
		last := i+1 == len(rows)
		switch {
		case !last && rows[i+1].mayBeFee():
		case !last && fee.text != "" && rows[i+1].text == fee.text:
			fee.charge = chargeAt(rows, i+1)
		case i == 0 || !rows[i-1].mayBeFee():
			lone = append(lone, i)
		}
	}
	side := chargedSide(rows, lone)
	for _, i := range lone {
		rows[i].charge = chargeAt(rows, i+side)
	}
}

// chargeAt is zero outside the day.
func chargeAt(rows []item, i int) charge {
	if i < 0 || i == len(rows) {
		return charge{}
	}
	return charge{payout: rows[i].payout(), minor: rows[i].minor}
}

// chargedSide finds out on which side of its fees a day has their transactions. Most banks have them above.
func chargedSide(rows []item, fees []int) int {
	if len(fees) > 1 && contradictions(rows, fees, rowBelow) < contradictions(rows, fees, rowAbove) {
		return rowBelow
	}
	return rowAbove
}

// contradictions counts the fees that have no transaction on a side, and the amounts that would be
// charged for both credits and debits.
func contradictions(rows []item, fees []int, side int) (n int) {
	onCredits, onDebits := map[int64]bool{}, map[int64]bool{}
	for _, i := range fees {
		of := chargeAt(rows, i+side)
		switch {
		case bankwords.OfAccount.In(rows[i].text):
		case of.minor > 0:
			onCredits[rows[i].minor] = true
		case of.minor < 0:
			onDebits[rows[i].minor] = true
		default:
			n += len(fees) // amounts can be equal by chance, so this outweighs them
		}
	}
	for minor := range onDebits {
		if onCredits[minor] {
			n++
		}
	}
	return n
}
