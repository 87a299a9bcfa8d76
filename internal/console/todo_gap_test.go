package console

import (
	"context"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/clock/clocktest"
	"github.com/amends-ledger/amends/ledger"
)

func TestApproverReadsWhatToCheckAfterAGap(t *testing.T) {
	t.Parallel()
	s := newClearingSite(t)
	gap := domain.RecordGap{RestoredAt: clocktest.Now()}
	s.must(s.ledger.Do(t.Context(), ledger.Request{Merchant: "m1", Key: "gap", Actor: domain.Actor{Role: domain.RolePlatform}, Command: gap}))
	no := s.send(types.PayoutRequest{OrderNo: "o1", Money: apitest.CNY("8.00"), Reason: "shipping"}, "AWAITING_APPROVAL")

	why := capital("en", english("refusal.REPLACEMENT_AT_RISK/gap_unread.what"))
	check := english("advice.REPLACEMENT_AT_RISK/gap_unread")
	s.wang.get(todoAddress).has(t, why, check)
	s.wang.get(payoutAddress(no)).has(t, why, check)
	requesters := s.amy.get(payoutAddress(no))
	requesters.has(t, why)
	requesters.lacks(t, check)
}

func TestNewOrderHasNoDefaultDateAfterAGap(t *testing.T) {
	t.Parallel()
	for condition, prefilled := range map[string]bool{"restore_quotas": true, "restore_unchecked": false} {
		s := &formSite{site: newSiteWith(t, nil, func(o *Options) {
			o.Conditions = func(context.Context, string) []types.Condition { return []types.Condition{{Name: condition}} }
		})}
		s.must(nil, s.Shop(t.Context()))
		s.must(s.As(apitest.Platform).Merchant("m1").SetOrderUploads(t.Context(), true))
		_, field, found := strings.Cut(s.session(apitest.Owner).get(Root+"/edit/order").html, `name="placed"`)
		field, _, _ = strings.Cut(field, ">")
		if !found || strings.Contains(field, `value="2`) != prefilled {
			t.Errorf("%s: the date field is %q", condition, field)
		}
	}
}
