package replay

import (
	"cmp"
	"slices"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
)

// Conclusion is what a reader of a story needs first. It is read from the payout's own events and
// needs no other state, apart from Payee.Masked, Promise, PaidBy and a Proof of the kind ProofStatement, which the
// story has from its caller.
type Conclusion struct {
	Promise   *domain.PromiseSummary  `json:"promise,omitempty"`    // as in Story
	FollowUps []domain.PromiseSummary `json:"follow_ups,omitempty"` // likewise
	Rests     []Rest                  `json:"rests_owed,omitempty"` // likewise

	State        domain.PayoutState `json:"state"`
	Currency     domain.Currency    `json:"currency,omitempty"`
	Amount       string             `json:"amount"`
	Order        string             `json:"order_no,omitempty"`
	Customer     string             `json:"customer,omitempty"` // pseudonym
	Reason       string             `json:"reason,omitempty"`
	ReasonLabel  string             `json:"reason_label,omitempty"`
	BuyerNote    string             `json:"buyer_note,omitempty"`
	InternalNote string             `json:"internal_note,omitempty"`
	Ticket       string             `json:"ticket,omitempty"` // the request's external field

	Decisions []Ruling `json:"decisions,omitempty"` // oldest first

	Requested Act  `json:"requested"`
	Approved  *Act `json:"approved,omitempty"` // the latest approval; Decisions has all
	Rejected  *Act `json:"rejected,omitempty"`
	Confirmed *Act `json:"confirmed,omitempty"` // with an SMS code
	Exempt    bool `json:"exempt,omitempty"`    // authorized without a code

	CoveredBy    string `json:"covered_by,omitempty"`    // the challenge whose code covers the payout
	SelfApproved bool   `json:"self_approved,omitempty"` // by the requester, as owner and administrator
	NeedsReview  bool   `json:"needs_review,omitempty"`  // in place of an approval of its account
	Reviewed     *Act   `json:"reviewed,omitempty"`

	// Separation is how the requester and the approver are connected: one of the Separation
	// constants, or "" if the log shows no connection.
	Separation string `json:"separation,omitempty"`
	// SelfApprovals are the requester's refused attempts to approve the payout.
	SelfApprovals []Act `json:"self_approvals_refused,omitempty"`
	// Granted has the first act under each credential that somebody else reset or issued.
	Granted []Act `json:"granted_access,omitempty"`

	Payee *Payee `json:"payee,omitempty"`
	// Source is how the account was obtained: one of the Source constants, or "" without an account.
	Source string `json:"account_source,omitempty"`
	// Supplied is set if the merchant's staff supplied details of the order.
	Supplied domain.OrderSupply `json:"order_supplied,omitzero"`
	// Links are the payout's claim links, oldest first.
	Links []Link `json:"claim_links,omitempty"`
	// AwaitsAccount reports that the customer was to supply the account and has not.
	AwaitsAccount bool    `json:"awaits_account,omitempty"`
	Proofs        []Proof `json:"proofs"`
	// NoReceipt is the reason why the provider's receipt is unavailable, if it was requested in vain.
	NoReceipt string `json:"no_receipt,omitempty"`

	// Refusals are the rules that refused the request or its submission, the deciding one first. Excess are those
	// that made it need approval. With neither, every check passed.
	Refusals []domain.Failure `json:"refusals,omitempty"`
	Excess   []domain.Failure `json:"excess,omitempty"`
	// StoppedBy are the rules that kept an expired payout from going on.
	StoppedBy []domain.Failure `json:"stopped_by,omitempty"`

	Replaces   string `json:"replaces,omitempty"`
	ReplacedBy string `json:"replaced_by,omitempty"`
	// Instead is the payout that has taken its place since its latest outcome.
	Instead string `json:"instead_payout_no,omitempty"`
	PaidBy  string `json:"paid_by,omitempty"` // as in Story
	// Closed is a person's decision, since its latest outcome, that the customer will not be paid.
	Closed *Act `json:"closed,omitempty"`
	// Simulated is set if the payout went to the sandbox. No money moved, whatever Proofs say.
	Simulated bool `json:"simulated,omitempty"`
	// Voided is set if the payout was a test, which counts for nothing.
	Voided *Act `json:"voided,omitempty"`

	Disputes []Dispute `json:"disputes,omitempty"` // oldest first
	Breaks   []Break   `json:"breaks,omitempty"`   // likewise
}

