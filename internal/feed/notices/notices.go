// Package notices tells people of what waits for them: a payout that needs approval, one that
// failed, a balance that is low, a break between the books, an outcome that stays unknown, a
// dispute. They hear it in a group of WeCom, DingTalk or Feishu, or by e-mail. Package conditions
// uses the same channels.
//
// A notice names merchant, payout and amount. No code, phone number or account is ever in one.
package notices

import (
	"context"
	"slices"

	"github.com/amends-ledger/amends/internal/text/explain"
	"github.com/amends-ledger/amends/internal/text/texts"
)

// Channel is where people read.
type Channel interface {
	// Send hands over a message. An error says that it may not have arrived; one of the type
	// Refused, that it has, but not everywhere.
	Send(ctx context.Context, m Message) error
}

// Refused says who does not get a message that others have. It is not sent again: they would get it
// over and over.
type Refused struct{ Who string }

func (r *Refused) Error() string { return "some recipients were rejected: " + r.Who }

// Message is what people read: plain text.
type Message struct {
	Title string
	Lines []string
	More  string // follows the lines, and is never left out; "" for none
	Link  string // "": none
}

// Text is the message in at most so many bytes. Lines that have no room are left out.
func (m Message) Text(most int) string {
	room := most - len(m.Title) - len(m.More) - len(m.Link) - 4
	text := m.Title
	for _, line := range m.Lines {
		if room -= len(line) + 1; room < 0 {
			break
		}
		text += "\n" + line
	}
	for _, rest := range []string{m.More, m.Link} {
		if rest != "" {
			text += "\n" + rest
		}
	}
	return text
}

// What people can be told of.
const (
	Approval = "approval" // a payout waits for one
	Failed   = "failed"   // a payout has left its customer unpaid
	Expiring = "expiring" // an approval or a customer's link expires soon
	Declined = "declined" // a person rejected or cancelled somebody else's payout
	Balance  = "balance"  // a merchant's balance is low
	Break    = "break"    // the rail's books and ours differ

	Retrying = "refused" // a provider refuses a payout, which will be retried
	resumed  = "resumed" // it has accepted the retry, which the customer must confirm; part of the topic Retrying
	Unknown  = "unknown" // a payout's outcome stays unknown

	Dispute    = "dispute"     // a dispute was opened, or has a further complaint
	DisputeDue = "dispute_due" // the deadline of an open dispute is near
)

// The topics of conditions, which package conditions assigns and notifies.
const (
	Rail        = "rail"
	SMS         = "sms"
	Statement   = "statement"
	Funds       = "funds"
	Backup      = "backup"
	Recovery    = "recovery"
	Store       = "store"
	Server      = "server"
	Webhook     = "webhook"
	Certificate = "certificate"
	Token       = "token"
)

// eventTopics are those that a Teller finds in the log.
var eventTopics = []string{Approval, Failed, Expiring, Declined, Balance, Break, Retrying, Unknown, Dispute, DisputeDue}

// eventKinds are the kinds of message about them.
var eventKinds = append(slices.Clip(eventTopics), resumed)

func topicOf(kind string) string {
	if kind == resumed {
		return Retrying
	}
	return kind
}

// Kinds are all that a channel can choose from.
func Kinds() []string {
	return slices.Concat(eventTopics, []string{Rail, SMS, Statement, Funds, Backup, Recovery, Store, Server, Webhook, Certificate, Token})
}

// Test is what amends notices test sends.
func Test(l explain.Lang) Message { return Message{Title: texts.In(string(l)).Say("notice.test")} }
