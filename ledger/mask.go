package ledger

import (
	"crypto/hmac"
	"crypto/sha256"
	"encoding/base32"
	"reflect"
	"slices"
	"strings"
	"sync"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/text/redact"
)

// decide is domain.Decide on the command without the personal values in its free text. The
// fingerprint is of the command as it was sent, so a key that was stored before texts were masked
// still matches its retry.
func (l *Ledger) decide(m *domain.Merchant, c domain.Command, meta domain.Meta) ([]domain.Event, domain.Meta, error) {
	return domain.Decide(m, l.masked(m, c), meta, l.policy(domain.PolicyName(m, c)))
}

// textClass says how a string field of a command is masked.
type textClass uint8

const (
	identifier textClass = iota // never
	freeText                    // see redact.Personal
	code                        // meant to be a code, but typed by people: see redact.Evident
	remark                      // the reference of a statement line, which is the bank's remark if it names no payout
)

func classOf(owner, field string) textClass {
	switch {
	case redact.FreeText(field), field == "reason" && owner == domain.CommandName(domain.ResolveDispute{}):
		return freeText
	case field == "reason", field == "code", field == "resolution":
		return code
	case field == "reference" && owner == "StatementLine":
		return remark
	}
	return identifier
}

// textField is a string field of a struct, or a struct or list of structs that has some.
type textField struct {
	index  int
	name   string // in JSON
	class  textClass
	nested []textField
}

// textFields caches fieldsOf for the types of commands.
var textFields sync.Map

// fieldsOf leaves out pointers and maps: TestEveryStringIsClassified shows that they have no free text.
func fieldsOf(t reflect.Type) (fields []textField) {
	for i := range t.NumField() {
		f := t.Field(i)
		name, _, _ := strings.Cut(f.Tag.Get("json"), ",")
		inner := f.Type
		if inner.Kind() == reflect.Slice {
			inner = inner.Elem()
		}
		switch {
		case !f.IsExported() || name == "-":
		case f.Type.Kind() == reflect.String:
			fields = append(fields, textField{index: i, name: name, class: classOf(t.Name(), name)})
		case inner.Kind() == reflect.Struct:
			if nested := fieldsOf(inner); nested != nil {
				fields = append(fields, textField{index: i, name: name, nested: nested})
			}
		}
	}
	return fields
}

// masked returns c itself unless one of its texts may have a personal value.
func (l *Ledger) masked(m *domain.Merchant, c domain.Command) domain.Command {
	v := reflect.ValueOf(c)
	cached, ok := textFields.Load(v.Type())
	if !ok {
		cached, _ = textFields.LoadOrStore(v.Type(), fieldsOf(v.Type()))
	}
	fields := cached.([]textField)
	if !suspect(v, fields) {
		return c
	}
	clone := reflect.New(v.Type()).Elem()
	clone.Set(v)
	l.mask(m, clone, fields)
	return clone.Interface().(domain.Command)
}

func suspect(v reflect.Value, fields []textField) bool {
	for i := range fields {
		f := &fields[i]
		if f.nested == nil && f.class == identifier {
			continue
		}
		switch value := v.Field(f.index); value.Kind() {
		case reflect.String:
			if redact.Suspect(value.String()) {
				return true
			}
		case reflect.Struct:
			if suspect(value, f.nested) {
				return true
			}
		default:
			for n := range value.Len() {
				if suspect(value.Index(n), f.nested) {
					return true
				}
			}
		}
	}
	return false
}

func (l *Ledger) mask(m *domain.Merchant, v reflect.Value, fields []textField) {
	keep := identifiers(m, v, fields)
	for _, f := range fields {
		switch value := v.Field(f.index); {
		case f.class == freeText:
			value.SetString(redact.Personal(value.String(), keep...))
		case f.class == code && !slices.Contains(m.Adopted.Policy.ReasonsAllowed, value.String()):
			value.SetString(redact.Evident(value.String()))
		case f.class == remark:
			value.SetString(l.maskRemark(value.String()))
		case value.Kind() == reflect.Struct:
			l.mask(m, value, f.nested)
		case value.Kind() == reflect.Slice && value.Len() > 0:
			value.Set(reflect.AppendSlice(reflect.Zero(value.Type()), value)) // the caller keeps its list
			for n := range value.Len() {
				l.mask(m, value.Index(n), f.nested)
			}
		}
	}
}

// maskRemark adds a keyed hash to what it masks. Lines with equal references count as one
// payment, so those that differ must still differ.
func (l *Ledger) maskRemark(text string) string {
	if domain.IsPayoutNo(text) {
		return text
	}
	masked := redact.Evident(text)
	if masked == text {
		return text
	}
	mac := hmac.New(sha256.New, l.o.FingerprintKey)
	mac.Write([]byte(text))
	tag := "~" + base32.StdEncoding.EncodeToString(mac.Sum(nil)[:5])
	return strings.ToValidUTF8(masked[:min(len(masked), domain.MaxReferenceBytes-len(tag))], "") + tag
}

// identifiers are the numbers that a text may quote: those beside it, and those of its payouts.
func identifiers(m *domain.Merchant, v reflect.Value, fields []textField) (all []string) {
	for _, f := range fields {
		if f.nested != nil || f.class != identifier {
			continue
		}
		id := v.Field(f.index).String()
		all = append(all, id)
		if p := m.Payouts[id]; p != nil && f.name == "payout_no" {
			all = append(all, p.Order, p.RailID)
		}
	}
	if c, ok := v.Interface().(domain.CloseUnpaid); ok {
		for _, no := range domain.Each(c.Payouts) {
			if p := m.Payouts[no]; p != nil {
				all = append(all, no, p.Order, p.RailID)
			}
		}
	}
	return all
}
