package importer

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/account/person"
)

// OrderResult is what an import came to.
type OrderResult struct {
	Rows     int      `json:"rows"`
	Replaced int      `json:"replaced"`
	Older    int      `json:"older"`          // passed over: newer facts are known
	Unknown  []string `json:"unknown_states"` // words of the file in which nothing is paid until the policy maps them

	UnknownRefunds []string `json:"unknown_refund_states,omitempty"` // the same for refund statuses, as the policy must name them
	RefundsOpen    int      `json:"refunds_open,omitempty"`          // orders with a refund in progress

	Masked        int `json:"masked_customers"`     // orders whose customer's name is masked
	Assumed       int `json:"refunds_assumed_full"` // orders with a refund whose amount the file does not give
	OverRefunded  int `json:"over_refunded"`        // orders with refunds above their total
	RefundMissing int `json:"refund_missing"`       // orders that are blocked, because their total shows a refund that the file does not give
	Protected     int `json:"protected"`            // orders that kept a stored refund, total or state
	Erased        int `json:"erased_customers"`     // orders from before their customer's erasure, stored without the accounts
	Returned      int `json:"returned_customers"`   // orders placed after their customer's erasure

	Raised      int  `json:"raised_totals,omitempty"` // paid orders whose total has risen
	RefundList  bool `json:"refund_list,omitempty"`   // the file seems to list refunds, and not orders
	firstRaised string
	withRefund  int // orders with a refund or a request for one

	HasPayees bool                 `json:"-"`
	First     []types.OrderPreview `json:"-"` // of a preview

	// Orders for which the file lacks a fact that a rule needs.
	NoCustomer int `json:"without_customer"`
	NoDate     int `json:"without_date"`
	NoState    int `json:"without_state"`
	NoRefunds  int `json:"without_refunds"`

	Hidden      int `json:"hidden,omitempty"` // orders behind a merchant's own with the same number
	firstHidden string

	UnreadNumbers           int `json:"unread_numbers,omitempty"` // orders with a tracking or other number that was left out
	firstUnread, unreadText string

	Unregistered string `json:"unregistered_merchant,omitempty"` // the merchant, if it is not registered

	Unreadable int        `json:"unreadable_orders"` // blocked
	Skipped    int        `json:"skipped_rows"`      // rows that cannot be assigned to an order
	Damaged    int        `json:"damaged_cells"`     // cells that decide nothing, stored as they are
	Cells      []CellNote `json:"cells,omitempty"`   // the first of each kind

	firstAssumed, firstOver, firstMissing, firstProtected string // order numbers, as examples

	otherCurrency      int // orders that cannot be paid for that reason
	firstOtherCurrency string
}

func (r *OrderResult) add(u types.OrdersStored) {
	r.Rows += u.Added + u.Replaced + u.Older
	r.Replaced += u.Replaced
	r.Older += u.Older
	r.Erased += u.Erased
	r.Returned += u.Returned
	r.OverRefunded, r.firstOver = r.OverRefunded+u.OverRefunded, cmp.Or(r.firstOver, u.FirstOverRefunded)
	r.RefundMissing, r.firstMissing = r.RefundMissing+u.RefundMissing, cmp.Or(r.firstMissing, u.FirstRefundMissing)
	r.Hidden, r.firstHidden = r.Hidden+u.Hidden, cmp.Or(r.firstHidden, u.FirstHidden)
	r.Protected, r.firstProtected = r.Protected+u.Protected, cmp.Or(r.firstProtected, u.FirstProtected)
	r.otherCurrency, r.firstOtherCurrency = r.otherCurrency+u.OtherCurrency, cmp.Or(r.firstOtherCurrency, u.FirstOtherCurrency)
	r.Raised, r.firstRaised = r.Raised+u.Raised, cmp.Or(r.firstRaised, u.FirstRaised)
	if r.First == nil {
		r.First = domain.Each(u.Preview)
	}
}

