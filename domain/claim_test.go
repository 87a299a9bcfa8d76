package domain

import (
	"strings"
	"testing"
)

// A claim adds an account to a payout that is already marked. The next snapshot needs both.
func TestClaimedAccountIsKept(t *testing.T) {
	m := NewMerchant("m1")
	for rev, e := range []Event{
		PayoutRequested{Payout: "P1", PayoutTerms: PayoutTerms{Money: Money{1, "CNY"}, Claim: ClaimAccount}},
		PayoutClaimed{Payout: "P1", Rail: "wx", Reference: "P1", Account: &PayeeAccount{Pseudonym: "pa", ID: "ac"}},
	} {
		Apply(m, e, Meta{Actor: byOwner}, int64(rev))
		m.Mark(e)
	}
	for kept := range m.Keep().All() {
		if kept.ColdKey == (ColdKey{ColdCustomer, "ac"}) && kept.Open {
			return
		}
	}
	t.Error("the snapshot lacks the account of an open payout")
}

func TestNoteOnRail(t *testing.T) {
	long := strings.Repeat("歉", MaxBuyerNoteChars)
	for _, c := range []struct {
		terms PayoutTerms
		want  string
	}{
		{PayoutTerms{BuyerNote: "sorry"}, ""}, // as decided before there were claims
		{PayoutTerms{BuyerNote: "sorry", Claim: ClaimReceipt}, "sorry"},
		{PayoutTerms{BuyerNote: "sorry", RailNote: "shipping", Claim: ClaimAccount}, "shipping"},
		{PayoutTerms{BuyerNote: long, Claim: ClaimAccount}, strings.Repeat("歉", MaxRailNoteChars-1) + "…"},
	} {
		if got := c.terms.NoteOnRail(); got != c.want {
			t.Errorf("%+v has the note %q, want %q", c.terms, got, c.want)
		}
	}
}
