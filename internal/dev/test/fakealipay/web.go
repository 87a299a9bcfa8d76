package fakealipay

import (
	"crypto/rand"
	"fmt"
	"net/http"
	"net/http/httputil"
	"net/url"
	"strings"
)

const oauthToken = "alipay.system.oauth.token"

// WebAuthorization is the state of auth_base. Server.Mu guards it.
//
// It follows opendocs.alipay.com/open/289/105656, docs.antom.com/ac/3rdpartryqrcode/standard_2 and the
// models AlipaySystemOauthToken* of Alipay's SDK.
type WebAuthorization struct {
	Callback string   // the registered 授权回调地址
	Requests []string // everything that the authorization page has received

	users map[string]string // by unused code
}

// UserAgent is that of Alipay's browser on the phone of a user, by which the fake recognizes them.
func UserAgent(id string) string {
	return "Mozilla/5.0 (iPhone; CPU iPhone OS 18_1 like Mac OS X) AppleWebKit/605.1.15 Mobile/15E148 AlipayClient/10.6.50 User/" + id
}

func (f *Server) authorize(w http.ResponseWriter, r *http.Request) {
	dump, _ := httputil.DumpRequest(r, true)
	f.Mu.Lock()
	defer f.Mu.Unlock()
	f.Web.Requests = append(f.Web.Requests, string(dump))
	_, user, _ := strings.Cut(r.UserAgent(), " User/")
	switch {
	case user == "":
		http.Error(w, "请在支付宝客户端打开链接", http.StatusForbidden)
	case r.FormValue("app_id") != App || r.FormValue("scope") != "auth_base" || len(r.FormValue("state")) > 100:
		http.Error(w, "E001", http.StatusBadRequest)
	case r.FormValue("redirect_uri") != f.Web.Callback:
		http.Error(w, "E004", http.StatusBadRequest)
	default:
		if f.Web.users == nil {
			f.Web.users = map[string]string{}
		}
		code := rand.Text()
		f.Web.users[code] = user
		back := url.Values{"app_id": {App}, "scope": {"auth_base"}, "auth_code": {code}, "state": {r.FormValue("state")}}
		http.Redirect(w, r, f.Web.Callback+"?"+back.Encode(), http.StatusFound)
	}
}

// exchange answers without a code field, and with the obsolete alipay_user_id, which cannot be paid.
func (f *Server) exchange(form url.Values) (string, bool) {
	user := f.Web.users[form.Get("code")]
	switch {
	case form.Get("grant_type") != "authorization_code" || form.Has("biz_content"):
		return Refuse("40002", "isv.grant-type-invalid")
	case user == "":
		return Refuse("40002", "isv.code-invalid")
	}
	delete(f.Web.users, form.Get("code"))
	field := "open_id"
	if strings.HasPrefix(user, "2088") {
		field = "user_id"
	}
	return fmt.Sprintf(`{"access_token":%q,"alipay_user_id":"20880012345678901234567890123456","expires_in":1296000,%q:%q}`, rand.Text(), field, user), true
}
