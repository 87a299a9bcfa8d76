package journal

import (
	"cmp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/text/texts"
	"github.com/amends-ledger/amends/internal/text/yamlnode"
	"github.com/amends-ledger/amends/projections/wallet"
)

// MaxChartBytes limits a chart's file, which has fewer than twenty accounts.
const MaxChartBytes = 16 << 10

// Keys of a chart besides the categories of wallet entries.
const (
	walletKey  = "wallet"
	openingKey = "opening"
	chargesKey = "charges" // what arrears are owed for
)

// categories have an account in the chart.
var categories = []string{
	wallet.CategoryTopUp, wallet.CategoryReversal, wallet.CategoryWithdrawal, wallet.CategoryPaid, wallet.CategoryReturned, wallet.CategoryRecovered,
	domain.AdjustFee, domain.AdjustOverpayment, domain.AdjustWriteOff, domain.AdjustLoss, domain.AdjustSurplus, wallet.CategoryArrears, wallet.CategoryArrearsCleared,
}

// postsTo has the categories that always use the account of another.
var postsTo = map[string]string{
	wallet.CategoryRecoveryReversal: wallet.CategoryRecovered, domain.AdjustFeeRefund: domain.AdjustFee, domain.AdjustRepayment: domain.AdjustOverpayment,
	wallet.CategoryReturnReversal: wallet.CategoryReturned,
}

type account struct{ code, name string }

// posted is an account with its placeholders filled in.
type posted struct {
	account
	key string // in the chart
	// In tables a code names one account, the title. The merchant of a default wallet is its detail (辅助核算).
	title, detail string
}

// Chart is a chart of accounts: the wallet's account, and the contra account of each category.
type Chart struct {
	accounts map[string]account
	// sign is 1 in a merchant's books, where the wallet is an asset, and -1 in the platform's, where
	// it is a liability.
	sign int64

	voucherType, preparer string // empty: the default
	namesWallet           bool   // the wallet's account is the user's, and is written as given
}

// defaultAccounts have a message key for a name, and a code of the Chinese accounting standards
// (企业会计准则), which only Chinese charts use.
var defaultAccounts = map[string]map[string]account{
	"merchant": {
		walletKey: {"1012", "wallet"}, openingKey: {"", "opening"},
		wallet.CategoryTopUp: {"1002", "bank"}, wallet.CategoryReversal: {"1002", "bank"}, wallet.CategoryWithdrawal: {"1002", "bank"},
		wallet.CategoryPaid: {"660101", "paid"}, wallet.CategoryReturned: {"660102", "returned"}, wallet.CategoryRecovered: {"660103", "recovered"},
		domain.AdjustFee: {"660301", "fees"}, domain.AdjustOverpayment: {"122101", "overpaid"}, domain.AdjustWriteOff: {"671101", "written_off"},
		domain.AdjustLoss: {"671102", "losses"}, domain.AdjustSurplus: {"630101", "surplus"},
		wallet.CategoryArrears: {"224101", "payable"}, chargesKey: {"660104", "charges"}, wallet.CategoryArrearsCleared: {"1002", "bank"},
	},
	"platform": {
		walletKey: {"2241", "wallets"}, openingKey: {"", "opening"},
		wallet.CategoryTopUp: {"1012", "provider"}, wallet.CategoryReversal: {"1012", "provider"}, wallet.CategoryWithdrawal: {"1012", "provider"},
		wallet.CategoryPaid: {"1012", "provider"}, wallet.CategoryReturned: {"1012", "provider"}, wallet.CategoryRecovered: {"1012", "provider"},
		domain.AdjustFee: {"1012", "provider"}, domain.AdjustOverpayment: {"1012", "provider"}, domain.AdjustLoss: {"1012", "provider"}, domain.AdjustSurplus: {"1012", "provider"},
		wallet.CategoryArrears: {"122102", "receivable"}, chargesKey: {"605101", "charged"}, wallet.CategoryArrearsCleared: {"1002", "bank"},
	},
}

func defaultChart(books, language string) Chart {
	c := Chart{accounts: map[string]account{}, sign: 1}
	if books == "platform" {
		c.sign = -1
	}
	for key, a := range defaultAccounts[books] {
		a.name = texts.In(language).Say("journal.account." + a.name)
		if key == walletKey {
			a.name += ":{merchant}"
		}
		if !strings.HasPrefix(language, "zh") {
			a.code = ""
		}
		c.accounts[key] = a
	}
	return c
}

