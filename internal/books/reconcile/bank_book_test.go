package reconcile

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
)

// bankBook is the bank's own record of one shop's account. It knows what each row really is.
type bankBook struct {
	merchant, rail string
	opening        int64 // of the wallet
	takings        int64 // what else the account held then
	paid           []bankRow
	returned       []bankRow
	topUp          bankRow
	charges        []int64 // of the account, which the bank words differently in each export
	payoutFee      int64
	sales          []bankRow // and other rows that are not the wallet's
	numbered       int       // of two exports, so many have payout numbers

	imported, toppedUp bool
	wrongFiles         []string
}

// draw adds what the account has besides payouts. Amounts recur, within an account and between two.
func (b *bankBook) draw(dice *rand.Rand) {
	b.topUp, b.charges = bankRow{8, "充值", 200_00}, []int64{-1_10, -2_30}
	b.payoutFee, b.numbered = -10*dice.Int64N(2), dice.IntN(3)
	if dice.IntN(4) > 0 {
		b.returned = []bankRow{b.paid[dice.IntN(len(b.paid))].back(9)}
	}
	if dice.IntN(3) == 0 {
		return
	}
	b.takings = 3000_00 * dice.Int64N(2)
	b.sales = []bankRow{{12, "货款 1", 59_00}, {12, "退款 1", -59_00}, {15, "房租", -90_00}}
	for n := range 6 {
		day, minor := 1+dice.IntN(28), 100*(5+dice.Int64N(6))
		b.sales = append(b.sales, bankRow{day, fmt.Sprint("货款 ", n+2), minor}, bankRow{day, "收费 收款", -10})
	}
}

func (b *bankBook) fees() int64 { return b.payoutFee*int64(len(b.paid)) + b.charges[0] + b.charges[1] }

// wallet is the part of the closing balance that belongs to the wallet.
func (b *bankBook) wallet() int64 {
	return b.opening + b.topUp.minor + sumOfRows(b.paid) + sumOfRows(b.returned) + b.fees()
}

func sumOfRows(rows []bankRow) (minor int64) {
	for _, r := range rows {
		minor += r.minor
	}
	return minor
}

// rows are all transactions, oldest first, with their payout numbers.
func (b *bankBook) rows(dice *rand.Rand) (rows []bankRow) {
	for _, p := range b.paid {
		rows = append(rows, p)
		if b.payoutFee != 0 {
			rows = append(rows, bankRow{p.day, "收费 " + p.text, b.payoutFee})
		}
	}
	for i, minor := range b.charges {
		text := []string{"短信", "工本", "管理"}[dice.IntN(3)]
		if b.sales != nil { // only the bank's code tells it from the shop's other expenses
			text = "收费 " + text
		}
		rows = append(rows, bankRow{10 + i, text, minor})
	}
	rows = slices.Concat(rows, b.returned, []bankRow{b.topUp}, b.sales)
	slices.SortStableFunc(rows, func(a, b bankRow) int { return a.day - b.day })
	return rows
}

// wrongRows differ from the book in one way.
func (b *bankBook) wrongRows(dice *rand.Rand) []bankRow {
	rows, p := b.rows(dice), b.paid[dice.IntN(len(b.paid))]
	switch dice.IntN(5) {
	case 0:
		for i, r := range rows {
			rows[i] = r.back(r.day)
		}
	case 1:
		rows = append(rows, p.back(25))
	case 2:
		rows = append(rows, bankRow{26, p.text, p.minor})
	case 3:
		rows[slices.Index(rows, p)].day++
	case 4:
		rows[slices.Index(rows, p)].minor -= 3
	}
	return rows
}

func removeNumbers(rows []bankRow) {
	for i, r := range rows {
		switch {
		case strings.HasPrefix(r.text, "收费 P"):
			rows[i].text = "收费"
		case !strings.HasPrefix(r.text, "P"):
		case r.minor < 0:
			rows[i].text = "补偿"
		default:
			rows[i].text = "退汇"
		}
	}
}
