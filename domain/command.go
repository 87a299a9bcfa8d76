package domain

import "fmt"

// Command asks for something. decide must not change m; it returns the events
// to append, or an *Invalid error. A refusal is made with refuse and is an event.
type Command interface {
	decide(m *Merchant, meta Meta) ([]Event, error)
	spec() spec
}

// Event is a fact in a merchant's (or the platform's) stream. apply folds it into
// m and cannot fail: it already happened.
type Event interface {
	apply(m *Merchant, meta Meta)
	spec() eventSpec
}

// spec holds the properties that every command has. Building one must not allocate.
type spec struct {
	name        string // of the type; stored in fingerprints and refusals, so it never changes
	kind        commandKind
	stream      streamKind
	opensStream bool     // accepted by a stream that has no registered merchant
	payout      string   // the payout to load before deciding; "" for none
	others      []string // further payouts that share its SMS code
}

// commandKind has no default: every command chooses one.
type commandKind uint8

const (
	// ordinary commands use the policy that the merchant adopted earlier, if any. That includes
	// timers and the second step of a confirmation.
	ordinary commandKind = iota + 1
	// underPolicy commands are decided by the limits of the latest policy. Their first event
	// after a new version is PolicyAdopted.
	underPolicy
	// outcome commands record what a rail or an SMS provider has already done: see RecordsOutcome.
	outcome
)

type streamKind uint8

const (
	toMerchant streamKind = iota
	toPlatform
	toLive
	toRecovery
	toOrders
	toPhone
	toExports
	toAccess
	toReconciliation
)

// eventSpec holds the properties that every event has. Its literals have no keys, so that the
// compiler asks for each field.
type eventSpec struct {
	name    string // name and version are its key in eventTypes
	version int
	payout  string // the existing payout that apply may read or change; "" for none
	effect  declaredKind
}

// Properties that only some commands and events have are optional methods, with value receivers.
// Where a field calls for one, TestDeclarations or TestNeeds fails without it.
type (
	// needer reads records other than the payouts in its spec and its booking: see Needs.
	needer interface{ needs() []ColdKey }
	// laterNeeder reads records that are known only once the first ones are loaded: see NeedsMore.
	laterNeeder interface{ needsMore(m *Merchant) []ColdKey }
	// booker is a command whose reference counts once, whatever the idempotency key.
	booker interface {
		booking() (id, reference string, money Money)
	}
	// bookedEvent is the event that answers a booker. It returns the same id.
	bookedEvent interface{ booked() string }
	// effective is an event that can end its payout or change the money paid. EffectOf adds the
	// kind and the payout from its spec.
	effective interface{ effect() Effect }
	// personal is a command or event that names a person: see PersonOf.
	personal interface{ person() Subject }
	// withLookups has fields that were looked up for the caller: see AppendSaid. withLookup clears
	// them, and sets the person, if it has one, to s.
	withLookups interface{ withLookup(s Subject) Command }
	// unstable has fields that may differ between retries. stable clears them for the fingerprint.
	unstable interface{ stable() Command }
	// profiled sets the merchant's profile, and with it the policy and the time zone.
	profiled interface {
		profile() Profile
		withProfile(p Profile) Command
	}
)

// commandType is an entry of commandTypes.
type commandType struct {
	zero Command
	is   func(Command) bool
}

func command[C Command]() commandType {
	var zero C
	return commandType{zero, func(c Command) bool { _, ok := c.(C); return ok }}
}

func byName(all ...commandType) map[string]commandType {
	types := map[string]commandType{}
	for _, t := range all {
		types[t.zero.spec().name] = t
	}
	return types
}

// CommandName is the name of a command's type, e.g. "RequestPayout".
func CommandName(c Command) string {
	// A pointer to a command, or a struct that embeds one, has its methods too, but would get past
	// the checks that the ledger makes by type.
	name := c.spec().name
	if t, ok := commandTypes[name]; !ok || !t.is(c) {
		panic(fmt.Sprintf("domain: command %T has no name", c))
	}
	return name
}

// RecordsOutcome reports whether c records what has already happened at a rail or an SMS provider.
// When the disk is full its events go into the store's reserve, since refusing them would leave
// money moved and not recorded. Every other command, a try at a code too, can wait for free space.
func RecordsOutcome(c Command) bool { return c.spec().kind == outcome }

// OpensStream reports whether c may be decided in a stream that has no registered merchant.
func OpensStream(c Command) bool { return c.spec().opensStream }

// StreamOf returns the stream that c is decided in. phone is the argument of PhoneStream; only
// commands of a phone's stream use it.
func StreamOf(c Command, merchant, phone string) string {
	switch c.spec().stream {
	case toPlatform:
		return PlatformStream
	case toLive:
		return LiveStream
	case toRecovery:
		return RecoveryStream
	case toExports:
		return ExportStream
	case toOrders:
		return SharedOrdersStream
	case toAccess:
		return AccessStream
	case toReconciliation:
		return ReconciliationStream
	case toPhone:
		return PhoneStream(phone)
	}
	if merchant == "" {
		return UnroutedStream
	}
	return MerchantStream(merchant)
}
