package explain

import (
	"bytes"
	"fmt"
	"reflect"
	"strings"
	"testing"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/text/texts"
)

// filled is an event of a type in which everything that can be said is said.
func filledEvent(t *testing.T, name string, version int) domain.Event {
	t.Helper()
	e, err := domain.Decode(name, version, []byte("{}"))
	if err != nil {
		t.Fatal(err)
	}
	v := reflect.New(reflect.TypeOf(e)).Elem()
	fill(v, "")
	return v.Interface().(domain.Event)
}

// fill gives every exported field a value that is told by its name.
func fill(v reflect.Value, name string) {
	switch v.Type() {
	case reflect.TypeOf(domain.Money{}):
		v.Set(reflect.ValueOf(domain.Money{Minor: 1230, Currency: "CNY"}))
		return
	case reflect.TypeOf(time.Time{}):
		v.Set(reflect.ValueOf(time.Date(2011, 3, 27, 16, 0, 0, 0, time.UTC)))
		return
	case reflect.TypeOf(domain.PayoutState("")):
		v.SetString(string(domain.AwaitingSMS))
		return
	}
	switch v.Kind() {
	case reflect.String:
		v.SetString(strings.ToLower(name))
	case reflect.Int, reflect.Int64:
		v.SetInt(3)
	case reflect.Bool:
		v.SetBool(true)
	case reflect.Pointer:
		v.Set(reflect.New(v.Type().Elem()))
		fill(v.Elem(), name)
	case reflect.Slice:
		one := reflect.New(v.Type().Elem()).Elem()
		fill(one, name)
		v.Set(reflect.Append(v, one))
	case reflect.Struct:
		for i := range v.NumField() {
			if v.Type().Field(i).IsExported() {
				fill(v.Field(i), v.Type().Field(i).Name)
			}
		}
	}
}

var amy = domain.Actor{Role: domain.RoleAgent, ID: "amy"}

// TestFactsOfTellsAll: what a sentence has a place for, FactsOf takes from the
// event. A phone it leaves to the caller.
func TestFactsOfTellsAll(t *testing.T) {
	for _, e := range source(t).Events {
		f := FactsOf(filledEvent(t, e.Name, e.Version), amy)
		if f.Type != e.Name || f.Actor != amy {
			t.Errorf("%s: facts of %s by %v", e.Name, f.Type, f.Actor)
		}
		sentence, _ := in(English).Text("step." + e.Name)
		for _, place := range texts.Places(sentence) {
			if place != "phone" && in(English).fact(f, place, nil) == "" {
				t.Errorf("%s: the sentence has a place for %s, and FactsOf does not fill it: %s", e.Name, place, sentence)
			}
		}
	}
}

