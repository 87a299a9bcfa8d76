package evidence_test

import (
	"bytes"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/google/uuid"

	"github.com/amends-ledger/amends/audit/replay"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/audit"
	"github.com/amends-ledger/amends/internal/dev/test/projtest"
	"github.com/amends-ledger/amends/internal/dispute/evidence"
	"github.com/amends-ledger/amends/internal/dispute/evidence/bundle"
	"github.com/amends-ledger/amends/internal/storage/vfs"
	"github.com/amends-ledger/amends/internal/text/texts"
	"github.com/amends-ledger/amends/ledger"
)

// prover makes and verifies the bundles of a log.
type prover struct {
	*testing.T
	evidence.Source
	payouts []evidence.Payout
}

func newProver(t *testing.T, log *projtest.Log) *prover {
	t.Helper()
	secret, err := audit.NewKey(rand.NewChaCha8([32]byte{1}))
	if err != nil {
		t.Fatal(err)
	}
	key, err := audit.ParseKey(secret)
	if err != nil {
		t.Fatal(err)
	}
	signed, err := audit.Open(t.Context(), audit.Options{Store: log, FS: vfs.NewMem(), Dir: "/checkpoints", Tree: "/merkle", Key: key})
	if err != nil {
		t.Fatal(err)
	}
	p := &prover{T: t, Source: evidence.Source{Store: log, Past: ledger.NewPast(log, vfs.NewMem(), "/past"), Signed: signed}}
	t.Cleanup(func() { _ = p.Past.Close() })
	for e, err := range log.ReadAll(t.Context(), 0, eventstore.Filter{}, 0) {
		if err != nil {
			t.Fatal(err)
		}
		no, _ := domain.PayoutOf(e.Data)
		if e.Type == "PayoutRequested" || e.Type == "PayoutRefused" {
			p.payouts = append(p.payouts, evidence.Payout{No: no, Stream: e.Stream, Release: "test"})
		}
		if at := slices.IndexFunc(p.payouts, func(of evidence.Payout) bool { return of.No == no && of.Stream == e.Stream }); at >= 0 { // its steps and its breaks
			p.payouts[at].Revisions = append(p.payouts[at].Revisions, e.Revision)
		}
	}
	return p
}

func (p *prover) verified(of evidence.Payout, whole bool) ([]byte, *bundle.Bundle, *bundle.Checked) {
	p.Helper()
	of.Whole = whole
	b, err := p.Bundle(p.Context(), of)
	if err != nil {
		p.Fatalf("payout %s: %v", of.No, err)
	}
	file, err := b.Seal(p.Signed.Key())
	if err == nil {
		b, err = bundle.Open(file, p.Signed.Key().Public)
	}
	if err != nil {
		p.Fatalf("payout %s: %v", of.No, err)
	}
	c, err := b.Check()
	if err != nil || c.Story.Story == nil {
		p.Fatalf("payout %s: %v, %+v", of.No, err, c)
	}
	return file, b, c
}

func asJSON(t *testing.T, v any) string {
	t.Helper()
	b, err := json.MarshalIndent(v, "", " ")
	if err != nil {
		t.Fatal(err)
	}
	return string(b)
}

