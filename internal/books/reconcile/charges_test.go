package reconcile

import "testing"

func TestFeeMayPrecedeItsTransaction(t *testing.T) {
	t.Parallel()
	// s is a sale and f its fee, P a payout and F its fee, m the account's monthly fee, and o a credit without a fee.
	rowOf := map[rune]item{
		's': {minor: 100_00}, 'P': {minor: -10_00}, 'o': {minor: 500_00},
		'f': {kind: unbookedFee, minor: -60, text: "手续费"},
		'F': {kind: unbookedFee, minor: -2_00, text: "手续费"},
		'm': {kind: unbookedFee, minor: -9_00, text: "账户管理费"},
	}
	chargedFor := map[rune]rune{'f': 's', 'F': 'P'}
	for _, day := range []string{"sfPF", "fsFP", "osfPFsfo", "ofsFPfso", "oPFoPFo", "mPFo", "FPFP"} {
		var rows []item
		for _, letter := range day {
			rows = append(rows, rowOf[letter])
		}
		noteCharges(rows)
		for i, letter := range day {
			of, isFee := chargedFor[letter]
			if isFee && rows[i].charge.minor != rowOf[of].minor {
				t.Errorf("%s: row %d is charged for %d", day, i+1, rows[i].charge.minor)
			}
		}
	}
}
