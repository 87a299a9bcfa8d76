package console

import (
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/text/explain"
)

// AccountText shows an account with its kind in words.
func AccountText(lang explain.Lang, payee string) string { return explain.Account(lang, payee) }

// isUsual reports whether an account's origin follows from the shop's way of paying. Auditors
// judge that for themselves.
func isUsual(v *Visit, origin string) bool {
	if origin != string(domain.PayeeAdded) && origin != string(domain.PayeeClaimed) || v.IsAuditor() {
		return false
	}
	p, err := v.NextPolicy()
	return err == nil && (p.PayeeSource == domain.PayeeSourceTyped || p.PayeeSource == domain.PayeeSourceClaim && (p.ClaimLinksToStaff || origin == string(domain.PayeeClaimed)))
}

// UnusualOrigin is an account's origin if it deserves a mark in this shop, and "" otherwise.
func (v *Visit) UnusualOrigin(origin string) string {
	if isUsual(v, origin) {
		return ""
	}
	return origin
}
