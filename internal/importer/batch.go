package importer

import (
	"cmp"
	"context"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"
	"unicode"
	"unicode/utf8"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/account/accountcheck"
	"github.com/amends-ledger/amends/internal/policy"
	"github.com/amends-ledger/amends/internal/sheet/columns"
	"github.com/amends-ledger/amends/internal/sheet/fault"
	"github.com/amends-ledger/amends/internal/text/explain"
	"github.com/amends-ledger/amends/internal/text/pasted"
	"github.com/amends-ledger/amends/internal/text/texts"
	"github.com/amends-ledger/amends/internal/workflow"
	"github.com/amends-ledger/amends/rails"
)

// BatchEntry says in the log that a request came in a file.
const BatchEntry = "batch"

// PlainBatchFields have only the headings of listings and exports. The batch keys of earlier releases
// cover these columns.
var PlainBatchFields = []columns.Field{
	Field("order_no", columns.Reference, true),
	Field("amount", columns.Amount, true),
	Field("reason", columns.Text, true, "reason_label"),
	Field("currency", columns.Text, false),
	Field("customer", columns.Text, false, "customer_account"),
	Field("payee", columns.Text, false),
	Field("earlier", columns.Text, false),
	Field("external", columns.Text, false),
	Field("buyer_note", columns.Text, false),
	Field("rail_note", columns.Text, false),
	Field("internal_note", columns.Text, false),
	Field("payout_no", columns.Text, false),
	Field("status", columns.Text, false),
}

// BatchForm describes a table of payouts.
var BatchForm = Form{About: columns.Payouts, Most: client.MaxBatch, key: "order_no", Fields: withEverydayHeadings(labelledBatchFields)}

// labelledBatchFields are the columns that the batch keys of release 0.11.0 cover.
var labelledBatchFields = withPayLabels(ReleasedBatchFields)

// lastResort are loose headings, for what a batch cannot do without.
var lastResort = map[string][]string{"reason": {"事由", "问题", "問題", "售后问题", "售後問題", "issue", "problem"}}

func withEverydayHeadings(labelled []columns.Field) []columns.Field {
	fields := slices.Clone(labelled)
	for i, f := range fields {
		fields[i].Synonyms = slices.Concat(f.Synonyms, everydayHeadings[f.Name], lastResort[f.Name])
	}
	return withUnit(fields)
}

// ReleasedBatchFields are the columns that the batch keys of release 0.5.0 cover.
var ReleasedBatchFields = withConsoleLabels(PlainBatchFields)

// numberColumn is a column for the number of an account. Its heading may imply the account's kind.
type numberColumn struct{ field, kind string }

var numberColumns = []numberColumn{
	{"payee", ""},
	{"payee_bank", rails.KindBank},
	{"payee_alipay", rails.KindAlipay},
	{"payee_wechat", rails.KindWechat},
	{"payee_wechat_auth", rails.KindWechatAuth},
}

// batchSynonyms are everyday headings, which count if a table has no exact one.
var batchSynonyms = map[string][]string{
	"order_no":   {"订单编号", "訂單編號"},
	"reason":     {"原因"},
	"payee_name": append(translations("claimpage.field.name"), "姓名", "户名", "戶名", "收款人", "name"),
	"payee_bank": {"银行账号", "銀行卡號", "卡号", "卡號"},
}

// withPayLabels adds the remaining labels of the Pay form, and the columns that it has since gained.
func withPayLabels(released []columns.Field) []columns.Field {
	fields := append(slices.Clone(released), Field("replaces", columns.Text, false))
	onForm := map[string]string{"amount": "pay.amount", "reason": "pay.reason", "buyer_note": "pay.buyer", "internal_note": "pay.internal"}
	for _, c := range numberColumns[1:] {
		fields = append(fields, columns.Field{Name: c.field})
		onForm[c.field] = "pay.payee.kind." + c.kind
	}
	for i, f := range fields {
		fields[i].Headings = slices.Concat(f.Headings, translations(onForm[f.Name]))
		fields[i].Synonyms = batchSynonyms[f.Name]
	}
	return fields
}

