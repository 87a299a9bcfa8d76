package checkup

import (
	"context"
	"maps"
	"slices"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/app/problem"
)

// policies warns about each policy whose latest version does not control the payee. It is no
// failure: policies of earlier releases lack the key, and their ledgers are healthy.
func (in Language) policies(ctx context.Context, store eventstore.Store) (all []types.Checked) {
	latest := map[string]domain.Policy{}
	for rec, err := range store.ReadStream(ctx, domain.PlatformStream, 0, eventstore.ReadOptions{}) {
		var e domain.Event
		if err == nil {
			e, err = domain.Decode(rec.Type, rec.Version, rec.Data)
		}
		if err != nil {
			return []types.Checked{in.wrong("policy", err)}
		}
		if p, ok := e.(domain.PolicyPublished); ok {
			latest[p.Name] = p.Policy
		}
	}
	for _, name := range slices.Sorted(maps.Keys(latest)) {
		if latest[name].PayeeNotOnOrder == "" {
			all = append(all, types.Checked{
				Check: "policy", OK: true, Warning: true,
				What: in.say("doctor.policy", "name", problem.Quoted(name)),
				Try:  in.say("doctor.policy.fix"),
			})
		}
	}
	return all
}
