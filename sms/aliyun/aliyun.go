// Package aliyun texts codes by Alibaba Cloud's SMS service (dysmsapi, 2017-05-25).
//
// Its one request is signed here: the provider's own library puts number and code into
// every error, follows redirects with them, and can't be told to stop.
package aliyun

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/network/callout"
	"github.com/amends-ledger/amends/internal/network/failedcall"
	"github.com/amends-ledger/amends/internal/text/smscause"
	"github.com/amends-ledger/amends/sms"
)

// Name is the sender's name in events.
const Name = "aliyun"

// Address is the service's in the mainland of China.
const Address = "https://dysmsapi.aliyuncs.com"

const version = "2017-05-25"

// Options say on whose account texts are sent, and which.
type Options struct {
	Address            string // default Address
	KeyID, KeySecret   string // of a RAM user who may send
	SignName, Template string // both are approved by the provider beforehand
	// Variables of the template; default the code alone, as "code".
	Variables []sms.Variable
	// ReceiptKey is the one in the address that the provider tells receipts to; "": it tells none.
	ReceiptKey string
	Client     *http.Client // default callout.New's
	Clock      clock.Clock  // default the machine's
}

// Sender sends by one account.
type Sender struct{ o Options }

var (
	_ sms.Sender   = (*Sender)(nil)
	_ sms.Listener = (*Sender)(nil)
)

// New is a sender that has called nobody yet.
func New(o Options) (*Sender, error) {
	if o.Address == "" {
		o.Address = Address
	}
	var err error
	if o.Address, err = callout.Address(o.Address); err != nil {
		return nil, fmt.Errorf("address: %w", err)
	}
	if o.KeyID == "" || o.KeySecret == "" || o.SignName == "" || o.Template == "" {
		return nil, errors.New("a key, its secret, a signature and a template are required")
	}
	if len(o.Variables) == 0 {
		o.Variables = []sms.Variable{{Name: "code", Value: "code"}}
	}
	if o.Client == nil {
		o.Client = callout.New(callout.Options{})
	}
	if o.Clock == nil {
		o.Clock = clock.Real{}
	}
	return &Sender{o}, nil
}

// Name implements sms.Sender.
func (s *Sender) Name() string { return Name }

// Send implements sms.Sender. The provider has no key by which it tells a repeat from
// another text. But it takes one a minute for a number: what it refuses for that may be
// the repeat of a text whose answer was lost, so it is asked what it has sent.
func (s *Sender) Send(ctx context.Context, m sms.Message) (string, error) {
	ctx = failedcall.About(ctx, m.Reference, func(text string) string { return sms.Redact(m, text) })
	to, err := number(m)
	if err != nil {
		return "", err
	}
	variables := make(map[string]string, len(s.o.Variables))
	for _, v := range s.o.Variables {
		variables[v.Name] = variable(m, v.Value)
	}
	param, err := json.Marshal(variables)
	if err != nil {
		return "", err
	}
	answer, err := s.call(ctx, "SendSms", map[string]string{
		"PhoneNumbers": to, "SignName": s.o.SignName, "TemplateCode": s.o.Template, "TemplateParam": string(param), "OutId": m.Reference,
	})
	if err != nil {
		return "", err
	}
	switch answer.Code {
	case "OK":
		return answer.BizID, nil
	case rateLimited:
		earlier, _ := s.attempts(ctx, to, m.Reference) // without them, the refusal stands
		if slices.ContainsFunc(earlier, attempt.mayArrive) {
			return "out:" + m.Reference, nil // the list has no message IDs
		}
	}
	return "", refused(answer.Code, answer.Message)
}

// variable is a template value in a form that the provider's variable types accept. An order
// number has the type other_number2 (其他号码): at most 35 letters and digits.
func variable(m sms.Message, value string) string {
	const maxOrder = 35
	if value == "order" {
		return m.OrderTail(maxOrder)
	}
	return m.Text(value)
}

