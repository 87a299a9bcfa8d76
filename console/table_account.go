package console

import (
	"errors"
	"slices"

	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/explain"
	"github.com/amends-ledger/amends/internal/format/sheet"
	"github.com/amends-ledger/amends/internal/format/sheet/columns"
	"github.com/amends-ledger/amends/rails"
)

// accountField is a column that also goes by the label of its field on the Pay form.
func accountField(f columns.Field, label string) columns.Field {
	for _, l := range explain.Langs() {
		f.Headings = withThe(say(l, label), f.Headings...)
	}
	return f
}

// railKinds are the kinds of account that the merchant's rail pays; none if that is not known.
// The API states them only with an order, and any order will do.
func (v *visit) railKinds() []string {
	found, err := v.merchant.SearchOrders(v.Context(), "", client.Page{Limit: 1})
	if err != nil || len(found.Orders) == 0 {
		return nil
	}
	order, _ := v.merchant.Order(v.Context(), found.Orders[0].OrderNo) // then rows name their kind
	return order.PayeeKinds
}

// payee joins a row's account columns as the API takes them. The number's column may also hold a
// whole account. The API decides whether the rail can pay it.
func (t *tableRows) payee(v *visit, r *sheet.Row) (string, error) {
	number, holder, kind := r.Text("payee"), r.Text("payee_name"), kindOf(r.Text("payee_kind"))
	if number == "" && holder == "" {
		return "", nil
	}
	account, err := rails.ParseAccount(number)
	if err != nil {
		if kind == "" && len(t.kinds()) == 1 {
			kind = t.kinds()[0]
		}
		account, err = rails.ParseAccount(kind + ":" + number)
	}
	if err != nil {
		return "", errors.New(v.say("several.account"))
	}
	if holder != "" {
		account.Name = holder
	}
	return account.Text(), nil
}

// kindOf is the kind of account that a table names, in any language.
func kindOf(text string) string {
	for _, kind := range rails.Kinds {
		for _, l := range explain.Langs() {
			if said := domain.FoldWord(text); said == domain.FoldWord(say(l, "account.kind."+kind)) || said == domain.FoldWord(say(l, "pay.payee.kind."+kind)) {
				return kind
			}
		}
	}
	return text
}

// isExample reports whether an order number is that of the template's example row.
func isExample(orderNo string) bool {
	return slices.ContainsFunc(explain.Langs(), func(l explain.Lang) bool { return orderNo == say(l, "several.example") })
}

// batchTemplate is a header and an example row. It has a column for the kind of account unless
// the rail pays only one.
func (v *visit) batchTemplate() [][]string {
	head := func(key string) string { return explain.Header(v.lang, "payouts", key) }
	reasons, _ := v.allowedReasons() // the example works without one
	header := []string{head("order_no"), head("amount"), head("reason"), head("customer_account")}
	example := []string{v.say("several.example"), "5", v.reason(append(reasons, "other")[0]), ""}
	kinds := v.accountFields(v.railKinds()).Kinds
	if len(kinds) > 1 {
		header, example = append(header, v.say("pay.payee.kind")), append(example, v.say("account.kind."+kinds[0]))
	}
	number := map[string]string{rails.KindBank: "6222 0200 0000 0000 000", rails.KindAlipay: "buyer@example.com"}[kinds[0]]
	return [][]string{
		append(header, v.say("pay.payee.number"), v.say("pay.payee.holder"), head("buyer_note")),
		append(example, number, v.say("setup.samples.holder"), ""),
	}
}
