package connection

import (
	"cmp"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/internal/feed/notices"
	"github.com/amends-ledger/amends/internal/network/callout"
	"github.com/amends-ledger/amends/rails"
	"github.com/amends-ledger/amends/rails/alipay"
	"github.com/amends-ledger/amends/rails/bank"
	"github.com/amends-ledger/amends/rails/wechat"
	"github.com/amends-ledger/amends/sms"
)

// Values are the settings of a connection as they are in use: secrets too.
type Values map[string]string

// String hides them.
func (Values) String() string { return "settings of a connection" }

// Kind is a kind of rail, or of what texts codes, that can be connected.
type Kind struct {
	Name     string
	Short    string
	Settings []Setting
	open     func(name string, v Values, client *http.Client) (rails.Rail, error)               // of a rail
	text     func(v Values, client *http.Client) (sms.Sender, error)                            // of what texts codes
	tell     func(v Values, client *http.Client, guard *callout.Guard) (notices.Channel, error) // of what tells people
}

// Program is the kind of a rail that an embedding program supplies. It has no file and no settings.
const Program = "program"

// The setting of a WeChat Pay rail that decides its default limits, and its values.
const merchantType, company, soleTrader = "merchant_type", "company", "sole_trader"

// IsSoleTrader reports whether a WeChat Pay rail belongs to a sole trader (个体户).
func (c *Connection) IsSoleTrader() bool {
	kind, _ := c.read(Setting{Name: merchantType}) // Open reports it
	return kind == soleTrader
}

// Kinds are all of them. A setting's name never changes.
var Kinds = []Kind{
	{
		Name: bank.Name, Short: "a bank that offers the API of rails/bank/openapi.yaml",
		Settings: []Setting{
			{Name: "address", Meaning: "base URL of the bank's API; https, or http on localhost", Required: true, account: true, outgoing: true},
			{Name: "token", Meaning: "bearer token that authenticates the ledger to the bank", Required: true, Secret: true, account: true},
			{Name: "secret", Meaning: "secret with which the bank signs its webhooks, whsec_…", Secret: true},
			{Name: "secret_before", Meaning: "previous webhook secret, during rotation", Secret: true},
			{Name: "account", Meaning: "identifier of the paying account; default: the address. If the bank's URL changes, set this to the former one", account: true},
			{Name: "accounts", Meaning: "comma-separated kinds of account that the bank pays; default bank"},
		},
		open: func(name string, v Values, client *http.Client) (rails.Rail, error) {
			o := bank.Options{Name: name, Address: v["address"], Token: v["token"], Account: v["account"], Client: client, Accounts: list(v["accounts"])}
			for _, secret := range []string{v["secret"], v["secret_before"]} {
				if secret != "" {
					o.Secrets = append(o.Secrets, secret)
				}
			}
			return bank.New(o)
		},
	},
	{
		Name: wechat.Name, Short: "WeChat Pay, 商家转账",
		Settings: []Setting{
			{Name: "mchid", Meaning: "merchant ID at WeChat Pay", Required: true, account: true},
			{Name: "appid", Meaning: "app ID bound to the merchant, whose openids are paid", Required: true},
			{Name: "serial", Meaning: "serial number of the merchant's API certificate", Required: true},
			{Name: "key", Meaning: "private key of that certificate, apiclient_key.pem", Required: true, Secret: true, Document: true},
			{Name: "api_key", Meaning: "the APIv3 key, only with notify or without public_key; copy your checkout's, and never reset it", Secret: true},
			{Name: "public_key_id", Meaning: "PUB_KEY_ID_…; omit if WeChat still signs with platform certificates", Usual: true},
			{Name: "public_key", Meaning: "WeChat's public key, as file:pub_key.pem", Document: true, Usual: true},
			{Name: merchantType, Meaning: "company (default) or sole_trader, 个体户, whose limits are lower", Usual: true},
			{Name: "notify", Meaning: "https callback URL for outcomes: …/v1/rails/NAME/callbacks of this ledger"},
			{Name: "confirm", Meaning: "URL of your page on which customers confirm, with {package}, {payout}, {mchid} and {appid}"},
			{Name: "scene", Meaning: "ID of the transfer scene that WeChat Pay has granted; default 1011 (企业赔付)", Usual: true},
			{Name: "report", Meaning: "scene report, as 赔付原因=商品破损, fields separated by ;. Default: the payout's reason"},
			{Name: "perception", Meaning: "title that customers see; in scene 1011 商家赔付 (default) or 退款"},
			{Name: "remark", Meaning: "text that customers see if a payout has no note"},
			{Name: "app_secret", Meaning: "AppSecret of the service account that appid names; without it, or confirm, no customer can confirm a transfer", Secret: true, Usual: true},
			{Name: "domain_file", Meaning: "WeChat's domain verification file, as file:MP_verify_….txt; the ledger serves it, also before going live", Document: true, Usual: true},
			{Name: "address", Meaning: "base URL of WeChat's API, for tests", outgoing: true},
			{Name: "oauth_address", Meaning: "base URL of WeChat's web authorization and JS-SDK, for tests", outgoing: true},
		},
		open: func(name string, v Values, client *http.Client) (rails.Rail, error) {
			o := wechat.Options{
				Name: name, Address: v["address"], Merchant: v["mchid"], App: v["appid"], Serial: v["serial"], Key: v["key"], APIKey: v["api_key"],
				PublicKeyID: v["public_key_id"], PublicKey: v["public_key"], Notify: v["notify"], Confirm: v["confirm"],
				Scene: v["scene"], Perception: v["perception"], Remark: v["remark"], Client: client,
			}
			err := reports(v["report"], func(what, content string) { o.Report = append(o.Report, wechat.Report{Type: what, Content: content}) })
			if !slices.Contains([]string{"", company, soleTrader}, v[merchantType]) {
				err = errors.New(merchantType + ": must be " + company + " or " + soleTrader)
			}
			if err != nil {
				return nil, fmt.Errorf("connect rail %s: %w", name, err)
			}
			return wechat.New(o)
		},
	},
	{
		Name: alipay.Name, Short: "Alipay, 转账到支付宝账户",
		Settings: []Setting{
			{Name: "app_id", Meaning: "application ID", Required: true, account: true},
			{Name: "key", Meaning: "the application's private key", Required: true, Secret: true, Document: true},
			{Name: "app_cert", Meaning: "the application's certificate, as file:appCertPublicKey.crt", Document: true, Usual: true},
			{Name: "alipay_cert", Meaning: "Alipay's certificate, as file:alipayCertPublicKey_RSA2.crt", Document: true, Usual: true},
			{Name: "root_cert", Meaning: "Alipay's root certificate, as file:alipayRootCert.crt", Document: true, Usual: true},
			{Name: "public_key", Meaning: "Alipay's public key instead of the three certificates; Alipay does not allow transfers in this mode", Document: true},
			{Name: "scene", Meaning: "transfer scene as declared in Alipay's console, usually 企业退款; required of merchants who joined in 2026 or later", Usual: true},
			{Name: "report", Meaning: "scene report, as 退款原因=商品破损, fields separated by ;. Default: the payout's reason"},
			{Name: "title", Meaning: "text that customers see if a payout has no note"},
			{Name: "oauth", Meaning: "on: the claim page identifies customers inside Alipay (auth_base); by default they enter login and name"},
			{Name: "address", Meaning: "URL of Alipay's gateway, for its sandbox and tests", outgoing: true},
			{Name: "oauth_address", Meaning: "base URL of Alipay's authorization page, for its sandbox and tests", outgoing: true},
		},
		open: func(name string, v Values, client *http.Client) (rails.Rail, error) {
			o := alipay.Options{
				Name: name, Address: v["address"], App: v["app_id"], Key: v["key"], AppCert: v["app_cert"], AlipayCert: v["alipay_cert"], RootCert: v["root_cert"],
				PublicKey: v["public_key"], Scene: v["scene"], Title: v["title"], Client: client,
			}
			err := reports(v["report"], func(what, content string) { o.Report = append(o.Report, alipay.Report{Type: what, Content: content}) })
			if err != nil {
				return nil, fmt.Errorf("connect rail %s: %w", name, err)
			}
			return alipay.New(o)
		},
	},
}

