package parts

import (
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/console/shell"
)

func TestMessageNamesTheKindOfAccount(t *testing.T) {
	t.Parallel()
	v := &shell.Visit{Lang: "zh-Hans"}
	v.About.Profile.Name = "青禾"
	if got := CustomerMessage(v, &types.Payout{Money: apitest.CNY("5.00"), Payee: "alipay:139****5678, 李**"}); !strings.Contains(got, "支付宝 139****5678") {
		t.Error(got)
	}
}
