package domain

import (
	"slices"
	"strings"
)

// The log has only the hash of an attached file. Its name and content may be personal data, and are
// stored where they can be erased. None of these events changes a merchant's state.

// Limits on uploads. The merchant's staff are one side, the platform and auditors another, and the
// customer a third, so that none can use up another's allowance.
const (
	MaxAttachmentBytes      = 5 << 20  // of one file
	MaxAttachments          = 20       // files of one side on one payout
	MaxAttachmentTotalBytes = 16 << 20 // their total size; two sides' fit into an evidence bundle
)

// Kinds of attachments.
const (
	AttachmentUpload        = "upload"         // from a person
	AttachmentReceipt       = "receipt"        // the provider's electronic receipt (电子回单)
	AttachmentStatementLine = "statement_line" // the payout's lines of an imported statement
)

// Reasons why a payout has no receipt or no statement line.
const (
	NoReceiptNotPaid        = "not_paid"
	NoReceiptNoName         = "no_name"         // the transfer was ordered without the payee's name
	NoReceiptTooOld         = "too_old"         // for the provider to issue one
	NoReceiptRailHasNone    = "rail_has_none"   // the rail issues none, or is no longer connected
	NoReceiptManualOutcome  = "manual_outcome"  // the provider never reported the payment, and issues none
	NoReceiptProviderFailed = "provider_failed" // the provider refused, or delivered no valid file
	NoReceiptNoStatement    = "no_statement"    // no imported statement has the payout yet
	NoReceiptErased         = "erased"          // the customer's personal data was erased
)

var noReceiptReasons = []string{
	NoReceiptNotPaid, NoReceiptNoName, NoReceiptTooOld, NoReceiptRailHasNone, NoReceiptManualOutcome,
	NoReceiptProviderFailed, NoReceiptNoStatement, NoReceiptErased,
}

// AttachFile records a file that was stored for a payout or one of its disputes.
type AttachFile struct {
	FileAttached
	// RequestedBy is the actor that requested the payout. It is needed only for a refused request,
	// which the merchant's state does not have.
	RequestedBy string `json:"requested_by,omitempty"`
}

// FileAttached records the hash of an attached file. The file was stored before the event.
type FileAttached struct {
	Payout          string `json:"payout_no"`
	Dispute         string `json:"dispute,omitempty"`          // omitted if the file belongs to the payout itself
	Kind            string `json:"kind"`                       // upload, receipt or statement_line
	SHA256          string `json:"sha256"`                     // SHA-256 of the content, in lowercase hexadecimal
	Bytes           int64  `json:"bytes"`                      // size of the file
	MediaType       string `json:"media_type"`                 // detected from the content
	CustomerVisible bool   `json:"customer_visible,omitempty"` // the file may be shown to the customer
	Masked          bool   `json:"masked,omitempty"`           // a receipt or statement line that shows no payee in full
}

// RequestReceipt asks for a payout's electronic receipt and statement line. Opening a dispute does so too.
type RequestReceipt struct {
	Payout      string `json:"payout_no"`
	RequestedBy string `json:"requested_by,omitempty"` // same as in AttachFile
}

// ReceiptRequested is the result of RequestReceipt. FileAttached or ReceiptUnavailable follows.
type ReceiptRequested struct {
	Payout string `json:"payout_no"`
}

// RecordNoReceipt records why a payout has no electronic receipt or no statement line.
type RecordNoReceipt struct {
	ReceiptUnavailable
	RequestedBy string `json:"requested_by,omitempty"` // same as in AttachFile
}

// ReceiptUnavailable is the result of RecordNoReceipt. A later attempt may still succeed.
type ReceiptUnavailable struct {
	Payout string `json:"payout_no"`
	Kind   string `json:"kind"` // receipt or statement_line
	// Reason is not_paid, no_name, too_old, rail_has_none, manual_outcome, provider_failed,
	// no_statement or erased.
	Reason string `json:"reason"`
	Code   string `json:"code,omitempty"` // the provider's error code
}

func (c AttachFile) spec() spec { return spec{name: "AttachFile", kind: ordinary, payout: c.Payout} }

func (c RequestReceipt) spec() spec {
	return spec{name: "RequestReceipt", kind: ordinary, payout: c.Payout}
}

func (c RecordNoReceipt) spec() spec {
	return spec{name: "RecordNoReceipt", kind: ordinary, payout: c.Payout}
}

func (c AttachFile) needs() []ColdKey { return disputeKeys(c.Payout) }