// The bundle of one payout has the same history as the whole stream gives, and names no other
// payout unless one of its own events does.
func TestOnePayoutHasTheSameHistory(t *testing.T) {
	log := projtest.NewLog()
	s, err := projtest.NewStory(7, log, 3)
	if err == nil {
		err = s.Play(200)
	}
	if err != nil {
		t.Fatal(err)
	}
	p := newProver(t, log)
	if len(p.payouts) < 50 {
		t.Fatalf("only %d payouts", len(p.payouts))
	}
	for _, of := range p.payouts {
		file, _, alone := p.verified(of, false)
		var stream []eventstore.Recorded
		for e := range log.ReadStream(t.Context(), of.Stream, 0, eventstore.ReadOptions{}) {
			if stream = append(stream, e); e.Revision == of.Revisions[len(of.Revisions)-1] {
				break
			}
		}
		whole, err := replay.Tell(of.No, []replay.Stretch{{Events: stream}}, replay.Options{})
		if err != nil {
			t.Fatal(err)
		}
		alone.Story.Decision.Policy.Published = nil
		var said []byte
		for i := range alone.Story.Steps {
			alone.Story.Steps[i].Since, said = 0, append(said, alone.Story.Steps[i].Said...)
		}
		if diff := cmp.Diff(asJSON(t, whole), asJSON(t, alone.Story.Story)); diff != "" {
			t.Fatalf("payout %s (-whole +alone):\n%s", of.No, diff)
		}
		for _, other := range p.payouts {
			if no := []byte(other.No); bytes.Contains(file, no) && !bytes.Contains(said, no) {
				t.Errorf("the evidence of %s names %s", of.No, other.No)
			}
		}
	}
}

// shop decides commands and stores their events.
type shop struct {
	*testing.T
	log    *projtest.Log
	m      *domain.Merchant
	policy domain.PolicyPublished
	now    time.Time
}

var (
	owner     = domain.Actor{Role: domain.RoleOwner, ID: "boss"}
	platform  = domain.Actor{Role: domain.RolePlatform}
	processor = domain.Actor{Role: domain.RoleProcessor}
)

func cny(minor int64) domain.Money { return domain.Money{Minor: minor, Currency: "CNY"} }

func newShop(t *testing.T, policy domain.Policy) *shop {
	t.Helper()
	s := &shop{
		T: t, log: projtest.NewLog(), m: domain.NewMerchant("m1"), now: time.Date(2026, 3, 1, 9, 0, 0, 0, time.UTC),
		policy: domain.PolicyPublished{Name: "default", Version: 1, Policy: policy},
	}
	s.do(platform, domain.RegisterMerchant{
		Profile: domain.Profile{Zone: "UTC", Currency: "CNY", Policy: "default"}, Owner: domain.Operator{ID: "boss", Phone: domain.Subject{Pseudonym: "ph_1", Commitment: "c"}},
	}, "MerchantRegistered")
	s.do(platform, domain.CreditWallet{Money: cny(500_00), Reference: "opening"}, "WalletCredited")
	s.do(owner, domain.OpenService{Agreement: "1"}, "PolicyAdopted")
	return s
}

// do fails the test unless the command's first event is of the wanted type.
func (s *shop) do(by domain.Actor, command domain.Command, want string) domain.Event {
	s.Helper()
	events := s.try(by, command)
	if len(events) == 0 || domain.TypeName(events[0]) != want {
		s.Fatalf("%T: %+v", command, events)
	}
	return events[0]
}

// try stores whatever a valid command leads to.
func (s *shop) try(by domain.Actor, command domain.Command) []domain.Event {
	s.Helper()
	s.now = s.now.Add(time.Minute)
	meta := domain.Meta{ID: uuid.NewSHA1(uuid.Nil, []byte(s.now.String())), Actor: by, EffectiveAt: s.now, RecordedAt: s.now}
	events, meta, err := domain.Decide(s.m, command, meta, &s.policy)
	if err != nil {
		s.Fatalf("%T: %v", command, err)
	}
	if len(events) == 0 {
		return nil
	}
	write := eventstore.Write{Stream: domain.MerchantStream(s.m.ID), Expect: eventstore.At(s.m.Rev)}
	for i, e := range events {
		stored, err := domain.Encode(e, meta, i, len(events))
		if err != nil {
			s.Fatal(err)
		}
		write.Events = append(write.Events, eventstore.Event{ID: meta.EventID(i), Type: stored.Type, Version: stored.Version, RecordedAt: s.now, Data: stored.Data, Meta: stored.Meta})
		domain.Apply(s.m, e, meta, s.m.Rev+1)
	}
	if _, err := s.log.Append(s.Context(), write); err != nil {
		s.Fatalf("%T: %v", command, err)
	}
	return events
}

