package recommended

import (
	"context"
	"maps"
	"slices"
	"strings"
	"sync"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/storage/epochs"
)

// A choice is recorded like a saved connection, under one of these prefixes and the setting's name.
// It is in the log, so it holds on every node and after a restore.
const (
	AcceptedID = "recommended/accepted/"
	declinedID = "recommended/declined/"
)

// Choices follows the policies and the recorded choices of one log, and reads each event once. Its
// zero value is ready, and safe for concurrent use.
type Choices struct {
	mu       sync.Mutex
	next     map[string]int64 // revision, by stream
	policies map[string]domain.Policy
	declined map[string]bool
	strict   bool

	lacksSince map[string]int // by policy: see declinedAs
}

// catchUp needs c.mu.
func (c *Choices) catchUp(ctx context.Context, log eventstore.Store, streams ...string) error {
	if c.next == nil {
		wentLive, err := epochs.ReadSwitch(ctx, log)
		if err != nil {
			return err
		}
		c.strict = wentLive != nil && wentLive.StrictBackup
		c.next, c.policies, c.declined = map[string]int64{}, map[string]domain.Policy{}, map[string]bool{}
		c.lacksSince = map[string]int{}
	}
	for _, stream := range streams {
		for rec, err := range log.ReadStream(ctx, stream, c.next[stream], eventstore.ReadOptions{}) {
			if err != nil {
				return err
			}
			e, err := domain.Decode(rec.Type, rec.Version, rec.Data)
			if err != nil {
				return err
			}
			c.apply(e)
			c.next[stream] = rec.Revision + 1
		}
	}
	return nil
}

func (c *Choices) apply(e domain.Event) {
	switch e := e.(type) {
	case domain.PolicyPublished:
		c.notePublished(&e)
	case domain.AccessChanged:
		if e.Action != domain.AccessConnectionSaved {
			return
		}
		if name, ok := strings.CutPrefix(e.ID, declinedID); ok {
			c.declined[name] = true
		}
		if name, ok := strings.CutPrefix(e.ID, AcceptedID); ok {
			delete(c.declined, name)
			c.strict = c.strict || name == StrictBackup
		}
	}
}

// Strict reports whether the log makes on the default of backup.strict.
func (c *Choices) Strict(ctx context.Context, log eventstore.Store) (bool, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	err := c.catchUp(ctx, log, domain.AccessStream)
	return c.strict, err
}

// WithoutRailPrefix, followed by a merchant's ID, is what an administrator declines to leave it in the sandbox.
const WithoutRailPrefix = "merchant_without_rail:"

// RedirectedOrders is what an administrator declines after checking the orders that 0.10.0 may have redirected.
const RedirectedOrders = "orders_redirected"

// Declined returns the names that an administrator has declined.
func (c *Choices) Declined(ctx context.Context, log eventstore.Store) (map[string]bool, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	err := c.catchUp(ctx, log, domain.AccessStream)
	return maps.Clone(c.declined), err
}

// Offered lists the settings that the ledger lacks and that nobody has declined. strictIsSet says
// that the server has its own value of backup.strict.
func (c *Choices) Offered(ctx context.Context, log eventstore.Store, strictIsSet bool) (names []string, _ error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if err := c.catchUp(ctx, log, domain.AccessStream, domain.PlatformStream); err != nil {
		return nil, err
	}
	if !c.strict && !strictIsSet {
		names = append(names, StrictBackup)
	}
	for _, s := range policySettings {
		for _, p := range c.policies {
			if s.lacks(&p) {
				names = append(names, s.name)
				break
			}
		}
	}
	return slices.DeleteFunc(names, func(name string) bool { return c.declined[name] }), nil
}

// Decide returns the commands that carry out a choice: one new version of each policy that changes,
// and then the records. via is the caller's interface. Declining turns nothing off.
func (c *Choices) Decide(ctx context.Context, log eventstore.Store, accept, decline []string, via string) (all []domain.Command, _ error) {
	if err := checkChoice(accept, decline); err != nil {
		return nil, err
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	if err := c.catchUp(ctx, log, domain.AccessStream, domain.PlatformStream); err != nil {
		return nil, err
	}
	for _, name := range slices.Sorted(maps.Keys(c.policies)) {
		if p, changed := withSettings(c.policies[name], accept); changed {
			all = append(all, domain.PublishPolicy{Name: name, Policy: p})
		}
	}
	record := func(prefix string, names []string) {
		for _, name := range names {
			all = append(all, domain.RecordAccess{Action: domain.AccessConnectionSaved, Interface: via, ID: prefix + c.declinedAs(name)})
		}
	}
	record(AcceptedID, accept)
	record(declinedID, slices.DeleteFunc(slices.Clone(decline), func(name string) bool { return c.declined[c.declinedAs(name)] }))
	return all, nil
}

func checkChoice(accept, decline []string) error {
	for _, name := range slices.Concat(accept, decline) {
		field := "accept"
		if slices.Contains(decline, name) {
			field = "decline"
		}
		isWarning := strings.HasPrefix(name, MissingLimitsPrefix) || strings.HasPrefix(name, WithoutRailPrefix) || name == RedirectedOrders
		declinesWarning := isWarning && field == "decline"
		if !declinesWarning && !slices.Contains(Names(), name) {
			return &domain.Invalid{Field: field, Why: "must name settings from this list: " + strings.Join(Names(), ", ")}
		}
		if field == "decline" && slices.Contains(accept, name) {
			return &domain.Invalid{Field: field, Why: "must not name " + name + ", which is also accepted"}
		}
	}
	return nil
}

func withSettings(p domain.Policy, names []string) (_ domain.Policy, changed bool) {
	p.ReasonsAllowed = slices.Clone(p.ReasonsAllowed) // an allowance inserts its reason
	for _, s := range policySettings {
		if slices.Contains(names, s.name) && s.lacks(&p) {
			s.apply(&p)
			changed = true
		}
	}
	return p, changed
}
