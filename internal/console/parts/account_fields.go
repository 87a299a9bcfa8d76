package parts

import (
	"cmp"
	"errors"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"github.com/amends-ledger/amends/internal/account/accountcheck"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/text/pasted"
	"github.com/amends-ledger/amends/internal/text/texts"
	"github.com/amends-ledger/amends/rails"
)

// AccountFields are the part of the Pay form that names an account.
type AccountFields struct {
	Kinds                []string // that the merchant's rail pays
	Kind, Number, Holder string
	// Doubtful is a number that does not fit its kind, and Checked the one that the user vouched for.
	Doubtful, Checked string

	account rails.Account // what the fields say; its ID is "" if the number cannot be read
	pasted  pasted.Account
}

// NewAccountFields reads the submitted account. Number and Holder become what was read, unless that would
// lose something that the text says.
func NewAccountFields(v *shell.Visit, kinds []string) AccountFields {
	if len(kinds) == 0 {
		kinds = []string{rails.KindBank, rails.KindAlipay, rails.KindWechat}
	}
	a := AccountFields{Kinds: kinds, Kind: v.Text("payee_kind"), Number: v.Text("payee"), Holder: v.Text("payee_name"), Checked: v.Text("payee_checked")}
	if len(kinds) == 1 {
		a.Kind = kinds[0]
	}
	if own, ok := a.ownKind(); ok {
		a.account = own
		return a
	}
	a.pasted = pasted.ReadAccount(a.Number)
	looks := pasted.AccountKind(a.pasted.Number)
	a.account = rails.Account{Kind: cmp.Or(a.pasted.Kind, a.Kind, looks), ID: a.pasted.Number, Name: cmp.Or(pasted.Visible(a.Holder), a.pasted.Holder)}
	kindIsEvident := a.account.Kind == looks && looks == cmp.Or(a.Kind, looks)
	holderIsUnread := looks == rails.KindBank && a.account.Name == "" && strings.ContainsFunc(a.Number, unicode.IsLetter)
	if a.account.ID != "" && kindIsEvident && !a.namesTwoHolders() && !holderIsUnread {
		a.Number, a.Holder = a.account.ID, a.account.Name
	}
	return a
}

// ownKind reads an account of a kind that an embedding program has declared, which may have any form.
func (a *AccountFields) ownKind() (rails.Account, bool) {
	account, err := rails.ReadAccount(a.Number, a.Kinds...)
	if err != nil {
		account, err = rails.ReadAccount(a.Kind+":"+a.Number, a.Kinds...)
	}
	account.Name = cmp.Or(pasted.Visible(a.Holder), account.Name)
	return account, err == nil && !slices.Contains(rails.Kinds, account.Kind)
}

func (a *AccountFields) namesTwoHolders() bool {
	return a.pasted.Holder != "" && a.pasted.Holder != a.account.Name
}

// Payee is the account as the API takes it; "" if none was entered.
func (a *AccountFields) Payee(v *shell.Visit) (string, error) {
	if a.Number == "" && a.Holder == "" {
		return "", nil
	}
	looks := pasted.AccountKind(a.pasted.Number)
	if a.account.Kind == rails.KindWechatAuth { // the merchant chooses these numbers
		looks = ""
	}
	switch kind := cmp.Or(a.pasted.Kind, looks, a.account.Kind); {
	case kind != "" && !slices.Contains(a.Kinds, kind):
		return "", a.unpayable(v)
	case a.account.ID == "":
		return "", a.unread(v)
	case a.account.Kind == "":
		return "", v.WrongField("payee_kind", "pay.payee.kind.missing")
	case a.namesTwoHolders():
		return "", v.WrongField("payee_name", "pay.payee.holder.other", "name", a.pasted.Holder)
	}
	account, err := rails.ReadAccount(a.account.Kind+":"+a.account.ID, a.Kinds...)
	if err != nil || strings.Contains(account.ID, ":") {
		return "", a.Rejected(v)
	}
	account.Name = a.account.Name
	defect, _ := errors.AsType[accountcheck.Defect](accountcheck.Check(account.Kind, account.ID, account.Name))
	switch {
	case defect != "" && defect != accountcheck.MaskedName:
		return "", v.WrongField("payee", string(defect))
	case account.Kind == rails.KindBank && account.Name == "":
		return "", v.WrongField("payee_name", "pay.payee.holder.missing")
	case defect == accountcheck.MaskedName:
		return "", v.WrongField("payee_name", "claimpage.field.name.error")
	case looks != "" && looks != account.Kind:
		if a.Doubtful = account.ID; a.Checked != a.Doubtful {
			return "", v.WrongField("payee", "pay.payee.kind.doubt", "kind", v.Say("account.kind."+looks))
		}
	case accountcheck.Doubtful(account.Kind, account.ID):
		if a.Doubtful = account.ID; a.Checked != a.Doubtful {
			return "", v.WrongField("payee", "account.card")
		}
	}
	return account.Text(), nil
}

// unpayable names the kinds that the shop can pay.
func (a *AccountFields) unpayable(v *shell.Visit) error {
	var names []string
	for _, kind := range a.Kinds {
		names = append(names, v.Say("pay.payee.kind."+kind))
	}
	return v.WrongField("payee", "pay.payee.kind.other", "kinds", texts.In(string(v.Lang)).Join("clauses", names))
}

// unread asks for the number, with the cause if that is known.
func (a *AccountFields) unread(v *shell.Visit) error {
	if defect, ok := errors.AsType[accountcheck.Defect](accountcheck.Check(rails.KindBank, a.Number, "")); ok {
		return v.WrongField("payee", string(defect))
	}
	if a.pasted.Kind == rails.KindWechat { // customers give their WeChat ID, which cannot be paid
		return a.Rejected(v)
	}
	return v.WrongField("payee", "pay.payee.unread")
}

var fourCharacters = regexp.MustCompile(`.{1,4}`)

// InFours groups a card number as it is printed.
func InFours(number string) string {
	return strings.Join(fourCharacters.FindAllString(number, -1), " ")
}

// Rejected says what an account of the chosen kind looks like, and recommends no other kind.
func (a *AccountFields) Rejected(v *shell.Visit) error {
	kind := a.Kinds[max(slices.Index(a.Kinds, a.account.Kind), 0)]
	return v.WrongField("payee", "pay.payee.wrong."+strings.TrimSuffix(kind, "-auth"))
}