func (c AttachFile) decide(m *Merchant, meta Meta) ([]Event, error) {
	if err := c.check(); err != nil {
		return nil, err
	}
	roles := []Role{RoleOwner, RoleAgent, RolePlatform, RoleAuditor, RoleCustomer}
	if c.Kind != AttachmentUpload { // nobody can pass a file off as the provider's
		roles = []Role{RoleProcessor}
	}
	if failures := m.mayAttach(c.Payout, c.RequestedBy, meta, roles...); failures != nil {
		return refuse(c, c.Payout, failures...), nil
	}
	if meta.Actor.Role == RoleCustomer { // only to their own open case
		if _, failures := m.caseFor(c.Payout, c.Dispute, meta); failures != nil {
			return refuse(c, c.Payout, failures...), nil
		}
	}
	if no, n := parseDisputeID(c.Dispute); c.Dispute != "" && (no != c.Payout || m.findPayout(no) != nil && n > m.findPayout(no).Disputes) {
		return refuse(c, c.Payout, Failure{Rule: RuleDisputeMissing, Name: c.Dispute}), nil
	}
	return []Event{c.FileAttached}, nil
}

func (c *AttachFile) check() error {
	switch {
	case c.Kind != AttachmentUpload && c.Kind != AttachmentReceipt && c.Kind != AttachmentStatementLine:
		return &Invalid{"kind", "must be " + AttachmentUpload + ", " + AttachmentReceipt + " or " + AttachmentStatementLine}
	case len(c.SHA256) != 64 || strings.Trim(c.SHA256, "0123456789abcdef") != "":
		return &Invalid{"sha256", "must be 64 lowercase hexadecimal digits"}
	case c.Bytes < 1 || c.Bytes > MaxAttachmentBytes:
		return &Invalid{"bytes", "must be between 1 and " + itoa(MaxAttachmentBytes)}
	}
	if err := checkOptionalID("dispute", c.Dispute, MaxReferenceBytes); err != nil {
		return err
	}
	return checkID("media_type", c.MediaType, MaxIDBytes)
}

func (c RequestReceipt) decide(m *Merchant, meta Meta) ([]Event, error) {
	if failures := m.mayAttach(c.Payout, c.RequestedBy, meta, RoleOwner, RolePlatform, RoleAuditor); failures != nil {
		return refuse(c, c.Payout, failures...), nil
	}
	return []Event{ReceiptRequested{Payout: c.Payout}}, nil
}

func (c RecordNoReceipt) decide(m *Merchant, meta Meta) ([]Event, error) {
	if c.Kind != AttachmentReceipt && c.Kind != AttachmentStatementLine {
		return nil, &Invalid{"kind", "must be " + AttachmentReceipt + " or " + AttachmentStatementLine}
	}
	if !slices.Contains(noReceiptReasons, c.Reason) {
		return nil, &Invalid{"reason", "must be one of " + strings.Join(noReceiptReasons, ", ")}
	}
	if err := checkOptionalID("code", c.Code, MaxReferenceBytes); err != nil {
		return nil, err
	}
	if failures := m.mayAttach(c.Payout, c.RequestedBy, meta, RoleProcessor); failures != nil {
		return refuse(c, c.Payout, failures...), nil
	}
	return []Event{c.ReceiptUnavailable}, nil
}

// mayAttach is why the actor may not add to the files of a payout or a refused request; nil if it may.
// An agent may add only to its own.
func (m *Merchant) mayAttach(no, requestedBy string, meta Meta, roles ...Role) []Failure {
	if failures := m.only(meta, roles...); failures != nil {
		return failures
	}
	requester := ParseActor(requestedBy)
	if p := m.findPayout(no); p != nil {
		requester = p.By
	} else if requestedBy == "" || !IsPayoutNo(no) {
		return []Failure{{Rule: RulePayoutMissing, Name: no}}
	}
	a := meta.Actor
	if (a.Role == RoleOwner || a.Role == RoleAgent) && m.account(a) == nil || a.Role == RoleAgent && a != requester {
		return []Failure{{Rule: RuleRoleForbidden, Name: a.String()}}
	}
	return nil
}

func (e FileAttached) spec() eventSpec     { return eventSpec{"FileAttached", 1, e.Payout, none} }
func (e ReceiptRequested) spec() eventSpec { return eventSpec{"ReceiptRequested", 1, e.Payout, none} }

func (e ReceiptUnavailable) spec() eventSpec {
	return eventSpec{"ReceiptUnavailable", 1, e.Payout, none}
}

func (FileAttached) apply(*Merchant, Meta)       {}
func (ReceiptRequested) apply(*Merchant, Meta)   {}
func (ReceiptUnavailable) apply(*Merchant, Meta) {}
