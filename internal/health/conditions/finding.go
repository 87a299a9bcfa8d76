package conditions

import (
	"cmp"
	"context"
	"errors"
	"sync"
	"sync/atomic"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/clock/patience"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/feed/webhooks"
	"github.com/amends-ledger/amends/internal/health/telemetry"
	"github.com/amends-ledger/amends/internal/node"
	"github.com/amends-ledger/amends/internal/orders"
	"github.com/amends-ledger/amends/internal/text/texts"
	"github.com/amends-ledger/amends/ledger"
	"github.com/amends-ledger/amends/projections"
)

// Source is what the checks read. Only Home and Now are required.
type Source struct {
	Home datadir.Home
	Now  func() time.Time

	// Node is nil for a ledger that is not served. Store and Views then have what could be opened.
	Node  *node.Node
	Store eventstore.Store
	Views *projections.DB
	// ClaimLinks says that claim links work.
	ClaimLinks bool

	// What a service has beside its node.
	Orders       *orders.File
	Calls        *telemetry.Outages
	Tokens       *Tokens
	Channels     *Channels
	Webhooks     func() (*webhooks.Sender, bool) // whether this node delivers them; nil if they are disabled
	Certificates func(time.Time) []types.Certificate
	Feed         Feed
	Damaged      func() map[string]time.Time // streams of the event store
	Ready        func(context.Context) []types.Check

	FreeBytes func(dir string) (int64, error) // default node.FreeBytes

	quotas disabledQuotas
	gap    uncheckedGap
	waits  lastingWaits

	withoutTests sync.Map // the live merchants that are known to have none
	keySaved     atomic.Bool
}

// Finding is one occurrence of a condition. Rail and Subject tell it from the others of its row.
type Finding struct {
	Name    string `json:"name"` // of its row; the check leaves it empty
	Rail    string `json:"rail,omitempty"`
	Subject string `json:"subject,omitempty"` // needs no translation: a date, a name

	Value  string       `json:"value,omitempty"` // needs no translation either: an error code, an amount
	Cause  domain.Cause `json:"cause,omitempty"`
	Detail string       `json:"detail,omitempty"` // in English, for the operator
	Try    string       `json:"try,omitempty"`    // if more precise than the row's remedy

	// Merchants are those whose own channels are notified too.
	Merchants []string `json:"merchants,omitempty"`
	// Stage is notified again when it changes.
	Stage string `json:"stage,omitempty"`
	// Early may still pass by itself: it is only a warning, is not urgent, and staff do not see it.
	Early bool `json:"early,omitempty"`
	// Fails makes it a failure although its row is a warning.
	Fails bool `json:"fails,omitempty"`
	// Doctor replaces the row's name of the check.
	Doctor string `json:"doctor,omitempty"`
}

func (f Finding) key() string { return f.Name + " " + f.Rail + " " + f.Subject }

func (f Finding) warning() bool { return f.Early || Named(f.Name).Warning && !f.Fails }

func (f Finding) remedy() string {
	return cmp.Or(f.Try, texts.In("en").Say("condition."+f.Name+".fix"))
}

// Unreachable reports whether the log or the database does not respond, or lacks what reads would wait for.
func (f Finding) Unreachable() bool {
	return f.Name == logUnavailable || f.Name == databaseUnavailable || f.Name == historyLost
}

// Condition is the finding as the API has it.
func (f Finding) Condition() types.Condition {
	c := types.Condition{
		Name: f.Name, Severity: severity(f.warning()), Summary: texts.In("en").Say("condition." + f.Name),
		Rail: f.Rail, Subject: f.Subject, Cause: string(f.Cause), Detail: f.Detail, Fix: f.remedy(),
	}
	if !f.Early {
		c.Stops = Named(f.Name).Stops
	}
	return c
}

// Checked is the finding as a line of doctor. Details exist only in English, so they follow a translation.
func (f Finding) Checked(lang string) types.Checked {
	c := types.Checked{Check: cmp.Or(f.Doctor, Named(f.Name).Doctor), OK: f.warning(), Warning: f.warning(), What: f.Detail, Try: f.remedy()}
	if words := texts.In(lang); words != texts.In("en") {
		c.What = words.Say("operator.details", "text", words.Say("condition."+f.Name), "details", f.Detail)
		c.Try = words.Say("operator.details", "text", words.Say("condition."+f.Name+".fix"), "details", f.Try)
	}
	return c
}

// checkTimeout limits one check, so that a server that hangs is a finding and delays no other.
const checkTimeout = 5 * time.Second

// result is that of one row's check.
type result struct {
	found []Finding
	err   error
}

func (s *Source) check(ctx context.Context, r *Row) result {
	if s.Node == nil && !r.offline {
		return result{}
	}
	ctx, cancel := context.WithTimeout(patience.Short(ctx), checkTimeout)
	defer cancel()
	found, err := r.find(s, ctx)
	for i := range found {
		found[i].Name = r.Name
	}
	return result{found, err}
}

// checkAll returns the results in the order of Table.
func (s *Source) checkAll(ctx context.Context) []result {
	results := make([]result, len(Table))
	var running sync.WaitGroup
	for i, r := range Table {
		running.Go(func() { results[i] = s.check(ctx, r) })
	}
	running.Wait()
	return results
}

// Check runs all checks once. One that fails is a finding too.
func (s *Source) Check(ctx context.Context) []Finding { return findings(s.checkAll(ctx)) }

func findings(results []result) (all []Finding) {
	for _, r := range results {
		all = append(all, r.found...)
	}
	for i, r := range results {
		if r.err != nil && !errors.Is(r.err, ledger.ErrLoading) { // merchantLoading reports that
			all = append(all, Finding{Name: componentFailed, Subject: Table[i].Name, Doctor: Table[i].Doctor, Detail: r.err.Error()})
		}
	}
	return all
}
