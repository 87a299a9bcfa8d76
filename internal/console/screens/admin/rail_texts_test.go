package admin

import (
	"context"
	"html/template"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/api"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
)

func TestTrialInChinese(t *testing.T) {
	t.Parallel()
	parts := template.Must(template.New("").Funcs(display.Functions("zh-Hans", nil)).ParseFS(consoletest.AllTemplates(t), "templates/parts*.html"))
	for want, trial := range map[string]types.RailTrial{
		">通过</span>账户余额":    {What: "balance", OK: true, Tell: "5.00 CNY"},
		">未验证</span>账户余额":   {What: "balance", OK: true, Tell: "unknown: SIGN_ERROR"},
		">未验证</span>微信支付公钥": {What: "WeChat's key", OK: true, Tell: "not verified, because this response was unsigned"},
		">未验证</span>其余项目":   {What: "not tested", OK: true},
		">通过</span>转账参数":    {What: "order settings", OK: true},
		">请核对</span>应用公钥证书（appCertPublicKey.crt）将于2027-01-20到期": {What: "warning", OK: true, Tell: "app_cert is valid only until 2027-01-20: renew it"},
		"商家转账的白名单": {What: "merchant's key", Tell: "INVALID_REQUEST (此 IP 地址不允许调用该接口)"},
		"没有转账权限":   {What: "keys", Tell: "query: isv.insufficient-isv-permissions"},
		"短信未送达":    {What: "test", Tell: "短信未送达"},
	} {
		var out strings.Builder
		err := parts.ExecuteTemplate(&out, "trial", trial)
		if got := strings.Join(strings.Fields(out.String()), ""); err != nil || strings.Count(got, want) != 1 {
			t.Errorf("want %s once in %s: %v", want, got, err)
		}
	}
}

func TestHealthCountsOpenPayoutsUnderNoSingleRail(t *testing.T) {
	t.Parallel()
	s := consoletest.NewSiteWith(t, func(o *api.Options) {
		o.Rails = func(context.Context, bool) ([]types.Rail, error) {
			return []types.Rail{{Rail: "alipay", OK: true, Open: 731}, {Rail: "wechat", OK: true}}, nil
		}
	}, func(*shell.Options) {})
	page := s.BrowserAs(apitest.Platform).Get("/console/platform/health")
	if got := consoletest.TextAt(t, page, "all-rails"); !strings.Contains(got, "In flight 731") || strings.Contains(page.HTML, ">731</td>") {
		t.Errorf("the total is %q in %s", got, page.HTML)
	}
}
