package alipay

import (
	"cmp"
	"context"
	"errors"
	"fmt"

	"github.com/smartwalle/alipay/v3"

	"github.com/amends-ledger/amends/internal/network/failedcall"
	"github.com/amends-ledger/amends/internal/text/redact"
	"github.com/amends-ledger/amends/rails"
)

// Identify exchanges the auth_code of a web authorization (scope auth_base) for the customer's
// account, which this rail can pay without a name. A code works once.
func (r *Rail) Identify(ctx context.Context, code string) (rails.Account, error) {
	ctx = failedcall.About(ctx, "", func(text string) string { return redact.Hide(text, redact.Text(code, redact.Mask)) })
	a, err := r.ask(ctx, alipay.SystemOauthToken{GrantType: "authorization_code", Code: code}, rails.Account{})
	if err == nil && a.Code != "" && a.Code != alipay.CodeSuccess { // a successful response may have no code
		err = a.refused(rails.Account{})
	}
	if err != nil {
		return rails.Account{}, fmt.Errorf("identify the Alipay user: %w", err)
	}
	id, kind := identity(cmp.Or(a.AuthUserID, a.AuthOpenID))
	if kind != userID && kind != openID {
		return rails.Account{}, errors.New("identify the Alipay user: the response has neither user_id nor open_id")
	}
	return rails.Account{Kind: rails.KindAlipay, ID: id}, nil
}
