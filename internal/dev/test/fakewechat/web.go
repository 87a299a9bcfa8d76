package fakewechat

import (
	"crypto/rand"
	"crypto/sha1"
	_ "embed"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/http/httputil"
	"net/url"
	"regexp"
	"strings"
	"time"
)

// Snapshot is the openid of the virtual user that WeChat makes up for a snapshot page.
const Snapshot = "o-snapshot0000000000000000000"

// ServiceAccount is the state of the merchant's service account (服务号). Server.Mu guards it.
//
// It follows these pages of developers.weixin.qq.com/doc/: oplatform/developers/dev/auth/h5,
// service/api/webdev/access/api_snsaccesstoken and service/api/base/api_getstableaccesstoken. The
// error codes are those of github.com/binarywang/WxJava, the signature is appendix 1 of the JS-SDK
// manual, and the bridge follows pay.weixin.qq.com/doc/v3/partner/4016960577.
type ServiceAccount struct {
	// Domain is the registered 网页授权域名 and JS接口安全域名. Unlike a real one it has a port.
	Domain string
	// Reply is what the customer does with the confirmation dialog: "cancel" closes it, and "ok"
	// reports success without confirming. By default the customer confirms.
	Reply string
	// Unlisted is the caller's IP address, if the allowlist lacks it. The message is the one in
	// github.com/crawlab-team/artipub/issues/112.
	Unlisted string
	// StaleTokens is how many of the next access tokens have expired when they are used.
	StaleTokens int
	// Requests is everything that WeChat has received on these endpoints.
	Requests []string
	Tickets  int // how often one was issued
	// LastRedirect is the callback address, with its code, that a browser was last sent to.
	LastRedirect string

	codes         map[string]*grant
	token, ticket string
	ticketEnds    time.Time
}

type grant struct {
	openid string
	ends   time.Time
	used   bool
}

// UserAgent is that of WeChat's browser on the phone of a user, by which the fake recognizes them.
func UserAgent(openid string) string {
	return "Mozilla/5.0 (iPhone; CPU iPhone OS 18_1 like Mac OS X) AppleWebKit/605.1.15 Mobile/15E148 MicroMessenger/8.0.54 Language/zh_CN User/" + openid
}

func userOf(r *http.Request) string {
	_, openid, _ := strings.Cut(r.UserAgent(), " User/")
	return openid
}

// serveWeb reports whether the request was one of the service account's.
func (f *Server) serveWeb(w http.ResponseWriter, r *http.Request) bool {
	handler := map[string]http.HandlerFunc{
		"GET /connect/oauth2/authorize": f.authorize,
		"GET /sns/oauth2/access_token":  asJSON(f.exchange),
		"POST /cgi-bin/stable_token":    asJSON(f.stableToken),
		"GET /cgi-bin/ticket/getticket": asJSON(f.getTicket),
		"GET /open/js/jweixin-1.6.0.js": f.script,
	}[r.Method+" "+r.URL.Path]
	if handler == nil {
		return false
	}
	dump, _ := httputil.DumpRequest(r, true)
	f.Mu.Lock()
	defer f.Mu.Unlock()
	f.Web.Requests = append(f.Web.Requests, string(dump))
	handler(w, r)
	return true
}

// authorizeQuery fixes the order of the parameters, as WeChat does.
var authorizeQuery = regexp.MustCompile(`^appid=` + App + `&redirect_uri=[\w%.~-]+&response_type=code&scope=snsapi_base&state=[0-9A-Za-z]{1,128}$`)

func (f *Server) authorize(w http.ResponseWriter, r *http.Request) {
	back, err := url.Parse(r.FormValue("redirect_uri"))
	switch {
	case userOf(r) == "":
		http.Error(w, "请在微信客户端打开链接", http.StatusForbidden)
	case err != nil || !authorizeQuery.MatchString(r.URL.RawQuery):
		http.Error(w, "该链接无法访问", http.StatusBadRequest)
	case back.Host != f.Web.Domain:
		http.Error(w, "redirect_uri域名与后台配置不一致，错误码:10003", http.StatusBadRequest)
	default:
		if f.Web.codes == nil {
			f.Web.codes = map[string]*grant{}
		}
		code, query := rand.Text(), back.Query()
		f.Web.codes[code] = &grant{openid: userOf(r), ends: f.Now.Add(5 * time.Minute)}
		query.Set("code", code)
		query.Set("state", r.FormValue("state"))
		back.RawQuery = query.Encode()
		f.Web.LastRedirect = back.String()
		http.Redirect(w, r, back.String(), http.StatusFound)
	}
}

type object = map[string]any

// asJSON answers with status 200, also for errors.
func asJSON(respond func(*http.Request) object) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) { _ = json.NewEncoder(w).Encode(respond(r)) }
}

// RID is the request ID that ends every error message.
const RID = "5fa26c60-1a0ebdd5-32fd1cd0"

