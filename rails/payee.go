package rails

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/width"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/account/accountcheck"
	"github.com/amends-ledger/amends/internal/account/accountkind"
	"github.com/amends-ledger/amends/internal/text/redact"
)

// Account is where a payment goes. It is a personal value: it is kept in the vault, and
// neither its text nor a part of it may stand in an error or a log. So it prints as its
// kind alone; Text has all of it.
type Account struct {
	Kind string // one of Kinds, or one that a program's own rail declares
	ID   string // what the rail calls it, such as an openid or a bank account's number
	Name string // the holder's; "" where it was not said
}

// Kinds of accounts.
const (
	// KindWechat is a WeChat user, by the openid that they have with the merchant's appid.
	KindWechat = "wechat"
	// KindWechatAuth is a WeChat user who has agreed to be paid without confirming each
	// time, by the merchant's own number of that agreement (out_authorization_no).
	KindWechatAuth = "wechat-auth"
	// KindAlipay is an Alipay user: by user id (2088…), open id, or the phone or mail address
	// that they log in with.
	KindAlipay = "alipay"
	// KindBank is an account at a bank.
	KindBank = "bank"
)

// Kinds are the built-in kinds. See Checker for others.
var Kinds = []string{KindWechat, KindWechatAuth, KindAlipay, KindBank}

// MaxAccountBytes bounds an account's text: a number, and a long name in Chinese.
const MaxAccountBytes = 240

// ErrNoAccount says that a text is no account: it may be anything else that a merchant calls
// a customer by.
var ErrNoAccount = errors.New("the account must start with its kind: " + strings.Join(Kinds, ", "))

// ParseAccount reads an account as people type and paste it: wechat:OPENID, alipay:2088…,
// alipay:bea@example.com, Bea Li or bank:NUMBER, NAME. Errors name no part of it but the kind.
//
// It also accepts the own kinds of every rail that amends.Open was given in this process.
// [ReadAccount] does not depend on that, and is what ledgers use.
func ParseAccount(text string) (Account, error) {
	return ReadAccount(text, accountkind.Declared()...)
}

// ReadAccount is [ParseAccount] for the built-in kinds and the given ones.
func ReadAccount(text string, ownKinds ...string) (a Account, err error) {
	text = strings.Map(func(c rune) rune {
		if unicode.Is(unicode.Cf, c) { // marks of byte order and direction, zero-width blanks: they come along unseen
			return -1
		}
		return c
	}, text)
	kind, rest, ok := cut(text, ":：")
	kind = strings.ToLower(strings.TrimSpace(width.Fold.String(kind)))
	if !ok {
		return a, ErrNoAccount
	}
	id, name, _ := cut(rest, ",，")
	id = width.Fold.String(id)
	if kind == KindBank && !strings.ContainsAny(id, digits) && strings.ContainsAny(width.Fold.String(name), digits) { // the name stands first
		id, name = width.Fold.String(name), id
	}
	a = Account{Kind: kind, ID: strings.TrimSpace(id), Name: strings.Join(strings.Fields(name), " ")}
	bare := strings.Map(ungrouped, a.ID)
	isNumber := slices.Contains(Kinds, kind) && strings.Trim(bare, "+"+digits) == ""
	if kind == KindBank || isNumber { // printed in groups of four, or with hyphens
		a.ID = bare
	}
	if err := a.check(ownKinds); err != nil {
		return Account{}, err
	}
	return a, nil
}

const digits = "0123456789"

// ungrouped leaves out what stands between the groups of a number: blanks, hyphens and dashes.
func ungrouped(c rune) rune {
	if unicode.IsSpace(c) || unicode.Is(unicode.Pd, c) || c == '−' {
		return -1
	}
	return c
}

// cut is strings.Cut at the first of some characters.
func cut(s, at string) (before, after string, found bool) {
	i := strings.IndexAny(s, at)
	if i < 0 {
		return s, "", false
	}
	_, size := utf8.DecodeRuneInString(s[i:])
	return s[:i], s[i+size:], true
}

// Check tells whether it is an account at all. Whether a rail can pay it, the rail says. It
// accepts the same kinds as [ParseAccount].
func (a Account) Check() error { return a.check(accountkind.Declared()) }

func (a Account) check(ownKinds []string) error {
	switch {
	case !slices.Contains(Kinds, a.Kind) && !slices.Contains(ownKinds, a.Kind):
		return ErrNoAccount
	case a.ID == "":
		return fmt.Errorf("the %s account is missing after the colon", a.Kind)
	case strings.ContainsFunc(a.ID, func(c rune) bool { return !unicode.IsPrint(c) || unicode.IsSpace(c) || c == ',' || c == '，' }):
		return fmt.Errorf("the %s account contains spaces; put the holder's name after a comma", a.Kind)
	case a.Kind == KindBank && (!strings.ContainsAny(a.ID, digits) || strings.ContainsFunc(a.ID, func(c rune) bool { return c > unicode.MaxASCII })):
		return errors.New("invalid bank account number; put the holder's name after the number and a comma")
	case !utf8.ValidString(a.Name) || strings.ContainsFunc(a.Name, func(c rune) bool { return !unicode.IsPrint(c) }):
		return errors.New("the holder's name contains non-printable characters")
	case len(a.Text()) > MaxAccountBytes:
		return fmt.Errorf("the account is longer than %d bytes", MaxAccountBytes)
	}
	return nil
}

