package console

import (
	"github.com/amends-ledger/amends/internal/importer"
	"github.com/amends-ledger/amends/internal/text/explain"
	"github.com/amends-ledger/amends/rails"
)

// batchTemplate is a header and an example row. It has a column for the kind of account unless
// the rail pays only one.
func batchTemplate(v *Visit) [][]string {
	head := func(key string) string { return explain.Header(v.Lang, "payouts", key) }
	reasons, _ := AllowedReasons(v) // the example works without one
	header := []string{head("order_no"), head("amount"), head("reason"), head("customer_account")}
	example := []string{v.Say("several.example"), "5", ReasonName(v, append(reasons, "other")[0]), ""}
	kinds := NewAccountFields(v, importer.PayeeKinds(v.Context(), v.Merchant)).Kinds
	if len(kinds) > 1 {
		header, example = append(header, v.Say("pay.payee.kind")), append(example, v.Say("account.kind."+kinds[0]))
	}
	number := map[string]string{rails.KindBank: "6222 0200 0000 0000 000", rails.KindAlipay: "buyer@example.com"}[kinds[0]]
	return [][]string{
		append(header, v.Say("pay.payee.number"), v.Say("pay.payee.holder"), head("buyer_note")),
		append(example, number, v.Say("setup.samples.holder"), ""),
	}
}
