package recovery

import (
	"slices"
	"testing"

	"github.com/amends-ledger/amends/domain"
)

func TestStandingSuspensions(t *testing.T) {
	t.Parallel()
	service, merchant := domain.ServiceSuspended{}, domain.MerchantSuspended{WasOpen: true}
	for name, c := range map[string]struct {
		events []domain.Event
		want   []int64
	}{
		"by the owner":        {[]domain.Event{service}, []int64{0}},
		"resumed":             {[]domain.Event{service, domain.ServiceResumed{}}, nil},
		"by the platform":     {[]domain.Event{service, merchant}, []int64{1}},
		"reinstated":          {[]domain.Event{service, merchant, domain.MerchantReinstated{}, domain.ServiceResumed{}}, nil},
		"by both":             {[]domain.Event{service, domain.MerchantSuspended{}}, []int64{0, 1}},
		"the owner's remains": {[]domain.Event{service, merchant, service, domain.MerchantReinstated{}}, []int64{2}},
	} {
		var lost []survivor
		for i, e := range c.events {
			lost = append(lost, survivor{merchant: "m1", revision: int64(i), event: e})
		}
		var got []int64
		for _, e := range standingSuspensions(append(lost, survivor{merchant: "m2", event: domain.ServiceResumed{}})) {
			got = append(got, e.revision)
		}
		if !slices.Equal(got, c.want) {
			t.Errorf("%s: repeats the revisions %v, want %v", name, got, c.want)
		}
	}
}
