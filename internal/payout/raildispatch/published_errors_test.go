package raildispatch_test

import (
	"cmp"
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/text/railtext"
	"github.com/amends-ledger/amends/rails/railtest"
)

// Sources of the published errors.
const (
	alipaySDK   = "[SDK](https://github.com/alipay/alipay-sdk-php-all/blob/master/v3/src/Model/AlipayFundTransUniTransferErrorResponseModel.php)"
	forumAmount = "[forum](https://developers.weixin.qq.com/community/develop/doc/000aecf72f0a68bb5ff3d48916b400)"
	forumFunds  = "[forum](https://developers.weixin.qq.com/community/pay/doc/0000c4ce8fc640598fee2a6e551800), for batches"
	blog        = "[CSDN 155394294](https://hey99.cn/shot/CSDN_155394294)"
	forumName   = "[forum](https://developers.weixin.qq.com/community/personal/oCJUsw7t47S8227_P5JQA3nAIM5E/question)"
)

// publishedErrors are answers to a payout's first order. Alipay's SDK lists codes without their sentences.
var publishedErrors = []struct {
	provider string
	refusal
	source string
	state  domain.PayoutState
	cause  domain.Cause
}{
	{"Alipay", refusal{code: "PAYEE_NOT_EXIST"}, alipaySDK, domain.Failed, domain.CausePayee},
	{"Alipay", refusal{code: "USER_NOT_EXIST"}, alipaySDK, domain.Failed, domain.CausePayee},
	{"Alipay", refusal{code: "PAYEE_USERINFO_ERROR"}, alipaySDK, domain.Failed, domain.CausePayee},
	{"Alipay", refusal{code: "EXCEED_LIMIT_SM_AMOUNT"}, alipaySDK, domain.Failed, domain.CauseAmount},
	{"Alipay", refusal{code: "EXCEED_LIMIT_SM_MIN_AMOUNT"}, alipaySDK, domain.Failed, domain.CauseAmount},
	{"Alipay", refusal{code: "INVALID_PARAMETER"}, alipaySDK, domain.Failed, domain.CauseSettings},
	{"Alipay", refusal{code: "SECURITY_CHECK_FAILED"}, alipaySDK, domain.Failed, ""},
	{"Alipay", refusal{code: "PAYER_BALANCE_NOT_ENOUGH"}, alipaySDK, domain.Submitted, domain.CauseFunds},
	{"Alipay", refusal{code: "PRODUCT_NOT_SIGN"}, alipaySDK, domain.Submitted, domain.CauseSettings},
	{"Alipay", refusal{code: "PAYER_STATUS_ERROR"}, alipaySDK, domain.Submitted, domain.CauseSettings},
	{"Alipay", refusal{code: "EXCEED_LIMIT_DM_AMOUNT"}, alipaySDK, domain.Submitted, domain.CauseLimit},
	{"Alipay", refusal{code: "JUDICIAL_FREEZE"}, alipaySDK, domain.Submitted, ""},
	{"Alipay", refusal{code: "CHECK_RECEIVER_CERT_NOT_ALLOW"}, alipaySDK, domain.Submitted, ""},
	{"Alipay", refusal{code: "PAYMENT_INFO_INCONSISTENCY"}, alipaySDK, domain.Unknown, ""},
	{"Alipay", refusal{code: "SYSTEM_ERROR"}, alipaySDK, domain.Unknown, ""},
	{"WeChat", refusal{400, "INVALID_REQUEST", "用户姓名与收款微信实名不一致"}, forumName, domain.Failed, domain.CausePayee},
	{"WeChat", refusal{400, "INVALID_REQUEST", "Openid格式错误或者不属于商家公众账号"}, forumAmount, domain.Failed, domain.CausePayee},
	{"WeChat", refusal{400, "INVALID_REQUEST", "超过单笔转账上下限，核实产品设置是否准确"}, forumAmount, domain.Failed, domain.CauseAmount},
	{"WeChat", refusal{400, "INVALID_REQUEST", "APPID不存在"}, blog, domain.Failed, domain.CauseSettings},
	{"WeChat", refusal{400, "INVALID_REQUEST", "你尚未获取该转账场景"}, blog, domain.Failed, domain.CauseSettings},
	{"WeChat", refusal{400, "INVALID_REQUEST", "暂不支持展示当前传入的用户收款感知"}, blog, domain.Failed, domain.CauseSettings},
	{"WeChat", refusal{400, "INVALID_REQUEST", "此IP地址不允许调用接口，请按开发指引设置"}, blog, domain.Submitted, domain.CauseSettings},
	{"WeChat", refusal{400, "INVALID_REQUEST", "超出商户单日转账额度，请核实产品设置是否准确"}, forumFunds, domain.Submitted, domain.CauseLimit},
	{"WeChat", refusal{429, "QUOTA_EXCEED", ""}, "reported for batches", domain.Submitted, domain.CauseLimit},
	{"WeChat", refusal{403, "NOT_ENOUGH", "资金不足"}, forumFunds, domain.Submitted, domain.CauseFunds},
}

