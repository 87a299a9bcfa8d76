package importer

import (
	"regexp"
	"strings"

	"github.com/amends-ledger/amends/internal/format/person"
	"github.com/amends-ledger/amends/internal/format/sheet/columns"
)

// namespace is a system in which an account belongs to one person.
type namespace struct {
	name     string
	headings string
	form     *regexp.Regexp // of its accounts
}

var (
	loginForm = regexp.MustCompile(`^\S{2,}$`)
	emailForm = regexp.MustCompile(`^\S+@\S+$`)
	// A shop's own table may have names under any heading, so an ID needs a digit or an at sign.
	idForm = regexp.MustCompile(`^[!-~]*[1-9@][!-~]*$`)
	// placeholder matches what shop systems write for all customers whom they do not know.
	placeholder = regexp.MustCompile(`匿名|[游遊散]客|未知|注销|註銷|保密|[隐隱]藏|^[暂暫]?[无無]$|(用[户戶]|[买買]家|客[户戶]|[顾顧]客|[会會][员員])$|` +
		`^(guest|anonymous|unknown|none|null|n/?a|no-?(reply|e?mail))(@|$)|^[-0\pP]+$|^-1$`)
)

// namespaces leaves out the field's own names, under which people also put nicknames.
var namespaces = []namespace{
	{"taobao", "买家会员名 買家會員名", loginForm},
	{"jd", "下单帐号 下单账号", loginForm},
	{"alipay", "买家支付宝账号", idForm},
	{"email", "email customer_email billing_email", emailForm},
	{"account", "买家账号 会员账号 買家帳號 會員帳號", idForm},
	{"id", customerIDHeadings + " customer_id buyer_id user_id member_id", idForm},
}

const customerIDHeadings = "买家ID 会员ID 客户ID 用户ID 買家ID 會員ID 客戶ID 用戶ID"

// namespaceUnder returns nil for a heading whose values people can share.
func namespaceUnder(heading string) *namespace {
	for i := range namespaces {
		for known := range strings.FieldsSeq(namespaces[i].headings) {
			if columns.Fold(known) == columns.Fold(heading) {
				return &namespaces[i]
			}
		}
	}
	return nil
}

func (n *namespace) identifies(account string) bool {
	return n != nil && n.form.MatchString(account) && !person.Masked(account) && !placeholder.MatchString(person.Fold(account))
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
		n = namespaceUnder(o.accountHeading)
		r.namespaces[o.accountHeading] = n
	}
	if !n.identifies(o.account) {
		return ""
	}
	return n.name
}
