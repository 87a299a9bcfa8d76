package aliyun

import (
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"net/http/httptest"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/network/failedcall/failedcalltest"
	"github.com/amends-ledger/amends/internal/text/smscause"
	"github.com/amends-ledger/amends/sms"
	"github.com/amends-ledger/amends/sms/smstest"
)

// The example of Alibaba Cloud's page on signatures,
// help.aliyun.com/zh/sdk/product-overview/v3-request-structure-and-signature.
func TestSignature(t *testing.T) {
	r := httptest.NewRequest(http.MethodPost, "https://ecs.cn-shanghai.aliyuncs.com/?"+canonical(map[string]string{
		"RegionId": "cn-shanghai", "ImageId": "win2019_1809_x64_dtc_zh-cn_40G_alibase_20230811.vhd",
	}), nil)
	sign(r, "YourAccessKeyId", "YourAccessKeySecret", "RunInstances", "2014-05-26", time.Date(2023, 10, 26, 10, 22, 32, 0, time.UTC), "3156853299f313e23d1673dc12e1703d")
	const want = "06563a9e1b43f5dfe96b81484da74bceab24a1d853912eee15083a6f0f3283c0"
	if got := r.Header.Get("Authorization"); !strings.HasSuffix(got, "Signature="+want) {
		t.Errorf("%s, not %s", got, want)
	}
}

// fake is a server that behaves like the provider's: it checks signatures, answers with 200
// whatever is wrong, checks variables by type, and can limit how often a number gets a text.
// Error codes: alibabacloud.com/help/doc-detail/73694.htm, and the provider's list of send
// statuses, which follows help.aliyun.com/document_detail/101347.html.
type fake struct {
	t       *testing.T
	limited bool
	words   string       // for that
	clock   clock.Manual // of both sides

	mu   sync.Mutex
	sent []map[string]string
	lose bool   // the next answer
	code string // of every answer, if not OK
}

// variableTypes are those of the fake's template: numberCaptcha, money and other_number2. The
// rules come from third-party clients of the provider, not from its own pages.
var variableTypes = map[string]*regexp.Regexp{
	"code":  regexp.MustCompile(`^\d{4,6}$`),
	"money": regexp.MustCompile(`^\d+(\.\d+)?$`),
	"order": regexp.MustCompile(`^[A-Za-z0-9]{1,35}$`),
}

// checkVariables returns the provider's error code, or "".
func checkVariables(param string) string {
	var values map[string]string
	if json.Unmarshal([]byte(param), &values) != nil {
		return "isv.INVALID_JSON_PARAM"
	}
	for _, name := range slices.Sorted(maps.Keys(variableTypes)) {
		if value, ok := values[name]; !ok {
			return "isv.TEMPLATE_MISSING_PARAMETERS"
		} else if !variableTypes[name].MatchString(value) {
			return "isv.TEMPLATE_PARAMS_ILLEGAL"
		}
	}
	return ""
}

