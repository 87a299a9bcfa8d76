package console

import (
	"cmp"
	"errors"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"github.com/amends-ledger/amends/internal/format/accountcheck"
	"github.com/amends-ledger/amends/internal/format/pasted"
	"github.com/amends-ledger/amends/internal/format/texts"
	"github.com/amends-ledger/amends/rails"
)

// accountFields are the part of the Pay form that names an account.
type accountFields struct {
	Kinds                []string // that the merchant's rail pays
	Kind, Number, Holder string
	// Doubtful is a number that does not fit its kind, and Checked the one that the user vouched for.
	Doubtful, Checked string

	read string // the kind that the number was read as
}

func (v *visit) accountFields(kinds []string) accountFields {
	if len(kinds) == 0 {
		kinds = []string{rails.KindBank, rails.KindAlipay, rails.KindWechat}
	}
	a := accountFields{Kinds: kinds, Kind: v.text("payee_kind"), Number: v.text("payee"), Holder: v.text("payee_name"), Checked: v.text("payee_checked")}
	if len(kinds) == 1 {
		a.Kind = kinds[0]
	}
	return a
}

// readMessage returns the account number and holder of a form whose number's field may have a customer's message.
func readMessage(number, holder string) (string, string) {
	if !strings.ContainsFunc(number, func(c rune) bool { return unicode.Is(unicode.Han, c) }) {
		return number, holder
	}
	found, named := pasted.Account(number)
	return cmp.Or(found, number), cmp.Or(holder, named)
}

// payee is the account as the API takes it; "" if none was entered. The number field also
// accepts an account that is pasted whole, with its kind and holder.
func (a *accountFields) payee(v *visit) (string, error) {
	if a.Number == "" && a.Holder == "" {
		return "", nil
	}
	number, holder := readMessage(a.Number, a.Holder)
	account, err := rails.ReadAccount(number, a.Kinds...)
	kind := cmp.Or(a.Kind, pasted.AccountKind(number))
	if err != nil && kind == "" {
		return "", v.wrongField("payee_kind", "pay.payee.kind.missing")
	} else if err != nil {
		account, err = rails.ReadAccount(kind+":"+number, a.Kinds...)
	}
	if err != nil || strings.Contains(account.ID, ":") {
		return "", a.rejected(v)
	}
	a.read = account.Kind
	if !accountcheck.SplitNumber(account.ID, account.Name) {
		account.Name = cmp.Or(pasted.Visible(holder), account.Name)
	}
	defect, _ := errors.AsType[accountcheck.Defect](accountcheck.Check(account.Kind, account.ID, account.Name))
	bank, looks := account.Kind == rails.KindBank, pasted.AccountKind(account.ID)
	switch {
	case !slices.Contains(a.Kinds, account.Kind):
		var names []string
		for _, kind := range a.Kinds {
			names = append(names, v.say("pay.payee.kind."+kind))
		}
		return "", v.wrongField("payee", "pay.payee.kind.other", "kinds", texts.In(string(v.lang)).Join("clauses", names))
	case defect != "" && defect != accountcheck.MaskedName:
		return "", v.wrongField("payee", string(defect))
	case bank && account.Name == "", defect == accountcheck.MaskedName:
		return "", v.wrongField("payee_name", "claimpage.field.name.error")
	case looks != "" && looks != account.Kind && slices.Contains([]string{rails.KindBank, rails.KindAlipay, rails.KindWechat}, account.Kind):
		if a.Doubtful = account.ID; a.Checked != a.Doubtful {
			return "", v.wrongField("payee", "pay.payee.kind.doubt", "kind", v.say("account.kind."+looks))
		}
	case accountcheck.Doubtful(account.Kind, account.ID):
		if a.Doubtful = account.ID; a.Checked != a.Doubtful {
			return "", v.wrongField("payee", "account.card")
		}
	}
	return account.Text(), nil
}

var fourCharacters = regexp.MustCompile(`.{1,4}`)

// typedAccount is the account in the submitted form, with a bank's number in groups of four.
func (v *visit) typedAccount() []keyValue {
	number, holder := readMessage(v.text("payee"), v.text("payee_name"))
	number = pasted.Number(number)
	if account, err := rails.ReadAccount(pasted.AccountKind(number) + ":" + number); err == nil && account.Kind == rails.KindBank && account.Name == "" {
		number = strings.Join(fourCharacters.FindAllString(account.ID, -1), " ")
	}
	return []keyValue{{v.say("pay.payee.number"), number}, {v.say("pay.payee.holder"), holder}}
}

// rejected says what an account of the chosen kind looks like, and recommends no other kind.
func (a *accountFields) rejected(v *visit) error {
	kind := a.Kinds[max(slices.Index(a.Kinds, cmp.Or(a.read, a.Kind)), 0)]
	return v.wrongField("payee", "pay.payee.wrong."+strings.TrimSuffix(kind, "-auth"))
}

// doubtfulCard reports whether a payee is a card number that fails its check.
func doubtfulCard(payee string) bool {
	account, _ := rails.ReadAccount(payee) // the API reports its errors
	return accountcheck.Doubtful(account.Kind, account.ID)
}
