package server

import (
	"net/http"
	"net/http/httptest"
	"net/url"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/internal/node"
)

func TestChineseConnectionTestNamesTheSetting(t *testing.T) {
	t.Parallel()
	c := startConnecting(t, map[string]string{"AMENDS_WEBHOOKS_NETWORKS": "127.0.0.1"}, node.Options{})
	site := valueOf(url.Parse(c.address("")))
	c.browser.Jar.SetCookies(site, []*http.Cookie{{Name: "amends_language-" + site.Port(), Value: "zh-Hans"}})
	_, wechat := wechatForm(t)
	_, alipay := alipayForm(t)
	submit := func(kind, want string, changed ...string) string {
		t.Helper()
		form := map[string]map[string]string{"wechat": wechat, "alipay": alipay}[kind]
		return c.submit(kind, want, append(formFields(form), changed...)...)
	}
	submit("alipay", "是否填反", "set.app_cert", alipay["alipay_cert"], "set.alipay_cert", alipay["app_cert"])
	submit("alipay", "应用私钥与应用公钥证书不匹配", "set.key", wechat["key"])
	submit("alipay", "转账场景有误", "set.scene", "退款")
	submit("wechat", "不能填证书", "set.key", alipay["app_cert"])
	submit("wechat", "AppSecret 有误", "set.app_secret", "a-mistyped-secret")

	broken := httptest.NewServer(http.NotFoundHandler())
	defer broken.Close()
	page := submit("alipay", "未通过", "set.address", broken.URL)
	if !strings.Contains(strings.Join(strings.Fields(page), ""), "未验证</span>账户余额") {
		t.Error("a balance that could not be read is not marked")
	}
	if strings.Contains(submit("wechat", "待补充"), "服务商返回") {
		t.Error("a passed test quotes a failed call")
	}
}
