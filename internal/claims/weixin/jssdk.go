package weixin

import (
	"context"
	"crypto/rand"
	"crypto/sha1"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"strings"
	"time"
)

const (
	// renewEarly keeps a ticket from expiring between signing a page and using it.
	renewEarly = 5 * time.Minute
	// failurePause keeps visitors from using up the daily API quota while requests fail.
	failurePause = 5 * time.Second
)

// Config is the argument of wx.config, without jsApiList.
type Config struct {
	App       string `json:"appId"`
	Timestamp int64  `json:"timestamp"`
	Nonce     string `json:"nonceStr"`
	Signature string `json:"signature"`
}

// ScriptURL is the address of the JS-SDK.
func (c *Client) ScriptURL() string { return c.static + "/open/js/jweixin-1.6.0.js" }

// Sign allows the page at an address to use the JS-SDK. WeChat learns the address.
func (c *Client) Sign(ctx context.Context, page string) (Config, error) {
	ticket, err := c.ticket.get(ctx, c.fetchTicket)
	if err != nil {
		return Config{}, fmt.Errorf("get a JS-SDK ticket: %w", err)
	}
	config := Config{App: c.o.App, Timestamp: c.ticket.now().Unix(), Nonce: rand.Text()}
	config.Signature = signature(ticket, config.Nonce, config.Timestamp, page)
	return config, nil
}

// DoubtTicket has the ticket fetched again soon, after WeChat refused a signature. Not at once: the
// report comes from a browser, and WeChat limits the calls of a day.
func (c *Client) DoubtTicket(ctx context.Context) {
	t := &c.ticket
	select {
	case t.turn <- struct{}{}:
		if soon := t.now().Add(failurePause); soon.Before(t.until) {
			t.until = soon
		}
		<-t.turn
	case <-ctx.Done():
	}
}

func signature(ticket, nonce string, timestamp int64, page string) string {
	page, _, _ = strings.Cut(page, "#")
	return fmt.Sprintf("%x", sha1.Sum(fmt.Appendf(nil, "jsapi_ticket=%s&noncestr=%s&timestamp=%d&url=%s", ticket, nonce, timestamp, page)))
}

// fetchTicket is the only use of an access token, so the ticket's cache covers both. It takes the
// stable token and never forces a refresh: other nodes and the merchant's other programs share it.
func (c *Client) fetchTicket(ctx context.Context) (r response, err error) {
	body, err := json.Marshal(map[string]string{"grant_type": "client_credential", "appid": c.o.App, "secret": c.o.Secret})
	if err != nil {
		return r, err
	}
	for range 2 { // the token may have been replaced between the two calls
		if r, err = c.call(ctx, http.MethodPost, "/cgi-bin/stable_token", body); err != nil {
			return r, err
		}
		r, err = c.call(ctx, http.MethodGet, "/cgi-bin/ticket/getticket?access_token="+url.QueryEscape(r.Token)+"&type=jsapi", nil)
		if r.Code != 40001 && r.Code != 40014 && r.Code != 42001 {
			break
		}
	}
	if err == nil && r.Ticket == "" {
		err = errors.New("the response has no ticket")
	}
	return r, err
}

// ticketCache holds the last result. Each node has its own, since a new request revokes nothing.
type ticketCache struct {
	turn chan struct{} // a mutex that callers can stop waiting for
	now  func() time.Time

	ticket string
	err    error
	until  time.Time
}

func (t *ticketCache) get(ctx context.Context, fetch func(context.Context) (response, error)) (string, error) {
	select {
	case t.turn <- struct{}{}:
		defer func() { <-t.turn }()
	case <-ctx.Done():
		return "", ctx.Err()
	}
	if now := t.now(); !now.Before(t.until) {
		r, err := fetch(ctx)
		if ctx.Err() != nil { // one visitor's leaving is no failure for the others
			return "", ctx.Err()
		}
		t.ticket, t.err, t.until = r.Ticket, err, now.Add(time.Duration(r.ExpiresIn)*time.Second-renewEarly)
		if err != nil {
			t.until = t.now().Add(failurePause)
		}
	}
	return t.ticket, t.err
}
