package wechat

import (
	"cmp"
	"context"
	"errors"
	"net/http"
	"strings"

	"github.com/wechatpay-apiv3/wechatpay-go/core"
	"github.com/wechatpay-apiv3/wechatpay-go/core/consts"

	"github.com/amends-ledger/amends/rails"
)

// logError records an error of the library, unless it only says that a transfer or a statement does not exist.
func (o *Options) logError(ctx context.Context, method, path string, answer *core.APIResult, err error) {
	why := unanswered(method, err)
	refused, ok := errors.AsType[*core.APIError](err)
	switch {
	case !ok:
		o.logFailure(ctx, method, path, answer, "", why.Error())
	case !errors.Is(why, errNotFound) && refused.Code != noStatement:
		o.logFailure(ctx, method, path, answer, refused.Code, cmp.Or(refused.Message, http.StatusText(refused.StatusCode)))
	}
}

// logFailure records a failed call. answer may be nil.
func (o *Options) logFailure(ctx context.Context, method, path string, answer *core.APIResult, code, message string) {
	path, _, _ = strings.Cut(path, "?")
	call := rails.FailedCall{Provider: o.Name, Operation: method + " " + path, Code: code, Message: message}
	if answer != nil && answer.Response != nil {
		call.Status, call.RequestID = answer.Response.StatusCode, answer.Response.Header.Get(consts.RequestID)
	}
	call.Log(ctx, o.APIKey)
}
