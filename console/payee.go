package console

import (
	"slices"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/explain"
	"github.com/amends-ledger/amends/rails"
)

// uncontrolled returns the name of a policy that does not set payee_not_on_order, for the
// template "payee-warning"; "" for one that does.
func uncontrolled(published *types.PolicyVersion) (string, error) {
	p, err := policyIn(published)
	if err != nil || p.PayeeNotOnOrder != "" {
		return "", err
	}
	return published.Name, nil
}

// uncontrolled is the same for the latest version of a policy, which decides the next request.
// A merchant may name a policy that is not published yet.
func (v *visit) uncontrolled(name string) (string, error) {
	published, err := v.api.Policy(v.Context(), name)
	if client.IsNotFound(err) {
		return "", nil
	}
	if err != nil {
		return "", err
	}
	return uncontrolled(&published)
}

// accountText shows an account with its kind in words.
func accountText(lang explain.Lang, payee string) string {
	if kind, rest, ok := strings.Cut(payee, ":"); ok && slices.Contains(rails.Kinds, kind) {
		return say(lang, "account.kind."+kind) + " " + rest
	}
	return payee
}

// isUsual reports whether an account's origin follows from the shop's way of paying. Auditors
// judge that for themselves.
func (v *visit) isUsual(origin string) bool {
	if origin != string(domain.PayeeAdded) && origin != string(domain.PayeeClaimed) || v.isAuditor() {
		return false
	}
	p, err := v.nextPolicy()
	return err == nil && (p.PayeeSource == domain.PayeeSourceTyped || p.PayeeSource == domain.PayeeSourceClaim && (p.ClaimLinksToStaff || origin == string(domain.PayeeClaimed)))
}

// unusualOrigin is an account's origin if it deserves a mark in this shop, and "" otherwise.
func (v *visit) unusualOrigin(origin string) string {
	if v.isUsual(origin) {
		return ""
	}
	return origin
}
