package sms

import (
	"strings"

	"github.com/amends-ledger/amends/internal/text/redact"
)

// Redact returns a text without the number and the code of a message, however they are spelled there.
func Redact(m Message, text string) string {
	text = redact.Hide(text, redact.Phone(m.To, "[phone]"))
	if m.To != "" {
		text = strings.ReplaceAll(text, m.To, "[phone]") // what is no number, such as the name of an inbox
	}
	return redact.Hide(text, redact.Code(m.Code, "[code]"))
}
