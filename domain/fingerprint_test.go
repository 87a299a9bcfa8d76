package domain

import (
	"bytes"
	"reflect"
	"strings"
	"testing"
)

// unfingerprinted are the fields that may differ between tries of one command.
var unfingerprinted = []string{
	"ConfirmSMS.Code", ".Commitment", // never stored; differs from vault to vault
	"Phone.Also", "Customer.Also", // the vault may learn of them between tries
	"RequestPayout.PayoutTerms.Order.",       // from another source
	"RequestPayout.PayoutTerms.Account.",     // looked up for the caller
	"OpenDispute.Refused.",                   // likewise
	"ImportStatement.Expected",               // likewise
	"ImportStatement.Lines.BankDate",         // earlier releases did not send it for the same file
	"ImportStatement.Account",                // likewise
	"ConfirmSMS.Orders", "CompareSMS.Orders", // likewise
	"RequestPayout.Together",                                                  // how its code is asked for
	"RecordPaid.Provider", "RecordFailed.Provider", "RecordReturned.Provider", // the provider may say something else by the next try
	"RequestPayout.PayoutTerms.Claim", "ClaimPayout.Order.", "ClaimPayout.Account.Commitment", "RecordFailed.Correctable", // looked up or derived
	"RecordFailed.Cause", "RecordFailed.Attempt", "RecordReturned.Cause",
	"RecordPaid.Transfer", "RecordFailed.Transfer", "RecordReturned.Transfer", // looked up where there is evidence, as here
	"SealStatement.Head", "SealStatement.Position", // another one by the next try
	"ErasePersonalData.Others", "ErasePersonalData.Payouts", // looked up
	".Session", ".Administrator", "ApprovePayout.Order.", "SubmitPayout.Order.", "SubmitPayout.Late", // what the edge and the ledger look up
	"RejectPayout.Order.", "CancelPayout.Order.",
	"RetryTransfer.Order.", "RetryTransfer.AfterRefusals", "ReverseReturn.Provider", // looked up as well
	".OrderMissing",                                                                                              // likewise
	"RequestPayout.PayoutTerms.InDoubt", "RequestPayout.PayoutTerms.Upheld", "RecordPaidElsewhere.OrderCustomer", // the ledger sets it
	"RequestPayout.PayoutTerms.Uncounted", "RequestPayout.PayoutTerms.Unproven", "RequestPayout.Beside", // likewise
	"RequestPayout.PayoutTerms.UpheldBy",                       // as Upheld
	"ImportStatement.Lines.Confirmed",                          // as BankDate
	"RequestPayout.PayoutTerms.Mode", "SubmitPayout.FirstLive", // the node knows whether the merchant is live
	"SubmitPayout.Unasked",      // the dispatcher repeats the command under its key once it has asked
	"RequestPayout.Recorded",    // only a replay sets it
	"DecideReconciliation.Rows", // the API adds them
	"RegisterMerchant.OrUpdate", // a key of an earlier release must still match
	"DebitWallet.Payout",        // must be empty
}

// fillWithoutAlias fills a command, but for AskedOrderNo, which would stand for OrderNo.
func fillWithoutAlias(v reflect.Value) {
	fill(v, "")
	if asked := v.FieldByName("AskedOrderNo"); asked.IsValid() {
		asked.SetString("")
	}
}

// TestFingerprint changes each field of each command, at any depth: the bytes
// change, but for the fields that are left out on purpose.
func TestFingerprint(t *testing.T) {
	seen := map[string]string{}
	for _, c := range allCommands {
		v := reflect.New(reflect.TypeOf(c)).Elem()
		fillWithoutAlias(v)
		name := CommandName(c)
		base := fingerprint(t, v)
		if other, twice := seen[string(base)]; twice {
			t.Errorf("%s has the fingerprint of %s", name, other)
		}
		seen[string(base)] = name
		forEachField(v, name, func(path string, change func() (undo func())) {
			undo := change()
			changed := !bytes.Equal(base, fingerprint(t, v))
			undo()
			if want := !leftOut(path); changed != want {
				t.Errorf("a change of %s changes the fingerprint: %t, want %t", path, changed, want)
			}
		})
		if again := fingerprint(t, v); !bytes.Equal(base, again) {
			t.Errorf("%s has two fingerprints", name)
		}
	}
}

