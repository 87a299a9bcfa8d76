// Package weixin is a client for the web features of a WeChat service account (服务号): silent
// OAuth, which yields a visitor's openid, and signatures for the JS-SDK. Its errors never contain
// the AppSecret, a code or a token.
package weixin

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"strconv"
	"strings"
	"time"

	"github.com/amends-ledger/amends/internal/network/callout"
	"github.com/amends-ledger/amends/internal/network/failedcall"
)

// Options identify a service account.
type Options struct {
	Rail        string // its name, for the records of failed calls
	App, Secret string
	// Address replaces all three of WeChat's hosts, for tests.
	Address string
	Client  *http.Client // default callout.New's
}

// Client is a service account. It is safe for concurrent use.
type Client struct {
	o                 Options
	open, api, static string // base URLs
	ticket            ticketCache
}

// New calls nobody.
func New(o Options) (*Client, error) {
	if o.Address != "" {
		var err error
		if o.Address, err = callout.Address(o.Address); err != nil {
			return nil, err
		}
	}
	if o.Client == nil {
		o.Client = callout.New(callout.Options{})
	}
	return &Client{
		o:      o,
		open:   cmp.Or(o.Address, "https://open.weixin.qq.com"),
		api:    cmp.Or(o.Address, "https://api.weixin.qq.com"),
		static: cmp.Or(o.Address, "https://res.wx.qq.com"),
		ticket: ticketCache{turn: make(chan struct{}, 1), now: time.Now},
	}, nil
}

// AuthorizeURL is where WeChat's browser gets a code. State has at most 128 letters and digits.
// WeChat requires the parameters in this order.
func (c *Client) AuthorizeURL(redirect, state string) string {
	return c.open + "/connect/oauth2/authorize?appid=" + url.QueryEscape(c.o.App) + "&redirect_uri=" + url.QueryEscape(redirect) +
		"&response_type=code&scope=snsapi_base&state=" + state + "#wechat_redirect"
}

// ErrSnapshotUser means that WeChat shows the page as a snapshot, to a virtual user who cannot be paid.
var ErrSnapshotUser = errors.New("WeChat identified a snapshot user")

// OpenID exchanges a code for the visitor's openid. A code works once, for five minutes.
func (c *Client) OpenID(ctx context.Context, code string) (string, error) {
	query := url.Values{"appid": {c.o.App}, "secret": {c.o.Secret}, "code": {code}, "grant_type": {"authorization_code"}}
	r, err := c.call(ctx, http.MethodGet, "/sns/oauth2/access_token?"+query.Encode(), nil)
	switch {
	case err != nil:
		return "", fmt.Errorf("identify the WeChat user: %w", err)
	case r.Snapshot != 0:
		return "", ErrSnapshotUser
	case r.OpenID == "":
		return "", errors.New("identify the WeChat user: the response has no openid")
	}
	return r.OpenID, nil
}

// response has the fields of all calls.
type response struct {
	Code      apiError `json:"errcode"`
	Message   string   `json:"errmsg"` // may repeat the request, so no error has it
	OpenID    string   `json:"openid"`
	Snapshot  int      `json:"is_snapshotuser"`
	Token     string   `json:"access_token"`
	Ticket    string   `json:"ticket"`
	ExpiresIn int      `json:"expires_in"` // seconds
}

// apiError is an errcode.
type apiError int

var explanations = map[apiError]string{
	40001: "check app_secret",
	40013: "check appid",
	40029: "the code is invalid or has expired",
	40125: "check app_secret",
	40163: "the code has been used",
	40164: "add this machine's IP address to the service account's allowlist, which is separate from WeChat Pay's",
	45009: "the service account's daily API quota is used up",
	48001: "appid must be that of a verified service account",
}

func (e apiError) Error() string {
	return fmt.Sprintf("WeChat returned error %d: %s", int(e), cmp.Or(explanations[e], "look it up in WeChat's documentation"))
}

func (c *Client) call(ctx context.Context, method, path string, body []byte) (r response, err error) {
	request, err := http.NewRequestWithContext(ctx, method, c.api+path, bytes.NewReader(body))
	if err != nil {
		return r, errors.New("invalid request URL") // the error would quote it, with the secret
	}
	call, query := failedcall.Record{Provider: c.o.Rail, Operation: method + " " + request.URL.Path}, request.URL.Query()
	defer func() {
		if err != nil {
			call.Message = cmp.Or(call.Message, err.Error())
			call.Log(ctx, c.o.Secret, query.Get("code"), query.Get("access_token"))
		}
	}()
	if body != nil {
		request.Header.Set("Content-Type", "application/json")
	}
	answer, err := c.o.Client.Do(request)
	if err != nil {
		return r, fmt.Errorf("no response: %w", callout.Cause(err))
	}
	defer answer.Body.Close()
	call.Status = answer.StatusCode
	switch {
	case answer.StatusCode != http.StatusOK:
		return r, fmt.Errorf("WeChat returned HTTP status %d", answer.StatusCode)
	case json.NewDecoder(answer.Body).Decode(&r) != nil:
		return r, errors.New("WeChat's response is not the expected JSON")
	case r.Code != 0:
		call.Code = strconv.Itoa(int(r.Code))
		call.Message, call.RequestID, _ = strings.Cut(r.Message, " rid: ")
		return r, r.Code
	}
	return r, nil
}
