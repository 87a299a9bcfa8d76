package privacy

import (
	"errors"
	"fmt"
	"testing"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/dev/test/ledgertest"
	"github.com/amends-ledger/amends/internal/dispute/attachment"
	"github.com/amends-ledger/amends/internal/workflow"
)

func TestValueIsOverwrittenWithItsLastHolder(t *testing.T) {
	w := newWorld(t)
	bea, kim := w.customer("bea"), w.customer("kim")
	first, second := w.payee(bea, "bank:1111"), w.payee(bea, "bank:2222")
	w.order("m1", "own", bea, first, day(0))
	w.order("m1", "anonymous", "", "", day(0))
	w.order("m1", "kims", kim, "", day(0))
	w.order("", "shared", bea, "", day(0))
	w.closedPayout("m1", bea, domain.PayoutTerms{OrderNo: "kims"})
	here := w.closedPayout("m1", bea, domain.PayoutTerms{OrderNo: "anonymous"})
	there := w.closedPayout("m2", bea, paidTo(second, domain.PayeeAdded))
	hash := w.attach("m1", here, domain.AttachmentUpload, "photo", false)
	w.attach("m2", there, domain.AttachmentUpload, "photo", false)

	w.expect("erased", w.eraseCustomer("m1", "bea"), types.PersonRecords{Pseudonyms: []string{bea}, Orders: 2, SharedOrders: 1, Payouts: 2, Attachments: 1})
	w.expect("at m1", w.values("m1", bea, second, kim), []string{"", "", "kim"})
	w.expect("at m2", w.values("m2", bea, first, second), []string{"bea", "", "bank:2222"})
	for no, want := range map[string]string{"own": "", "anonymous": "", "kims": "mug", "shared": "mug"} {
		w.expect("stored item of "+no, w.stored("m1", no).Item, want)
	}
	for merchant, want := range map[string]string{"m1": "", "m2": "mug"} {
		item, _, err := w.Item(w.ctx, merchant, w.stored(merchant, "shared"))
		w.check(err)
		w.expect("shared item at "+merchant, item, want)
	}
	_, err := w.o.Attachments.Get(w.ctx, "m1", here, hash)
	w.expect("file erased", errors.Is(err, attachment.ErrErased), true)
	_, err = w.o.Attachments.Get(w.ctx, "m2", there, hash)
	w.check(err)
	found := w.find("m1", "", "bea")
	w.expect("found, and erased at", []any{found.Found, found.ErasedAt}, []any{false, new(day(40))})
	_, _, err = w.Erase(w.ctx, auditorOf("m1"), about("", "bea"))
	w.expect("reported as erased", isNotFound(err) && !errors.Is(err, errNoPerson), true)
	_, _, err = w.Erase(w.ctx, auditorOf("m2"), about("", "kim"))
	w.expect("another merchant's customer is unknown", errors.Is(err, errNoPerson), true)

	_, err = w.ErasePseudonym(w.ctx, auditorOf("m2"), bea, "requested")
	w.check(err)
	w.expect("in the vault", w.values("", bea, first, second), []string{"", "", ""})
	w.expect("shared item", w.stored("m2", "shared").Item, "")
	w.expect("exports dropped", w.dropped, []string{"m1", "m2"})
	_, err = w.ErasePseudonym(w.ctx, auditorOf("m2"), bea, "requested")
	w.expect("second erasure finds nothing", isNotFound(err), true)
}

func TestHoldAtOneMerchantStopsTheErasureAtAll(t *testing.T) {
	w := newWorld(t)
	bea := w.customer("bea")
	w.order("m1", "O1", bea, "", day(0))
	w.order("m2", "O1", bea, "", day(0))
	no := w.openPayout("m2", bea, domain.PayoutTerms{})
	w.expect("payout", w.find("", "", "bea").Holds, []types.ErasureHold{{Merchant: "m2", Kind: "payout", ID: no}})
	w.give("m2", ledgertest.Owner, domain.CancelPayout{Payout: no})
	w.give("m2", ledgertest.Owner, domain.OpenDispute{Payout: no})
	w.expect("case", w.find("", "", "bea").Holds, []types.ErasureHold{{Merchant: "m2", Kind: "case", ID: no + "-D1"}})
	w.expect("phone", w.find("m1", "phone", "138 0013 8000").Holds, []types.ErasureHold{{Merchant: "m1", Kind: "phone", ID: "owner"}})

	_, _, err := w.Erase(w.ctx, auditorOf(""), about("", "bea"))
	refused, ok := errors.AsType[*workflow.Refused](err)
	if !ok {
		t.Fatalf("got %v, want a refusal", err)
	}
	w.expect("rule", refused.Receipt.Refusal().Outcome(), domain.RuleErasureHeld)
	w.expect("at m1", w.values("m1", bea), []string{"bea"})
}

