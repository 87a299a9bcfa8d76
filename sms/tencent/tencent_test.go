package tencent

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"
	"unicode/utf8"

	"github.com/amends-ledger/amends/internal/network/failedcall/failedcalltest"
	"github.com/amends-ledger/amends/internal/text/smscause"
	"github.com/amends-ledger/amends/sms"
	"github.com/amends-ledger/amends/sms/smstest"
)

// The example of Tencent Cloud's page on signatures, "Signature v3", as it stood with two
// signed headers.
func TestSignature(t *testing.T) {
	body := []byte(`{"Limit": 1, "Filters": [{"Values": ["\u672a\u547d\u540d"], "Name": "instance-name"}]}`)
	r := httptest.NewRequest(http.MethodPost, "https://cvm.tencentcloudapi.com/", bytes.NewReader(body))
	sign(r, body, "AKIDz8krbsJ5yKBZQpn74WFkmLPx3EXAMPLE", "Gu5t9xGARNpq86cd98joQYCN3EXAMPLE", "cvm", time.Unix(1551113065, 0))
	const want = "72e494ea809ad7a8c8f7a4507b9bddcbaa8e581f516e8da2f66e2c5a96525168"
	if got := r.Header.Get("Authorization"); !strings.HasSuffix(got, "Signature="+want) {
		t.Errorf("%s, not %s", got, want)
	}
}

// fake is a server that behaves like the provider's. A variable has at most 6 characters, and only
// digits in a verification template (cloud.tencent.com/document/product/382/13301). A number gets
// 2 messages a day unless the limit is raised (tencentcloud.com/document/product/382/13303).
type fake struct {
	t            *testing.T
	verification bool // the template's type; otherwise a notification
	dailyLimit   int  // of one number; 0: the default

	mu   sync.Mutex
	sent []order
	code string // of every text, if not Ok
}

func (f *fake) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	body, err := io.ReadAll(r.Body)
	if err != nil {
		return // who gave up
	}
	answer := func(v any) { _ = json.NewEncoder(w).Encode(map[string]any{"Response": v}) }
	again := r.Clone(r.Context())
	again.URL.Host = r.Host
	at, _ := strconv.ParseInt(r.Header.Get("X-TC-Timestamp"), 10, 64)
	sign(again, body, "id", "key", "sms", time.Unix(at, 0))
	if again.Header.Get("Authorization") != r.Header.Get("Authorization") || r.Header.Get("X-TC-Action") != "SendSms" {
		answer(map[string]any{"Error": map[string]string{"Code": "AuthFailure.SignatureFailure", "Message": "no"}})
		return
	}
	var o order
	if err := json.Unmarshal(body, &o); err != nil || len(o.Numbers) != 1 {
		f.t.Errorf("%v: %s", err, body)
	}
	f.mu.Lock()
	defer f.mu.Unlock()
	code := cmp.Or(f.code, f.check(o))
	if code == "" {
		code = "Ok"
		f.sent = append(f.sent, o)
	}
	answer(map[string]any{"SendStatusSet": []map[string]string{{
		"SerialNo": fmt.Sprint("2019:", len(f.sent)), "PhoneNumber": o.Numbers[0], "Code": code, "Message": "to " + o.Numbers[0],
	}}})
}

// check returns the provider's error code, or "".
func (f *fake) check(o order) string {
	if o.Numbers[0] == "+8610" {
		return "InvalidParameterValue.IncorrectPhoneNumber"
	}
	if len(o.Variables) != 2 {
		return "FailedOperation.TemplateParamSetNotMatchApprovedTemplate"
	}
	for _, v := range o.Variables {
		switch long := utf8.RuneCountInString(v) > 6; {
		case f.verification && (long || strings.Trim(v, "0123456789") != ""):
			return "InvalidParameterValue.TemplateParameterFormatError"
		case long:
			return "InvalidParameterValue.TemplateParameterLengthLimit"
		}
	}
	today := 0
	for _, earlier := range f.sent {
		if earlier.Numbers[0] == o.Numbers[0] {
			today++
		}
	}
	if today >= cmp.Or(f.dailyLimit, 2) {
		return "LimitExceeded.PhoneNumberDailyLimit"
	}
	return ""
}

