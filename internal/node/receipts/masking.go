package receipts

import (
	"regexp"
	"strings"
	"unicode"

	"github.com/amends-ledger/amends/internal/books/statementfile"
	"github.com/amends-ledger/amends/internal/privacy/vault"
	"github.com/amends-ledger/amends/internal/text/redact"
	"github.com/amends-ledger/amends/rails"
)

var (
	// partyHeading matches the columns that name a party or its account.
	partyHeading = regexp.MustCompile(`(?i)[户戶]名|姓名|名[称稱]|[账帐賬帳][号號户戶]|卡[号號]|[对對]方|[对對]手|收款[人方]|[证證]件|手[机機]|name|acc(oun)?t|iban|card|payee|` +
		`beneficiary|recipient|counterpart|open_?id|user|mail|phone|konto|empfänger`)
	// referenceHeading matches the columns whose long numbers identify a transaction.
	referenceHeading = regexp.MustCompile(`(?i)流水|[单單序编編易证證][号號]|referen|serial|transaction|trade|order|^id$|^ref\b`)
	// factHeading matches the other columns that describe a transaction in words.
	factHeading = regexp.MustCompile(`(?i)摘要|用途|[备備][注註]|附言|[状狀][态態]|[类類]型|[币幣]|收支|借[贷貸]|日期|[时時][间間]|金[额額]|memo|note|status|state|type|currency|date|time|amount`)
)

// maskLines masks the payee in a statement's rows. The bank may have paid another account than
// the payout's, so it goes by headings and formats too.
func maskLines(lines []statementfile.ExcerptLine, payee rails.Account, payout string) {
	for _, line := range lines {
		for i, c := range line.Cells {
			switch {
			case partyHeading.MatchString(c.Column):
				line.Cells[i].Value = vault.Mask(vault.Customer, c.Value)
			case referenceHeading.MatchString(c.Column):
				line.Cells[i].Value = payee.Hide(c.Value)
			case factHeading.MatchString(c.Column) || !strings.ContainsFunc(strings.ReplaceAll(c.Value, payout, ""), unicode.IsLetter):
				line.Cells[i].Value = redact.Personal(payee.Hide(c.Value), payout)
			default: // words under an unknown heading may be a name
				line.Cells[i].Value = vault.Mask(vault.Customer, c.Value)
			}
		}
	}
}
