package explain

import (
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/amends-ledger/amends/domain"
)

// Kind says what a code is of.
type Kind string

// Kinds of codes that have labels.
const (
	Reason         Kind = "reason"          // of a payout: price_difference, …
	State          Kind = "state"           // domain.PayoutState
	ServiceState   Kind = "service"         // domain.ServiceState; "" is never opened
	Entry          Kind = "entry"           // domain.Entries
	Confirm        Kind = "confirm"         // how a payout is confirmed: sms, exempt, approval
	Role           Kind = "role"            // domain.Role
	Permission     Kind = "permission"      // view, initiate, export
	OrderState     Kind = "order_state"     // domain.OrderStates
	Mode           Kind = "mode"            // cooperation mode
	EntityType     Kind = "entity"          // of a merchant
	Outcome        Kind = "outcome"         // of a dispute
	DisputeKind    Kind = "dispute_kind"    // domain.DisputeKinds
	DisputeSide    Kind = "dispute_side"    // customer, merchant, platform
	DisputeEntry   Kind = "dispute_entry"   // type of an entry in a dispute's history
	QuotaState     Kind = "quota"           // none, enabled, disabled
	WalletEntry    Kind = "wallet_entry"    // credit, debit, hold, release, pay, retake, return
	WalletCategory Kind = "wallet_category" // of a wallet entry or a voucher, such as top_up, paid or fee
	CommandName    Kind = "command"         // domain.CommandName
	BreakKind      Kind = "break"           // domain.BreakKinds
	Resolution     Kind = "resolution"      // of a break; an open list
	PayeeMode      Kind = "payee_mode"      // domain.PayeeModes
	PayeeOrigin    Kind = "payee_origin"    // domain.PayeeOrigin
	LineOutcome    Kind = "line"            // what a line of a statement says
	AttachmentKind Kind = "attachment"      // upload, receipt, statement_line
	NoReceipt      Kind = "no_receipt"      // why a payout has no receipt or statement line
)

// Label is what people call a code. A code without a label, such as a reason that
// a platform made up, is shown as it is.
func Label(l Lang, k Kind, code string) string { return in(l).label(k, code) }

func (t speaker) label(k Kind, code string) string {
	if label, ok := t.Text("label." + string(k) + "." + code); ok {
		return label
	}
	return code
}

// several joins the labels of codes.
func (t speaker) several(k Kind, codes []string) string {
	words := make([]string, len(codes))
	for i, code := range codes {
		words[i] = t.label(k, code)
	}
	return t.Join("list", words)
}

// Payee is a masked account for people, marked where it is not the order's:
// "bank:****9876 (not the order's account)". The API's word for an erased one is translated.
func Payee(l Lang, masked string, origin domain.PayeeOrigin) string {
	t := in(l)
	masked = t.label("payee", masked)
	if masked == "" || !origin.NotOnOrder() {
		return masked
	}
	return t.Say("named.payee.marked", "account", masked, "mark", t.label(PayeeOrigin, string(origin)))
}

// Account puts the type of a masked account into words: "Bank ****9876" for "bank:****9876".
func Account(l Lang, masked string) string {
	kind, rest, hasKind := strings.Cut(masked, ":")
	if name, known := in(l).Text("account.kind." + kind); hasKind && known {
		return name + " " + rest
	}
	return masked
}

// Figure writes a limit of a failure with its unit.
func Figure(l Lang, figure, unit string) string { return in(l).figure(figure, unit) }

// Actor is who gave a command, within a sentence: "agent amy", "the owner".
func Actor(l Lang, a domain.Actor) string { return in(l).actor(a) }

// FormerOwner takes the place of an actor's role in a sentence. No event has it.
const FormerOwner domain.Role = "former_owner"

func (t speaker) actor(a domain.Actor) string {
	name := "actor." + string(a.Role)
	if a.OnSeenLink() {
		name = "actor.customer.seen"
	}
	if _, ok := t.Text(name); !ok {
		return a.String()
	}
	return t.Say(name, "id", a.ID)
}

// Column is the heading of a column in tables, by its key in JSON and CSV. listing
// tells columns of the same key apart: "payouts", "wallet", "entries", "quota",
// "events", "agents". A key without a heading is shown as it is.
func Column(l Lang, listing, key string) string {
	t := in(l)
	if heading, ok := t.Text("column." + listing + "." + key); ok {
		return heading
	}
	if heading, ok := t.Text("column." + key); ok {
		return heading
	}
	return key
}

// Header is the heading of a column in an export: Column, with a capital where the
// language has them.
func Header(l Lang, listing, key string) string {
	heading := Column(l, listing, key)
	if l == Simplified || l == Traditional {
		return heading
	}
	first, size := utf8.DecodeRuneInString(heading)
	return string(unicode.ToUpper(first)) + heading[size:]
}