// note counts what the user should know about an order.
func (r *OrderResult) note(o fileOrder, policies []domain.Policy) {
	if strings.Contains(o.State, refundStatusPrefix) {
		r.UnknownRefunds = withUnknown(r.UnknownRefunds, o.State, policies)
	} else {
		r.Unknown = withUnknown(r.Unknown, o.State, policies)
	}
	if o.State == domain.OrderRefundOpen {
		r.RefundsOpen++
	}
	if s := o.refund; o.Refunded.Minor > 0 || s.open || s.paid || s.closed {
		r.withRefund++
	}
	r.HasPayees = r.HasPayees || o.payee != ""
	if o.account != "" && !person.Identifies(o.account) {
		r.Masked++
	}
	if text := cmp.Or(o.numbers.unreadOther, o.numbers.unreadTracking); text != "" {
		r.UnreadNumbers++
		r.firstUnread, r.unreadText = cmp.Or(r.firstUnread, o.ID), cmp.Or(r.unreadText, text)
	}
	if o.assumed {
		r.Assumed, r.firstAssumed = r.Assumed+1, cmp.Or(r.firstAssumed, o.ID)
	}
}

// noteMissing counts the facts that an order lacks. In a file that shows refunds, an empty cell means none.
func (r *OrderResult) noteMissing(o fileOrder, showsRefunds bool) {
	if o.account == "" {
		r.NoCustomer++
	}
	if o.PlacedAt.IsZero() && o.CompletedAt.IsZero() {
		r.NoDate++
	}
	if o.State == "" {
		r.NoState++
	}
	if !showsRefunds {
		r.NoRefunds++
	}
}

// maxUnknown is how many words an import names: a column with more holds something else.
const maxUnknown = 20

// withUnknown adds the state of an order to a list if one of the policies can't tell what it means.
func withUnknown(list []string, said string, policies []domain.Policy) []string {
	if said == "" || len(list) == maxUnknown || slices.Contains(list, said) {
		return list
	}
	for i := range policies {
		if _, known := policies[i].ReadOrderState(said); !known && len(policies[i].OrderStatesDenied) > 0 {
			return append(list, said)
		}
	}
	return list
}

func quoted(words []string) string {
	all := make([]string, len(words))
	for i, word := range words {
		all[i] = strconv.Quote(word)
	}
	return strings.Join(all, ", ")
}

// Warnings describes what the user should check after an import.
func (r *OrderResult) Warnings(in *Table) (all []string) {
	all = r.cellWarnings(in)
	if r.RefundList {
		all = append(all, in.Say("orders.refund_list"))
	}
	if r.Unregistered != "" {
		all = append(all, in.Say("orders.unregistered", "merchant", r.Unregistered))
	}
	if len(r.Unknown) > 0 {
		all = append(all, in.Say("orders.unknown", "states", quoted(r.Unknown)))
	}
	if len(r.UnknownRefunds) > 0 {
		all = append(all, in.Say("orders.refund_words", "states", quoted(r.UnknownRefunds)))
	}
	count := func(key string, n int) {
		if n > 0 {
			all = append(all, in.Say(key, "n", n))
		}
	}
	count("orders.refund_open", r.RefundsOpen)
	count("orders.masked", r.Masked)
	count("orders.no_customer", r.NoCustomer)
	count("orders.no_date", r.NoDate)
	count("orders.no_state", r.NoState)
	count("orders.no_refunds", r.NoRefunds)
	count("orders.erased", r.Erased)
	count("orders.returned", r.Returned)
	if r.UnreadNumbers > 0 {
		all = append(all, in.Say("orders.unread_numbers", "n", r.UnreadNumbers, "order", r.firstUnread, "text", fmt.Sprintf("%.40q", r.unreadText)))
	}
	example := func(key string, n int, order string) {
		if n > 0 {
			all = append(all, in.Say(key, "n", n, "order", order))
		}
	}
	example("orders.assumed", r.Assumed, r.firstAssumed)
	example("orders.over_refunded", r.OverRefunded, r.firstOver)
	example("orders.raised", r.Raised, r.firstRaised)
	example("orders.hidden", r.Hidden, r.firstHidden)
	if r.RefundMissing > 0 {
		all = append(all, in.Say("orders.refund_missing", "n", r.RefundMissing, "order", r.firstMissing, "heading", "退款金额"))
	}
	example("orders.other_currency", r.otherCurrency, r.firstOtherCurrency)
	example("orders.protected", r.Protected, r.firstProtected)
	return all
}
