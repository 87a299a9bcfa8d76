package shell

import (
	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/policy"
)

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

// PolicyIn parses a published policy.
func PolicyIn(published *types.PolicyVersion) (domain.Policy, error) {
	return policy.ReadJSON(published.Policy)
}

// NextPolicy is the policy that decides the merchant's next request: the latest version, which
// the merchant adopts only with that request. It is fetched once for a page.
func (v *Visit) NextPolicy() (*domain.Policy, error) {
	if v.Deciding != nil {
		return v.Deciding, nil
	}
	var p domain.Policy
	published, err := v.API.Policy(v.Context(), v.About.Profile.Policy)
	if err == nil {
		p, err = PolicyIn(&published)
	}
	if err != nil && !client.IsNotFound(err) { // a merchant may name a policy that is not published yet
		return nil, err
	}
	v.Deciding = &p
	return v.Deciding, nil
}

// IsAuditor includes a read-only one.
func (v *Visit) IsAuditor() bool {
	return v.Caller.Role == string(domain.RoleAuditor) || v.Caller.Role == string(domain.RoleViewer)
}