func TestUnpaidCustomerIsErasedOnlyOnAnExplicitWord(t *testing.T) {
	w := newWorld(t)
	bea := w.customer("bea")
	no := w.openPayout("m2", bea, domain.PayoutTerms{})
	w.give("m2", ledgertest.Owner, domain.CloseService{}) // which cancels it, and leaves her unpaid
	w.expect("unpaid", w.find("m2", "", "bea").Unpaid, []string{no})
	_, pseudonymErr := w.ErasePseudonym(w.ctx, auditorOf("m2"), bea, "asked")
	_, _, everywhereErr := w.Erase(w.ctx, auditorOf(""), about("", "bea"))
	for _, err := range []error{pseudonymErr, everywhereErr} {
		unpaid, _ := errors.AsType[StillUnpaid](err)
		w.expect("refusal", unpaid, StillUnpaid{no})
	}
	w.expect("before", w.values("m2", bea), []string{"bea"})

	sure := auditorOf("m2")
	sure.Key, sure.EvenIfUnpaid = "erase", true
	for range 2 { // a retry needs no second word
		_, _, err := w.Erase(w.ctx, sure, about("", "bea"))
		w.check(err)
		sure.EvenIfUnpaid = false
	}
	w.expect("after", w.find("m2", "", "bea").Found, false)
}

func TestCustomerWhoIsOwedARestIsNotErasedUnasked(t *testing.T) {
	w := newWorld(t)
	no := w.closedPayout("m1", w.customer("bea"), domain.PayoutTerms{})
	w.give("m1", ledgertest.Owner, domain.OpenDispute{Payout: no, Kind: domain.DisputeUnderpaid})
	w.give("m1", ledgertest.Platform, domain.ResolveDispute{Payout: no, Dispute: no + "-D1", Outcome: domain.DisputeUpheld})
	_, _, err := w.Erase(w.ctx, auditorOf("m1"), about("", "bea"))
	unpaid, _ := errors.AsType[StillUnpaid](err)
	w.expect("refusal", unpaid, StillUnpaid{no})

	w.give("m1", ledgertest.Owner, domain.CloseUnpaid{Payouts: &[]string{no + "-D1"}, Why: "sent a voucher"})
	_, _, err = w.Erase(w.ctx, auditorOf("m1"), about("", "bea"))
	w.check(err)
}

func TestWhereAnErasureForAllIsRecorded(t *testing.T) {
	w := newWorld(t)
	for account, c := range map[string]struct{ orders, recorded []string }{
		"own":          {[]string{"m2"}, []string{"m2"}},
		"shared":       {[]string{""}, []string{"m1", "m2"}},
		"unregistered": {[]string{"m3"}, []string{"m1"}},
		"unused":       {nil, []string{"m1"}},
	} {
		customer := w.customer(account)
		for _, merchant := range c.orders {
			w.order(merchant, account, customer, "", day(0))
		}
		w.dropped = nil
		w.eraseCustomer("", account)
		w.expect(account, w.dropped, c.recorded)
		w.expect(account+" in the vault", w.values("", customer), []string{""})
	}

	bea := w.customer("bea")
	w.order("", "O1", bea, "", day(0))
	w.order("m3", "O2", bea, "", day(0))
	w.eraseCustomer("m1", "bea")
	w.eraseCustomer("m2", "bea")
	w.expect("held by an unregistered merchant", w.values("", bea), []string{"bea"})
	w.eraseCustomer("", "bea")
	w.expect("held by nobody", w.values("", bea), []string{""})
}

