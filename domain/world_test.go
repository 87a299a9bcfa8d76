package domain

import (
	"bytes"
	"errors"
	"maps"
	"slices"
	"strings"
	"time"
	_ "time/tzdata" // the same calendar on every machine

	"github.com/google/go-cmp/cmp"
	"github.com/google/uuid"
	"pgregory.net/rapid"
)

// world is a merchant, the platform and a clock, for tests. Whatever a test does
// through it is checked for what must hold of every command: Decide does not
// change the state, an event that was stored applies like the one that was
// decided, and the state's sums are right.
type world struct {
	t        rapid.TB
	platform *Merchant
	m        *Merchant // folded from stored bytes
	decoder  Decoder   // of them
	direct   *Merchant // folded from the decided events
	cold     *Merchant // folded as well, but records leave its memory all the time
	kept     map[ColdKey]Cold
	listed   map[ColdKey]bool // kept as open
	frozen   *snapshot
	later    delayed
	retire   int       // records that leave after each command
	phone    *Merchant // stream of the one phone that tests text
	zone     *time.Location
	currency Currency
	now      time.Time
	given    int // commands so far
}

var (
	byPlatform  = Actor{Role: RolePlatform}
	byOwner     = Actor{Role: RoleOwner, ID: "boss"}
	byProcessor = Actor{Role: RoleProcessor}
	bySender    = Actor{Role: RoleSender}
	byClock     = Actor{Role: RoleClock}
	byAuditor   = Actor{Role: RoleAuditor}
)

func byAgent(id string) Actor { return Actor{Role: RoleAgent, ID: id} }

func newWorld(t rapid.TB) *world {
	return &world{
		t: t, platform: NewMerchant(""), phone: NewMerchant(""),
		m: NewMerchant("m1"), direct: NewMerchant("m1"), cold: NewMerchant("m1"), kept: map[ColdKey]Cold{}, retire: 2,
		listed: map[ColdKey]bool{},
		zone:   zone(t, "Asia/Shanghai"), currency: "CNY",
		now: time.Date(2026, 3, 2, 2, 0, 0, 0, time.UTC), // Monday, 10:00 in Shanghai
	}
}

func zone(t rapid.TB, name string) *time.Location {
	t.Helper()
	z, err := time.LoadLocation(name)
	if err != nil {
		t.Fatal(err)
	}
	return z
}

// commandID is the id of the command that a test calls by this name.
func commandID(name string) uuid.UUID { return uuid.NewSHA1(uuid.NameSpaceOID, []byte(name)) }

func (w *world) meta(by Actor, name string) Meta {
	return Meta{
		ID: commandID(name), Key: name, Fingerprint: "f-" + name, Actor: by,
		EffectiveAt: w.now, RecordedAt: w.now, Zone: w.zone,
	}
}

// nextName is a name for a command that the test does not name.
func (w *world) nextName() string {
	w.given++
	return "c" + itoa(w.given)
}

// decide asks without applying, and checks that asking changed nothing.
func (w *world) decide(m *Merchant, c Command, meta Meta) ([]Event, Meta, error) {
	w.t.Helper()
	before := w.state(m)
	events, stamped, err := Decide(m, c, meta, w.published(PolicyName(w.m, c)))
	if after := w.state(m); !bytes.Equal(before, after) {
		w.t.Fatalf("deciding %s changed the state\nfrom %s\nto   %s", CommandName(c), before, after)
	}
	return events, stamped, err
}

// policy is the latest that is published under the merchant's policy name.
func (w *world) policy() *PolicyPublished { return w.published(w.m.Profile.Policy) }

func (w *world) published(name string) *PolicyPublished {
	if p, ok := w.platform.Policies[name]; ok {
		return &p
	}
	return nil
}

func (w *world) state(m *Merchant) []byte {
	w.t.Helper()
	data, err := m.MarshalState()
	if err != nil {
		w.t.Fatal(err)
	}
	return data
}

// stream is the state that a command is decided in.
func (w *world) stream(c Command) *Merchant {
	switch c.(type) {
	case PublishPolicy:
		return w.platform
	case CountPhoneSend, UncountPhoneSend:
		return w.phone
	}
	return w.m
}

