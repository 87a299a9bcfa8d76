package railtext

import (
	"testing"

	"github.com/amends-ledger/amends/internal/text/texts"
)

func TestFailure(t *testing.T) {
	say := texts.In("en").Say
	for _, c := range [][2]string{
		{Failure("en", "funds", "EMPTY", "top up (余额不足)"), say("rail.cause.funds") + ". Details: top up (余额不足) · EMPTY"},
		{Failure("en", "", "NAME_NOT_CORRECT", ""), say("rail.cause.other") + ". Details: NAME_NOT_CORRECT"},
		{Failure("en", "payee", "PAYEE_ACCOUNT_CLOSED", ""), say("rail.cause.payee") + ". Details: the account is closed · PAYEE_ACCOUNT_CLOSED"},
		{Failure("en", "stopped", "", ""), say("rail.cause.stopped")},
		{Sentence("correct it (姓名不一致 (1))"), "姓名不一致 (1)"},
		{Sentence("correct it and request the payout again"), ""},
		{ConnectionError("en", "isv.app-cert-not-exist"), say("rail.cause.credentials")},
		{ConnectionError("en", `s3://keys/amends holds ledger "a", not "b"`), say("rail.cause.other_ledger")},
		{ConnectionError("en", "get s3://keys/amends: the bucket does not exist"), say("rail.cause.no_bucket")},
		{ConnectionError("en", "get s3://shop/amends: access denied: InvalidAccessKeyId"), say("rail.cause.credentials")},
		{ConnectionError("en", "E42"), ""},
	} {
		if c[0] != c[1] {
			t.Errorf("got %q, want %q", c[0], c[1])
		}
	}
}
