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
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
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
	s := &consoletest.FormSite{Site: consoletest.NewSiteWith(t, nil, nil)}
	s.MakeBusy()
	s.AddCase(s.Payouts[0])
	approval := s.Ask(apitest.Agent, types.PayoutRequest{Money: apitest.CNY("120.00"), Reason: "quality", OrderNo: "order-0", InternalNote: "杯盖破损，已核对照片"})

	type screen struct{ name, as, address string }
	screens := []screen{
		{"login", "", "/login"},
		{"home-agent", "agent", "/home"},
		{"home-platform", "platform", "/home"},
		{"search-results", "platform", "/search?q=order-0"},
		{"pay-order", "agent", "/pay?order=order-1"},
		{"pay-error", "agent", "/pay?order=none"},
		{"payment-code", "agent", "/records/" + s.Payouts[3]},
		{"payment-approval", "owner", "/records/" + approval.PayoutNo},
		{"batch-pending", "agent", strings.TrimPrefix(s.Batches[0], shell.Root)},
	}
	roles := []string{"owner", "platform", "agent", "auditor"}
	for _, p := range consoletest.AllPages() {
		role := roles[slices.IndexFunc(roles, func(role string) bool { return consoletest.SeenBy(role, &p) })]
		screens = append(screens, screen{p.Name, role, strings.ReplaceAll(consoletest.Sample.Replace(p.Path), consoletest.SamplePayout, s.Payouts[0]) + "?merchant=m1"})
	}
	b, role := consoletest.NewChrome(t, s.Site).Tab(consoletest.Look{Width: consoletest.Phone, Lang: "zh-Hans", Dark: false, Script: true}), ""
	for _, one := range screens {
		t.Run(one.name, func(t *testing.T) {
			b.T = t
			if one.as != role {
				role = one.as
				b.As(role)
			}
			b.Open(shell.Root + one.address)
			for _, width := range []int64{consoletest.Phone, consoletest.Desk} {
				b.Turn(consoletest.Look{Width: width, Lang: "zh-Hans", Dark: false, Script: true})
				b.Fits(one.name)
				height := consoletest.Ask[int64](b, `document.documentElement.scrollHeight`)
				consoletest.Emulate(b, emulation.SetDeviceMetricsOverride, emulation.SetDeviceMetricsOverrideParams{Width: width, Height: height, DeviceScaleFactor: 1, Mobile: width == consoletest.Phone})
				b.Picture(fmt.Sprintf("%s-%d", one.name, width))
			}
		})
	}
}
