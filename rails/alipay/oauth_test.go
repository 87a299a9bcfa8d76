package alipay

import (
	"net/http"
	"net/url"
	"testing"

	"github.com/amends-ledger/amends/internal/dev/test/fakealipay"
	"github.com/amends-ledger/amends/rails"
)

func TestIdentify(t *testing.T) {
	f, r := connect(t)
	f.Web.Callback = "https://shop.example/claim/callback"
	for _, id := range []string{"2088102175953034", "074a1CcTG1LelxKe4xQC0zgNdId0nxi95b5lsNpazWYoCo5"} {
		query := url.Values{"app_id": {app}, "scope": {"auth_base"}, "redirect_uri": {f.Web.Callback}}
		request, err := http.NewRequestWithContext(t.Context(), http.MethodGet, f.URL+"/oauth2/publicAppAuthorize.htm?"+query.Encode(), nil)
		if err != nil {
			t.Fatal(err)
		}
		request.Header.Set("User-Agent", fakealipay.UserAgent(id))
		response, err := r.o.Client.Do(request)
		if err != nil {
			t.Fatal(err)
		}
		response.Body.Close()
		back, err := response.Location()
		if err != nil {
			t.Fatal(err)
		}
		code := back.Query().Get("auth_code")
		if got, err := r.Identify(t.Context(), code); err != nil || got != (rails.Account{Kind: rails.KindAlipay, ID: id}) {
			t.Errorf("got %s, %v; want %s", got.Text(), err, id)
		}
		if _, err := r.Identify(t.Context(), code); rails.TroubleOf(err) == nil || rails.TroubleOf(err).Code != "isv.code-invalid" {
			t.Errorf("used code: %v", err)
		}
	}
	for body, signed := range map[string]bool{
		`{"user_id":"2088102175953034"}`:                                   false,
		`{"alipay_user_id":"20880012345678901234567890123456"}`:            true,
		`{"code":"40002","sub_code":"isv.x","user_id":"2088102175953034"}`: true,
	} {
		f.Answer = func(string) (string, bool) { return body, signed }
		if got, err := r.Identify(t.Context(), "code"); err == nil {
			t.Errorf("%s, signed %t: got %s", body, signed, got.Text())
		}
	}
}
