package limit

import (
	"cmp"
	"net/netip"
	"time"
)

// Config names the rates. A zero Rate is no limit.
type Config struct {
	Person   Rate // of one owner or agent
	System   Rate // of one platform, auditor or processor
	Merchant Rate // of all requests about one merchant
	// Routes are rates of one actor at single operations, by operationId, beside
	// the others.
	Routes map[string]Rate
	Failed Rate // of tokens that were refused, from one address
}

// Defaults are generous to people and to honest programs, and stop a loop that ran
// wild before it takes a core.
var Defaults = Config{
	// A person with a shop's back office open: a page is some ten requests.
	Person: Rate{Count: 20, Per: time.Second, Burst: 100},
	// A marketplace's back end speaks for thousands of shops.
	System: Rate{Count: 5_000, Per: time.Second, Burst: 10_000},
	// All the agents of a large shop on its busiest day.
	Merchant: Rate{Count: 500, Per: time.Second, Burst: 1_000},
	Routes: map[string]Rate{
		// Each reads and writes a whole file of records.
		"create-export": {Count: 10, Per: time.Minute, Burst: 5},
		// Each is a try at a code. The domain and package totp count wrong ones
		// for ever; this keeps their records from being written for nothing.
		"confirm-payout":        {Count: 30, Per: time.Minute, Burst: 10},
		"confirm-payouts":       {Count: 30, Per: time.Minute, Burst: 10},
		"step-up":               {Count: 10, Per: time.Minute, Burst: 5},
		"confirm-second-factor": {Count: 10, Per: time.Minute, Burst: 5},
		// Each sends an SMS, which costs money and somebody's nerves.
		"resend-payout":  {Count: 10, Per: time.Minute, Burst: 5},
		"resend-payouts": {Count: 10, Per: time.Minute, Burst: 5},
	},
	// A signature takes 50 microseconds to find wrong, and an office of people
	// behind one address logs in at the same time.
	Failed: Rate{Count: 30, Per: time.Minute, Burst: 60},
}

// Limits are the rates of a Config, kept. Its methods may be called concurrently.
type Limits struct {
	person, system, merchant, failed, invalid *Limiter
	routes                                    map[string]*Limiter
}

// New makes limits of a configuration.
func New(c Config) *Limits {
	l := &Limits{
		person: NewLimiter(c.Person, 0), system: NewLimiter(c.System, 0), merchant: NewLimiter(c.Merchant, 0),
		failed: NewLimiter(c.Failed, 0), invalid: NewLimiter(c.Failed, 0), routes: map[string]*Limiter{},
	}
	for operation, rate := range c.Routes {
		l.routes[operation] = NewLimiter(rate, 0)
	}
	return l
}

// Request is what is limited.
type Request struct {
	Actor     string // who: role, merchant and account in one text
	System    bool   // a platform, auditor or processor, not a person
	Merchant  string // about whom, "" for none
	Operation string
	Cost      int // 0 is 1; a batch costs more, see BatchCost
	// Person is the owner or agent who acts, with their own token or through Actor's. The rates of
	// single operations count them. It defaults to Actor.
	Person string
}

func (r Request) person() string { return cmp.Or(r.Person, r.Actor) }

// Which limit said no.
const (
	ByActor    = "actor"
	ByMerchant = "merchant"
	ByRoute    = "route"
)

// Allow takes a request from all limits that it falls under and returns 0; or takes
// it from none and returns how long to wait, and which limit says so. Answer 429 with
// the seconds, rounded up, as Retry-After.
func (l *Limits) Allow(r Request, now time.Time) (wait time.Duration, by string) {
	cost := max(r.Cost, 1)
	actor := l.person
	if r.System {
		actor = l.system
	}
	if wait := actor.Allow(r.Actor, cost, now); wait > 0 {
		return wait, ByActor
	}
	if route := l.routes[r.Operation]; route != nil {
		if wait := route.Allow(r.person(), cost, now); wait > 0 {
			actor.giveBack(r.Actor, cost, now)
			return wait, ByRoute
		}
	}
	if r.Merchant == "" {
		return 0, ""
	}
	if wait := l.merchant.Allow(r.Merchant, cost, now); wait > 0 {
		actor.giveBack(r.Actor, cost, now)
		if route := l.routes[r.Operation]; route != nil {
			route.giveBack(r.person(), cost, now)
		}
		return wait, ByMerchant
	}
	return 0, ""
}

// Succeeded reports that an allowed request was carried out. A correct SMS code was no guess, so it
// no longer counts toward the rate of its operation.
func (l *Limits) Succeeded(r Request, now time.Time) {
	if route := l.routes[r.Operation]; route != nil && CountsOnlyFailures(r.Operation) {
		route.giveBack(r.person(), max(r.Cost, 1), now)
	}
}

// CountsOnlyFailures reports whether Succeeded gives anything back for an operation.
func CountsOnlyFailures(operation string) bool {
	return operation == "confirm-payout" || operation == "confirm-payouts"
}

// rowsOfOne is how many rows of a batch cost as much as a request of its own: they
// share the request, the token and the sync.
const rowsOfOne = 20

// BatchCost is the cost of a batch of so many rows.
func BatchCost(rows int) int { return 1 + rows/rowsOfOne }

// InvalidToken counts a token that failed verification, and returns how long its address should
// wait, or 0. The count is apart from that of CountRefused, so a program with a stale token does
// not keep people at its address from logging in.
func (l *Limits) InvalidToken(address string, now time.Time) time.Duration {
	return l.invalid.Allow(network(address), 1, now)
}

// Refused is how long an address has to wait before another login from it is
// checked, 0 if it has not to. Ask before the password is verified.
func (l *Limits) Refused(address string, now time.Time) time.Duration {
	return l.failed.Wait(network(address), now)
}

// CountRefused counts a login that was refused. Don't count those of kind
// unavailable: they are nobody's fault.
func (l *Limits) CountRefused(address string, now time.Time) {
	l.failed.Allow(network(address), 1, now)
}

// network is who is behind an address ("host:port" or host): the address itself, or
// for IPv6 its network of 64 bits, within which anybody can take any address. What
// is none is all one.
func network(address string) string {
	ip, err := netip.ParseAddr(address)
	if err != nil {
		p, err := netip.ParseAddrPort(address)
		if err != nil {
			return ""
		}
		ip = p.Addr()
	}
	if ip = ip.Unmap().WithZone(""); ip.Is4() {
		return ip.String()
	}
	return netip.PrefixFrom(ip, 64).Masked().String()
}
