package domain

import (
	"slices"
	"strings"
)

// check is about shape alone, and about sums that would not fit.
func (t *PayoutTerms) check(m *Merchant, automated bool) error {
	if err := checkPositive("money", t.Money, m.Profile.Currency); err != nil {
		return err
	}
	if m.Wallet.Paid+m.Wallet.Held+t.Money.Minor > MaxMinor {
		return &Invalid{"money", "the merchant's total payouts would exceed the maximum amount"}
	}
	if !automated && !slices.Contains(Entries, t.Entry) {
		return &Invalid{"entry", "is not a valid entry point; use one of: " + strings.Join(Entries, ", ")}
	}
	if err := checkID("reason", t.Reason, MaxReasonBytes); err != nil {
		return err
	}
	if err := checkOptionalID("order_no", t.OrderNo, MaxReferenceBytes); err != nil {
		return err
	}
	if err := checkOptionalID("external", t.External, MaxReferenceBytes); err != nil {
		return err
	}
	if err := checkOptionalID("earlier", t.Earlier, MaxReferenceBytes); err != nil {
		return err
	}
	if err := t.checkOtherPayouts(); err != nil {
		return err
	}
	if err := checkOptionalID("payee", t.Payee, MaxReferenceBytes); err != nil {
		return err
	}
	if err := checkOptionalID("session", t.Session, MaxReferenceBytes); err != nil {
		return err
	}
	if err := checkOptionalID("mode", t.Mode, MaxIDBytes); err != nil {
		return err
	}
	if a := t.Administrator; a != "" && a != AdministratorSole && a != AdministratorShared {
		return &Invalid{"administrator", "must be sole or shared"}
	}
	if err := checkText("buyer_note", t.BuyerNote, MaxBuyerNoteChars); err != nil {
		return err
	}
	if err := checkText("rail_note", t.RailNote, MaxRailNoteChars); err != nil {
		return err
	}
	if err := checkText("internal_note", t.InternalNote, MaxInternalNoteChars); err != nil {
		return err
	}
	if t.Article < 0 {
		return &Invalid{"article", "must not be negative"}
	}
	if t.Customer != nil {
		if err := t.Customer.check("customer"); err != nil {
			return err
		}
	}
	if err := t.Account.check(t); err != nil {
		return err
	}
	if err := t.checkClaim(); err != nil {
		return err
	}
	return t.Order.check(t)
}

// MaxAdditionalTo limits PayoutTerms.AdditionalTo.
const MaxAdditionalTo = 100

func (t *PayoutTerms) checkOtherPayouts() error {
	if len(Each(t.AdditionalTo)) > MaxAdditionalTo {
		return &Invalid{"additional_to", "must have at most " + itoa(MaxAdditionalTo) + " entries"}
	}
	for _, no := range Each(t.AdditionalTo) {
		if err := checkID("additional_to", no, MaxReferenceBytes); err != nil {
			return err
		}
	}
	if c := t.NewAccount; c != "" && c != AccountConfirmed && c != AccountRepeated {
		return &Invalid{"new_account", "must be confirmed or repeated"}
	}
	if err := checkOptionalID("unproven", t.Unproven, MaxReferenceBytes); err != nil {
		return err
	}
	if err := checkOptionalID("upheld_by", t.UpheldBy, MaxIDBytes); err != nil {
		return err
	}
	if err := checkOptionalID("upheld", t.Upheld, MaxReferenceBytes); err != nil {
		return err
	}
	return checkOptionalID("replaces", t.Replaces, MaxReferenceBytes)
}
