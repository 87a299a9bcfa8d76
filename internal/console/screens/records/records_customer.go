package records

import (
	"net/url"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/account/person"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
)

// marksRead is the API's largest page of marks.
const marksRead = 1000

// customerCard heads a list of one customer's payouts.
type customerCard struct {
	Label, Account string
	All            string // address of the list without its other filters, if it has any
	Mark           string // address of the form, if the person may mark them
	Marked         bool
}

// isLabel reports whether somebody typed a label, in any case and with or without its hyphen.
func isLabel(typed, label string) bool {
	return label != "" && strings.EqualFold(strings.ReplaceAll(typed, "-", ""), strings.ReplaceAll(label, "-", ""))
}

func customerAddress(label string) string {
	return shell.Root + "/records?" + url.Values{"label": {label}}.Encode()
}

// newCustomerCard is nil unless the filter chose the payouts by their customer.
func newCustomerCard(v *shell.Visit, f *parts.RecordFilter, payouts []types.Payout) (*customerCard, error) {
	if len(payouts) == 0 {
		return nil, nil
	}
	newest := payouts[0]
	chosen := f.Label+f.Customer+f.CustomerOf != "" || isLabel(f.Search, newest.CustomerLabel)
	if !chosen || slices.ContainsFunc(payouts, func(p types.Payout) bool { return p.CustomerLabel != newest.CustomerLabel }) {
		return nil, nil
	}
	card := &customerCard{Label: newest.CustomerLabel, Account: newest.Customer}
	if v.CoversCurrency() { // marks belong to one merchant
		return card, nil
	}
	if len(f.Fields()) > 1 {
		card.All = customerAddress(card.Label)
	}
	if !v.Open(&shell.MarksPage) {
		return card, nil
	}
	if !display.IsErased(card.Account) {
		card.Mark = shell.Root + shell.MarksPage.Path + "?number=" + url.QueryEscape(newest.PayoutNo)
	}
	page := client.Page{Limit: marksRead}
	for {
		found, err := v.Merchant.CustomerMarks(v.Context(), page)
		card.Marked = slices.ContainsFunc(found.Marks, func(m types.CustomerMark) bool { return person.Label(m.Pseudonym) == card.Label })
		if err != nil || card.Marked || found.Next == "" {
			return card, err
		}
		page.Cursor = found.Next
	}
}