// Text is the account as ParseAccount reads it: for the vault.
func (a Account) Text() string {
	if a.Name == "" {
		return a.Kind + ":" + a.ID
	}
	return a.Kind + ":" + a.ID + ", " + a.Name
}

// String hides whose account it is.
func (a Account) String() string {
	if a == (Account{}) {
		return "no account"
	}
	return a.Kind + ":****"
}

// GoString is String.
func (a Account) GoString() string { return a.String() }

// Hide is a text without the account's number and the holder's name, however they are spelled
// there: what a provider says of a payment may repeat it.
func (a Account) Hide(text string) string {
	const hidden = "****"
	values := append(redact.Name(a.Name, hidden), redact.Text(a.ID, hidden))
	if strings.Trim(a.ID, "+"+digits) == "" { // Alipay is told a phone without the country's code
		values = append(values, redact.Phone(a.ID, hidden))
	}
	return redact.Hide(text, values...)
}

// Checker is a Rail that pays accounts, and knows before a payout is accepted which ones it
// can't pay. A rail that is none pays whoever a payment names.
type Checker interface {
	// Accounts are the kinds that it pays. The rail of an embedding program may name kinds of its
	// own, such as "email" for the account email:bea@example.com.
	Accounts() []string
	// Check says why it would never make a payment, for who asks for it: by the form of
	// the account, the amount and the note alone, without asking anybody. Like all errors
	// it names no personal value. The reference may be missing.
	Check(p Payment) error
}

// Forgetful is a Rail whose provider knows a reference for some time only. After that a
// NotFound proves nothing at all, and the same order again could be paid twice.
type Forgetful interface {
	// Remembers is for how long it surely knows a reference.
	Remembers() time.Duration
}

// CheckAccount is the part of Check that all rails share: that there is an account, of a kind
// that they pay, and that it is neither masked nor rounded by a spreadsheet.
func CheckAccount(a Account, kinds []string) error {
	if a == (Account{}) {
		return fmt.Errorf("no payee account was given: %s:…", strings.Join(kinds, ":… or "))
	}
	if !slices.Contains(kinds, a.Kind) {
		return fmt.Errorf("the rail pays %s accounts, not %s accounts", strings.Join(kinds, " and "), a.Kind)
	}
	return cmp.Or(a.check(kinds), accountcheck.Check(a.Kind, a.ID, a.Name))
}

// CheckForm is what every provider wants of a payment: a reference of letters and digits, an
// amount, a currency, texts that are text.
func CheckForm(p Payment) error {
	if p.Reference == "" || len(p.Reference) > maxReference {
		return fmt.Errorf("the reference has %d characters, not 1 to %d", len(p.Reference), maxReference)
	}
	if strings.ContainsFunc(p.Reference, func(c rune) bool {
		return (c < '0' || c > '9') && (c < 'A' || c > 'Z') && (c < 'a' || c > 'z')
	}) {
		return errors.New("the reference may contain only letters and digits")
	}
	if p.Money.Minor <= 0 || p.Money.Minor > domain.MaxMinor {
		return fmt.Errorf("the amount is %d minor units", p.Money.Minor)
	}
	if _, ok := p.Money.Currency.Scale(); !ok {
		return errors.New("there is no such currency")
	}
	if !utf8.ValidString(p.Note) || utf8.RuneCountInString(p.Note) > maxNote {
		return fmt.Errorf("the note is longer than %d characters", maxNote)
	}
	return nil
}

const (
	maxReference = 32 // the narrowest of all rails: WeChat's
	maxNote      = 32 // likewise
)

// Identity is what all spellings of the account share, without the holder's name. It joins only
// spellings that reach the same account, because staff may use any of them in place of the
// order's. Account IDs in the log are derived from it, so a change gives accounts new IDs.
func (a Account) Identity() string {
	id := a.ID
	switch number := strings.TrimPrefix(id, "+"); {
	case a.Kind == KindBank: // an IBAN has letters
		id = strings.ToUpper(id)
	case !slices.Contains(Kinds, a.Kind) && strings.Contains(id, "@"):
		id = strings.ToLower(id)
	case a.Kind != KindAlipay:
	case strings.Contains(id, "@"):
		id = strings.ToLower(id)
	case strings.Trim(number, digits) == "":
		if id = number; len(id) == len("8613800138000") { // a mobile number with China's code
			id = strings.TrimPrefix(id, "86")
		}
	}
	return a.Kind + ":" + id
}
