// Package wechat is the rail "wechat": 商家转账 of WeChat Pay, APIv3. The payee confirms each
// payment in WeChat within a day, unless they have agreed before to be paid without
// (rails.KindWechatAuth).
//
// Signing, checking and encrypting are wechatpay-go's; it knows no transfer bills, so their
// forms are here. It is given an HTTP client of ours, since its own follows redirects with
// the signed order, and its errors are never passed on: they repeat headers and bodies.
package wechat

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/wechatpay-apiv3/wechatpay-go/core"

	"github.com/amends-ledger/amends/internal/network/callout"
	"github.com/amends-ledger/amends/internal/text/pasted"
	"github.com/amends-ledger/amends/rails"
	"github.com/amends-ledger/amends/rails/internal/provider"
)

const (
	// Name is the rail's name in events, unless Options give it another.
	Name = "wechat"
	// Address is WeChat's own.
	Address = "https://api.mch.weixin.qq.com"

	bills = "/v3/fund-app/mch-transfer/transfer-bills"
)

// Bounds of 商家转账, in fen.
const (
	least     = 10     // WeChat's least amount
	leastName = 30     // below it a name is refused
	mustName  = 200000 // from it on a name is wanted
)

// Field lengths, in characters.
const (
	maxText          = 32 // transfer_remark and info_content
	maxReportType    = 15
	maxAuthorization = 32
	maxApp           = 32
	maxNotify        = 256
)

// remembers is how long an order can be repeated. WeChat allows 3 calendar days, which for an
// order placed just before midnight is little more than 48 hours. Queries work for 30 days.
const remembers = 48 * time.Hour

// Options are a merchant's account at WeChat Pay, as its console shows it.
type Options struct {
	Name    string // in events; default Name. Two accounts need two names
	Address string // default Address

	Merchant string // mchid
	App      string // appid, bound to the merchant: openids are of this app
	Serial   string // of the merchant's certificate
	Key      string // its private key, PEM
	APIKey   string // the APIv3 key, 32 characters; needed only with Notify, or without PublicKey

	// PublicKeyID (PUB_KEY_ID_…) and PublicKey (PEM) are WeChat's. Without them the keys are
	// those of platform certificates, which are fetched with the APIv3 key. Both are
	// accepted during a switch from one to the other.
	PublicKeyID, PublicKey string

	Notify string // https address that WeChat tells outcomes to; "" for none
	// Confirm is the address of the merchant's page on which payees confirm, with {package},
	// {payout}, {mchid} and {appid} where they belong. "": payouts show the package alone. A web page
	// passes it to WeixinJSBridge.invoke("requestMerchantTransfer"), a mini program to
	// wx.requestMerchantTransfer.
	Confirm string

	Remark string // what payees see where a payout has no note; default 商家赔付
	// Scene is the transfer scene that the merchant has been granted; default 1011, 企业赔付.
	Scene      string
	Report     []Report // the scene report; by default each field is the payout's reason
	Perception string   // the title that payees see, from the scene's list; default 商家赔付 in scene 1011

	Client *http.Client // default callout.New's
}

// Report is a part of transfer_scene_report_infos.
type Report struct {
	Type    string `json:"info_type"`
	Content string `json:"info_content"`
}

// Rail is a merchant's account at WeChat Pay.
type Rail struct {
	o      Options
	client *core.Client
	keys   *keys
	asked  transferCache // what payees confirm with, which a query does not report
	names  transferCache // see payeeName
}

var (
	_ rails.Rail       = (*Rail)(nil)
	_ rails.Checker    = (*Rail)(nil)
	_ rails.Listener   = (*Rail)(nil)
	_ rails.Prober     = (*Rail)(nil)
	_ rails.Canceller  = (*Rail)(nil)
	_ rails.Forgetful  = (*Rail)(nil)
	_ rails.Configured = (*Rail)(nil)
	_ rails.Locker     = (*Rail)(nil)
	_ rails.Describer  = (*Rail)(nil)
)

