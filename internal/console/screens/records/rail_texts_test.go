package records

import (
	"testing"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/text/explain"
	"github.com/amends-ledger/amends/internal/text/railtext"
)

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
			v := &shell.Visit{Lang: lang}
			if got := withoutCodes(v, explain.FactsOf(event, actor), event, actor).Why; got != want {
				t.Errorf("%s: got %q, want %q", lang, got, want)
			}
		}
	}
}
