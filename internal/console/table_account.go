package console

import (
	"github.com/amends-ledger/amends/internal/importer"
	"github.com/amends-ledger/amends/internal/text/explain"
	"github.com/amends-ledger/amends/rails"
)

// batchTemplate is a header and an example row. It has a column for the kind of account unless
// the rail pays only one.
func batchTemplate(v *visit) [][]string {
	head := func(key string) string { return explain.Header(v.lang, "payouts", key) }
	reasons, _ := allowedReasons(v) // the example works without one
	header := []string{head("order_no"), head("amount"), head("reason"), head("customer_account")}
	example := []string{v.say("several.example"), "5", reasonName(v, append(reasons, "other")[0]), ""}
	kinds := newAccountFields(v, importer.PayeeKinds(v.Context(), v.merchant)).Kinds
	if len(kinds) > 1 {
		header, example = append(header, v.say("pay.payee.kind")), append(example, v.say("account.kind."+kinds[0]))
	}
	number := map[string]string{rails.KindBank: "6222 0200 0000 0000 000", rails.KindAlipay: "buyer@example.com"}[kinds[0]]
	return [][]string{
		append(header, v.say("pay.payee.number"), v.say("pay.payee.holder"), head("buyer_note")),
		append(example, number, v.say("setup.samples.holder"), ""),
	}
}