func withConsoleLabels(plain []columns.Field) []columns.Field {
	fields := append(slices.Clone(plain), columns.Field{Name: "payee_kind"}, columns.Field{Name: "payee_name"})
	onForm := map[string]string{"order_no": "pay.order", "payee": "pay.payee.number", "payee_kind": "pay.payee.kind", "payee_name": "pay.payee.holder"}
	onForm["buyer_note"] = "header.buyer_note" // the label up to 0.7.0, which saved tables have
	alias := map[string]string{"reason": "reason_label", "customer": "customer_account"}
	for i, f := range fields {
		headings := slices.Concat(f.Headings, translations(onForm[f.Name]))
		for _, key := range strings.Fields(f.Name + " " + alias[f.Name]) {
			for _, l := range explain.Langs() {
				headings = append(headings, explain.Column(l, "payouts", key), explain.Header(l, "payouts", key))
			}
		}
		fields[i].Headings = slices.DeleteFunc(headings, func(heading string) bool { return heading == "" })
	}
	return fields
}

// translations returns a message in every language that has it.
func translations(key string) (all []string) {
	for _, l := range explain.Langs() {
		if text, ok := texts.In(string(l)).Text(key); ok {
			all = append(all, text)
		}
	}
	return all
}

// labelled returns the code that has a text among its labels, or else the text.
func labelled(text string, codes []string, labels func(code string) []string) string {
	word := domain.FoldWord(text)
	for _, code := range codes {
		if word != "" && slices.Contains(foldWords(labels(code)...), word) {
			return code
		}
	}
	return text
}

// Terms are what reading a hand-kept table needs of its merchant.
type Terms struct {
	Currency   domain.Currency
	Zone       *time.Location
	Policy     domain.Policy
	PayeeKinds func() []string              // called only for an account without a built-in kind
	Order      func(no string) *types.Order // returns nil for one that cannot be read; may be nil
}

// TermsOf looks up a merchant's terms. Without a readable policy, the built-in reasons are known.
func TermsOf(ctx context.Context, api *client.Client, m client.Merchant, profile types.MerchantProfile) (Terms, error) {
	zone, err := time.LoadLocation(profile.Zone)
	if err != nil {
		return Terms{}, zoneError(err)
	}
	t := Terms{Currency: domain.Currency(profile.Currency), Zone: zone, PayeeKinds: sync.OnceValue(func() []string { return PayeeKinds(ctx, m) })}
	orders := map[string]*types.Order{}
	t.Order = func(no string) *types.Order {
		if _, isRead := orders[no]; !isRead {
			orders[no] = nil
			if o, err := m.Order(ctx, no); err == nil { // else a column is only asked about
				orders[no] = &o
			}
		}
		return orders[no]
	}
	t.Policy, err = policyOf(ctx, api, profile)
	return t, err
}

// policyOf is empty if the merchant's policy is not published, or the caller may not read it.
func policyOf(ctx context.Context, api *client.Client, profile types.MerchantProfile) (p domain.Policy, _ error) {
	published, err := api.Policy(ctx, profile.Policy)
	if err == nil {
		p, err = policy.ReadJSON(published.Policy)
	} else if profile.Policy == "" || hasStatus(err, http.StatusNotFound, http.StatusForbidden) {
		err = nil
	}
	return p, err
}

// PayeeKinds are the kinds of account that a merchant's rails pay; none if that is not known.
func PayeeKinds(ctx context.Context, m client.Merchant) []string {
	found, _ := m.SearchOrders(ctx, "", client.Page{Limit: 1}) // then rows name their kind
	return found.PayeeKinds
}

// request reads a row. reason is the code that a person chose for it, if any.
func (t Terms) request(r Row, reason string) types.PayoutRequest {
	note := func(field string, most int) string {
		if n := utf8.RuneCountInString(r.Text(field)); n > most {
			r.fault(field, fault.New("batch.note", "field", field, "length", strconv.Itoa(n), "most", strconv.Itoa(most)))
		}
		return r.Note(field)
	}
	q := types.PayoutRequest{
		OrderNo: r.ID("order_no"), Customer: r.OneLine("customer"), Payee: t.payee(r), Entry: BatchEntry, Reason: t.reason(r.OneLine("reason")),
		Earlier: strings.ToUpper(r.OneLine("earlier")), External: r.OneLine("external"), Replaces: strings.ToUpper(r.OneLine("replaces")),
	}
	if no := r.Text("payout_no"); no != "" && r.Text("status") != string(domain.Refused) && r.Text("status") != "FAULT" {
		r.Errorf("payout_no", "%s", r.Say("batch.asked", "payout", no))
	}
	if r.Text("order_no") == "" {
		r.fault("order_no", fault.New("cell.empty", "field", "order_no"))
	}
	q.Reason = cmp.Or(reason, q.Reason)
	if q.Reason == "" {
		r.fault("reason", fault.New("cell.empty", "field", "reason"))
	}
	c := r.Currency(t.Currency, "amount")
	if _, known := c.Scale(); known && c != t.Currency {
		r.fault("currency", fault.New("batch.currency", "said", string(c), "currency", string(t.Currency)))
	}
	if m, ok := r.Money("amount", t.Currency); ok && m.Minor == 0 {
		r.fault("amount", fault.New("amount.zero", "text", strconv.Quote(r.Text("amount"))))
	} else if ok {
		q.Money = *workflow.WireMoney(m)
	}
	q.BuyerNote, q.RailNote = note("buyer_note", domain.MaxBuyerNoteChars), note("rail_note", domain.MaxRailNoteChars)
	q.InternalNote = note("internal_note", domain.MaxInternalNoteChars)
	return q
}

