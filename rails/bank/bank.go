// Package bank is the rail "http": a bank, or whoever pays for one, that offers the API of
// openapi.yaml. Who has another bank puts a small service before it that offers the same;
// deploy/bank is one to run and to read.
//
// The payout number is the payment's name at both ends: the POST carries it as
// Idempotency-Key and in its body, and the payment is found by it for ever.
package bank

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/network/callout"
	"github.com/amends-ledger/amends/rails"
	"github.com/amends-ledger/amends/rails/internal/provider"
)

// Name is the rail's name in events, unless Options give it another.
const Name = "http"

// Options say which bank, and how to be known to it.
type Options struct {
	Name    string // in events; default Name. Two banks need two names
	Address string // of the API, as callout.Address takes it
	Token   string // sent as Authorization: Bearer
	// Account tells the account that pays from others, and is never sent; default Address. A bank
	// that has moved keeps its former address here.
	Account string
	// Secrets are those of the bank's messages, as Standard Webhooks write them (whsec_…).
	// During a change of keys there are two. None: the bank sends no messages.
	Secrets  []string
	Accounts []string     // kinds that it pays; default rails.KindBank
	Client   *http.Client // default callout.New's
}

// Bank is the rail.
type Bank struct {
	o         Options
	keys      keys
	tokenHash string
}

var (
	_ rails.Rail      = (*Bank)(nil)
	_ rails.Checker   = (*Bank)(nil)
	_ rails.Listener  = (*Bank)(nil)
	_ rails.Prober    = (*Bank)(nil)
	_ rails.Describer = (*Bank)(nil)
)

// New is a rail that has called nobody yet.
func New(o Options) (*Bank, error) {
	if o.Name == "" {
		o.Name = Name
	}
	var err error
	if o.Address, err = callout.Address(o.Address); err != nil {
		return nil, fmt.Errorf("connect rail %s: address: %w", o.Name, err)
	}
	if o.Token == "" {
		return nil, fmt.Errorf("connect rail %s: the token is missing", o.Name)
	}
	if len(o.Accounts) == 0 {
		o.Accounts = []string{rails.KindBank}
	}
	for _, kind := range o.Accounts {
		if !slices.Contains(rails.Kinds, kind) {
			return nil, fmt.Errorf("connect rail %s: unknown account kind %q; use one of: %s", o.Name, kind, strings.Join(rails.Kinds, ", "))
		}
	}
	if o.Client == nil {
		o.Client = callout.New(callout.Options{})
	}
	b := &Bank{o: o}
	if b.keys, err = newKeys(o.Secrets); err != nil {
		return nil, fmt.Errorf("connect rail %s: %w", o.Name, err)
	}
	if b.tokenHash, err = hashToken(o.Token, b.Source()); err != nil {
		return nil, fmt.Errorf("connect rail %s: %w", o.Name, err)
	}
	return b, nil
}

// Name implements rails.Rail.
func (b *Bank) Name() string { return b.o.Name }

// Source implements rails.Sourced.
func (b *Bank) Source() string { return rails.SourceOf(Name, cmp.Or(b.o.Account, b.o.Address)) }

// Accounts implements rails.Checker.
func (b *Bank) Accounts() []string { return slices.Clone(b.o.Accounts) }

// Check implements rails.Checker.
func (b *Bank) Check(p rails.Payment) error { return rails.CheckAccount(p.Account, b.o.Accounts) }

// order is what a bank is asked to pay.
type order struct {
	Reference string `json:"reference"`
	Amount    string `json:"amount"`
	Currency  string `json:"currency"`
	Payee     payee  `json:"payee"`
	Note      string `json:"note,omitempty"`
}

type payee struct {
	Kind    string `json:"kind"`
	Account string `json:"account"`
	Name    string `json:"name,omitempty"`
}

// payment is what a bank tells of one.
type payment struct {
	Reference string `json:"reference"`
	Amount    string `json:"amount"`
	Currency  string `json:"currency"`
	State     string `json:"state"`
	ID        string `json:"id"`
	Code      string `json:"code"`
	Reason    string `json:"reason"`
	Confirm   string `json:"confirm_url"`
	// Cause is optional, and was not always specified: another shape is ignored.
	Cause json.RawMessage `json:"cause"`

	// Payee and Note are optional, and were not always specified: another shape is ignored.
	Payee json.RawMessage `json:"payee"`
	Note  json.RawMessage `json:"note"`
}