func (f *fake) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	again := r.Clone(r.Context())
	again.URL.Host = r.Host
	now, _ := time.Parse(time.RFC3339, r.Header.Get("x-acs-date"))
	sign(again, "id", "secret", r.Header.Get("x-acs-action"), r.Header.Get("x-acs-version"), now, r.Header.Get("x-acs-signature-nonce"))
	answer := func(v any) {
		if err := json.NewEncoder(w).Encode(v); err != nil {
			f.t.Error(err)
		}
	}
	if again.Header.Get("Authorization") != r.Header.Get("Authorization") || f.clock.Now().Sub(now).Abs() > time.Minute {
		answer(map[string]string{"Code": "SignatureDoesNotMatch"})
		return
	}
	f.mu.Lock()
	defer f.mu.Unlock()
	q := r.URL.Query()
	switch r.Header.Get("x-acs-action") {
	case "SendSms":
		switch {
		case f.code != "":
			answer(map[string]string{"Code": f.code, "Message": "触发 " + q.Get("PhoneNumbers") + q.Get("TemplateParam")})
			return
		case q.Get("PhoneNumbers") == "10":
			answer(map[string]string{"Code": "isv.MOBILE_NUMBER_ILLEGAL"})
			return
		case checkVariables(q.Get("TemplateParam")) != "":
			answer(map[string]string{"Code": checkVariables(q.Get("TemplateParam"))})
			return
		case f.limited && len(f.sent) > 0:
			answer(map[string]string{"Code": "isv.BUSINESS_LIMIT_CONTROL", "Message": f.words})
			return
		}
		f.sent = append(f.sent, map[string]string{"param": q.Get("TemplateParam"), "out": q.Get("OutId"), "number": q.Get("PhoneNumbers"), "sign": q.Get("SignName"), "day": f.clock.Now().In(china).Format("20060102")})
		if f.lose {
			f.lose = false
			panic(http.ErrAbortHandler)
		}
		answer(map[string]string{"Code": "OK", "BizId": fmt.Sprint("biz-", len(f.sent)), "RequestId": "r"})
	case "QuerySendDetails":
		var all []map[string]any
		for _, s := range f.sent {
			if s["number"] == q.Get("PhoneNumber") && s["day"] == q.Get("SendDate") {
				all = append(all, map[string]any{"OutId": s["out"], "SendStatus": 1, "Content": "【小店】" + s["param"]})
			}
		}
		answer(map[string]any{"Code": "OK", "SmsSendDetailDTOs": map[string]any{"SmsSendDetailDTO": all}})
	}
}

