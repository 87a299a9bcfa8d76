package connection

import (
	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/text/railtext"
	"github.com/amends-ledger/amends/rails/alipay"
	"github.com/amends-ledger/amends/rails/wechat"
)

// Missing marks a finding without which no payout of a rail can complete.
const Missing = "missing"

// Lacks lists what a rail that can be opened still needs for a payout. Saving, going live, the
// rail's test and Health all use it. It calls nobody, so whatever only some accounts need is a
// warning. claimPage says that customers can reach the claim page of the live ledger.
func (c *Connection) Lacks(claimPage bool) (all []types.RailTrial) {
	if c.Closed {
		return nil
	}
	has := func(setting string) bool { return c.Settings[setting] != "" }
	isWeChat, isAlipay := c.Kind == wechat.Name, c.Kind == alipay.Name
	// WeChat pays an openid only once the customer confirms on the merchant's page
	// (pay.weixin.qq.com/doc/v3/merchant/4012716430).
	confirmsHere := isWeChat && !has("confirm")
	usesClaimPage := confirmsHere || c.ClaimsOnly
	for _, need := range []struct {
		name, severity string
		applies, met   bool
	}{
		{"app_secret", Missing, isWeChat && usesClaimPage, has("app_secret")},
		{"claims.url", Missing, usesClaimPage, claimPage},
		{"domain_file", Warning, isWeChat && usesClaimPage, has("domain_file")}, // the host may be registered already
		{"app_cert", Missing, isAlipay, has("app_cert")},
		{"scene", Warning, isAlipay, has("scene")}, // merchants from before 2026 need none
	} {
		if need.applies && !need.met {
			all = append(all, types.RailTrial{Rail: c.Name, What: need.severity, OK: need.severity == Warning, Tell: railtext.Lack(need.name)})
		}
	}
	return all
}
