package receipts

import (
	"regexp"

	"github.com/amends-ledger/amends/internal/format/redact"
	"github.com/amends-ledger/amends/internal/workflow/importer"
	"github.com/amends-ledger/amends/rails"
	"github.com/amends-ledger/amends/vault"
)

var (
	// partyHeading matches the columns that name a party or its account.
	partyHeading = regexp.MustCompile(`(?i)[户戶]名|姓名|名[称稱]|[账帐賬帳][号號户戶]|卡[号號]|[对對]方|[对對]手|收款[人方]|[证證]件|手[机機]|name|acc(oun)?t|iban|card|payee|` +
		`beneficiary|recipient|counterpart|open_?id|user|mail|phone|konto|empfänger`)
	// referenceHeading matches the columns whose long numbers identify a transaction.
	referenceHeading = regexp.MustCompile(`(?i)流水|[单單序编編易证證][号號]|referen|serial|transaction|trade|order|^id$`)
)

// maskLines masks the payee in a statement's rows. The bank may have paid another account than
// the payout's, so it goes by headings and formats too.
func maskLines(lines []importer.ExcerptLine, payee rails.Account, payout string) {
	for _, line := range lines {
		for i, c := range line.Cells {
			switch {
			case partyHeading.MatchString(c.Column):
				line.Cells[i].Value = vault.Mask(vault.Customer, c.Value)
			case referenceHeading.MatchString(c.Column):
				line.Cells[i].Value = payee.Hide(c.Value)
			default:
				line.Cells[i].Value = redact.Personal(payee.Hide(c.Value), payout)
			}
		}
	}
}