func (f *fake) sender(t *testing.T) *Sender {
	t.Helper()
	server := httptest.NewServer(f)
	t.Cleanup(server.Close)
	if f.clock.Now().IsZero() {
		f.clock.Set(time.Now())
	}
	variables, err := sms.ParseVariables("code，money=amount_number, order")
	if err != nil {
		t.Fatal(err)
	}
	s, err := New(Options{Address: server.URL, KeyID: "id", KeySecret: "secret", SignName: "小店", Template: "SMS_1", Variables: variables, Clock: &f.clock})
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func TestSender(t *testing.T) {
	f := &fake{t: t}
	smstest.Run(t, smstest.Target{
		New: func(t *testing.T) sms.Sender { return f.sender(t) },
		Delivered: func(_ *testing.T, _ sms.Sender, number string) (texts []string) {
			f.mu.Lock()
			defer f.mu.Unlock()
			for _, s := range f.sent {
				if "+86"+s["number"] == number {
					texts = append(texts, s["param"])
				}
			}
			return texts
		},
		Broken:   func(t *testing.T) sms.Sender { return (&fake{t: t, code: "isp.SYSTEM_ERROR"}).sender(t) },
		Rejected: "+8610",
		Secrets:  []string{"secret"},
		Refusing: func(t *testing.T, requestID, message string) sms.Sender {
			s := f.sender(t)
			s.o.Address = failedcalltest.Serve(t, http.StatusOK, "", fmt.Sprintf(`{"Code":"isv.INVALID_PARAMETERS","RequestId":%q,"Message":%q}`, requestID, message))
			return s
		},
	})
}

var message = sms.Message{Reference: "P1-1:1", To: "13800138000", E164: "+8613800138000", Code: "730001", Payout: "P1", Money: domain.Money{Minor: 12_30, Currency: "CNY"}}

// A text whose answer was lost was sent: the provider's limit must not be taken for a no, also
// where a day ended meanwhile.
func TestLostAnswer(t *testing.T) {
	f := &fake{t: t, limited: true, lose: true}
	f.clock.Set(time.Date(2026, 3, 2, 23, 59, 50, 0, china))
	s := f.sender(t)
	if _, err := s.Send(t.Context(), message); err == nil {
		t.Fatal("a lost answer is taken for one")
	}
	f.clock.Advance(30 * time.Second)
	if id, err := s.Send(t.Context(), message); err != nil || id == "" || len(f.sent) != 1 {
		t.Errorf("%q, %v, %d texts", id, err, len(f.sent))
	}
	other := message
	other.Reference = "P2-1:1"
	if _, err := s.Send(t.Context(), other); err == nil || errors.Is(err, sms.ErrRejected) {
		t.Errorf("another text within the limit: %v", err)
	}
}

// The provider wants foreign numbers without a plus, and takes those with one for Chinese.
func TestNumbers(t *testing.T) {
	for e164, want := range map[string]string{
		"+8613800138000": "13800138000", "+85291234567": "85291234567", "+447911123456": "447911123456", "+13800138000": "",
	} {
		f := &fake{t: t, limited: true, lose: true}
		s, m := f.sender(t), message
		m.To, m.E164 = e164, e164
		_, err := s.Send(t.Context(), m)
		if want == "" {
			if !errors.Is(err, sms.ErrRejected) || len(f.sent) != 0 || strings.Contains(err.Error(), e164[1:]) {
				t.Errorf("%s is texted %v, %v", e164, f.sent, err)
			}
			continue
		}
		if id, err := s.Send(t.Context(), m); err != nil || id == "" || len(f.sent) != 1 || f.sent[0]["number"] != want {
			t.Errorf("%s is texted %v, and found as %q, %v", e164, f.sent, id, err)
		}
	}
}

// A definite refusal is final and explained. The provider's message has number and code, and is dropped.
func TestRefusals(t *testing.T) {
	for code, want := range map[string]struct {
		text  string
		final bool
	}{
		"isv.OUT_OF_SERVICE":    {smscause.NoCredit.Record("isv.OUT_OF_SERVICE"), true},
		"isv.DAY_LIMIT_CONTROL": {smscause.AccountLimit.Record("isv.DAY_LIMIT_CONTROL"), true},
		"isv.NEW":               {smscause.Other.Record("isv.NEW"), true},
		"isp.SYSTEM_ERROR":      {"the provider returned isp.SYSTEM_ERROR", false},
		"to +8613800138000":     {"the provider returned with no known code", false},
	} {
		_, err := (&fake{t: t, code: code}).sender(t).Send(t.Context(), message)
		if err == nil || err.Error() != want.text || errors.Is(err, sms.ErrRejected) != want.final {
			t.Errorf("%s: %v", code, err)
		}
	}
}

func TestVariablesFitTheirTypes(t *testing.T) {
	for order, want := range map[string]string{
		"260101-123456789012345":             "260101123456789012345",
		"#1001":                              "1001",
		"订单":                                 "P1",
		"shop_" + strings.Repeat("12345", 7): strings.Repeat("12345", 7),
	} {
		f, m := &fake{t: t}, message
		m.Order, m.Money.Currency = order, "USD"
		if _, err := f.sender(t).Send(t.Context(), m); err != nil {
			t.Errorf("order %s: %v", order, err)
		} else if got := f.sent[0]["param"]; got != `{"code":"730001","money":"12.30","order":"`+want+`"}` {
			t.Errorf("order %s is sent as %s", order, got)
		}
	}
}

// A number gets one text a minute: the next code waits for it. The limits of an hour and a day
// are no reason to wait.
func TestOneTextAMinute(t *testing.T) {
	for words, soon := range map[string]bool{"触发分钟级流控Permits:1": true, "触发小时级流控Permits:5": false, "触发天级流控Permits:10": false} {
		f := &fake{t: t, limited: true, words: words}
		s := f.sender(t)
		if _, err := s.Send(t.Context(), message); err != nil {
			t.Fatal(err)
		}
		other := message
		other.Reference = "P2-1:1"
		if _, err := s.Send(t.Context(), other); err == nil || errors.Is(err, sms.ErrSoon) != soon || errors.Is(err, sms.ErrRejected) == soon || strings.Contains(err.Error(), words) {
			t.Errorf("%s: %v", words, err)
		}
	}
}