// Dispute is a case about the payout.
type Dispute struct {
	ID         string      `json:"dispute"`
	Complaints []Complaint `json:"complaints"` // none if the case only records a repayment
	// State is open, resolved or unsettled. It is absent if the story does not cover the case's follow-up.
	State string `json:"state,omitempty"`

	// The others are set once the case is resolved.
	Outcome   string        `json:"outcome,omitempty"`
	Reason    string        `json:"reason,omitempty"`
	Resolved  *Act          `json:"resolved,omitempty"`
	FollowUp  string        `json:"follow_up,omitempty"`
	Recovered *domain.Money `json:"recovered,omitempty"` // as recorded with the outcome
	Corrected *domain.Money `json:"corrected,omitempty"` // by how much that was lowered since

	RepaidBy      string `json:"repaid_by,omitempty"` // one of domain.Repayers
	BankReference string `json:"bank_reference,omitempty"`

	openedAt        time.Time
	opened, changed int64 // revisions
	restOwed        bool
}

// Complaint opened or joined a case.
type Complaint struct {
	Side    string        `json:"side"`
	Kind    string        `json:"kind,omitempty"`
	Claimed *domain.Money `json:"claimed,omitempty"`
	Why     string        `json:"why,omitempty"`
}

// Act is who did something, and when.
type Act struct {
	By  string    `json:"by"`            // "role/account"
	Via string    `json:"via,omitempty"` // the platform account that acted for By
	At  time.Time `json:"at"`
	Why string    `json:"why,omitempty"`

	Person     string `json:"person,omitempty"`     // as domain.Meta.Person
	Credential string `json:"credential,omitempty"` // as domain.Meta.Credential
}

func (s *Step) act(why string) Act {
	return Act{By: s.By, Via: s.Via, At: s.EffectiveAt, Why: why, Person: s.Person, Credential: s.Credential}
}

// Kinds of proof.
const (
	ProofProvider  = "provider"  // the provider reported the outcome
	ProofRecorded  = "recorded"  // a person entered the outcome, or imported a statement that shows it
	ProofStatement = "statement" // a statement has a matching line for the payment
	ProofReceipt   = "receipt"   // the provider's electronic receipt is attached
)

// Proof is one piece of evidence of what became of the money.
type Proof struct {
	Kind      string             `json:"kind"`
	Outcome   domain.PayoutState `json:"outcome"` // PAID, FAILED or RETURNED
	Rail      string             `json:"rail,omitempty"`
	Reference string             `json:"reference,omitempty"` // ours, as the provider was given it
	RailID    string             `json:"rail_id,omitempty"`   // the provider's transaction ID
	Code      string             `json:"code,omitempty"`      // of a failure or return
	By        string             `json:"by,omitempty"`        // ProofRecorded
	Person    string             `json:"person,omitempty"`    // ProofRecorded: the person behind By
	Evidence  string             `json:"evidence,omitempty"`  // ProofRecorded: what that person cited
	Statement string             `json:"statement,omitempty"` // ProofStatement
	SHA256    string             `json:"sha256,omitempty"`    // ProofReceipt
	At        time.Time          `json:"at,omitzero"`
}