// New is a rail that has called nobody yet. Its errors repeat no key.
func New(o Options) (*Rail, error) {
	o.Name, o.Remark, o.Scene = cmp.Or(o.Name, Name), cmp.Or(plain(o.Remark), "商家赔付"), cmp.Or(pasted.Text(o.Scene), compensation)
	o.Merchant, o.App, o.APIKey, o.PublicKeyID = pasted.Text(o.Merchant), pasted.Text(o.App), pasted.Text(o.APIKey), pasted.Text(o.PublicKeyID)
	fail := func(why string) (*Rail, error) { return nil, fmt.Errorf("connect rail %s: %s", o.Name, why) }
	var err error
	if o.Serial, err = serialOf(o.Serial); err != nil {
		return fail(err.Error())
	}
	if o.Address, err = callout.Address(cmp.Or(o.Address, Address)); err != nil {
		return fail("address: " + err.Error())
	}
	switch {
	case o.Merchant == "" || o.App == "" || o.Serial == "":
		return fail("mchid, appid and the serial number of the merchant's certificate are required")
	case strings.Trim(o.Merchant, "0123456789") != "":
		return fail("mchid must be the merchant ID at WeChat Pay, digits only")
	case utf8.RuneCountInString(o.Remark) > maxText:
		return fail(fmt.Sprintf("the remark is longer than %d characters", maxText))
	case len(o.Report) == 0 && !isSceneID(o.Scene):
		return fail(sceneIsID)
	case len(o.Report) == 0 && scenes[o.Scene].report == nil:
		return fail("report is missing: scene " + o.Scene + " has no default")
	case slices.ContainsFunc(o.Report, func(r Report) bool { return utf8.RuneCountInString(r.Content) > maxText }):
		return fail(fmt.Sprintf("each field of the scene report must have at most %d characters", maxText))
	}
	if o.Notify != "" {
		if u, err := url.Parse(o.Notify); err != nil || u.Scheme != "https" || u.Host == "" || u.RawQuery != "" {
			return fail("notify: must be an https URL without a query")
		}
	}
	if o.Client == nil {
		o.Client = callout.New(callout.Options{})
	}
	r := &Rail{o: o}
	if r.keys, err = newKeys(&r.o); err != nil {
		return fail(err.Error())
	}
	if r.client, err = r.keys.client(); err != nil {
		return fail("cannot create a client from the keys")
	}
	return r, nil
}

// Name implements rails.Rail.
func (r *Rail) Name() string { return r.o.Name }

// Source implements rails.Sourced: WeChat knows a payment by its number and the merchant's.
func (r *Rail) Source() string { return rails.SourceOf(Name, r.o.Merchant) }

// LocksOnOrder implements rails.Locker: the statement's line 商家转账资金锁定 is booked when WeChat
// accepts the order.
func (r *Rail) LocksOnOrder() bool { return true }

// Remembers implements rails.Forgetful.
func (r *Rail) Remembers() time.Duration { return remembers }

// Accounts implements rails.Checker.
func (r *Rail) Accounts() []string { return []string{rails.KindWechat, rails.KindWechatAuth} }

// Check implements rails.Checker.
func (r *Rail) Check(p rails.Payment) error {
	if err := rails.CheckAccount(p.Account, r.Accounts()); err != nil {
		return err
	}
	switch id := p.Account.ID; {
	case strings.ContainsFunc(id, func(c rune) bool {
		return (c < '0' || c > '9') && (c < 'A' || c > 'Z') && (c < 'a' || c > 'z') && c != '-' && c != '_'
	}):
		return errors.New("an openid contains only letters, digits, - and _; a nickname or phone number cannot be used")
	case p.Account.Kind == rails.KindWechat && (len(id) < 20 || len(id) > 64):
		return errors.New("an openid has 20 to 64 characters, mostly 28")
	case p.Account.Kind == rails.KindWechat && strings.HasPrefix(strings.ToLower(id), "wxid_"):
		return errors.New("a WeChat ID (wxid_…) cannot be paid: use the customer's openid under your appid")
	case p.Account.Kind == rails.KindWechatAuth && len(id) > maxAuthorization:
		return fmt.Errorf("an authorisation number (out_authorization_no) has at most %d characters", maxAuthorization)
	case provider.Masked(p.Account.Name):
		return errors.New("the payee's name is masked: WeChat Pay compares it with the account holder's, so enter it in full")
	case p.Money.Currency != "CNY":
		return errors.New("WeChat Pay supports only CNY")
	case p.Money.Minor < least:
		return errors.New("WeChat pays 0.10 at least")
	case p.Money.Minor >= mustName && p.Account.Name == "":
		return errors.New("WeChat Pay requires the payee's name for 2000.00 or more: add it after the openid and a comma")
	}
	return nil
}