// mark is in everything that is recorded about a customer.
func mark(customer int) string { return fmt.Sprintf("MARK%d", customer) }

// request pays every customer to the same account.
func (s *shop) request(customer int, earlier, want string) domain.Event {
	s.Helper()
	m := mark(customer)
	return s.do(owner, domain.RequestPayout{PayoutTerms: domain.PayoutTerms{
		Money: cny(10_00), Reason: "quality", Entry: "api", OrderNo: "order-" + m, Order: &domain.OrderFacts{ID: "order-" + m, Total: cny(80_00)},
		Customer: &domain.Subject{Pseudonym: "cu_" + m, Commitment: m}, Payee: "pa_" + m,
		Account:   &domain.PayeeAccount{Pseudonym: "pa_" + m, ID: "ac_shared", Origin: domain.PayeeAdded},
		BuyerNote: "buyer " + m, InternalNote: "internal " + m, External: "claim-" + m, Earlier: earlier,
	}}, want)
}

// busyShop has three payouts that share an account, an SMS code and a statement, each with a case
// and an attachment, and a fourth request that the account's limit refuses.
func busyShop(t *testing.T) *projtest.Log {
	t.Helper()
	s := newShop(t, domain.Policy{PayeeCustomersMax: 3})
	var all []string
	for customer := range 3 {
		all = append(all, s.request(customer, "", "PayoutRequested").(domain.PayoutRequested).Payout)
	}
	refused := s.request(3, "", "PayoutRefused").(domain.PayoutRefused).Payout
	code := s.do(owner, domain.ResendSMS{Payout: all[0], Payouts: &all}, "SMSChallengeIssued").(domain.SMSChallengeIssued)
	s.do(owner, domain.ConfirmSMS{Payout: all[0], Code: "123456"}, "SMSAttempted")
	s.do(owner, domain.CompareSMS{Payout: all[0], Challenge: code.Challenge, Attempt: 1, Matched: true}, "SMSConfirmed")
	statement := domain.ImportStatement{Statement: "S1", Rail: "bank", From: s.now, To: s.now.Add(time.Hour), Currency: "CNY"}
	for customer, no := range all {
		s.do(processor, domain.SubmitPayout{Payout: no, Rail: "bank"}, "PayoutSubmitted")
		statement.Lines = append(statement.Lines, domain.StatementLine{Reference: no, Money: cny(10_00), Outcome: domain.LinePaid, RailID: "tx-" + mark(customer)})
	}
	statement.Lines = append(statement.Lines, domain.StatementLine{Reference: "stranger-" + mark(4), Money: cny(1_00), Outcome: domain.LinePaid})
	s.do(platform, statement, "StatementImported")
	for customer, no := range append(all, refused) {
		m := mark(customer)
		opened := s.do(platform, domain.OpenDispute{
			Payout: no, Why: "complaint " + m, Refused: &domain.RefusedRequest{OrderNo: "order-" + m, Pseudonym: "cu_" + m, RequestedAt: s.now},
		}, "DisputeOpened").(domain.DisputeOpened)
		s.do(owner, domain.ReplyToDispute{Payout: no, Dispute: opened.Dispute, Text: "reply " + m}, "DisputeReplied")
		s.do(platform, domain.AttachFile{RequestedBy: owner.String(), FileAttached: domain.FileAttached{
			Payout: no, Kind: domain.AttachmentUpload, SHA256: fmt.Sprintf("%x", sha256.Sum256([]byte(m))), Bytes: int64(len(m)), MediaType: "image/png",
		}}, "FileAttached")
	}
	return s.log
}