// try gives a command and applies what it leads to.
func (w *world) try(c Command, by Actor, name string) ([]Event, error) {
	w.t.Helper()
	m := w.stream(c)
	events, meta, err := w.decide(m, c, w.meta(by, name))
	if err != nil {
		return nil, err
	}
	if m == w.m {
		w.decideCold(c, by, name, events)
	}
	w.checkTable(m, c, w.meta(by, name), events)
	for n, e := range events {
		w.store(m, e, meta, n, len(events))
	}
	w.cold.Retire(w.retire)
	if err := errors.Join(m.Check(), w.cold.Check()); err != nil {
		w.t.Fatalf("after %s: %v", CommandName(c), err)
	}
	if m == w.m && !bytes.Equal(w.state(w.m), w.state(w.direct)) {
		w.t.Fatalf("after %s: folded from the store\n%s\nfolded directly\n%s", CommandName(c), w.state(w.m), w.state(w.direct))
	}
	return events, nil
}

// decideCold asks the merchant whose records leave memory, which must answer the same. Only a request
// gets the hint, and must then load nothing else: its replay has no more than that.
func (w *world) decideCold(c Command, by Actor, name string, want []Event) {
	w.t.Helper()
	var got []Event
	var err error
	decide := func() { got, _, err = w.decide(w.cold, c, w.meta(by, name)) }
	if _, isRequest := c.(RequestPayout); isRequest && len(want) > 0 {
		w.recall(Needs(c))
		for loaded := -1; loaded < w.cold.Records(); {
			loaded = w.cold.Records()
			w.recall(w.cold.NeedsMore(c))
		}
		decide()
		if diff := cmp.Diff(want, got); diff != "" {
			w.t.Fatalf("Needs and NeedsMore do not name all that the request reads:\n%s", diff)
		}
	}
	if loadErr := w.cold.WithRecords(nil, w.load, decide); loadErr != nil || err != nil {
		w.t.Fatalf("%s after records left memory: %v", CommandName(c), errors.Join(loadErr, err))
	}
	if diff := cmp.Diff(want, got); diff != "" {
		w.t.Fatalf("%s is decided otherwise after records left memory:\n%s", CommandName(c), diff)
	}
}

func (w *world) load(k ColdKey) error {
	if c, ok := w.kept[k]; ok {
		return w.cold.Recall(c)
	}
	return nil
}

// applyCold fails if folding the event looks for a stored record that was not loaded.
func (w *world) applyCold(e Event, meta Meta) {
	w.t.Helper()
	var missed []ColdKey
	w.cold.missed = &missed
	Apply(w.cold, e, meta, w.cold.Rev+1)
	w.cold.missed = nil
	for _, k := range missed {
		if _, stored := w.kept[k]; stored {
			w.t.Fatalf("folding %s reads %v, which AppendAffected does not name", TypeName(e), k)
		}
	}
}

// keep writes down the records that changed.
func (w *world) keep() {
	for kept := range w.cold.Keep().All() {
		w.kept[kept.ColdKey] = Cold{kept.Kind, kept.ID, slices.Clone(kept.Data)}
		switch {
		case kept.Open:
			w.listed[kept.ColdKey] = true
		case kept.WasOpen:
			delete(w.listed, kept.ColdKey)
		}
	}
	w.cold.EndKeep()
}

func (w *world) recall(keys []ColdKey) {
	w.t.Helper()
	for _, k := range keys {
		if err := w.load(k); err != nil {
			w.t.Fatal(err)
		}
	}
}

// recallAll brings everything back, after which nothing may be missing.
func (w *world) recallAll() {
	w.t.Helper()
	w.recall(slices.Collect(maps.Keys(w.kept)))
	if diff := cmp.Diff(string(w.state(w.m)), string(w.state(w.cold))); diff != "" {
		w.t.Fatalf("the state differs after records left memory and came back:\n%s", diff)
	}
}

// store applies an event as it reads back from the store.
func (w *world) store(m *Merchant, e Event, meta Meta, n, of int) {
	w.t.Helper()
	s, err := Encode(e, meta, n, of)
	if err != nil {
		w.t.Fatal(err)
	}
	back, err := Decode(s.Type, s.Version, s.Data)
	if err != nil {
		w.t.Fatal(err)
	}
	backMeta, _, err := DecodeMeta(s.Meta)
	if err != nil {
		w.t.Fatal(err)
	}
	foldMeta, err := w.decoder.FoldMeta(s.Meta)
	if err == nil {
		err = w.decoder.Fold(m, s.Type, s.Version, s.Data, foldMeta, m.Rev+1)
	}
	if err != nil {
		w.t.Fatal(err)
	}
	switch e := e.(type) {
	case MerchantProfileChanged:
		w.zone = zone(w.t, e.Zone)
	}
	if m == w.m {
		Apply(w.direct, e, meta, w.direct.Rev+1)
		w.direct.Mark(e)
		w.later.look(w)
		w.applyCold(back, backMeta)
		w.cold.Mark(back)
		w.keep()
		if w.frozen != nil {
			w.frozen.tail = append(w.frozen.tail, applied{back, backMeta})
		}
	}
}