// trouble is an answer that is no payment, as RFC 9457 has it.
type trouble struct {
	Code   string `json:"code"`
	Detail string `json:"detail"`
}

// Pay implements rails.Rail.
func (b *Bank) Pay(ctx context.Context, p rails.Payment) (rails.Result, error) {
	ctx = provider.About(ctx, p)
	if rails.CredentialsChanged(b, p.Settings) {
		return rails.Result{}, fmt.Errorf("pay: %w", rails.ErrOtherCredentials)
	}
	err := rails.CheckForm(p)
	if err == nil {
		err = b.Check(p)
	}
	if err != nil {
		return rails.Result{}, fmt.Errorf("pay: %w", err)
	}
	body, err := json.Marshal(order{
		Reference: p.Reference, Amount: p.Money.Amount(), Currency: string(p.Money.Currency), Note: p.Note,
		Payee: payee{p.Account.Kind, p.Account.ID, p.Account.Name},
	})
	if err != nil {
		return rails.Result{}, err
	}
	var got payment
	header := http.Header{"Idempotency-Key": {p.Reference}, "Content-Type": {"application/json"}}
	if p.Merchant != "" { // not in the body: a bank would take a resend after an upgrade for other content
		header.Set("Amends-Merchant", url.PathEscape(p.Merchant))
	}
	if _, err := b.call(ctx, http.MethodPost, "/payments", header, body, &got); err != nil {
		return rails.Result{}, fmt.Errorf("pay: %w", err)
	}
	result, err := got.result(p.Reference)
	if err != nil {
		return rails.Result{}, fmt.Errorf("pay: %w", err)
	}
	if money, err := got.money(); err != nil || money != p.Money {
		return rails.Result{}, fmt.Errorf("pay: %w", rails.ErrOtherAmount)
	}
	result.Money, result.Record = p.Money, b.record(&got)
	return result, nil
}

// Query implements rails.Rail.
func (b *Bank) Query(ctx context.Context, reference string) (rails.Result, error) {
	if reference == "" {
		return rails.Result{}, errors.New("query: no reference")
	}
	var got payment
	_, err := b.call(ctx, http.MethodGet, "/payments/"+url.PathEscape(reference), nil, nil, &got)
	if errors.Is(err, errNotFound) {
		return rails.Result{State: rails.NotFound}, nil
	}
	if err != nil {
		return rails.Result{}, fmt.Errorf("query: %w", err)
	}
	result, err := got.result(reference)
	if err != nil {
		return rails.Result{}, fmt.Errorf("query: %w", err)
	}
	result.Record = b.record(&got)
	if got.Amount != "" { // a bank that leaves it out tells no other one
		if result.Money, err = got.money(); err != nil {
			return rails.Result{}, errors.New("query: the bank returned an invalid amount")
		}
	}
	return result, nil
}

// result is what a payment's state means. Only a state says that money went out or never
// will: everything else is an error.
func (p *payment) result(reference string) (rails.Result, error) {
	if p.Reference != reference {
		return rails.Result{}, errors.New("the bank's response is for a different payment")
	}
	switch p.State {
	case "pending":
		return rails.Result{State: rails.Pending, Waits: p.Confirm}, nil
	case "paid", "returned":
		return rails.Result{State: rails.Paid, RailID: p.ID, Returned: p.State == "returned", Cause: p.cause()}, nil
	case "failed":
		return rails.Result{State: rails.Failed, RailID: p.ID, Code: rails.CodeText(p.Code), Why: rails.PlainText(p.Reason), Cause: p.cause()}, nil
	}
	return rails.Result{}, &rails.Trouble{
		Code: "UNKNOWN_STATE", Do: fmt.Sprintf("the bank reports the unknown state %q: look the payout up there", rails.CodeText(p.State)),
	}
}

// cause is the one that the bank states, or else that of a usual code.
func (p *payment) cause() domain.Cause {
	var stated domain.Cause
	if json.Unmarshal(p.Cause, &stated) == nil && stated != "" && stated.Valid() {
		return stated
	}
	return domain.UsualCause(p.Code)
}

