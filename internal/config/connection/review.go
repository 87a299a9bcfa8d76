package connection

import (
	"context"
	"fmt"
	"slices"

	"github.com/amends-ledger/amends/internal/network/failedcall"
	"github.com/amends-ledger/amends/rails"
	"github.com/amends-ledger/amends/rails/alipay"
)

// Warning marks a finding that needs a look, but fails no test.
const Warning = "warning"

// Response marks a finding that quotes a provider's response to a failed call.
const Response = "response"

// A rail or a sender may review its settings without calling anybody.
type (
	// settingsChecker reports a setting with which the provider rejects every request.
	settingsChecker interface{ CheckSettings() error }
	// settingsWarner reports settings that are probably wrong, but can work.
	settingsWarner interface{ SettingsWarnings() []string }
)

// CheckRail opens a rail and reviews its settings. It is for new connections: Open accepts a rail
// that this refuses, which may have payouts to finish.
func (c *Connection) CheckRail() (warnings []string, err error) {
	rail, err := c.Open(nil)
	if err != nil {
		return nil, err
	}
	if _, err := c.OpenOAuth(nil); err != nil {
		return nil, err
	}
	return review(rail, "rail "+c.Name)
}

// ProbeRail tests a rail's keys, clock, permissions and balance. Nothing is paid.
func (c *Connection) ProbeRail(ctx context.Context) []rails.Finding {
	ctx, failed := failedcall.Collect(ctx)
	rail, err := c.Open(nil)
	found := []rails.Finding{rails.Found("settings", "", err)}
	if prober, ok := rails.As[rails.Prober](rail); err == nil && ok {
		found = append(found, prober.Probe(ctx)...)
	}
	if err == nil {
		found = append(found, c.ProbeOAuth(ctx)...)
	}
	if slices.ContainsFunc(found, func(f rails.Finding) bool { return !f.OK }) { // a refused balance alone is harmless
		for _, text := range responses(failed) {
			found = append(found, rails.Finding{What: Response, Tell: text})
		}
	}
	for _, text := range Warnings(rail) {
		found = append(found, rails.Finding{What: Warning, OK: true, Tell: text})
	}
	return found
}

// responses describes the failed calls that got a response.
func responses(failed *failedcall.Collector) (all []string) {
	for _, r := range failed.Records() {
		if r.Status != 0 {
			all = append(all, r.String())
		}
	}
	return all
}

// CheckSender is CheckRail for an SMS provider.
func (c *Connection) CheckSender() (warnings []string, err error) {
	sender, err := c.OpenSender(nil)
	if err != nil {
		return nil, err
	}
	return review(sender, c.Kind)
}

func review(provider any, name string) ([]string, error) {
	if checker, ok := provider.(settingsChecker); ok {
		if err := checker.CheckSettings(); err != nil {
			return nil, fmt.Errorf("connect %s: %w", name, err)
		}
	}
	return Warnings(provider), nil
}

// Warnings lists the settings of an open rail or sender that are probably wrong.
func Warnings(provider any) []string {
	if _, ok := provider.(*alipay.Rail); ok { // Lacks has both of its warnings
		return nil
	}
	if warner, ok := provider.(settingsWarner); ok {
		return warner.SettingsWarnings()
	}
	return nil
}
