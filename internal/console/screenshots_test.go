//go:build long

package console

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/emulation"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/api/apitest"
)

// TestScreenshots writes every page in Simplified Chinese, at full length and both widths, into
// the directory that AMENDS_PICTURES names. Each page is a subtest.
func TestScreenshots(t *testing.T) {
	folder := os.Getenv("AMENDS_PICTURES")
	if folder == "" {
		t.Skip("set AMENDS_PICTURES to a directory")
	}
	if err := os.MkdirAll(folder, 0o700); err != nil {
		t.Fatal(err)
	}
	s := &formSite{site: newSiteWith(t, nil, nil)}
	s.makeBusy()
	s.addCase(s.payouts[0])
	approval := s.ask(apitest.Agent, types.PayoutRequest{Money: apitest.CNY("120.00"), Reason: "quality", OrderNo: "order-0", InternalNote: "杯盖破损，已核对照片"})

	type screen struct{ name, as, address string }
	screens := []screen{
		{"login", "", "/login"},
		{"home-agent", "agent", "/home"},
		{"home-platform", "platform", "/home"},
		{"search-results", "platform", "/search?q=order-0"},
		{"pay-order", "agent", "/pay?order=order-1"},
		{"pay-error", "agent", "/pay?order=none"},
		{"payment-code", "agent", "/records/" + s.payouts[3]},
		{"payment-approval", "owner", "/records/" + approval.PayoutNo},
		{"batch-pending", "agent", strings.TrimPrefix(s.batches[0], Root)},
	}
	roles := []string{"owner", "platform", "agent", "auditor"}
	for _, p := range allPages() {
		role := roles[slices.IndexFunc(roles, func(role string) bool { return seenBy(role, &p) })]
		screens = append(screens, screen{p.name, role, strings.ReplaceAll(sample.Replace(p.path), samplePayout, s.payouts[0]) + "?merchant=m1"})
	}
	b, role := newChrome(t, s.site).tab(look{phone, "zh-Hans", false, true}), ""
	for _, one := range screens {
		t.Run(one.name, func(t *testing.T) {
			b.t = t
			if one.as != role {
				role = one.as
				b.as(role)
			}
			b.open(Root + one.address)
			for _, width := range []int64{phone, desk} {
				b.turn(look{width, "zh-Hans", false, true})
				b.fits(one.name)
				height := ask[int64](b, `document.documentElement.scrollHeight`)
				emulate(b, emulation.SetDeviceMetricsOverride, emulation.SetDeviceMetricsOverrideParams{Width: width, Height: height, DeviceScaleFactor: 1, Mobile: width == phone})
				b.picture(fmt.Sprintf("%s-%d", one.name, width))
			}
		})
	}
}
