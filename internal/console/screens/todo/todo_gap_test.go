package todo

import (
	"context"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/clock/clocktest"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
	"github.com/amends-ledger/amends/ledger"
)

func TestApproverReadsWhatToCheckAfterAGap(t *testing.T) {
	t.Parallel()
	s := consoletest.NewClearingSite(t)
	gap := domain.RecordGap{RestoredAt: clocktest.Now()}
	s.Must(s.Ledger.Do(t.Context(), ledger.Request{Merchant: "m1", Key: "gap", Actor: domain.Actor{Role: domain.RolePlatform}, Command: gap}))
	no := s.Send(types.PayoutRequest{OrderNo: "o1", Money: apitest.CNY("8.00"), Reason: "shipping"}, "AWAITING_APPROVAL")

	why := display.Capital("en", consoletest.English("refusal.REPLACEMENT_AT_RISK/gap_unread.what"))
	check := consoletest.English("advice.REPLACEMENT_AT_RISK/gap_unread")
	s.Wang.Get(shell.TodoAddress).Has(t, why, check)
	s.Wang.Get(shell.PayoutAddress(no)).Has(t, why, check)
	requesters := s.Amy.Get(shell.PayoutAddress(no))
	requesters.Has(t, why)
	requesters.Lacks(t, check)
}

func TestNewOrderHasNoDefaultDateAfterAGap(t *testing.T) {
	t.Parallel()
	for condition, prefilled := range map[string]bool{"restore_quotas": true, "restore_unchecked": false} {
		s := &consoletest.FormSite{Site: consoletest.NewSiteWith(t, nil, func(o *shell.Options) {
			o.Conditions = func(context.Context, string) []types.Condition { return []types.Condition{{Name: condition}} }
		})}
		s.Must(nil, s.Shop(t.Context()))
		s.Must(s.As(apitest.Platform).Merchant("m1").SetOrderUploads(t.Context(), true))
		_, field, found := strings.Cut(s.Session(apitest.Owner).Get(shell.Root+"/edit/order").HTML, `name="placed"`)
		field, _, _ = strings.Cut(field, ">")
		if !found || strings.Contains(field, `value="2`) != prefilled {
			t.Errorf("%s: the date field is %q", condition, field)
		}
	}
}