// payee joins a row's account columns. The number's column may also hold a whole account.
func (t Terms) payee(r Row) string {
	column, number := r.accountNumber()
	holder := r.OneLine("payee_name")
	kind := labelled(r.OneLine("payee_kind"), rails.Kinds, func(kind string) []string {
		return append(translations("account.kind."+kind), translations("pay.payee.kind."+kind)...)
	})
	if number == "" && (holder == "" || r.of.nameIsNoHolder()) {
		return ""
	}
	kind = cmp.Or(kind, column.kind)
	account, err := readAccount(number, t.PayeeKinds)
	if err != nil && kind == "" && len(t.PayeeKinds()) == 1 {
		kind = t.PayeeKinds()[0]
	} else if kind == "" {
		kind = pasted.AccountKind(number)
	}
	if err != nil && kind != "" {
		account, err = readAccount(kind+":"+number, t.PayeeKinds)
	}
	if err != nil || isSentence(account.ID) {
		if found, ok := accountInMessage(number, kind); ok {
			account, err = found, nil
		}
	}
	if err != nil {
		r.fault(column.field, fault.New("cell.payee", "why", err.Error()))
		return ""
	}
	if column.kind != "" && column.kind != account.Kind {
		r.Errorf(column.field, "%s", r.Say("batch.kind"))
		return ""
	}
	if account.Kind == rails.KindAlipay && isWords(account.ID) {
		r.Errorf(column.field, "%s", r.Say("batch.no_account", "text", inQuotes(number)))
		return ""
	}
	if holder != "" && !accountcheck.SplitNumber(account.ID, account.Name) {
		account.Name = holder
	}
	return r.checkedAccount(column.field, account)
}

// accountInMessage reads a number with its holder, as the Pay form reads a customer's message. kind may be empty.
func accountInMessage(text, kind string) (rails.Account, bool) {
	said := pasted.ReadAccount(text)
	account, err := rails.ReadAccount(cmp.Or(said.Kind, pasted.AccountKind(said.Number)) + ":" + said.Number + ", " + said.Holder)
	return account, err == nil && cmp.Or(kind, account.Kind) == account.Kind
}

// saysMoreThanAccount reports whether a cell has words or figures besides the account that was read from it.
func saysMoreThanAccount(text, payee string) bool {
	account, err := rails.ReadAccount(payee)
	if err != nil {
		return false
	}
	text = columns.Fold(pasted.Number(text))
	for _, part := range []string{account.Kind + ":", account.ID, account.Name} {
		text = strings.Replace(text, columns.Fold(part), "", 1)
	}
	return strings.ContainsFunc(text, func(c rune) bool { return unicode.IsLetter(c) || unicode.IsDigit(c) })
}

// isWords reports whether a text is no Alipay account, whose numbers have no check: people write "paid" there.
func isWords(id string) bool {
	const shortest = 7 // a phone number
	return !strings.Contains(id, "@") && (len(id) < shortest || isSentence(id) || !strings.ContainsFunc(id, unicode.IsDigit))
}

// accountNumber returns the number that a row names, and its column.
func (r Row) accountNumber() (column numberColumn, number string) {
	column = numberColumns[0]
	for _, c := range numberColumns {
		text := r.OneLine(c.field)
		if text == "" {
			continue
		}
		if number != "" && text != number {
			r.Errorf(c.field, "%s", r.Say("batch.accounts"))
		}
		column, number = c, text
	}
	return column, number
}