func TestNothingAboutOtherCustomers(t *testing.T) {
	p := newProver(t, busyShop(t))
	say := texts.In("en").Say
	for customer, of := range p.payouts {
		file, b, alone := p.verified(of, false)
		everything, all, whole := p.verified(of, true)
		for other := range 5 {
			if other == customer {
				continue
			}
			planted := []string{mark(other)}
			if other < len(p.payouts) {
				planted = append(planted, p.payouts[other].No)
			}
			for _, value := range planted {
				if bytes.Contains(file, []byte(value)) || !bytes.Contains(everything, []byte(value)) {
					t.Errorf("customer %d: %s must be in the whole bundle only", customer, value)
				}
			}
		}
		for _, own := range []string{"internal ", "complaint ", "reply "} {
			if !bytes.Contains(file, []byte(own+mark(customer))) {
				t.Errorf("customer %d: the bundle lacks its own %q", customer, own)
			}
		}
		if diff := cmp.Diff(asJSON(t, []any{whole.Story.Decision, replay.Conclude(whole.Story.Story)}), asJSON(t, []any{alone.Story.Decision, replay.Conclude(alone.Story.Story)})); diff != "" {
			t.Errorf("customer %d (-whole +alone):\n%s", customer, diff)
		}
		if shared := customer < 3; shared != (len(b.Withheld) > 0) || len(all.Withheld) > 0 || len(alone.Attachments) != 1 {
			t.Errorf("customer %d: withheld %v, attachments %v", customer, b.Withheld, alone.Attachments)
		}
		for _, c := range []struct {
			*bundle.Bundle
			*bundle.Checked
			replayed bool
		}{{b, alone, false}, {all, whole, true}} {
			proven, not := c.Claims(c.Checked, "en")
			if c.Replayed != c.replayed || slices.Contains(proven, say("evidence.told", "payout", of.No)) != c.replayed || slices.Contains(not, say("evidence.not.gaps")) == c.replayed {
				t.Errorf("customer %d, replayed %t:\n%s\nnot:\n%s", customer, c.replayed, strings.Join(proven, "\n"), strings.Join(not, "\n"))
			}
			if scope := (bundle.Line{Lang: "en", Text: say("evidence.scope")}); slices.Contains(c.Summary, scope) == c.replayed {
				t.Errorf("customer %d, replayed %t: summary %v", customer, c.replayed, c.Summary)
			}
		}
	}
}

// A follow-up passes the duplicate check because of the open case of its earlier payout. Naming
// another customer's payout as the earlier one does not disclose that case.
func TestFollowUp(t *testing.T) {
	s := newShop(t, domain.Policy{DuplicateMinutes: 60})
	similar := s.request(0, "", "PayoutRequested").(domain.PayoutRequested).Payout
	disputed := s.request(0, similar, "PayoutRequested").(domain.PayoutRequested).Payout
	s.do(owner, domain.CancelPayout{Payout: disputed}, "PayoutCancelled")
	s.do(platform, domain.OpenDispute{Payout: disputed, Why: "complaint"}, "DisputeOpened")
	s.request(0, disputed, "PayoutRequested")
	s.request(0, disputed, "PayoutRefused") // a case has one follow-up at a time
	s.request(1, disputed, "PayoutRequested")
	p := newProver(t, s.log)
	for i, of := range p.payouts {
		file, _, c := p.verified(of, false)
		if !c.Story.Decision.Again || i == 4 && bytes.Contains(file, []byte(mark(0))) {
			t.Errorf("request %d:\n%s", i, file)
		}
	}
}

// The state is right also when the latest events are withheld.
func TestStateAfterEachEvent(t *testing.T) {
	p := newProver(t, busyShop(t))
	for _, of := range p.payouts[:2] { // the first payout of a shared code, and another
		for ; len(of.Revisions) > 1; of.Revisions = of.Revisions[:len(of.Revisions)-1] {
			_, _, alone := p.verified(of, false)
			if _, _, whole := p.verified(of, true); alone.Story.State != whole.Story.State {
				t.Errorf("after revisions %v: %s, want %s", of.Revisions, alone.Story.State, whole.Story.State)
			}
		}
	}
}