func (f *fake) sender(t *testing.T, key string) *Sender {
	t.Helper()
	server := httptest.NewServer(f)
	t.Cleanup(server.Close)
	s, err := New(Options{
		Address: server.URL, SecretID: "id", SecretKey: key, App: "1400", SignName: "小店", Template: "1",
		Variables: []sms.Variable{{Name: "code", Value: "code"}, {Name: "order", Value: "order_tail"}},
	})
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func TestSender(t *testing.T) {
	f := &fake{t: t, dailyLimit: 1_000}
	smstest.Run(t, smstest.Target{
		New: func(t *testing.T) sms.Sender { return f.sender(t, "key") },
		Delivered: func(_ *testing.T, _ sms.Sender, number string) (texts []string) {
			f.mu.Lock()
			defer f.mu.Unlock()
			for _, o := range f.sent {
				if o.Numbers[0] == number {
					texts = append(texts, o.Variables[0])
				}
			}
			return texts
		},
		Broken:   func(t *testing.T) sms.Sender { return (&fake{t: t, code: "InternalError.Timeout"}).sender(t, "key") },
		Rejected: "+8610",
		Secrets:  []string{"planted-key"},
		Refusing: func(t *testing.T, requestID, message string) sms.Sender {
			s := f.sender(t, "planted-key")
			s.o.Address = failedcalltest.Serve(t, http.StatusOK, "",
				fmt.Sprintf(`{"Response":{"RequestId":%q,"Error":{"Code":"AuthFailure.SignatureFailure","Message":%q}}}`, requestID, message))
			return s
		},
	})
}

var message = sms.Message{Reference: "P1-1:1", To: "+8613800138000", Code: "730001", Order: "260101-1234567890123-A5"}

func wantRejected(t *testing.T, err error, cause smscause.Cause, code string) {
	t.Helper()
	if !errors.Is(err, sms.ErrRejected) || err.Error() != cause.Record(code) {
		t.Errorf("want a final %s for %s, got: %v", cause, code, err)
	}
}

func TestDailyLimit(t *testing.T) {
	f := &fake{t: t}
	s := f.sender(t, "key")
	for range 2 {
		if _, err := s.Send(t.Context(), message); err != nil {
			t.Fatal(err)
		}
	}
	if got := f.sent[0].Variables[1]; got != "0123A5" {
		t.Errorf("the order's tail is %s", got)
	}
	_, err := s.Send(t.Context(), message)
	wantRejected(t, err, smscause.PhoneLimit, "LimitExceeded.PhoneNumberDailyLimit")
}

func TestRefusals(t *testing.T) {
	_, err := (&fake{t: t}).sender(t, "wrong").Send(t.Context(), message)
	wantRejected(t, err, smscause.Credentials, "AuthFailure.SignatureFailure")
	_, err = (&fake{t: t, verification: true}).sender(t, "key").Send(t.Context(), message)
	wantRejected(t, err, smscause.Variables, "InvalidParameterValue.TemplateParameterFormatError")
	for code, cause := range map[string]smscause.Cause{
		"LimitExceeded.AppDailyLimit":                              smscause.AccountLimit,
		"UnauthorizedOperation.SerivceSuspendDueToArrears":         smscause.NoCredit,
		"AuthFailure.SignatureExpire":                              smscause.Clock,
		"FailedOperation.TemplateUnapprovedOrNotExist":             smscause.Template,
		"FailedOperation.TemplateParamSetNotMatchApprovedTemplate": smscause.Variables,
		"FailedOperation.New":                                      smscause.Other,
	} {
		_, err := (&fake{t: t, code: code}).sender(t, "key").Send(t.Context(), message)
		wantRejected(t, err, cause, code)
	}
}

func TestTransientErrorsAreRetried(t *testing.T) {
	for _, code := range []string{repeated, "InternalError.Timeout", "RequestLimitExceeded"} {
		_, err := (&fake{t: t, code: code}).sender(t, "key").Send(t.Context(), message)
		if err == nil || errors.Is(err, sms.ErrRejected) || errors.Is(err, sms.ErrSoon) != (code == repeated) {
			t.Errorf("%s: %v", code, err)
		}
	}
}