// do gives a command that must not be refused, and returns its events.
func (w *world) do(c Command, by Actor) []Event {
	w.t.Helper()
	events, err := w.try(c, by, w.nextName())
	if err != nil {
		w.t.Fatalf("%s: %v", CommandName(c), err)
	}
	if f := failuresOf(events); f != nil {
		w.t.Fatalf("%s was refused: %v", CommandName(c), f)
	}
	return events
}

// request asks for a payout under a name and returns its number and the answer.
func (w *world) request(name string, by Actor, t PayoutTerms) (no string, events []Event) {
	w.t.Helper()
	events, err := w.try(RequestPayout{PayoutTerms: t}, by, name)
	if err != nil {
		w.t.Fatalf("request %s: %v", name, err)
	}
	return PayoutNo(commandID(name)), events
}

// pay brings a payout from wherever it is to PAID.
func (w *world) pay(no string) {
	w.t.Helper()
	p := w.m.Payouts[no]
	if p.State == AwaitingSMS {
		w.do(ConfirmSMS{Payout: no, Code: strings.Repeat("1", p.Challenge.Digits)}, p.By)
		w.do(CompareSMS{Payout: no, Challenge: p.Challenge.ID, Attempt: w.m.Payouts[no].Challenge.Tries, Matched: true}, p.By)
	}
	w.do(SubmitPayout{Payout: no, Rail: "sandbox"}, byProcessor)
	w.do(RecordPaid{Payout: no, RailID: "r-" + no}, byProcessor)
}

// failuresOf is what a refusal among the events says; nil if there is none.
func failuresOf(events []Event) []Failure {
	for _, e := range events {
		switch e := e.(type) {
		case PayoutRefused:
			return e.Failures
		case CommandRefused:
			return e.Failures
		}
	}
	return nil
}

func (w *world) money(amount string) Money {
	w.t.Helper()
	m, err := ParseMoney(amount, w.currency)
	if err != nil {
		w.t.Fatal(err)
	}
	return m
}

func (w *world) limit(amount string) *Money {
	m := w.money(amount)
	return &m
}

func percent(s string) *Percent {
	p, err := ParsePercent(s)
	if err != nil {
		panic(err)
	}
	return &p
}

// open publishes the policy and registers, opens and credits the merchant.
func (w *world) open(p Policy, wallet string) {
	w.t.Helper()
	w.do(PublishPolicy{Name: "p", Policy: p}, byPlatform)
	w.do(RegisterMerchant{Profile: w.profile(), Owner: Operator{ID: "boss", Phone: Subject{Pseudonym: "ph-boss"}}}, byPlatform)
	agreement := "1"
	if p.AgreementVersion != "" {
		agreement = p.AgreementVersion
	}
	w.do(OpenService{Agreement: agreement}, byOwner)
	w.do(CreditWallet{Money: w.money(wallet), Reference: "t1"}, byPlatform)
}

func (w *world) profile() Profile {
	return Profile{
		Name: "Shop", Mode: ModePOPSOP, EntityType: EntityJingxiEnterprise, SelfAfterSales: true, WalletOpen: true,
		Zone: w.zone.String(), Currency: w.currency, Policy: "p",
	}
}

// agent adds an agent with all permissions and a quota.
func (w *world) agent(id string, quota SetQuota) {
	w.t.Helper()
	quota.Agent = id
	w.do(AddAgent{Agent: Operator{ID: id, Phone: Subject{Pseudonym: "ph-" + id}}}, byOwner)
	w.do(GrantPermissions{Agent: id, Permissions: allPermissions[:]}, byOwner)
	w.do(quota, byOwner)
}

// terms are those of a payout on an order that nothing forbids.
func (w *world) terms(amount string) PayoutTerms {
	return PayoutTerms{
		Money: w.money(amount), Reason: ReasonShipping, Entry: "order_detail",
		OrderNo: "O1", Customer: &Subject{Pseudonym: "c1", Commitment: "x"},
		Order: &OrderFacts{
			ID: "O1", State: "completed", Customer: "c1", Total: w.money("100.00"),
			PlacedAt: w.now.Add(-48 * time.Hour), CompletedAt: w.now.Add(-24 * time.Hour),
		},
	}
}
