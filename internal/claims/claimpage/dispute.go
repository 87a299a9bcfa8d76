package claimpage

import (
	"cmp"
	"errors"
	"net/http"
	"strings"

	"golang.org/x/text/width"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/claims"
)

// statement is what the customer has typed into the complaint or reply form.
type statement struct {
	Kind, Claimed, Text string
	Problem             string // suffix of the key of its message
}

// complain handles the complaint form, and the reply form if isReply.
func (v *visit) complain(view claims.View, isReply bool) error {
	values := v.r.PostForm
	s := statement{
		Kind: cmp.Or(values.Get("kind"), domain.DisputeNotReceived), Claimed: strings.TrimSpace(values.Get("claimed")),
		Text: strings.TrimSpace(strings.ReplaceAll(values.Get("text"), "\r\n", "\n")), // a browser counts a line break as one character
	}
	var err error
	if isReply {
		_, err = v.o.Claims.Reply(v.r.Context(), v.token, s.Text)
	} else if c, ok := s.complaint(view.Money.Currency); ok {
		_, err = v.o.Claims.Dispute(v.r.Context(), v.token, c)
	} else {
		err = &domain.Invalid{Field: "claimed"}
	}
	invalid, isInvalid := errors.AsType[*domain.Invalid](err)
	switch {
	case isInvalid:
		s.Problem = cmp.Or(map[string]string{"claimed": "claimed", "dispute": "limit"}[invalid.Field], "text")
		return v.showView(http.StatusUnprocessableEntity, view, form{Statement: s})
	case errors.Is(err, claims.ErrTaken) && isReply:
		return v.redirect(v.path() + "?problem=closed")
	case err != nil && !errors.Is(err, claims.ErrTaken):
		return err
	}
	return v.redirect(v.path())
}

// complaint parses the form. It is not ok if the amount is no number.
func (s *statement) complaint(currency domain.Currency) (c claims.Complaint, ok bool) {
	c = claims.Complaint{Kind: s.Kind, Text: s.Text}
	if s.Claimed == "" {
		return c, true
	}
	claimed, err := domain.ParseMoney(strings.Trim(width.Narrow.String(s.Claimed), "¥元 "), currency)
	c.Claimed = &claimed
	return c, err == nil
}

// DisputeKinds are the choices of the complaint form.
func (p *page) DisputeKinds() []string { return domain.DisputeKinds }