// Conclude reads the conclusion from a story. It skips events that this release does not know.
func Conclude(s *Story) Conclusion {
	c := Conclusion{State: s.State, Currency: s.Currency, Amount: s.Amount, Payee: s.Payee, Proofs: []Proof{}, Breaks: s.Breaks, PaidBy: s.PaidBy}
	reference, decisions := "", newRulings(&s.Decision.Policy)
	var closing *Act
	for i := range s.Steps {
		step := &s.Steps[i]
		e, err := domain.Decode(step.Type, step.Version, step.Said)
		if err != nil {
			continue
		}
		if submitted, ok := e.(domain.PayoutSubmitted); ok {
			reference, c.Simulated = submitted.Reference, submitted.Rail == types.SandboxRail
		}
		decisions.note(e, step)
		c.noteDecision(e, step)
		c.notePerson(e, step)
		c.noteSource(e, step)
		c.noteProof(e, step, reference)
		c.noteDispute(e, step)
		c.noteChain(e, step, closing)
		closing = cmp.Or(c.Closed, closing)
	}
	for _, b := range s.Breaks {
		if b.Closed != nil {
			c.noteCredential(*b.Closed)
		}
	}
	if s.Decision.Outcome == domain.ConfirmRecovered {
		c.dropAssumptions()
	}
	c.notePromise(s.Promise)
	c.noteFollowUps(s)
	c.Decisions = decisions.all
	if c.State == domain.Expired {
		c.StoppedBy = decisions.obstacles()
	}
	c.AwaitsAccount = c.AwaitsAccount && c.Payee == nil && reference == ""
	if s.Statement != "" && c.Voided == nil {
		c.Proofs = append(c.Proofs, Proof{Kind: ProofStatement, Outcome: domain.Paid, Statement: s.Statement})
	}
	return c
}

// dropAssumptions removes what the booking of a lost payout only seems to say. It has the order's account,
// whichever was paid, and is issued in the requester's name, whoever recorded the payment.
func (c *Conclusion) dropAssumptions() {
	c.Payee, c.Source = nil, ""
	if len(c.Proofs) > 0 {
		c.Proofs[0].By, c.Proofs[0].Person = "", ""
	}
}

func (c *Conclusion) noteDecision(e domain.Event, step *Step) {
	act := step.act("")
	switch e := e.(type) {
	case domain.PayoutRequested:
		c.noteRequest(&e.PayoutTerms, e.Labels, act)
		c.Refusals, c.AwaitsAccount = nil, e.Claim == domain.ClaimAccount // a booking after a restore overrides a refused retry
		c.Excess, c.CoveredBy, c.NeedsReview = domain.Each(e.Excess), e.Cover, e.Review != ""
	case domain.PayoutRefused:
		c.noteRequest(&e.PayoutTerms, e.Labels, act)
		c.Refusals = e.Failures
	case domain.ApprovalRequested:
		for _, f := range e.Excess {
			if c.Approved != nil || !slices.Contains(c.Excess, f) { // else it has been waiting already
				c.Excess = append(c.Excess, f)
			}
		}
		c.Approved = nil // an account from a claim link may need a second approval
	case domain.PayoutApproved:
		act.Why, c.Approved, c.SelfApproved = e.Why, &act, e.Self
		if !e.Self {
			c.Separation = cmp.Or(separation(&c.Requested, &act), c.Separation)
		}
	case domain.PayoutClaimed:
		if e.Review != "" {
			c.NeedsReview, c.Reviewed = true, nil
		}
	case domain.PayoutReviewed:
		c.Reviewed = &act
	case domain.SMSConfirmed:
		c.Confirmed = &act
	case domain.PayoutRejected:
		act.Why, c.Rejected, c.Refusals = e.Why, &act, domain.Each(e.Failures)
	case domain.PayoutAuthorized:
		if c.Exempt = e.By == domain.ConfirmExempt; e.By == domain.ConfirmBySMS && c.Confirmed == nil {
			c.Confirmed = &act
		}
	}
}

func (c *Conclusion) noteRequest(t *domain.PayoutTerms, labels domain.Labels, act Act) {
	c.Requested, c.Order, c.Reason, c.ReasonLabel = act, orderOf(t), t.Reason, labels.ReasonLabel
	if c.Source = sourceOf(t); t.Order != nil {
		c.Supplied = t.Order.Supplied
	}
	c.BuyerNote, c.InternalNote, c.Ticket = t.BuyerNote, t.InternalNote, t.External
	if t.Customer != nil {
		c.Customer = t.Customer.Pseudonym
	}
}

