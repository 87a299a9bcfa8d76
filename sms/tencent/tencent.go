// Package tencent texts codes by Tencent Cloud's SMS service (2021-01-11).
package tencent

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"

	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/network/callout"
	"github.com/amends-ledger/amends/internal/network/failedcall"
	"github.com/amends-ledger/amends/sms"
)

// Name is the sender's name in events.
const Name = "tencent"

// Address is the service's.
const Address = "https://sms.tencentcloudapi.com"

// Options say on whose account texts are sent, and which.
type Options struct {
	Address                 string // default Address
	Region                  string // default ap-guangzhou
	SecretID, SecretKey     string
	App, SignName, Template string // the SDK app id; signature and template are approved beforehand
	// Variables of the template, in its order; default the code alone.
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
	o.Address, o.Region = cmp.Or(o.Address, Address), cmp.Or(o.Region, "ap-guangzhou")
	var err error
	if o.Address, err = callout.Address(o.Address); err != nil {
		return nil, fmt.Errorf("address: %w", err)
	}
	if o.SecretID == "" || o.SecretKey == "" || o.App == "" || o.SignName == "" || o.Template == "" {
		return nil, errors.New("a key, its secret, an app, a signature and a template are required")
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

// order is what the service is asked to send.
type order struct {
	Numbers   []string `json:"PhoneNumberSet"`
	App       string   `json:"SmsSdkAppId"`
	Template  string   `json:"TemplateId"`
	SignName  string   `json:"SignName"`
	Variables []string `json:"TemplateParamSet"`
	Reference string   `json:"SessionContext"`
}

type answer struct {
	Response struct {
		RequestID string `json:"RequestId"`
		Error     *struct {
			Code    string `json:"Code"`
			Message string `json:"Message"`
		} `json:"Error"`
		Sent []struct {
			ID      string `json:"SerialNo"`
			Code    string `json:"Code"`
			Message string `json:"Message"`
		} `json:"SendStatusSet"`
	} `json:"Response"`
}

// Send implements sms.Sender. The provider has no key by which it tells a repeat from
// another text, and takes the same text for a number once in half a minute.
func (s *Sender) Send(ctx context.Context, m sms.Message) (_ string, err error) {
	ctx = failedcall.About(ctx, m.Reference, func(text string) string { return sms.Redact(m, text) })
	o := order{Numbers: []string{m.Number()}, App: s.o.App, Template: s.o.Template, SignName: s.o.SignName, Reference: m.Reference}
	for _, v := range s.o.Variables {
		o.Variables = append(o.Variables, m.Text(v.Value))
	}
	body, err := json.Marshal(o)
	if err != nil {
		return "", err
	}
	r, err := http.NewRequestWithContext(ctx, http.MethodPost, s.o.Address+"/", bytes.NewReader(body))
	if err != nil {
		return "", errors.New("the address is none") // the error would repeat it
	}
	r.Header.Set("X-TC-Action", "SendSms")
	r.Header.Set("X-TC-Version", "2021-01-11")
	r.Header.Set("X-TC-Region", s.o.Region)
	sign(r, body, s.o.SecretID, s.o.SecretKey, "sms", s.o.Clock.Now())
	call := sms.FailedCall{Provider: Name, Operation: "SendSms"}
	defer func() {
		if err != nil {
			call.Message = cmp.Or(call.Message, err.Error())
			call.Log(ctx, s.o.SecretID, s.o.SecretKey, s.o.ReceiptKey)
		}
	}()
	resp, err := s.o.Client.Do(r)
	if err != nil {
		return "", fmt.Errorf("no response: %w", callout.Cause(err))
	}
	defer resp.Body.Close()
	call.Status = resp.StatusCode
	text, err := io.ReadAll(resp.Body)
	if err != nil {
		return "", fmt.Errorf("read response: %w", callout.Cause(err))
	}
	var got answer
	if err := json.Unmarshal(text, &got); err != nil {
		return "", fmt.Errorf("the provider returned %d without an error code", resp.StatusCode)
	}
	call.RequestID = got.Response.RequestID
	switch sent := got.Response.Sent; {
	case got.Response.Error != nil:
		call.Code, call.Message = got.Response.Error.Code, got.Response.Error.Message
		return "", refused(got.Response.Error.Code)
	case len(sent) != 1:
		return "", errors.New("the provider returned no status for the SMS")
	case sent[0].Code != "Ok":
		call.Code, call.Message = sent[0].Code, sent[0].Message
		return "", refused(sent[0].Code)
	default:
		return sent[0].ID, nil
	}
}