// AccountKinds lists the kinds of account that a rail's file is for. It needs no secret, so a rail
// that cannot be opened keeps its payouts.
func (c *Connection) AccountKinds() []string {
	switch c.Kind {
	case wechat.Name:
		return []string{rails.KindWechat, rails.KindWechatAuth}
	case alipay.Name:
		return []string{rails.KindAlipay}
	}
	named, _ := c.read(Setting{Name: "accounts"}) // Open reports it
	if kinds := list(named); len(kinds) > 0 {
		return kinds
	}
	return []string{rails.KindBank}
}

// RailAddress is the URL of a rail's provider; "" if it has none that can be read.
func (c *Connection) RailAddress() string {
	_, v, err := c.values()
	if err != nil {
		return ""
	}
	return cmp.Or(v["address"], map[string]string{wechat.Name: wechat.Address, alipay.Name: alipay.Address}[c.Kind])
}

// KindOf is a kind by its name, nil if there is none.
func KindOf(name string) *Kind {
	if name == Program {
		return &Kind{Name: Program}
	}
	return kindOf(GroupOf(name).Kinds, name)
}

func kindOf(kinds []Kind, name string) *Kind {
	i := slices.IndexFunc(kinds, func(k Kind) bool { return k.Name == name })
	if i < 0 {
		return nil
	}
	return &kinds[i]
}

func namesOf(kinds []Kind) (all []string) {
	for _, k := range kinds {
		all = append(all, k.Name)
	}
	return all
}

func list(s string) []string {
	return strings.FieldsFunc(s, func(c rune) bool { return c == ',' || c == '，' || c == ' ' })
}

// reports reads what is reported of a transfer scene.
func reports(s string, add func(what, content string)) error {
	for _, one := range strings.FieldsFunc(s, func(c rune) bool { return c == ';' || c == '；' }) {
		what, content, ok := strings.Cut(one, "=")
		if !ok || strings.TrimSpace(content) == "" {
			return fmt.Errorf("report: %q is not of the form FIELD=TEXT", one)
		}
		add(strings.TrimSpace(what), strings.TrimSpace(content))
	}
	return nil
}