// errNotFound: the bank itself says that it has no payment under a reference. A 404 that
// does not say it is somebody else's, such as a proxy's.
var errNotFound = errors.New("payment not found")

// call asks the bank and reads its answer.
func (b *Bank) call(ctx context.Context, method, path string, sent http.Header, body []byte, into any) (http.Header, error) {
	_, header, err := b.send(ctx, b.o.Client, method, path, sent, body, into)
	return header, err
}

// send asks the bank, and decodes the response unless into is nil. Errors repeat nothing that was
// sent, and of the response only code and detail.
func (b *Bank) send(ctx context.Context, client *http.Client, method, path string, sent http.Header, body []byte, into any) (_ []byte, _ http.Header, err error) {
	call := rails.FailedCall{Provider: b.o.Name, Operation: method + " " + path}
	defer func() {
		if err != nil && !errors.Is(err, errNotFound) && !errors.Is(err, rails.ErrNoBill) {
			call.Message = cmp.Or(call.Message, err.Error())
			call.Log(ctx, append([]string{b.o.Token}, b.o.Secrets...)...)
		}
	}()
	r, err := http.NewRequestWithContext(ctx, method, b.o.Address+path, bytes.NewReader(body))
	if err != nil {
		return nil, nil, errors.New("the address is none")
	}
	r.Header.Set("Authorization", "Bearer "+b.o.Token)
	r.Header.Set("Accept", "application/json, text/csv")
	maps.Copy(r.Header, sent)
	answer, err := client.Do(r)
	if err != nil {
		return nil, nil, fmt.Errorf("no response: %w", callout.Cause(err))
	}
	defer answer.Body.Close()
	call.Status, call.RequestID = answer.StatusCode, answer.Header.Get("X-Request-Id")
	text, err := io.ReadAll(answer.Body)
	if err != nil {
		return nil, nil, fmt.Errorf("read response: %w", callout.Cause(err))
	}
	if answer.StatusCode/100 != 2 {
		var t trouble
		_ = json.Unmarshal(text, &t) // a proxy's page has no code
		call.Code, call.Message = t.Code, t.Detail
		return nil, nil, refused(method, answer.StatusCode, t)
	}
	if into != nil && json.Unmarshal(text, into) != nil {
		return nil, nil, errors.New("the response is not the expected JSON")
	}
	return text, answer.Header, nil
}

// refused is why there is no payment in an answer. A rejected token and a lack of funds show that
// this order was not taken. No other error says that nothing was or will be paid: a bank that knows
// that answers with a payment that has failed.
func refused(method string, status int, t trouble) error {
	code := rails.CodeText(t.Code)
	var do string
	var cause domain.Cause
	switch {
	case status == http.StatusNotFound && method == http.MethodGet && t.Code == "payment_not_found":
		return errNotFound
	case status == http.StatusNotFound && t.Code == "no_statement":
		return rails.ErrNoBill
	case status == http.StatusUnauthorized || status == http.StatusForbidden:
		do, cause = "the bank rejected the token: check that it is valid and has this permission", domain.CauseSettings
	case t.Code == "insufficient_funds":
		do, cause = "top up the paying account; waiting payouts then resume", domain.CauseFunds
	case t.Code == "other_content":
		do = "the bank has another payment under this reference: look it up there"
	case status == http.StatusBadRequest || status == http.StatusUnprocessableEntity || status == http.StatusNotFound || status/100 == 3:
		do = "the bank rejected the request as invalid: check its URL and its log"
	case provider.Refused(status) && status != http.StatusConflict: // 409: the same order is still being processed
		do = "the bank refused the request"
	default:
		return fmt.Errorf("the bank returned %d %s", status, code)
	}
	if code == "" {
		code = fmt.Sprintf("HTTP_%d", status)
	}
	return &rails.Trouble{Code: code, Do: provider.Explain(do, t.Detail, rails.Account{}), Cause: cause, Refused: cause != "" && method == http.MethodPost && status/100 == 4}
}

// money reads an amount as the bank writes it.
func (p *payment) money() (domain.Money, error) {
	return domain.ParseMoney(p.Amount, domain.Currency(p.Currency))
}
