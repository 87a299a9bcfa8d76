// Package smscause names the reasons why a provider definitely does not send or deliver an SMS.
// Adapters map their codes to a Cause, the event log stores it as text, and Explain turns that
// text into the problem and its fix in the reader's language.
package smscause

import (
	"regexp"
	"strings"
	"unicode"

	"github.com/amends-ledger/amends/internal/text/texts"
)

// Cause is a kind of refusal, whichever provider reports it. Events store its value, so a value
// never changes.
type Cause string

// The causes. Each has a message sms.cause.VALUE and its fix, sms.cause.VALUE.try.
const (
	PhoneLimit   Cause = "PHONE_LIMIT"   // of one number, for an hour or a day
	AccountLimit Cause = "ACCOUNT_LIMIT" // of the whole account, for a day or a month
	NoCredit     Cause = "NO_CREDIT"
	Account      Cause = "ACCOUNT"      // locked, or the service is not activated
	Credentials  Cause = "CREDENTIALS"  // wrong, or without permission
	Address      Cause = "IP_ADDRESS"   // of this server
	Clock        Cause = "CLOCK"        // of this server
	Signature    Cause = "SIGNATURE"    // the sender's name (签名), not the request's signature
	Unregistered Cause = "UNREGISTERED" // the provider approved the signature, the carriers have not
	Template     Cause = "TEMPLATE"
	Variables    Cause = "VARIABLES"
	Content      Cause = "CONTENT"
	Number       Cause = "NUMBER"
	Region       Cause = "REGION"      // of the number
	Blocked      Cause = "BLOCKED"     // the number opted out or is on a blocklist
	Unreachable  Cause = "UNREACHABLE" // the phone
	Other        Cause = "REFUSED"     // definite, with a code that the adapter does not know
)

// Record is the text to store for a cause and the provider's code: "CAUSE (code): problem; fix".
// The English words are for readers of logs and raw events.
func (c Cause) Record(code string) string {
	return string(c) + " (" + code + "): " + c.words(texts.In("en"), "")
}

// Err is an error that reads as Record and wraps kind, whose own text it leaves out.
func (c Cause) Err(code string, kind error) error { return &refusal{c.Record(code), kind} }

type refusal struct {
	text string
	kind error
}

func (r *refusal) Error() string { return r.text }
func (r *refusal) Unwrap() error { return r.kind }

func (c Cause) words(l *texts.Language, code string) string {
	name := "sms.cause." + string(c)
	return l.Say("sms.refusal", "what", l.Say(name), "code", code, "fix", l.Say(name+".try"))
}

var recorded = regexp.MustCompile(`^([A-Z_]+) \(([^()]*)\): `)

// parse reads what Record wrote. Other text, and a cause from a newer release, is not ok.
func parse(l *texts.Language, why string) (c Cause, code string, ok bool) {
	match := recorded.FindStringSubmatch(why)
	if match == nil {
		return "", "", false
	}
	_, ok = l.Text("sms.cause." + match[1])
	return Cause(match[1]), match[2], ok
}

// Explain translates a stored reason. One that names no cause is returned unchanged.
func Explain(l *texts.Language, why string) string {
	if c, code, ok := parse(l, why); ok {
		return c.words(l, code)
	}
	return why
}

// otherReasons match the English reasons that name no cause. The first match counts.
var otherReasons = []struct{ part, message string }{
	{"SMS_LIMIT_EXCEEDED", "refusal.SMS_LIMIT_EXCEEDED"},
	{"rate limit", "sms.failure.soon"},
	{"no response", "sms.failure.unanswered"},
	{"read response", "sms.failure.unanswered"},
}

// providerCode matches an HTTP status, or a code such as isv.BUSINESS_LIMIT_CONTROL.
var providerCode = regexp.MustCompile(`returned ([\w.:-]*[A-Z\d][\w]*)|^([\w.:-]+)$`)

// Describe is Explain for staff, who may not read English. In another language, it also puts into words a
// reason that names no cause, and keeps only the provider's code of it.
func Describe(l *texts.Language, why string) string {
	isChinese := strings.ContainsFunc(why, func(r rune) bool { return unicode.Is(unicode.Han, r) })
	if explained := Explain(l, why); explained != why || why == "" || isChinese || l == texts.In("en") {
		return explained
	}
	for _, reason := range otherReasons {
		if strings.Contains(why, reason.part) {
			return l.Say(reason.message)
		}
	}
	code := ""
	if match := providerCode.FindStringSubmatch(why); match != nil {
		code = match[1] + match[2]
	}
	return l.Say("sms.failure.other", "code", code)
}

// Advice qualifies the advice to resend a code: after a definite refusal, resending works only
// once the cause is gone.
func Advice(l *texts.Language, why, resend string) string {
	if _, _, ok := parse(l, why); ok {
		return l.Say("sms.then", "resend", resend)
	}
	return resend
}
