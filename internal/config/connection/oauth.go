package connection

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"path/filepath"
	"regexp"
	"strings"

	"github.com/amends-ledger/amends/internal/claims/weixin"
	"github.com/amends-ledger/amends/internal/network/callout"
	"github.com/amends-ledger/amends/rails"
	"github.com/amends-ledger/amends/rails/alipay"
	"github.com/amends-ledger/amends/rails/wechat"
)

// OAuth identifies a customer who opens a page inside WeChat or Alipay, by an account that the rail
// can pay.
type OAuth struct {
	Kind string // of the accounts: rails.KindWechat or rails.KindAlipay
	// AuthorizeURL is where to send the browser. State has at most 100 letters and digits.
	AuthorizeURL func(redirect, state string) string
	// Identify takes the query with which the browser comes back. It works once.
	Identify func(ctx context.Context, callback url.Values) (rails.Account, error)

	// For WeChat only.
	JSSDK    *weixin.Client
	Merchant string // mchid
}

// OpenOAuth is nil for a rail that has none set up. Nobody is called. client is nil but for tests.
func (c *Connection) OpenOAuth(client *http.Client) (*OAuth, error) {
	_, v, err := c.values()
	client = c.client(client)
	var o *OAuth
	switch {
	case err != nil:
	case c.Kind == wechat.Name:
		o, err = c.wechatOAuth(v, client)
	case c.Kind == alipay.Name:
		o, err = c.alipayOAuth(v, client)
	}
	if err != nil {
		return nil, fmt.Errorf("connect rail %s: %w", c.Name, err)
	}
	return o, nil
}

var (
	domainFileName = regexp.MustCompile(`^MP_verify_[0-9A-Za-z]+\.txt$`)
	domainToken    = regexp.MustCompile(`^[0-9A-Za-z]{16}$`)
)

// maxDomainText keeps a mistaken setting from publishing a key. WeChat's file has 16 bytes.
const maxDomainText = 64

// DomainFile is the file by which WeChat verifies the claim page's host. Its name is "" if the rail has none.
func (c *Connection) DomainFile() (name, content string, err error) {
	setting := c.Settings["domain_file"]
	if domainToken.MatchString(setting) { // pasted content, which WeChat also puts in the name
		return "MP_verify_" + setting + ".txt", setting, nil
	}
	content, err = c.read(Setting{Name: "domain_file"})
	if err != nil || content == "" {
		return "", "", err
	}
	path, isFile := strings.CutPrefix(setting, fromFile)
	name = filepath.Base(path)
	if !isFile || !domainFileName.MatchString(name) || len(content) > maxDomainText {
		return "", "", errors.New("domain_file: must be the file that WeChat issued, under its own name, such as file:/etc/amends/MP_verify_AbCd1234.txt, or its content")
	}
	return name, content, nil
}

func (c *Connection) wechatOAuth(v Values, client *http.Client) (*OAuth, error) {
	if _, _, err := c.DomainFile(); err != nil || v["app_secret"] == "" {
		return nil, err
	}
	account, err := weixin.New(weixin.Options{Rail: c.Name, App: strings.TrimSpace(v["appid"]), Secret: v["app_secret"], Address: v["oauth_address"], Client: client})
	if err != nil {
		return nil, fmt.Errorf("oauth_address: %w", err)
	}
	o := &OAuth{
		Kind: rails.KindWechat, AuthorizeURL: account.AuthorizeURL, JSSDK: account, Merchant: strings.TrimSpace(v["mchid"]),
		Identify: func(ctx context.Context, callback url.Values) (rails.Account, error) {
			id, err := account.OpenID(ctx, callback.Get("code"))
			return rails.Account{Kind: rails.KindWechat, ID: id}, err
		},
	}
	return o, nil
}

// alipayOAuth builds the address itself: the library would choose that of Alipay's sandbox.
func (c *Connection) alipayOAuth(v Values, client *http.Client) (*OAuth, error) {
	switch v["oauth"] {
	case "", "off":
		return nil, nil
	case "on":
	default:
		return nil, errors.New("oauth must be on or off")
	}
	base, err := callout.Address(cmp.Or(v["oauth_address"], "https://openauth.alipay.com"))
	if err != nil {
		return nil, fmt.Errorf("oauth_address: %w", err)
	}
	rail, err := KindOf(c.Kind).open(c.Name, v, client)
	if err != nil {
		return nil, err
	}
	return &OAuth{
		Kind: rails.KindAlipay,
		AuthorizeURL: func(redirect, state string) string {
			query := url.Values{"app_id": {v["app_id"]}, "scope": {"auth_base"}, "redirect_uri": {redirect}, "state": {state}}
			return base + "/oauth2/publicAppAuthorize.htm?" + query.Encode()
		},
		Identify: func(ctx context.Context, callback url.Values) (rails.Account, error) {
			return rail.(*alipay.Rail).Identify(ctx, callback.Get("auth_code"))
		},
	}, nil
}

// ProbeOAuth tests what can be tested without a customer: the settings, and at WeChat the AppSecret
// and the IP allowlist.
func (c *Connection) ProbeOAuth(ctx context.Context) []rails.Finding {
	o, err := c.OpenOAuth(nil)
	if err == nil {
		if o == nil || o.JSSDK == nil {
			return nil
		}
		_, err = o.JSSDK.Sign(ctx, "")
	}
	return []rails.Finding{rails.Found("claim page", "", err)}
}
