package claimpage

import (
	"encoding/json"
	"net/http"
	"strings"

	"github.com/amends-ledger/amends/internal/claims"
	"github.com/amends-ledger/amends/internal/claims/weixin"
)

// isLink tells a provider's or merchant's own confirmation page from a WeChat package.
func isLink(confirmation string) bool {
	return strings.HasPrefix(confirmation, "https://") || strings.HasPrefix(confirmation, "http://")
}

// needsBridge reports whether the customer has to confirm on our page inside WeChat.
func (v *visit) needsBridge(view claims.View) bool {
	oauth := v.o.OAuth[view.Rail]
	return view.Status == claims.Confirm && view.Confirmation != "" && !isLink(view.Confirmation) && oauth != nil && oauth.JSSDK != nil
}

// startConfirmation moves the token into the cookie: WeChat learns the address of a page that uses
// the JS-SDK, and its script can read the page.
func (v *visit) startConfirmation() error {
	if _, err := v.lookup(); err != nil {
		return err
	}
	if err := v.saveSession(v.session()); err != nil {
		return err
	}
	return v.redirect(confirmPath)
}

// bridgeCall is what claim.js passes to wx.config and to requestMerchantTransfer.
type bridgeCall struct {
	Config   weixin.Config     `json:"config"`
	Transfer map[string]string `json:"transfer"`
}

// confirmation is the page that opens WeChat's confirmation dialog.
func (v *visit) confirmation() error {
	if _, err := v.resume(); err != nil {
		return err
	}
	view, err := v.current()
	if err != nil {
		return err
	}
	if !v.needsBridge(view) || appOf(v.r) != inWeChat {
		return v.redirect(v.path())
	}
	oauth := v.o.OAuth[view.Rail]
	config, err := oauth.JSSDK.Sign(v.r.Context(), v.o.Claims.BaseURL()+v.r.URL.RequestURI())
	if err != nil {
		return err
	}
	call, err := json.Marshal(bridgeCall{config, map[string]string{"mchId": oauth.Merchant, "appId": config.App, "package": view.Confirmation}})
	if err != nil {
		return err
	}
	// Older versions of WeChat's bridge signal the app by loading weixin: URLs into a frame.
	v.w.Header().Set("Content-Security-Policy", contentPolicy+" "+oauth.JSSDK.ScriptURL()+"; frame-src weixin:")
	v.render(http.StatusOK, "bridge", &page{View: view, State: "confirm", Script: oauth.JSSDK.ScriptURL(), Bridge: string(call)})
	return nil
}

// bridgeFixes are what the operator does about the errors of WeChat's JS-SDK, and about "timeout".
var bridgeFixes = [][2]string{
	{"invalid url domain", "enter the claim pages' host as the service account's JS接口安全域名"},
	{"invalid signature", "check the rail's appid and app_secret, and that the proxy does not change the address"},
	{"permission denied", "the service account must be verified and bound to the merchant account"},
	{"timeout", "WeChat's bridge did not answer; the customer should reopen the link in WeChat on a phone"},
}

// bridgeFailed logs why the dialog did not open, which only the customer's browser learns. The
// text is the customer's, so only known ones are logged.
func (v *visit) bridgeFailed() error {
	if _, err := v.resume(); err != nil {
		return err
	}
	view, err := v.lookup()
	if err == nil {
		err = v.take(v.limits.actions)
	}
	if err != nil {
		return err
	}
	if v.needsBridge(view) {
		reason, fix := "unknown", "open a link in WeChat, where the page shows the error"
		for _, known := range bridgeFixes {
			if strings.Contains(v.r.URL.Query().Get("error"), known[0]) {
				reason, fix = known[0], known[1]
			}
		}
		if reason == "invalid signature" {
			v.o.OAuth[view.Rail].JSSDK.DoubtTicket(v.r.Context())
		}
		v.o.Log.Warn("claim page: WeChat did not open the confirmation", "rail", view.Rail, "reason", reason, "fix", fix)
	}
	v.w.WriteHeader(http.StatusNoContent)
	return nil
}

// endConfirmation leads back to the link. WeChat's "ok" means only that the dialog was shown, so it
// changes the wording and nothing else.
func (v *visit) endConfirmation() error {
	if _, err := v.resume(); err != nil {
		return err
	}
	if v.r.URL.Query().Has("shown") {
		return v.redirect(v.path() + "?shown")
	}
	return v.redirect(v.path())
}
