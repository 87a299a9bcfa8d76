package shell

import (
	"bytes"
	"errors"
	"slices"
	"strings"

	"golang.org/x/net/html"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/htmlform"
	"github.com/amends-ledger/amends/internal/text/explain"
)

// WrongField is a validation error about one field.
func (v *Visit) WrongField(field, name string, pairs ...any) error {
	text := v.Say(name, pairs...)
	return &Mistake{Text: text, Field: &htmlform.FieldError{Names: []string{field}, Text: text}}
}

// WrongAmount is a validation error about the amount field into which typed was entered.
func (v *Visit) WrongAmount(typed, name string, pairs ...any) error {
	text := v.Say(name, pairs...)
	return &Mistake{Text: text, Field: &htmlform.FieldError{Typed: strings.TrimSpace(typed), Text: text}}
}

// fieldErrors splits an error by field. It returns nil unless all of it is about fields.
func (v *Visit) fieldErrors(err error) (all []htmlform.FieldError) {
	if m, ok := errors.AsType[*Mistake](err); ok && m.Field != nil {
		return []htmlform.FieldError{*m.Field}
	}
	p, ok := errors.AsType[*types.Problem](err)
	if !ok {
		return nil
	}
	if len(p.Failures) > 0 {
		return v.refusedField(p)
	}
	for _, m := range p.Errors {
		names := strings.Split(m.Location, ".")
		slices.Reverse(names)
		all = append(all, htmlform.FieldError{Names: names, Text: v.InvalidValue(names[0], m)})
	}
	return all
}

// RejectsField reports whether err is the API's validation error about a field of the request body.
func RejectsField(err error, name string) bool {
	p, ok := errors.AsType[*types.Problem](err)
	return ok && slices.ContainsFunc(p.Errors, func(m types.Mistake) bool { return strings.TrimPrefix(m.Location, "body.") == name })
}

// InvalidValue is the message for a field that the API has rejected.
func (v *Visit) InvalidValue(name string, m types.Mistake) string {
	if v.Lang == explain.English && !display.HasText("problem.field."+name) { // more precise, but never translated
		return v.Say("problem.wrong.because", "why", m.Message)
	}
	if text := v.invalidField(m.Location); text != "" {
		return text
	}
	return v.Say("problem.wrong.value")
}

// restoreForm returns a rendered page with the submitted values and their errors in its form.
// Working on the page, not in each template, means that no field can be forgotten.
func (s *ScreenView) restoreForm(page []byte) ([]byte, error) {
	doc, err := html.Parse(bytes.NewReader(page))
	if err != nil {
		return nil, err
	}
	if s.submitted != nil {
		s.submitted.Refill(doc)
	}
	if s.invalid != nil {
		s.invalid.Place(doc)
	}
	var out bytes.Buffer
	err = html.Render(&out, doc)
	return out.Bytes(), err
}
