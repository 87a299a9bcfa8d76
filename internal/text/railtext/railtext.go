// Package railtext puts the names of rails and the errors of providers into the reader's language.
package railtext

import (
	"cmp"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/internal/text/texts"
)

// Name is what staff call a rail. A name that the operator chose stays as it is.
func Name(lang, rail string) string {
	if name, ok := texts.In(lang).Text("rail.name." + rail); ok {
		return name
	}
	return rail
}

// SMSProvider is what staff call a provider of SMS.
func SMSProvider(lang, provider string) string {
	if name, ok := texts.In(lang).Text("health.sms.kind." + provider); ok {
		return name
	}
	return provider
}

// ByHand is the code of an outcome that staff entered.
const ByHand = "BY_HAND"

// Code puts a usual code, or that of an outcome that staff entered, into words. Any other stays as it is.
func Code(lang, code string) string {
	if code == ByHand {
		return texts.In(lang).Say("payment.by_hand")
	}
	return cmp.Or(Meaning(lang, code), code)
}

// Cause says why a provider made no transfer, and who can fix that.
func Cause[C ~string](lang string, cause C) string {
	if text, ok := texts.In(lang).Text("rail.cause." + string(cause)); ok {
		return text
	}
	return texts.In(lang).Say("rail.cause.other")
}

// Meaning puts a provider's usual code into words. It is "" for any other code.
func Meaning(lang, code string) string {
	meaning, _ := texts.In(lang).Text("rail.code." + strings.TrimPrefix(strings.ToLower(code), "payee_"))
	return meaning
}

// Reason is the meaning of a usual code, or else Cause. Unlike Failure, it is all in the reader's language.
func Reason[C ~string](lang string, cause C, code string) string {
	return cmp.Or(Meaning(lang, code), Cause(lang, cause))
}

// Failure is Cause, followed by the meaning of a usual code, the rail's reason with the provider's own
// sentence, and the code.
func Failure[C ~string](lang string, cause C, code, why string) string {
	details := slices.DeleteFunc([]string{Meaning(lang, code), why, code}, func(s string) bool { return s == "" })
	return texts.In(lang).Say("rail.failure", "cause", Cause(lang, cause), "details", strings.Join(details, " · "))
}

// Sentence is the provider's own sentence in a reason, without the advice for staff that precedes
// it. It is "" if the adapter quoted none.
func Sentence(why string) string {
	_, quoted, _ := strings.Cut(why, " (")
	if sentence, ok := strings.CutSuffix(quoted, ")"); ok {
		return sentence
	}
	return ""
}
