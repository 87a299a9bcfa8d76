// Package provider is what the adapters of payment providers share: quoting a provider's error
// message without personal data, recognising masked values, and encoding order settings.
package provider

import (
	"context"
	"encoding/json"
	"net/http"
	"regexp"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/network/failedcall"
	"github.com/amends-ledger/amends/internal/text/redact"
	"github.com/amends-ledger/amends/rails"
)

// maxMessage limits a quoted message, in characters. Together with an explanation it fits the 400
// bytes that an event stores of a reason.
const maxMessage = 70

var (
	link  = regexp.MustCompile(`(解决方案[:：]\s*)?https?://[!-~]*`) // Alipay appends one with a new trace ID each time
	ascii = regexp.MustCompile(`[!-~]+`)
)

// Explain is our explanation of an error code followed by the provider's message, which often is
// the only thing that tells causes apart. The payee, if known, and whatever looks like an account
// are removed from the message.
func Explain(explanation, message string, payee rails.Account) string {
	message = payee.Hide(link.ReplaceAllString(message, ""))
	// PlainText hides whole words, and a Chinese sentence would be a single one.
	message = rails.PlainText(ascii.ReplaceAllString(message, " $0 "))
	if message = strings.Trim(Truncate(message, maxMessage), " ，,"); message == "" {
		return explanation
	}
	return explanation + " (" + message + ")"
}

// About marks the calls for a payment, so that the record of a failed one has its reference, and
// neither its payee nor its note.
func About(ctx context.Context, p rails.Payment) context.Context {
	return failedcall.About(ctx, p.Reference, func(text string) string {
		return p.Account.Hide(redact.Hide(text, redact.Text(p.Note, redact.Mask)))
	})
}

// Refused reports whether an HTTP status is a client error that waiting does not clear.
func Refused(status int) bool {
	return status/100 == 4 && status != http.StatusRequestTimeout && status != http.StatusTooEarly && status != http.StatusTooManyRequests
}

// Truncate is the first n characters of s.
func Truncate(s string, n int) string {
	if chars := []rune(s); len(chars) > n {
		return string(chars[:n])
	}
	return s
}

// Masked reports whether part of a name or number was replaced, as in 王*茶.
func Masked(s string) bool { return strings.ContainsAny(s, "*＊") }

// SameFields reports whether a scene report has exactly the required fields, in any order.
func SameFields(got, required []string) bool {
	return slices.Equal(slices.Sorted(slices.Values(got)), slices.Sorted(slices.Values(required)))
}

// EncodeSettings implements rails.Configured for a struct of strings. Settings that are too large
// for the log are not recorded, and orders then use the current ones.
func EncodeSettings(settings any) string {
	text, err := json.Marshal(settings)
	if err != nil || len(text) > domain.MaxSettingsBytes {
		return ""
	}
	return string(text)
}

// DecodeSettings is the settings that were recorded with p, or current if there are none.
func DecodeSettings[T any](p rails.Payment, current T) (T, error) {
	if p.Settings == "" {
		return current, nil
	}
	var recorded T
	if json.Unmarshal([]byte(p.Settings), &recorded) != nil {
		return recorded, &rails.Trouble{
			Code: "SETTINGS_UNREADABLE", Do: "the settings recorded with the payout cannot be read: look the payout up at the provider and resolve it",
		}
	}
	return recorded, nil
}
