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
	s := NewClearingSite(t)
	gap := domain.RecordGap{RestoredAt: clocktest.Now()}
	s.Must(s.Ledger.Do(t.Context(), ledger.Request{Merchant: "m1", Key: "gap", Actor: domain.Actor{Role: domain.RolePlatform}, Command: gap}))
	no := s.Send(types.PayoutRequest{OrderNo: "o1", Money: apitest.CNY("8.00"), Reason: "shipping"}, "AWAITING_APPROVAL")

	why := Capital("en", English("refusal.REPLACEMENT_AT_RISK/gap_unread.what"))
	check := English("advice.REPLACEMENT_AT_RISK/gap_unread")
	s.Wang.Get(TodoAddress).Has(t, why, check)
	s.Wang.Get(PayoutAddress(no)).Has(t, why, check)
	requesters := s.Amy.Get(PayoutAddress(no))
	requesters.Has(t, why)
	requesters.Lacks(t, check)
}

func TestNewOrderHasNoDefaultDateAfterAGap(t *testing.T) {
	t.Parallel()
	for condition, prefilled := range map[string]bool{"restore_quotas": true, "restore_unchecked": false} {
		s := &FormSite{Site: NewSiteWith(t, nil, func(o *Options) {
			o.Conditions = func(context.Context, string) []types.Condition { return []types.Condition{{Name: condition}} }
		})}
		s.Must(nil, s.Shop(t.Context()))
		s.Must(s.As(apitest.Platform).Merchant("m1").SetOrderUploads(t.Context(), true))
		_, field, found := strings.Cut(s.Session(apitest.Owner).Get(Root+"/edit/order").HTML, `name="placed"`)
		field, _, _ = strings.Cut(field, ">")
		if !found || strings.Contains(field, `value="2`) != prefilled {
			t.Errorf("%s: the date field is %q", condition, field)
		}
	}
}
