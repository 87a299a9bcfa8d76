package railtext

import (
	"strings"
	"testing"

	"github.com/amends-ledger/amends/internal/format/texts"
)

func TestCauses(t *testing.T) {
	for cause, codes := range map[string]string{
		"closed": "account_closed", "account": "PAYEE_NOT_EXIST PAYEE_ACCOUNT_NOT_EXSIT OPENID_INVALID",
		"name": "NAME_NOT_CORRECT PAYEE_USERINFO_ERROR", "funds": "PAYER_BALANCE_NOT_ENOUGH", "payer": "PAYER_ACCOUNT_ABNORMAL",
		"restricted": "PAYEE_ACCOUNT_ABNORMAL EXCEED_LIMIT_DC_RECEIVED PAYEE_NOT_RELNAME_CERTIFY", "limit": "EXCEED_LIMIT_SM_AMOUNT",
		"settings": "TRANSFER_SCENE_INVALID", "credentials": "unauthorized isv.app-cert-not-exist", "cancelled": "MCH_CANCEL", "other": "E42",
	} {
		for code := range strings.FieldsSeq(codes) {
			if got, want := Failure("zh-Hans", code), texts.In("zh-Hans").Say("rail.cause."+cause, "code", code); got != want {
				t.Errorf("%s: %s, want %s", code, got, want)
			}
		}
	}
}
