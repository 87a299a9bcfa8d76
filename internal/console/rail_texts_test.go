package console

import (
	"context"
	"html/template"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/text/explain"
	"github.com/amends-ledger/amends/internal/text/railtext"
)

func TestTrialInChinese(t *testing.T) {
	t.Parallel()
	parts := template.Must(template.New("").Funcs(Functions("zh-Hans", nil)).ParseFS(AllTemplates(t), "templates/parts*.html"))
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

func TestChineseHistoryHasNoEnglishAdvice(t *testing.T) {
	t.Parallel()
	actor := domain.Actor{Role: domain.RoleProcessor}
	for why, chinese := range map[string]string{
		"correct the account (收款账号不存在)": "收款账号不存在",
		"correct the account":           railtext.Cause("zh-Hans", domain.CausePayee),
		"户名不符":                          "户名不符",
	} {
		event := domain.PayoutFailed{Rail: "alipay", Code: "PAYEE_NOT_EXIST", Why: why, Cause: domain.CausePayee}
		for lang, want := range map[explain.Lang]string{explain.English: why, "zh-Hans": chinese} {
			v := &Visit{Lang: lang}
			if got := withoutCodes(v, explain.FactsOf(event, actor), event, actor).Why; got != want {
				t.Errorf("%s: got %q, want %q", lang, got, want)
			}
		}
	}
}

func TestHealthCountsOpenPayoutsUnderNoSingleRail(t *testing.T) {
	t.Parallel()
	s := NewSiteWith(t, func(o *api.Options) {
		o.Rails = func(context.Context, bool) ([]types.Rail, error) {
			return []types.Rail{{Rail: "alipay", OK: true, Open: 731}, {Rail: "wechat", OK: true}}, nil
		}
	}, func(*Options) {})
	page := s.BrowserAs(apitest.Platform).Get("/console/platform/health")
	if got := TextAt(t, page, "all-rails"); !strings.Contains(got, "In flight 731") || strings.Contains(page.HTML, ">731</td>") {
		t.Errorf("the total is %q in %s", got, page.HTML)
	}
}
