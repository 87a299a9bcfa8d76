package recommended

import (
	"context"
	"strconv"
	"strings"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/workflow/imported"
	"github.com/amends-ledger/amends/internal/workflow/policyuse"
)

// MissingLimitsPrefix, followed by a policy's name, is what an administrator declines to accept its Gap.
const MissingLimitsPrefix = "limits_missing:"

// Gap is a policy that does not protect the merchants that name it.
type Gap struct {
	Policy    string
	Merchants []string
	lacking
}

// lacking says what is wrong with a policy; the zero value is nothing.
type lacking struct {
	Unpublished  bool // each merchant's earlier policy goes on deciding
	Imported     bool
	NoMaximum    bool
	NoStateCheck bool
}

func lackingIn(name string, p *domain.Policy) lacking {
	return lacking{Imported: imported.IsPolicy(name), NoMaximum: p.AmountMax == nil, NoStateCheck: len(p.OrderStatesDenied) == 0}
}

// Problems describes the gap in English.
func (l lacking) Problems() (all []string) {
	for _, problem := range []struct {
		holds bool
		text  string
	}{
		{l.Unpublished, "is not published, so an earlier policy decides"},
		{l.Imported, "was made up by an import"},
		{l.NoMaximum, "has no amount_max"},
		{l.NoStateCheck, "has no order_states_denied"},
	} {
		if problem.holds {
			all = append(all, problem.text)
		}
	}
	return all
}

// notePublished needs c.mu.
func (c *Choices) notePublished(e *domain.PolicyPublished) {
	was, known := c.policies[e.Name]
	if !known || lackingIn(e.Name, &was) != lackingIn(e.Name, &e.Policy) {
		c.lacksSince[e.Name] = e.Version
	}
	c.policies[e.Name] = e.Policy
}

// declinedAs is the recorded name of a declined setting. That of a gap has the version at which it
// began, so that a later gap of the same policy is reported again. It needs c.mu.
func (c *Choices) declinedAs(name string) string {
	if policy, isGap := strings.CutPrefix(name, MissingLimitsPrefix); isGap {
		return name + "@" + strconv.Itoa(c.lacksSince[policy])
	}
	return name
}

// MissingLimits lists the gaps that nobody has declined, for merchants whose service is open or suspended.
// users is sorted by policy.
func (c *Choices) MissingLimits(ctx context.Context, log eventstore.Store, users []policyuse.User) (gaps []Gap, _ error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if err := c.catchUp(ctx, log, domain.AccessStream, domain.PlatformStream); err != nil {
		return nil, err
	}
	for _, u := range users {
		lacks := lacking{Unpublished: true}
		if p, published := c.policies[u.Policy]; published {
			lacks = lackingIn(u.Policy, &p)
		}
		if !u.Pays() || lacks == (lacking{}) {
			continue
		}
		if c.declined[c.declinedAs(MissingLimitsPrefix+u.Policy)] {
			continue
		}
		if len(gaps) == 0 || gaps[len(gaps)-1].Policy != u.Policy {
			gaps = append(gaps, Gap{Policy: u.Policy, lacking: lacks})
		}
		last := &gaps[len(gaps)-1]
		last.Merchants = append(last.Merchants, u.Merchant)
	}
	return gaps, nil
}
