// Package alipay is the rail "alipay": 单笔转账 (alipay.fund.trans.uni.transfer), from a merchant's
// Alipay account to somebody's, at once and without a confirmation.
//
// Signing and checking are smartwalle/alipay's. It is given an HTTP client of ours, since its
// own waits for ever and follows redirects with the signed order; and it is told that this is
// a sandbox at whatever address, because in production it would fetch certificates that it
// does not know and believe them unverified. certificates.go downloads and verifies them instead.
package alipay

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"strings"
	"time"

	"github.com/smartwalle/alipay/v3"

	"github.com/amends-ledger/amends/internal/network/callout"
	"github.com/amends-ledger/amends/internal/text/pasted"
	"github.com/amends-ledger/amends/rails"
	"github.com/amends-ledger/amends/rails/internal/provider"
)

const (
	// Name is the rail's name in events, unless Options give it another.
	Name = "alipay"
	// Address is Alipay's own.
	Address = "https://openapi.alipay.com/gateway.do"

	product = "TRANS_ACCOUNT_NO_PWD"
	scene   = "DIRECT_TRANSFER"

	least = 10 // fen; Alipay's least amount
)

// beijing is the zone of the time in each request, whatever this machine's is.
var beijing = time.FixedZone("UTC+8", 8*60*60)

// Options are an application at Alipay, as its console shows it.
type Options struct {
	Name    string // in events; default Name. Two accounts need two names
	Address string // default Address

	App string // app_id
	Key string // the application's private key, PEM or the bare base64

	// Certificate mode, which transfers need: the application's certificate, Alipay's and
	// its root's, PEM each.
	AppCert, AlipayCert, RootCert string
	// PublicKey is Alipay's, in key mode. It is one or the other.
	PublicKey string

	Title string // what payees see where a payout has no note; default 商家赔付
	// Scene is transfer_scene_name, such as 企业退款, as declared in Alipay's console. Some accounts
	// are refused without one. Report is its report; by default each field is the payout's reason.
	Scene  string
	Report []Report

	Client *http.Client // default callout.New's
}

// Report is a part of transfer_scene_report_infos.
type Report struct {
	Type    string `json:"info_type"`
	Content string `json:"info_content"`
}

// Rail is an account at Alipay.
type Rail struct {
	o      Options
	client *alipay.Client
	certs  *certificates // nil in key mode
}

var (
	_ rails.Rail       = (*Rail)(nil)
	_ rails.Checker    = (*Rail)(nil)
	_ rails.Listener   = (*Rail)(nil)
	_ rails.Prober     = (*Rail)(nil)
	_ rails.Configured = (*Rail)(nil)
	_ rails.Describer  = (*Rail)(nil)
)

// New is a rail that has called nobody yet. Its errors repeat no key.
func New(o Options) (*Rail, error) {
	o.Name, o.Title = cmp.Or(o.Name, Name), cmp.Or(o.Title, "商家赔付")
	fail := func(why string) (*Rail, error) { return nil, fmt.Errorf("connect rail %s: %s", o.Name, why) }
	var err error
	if o.Address, err = callout.Address(cmp.Or(o.Address, Address)); err != nil {
		return fail("address: " + err.Error())
	}
	if o.App == "" {
		return fail("the application ID is missing")
	}
	if o.Client == nil {
		o.Client = callout.New(callout.Options{})
	}
	for _, text := range []*string{&o.Key, &o.PublicKey, &o.AppCert, &o.AlipayCert, &o.RootCert} {
		// A root certificate that can't be read as it was pasted would be left out of the serial
		// number without a word, and Alipay would refuse every call.
		*text, _ = pasted.PEM(*text)
	}
	// Alipay reads the charset before the body. Its own SDKs put it in the URL; the library has it only
	// in Content-Type, and one release lost it there.
	client, err := alipay.New(o.App, o.Key, false, alipay.WithSandboxGateway(o.Address+"?charset=utf-8"), alipay.WithHTTPClient(traced(o.Client)), alipay.WithTimeLocation(beijing))
	if err != nil {
		return fail("the application's private key is not an RSA key in PKCS #1 or #8 format")
	}
	if o.PublicKey != "" {
		if o.AppCert+o.AlipayCert+o.RootCert != "" {
			return fail("set either the certificates or a public key, not both")
		}
		if err := loadPublicKey(client, &o); err != nil {
			return fail(err.Error())
		}
		return &Rail{o: o, client: client}, nil
	}
	if err := loadCertificates(client, &o); err != nil {
		return fail(err.Error())
	}
	return &Rail{o, client, watchCertificates(client, &o)}, nil
}

