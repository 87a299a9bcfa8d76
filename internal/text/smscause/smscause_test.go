package smscause

import (
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/amends-ledger/amends/internal/text/texts"
)

func TestEveryCauseIsExplained(t *testing.T) {
	const code = "InvalidParameterValue.ProhibitedUseUrlInTemplateParameter"
	for _, c := range []Cause{
		PhoneLimit, AccountLimit, NoCredit, Account, Credentials, Address, Clock, Signature, Unregistered,
		Template, Variables, Content, Number, Region, Blocked, Unreachable, Other,
	} {
		why := c.Record(code)
		if n := utf8.RuneCountInString(why); n > 400 { // the dispatcher would cut off the fix
			t.Errorf("%s is recorded in %d characters", c, n)
		}
		seen := map[string]bool{why: true}
		for _, tag := range []string{"en", "zh-Hans", "zh-Hant"} {
			words := Explain(texts.In(tag), why)
			if seen[words] || !strings.Contains(words, code) || strings.Contains(words, "sms.cause") {
				t.Errorf("%s in %s: %s", c, tag, words)
			}
			seen[words] = true
			if advice := Advice(texts.In(tag), why, "resend"); advice == "resend" || !strings.Contains(advice, "resend") {
				t.Errorf("advice for %s in %s: %s", c, tag, advice)
			}
		}
	}
}

func TestOtherReasonsAreUnchanged(t *testing.T) {
	l := texts.In("zh-Hans")
	for _, why := range []string{"", "MK:0001, 空号", "isv.OUT_OF_SERVICE: the account has no credit", "NEWER_CAUSE (x): words"} {
		if got, advice := Explain(l, why), Advice(l, why, "resend"); got != why || advice != "resend" {
			t.Errorf("%q became %q, with advice %q", why, got, advice)
		}
	}
}

func TestReasonsWithoutACauseAreTranslated(t *testing.T) {
	zh := texts.In("zh-Hans")
	for why, want := range map[string]string{
		"":                   "",
		"用户已关机":              "用户已关机",
		"SMS_LIMIT_EXCEEDED": zh.Say("refusal.SMS_LIMIT_EXCEEDED"),
		"MK:0001":            zh.Say("sms.failure.other", "code", "MK:0001"),

		NoCredit.Record("E1"):                                         Explain(zh, NoCredit.Record("E1")),
		"no response: connection refused":                             zh.Say("sms.failure.unanswered"),
		"E2: the provider's rate limit for this number was reached":   zh.Say("sms.failure.soon"),
		"the SMS endpoint returned 422: provider rejects the message": zh.Say("sms.failure.other", "code", "422"),
		"the provider returned isp.SYSTEM_ERROR":                      zh.Say("sms.failure.other", "code", "isp.SYSTEM_ERROR"),
		"the provider returned no status for the SMS":                 zh.Say("sms.failure.other", "code", ""),
	} {
		if got := Describe(zh, why); got != want {
			t.Errorf("%q is described as %q, want %q", why, got, want)
		}
		if en := texts.In("en"); Describe(en, why) != Explain(en, why) {
			t.Errorf("%q is changed in English", why)
		}
	}
}
