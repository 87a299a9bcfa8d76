package replay

import (
	"slices"
	"strings"

	"github.com/amends-ledger/amends/domain"
)

// Connections between a payout's requester and its approver.
const (
	SeparationSamePerson = "same_person"
	SeparationSameAccess = "same_access" // one account, token or data directory, which people may share
	SeparationGranted    = "granted"     // one of them reset or issued the other's credential
)

func separation(requested, approved *Act) string {
	person := requested.Person
	individual := strings.HasPrefix(person, domain.PersonLogin) || strings.HasPrefix(person, domain.PersonProvider)
	switch {
	case person == approved.Person && individual:
		return SeparationSamePerson
	case requested.Via != "" && approved.Via != "" && requested.By != approved.By: // a backend vouches for two people
	case person == approved.Person && (person != "" || requested.By == approved.By):
		return SeparationSameAccess
	case granted(requested, approved) || granted(approved, requested):
		return SeparationGranted
	}
	return ""
}

// granted reports whether the credential of one act came from the person behind another.
func granted(to, by *Act) bool {
	c, ok := domain.ParseCredential(to.Credential)
	return ok && (c.Person != "" && c.Person == by.Person || c.By.String() == by.By)
}

func (c *Conclusion) notePerson(e domain.Event, step *Step) {
	act := step.act("")
	c.noteCredential(act)
	refused, ok := e.(domain.CommandRefused)
	if ok && refused.Command == domain.CommandName(domain.ApprovePayout{}) && separation(&c.Requested, &act) == SeparationSamePerson {
		c.SelfApprovals = append(c.SelfApprovals, act)
	}
}

func (c *Conclusion) noteCredential(act Act) {
	same := func(a Act) bool { return a.By == act.By && a.Person == act.Person && a.Credential == act.Credential }
	if act.Credential != "" && !slices.ContainsFunc(c.Granted, same) {
		c.Granted = append(c.Granted, act)
	}
}