func leftOut(path string) bool {
	for _, f := range unfingerprinted {
		if strings.HasSuffix(path, f) || strings.HasPrefix(path, f) {
			return true
		}
	}
	return false
}

func fingerprint(t *testing.T, command reflect.Value) []byte {
	t.Helper()
	b, err := AppendFingerprint([]byte("prefix"), command.Interface().(Command))
	if err != nil {
		t.Fatal(err)
	}
	b, ok := bytes.CutPrefix(b, []byte("prefix"))
	if !ok {
		t.Fatal("it does not append")
	}
	return b
}

// forEachField calls f for each leaf of a filled value, with a change of it.
func forEachField(v reflect.Value, path string, f func(path string, change func() (undo func()))) {
	switch v.Interface().(type) {
	case Money, Percent:
	default:
		switch v.Kind() {
		case reflect.Struct:
			if v.Type().PkgPath() == "time" {
				break
			}
			for i := range v.NumField() {
				forEachField(v.Field(i), path+"."+v.Type().Field(i).Name, f)
			}
			return
		case reflect.Pointer:
			forEachField(v.Elem(), path, f)
			return
		case reflect.Slice:
			forEachField(v.Index(0), path, f)
			return
		}
	}
	f(path, func() func() {
		old := reflect.New(v.Type()).Elem()
		old.Set(v)
		switch v.Kind() {
		case reflect.String:
			v.SetString(v.String() + "x")
		default:
			v.SetZero()
		}
		return func() { v.Set(old) }
	})
}

// lookedUp are the fields that AppendSaid leaves out for what the caller wrote.
var lookedUp = []string{
	"RequestPayout.PayoutTerms.Customer.Pseudonym", "RequestPayout.PayoutTerms.Payee", "RegisterMerchant.Owner.Phone.Pseudonym", "AddAgent.Agent.Phone.Pseudonym",
	"ChangeOwner.Owner.Phone.Pseudonym", "ChangePhone.Phone.Pseudonym", "ReplyToDispute.Dispute", "ResolveDispute.Dispute", "UpdateMerchantProfile.", "SetQuota.PerPayout", "SetQuota.Daily", "SetQuota.Monthly",
	"BookLostPayout.Customer.Pseudonym", "SetCustomerMark.Customer.Pseudonym", "ErasePersonalData.Pseudonym",
}

// TestSaid: what was looked up makes no difference beside the caller's words, and all
// else does as ever.
func TestSaid(t *testing.T) {
	for _, c := range allCommands {
		v := reflect.New(reflect.TypeOf(c)).Elem()
		fillWithoutAlias(v)
		said := func(text string) string {
			b, err := AppendSaid(nil, v.Interface().(Command), text)
			if err != nil {
				t.Fatal(err)
			}
			return string(b)
		}
		base, name := said("bea"), CommandName(c)
		if base == said("carl") || base == said("") || said("") == string(fingerprint(t, v)) {
			t.Errorf("%s: the caller's words make no difference", name)
		}
		forEachField(v, name, func(path string, change func() (undo func())) {
			out := leftOut(path)
			for _, f := range lookedUp {
				out = out || strings.HasPrefix(path, f)
			}
			undo := change()
			if changed := said("bea") != base; changed == out {
				t.Errorf("a change of %s changes what the caller asks for: %t", path, changed)
			}
			undo()
		})
	}
}

// An answer tells whom a command named when it was given.
func TestAsAnswered(t *testing.T) {
	then, now := Subject{Pseudonym: "then"}, Subject{Pseudonym: "now"}
	for _, c := range []struct {
		asked, want Command
		answer      Event
	}{
		{RequestPayout{PayoutTerms: PayoutTerms{OrderNo: "o"}}, RequestPayout{PayoutTerms: PayoutTerms{OrderNo: "o", Customer: &then}}, PayoutRequested{PayoutTerms: PayoutTerms{Customer: &then}}},
		{RequestPayout{PayoutTerms: PayoutTerms{Customer: &now}}, RequestPayout{PayoutTerms: PayoutTerms{}}, PayoutRefused{}},
		{RegisterMerchant{Owner: Operator{"o", now}}, RegisterMerchant{Owner: Operator{"o", then}}, MerchantRegistered{Owner: Operator{"o", then}}},
		{AddAgent{Operator{"a", now}}, AddAgent{Operator{"a", then}}, AgentAdded{Operator{"a", then}}},
		{ChangePhone{"a", now}, ChangePhone{"a", then}, PhoneChanged{"a", then}},
	} {
		got, ok := AsAnswered(c.asked, []Event{PolicyAdopted{}, c.answer})
		if !ok || !reflect.DeepEqual(got, c.want) {
			t.Errorf("%#v, answered by %#v, was %#v, %t", c.asked, c.answer, got, ok)
		}
	}
	if _, ok := AsAnswered(AddAgent{}, []Event{CommandRefused{}}); ok {
		t.Error("a refusal that names nobody tells whom the command named")
	}
}

