package parts

import (
	"errors"
	"net/http"
	"regexp"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/sheet/cell"
	"github.com/amends-ledger/amends/internal/text/pasted"
)

// OrShow passes on the result of an action. After an error it shows the page again, with the error.
func OrShow(v *shell.Visit, show func(*shell.Visit) (any, error)) func(any, error) (any, error) {
	return func(result any, err error) (any, error) {
		if err == nil {
			return result, nil
		}
		view, failed := show(v)
		if failed != nil {
			return nil, err
		}
		return view, err
	}
}

// Acting is the Post of a page whose action says where to go next.
func Acting(act, show func(*shell.Visit) (any, error)) func(*shell.Visit) (any, error) {
	return func(v *shell.Visit) (any, error) { return OrShow(v, show)(act(v)) }
}

// OwnerPasswordField verifies the owner before a change to a second factor: app or phone.
const OwnerPasswordField = "owner_password"

// PasswordError moves the API's errors about passwords beside their fields.
func PasswordError(v *shell.Visit, field string, err error) error {
	switch ProblemCode(err) {
	case "PASSWORD_WRONG":
		return v.WrongField(field, "password.wrong")
	case "PASSWORD_WEAK":
		return v.WrongField("new_password", "password.weak")
	}
	return err
}

// OptionalMoney is the amount in a field; nil if the field is empty.
func OptionalMoney(v *shell.Visit, field string) (*types.Money, error) {
	if v.Text(field) == "" {
		return nil, nil
	}
	amount, err := Money(v, v.Text(field))
	return &amount, err
}

// IsAbout reports whether err is the API's validation error for a location.
func IsAbout(err error, location string) bool {
	p, ok := errors.AsType[*types.Problem](err)
	return ok && len(p.Errors) > 0 && p.Errors[0].Location == location
}

// ProblemCode is the API's code for an error; "" if it has none.
func ProblemCode(err error) string {
	if p, ok := errors.AsType[*types.Problem](err); ok {
		return p.Code
	}
	return ""
}

// OriginOf is the scheme and host at which the browser reaches the console.
func OriginOf(r *http.Request) string {
	if shell.OverTLS(r) {
		return "https://" + r.Host
	}
	return "http://" + r.Host
}

// Money is an amount as people type it, with a sign, commas, wide digits or an input method's
// full stop, in the merchant's currency.
func Money(v *shell.Visit, text string) (types.Money, error) {
	if strings.TrimSpace(text) == "" {
		return types.Money{}, v.WrongAmount(text, "pay.amount.missing")
	}
	currency := domain.Currency(v.About.Profile.Currency)
	a, err := TypedAmount(text, currency)
	if err != nil { // another currency is an error
		return types.Money{}, v.WrongAmount(text, "pay.amount.wrong", "text", text)
	}
	m, err := domain.ParseMoney(a.Text, currency)
	if err != nil {
		return types.Money{}, v.WrongAmount(text, "pay.amount.wrong", "text", text)
	}
	if a.Negative || m.Minor <= 0 {
		return types.Money{}, v.WrongAmount(text, "pay.amount.positive")
	}
	return types.Money{Amount: m.Amount(), Currency: string(currency)}, nil
}

// thousands matches 5,000. In a file that may be five, but nobody types three decimals that a currency lacks.
var thousands = regexp.MustCompile(`^\D*[1-9]\d{0,2},\d{3}\D*$`)

// TypedAmount parses an amount as people type or paste it.
func TypedAmount(text string, currency domain.Currency) (cell.Amount, error) {
	text = strings.ReplaceAll(pasted.Number(text), "。", ".")
	scale, _ := currency.Scale() // a merchant has none that is not known
	if scale < 3 && thousands.MatchString(text) {
		text = strings.ReplaceAll(text, ",", "")
	}
	var asTyped *cell.Habits
	return asTyped.Amount(cell.Cell{Text: text}, string(currency), scale)
}

// Distinct joins lists, and keeps the first of equal codes.
func Distinct(lists ...[]string) (all []string) {
	for _, code := range slices.Concat(lists...) {
		all = shell.SetMember(all, code, true)
	}
	return all
}

// SelectField is a drop-down list.
type SelectField struct {
	Name, Label, Value string
	Choices            []display.KeyValue // value and label
}

// Selected is a list whose value is the submitted one, if it is among the choices.
func Selected(v *shell.Visit, name, label string, choices []display.KeyValue) SelectField {
	f := SelectField{Name: name, Label: label, Value: v.PostFormValue(name), Choices: choices}
	if !slices.ContainsFunc(choices, func(c display.KeyValue) bool { return c.Key == f.Value }) {
		f.Value = ""
	}
	return f
}