// TestStepsGolden shows what people read: every event with everything that it can
// say, and with nothing.
func TestStepsGolden(t *testing.T) {
	var b bytes.Buffer
	said := map[string]bool{}
	show := func(f Facts) {
		said[f.variant()] = true
		fmt.Fprintf(&b, "%s\n", f.variant())
		for _, l := range Langs() {
			sentence := Step(l, f, shanghai(t))
			checkLine(t, l, f.Type, sentence)
			fmt.Fprintf(&b, "  %-7s  %s\n", l, sentence)
		}
		for _, l := range Langs() {
			checkLine(t, l, f.Type, Step(l, Facts{
				Type: f.Type, Actor: domain.Actor{Role: domain.RoleOwner}, Confirm: f.Confirm, Outcome: f.Outcome,
				Rail: "sandbox", Money: f.Money, Account: "amy", Name: "n", Finding: "F-7", About: "wallet", Permissions: f.Permissions,
				Quota: f.Quota, Command: "AddAgent", State: f.State, Send: 1, Attempt: 1, Tries: 5, Minutes: f.Minutes, Version: "1", Refunded: f.Refunded,
				Compensated: f.Compensated, Dispute: "D1", Reference: f.Reference, Why: f.Why, Expires: f.Expires, Break: "B1", Kind: "CURRENCY", Resolution: "our_error",
				Statement: "S1", Day: "2026-03-02", Available: f.Available,
			}, nil))
		}
	}
	for _, e := range source(t).Events {
		f := FactsOf(filledEvent(t, e.Name, e.Version), amy)
		f.Phone, f.Confirm, f.Outcome, f.Command = "138****1234", "", "", "SetQuota"
		if e.Name == "PayoutPaid" {
			f.State = ""
		}
		if e.Name == "BreakOpened" {
			f.Kind, f.Outcome = domain.BreakStateDiffers, domain.LinePaid
		}
		if len(f.Permissions) > 0 {
			f.Permissions = []string{"view", "export"}
		}
		show(f)
		switch e.Name {
		case "PayoutAuthorized":
			for _, f.Confirm = range []string{domain.ConfirmBySMS, domain.ConfirmExempt, domain.ConfirmByApproval, domain.ConfirmByCover} {
				show(f)
			}
		case "PayoutRequested":
			f.Reference = ""
			show(f)
			f.Confirm = domain.ConfirmRecovered
			show(f)
		case "PayoutRejected":
			f.Outcome, f.Why = "automatic", string(domain.RuleReplacementForbidden)
			show(f)
		case "PayoutReminded":
			for _, f.Outcome = range []string{"approval", "claim", "confirmation"} {
				show(f)
			}
		case "UnpaidClosed":
			f.Reference, f.Outcome = "", ""
			show(f)
			for _, f.Outcome = range []string{"kept", "arrived", "recorded"} {
				show(f)
			}
		case "DeliveryChanged":
			for _, f.Outcome = range []string{string(domain.DeliveryMisdirected), string(domain.DeliveryCredited), string(domain.DeliveryUnconfirmed)} {
				show(f)
			}
		case "BreakOpened":
			f.Kind = domain.BreakPaidTwice
			show(f)
		case "PayoutPaid":
			f.Evidence = ""
			show(f)
			f.State = domain.Cancelled
			show(f)
		case "PayoutFailed", "PayoutReturned":
			f.Evidence = ""
			show(f)
		case "SMSChallengeIssued":
			f.Together = 0
			show(f)
			f.First = ""
			show(f)
		case "DisputeResolved":
			f.Kind = ""
			show(f)
			for _, f.Outcome = range []string{domain.DisputeUpheld, domain.DisputeDismissed} {
				show(f)
			}
		case "DisputeSettled":
			f.Outcome = "elsewhere"
			show(f)
		case "FileAttached":
			for _, f.Kind = range []string{domain.AttachmentReceipt, domain.AttachmentStatementLine} {
				show(f)
			}
		case "ReceiptUnavailable":
			f.Kind, f.Outcome = domain.AttachmentStatementLine, domain.NoReceiptNoStatement
			show(f)
		case "PayoutVoided":
			for _, f.Outcome = range []string{"booking", "unpaid"} {
				show(f)
			}
		case "OrderUploadsSet":
			f.Outcome = "off"
			show(f)
		case "PayoutApproved":
			f.Outcome = "self"
			show(f)
		case "SMSExemptionSet":
			f.Outcome = "typed"
			show(f)
			fallthrough
		case "SMSCoverSet":
			f.Money = domain.Money{}
			show(f)
		case "PermissionsGranted":
			f.Permissions = nil
			show(f)
		}
	}
	for _, key := range named("step.") {
		if !said[key] {
			t.Errorf("%s was not shown", key)
		}
	}
	golden(t, "testdata/steps.txt", b.Bytes())
}

// TestStepEdgeCases: missing values, unknown codes and values that look like templates.
func TestStepEdgeCases(t *testing.T) {
	var b bytes.Buffer
	for _, f := range []Facts{
		{Type: "PayoutPaid", Rail: "sandbox"},
		{Type: "PayoutPaid", Rail: "sandbox", RailID: "S-1"},
		{Type: "PayoutFailed", Rail: "sandbox", Why: "[sic] {why}"},
		{Type: "PayoutCancelled", Actor: domain.Actor{Role: "ghost", ID: "1"}},
		{Type: "PayoutPaid", Rail: "bank", Evidence: "statement S-1"},
		{Type: "StatementImported", Statement: "S-1", Rail: "bank", Lines: 1, Breaks: 2},
		{Type: "BreakOpened", Break: "S-1-B1", Kind: domain.BreakMissingThere, Money: domain.Money{Minor: 5, Currency: "CNY"}, State: domain.Paid},
		{Type: "BreakClosed", Break: "S-1-B1", Resolution: domain.ResolvedMatchedLater, Why: "statement S-2", Actor: domain.Actor{Role: domain.RolePlatform}},
		{Type: "WeatherChanged"},
		{Type: "DisputeResolved", Dispute: "P1-D1", Outcome: "postponed"},
		{Type: "QuotaSet", Account: "amy", Quota: domain.Quota{PerPayout: &domain.Money{Minor: 5000, Currency: "JPY"}, DailyCount: 1}},
	} {
		fmt.Fprintf(&b, "%s: %s\n", f.Type, Step(English, f, nil))
	}
	golden(t, "testdata/edge_cases.txt", b.Bytes())
}