// bill is what WeChat tells of one, in answers and in messages.
type bill struct {
	Merchant string `json:"mch_id"`
	No       string `json:"out_bill_no"`
	ID       string `json:"transfer_bill_no"`
	State    string `json:"state"`
	Fail     string `json:"fail_reason"`
	Amount   int64  `json:"transfer_amount"`
	Package  string `json:"package_info"`

	App    string `json:"appid"`
	OpenID string `json:"openid"`
	Name   string `json:"user_name"` // encrypted with the merchant's certificate
	Remark string `json:"transfer_remark"`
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
	o, err := r.order(p)
	if err != nil {
		return rails.Result{}, fmt.Errorf("pay: %w", err)
	}
	if _, err := r.client.EncryptRequest(ctx, &o); err != nil {
		return rails.Result{}, errors.New("pay: the payee's name can't be encrypted: WeChat's key is missing")
	}
	var b bill
	err = r.ask(ctx, http.MethodPost, o.path(), &o, &b)
	if refused, ok := errors.AsType[*refusal](err); ok {
		if refused.code == "ALREADY_EXISTS" || refused.code == "ORDER_CLOSED" { // the transfer has ended; a query says how
			if result, err := r.Query(ctx, p.Reference); err != nil || result.State != rails.NotFound {
				return result, err
			}
		}
		err = refused.ofOrder(p.Account)
	}
	if err != nil {
		return rails.Result{}, fmt.Errorf("pay: %w", err)
	}
	if b.No == p.Reference && b.Package != "" {
		r.asked.put(p.Reference, r.confirm(p.Reference, o.App, b.Package))
	}
	result, err := r.result(p.Reference, &b)
	if result.State == rails.Failed && b.Fail == "" { // only a query reports the reason
		if explained, err := r.Query(ctx, p.Reference); err == nil && explained.State == rails.Failed {
			return explained, nil
		}
	}
	return result, err
}

// confirm is what a payee needs to confirm.
func (r *Rail) confirm(reference, app, pack string) string {
	if r.o.Confirm == "" {
		return pack
	}
	return strings.NewReplacer("{package}", url.QueryEscape(pack), "{payout}", url.QueryEscape(reference),
		"{mchid}", url.QueryEscape(r.o.Merchant), "{appid}", url.QueryEscape(app)).Replace(r.o.Confirm)
}

// Query implements rails.Rail. WeChat knows a payment for 30 days.
func (r *Rail) Query(ctx context.Context, reference string) (rails.Result, error) {
	if reference == "" {
		return rails.Result{}, errors.New("query: no reference")
	}
	var b bill
	err := r.ask(ctx, http.MethodGet, bills+"/out-bill-no/"+url.PathEscape(reference), nil, &b)
	if errors.Is(err, errNotFound) {
		return rails.Result{State: rails.NotFound}, nil
	}
	if err != nil {
		return rails.Result{}, fmt.Errorf("query: %w", err)
	}
	return r.result(reference, &b)
}

// Cancel implements rails.Canceller. WeChat accepts it until the payee has confirmed, and releases
// the money asynchronously: a query reports CANCELING, then CANCELLED.
func (r *Rail) Cancel(ctx context.Context, reference string) error {
	if err := r.ask(ctx, http.MethodPost, bills+"/out-bill-no/"+url.PathEscape(reference)+"/cancel", nil, &bill{}); err != nil {
		return fmt.Errorf("cancel: %w", err)
	}
	return nil
}