// Name implements rails.Rail.
func (r *Rail) Name() string { return r.o.Name }

// Source implements rails.Sourced.
func (r *Rail) Source() string { return rails.SourceOf(Name, r.o.App) }

// remembers is how long a payout is ordered again that Alipay does not know. It says nowhere for
// how long it refuses to pay a number twice.
const remembers = 30 * 24 * time.Hour

// Remembers implements rails.Forgetful.
func (r *Rail) Remembers() time.Duration { return remembers }

// Accounts implements rails.Checker.
func (r *Rail) Accounts() []string { return []string{rails.KindAlipay} }

// Check implements rails.Checker.
func (r *Rail) Check(p rails.Payment) error {
	if err := rails.CheckAccount(p.Account, r.Accounts()); err != nil {
		return err
	}
	_, kind := identity(p.Account.ID)
	switch {
	case kind == "":
		return errors.New("an Alipay account is a user ID (2088…), an open ID, an email address or a mainland China mobile number; for any other phone number use one of the first three")
	case provider.Masked(p.Account.ID) || provider.Masked(p.Account.Name):
		return errors.New("the account or its holder's name is masked: Alipay compares both, so enter them in full")
	case kind == login && p.Account.Name == "":
		return errors.New("a phone number or email address needs the holder's name: add it after a comma")
	case p.Money.Currency != "CNY":
		return errors.New("only CNY can be paid through Alipay")
	case p.Money.Minor < least:
		return errors.New("the minimum Alipay transfer is 0.10")
	}
	return nil
}

const (
	userID = "ALIPAY_USER_ID"
	openID = "ALIPAY_OPEN_ID"
	login  = "ALIPAY_LOGON_ID"
)

// identity tells what an account is called by, as Alipay writes it; "" for nothing.
func identity(id string) (as, kind string) {
	digits := strings.TrimPrefix(id, "+")
	if strings.Trim(digits, "0123456789") == "" {
		if len(digits) == 13 {
			digits = strings.TrimPrefix(digits, "86")
		}
		switch {
		case strings.HasPrefix(id, "+") && !strings.HasPrefix(id, "+86"): // +1 415 555 0123 would pass for a mainland number
		case len(digits) == 16 && strings.HasPrefix(digits, "2088"):
			return digits, userID
		case len(digits) == 11 && digits[0] == '1':
			return digits, login
		}
		return "", ""
	}
	if at := strings.Index(id, "@"); at >= 0 {
		if at == 0 || !strings.Contains(id[at:], ".") {
			return "", ""
		}
		return id, login
	}
	if len(id) < 20 || strings.ContainsFunc(id, func(c rune) bool {
		return (c < '0' || c > '9') && (c < 'A' || c > 'Z') && (c < 'a' || c > 'z') && c != '-' && c != '_'
	}) {
		return "", ""
	}
	return id, openID
}

