package importer

import (
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"github.com/amends-ledger/amends/internal/account/person"
	"github.com/amends-ledger/amends/internal/sheet/columns"
)

// namespace is a system in which an account belongs to one person.
type namespace struct {
	name string
	form *regexp.Regexp // of its accounts
}

var (
	loginForm = regexp.MustCompile(`^\S{2,}$`)
	emailForm = regexp.MustCompile(`^\S+@\S+$`)
	// A shop's own table may have names under any heading, so an ID needs a digit or an at sign.
	idForm = regexp.MustCompile(`^[!-~]*[1-9@][!-~]*$`)
	// rounded matches what a spreadsheet makes of a long number.
	rounded = regexp.MustCompile(`^([\d.,]+e\+?\d+|\d{15}0+|\d{6}0{6,})$`)
)

const customerIDHeadings = "买家ID 会员ID 客户ID 用户ID 買家ID 會員ID 客戶ID 用戶ID"

// accountHeadings leaves out the field's own names, under which people also put nicknames.
const accountHeadings = customerIDHeadings + " customer_id buyer_id user_id member_id 买家支付宝账号 买家账号 会员账号 買家帳號 會員帳號"

// namespaceUnder returns nil for a column whose values people can share.
func (in *Table) namespaceUnder(heading string) *namespace {
	heading = columns.Fold(heading)
	among := func(headings string) bool {
		return slices.ContainsFunc(strings.Fields(headings), func(h string) bool { return columns.Fold(h) == heading })
	}
	switch {
	case among("买家会员名") && in.isExportOf("taobao"):
		return &namespace{"taobao", loginForm}
	case among("下单帐号 下单账号") && in.isExportOf("jd"):
		return &namespace{"jd", loginForm}
	case among("email customer_email billing_email"):
		return &namespace{"email", emailForm}
	case among(accountHeadings): // two systems may both count from 1
		return &namespace{heading, idForm}
	}
	return nil
}

// isExportOf goes by the header, whatever mapping is in use.
func (in *Table) isExportOf(marketplace string) bool {
	matcher := columns.Matcher{Layouts: LayoutsFor(columns.Orders, nil)}
	found, ok := matcher.Find(in.Header)
	return ok && strings.HasPrefix(found.Layout.Name, marketplace+"-")
}

func (n *namespace) identifies(account string) bool {
	if n == nil || !n.form.MatchString(account) || !person.Identifies(account) {
		return false
	}
	return !rounded.MatchString(person.Fold(account))
}

// nameFor keeps IDs apart that differ only in case, which the vault takes for one customer.
func (n *namespace) nameFor(account string) string {
	var capitals uint64
	for i, c := range account {
		if unicode.IsUpper(c) {
			capitals ^= 1 << (i % 64)
		}
	}
	if n.form != idForm || capitals == 0 {
		return n.name
	}
	return n.name + "/" + strconv.FormatUint(capitals, 36)
}

// readCustomer also notes the column, which says whether the customer is unique.
func (o *fileOrder) readCustomer(row Row) {
	o.account = row.customer()
	o.accountHeading = row.HeadingOf("customer", o.account)
}

// customerNamespace is "" unless the order's customer is known to be one person.
func (r *Orders) customerNamespace(o *fileOrder) string {
	if r.namespaces == nil {
		r.namespaces = map[string]*namespace{}
	}
	n, known := r.namespaces[o.accountHeading]
	if !known {
		n = r.in.namespaceUnder(o.accountHeading)
		r.namespaces[o.accountHeading] = n
	}
	if !n.identifies(o.account) {
		return ""
	}
	return n.nameFor(o.account)
}