func failure(code int, message string) object {
	return object{"errcode": code, "errmsg": message + " rid: " + RID}
}

// credentials is the error for a wrong appid, secret or grant type. It repeats the secret, so that a
// client that passes messages on is found out.
func credentials(app, secret string, grantOK bool) object {
	switch {
	case app != App:
		return failure(40013, "invalid appid")
	case secret != AppSecret:
		return failure(40125, "invalid appsecret "+secret)
	case !grantOK:
		return failure(40002, "invalid grant_type")
	}
	return nil
}

func (f *Server) exchange(r *http.Request) object {
	if refused := credentials(r.FormValue("appid"), r.FormValue("secret"), r.FormValue("grant_type") == "authorization_code"); refused != nil {
		return refused
	}
	g := f.Web.codes[r.FormValue("code")]
	switch {
	case g == nil || f.Now.After(g.ends):
		return failure(40029, "invalid code")
	case g.used:
		return failure(40163, "code been used")
	}
	g.used = true
	response := object{"access_token": rand.Text(), "expires_in": 7200, "refresh_token": rand.Text(), "openid": g.openid, "scope": "snsapi_base"}
	if g.openid == Snapshot {
		response["is_snapshotuser"] = 1
	}
	return response
}

func (f *Server) stableToken(r *http.Request) object {
	var request struct {
		Grant  string `json:"grant_type"`
		App    string `json:"appid"`
		Secret string `json:"secret"`
		Force  bool   `json:"force_refresh"`
	}
	if json.NewDecoder(r.Body).Decode(&request) != nil {
		return failure(47001, "data format error")
	}
	if refused := credentials(request.App, request.Secret, request.Grant == "client_credential"); refused != nil {
		return refused
	}
	if ip := f.Web.Unlisted; ip != "" {
		return failure(40164, "invalid ip "+ip+" ipv6 ::ffff:"+ip+", not in whitelist")
	}
	if request.Force {
		f.t.Error("force_refresh revokes the access token of the merchant's other programs")
	}
	if f.Web.token == "" {
		f.Web.token = rand.Text()
	}
	return object{"access_token": f.Web.token, "expires_in": 7200}
}

func (f *Server) getTicket(r *http.Request) object {
	switch {
	case f.Web.token == "" || r.FormValue("access_token") != f.Web.token:
		return failure(40001, "invalid credential")
	case f.Web.StaleTokens > 0:
		f.Web.StaleTokens--
		f.Web.token = ""
		return failure(42001, "access_token expired")
	case r.FormValue("type") != "jsapi":
		return failure(40097, "invalid args")
	}
	if f.Web.Tickets++; !f.Now.Before(f.Web.ticketEnds) {
		f.Web.ticket = rand.Text()
	}
	f.Web.ticketEnds = f.Now.Add(2 * time.Hour)
	return object{"errcode": 0, "errmsg": "ok", "ticket": f.Web.ticket, "expires_in": 7200}
}

//go:embed bridge.js
var bridge string

// script serves the stand-in, and answers its calls: they come as scripts from the same address, which
// is the only one that a page's content policy needs to allow.
func (f *Server) script(w http.ResponseWriter, r *http.Request) {
	w.Header().Set("Content-Type", "text/javascript")
	switch r.FormValue("call") {
	case "":
		io.WriteString(w, bridge)
	case "config":
		fmt.Fprintf(w, "WeixinJSBridge.reply(%q)", "config:"+f.checkConfig(r))
	case "requestMerchantTransfer":
		fmt.Fprintf(w, "WeixinJSBridge.reply(%q)", "requestMerchantTransfer:"+f.requestTransfer(r))
	}
}

func (f *Server) checkConfig(r *http.Request) string {
	page, err := url.Parse(r.FormValue("url"))
	signed := "jsapi_ticket=" + f.Web.ticket + "&noncestr=" + r.FormValue("nonceStr") + "&timestamp=" + r.FormValue("timestamp") + "&url=" + r.FormValue("url")
	switch {
	case err != nil || page.Host != f.Web.Domain || r.FormValue("appId") != App:
		return "invalid url domain"
	case !f.Now.Before(f.Web.ticketEnds) || r.FormValue("signature") != fmt.Sprintf("%x", sha1.Sum([]byte(signed))):
		return "invalid signature"
	}
	return "ok"
}

// requestTransfer lets only the order's openid confirm.
func (f *Server) requestTransfer(r *http.Request) string {
	for _, b := range f.Book {
		if b.pack() != r.FormValue("package") || b.State != "WAIT_USER_CONFIRM" || b.Order.OpenID != userOf(r) ||
			r.FormValue("mchId") != Merchant || r.FormValue("appId") != b.Order.App {
			continue
		}
		if f.Web.Reply != "" {
			return f.Web.Reply
		}
		b.confirm()
		return "ok"
	}
	return "fail"
}