// An answer tells how texts were written that come without their blanks today, and takes no
// other text for the same.
func TestAsWritten(t *testing.T) {
	answer := []Event{PolicyAdopted{}, PayoutRequested{PayoutTerms: PayoutTerms{OrderNo: "o1 ", BuyerNote: "\u3000hi", Reason: "shipping", Customer: &Subject{Pseudonym: "c1"}}}}
	now := RequestPayout{PayoutTerms: PayoutTerms{OrderNo: "o1", BuyerNote: "hello", Reason: "shipping"}}
	want := now
	want.OrderNo = "o1 "
	if got := AsWritten(now, answer); !reflect.DeepEqual(got, want) {
		t.Errorf("it was %#v, want %#v", got, want)
	}
	credit := CreditWallet{Money: Money{100, "CNY"}, Reference: "bank-1"}
	if got := AsWritten(credit, []Event{WalletCredited{Money: Money{200, "CNY"}, Reference: "bank-1\t"}}); got != (CreditWallet{Money: Money{100, "CNY"}, Reference: "bank-1\t"}) {
		t.Errorf("it was %#v", got)
	}
}

// Two requests whose texts run together differently have different bytes.
func TestFingerprintFieldsDoNotMerge(t *testing.T) {
	a := RequestPayout{PayoutTerms: PayoutTerms{Reason: "ab", Entry: "c"}}
	b := RequestPayout{PayoutTerms: PayoutTerms{Reason: "a", Entry: "bc"}}
	if bytes.Equal(fingerprint(t, reflect.ValueOf(a)), fingerprint(t, reflect.ValueOf(b))) {
		t.Error("the same bytes")
	}
}

// Keys are remembered for ever, so the bytes must never change.
func TestFingerprintStays(t *testing.T) {
	c := RequestPayout{PayoutTerms: PayoutTerms{
		Money: Money{1230, "CNY"}, Reason: "shipping", Entry: "cli", OrderNo: "O1",
		Customer: &Subject{Pseudonym: "c1", Commitment: "secret", Also: "c2"}, BuyerNote: "hi",
	}}
	const want = "\rRequestPayout" + "\x00\x00\x00\x00\x00\x00\x04\xce" + "\x03CNY" + "\bshipping" + "\x03cli" + "\x02O1" + "\x02c1" +
		"\x00" + "\x02hi" + "\x00" + "\x00" + "\x00"
	if got := fingerprint(t, reflect.ValueOf(c)); string(got) != want {
		t.Errorf("got %q, want %q", got, want)
	}
	const cancel = "\fCancelPayout" + `{"payout_no":"P1","why":"x"}`
	if got := fingerprint(t, reflect.ValueOf(CancelPayout{Payout: "P1", Why: "x"})); string(got) != cancel {
		t.Errorf("got %q, want %q", got, cancel)
	}
}

func TestOnlyAnUploadIsPartOfARecordsFingerprint(t *testing.T) {
	of := func(source string) string {
		b, err := AppendFingerprint(nil, RecordPaidElsewhere{OrderNo: "o1", Money: Money{500, "CNY"}, External: "e1", Source: source})
		if err != nil {
			t.Fatal(err)
		}
		return string(b)
	}
	if of(SourceManual) != of("") || of("table-1") == of("") || strings.Contains(of(""), "source") {
		t.Errorf("without a source %q, by hand %q, of an upload %q", of(""), of(SourceManual), of("table-1"))
	}
}
