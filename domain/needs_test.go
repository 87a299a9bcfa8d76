package domain

import (
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"
)

// TestNeeds: whatever command names a payout or an order needs it.
func TestNeeds(t *testing.T) {
	for _, c := range allCommands {
		v := reflect.New(reflect.TypeOf(c)).Elem()
		fill(v, "")
		filled := v.Interface().(Command)
		if _, ok := filled.(SetCustomerMark); ok { // marks are always in memory
			continue
		}
		var want []ColdKey
		if no := v.FieldByName("OrderNo"); no.IsValid() {
			want = append(want, ColdKey{ColdOrder, no.String()})
		}
		if CommandName(c) == "RequestPayout" || CommandName(c) == "BookLostPayout" {
			want = append(want, ColdKey{ColdOrder, "a parts"})
		}
		if customer := v.FieldByName("Customer"); customer.IsValid() {
			person := customer.Interface().(*Subject)
			person.Also = "c2 c3"
			want = append(want, ColdKey{ColdCustomer, person.Pseudonym}, ColdKey{ColdCustomer, "c2"}, ColdKey{ColdCustomer, "c3"})
		}
		if c, ok := filled.(RequestPayout); ok { // its account is not the order's
			want = append(want, ColdKey{ColdCustomer, c.Account.ID}, ColdKey{ColdPayout, c.Replaces}, ColdKey{ColdPayout, c.Earlier}, ColdKey{ColdDisputes, c.Earlier})
		}
		inPhoneStream, namesNone := strings.HasSuffix(CommandName(c), "PhoneSend"), CommandName(c) == "DebitWallet"
		if no := v.FieldByName("Payout"); no.IsValid() && !inPhoneStream && !namesNone {
			want = append(want, ColdKey{ColdPayout, no.String()})
		}
		if c, ok := filled.(ClaimPayout); ok {
			want = append(want, ColdKey{ColdCustomer, c.Account.ID})
		}
		if c, ok := filled.(ImportStatement); ok {
			want = append(want, ColdKey{ColdStatement, c.Statement}, ColdKey{ColdPayout, c.Lines[0].Reference}, ColdKey{ColdPayout, c.Expected[0]})
		}
		if id, _, _ := bookingOf(filled); id != "" {
			want = append(want, ColdKey{ColdBooking, id})
		}
		switch c := filled.(type) {
		case OpenDispute, RecordRecovery, ReplyToDispute, RemindDispute, AttachFile, ReissueClaimLink, RevokeClaimLink, ShowClaimLink, VoidPayout:
			want = append(want, ColdKey{ColdDisputes, c.spec().payout})
		case ResolveDispute:
			want = append(want, ColdKey{ColdDisputes, c.Payout}, ColdKey{ColdPayout, c.FollowUp}, ColdKey{ColdDisputes, c.FollowUp},
				ColdKey{ColdBooking, bookingID(bookedCredit, c.Dispute)})
		case ErasePersonalData:
			want = append(want, ColdKey{ColdPayout, (*c.Payouts)[0]}, ColdKey{ColdDisputes, (*c.Payouts)[0]})
		case CancelPayout:
			want = append(want, ColdKey{ColdPayout, (*c.Others)[0]})
		case ReviewPayouts:
			want = append(want, ColdKey{ColdOrder, c.Refund.OrderNo})
		case CloseUnpaid:
			want = append(want, ColdKey{ColdPayout, (*c.Payouts)[0]})
		case WithdrawStatement:
			want = append(want, ColdKey{ColdStatement, c.Statement}, ColdKey{ColdPayout, c.Payouts[0]})
		case ReverseAdjustment:
			want = append(want, ColdKey{ColdBooking, bookingID(c.Category, c.Reference)})
		case CreditWallet:
			want = append(want, ColdKey{ColdBooking, reversalID(c.Reference, c.Money)})
		case ReverseTopUp:
			for _, what := range []string{bookedCredit, bookedDebit, bookedArrears} {
				want = append(want, ColdKey{ColdBooking, bookingID(what, c.Reference)})
			}
		}
		if got := Needs(filled); !slices.Equal(got, want) {
			t.Errorf("%s needs %v, want %v", CommandName(c), got, want)
		}
		if got := Needs(c); slices.ContainsFunc(got, func(k ColdKey) bool { return k.ID == "" }) {
			t.Errorf("an empty %s needs %v", CommandName(c), got)
		}
	}
	facts := RequestPayout{PayoutTerms: PayoutTerms{Order: &OrderFacts{ID: "O7"}}} // named by its facts alone
	if got := Needs(facts); !slices.Equal(got, []ColdKey{{ColdOrder, "O7"}}) {
		t.Errorf("needs %v", got)
	}
}

// An order that was not recalled is the caller's mistake, and said so: guessing
// would lose what it used of its limits.
func TestNotRecalled(t *testing.T) {
	for _, c := range []Command{
		RecordReturned{Payout: PayoutNo(commandID("p1")), Evidence: "x"},
		ImportStatement{
			Statement: "S", Rail: "sandbox", Currency: "CNY", To: time.Unix(0, 0),
			Lines: []StatementLine{
				{Reference: PayoutNo(commandID("p1")), Money: Money{500, "CNY"}, Outcome: LinePaid},
				{Reference: "X", Money: Money{1, "CNY"}, Outcome: LineReturned},
				{Reference: PayoutNo(commandID("p1")), Money: Money{500, "CNY"}, Outcome: LineReturned},
			},
		},
		ResolveDispute{
			Payout: PayoutNo(commandID("p1")), Dispute: DisputeID(PayoutNo(commandID("p1")), 1), Outcome: DisputeUpheld,
			Recovered: &Money{1, "CNY"},
		},
	} {
		w := newWorld(t)
		w.open(Policy{}, "100.00")
		no, _ := w.request("p1", byOwner, w.terms("5.00"))
		w.pay(no)
		w.do(OpenDispute{Payout: no}, byOwner)
		w.m.Retire(100)
		w.m.Retire(100)
		if w.m.Holds(ColdKey{ColdOrder, "O1"}) {
			t.Fatal("the order is still in memory")
		}
		if w.kept[ColdKey{ColdPayout, no}].Data == nil {
			t.Fatal("the payout was not retired")
		}
		for _, k := range disputeKeys(no) {
			if err := w.m.Recall(w.kept[k]); err != nil {
				t.Fatal(err)
			}
		}
		if got, want := w.m.NeedsMore(c), []ColdKey{{ColdOrder, "O1"}}; !slices.Equal(got, want) {
			t.Errorf("needs %v more, want %v", got, want)
		}
		_, _, err := Decide(w.m, c, w.meta(byPlatform, "x"), nil)
		if want := "order O1 of payout " + no + " was not recalled"; err == nil || err.Error() != want {
			t.Errorf("%s: %v, want %s", CommandName(c), err, want)
		}
	}
}
