package node

import (
	"context"
	"errors"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/internal/claims"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/dispute/attachment"
	"github.com/amends-ledger/amends/internal/workflow"
	"github.com/amends-ledger/amends/projections/records"
	"github.com/amends-ledger/amends/rails"
)

// openClaims starts the back end of claim links, if the operator has enabled them or no real
// rail can pay.
func (m *Node) openClaims(p Place, s datadir.Secrets) {
	m.hasClaimPage = p.ClaimURL != ""
	m.PublicClaimPage = PublicClaimURL(p.ClaimURL, p.PublicURL) != ""
	if p.ClaimURL == "" && len(m.Connected.all) == 0 {
		p.ClaimURL = p.SandboxClaimURL
	}
	p.ClaimURL = PublicClaimURL(p.ClaimURL, p.PublicURL)
	if p.ClaimURL == "" || m.Vault == nil {
		return
	}
	hooks := claimHooks{m}
	m.Claims = claims.New(claims.Options{
		URL: p.ClaimURL, Secret: s.SMS, Ledger: m.Ledger, Vault: m.Vault, Clock: p.Clock, Offered: m.offeredRails, Used: hooks.usedRails,
		Case: hooks.customerCase, Files: m.Attachments, Live: m.identity.Separate, KeepsLink: hooks.keepsLink,
		StagedKinds: func(merchant string) []string { return m.Settings.StagedKinds(merchant) },
		History: func(ctx context.Context, merchant, payout string) (*attachment.History, error) {
			return attachment.ReadHistory(ctx, m.DB, m.Store, merchant, payout)
		},
	})
}

// PublicClaimURL is the address of a live ledger's claim page; "" if it has none.
func PublicClaimURL(claimURL, publicURL string) string {
	if claimURL == "" && strings.HasPrefix(publicURL, "https://") {
		return publicURL
	}
	return claimURL
}

// claimHooks answers what the claim pages ask. It reads
// the node when it is called, because some of its components open later.
type claimHooks struct{ *Node }

// customerCase is claims.Options.Case. It waits for the view, so that customers see what they have just sent.
func (m claimHooks) customerCase(ctx context.Context, merchant, payout string) (records.Case, error) {
	if err := m.awaitRecords(ctx); err != nil {
		return records.Case{}, err
	}
	return records.CustomerCase(ctx, m.DB, merchant, payout)
}

// keepsLink is claims.Options.KeepsLink.
func (m claimHooks) keepsLink(ctx context.Context, merchant, payout string) (bool, error) {
	if err := m.awaitRecords(ctx); err != nil {
		return false, err
	}
	return m.identity.KeepsLink(ctx, m.DB, merchant, payout)
}

func (m claimHooks) awaitRecords(ctx context.Context) error {
	if m.Runner == nil {
		return errors.New("this process has no views")
	}
	return workflow.Reader{Store: m.Store, Runner: m.Runner}.WaitForTail(ctx, records.Name)
}

// usedRails are the rails that pay or may have paid for a merchant.
func (m claimHooks) usedRails(merchant string) (all []rails.Rail) {
	for _, l := range m.Connected.all {
		if len(l.Merchants) == 0 || slices.Contains(l.Merchants, merchant) || m.Live.WasOwnRail(merchant, l.Name) {
			all = append(all, l.rail)
		}
	}
	if len(all) == 0 && m.Demo != nil {
		all = append(all, m.Demo)
	}
	return all
}
