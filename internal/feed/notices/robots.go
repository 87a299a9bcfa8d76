package notices

import (
	"bytes"
	"context"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/network/callout"
)

// Robots of groups, by whose they are.
const (
	WeCom    = "wecom"    // 企业微信
	DingTalk = "dingtalk" // 钉钉
	Feishu   = "feishu"   // 飞书, and Lark
)

// maxText is the longest text that all robots take: WeCom's 2,048 bytes.
const maxText = 2_000

// Robot posts texts into a group. Its address is a secret: whoever has it posts too.
type Robot struct {
	kind    string
	address *url.URL
	secret  string
	client  *http.Client
	clock   clock.Clock
}

// NewRobot is a robot of a kind, with the address that the group shows for it. DingTalk's and
// Feishu's may want signatures, with a secret. client and c are nil but for tests.
func NewRobot(kind, address, secret string, client *http.Client, c clock.Clock) (*Robot, error) {
	u, err := url.Parse(address)
	if err != nil || u.Host == "" || u.Scheme != "https" && !callout.Loopback(u.Hostname()) { // the error would repeat the address
		return nil, errors.New("address: must be the bot's webhook URL, https://…, as shown in its group")
	}
	if client == nil {
		client = callout.New(callout.Options{})
	}
	if c == nil {
		c = clock.Real{}
	}
	return &Robot{kind, u, secret, client, c}, nil
}

// signature is HMAC-SHA256 in base 64. DingTalk signs time and secret with the secret; Feishu
// signs nothing, with time and secret as the key.
func signature(key, text string) string {
	h := hmac.New(sha256.New, []byte(key))
	h.Write([]byte(text))
	return base64.StdEncoding.EncodeToString(h.Sum(nil))
}

// request is what a kind of robot wants to be sent.
func (r *Robot) request(text string) (address string, body any) {
	now, to := r.clock.Now(), *r.address
	if r.kind == Feishu {
		message := map[string]any{"msg_type": "text", "content": map[string]string{"text": text}}
		if r.secret != "" {
			at := strconv.FormatInt(now.Unix(), 10)
			message["timestamp"], message["sign"] = at, signature(at+"\n"+r.secret, "")
		}
		return to.String(), message
	}
	if r.kind == DingTalk && r.secret != "" {
		at, q := strconv.FormatInt(now.UnixMilli(), 10), to.Query()
		q.Set("timestamp", at)
		q.Set("sign", signature(r.secret, at+"\n"+r.secret))
		to.RawQuery = q.Encode()
	}
	return to.String(), map[string]any{"msgtype": "text", "text": map[string]string{"content": text}}
}

// Send implements Channel.
func (r *Robot) Send(ctx context.Context, m Message) error {
	// Where a text names somebody in angle brackets, robots call them: a merchant's id must not.
	// That makes it longer, and must come before it is cut: a text that is too long is never taken.
	harmless := strings.NewReplacer("<", "＜", ">", "＞")
	m.Lines = slices.Clone(m.Lines)
	for i := range m.Lines {
		m.Lines[i] = harmless.Replace(m.Lines[i])
	}
	address, message := r.request(m.Text(maxText))
	body, err := json.Marshal(message)
	if err != nil {
		return err
	}
	q, err := http.NewRequestWithContext(ctx, http.MethodPost, address, bytes.NewReader(body))
	if err != nil {
		return errors.New("invalid URL")
	}
	q.Header.Set("Content-Type", "application/json; charset=utf-8")
	answer, err := r.client.Do(q)
	if err != nil {
		return fmt.Errorf("no response: %w", callout.Cause(err))
	}
	defer answer.Body.Close()
	content, err := io.ReadAll(answer.Body)
	if err != nil {
		return fmt.Errorf("read the response: %w", callout.Cause(err))
	}
	// All answer 200 to what they refuse, and say so in the body.
	var said struct {
		ErrCode *int   `json:"errcode"`
		ErrMsg  string `json:"errmsg"`
		Code    *int   `json:"code"`
		Msg     string `json:"msg"`
	}
	if json.Unmarshal(content, &said) != nil || said.ErrCode == nil && said.Code == nil {
		return fmt.Errorf("unexpected response (HTTP %d): the URL is not that of a %s bot", answer.StatusCode, r.kind)
	}
	code, why := said.ErrCode, said.ErrMsg
	if code == nil {
		code, why = said.Code, said.Msg
	}
	if *code != 0 {
		return fmt.Errorf("the bot returned error %d: %s", *code, short(r.hide(why)))
	}
	return nil
}

// hide takes what is secret out of a provider's words.
func (r *Robot) hide(text string) string {
	secrets := []string{r.secret, r.address.Path[strings.LastIndexByte(r.address.Path, '/')+1:]}
	for _, values := range r.address.Query() {
		secrets = append(secrets, values...)
	}
	for _, secret := range secrets {
		if len(secret) > 4 {
			text = strings.ReplaceAll(text, secret, "…")
		}
	}
	return text
}

const maxWhy = 200 // bytes of a provider's words that are shown

func short(text string) string {
	text = strings.ToValidUTF8(strings.Join(strings.Fields(text), " "), "?")
	if len(text) <= maxWhy {
		return text
	}
	return strings.ToValidUTF8(text[:maxWhy], "") + "…"
}

// sendTimeout bounds one message.
const sendTimeout = 30 * time.Second