// number is where a message goes, as the provider writes it: numbers in China without a country's
// code, others with it and without a plus. With a plus alone it takes any number for one in
// China; and those of North America look like mobiles there either way, so that a stranger would
// get the code.
func number(m sms.Message) (string, error) {
	const northAmerica, digits = "1", 11
	if home, ok := strings.CutPrefix(m.Number(), "+86"); ok {
		return home, nil
	}
	abroad, ok := strings.CutPrefix(m.Number(), "+")
	if ok && strings.HasPrefix(abroad, northAmerica) && len(abroad) == digits {
		return "", smscause.Region.Err("North America", sms.ErrRejected)
	}
	return abroad, nil
}

const (
	// searched is how many texts to a number are looked through: it gets 40 a day at most.
	searched = "50"
	// statusFailed is that of a text that did not arrive.
	statusFailed    = 2
	statusDelivered = 3
)

// china is where the provider's days begin.
var china = time.FixedZone("CST", 8*60*60)

// repeats is longer than a text is tried again, which it is not once its code has ended.
const repeats = time.Hour

// attempts lists what the provider has recently accepted under a reference.
func (s *Sender) attempts(ctx context.Context, to, reference string) ([]attempt, error) {
	now := s.o.Clock.Now().In(china)
	all, err := s.attemptsOn(ctx, now, to, reference)
	if slices.ContainsFunc(all, attempt.mayArrive) || now.Add(-repeats).Day() == now.Day() {
		return all, err
	}
	earlier, err := s.attemptsOn(ctx, now.Add(-repeats), to, reference)
	return append(all, earlier...), err
}

func (s *Sender) attemptsOn(ctx context.Context, day time.Time, to, reference string) ([]attempt, error) {
	answer, err := s.call(ctx, "QuerySendDetails", map[string]string{
		"PhoneNumber": to, "SendDate": day.Format("20060102"), "PageSize": searched, "CurrentPage": "1",
	})
	if err != nil {
		return nil, err
	}
	if answer.Code != "OK" {
		return nil, refused(answer.Code, answer.Message)
	}
	return slices.DeleteFunc(answer.Details.All, func(a attempt) bool { return a.OutID != reference }), nil
}

// attempt is an entry of QuerySendDetails.
type attempt struct {
	OutID  string `json:"OutId"`
	Status int    `json:"SendStatus"`
	Code   string `json:"ErrCode"` // the carrier's
}

func (a attempt) mayArrive() bool { return a.Status != statusFailed }

// answer has the members of both answers that are of use. What else comes, such as the
// text with its code, is not kept.
type answer struct {
	Code      string `json:"Code"`
	Message   string `json:"Message"` // may have the number, so no error has it
	RequestID string `json:"RequestId"`
	BizID     string `json:"BizId"`
	Details   struct {
		All []attempt `json:"SmsSendDetailDTO"`
	} `json:"SmsSendDetailDTOs"`
}

// call asks the service. Its errors say nothing of the request.
func (s *Sender) call(ctx context.Context, action string, query map[string]string) (got answer, err error) {
	r, err := s.request(ctx, action, query)
	if err != nil {
		return got, err
	}
	call := sms.FailedCall{Provider: Name, Operation: action}
	defer func() {
		call.Code, call.RequestID, call.Message = got.Code, got.RequestID, got.Message
		if err != nil {
			call.Message = cmp.Or(call.Message, err.Error())
		}
		if err != nil || got.Code != "OK" {
			call.Log(ctx, s.o.KeyID, s.o.KeySecret, s.o.ReceiptKey)
		}
	}()
	resp, err := s.o.Client.Do(r)
	if err != nil {
		return got, fmt.Errorf("no response: %w", callout.Cause(err))
	}
	defer resp.Body.Close()
	call.Status = resp.StatusCode
	text, err := io.ReadAll(resp.Body)
	if err != nil {
		return got, fmt.Errorf("read response: %w", callout.Cause(err))
	}
	if err := json.Unmarshal(text, &got); err != nil || got.Code == "" {
		return got, fmt.Errorf("the provider returned %d without an error code", resp.StatusCode)
	}
	return got, nil
}