func (c *Conclusion) noteProof(e domain.Event, step *Step, reference string) {
	outcome := func(p Proof) {
		if p.Kind, p.At = ProofProvider, step.EffectiveAt; p.Evidence != "" {
			p.Kind, p.By, p.Person = ProofRecorded, step.By, step.Person
		}
		p.Reference = cmp.Or(p.Reference, reference)
		c.Proofs = append(c.Proofs, p)
	}
	switch e := e.(type) {
	case domain.PayoutPaid:
		outcome(Proof{Outcome: domain.Paid, Rail: e.Rail, Reference: e.Reference, RailID: e.RailID, Evidence: e.Evidence})
	case domain.PayoutFailed:
		outcome(Proof{Outcome: domain.Failed, Rail: e.Rail, Reference: e.Reference, Code: e.Code, Evidence: e.Evidence})
	case domain.PayoutReturned:
		outcome(Proof{Outcome: domain.Returned, Rail: e.Rail, RailID: e.RailID, Code: e.Code, Evidence: e.Evidence})
	case domain.PayoutVoided: // the sandbox's word proves nothing
		c.Proofs, c.Voided = []Proof{}, new(step.act(""))
	case domain.ReturnReversed:
		c.Proofs = slices.DeleteFunc(c.Proofs, func(p Proof) bool { return p.Outcome == domain.Returned })
	case domain.FileAttached:
		known := slices.ContainsFunc(c.Proofs, func(p Proof) bool { return p.SHA256 == e.SHA256 })
		if e.Kind == domain.AttachmentReceipt && !known {
			c.Proofs, c.NoReceipt = append(c.Proofs, Proof{Kind: ProofReceipt, Outcome: domain.Paid, SHA256: e.SHA256, At: step.EffectiveAt}), ""
		}
	case domain.ReceiptUnavailable:
		if e.Kind == domain.AttachmentReceipt {
			c.NoReceipt = e.Reason
		}
	}
}

func (c *Conclusion) noteDispute(e domain.Event, step *Step) {
	of := func(id string) *Dispute { // only the latest case can be open
		if len(c.Disputes) == 0 || c.Disputes[len(c.Disputes)-1].ID != id {
			c.Disputes = append(c.Disputes, Dispute{ID: id})
		}
		return &c.Disputes[len(c.Disputes)-1]
	}
	switch e := e.(type) {
	case domain.DisputeOpened:
		of(e.Dispute).Complaints = []Complaint{{cmp.Or(e.Side, domain.SideOf(domain.ParseActor(step.By))), e.Kind, e.Claimed, e.Why}}
		of(e.Dispute).openedAt, of(e.Dispute).opened = step.EffectiveAt, step.Revision
	case domain.DisputeJoined:
		d := of(e.Dispute)
		d.Complaints = append(d.Complaints, Complaint{e.Side, e.Kind, e.Claimed, e.Why})
	case domain.DisputeResolved:
		d := of(e.Dispute)
		d.Outcome, d.Reason, d.FollowUp, d.Recovered = e.Outcome, e.Reason, e.FollowUp, e.Recovered
		d.RepaidBy, d.BankReference, d.Resolved = e.RepaidBy, e.BankReference, new(step.act(e.Why))
		d.changed, d.restOwed = step.Revision, e.RestOwed
		saysNothing := slices.Equal(d.Complaints, []Complaint{{Side: domain.SidePlatform}})
		if saysNothing && e.Recovered != nil && d.openedAt.Equal(step.EffectiveAt) { // see domain.RecordRecovery
			d.Complaints = []Complaint{}
		}
	case domain.DisputeSettled:
		if i := slices.IndexFunc(c.Disputes, func(d Dispute) bool { return d.ID == e.Dispute }); i >= 0 {
			c.Disputes[i].changed, c.Disputes[i].restOwed = step.Revision, false
		}
	}
}
