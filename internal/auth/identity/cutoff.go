package identity

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/amends-ledger/amends/domain"
)

// roleSeparator joins role and subject in a cutoff's subject, because earlier releases refuse a
// file with an unknown field. No subject contains it.
const roleSeparator = "\t"

// maxMerchantCutoffs keeps one merchant from filling the list for everybody by adding and
// removing staff.
const maxMerchantCutoffs = maxListed / 10

// cutoffKey says whose tokens a cutoff revokes. An empty field matches anything.
type cutoffKey struct {
	role              domain.Role
	subject, merchant string
}

// account returns the role and subject that the cutoff is limited to. Either may be empty.
func (c revokedFrom) account() (domain.Role, string) {
	if role, subject, ok := strings.Cut(c.Subject, roleSeparator); ok {
		return domain.Role(role), subject
	}
	return "", c.Subject
}

// overlaps reports whether some token could be subject to both cutoffs.
func (c revokedFrom) overlaps(o revokedFrom) bool {
	match := func(a, b string) bool { return a == "" || b == "" || a == b }
	role, subject := c.account()
	otherRole, otherSubject := o.account()
	return match(string(role), string(otherRole)) && match(subject, otherSubject) && match(c.Merchant, o.Merchant)
}

// RevokeRole is RevokeAll for one role of a subject, so that it spares somebody else who has the
// same name in another role.
func (r *Ring) RevokeRole(ctx context.Context, role domain.Role, subject, merchant string) error {
	if role == "" || subject == "" {
		return fmt.Errorf("revoke tokens: %w: specify a role and a subject", ErrGrant)
	}
	err := r.change(ctx, func(f *ringFile) error {
		return f.addCutoff(r, revokedFrom{string(role) + roleSeparator + subject, merchant, r.now()})
	})
	if err != nil {
		return fmt.Errorf("revoke the tokens of %s %q, merchant %q: %w", role, subject, merchant, err)
	}
	return nil
}

// addCutoff stores a cutoff, moved forward so that it covers every token issued so far.
func (f *ringFile) addCutoff(r *Ring, cut revokedFrom) (err error) {
	now := cut.UpTo
	extend := func(t time.Time) {
		if t.After(cut.UpTo) {
			cut.UpTo = t
		}
	}
	for _, t := range f.Tokens { // the issuing process may have had a clock that is ahead
		if cut.covers(Principal{Subject: t.Subject, Role: t.Role, Merchant: t.Merchant}) {
			extend(t.Issued)
		}
	}
	for _, c := range f.Cutoffs { // sessions are not listed, and one may be dated just after this cutoff
		if cut.overlaps(c) && !c.UpTo.Before(now) {
			extend(c.UpTo.Add(time.Second))
		}
	}
	f.Cutoffs = slices.DeleteFunc(f.Cutoffs, func(c revokedFrom) bool { return c.Subject == cut.Subject && c.Merchant == cut.Merchant })
	f.mergeCutoffs(r, cut.Merchant)
	f.Cutoffs, err = makeRoom(f.Cutoffs, maxListed, func(c revokedFrom) bool { return r.over(c.UpTo) })
	f.Cutoffs = append(f.Cutoffs, cut)
	return err
}

// mergeCutoffs replaces the two oldest cutoffs of a merchant that has too many by one for the whole
// merchant. That revokes more tokens, never fewer.
func (f *ringFile) mergeCutoffs(r *Ring, merchant string) {
	var live []int
	for i, c := range f.Cutoffs {
		if c.Merchant == merchant && !r.over(c.UpTo) {
			live = append(live, i)
		}
	}
	if merchant == "" || len(live) < maxMerchantCutoffs {
		return
	}
	first, second := &f.Cutoffs[live[0]], f.Cutoffs[live[1]]
	if first.Subject = ""; second.UpTo.After(first.UpTo) {
		first.UpTo = second.UpTo
	}
	f.Cutoffs = slices.Delete(f.Cutoffs, live[1], live[1]+1)
}