func TestOnlyANewOrderBringsACustomerBack(t *testing.T) {
	w := newWorld(t)
	bea := w.customer("bea")
	w.order("m1", "stored", bea, "", day(0))
	w.order("m1", "kims", w.customer("kim"), "", day(0))
	w.closedPayout("m1", bea, domain.PayoutTerms{OrderNo: "requested"})
	caller := auditorOf("")
	caller.Key = "once"
	_, _, err := w.Erase(w.ctx, caller, about("", "bea"))
	w.check(err)

	_, err = w.SubjectIn(w.ctx, "m1", nil, w.issue("m1", "bea"))
	w.expect("erased without an order", errors.Is(err, ErrErased), true)
	tally := ErasedOrders{map[string]bool{}, map[string]bool{}}
	pseudonymIn := func(no string, placed time.Time, account string) string {
		pseudonym, err := w.StoredPseudonym(w.ctx, "m1", &domain.OrderFacts{ID: no, PlacedAt: placed}, w.issue("m1", account), &tally)
		w.check(err)
		return pseudonym
	}
	for no, placed := range map[string]time.Time{"old": day(40).Add(-61 * time.Second), "stored": day(41), "requested": {}} {
		w.expect(no, pseudonymIn(no, placed, "bea"), bea)
	}
	w.expect("never erased", pseudonymIn("kims", day(0), "kim"), w.customer("kim"))
	back := pseudonymIn("new", day(40).Add(-time.Minute), "bea")
	w.expect("tally", tally, ErasedOrders{map[string]bool{"old": true, "stored": true, "requested": true}, map[string]bool{"new": true}})
	for no, want := range map[string]string{"stored": bea, "kims": "", "unknown": ""} {
		order := domain.OrderFacts{ID: no}
		w.check(w.KeepErased(w.ctx, "m1", &order, &tally))
		w.expect("customer kept in "+no, order.Customer, want)
	}

	w.order("m1", "new", back, "", day(40))
	w.order("m2", "new", back, "", day(40))
	_, receipt, err := w.Erase(w.ctx, caller, about("", "bea"))
	w.check(err)
	w.expect("retry is repeated", receipt.Repeated, true)
	w.expect("after the retry", w.values("m2", bea, back), []string{"", "bea"})
	w.expect("found again", w.find("", "", "bea").Pseudonyms, []string{back})
}

// Each case has an erasure that only the log knows of.
func TestRepeatErasures(t *testing.T) {
	w := newWorld(t)
	for _, c := range []struct {
		name, last string
		hidden     bool // the vault already has the merchant's tombstone
	}{
		{"older vault", `{"merchant":"m1","pseudonym":%q,"done":true,"items":true}`, false},
		{"interrupted", `{"merchant":"m1","pseudonym":%q,"done":false,"items":true}`, true},
		{"corrupt record", `{%q`, false},
	} {
		customer := w.customer(c.name)
		w.give("m1", auditor, domain.ErasePersonalData{Pseudonym: customer, Why: "requested"})
		w.check(w.RepeatErasures(w.ctx))
		w.expect("an ordinary start reads no log", w.values("", customer), []string{c.name})
		if c.hidden {
			w.check(w.o.Vault.At("m1").Erase(w.ctx, day(40), customer))
		}
		w.check(w.o.LastErasure.Save(fmt.Appendf(nil, c.last, customer)))
		w.check(w.RepeatErasures(w.ctx))
		w.expect(c.name, w.values("", customer), []string{""})

		w.order("m1", customer, customer, "", day(0))
		w.check(w.RepeatErasures(w.ctx))
		w.expect("item in older orders", w.stored("m1", customer).Item, "")
	}

	w.give("", ledgertest.Platform, domain.StartRecovery{Since: day(0)})
	_, err := w.Ledger.UnassignedBreaks(w.ctx) // reads the recovery stream, as a start does
	w.check(err)
	for _, account := range []string{"with a record", "without one"} {
		customer := w.customer(account)
		w.give("m1", auditor, domain.ErasePersonalData{Pseudonym: customer, Why: "requested"})
		w.check(w.RepeatErasures(w.ctx))
		w.expect("in recovery mode, "+account, w.values("", customer), []string{""})
		w.o.LastErasure = nil
	}
}