// answer is what Alipay tells of a transfer, and of what it refuses.
type answer struct {
	Code    alipay.Code `json:"code"`
	SubCode string      `json:"sub_code"`
	Message string      `json:"sub_msg"` // may name the payee
	No      string      `json:"out_biz_no"`
	ID      string      `json:"order_id"`
	FundID  string      `json:"pay_fund_order_id"` // receipts are issued under this number
	Status  string      `json:"status"`
	Error   string      `json:"error_code"`
	Fail    string      `json:"fail_reason"`
	Amount  decimal     `json:"trans_amount"`

	OrderAmount decimal `json:"amount"`           // in some responses to an order
	UserID      string  `json:"receiver_user_id"` // in a query
	OpenID      string  `json:"receiver_open_id"` // in a query
	Product     string  `json:"product_code"`     // in a callback
	Scene       string  `json:"biz_scene"`        // in a callback

	AuthUserID string `json:"user_id"` // of a web authorization
	AuthOpenID string `json:"open_id"` // of a web authorization

	Available decimal `json:"available_amount"`  // of a balance
	Bill      string  `json:"bill_download_url"` // of a statement
	FileID    string  `json:"file_id"`           // of an application for a receipt
	Download  string  `json:"download_url"`      // of a receipt

	ReceiptError string `json:"error_message"`
}

// decimal is an amount, for which Alipay shows "12.30" in some answers and 12.3 in others.
type decimal string

// UnmarshalJSON implements json.Unmarshaler: a number counts by its digits.
func (d *decimal) UnmarshalJSON(b []byte) error {
	if b[0] != '"' && string(b) != "null" {
		*d = decimal(b)
		return nil
	}
	return json.Unmarshal(b, (*string)(d))
}

// Pay implements rails.Rail.
func (r *Rail) Pay(ctx context.Context, p rails.Payment) (rails.Result, error) {
	ctx = provider.About(ctx, p)
	err := rails.CheckForm(p)
	if err == nil {
		err = r.Check(p)
	}
	if err != nil {
		return rails.Result{}, fmt.Errorf("pay: %w", err)
	}
	order, err := r.order(p)
	if err != nil {
		return rails.Result{}, fmt.Errorf("pay: %w", err)
	}
	a, err := r.ask(ctx, order, p.Account)
	if err != nil {
		return rails.Result{}, fmt.Errorf("pay: %w", refusedOrder(err, false))
	}
	if a.Code == alipay.CodeSuccess {
		result, err := a.result(p.Reference)
		if result.State == rails.Failed && a.Error == "" { // only a query reports the reason
			if explained, err := r.Query(ctx, p.Reference); err == nil && explained.State == rails.Failed {
				return explained, nil
			}
		}
		return result, err
	}
	if why := rejections[a.SubCode]; why != "" {
		return rails.Result{}, fmt.Errorf("pay: %w", &rails.Rejection{Code: a.SubCode, Why: provider.Explain(why, a.Message, p.Account), Look: needsOperator(a.SubCode), Cause: causeOf(a.SubCode)})
	}
	if reasons[a.SubCode] == "" {
		return rails.Result{}, fmt.Errorf("pay: %w", refusedOrder(a.refused(p.Account), true))
	}
	// Alipay refuses this payee. That is so for this call: an earlier one, whose answer was
	// lost, may have paid.
	why := provider.Explain(reasons[a.SubCode], a.Message, p.Account)
	switch earlier, err := r.Query(ctx, p.Reference); {
	case err != nil:
		return rails.Result{}, fmt.Errorf("pay: %w", &rails.Rejection{Code: a.SubCode, Why: why, Cause: causeOf(a.SubCode)})
	case earlier.State != rails.NotFound:
		return earlier, nil
	}
	return rails.Result{State: rails.Failed, Code: a.SubCode, Why: why, Cause: causeOf(a.SubCode)}, nil
}

// Query implements rails.Rail.
func (r *Rail) Query(ctx context.Context, reference string) (rails.Result, error) {
	if reference == "" {
		return rails.Result{}, errors.New("query: no reference")
	}
	a, err := r.ask(ctx, alipay.FundTransCommonQuery{OutBizNo: reference, ProductCode: product, BizScene: scene}, rails.Account{})
	switch {
	case err != nil:
		return rails.Result{}, fmt.Errorf("query: %w", err)
	case a.Code == alipay.CodeSuccess:
		return a.result(reference)
	case a.SubCode == noTransfer: // or still on its way
		return rails.Result{State: rails.NotFound}, nil
	}
	return rails.Result{}, fmt.Errorf("query: %w", a.refused(rails.Account{}))
}