// ParseChart reads a chart in YAML. What it leaves out, or everything if it is empty, has its
// default in the language. file is its name in errors.
func ParseChart(file string, data []byte, language string) (Chart, error) {
	c := defaultChart("merchant", language)
	if len(data) == 0 {
		return c, nil
	}
	mistakes := &yamlnode.Mistakes{}
	start := yamlnode.Place{File: file, Line: 1, Col: 1}
	if len(data) > MaxChartBytes {
		mistakes.Add(start, "the chart of accounts is larger than %d KiB", MaxChartBytes>>10)
		return c, mistakes
	}
	if !utf8.Valid(data) {
		mistakes.Add(start, "the chart of accounts is not UTF-8 (it may be GBK or UTF-16): save it as UTF-8")
		return c, mistakes
	}
	r := yamlnode.Reader{File: file, Whole: "the chart of accounts", Mistakes: mistakes}
	keys := slices.Concat([]string{walletKey, openingKey, chargesKey}, categories)
	if root := r.Parse(data); root != nil {
		m, _ := r.Mapping(root, start, "", append(keys, "books", "voucher_type", "preparer"))
		if books := m.Text("books"); defaultAccounts[books.Value] != nil {
			c = defaultChart(books.Value, language)
		} else if books.Given() {
			mistakes.Add(books.Place, "books must be merchant or platform")
		}
		c.voucherType, c.preparer = m.Text("voucher_type").Value, m.Text("preparer").Value
		c.namesWallet = m.Has(walletKey)
		for _, key := range keys {
			if !m.Has(key) {
				continue
			}
			if given, ok := m.In(key, []string{"code", "name"}); ok {
				c.accounts[key] = parseAccount(key, given, mistakes)
			}
		}
		for key, original := range undoes {
			if m.Has(original) && !m.Has(key) {
				c.follow(key, original)
			}
		}
		for _, key := range likeTopUp[c.sign] {
			if m.Has(wallet.CategoryTopUp) && !m.Has(key) {
				c.follow(key, wallet.CategoryTopUp)
			}
		}
		for _, key := range keys[1:] {
			if c.accounts[key].name == c.accounts[walletKey].name && mistakes.Count() == 0 {
				mistakes.Add(start, "%s and wallet are the same account: give them different names", key)
			}
		}
	}
	if mistakes.Count() > 0 {
		return c, mistakes
	}
	return c, nil
}

// undoes maps a category to the one that it undoes, whose account it shares unless it has its own.
var undoes = map[string]string{
	wallet.CategoryReversal: wallet.CategoryTopUp, wallet.CategoryReturned: wallet.CategoryPaid, wallet.CategoryRecovered: wallet.CategoryPaid,
}

// likeTopUp has, by Chart.sign, the categories whose money passes through the account of top-ups.
var likeTopUp = map[int64][]string{
	1:  {wallet.CategoryArrearsCleared},
	-1: {domain.AdjustFee, domain.AdjustOverpayment, domain.AdjustLoss, domain.AdjustSurplus},
}

// follow gives key the account of original. A recovery has no rail, so it omits levels with one.
func (c Chart) follow(key, original string) {
	a := c.accounts[original]
	if key == wallet.CategoryRecovered {
		levels := slices.DeleteFunc(strings.Split(a.name, ":"), func(level string) bool { return strings.Contains(level, "{rail}") })
		if name := strings.Join(levels, ":"); validName(strings.ReplaceAll(name, "{merchant}", "x")) {
			a.name = name
		}
	}
	c.accounts[key] = a
}

func parseAccount(key string, m yamlnode.Mapping, mistakes *yamlnode.Mistakes) account {
	m.Need("name")
	code, name := m.Text("code"), m.Text("name")
	if escape(code.Value) != code.Value {
		mistakes.Add(code.Place, "%s.code may contain only letters, digits and - _ . /", key)
	}
	plain := strings.ReplaceAll(name.Value, "{merchant}", "x")
	if key == wallet.CategoryPaid || key == wallet.CategoryReturned {
		plain = strings.ReplaceAll(plain, "{rail}", "x")
	}
	switch {
	case !name.Given():
	case strings.ContainsAny(plain, "{}"):
		mistakes.Add(name.Place, "%s.name has an unknown placeholder: use {merchant}, or {rail} in paid and returned", key)
	case !validName(plain):
		mistakes.Add(name.Place, "%s.name must start with a letter or digit, and have no semicolon, control character, double space or empty level", key)
	}
	return account{code.Value, name.Value}
}

// validName reports whether hledger reads name as exactly one ordinary account.
func validName(name string) bool {
	return strings.IndexFunc(name, func(r rune) bool { return unicode.IsLetter(r) || unicode.IsDigit(r) }) == 0 &&
		!strings.ContainsFunc(name, func(r rune) bool { return r == ';' || !unicode.IsPrint(r) }) &&
		!strings.Contains(name, "  ") &&
		!slices.ContainsFunc(strings.Split(name, ":"), func(level string) bool { return level == "" || level != strings.TrimSpace(level) })
}

// account fills in the placeholders. Payouts of early releases may name no rail.
func (c Chart) account(key, merchant, rail string) posted {
	key = cmp.Or(postsTo[key], key)
	a := posted{account: c.accounts[key], key: key}
	if strings.Contains(a.name, "{") {
		a.name = strings.ReplaceAll(strings.ReplaceAll(a.name, "{merchant}", escape(merchant)), "{rail}", escape(cmp.Or(rail, "unknown")))
	}
	if a.title = a.name; key == walletKey && a.code != "" && !c.namesWallet {
		a.title, a.detail = strings.TrimSuffix(c.accounts[key].name, ":{merchant}"), merchant
	}
	return a
}

// escape percent-encodes whatever could end an account name, a description or a tag, or add a
// level, a date or a line. Different texts stay different.
func escape(text string) string {
	const hex = "0123456789ABCDEF"
	var b strings.Builder
	for i, r := range text {
		innerSpace := r == ' ' && i > 0 && i < len(text)-1 && text[i-1] != ' '
		if innerSpace || unicode.In(r, unicode.Letter, unicode.Digit, unicode.Mark) || strings.ContainsRune("-_./", r) {
			b.WriteRune(r)
			continue
		}
		for _, c := range []byte(string(r)) {
			b.Write([]byte{'%', hex[c>>4], hex[c&15]})
		}
	}
	return b.String()
}
