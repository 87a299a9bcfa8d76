package importer

import (
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/amends-ledger/amends/explain"
	"github.com/amends-ledger/amends/internal/format/checkdigit"
	"github.com/amends-ledger/amends/internal/format/pasted"
	"github.com/amends-ledger/amends/internal/format/sheet/columns"
	"github.com/amends-ledger/amends/internal/format/texts"
	"github.com/amends-ledger/amends/internal/yamlnode"
	"github.com/amends-ledger/amends/rails"
)

var (
	// accountHeading matches a folded heading.
	accountHeading = regexp.MustCompile(`[账帐帳賬][号號户戶]|卡[号號]|[银銀]行|收款|支付[宝寶]|微信|account|acct|card|bank|iban|payee|beneficiary|alipay|wechat|openid|paypal`)
	// accountValue tells an account, even a rounded or masked one, from a bank's name or a date.
	accountValue = regexp.MustCompile(`\d{6}|\d{4}[ -]\d{4}|@|\*\*|\d[Ee]\+\d|^[A-Za-z][\w-]{5,}$`)
	cardNumber   = regexp.MustCompile(`^[3-6]\d{15,18}$`)
)

// noteUnread lists the columns of a batch that are not read. One that seems to hold accounts is
// an error: without it, the order's account would be paid.
func (in *Table) noteUnread(rows []Row) {
	for i, header := range in.Header {
		heading := columns.OneLine(header.Text)
		values := columnValues(rows, i)
		switch {
		case heading == "" && len(values) > 0:
			heading = in.Say("batch.unnamed", "n", i+1)
		case slices.Contains(in.Passed.Unused, heading):
		case heading == in.Heading("payee_name") && in.nameIsNoHolder():
		default:
			continue
		}
		in.unread = append(in.unread, heading)
		if in.holdsAccounts(header.Text, values) {
			what := in.Say("batch.account", "heading", heading, "payee", in.Say("pay.payee.number"), "customer", explain.Header(in.Lang, "payouts", "customer_account"))
			in.Mistakes.Add(yamlnode.Place{File: in.Name, Line: header.Line, Col: header.Col}, "%s", what)
		}
	}
}

func columnValues(rows []Row, column int) (values []string) {
	for _, r := range rows {
		if column >= len(r.Cells) {
			continue
		}
		if text, _ := r.Cells[column].Said(); text != "" {
			values = append(values, text)
		}
	}
	return values
}

// holdsAccounts judges a column by its heading and one value, or else by all its values.
func (in *Table) holdsAccounts(heading string, values []string) bool {
	if len(values) == 0 || in.isExportColumn(heading) {
		return false
	}
	if accountHeading.MatchString(columns.Fold(heading)) && slices.ContainsFunc(values, accountValue.MatchString) {
		return true
	}
	return !slices.ContainsFunc(values, func(text string) bool { return !isAccount(text) })
}

// isAccount reports whether a text can hardly be anything else. A phone number or an e-mail
// address may be a contact.
func isAccount(text string) bool {
	kind, _, whole := strings.Cut(text, ":")
	if whole && slices.Contains(rails.Kinds, kind) {
		return true
	}
	digits := strings.NewReplacer(" ", "", "-", "").Replace(pasted.Number(text))
	isCard := cardNumber.MatchString(digits) && checkdigit.Luhn(digits)
	return isCard || pasted.AccountKind(text) == rails.KindWechat
}

// isExportColumn reports whether a column of Amends' own export names a login, a hash or a parcel.
func (in *Table) isExportColumn(heading string) bool {
	own := Field("account", columns.Text, false, "agent", "via", "requested_person", "approved_by", "approved_person", "payee_id", "payee_origin", "tracking_numbers")
	isHeading := func(text string) bool { return columns.Fold(text) == columns.Fold(heading) }
	return in.Has("payout_no") && (isHeading(own.Name) || slices.ContainsFunc(own.Headings, isHeading))
}

// nameIsNoHolder reports whether the table has a column such as 姓名, but no account for it.
func (in *Table) nameIsNoHolder() bool {
	heading := columns.Fold(in.Heading("payee_name"))
	isHeading := func(text string) bool { return columns.Fold(text) == heading }
	hasNumber := slices.ContainsFunc(numberColumns, func(c numberColumn) bool { return in.Has(c.field) })
	return !hasNumber && slices.ContainsFunc(batchSynonyms["payee_name"], isHeading)
}

// Unread names the sheets that were not read, and the columns and rows that ReadBatch left out.
func (in *Table) Unread() (sentences []string) {
	list := texts.In(string(in.Lang)).Join
	if len(in.unread) > 0 {
		sentences = append(sentences, in.Say("batch.unread", "names", list("clauses", in.unread)))
	}
	if len(in.Passed.Sheets) > 0 {
		sentences = append(sentences, in.Say("passed.sheets", "names", list("clauses", in.Passed.Sheets)))
	}
	if len(in.Paid) > 0 {
		sentences = append(sentences, in.sayPaid())
	}
	return sentences
}

func (in *Table) sayPaid() string {
	var lines []string
	for _, r := range in.Paid {
		lines = append(lines, strconv.Itoa(r.Line))
	}
	return in.Say("batch.marked_paid", "lines", strings.Join(lines, ", "))
}
