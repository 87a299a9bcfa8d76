package types

import "time"

// Attachment describes a file that is attached to a payout or one of its disputes.
type Attachment struct {
	SHA256          string    `json:"sha256" doc:"SHA-256 of the content, in hexadecimal. It identifies the file within its payout"`
	PayoutNo        string    `json:"payout_no"`
	Dispute         string    `json:"dispute,omitempty" doc:"Omitted if the file belongs to the payout itself"`
	Kind            string    `json:"kind" doc:"upload, receipt or statement_line" example:"upload"`
	Name            string    `json:"name,omitempty" doc:"Omitted unless the file is readable" example:"chat.png"`
	MediaType       string    `json:"media_type" doc:"Detected from the content" example:"image/png"`
	Bytes           int64     `json:"bytes"`
	CustomerVisible bool      `json:"customer_visible" doc:"The file may be shown to the customer"`
	AttachedBy      string    `json:"attached_by" example:"agent/amy"`
	AttachedAt      time.Time `json:"attached_at"`
	Erased          bool      `json:"erased" doc:"The name and the content were erased"`
	Readable        bool      `json:"readable" doc:"The caller can download the file"`
}

// Attachments are the files of a payout and of its disputes, oldest first.
type Attachments struct {
	Attachments   []Attachment  `json:"attachments"`
	Receipt       ReceiptStatus `json:"receipt" doc:"The provider's electronic receipt"`
	StatementLine ReceiptStatus `json:"statement_line" doc:"The payout's line of an imported statement"`
}

// Values of ReceiptStatus.Status.
const (
	ReceiptNotRequested = "not_requested"
	ReceiptPending      = "pending"
	ReceiptAttached     = "attached"
	ReceiptUnavailable  = "unavailable"
)

// ReceiptStatus says whether a payout has a receipt or a statement line, or why not.
type ReceiptStatus struct {
	Status string `json:"status" doc:"not_requested, pending, attached or unavailable" example:"attached"`
	SHA256 string `json:"sha256,omitempty" doc:"Of the newest file, if attached"`
	Reason string `json:"reason,omitempty" doc:"If unavailable: not_paid, no_name, too_old, rail_has_none, manual_outcome, provider_failed, no_statement or erased"`
	Code   string `json:"code,omitempty" doc:"The provider's error code"`
	Why    string `json:"why,omitempty" doc:"The reason in the caller's language"`
}

// AttachmentUpload is a file to attach.
type AttachmentUpload struct {
	Name            string // optional
	Dispute         string // "" attaches it to the payout itself
	CustomerVisible bool
	Content         []byte
}

// AttachmentFile is a downloaded attachment.
type AttachmentFile struct {
	Name      string // safe to save under
	MediaType string
	Content   []byte
}