const (
	errorsPage = "../../../docs/reference/provider-errors.md"
	errorsHead = `<!-- Written by AMENDS_UPDATE=1 go test ./internal/payout/raildispatch -run PublishedErrors. Change the code, not this page. -->

# Provider errors

This page shows what common errors of Alipay and WeChat Pay do to a payout. The results come from simulated providers; no real provider was called.

SUBMITTED means that the transfer was [refused and will be retried](outcomes.md#refused-transfers). The last column says what **Health** reports as a problem.

| Provider's error | Source | State | Cause | Details for the agent and the operator | Under Health |
|---|---|---|---|---|---|
`
	adviceHeader = "| Cause | The agent reads, before the details |\n|---|---|\n"
)

// TestPublishedErrors sends each error through its adapter, the dispatcher and the ledger. With
// AMENDS_UPDATE=1 it rewrites their page in the reference.
func TestPublishedErrors(t *testing.T) {
	table, advice := errorsHead, adviceHeader
	for _, c := range publishedErrors {
		t.Run(c.code, func(t *testing.T) {
			w := newWorld(t)
			w.merchant("m1")
			provider := fakeProviders[c.provider](t, func(string) refusal { return c.refusal })
			o := w.optionsFor(provider, railtest.Client(t, provider.url), true)
			o.AskFirst, o.AskMax = 1<<50, 1<<50
			d, _ := w.dispatch(o)
			no := w.requestNow("p")
			poll.Until(t, "an answer", func() bool {
				p := w.State("m1").Payouts[no]
				return p.State == domain.Failed || p.State == domain.Unknown || p.AllRefused()
			})
			cause, why, agent := w.lastObjection()
			if state := w.State("m1").Payouts[no].State; state != c.state || cause != c.cause {
				t.Errorf("the payout is %s with the cause %q, want %s and %q", state, cause, c.state, c.cause)
			}
			health := "no"
			for _, obstacle := range d.Obstacles() {
				health = "the payout"
				if obstacle.Payout == "" {
					health = "the rail"
				}
			}
			table += fmt.Sprintf("| %s | %s | %s | %s | %s | %s |\n",
				strings.TrimSpace(c.provider+" `"+c.code+"` "+c.message), c.source, c.state, cause, strings.ReplaceAll(why, " "+no, ""), health)
			label := cmp.Or(string(cause), "none")
			if c.state == domain.Unknown {
				label += ", and the payout is UNKNOWN"
			}
			if row := fmt.Sprintf("| %s | %s |\n", label, agent); !strings.Contains(advice, row) {
				advice += row
			}
		})
	}
	page := table + "\n" + advice
	if os.Getenv("AMENDS_UPDATE") != "" {
		if err := os.WriteFile(errorsPage, []byte(page), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	if page != readFile(t, errorsPage) {
		t.Errorf("%s is out of date: run make generate. It should be:\n%s", errorsPage, page)
	}
}

// lastObjection reads the last event, and says what a payout's page begins with.
func (w *world) lastObjection() (cause domain.Cause, why, agent string) {
	for rec, err := range w.Store.ReadStream(w.T.Context(), domain.MerchantStream("m1"), -1, eventstore.ReadOptions{Backwards: true, Limit: 1}) {
		if err != nil {
			w.T.Fatal(err)
		}
		switch e, _ := domain.Decode(rec.Type, rec.Version, rec.Data); e := e.(type) {
		case domain.PayoutFailed:
			return e.Cause, e.Why, railtext.Cause("en", e.Cause)
		case domain.TransferRefused:
			return e.Cause, e.Why, railtext.Cause("en", e.Cause)
		case domain.PayoutOutcomeUnknown:
			return "", e.Why, "The rail has not reported whether the customer was paid"
		}
	}
	w.T.Fatal("the last event is no answer of the provider")
	return "", "", ""
}
